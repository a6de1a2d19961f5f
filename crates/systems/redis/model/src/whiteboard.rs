//! The moves of a Redis lock: a client's next command, and its write to the storage.

use system_api::Button;
use system_api::whiteboard::{Phase, Whiteboard};

pub(crate) const WHITEBOARD: Whiteboard = Whiteboard {
    phases: &[Phase::new("Send {message}", &["command", "write"])],
    moves: &[
        Button::only_first("try-acquire", "c", "Acquire"),
        Button::only_first("write", "c", "Write"),
        Button::only_first("release", "c", "Release"),
    ],
    is_timed: true,
    ..Whiteboard::PLAIN
};
