//! The panels around the stage: the Details drawer with its tabs, key tables, notices.

mod ask;
mod charts;
mod console;
mod contents;
mod grid;
mod inspect;
mod legend;
mod line;
mod logs;
mod metrics;
mod notices;
mod quorum;
mod script;
mod side;
mod story;
mod tree;

pub(crate) use logs::Logs;
pub(crate) use metrics::Compared;
pub(crate) use notices::Notices;
pub(crate) use script::NOW_ID;
pub(crate) use side::{PANEL_ID, Side, SideProps, tab_id};
pub(crate) use story::STORY_ID;
pub(crate) use tree::{Tree, TreeProps, room_within, sign_id, thumbnail as tree_thumbnail};
