//! A run as a TOML file. `docs/reference/scenario.md` describes the format.

mod read;
mod repair;
mod write;

pub use self::read::{FILE_MAX, FileError, line_of, read, read_second};
pub(crate) use self::read::{Fields, read_pair, read_presentation, setting_text, syntax_error};
pub(crate) use self::repair::repair;
pub use self::write::write;
pub(crate) use self::write::{Quoted, nested, write_list, write_optional, write_presentation};
