//! Dialogs: each lies on top of the page and is closed by its button or by Escape.

mod bugs;
mod compare;
mod deck_editor;
mod editor;
mod experiments;
mod frame;
mod gallery;
mod glossary;
mod help;
mod menu;
mod model_check;
mod new_pause;
mod overview;
mod qr;
mod settings;
mod share;
mod thumbnail;
mod time;

pub(crate) use bugs::Bugs;
pub(crate) use compare::Compare;
pub(crate) use deck_editor::DeckEditor;
pub(crate) use editor::{Draft, Editor, TEXT_ID};
pub(crate) use experiments::{ExperimentProgress, Experiments};
pub(crate) use frame::frame;
pub(crate) use gallery::{Card, Gallery};
pub(crate) use glossary::Glossary;
pub(crate) use help::Help;
pub(crate) use menu::Menu;
pub(crate) use model_check::{ModelCheck, ModelCheckProgress};
pub(crate) use new_pause::PauseForm;
pub(crate) use overview::Overview;
pub(crate) use qr::qr_code;
pub(crate) use settings::Settings;
pub(crate) use share::Share;
pub(crate) use time::Time;
