//! The panels around the stage: the Details drawer with its tabs, logs and notices.

mod causes;
mod charts;
mod client_form;
mod command_line;
mod console;
mod drawer;
mod event_log;
mod grid;
mod inspect;
mod legend;
mod logs;
mod metrics;
mod notices;
mod outcomes;
mod quorum;
mod rule;
mod script;
mod state;
mod tree;
mod why;

pub(crate) use causes::Tested;
pub(crate) use console::PARTITION_FIELD;
pub(crate) use drawer::{Drawer, DrawerProps, PANEL_ID, tab_id};
pub(crate) use event_log::EVENT_LOG_ID;
pub(crate) use grid::reserve_grid;
pub(crate) use logs::{Logs, full_log_width, reserve_logs};
pub(crate) use metrics::{ComparisonResults, SeedResults};
pub(crate) use notices::{Notices, Warnings};
pub(crate) use script::NOW_ID;
pub(crate) use tree::{candidate_buttons, inspect_tree_node};
pub(crate) use why::{Why, WhyContent};
