//! A run as a file: TOML to read, edit and compare. `docs/reference/scenario.md` shows one.

mod read;
mod repair;
mod write;

pub use self::read::{BadFile, FILE_MAX, line_of, read, read_second};
pub use self::write::write;
