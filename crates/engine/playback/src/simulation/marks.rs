//! Marks of the timeline: the mark of a step, and its code in the history.

use protocol::Process;
use sim::Choice;
use view_model::MarkKind;

/// The more important of two marks.
pub(super) fn more_important(one: Option<MarkKind>, other: Option<MarkKind>) -> Option<MarkKind> {
    match (one, other) {
        (Some(one), Some(other)) => Some(one.min(other)),
        (one, None) => one,
        (None, other) => other,
    }
}

/// The mark of an action of the user or the script. None for a scheduled event.
pub(super) fn action_mark<P: Process>(choice: &Choice<P>) -> Option<MarkKind> {
    match choice {
        Choice::Command(..) => Some(MarkKind::Request),
        Choice::Fault(fault) if fault.is_repair() => Some(MarkKind::Healed),
        Choice::Fault(_) => Some(MarkKind::Fault),
        Choice::Start(_)
        | Choice::Deliver(_)
        | Choice::Sync(_)
        | Choice::Expire(..)
        | Choice::Close(..) => None,
    }
}

pub(super) const fn encode(mark: MarkKind) -> u8 {
    match mark {
        MarkKind::Violation => 1,
        MarkKind::Fault => 2,
        MarkKind::Role => 3,
        MarkKind::Commit => 4,
        MarkKind::Response => 5,
        MarkKind::Request => 6,
        MarkKind::Healed => 7,
    }
}

pub(super) const fn decode(code: u8) -> Option<MarkKind> {
    match code {
        1 => Some(MarkKind::Violation),
        2 => Some(MarkKind::Fault),
        3 => Some(MarkKind::Role),
        4 => Some(MarkKind::Commit),
        5 => Some(MarkKind::Response),
        6 => Some(MarkKind::Request),
        7 => Some(MarkKind::Healed),
        _ => None,
    }
}
