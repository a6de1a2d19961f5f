//! Finds the calls that a figure leaves out, because they succeed as the one before them did.

use std::collections::BTreeSet;
use std::rc::Rc;

use scene::{Group, PacketKind};
use view_model::{StepInput, Transmission};

use crate::diagram::{Arrow, Diagram};

/// The indexes of the requests and replies of routine calls. A call counts as routine until it
/// turns out otherwise, so that no arrow disappears. After a fault or a command, each is news again.
pub(super) fn routine(story: &Diagram) -> BTreeSet<usize> {
    let mut routine = BTreeSet::new();
    let mut successes: Vec<(&Transmission, &Transmission)> = Vec::new();
    let mut interventions = story
        .steps
        .iter()
        .filter(|record| {
            matches!(record.input, StepInput::Fault { .. } | StepInput::Command { .. })
        })
        .peekable();
    for (index, arrow) in story.arrows.iter().enumerate() {
        let request = &*arrow.message;
        while interventions.next_if(|record| Some(record.step) <= request.sent_in).is_some() {
            successes.clear();
        }
        if !is_call(story, request) || !is_uneventful(story, arrow) {
            continue;
        }
        let earlier = successes.iter().find(|(earlier, _)| {
            earlier.from == request.from && earlier.view.tag == request.view.tag
        });
        let Some(end) = arrow.end else {
            routine.extend(earlier.map(|_| index));
            continue;
        };
        let mut later = story.arrows.iter().enumerate().skip(index + 1);
        let answer = later.find(|(_, later)| later.message.produced_in == Some(end.step));
        let Some((reply_index, reply)) = answer else { continue };
        let has_succeeded = reply.message.to == request.from
            && reply.message.view.kind == PacketKind::Granted
            && is_uneventful(story, reply);
        if !has_succeeded {
            continue;
        }
        if earlier.is_some_and(|(_, usual)| usual.view.tag == reply.message.view.tag) {
            routine.extend([index, reply_index]);
        } else {
            successes.insert(0, (request, &*reply.message));
        }
    }
    routine
}

/// Whether it is a client's request to a single node.
fn is_call(story: &Diagram, message: &Transmission) -> bool {
    let sent = message.sent_in.and_then(|step| story.step(step));
    message.view.kind == PacketKind::Request
        && sent.is_some_and(|record| record.sends.len() == 1)
        && story.lanes.iter().any(|lane| lane.node == message.from && lane.group == Group::Client)
}

/// Whether a message is still on its way, or has arrived and changed nothing that a figure shows.
fn is_uneventful(story: &Diagram, arrow: &Arrow) -> bool {
    let Some(end) = arrow.end else { return arrow.hold.is_none() };
    let (Some(before), Some(arrival)) = (story.step(end.step - 1), story.step(end.step)) else {
        return false;
    };
    end.loss.is_none()
        && arrival.milestones.is_empty()
        && arrival.violations.is_empty()
        && Rc::ptr_eq(&before.lanes, &arrival.lanes)
}
