//! Dialogs: each lies on top of the page and is closed by its button or by Escape.

mod compare;
mod editor;
mod experiments;
mod frame;
mod gallery;
mod glossary;
mod help;
mod menu;
mod model_check;
mod rules;
mod settings;
mod share;
mod thumbnail;
mod time;

pub(crate) use compare::Compare;
pub(crate) use editor::{Draft, Editor, TEXT_ID};
pub(crate) use experiments::{Experiments, Tried};
pub(crate) use frame::frame;
pub(crate) use gallery::{Card, Gallery};
pub(crate) use glossary::Words;
pub(crate) use help::Help;
pub(crate) use menu::Menu;
pub(crate) use model_check::{Seek, Sought};
pub(crate) use rules::Rules;
pub(crate) use settings::Settings;
pub(crate) use share::Share;
pub(crate) use time::Time;
