//! User input that composes a move of the whiteboard.

use scene::ActorId;

/// A change of the move that is being composed, or a move that needs no more choices.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum WhiteboardIntent {
    /// Begins to compose the offered move with this label.
    Choose(String),
    /// Ticks a hearer, or takes its tick away.
    Toggle(ActorId),
    /// Ticks all hearers, or none if all are ticked.
    ToggleAll,
    HoldReplies,
    HoldDisks,
    /// The value of a request, as it is typed.
    Text(String),
    /// The last entry of the log to send. `None` for all.
    UpTo(Option<u64>),
    /// Makes the move.
    Send,
    Cancel,
    /// Goes to the state after this many steps, at which a move has ended.
    GoTo(u64),
}
