//! Marks of the timeline: the mark of a step, and its code in the history.

use sim::{Choice, Event};
use system_api::{Node, SystemRef};
use view_model::MarkKind;

/// The most important mark of a step's choice and notes.
pub(crate) fn step_mark(
    system: SystemRef,
    choice: &Choice<Node>,
    events: &[Event<Node>],
) -> Option<MarkKind> {
    let of_notes = events.iter().filter_map(|event| {
        let Event::Note { note, .. } = event else { return None };
        system.mark(note)
    });
    of_notes.chain(action_mark(choice)).min()
}

/// The mark of an action of the user or the script. None for a scheduled event.
pub(crate) fn action_mark(choice: &Choice<Node>) -> Option<MarkKind> {
    match choice {
        Choice::Command(..) => Some(MarkKind::Request),
        Choice::Fault(fault) if fault.is_change_of_mode() => None,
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
pub(crate) const fn encode(mark: MarkKind) -> u8 {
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

pub(crate) fn decode(code: u8) -> Option<MarkKind> {
    use MarkKind::{Commit, Fault, Healed, Request, Response, Role, Violation};
    let index = usize::from(code.checked_sub(1)?);
    [Violation, Fault, Role, Commit, Response, Request, Healed].get(index).copied()
}
