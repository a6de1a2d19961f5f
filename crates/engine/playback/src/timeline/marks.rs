//! Marks of the timeline: the mark of a step, and its code in the history.

use protocol::Process;
use sim::Choice;
use view_model::MarkKind;

/// The more important of two marks.
pub(super) fn more_important(one: Option<MarkKind>, other: Option<MarkKind>) -> Option<MarkKind> {
    one.into_iter().chain(other).min()
}

/// The mark of an action of the user or the script. None for a scheduled event.
pub(crate) fn action_mark<P: Process>(choice: &Choice<P>) -> Option<MarkKind> {
    match choice {
        Choice::Command(..) => Some(MarkKind::Request),
        Choice::Fault(fault) if fault.is_repair() => Some(MarkKind::Healed),
        Choice::Fault(_) => Some(MarkKind::Fault),
        Choice::Start(_)
        | Choice::Deliver(_)
        | Choice::Sync(_)
        | Choice::Expire(..)
        | Choice::DetectDisconnect(..) => None,
    }
}

/// The code of a mark. 0 stands for a step without one.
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

pub(super) fn decode(code: u8) -> Option<MarkKind> {
    use MarkKind::{Commit, Fault, Healed, Request, Response, Role, Violation};
    let index = usize::from(code.checked_sub(1)?);
    [Violation, Fault, Role, Commit, Response, Request, Healed].get(index).copied()
}
