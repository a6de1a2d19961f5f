//! The registry's moves: what an instance or a caller does. All else follows by itself.

use system_api::Button;
use system_api::whiteboard::Whiteboard;

pub(crate) const WHITEBOARD: Whiteboard = Whiteboard {
    moves: &[
        Button::only_first("register", "i", "Register"),
        Button::only_first("deregister", "i", "Deregister"),
        Button::only_first("fail", "i", "Fail"),
        Button::only_first("recover", "i", "Recover"),
        Button::only_first("request", "c", "Send a request"),
    ],
    is_timed: true,
    ..Whiteboard::PLAIN
};
