//! etcd's moves: a command of a client, and the timeout of a member. All else follows by itself.

use system_api::Button;
use system_api::whiteboard::Whiteboard;

pub(crate) const WHITEBOARD: Whiteboard = Whiteboard {
    moves: &[
        Button::new("timeout {node}", "", "").first_for_others("Time out"),
        Button::PUT,
        Button::GET,
        Button::only_first("campaign", "c", "Campaign"),
        Button::only_first("release", "c", "Resign"),
    ],
    election_timer: Some("election"),
    is_timed: true,
    ..Whiteboard::PLAIN
};
