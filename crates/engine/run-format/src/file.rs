//! A run as a TOML file. `docs/reference/scenario.md` describes the format.

pub mod code;
mod document;
mod given;
mod multiline;
mod read;
mod repair;
mod write;

pub use self::document::write_document;
pub use self::given::DoubtfulState;
pub use self::multiline::StringTracker;
pub use self::read::{
    FILE_MAX, Fields, FileError, line_of, read, read_second, read_setup_and_script, syntax_error,
};
pub(crate) use self::read::{read_display_names, read_pair, read_presentation, setting_text};
pub use self::repair::repair;
pub use self::write::write;
pub(crate) use self::write::{Quoted, nested, write_list, write_optional, write_presentation};
