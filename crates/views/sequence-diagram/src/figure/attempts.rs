//! Finds the broadcasts of a client that a figure leaves out, because they end as the last one did.
//! Redlock repeats such an attempt for as long as it lacks a majority.

use std::collections::{BTreeMap, BTreeSet};

use scene::{ActorId, Group, PacketKind};
use view_model::{StepInput, StepRecord};

use crate::diagram::{Arrow, Diagram};

/// A client's requests of one step, and their replies, as indexes of arrows. Never empty.
type Attempt = Vec<usize>;

/// The indexes of the arrows of repeated attempts. One counts as repeated until it turns out
/// otherwise, so that no arrow disappears. After a fault or a command, each is news again.
pub(super) fn repeated(story: &Diagram) -> BTreeSet<usize> {
    let mut produced: BTreeMap<u64, Vec<usize>> = BTreeMap::new();
    for (index, arrow) in story.arrows.iter().enumerate() {
        if let Some(step) = arrow.message.produced_in {
            produced.entry(step).or_default().push(index);
        }
    }
    let first = |attempt: &Attempt| &story.arrows[attempt[0]].message;
    let mut repeated = BTreeSet::new();
    let mut shown: Vec<Attempt> = Vec::new();
    for record in &story.steps {
        if matches!(record.input, StepInput::Fault { .. } | StepInput::Command { .. }) {
            shown.clear();
        }
        let Some(attempt) = attempt(story, record, &produced) else { continue };
        let request = first(&attempt);
        let earlier = shown.iter().find(|earlier| {
            (first(earlier).from, &first(earlier).view.tag) == (request.from, &request.view.tag)
        });
        match earlier {
            Some(earlier) if repeats(story, &attempt, earlier, request.from) => {
                repeated.extend(attempt);
                continue;
            }
            // What the client does next is news too, such as releasing the lock that it has won.
            Some(_) => shown.retain(|earlier| first(earlier).from != request.from),
            None => {}
        }
        shown.push(attempt);
    }
    repeated
}

/// The attempt that begins in this step, if a client sends requests to several nodes.
fn attempt(
    story: &Diagram,
    record: &StepRecord,
    produced: &BTreeMap<u64, Vec<usize>>,
) -> Option<Attempt> {
    let is_request = |index: &usize| story.arrows[*index].message.view.kind == PacketKind::Request;
    let requests = produced.get(&record.step).filter(|sent| 1 < sent.len())?;
    let client = story.lanes.iter().find(|lane| Some(lane.node) == record.node)?;
    if client.group != Group::Client || !requests.iter().all(is_request) {
        return None;
    }
    let mut attempt = requests.clone();
    for arrival in requests.iter().filter_map(|request| story.arrows[*request].arrival()) {
        let sent = produced.get(&arrival).into_iter().flatten();
        attempt.extend(sent.filter(|index| story.arrows[**index].message.to == client.node));
    }
    Some(attempt)
}

/// Whether every message so far has fared as one of the earlier attempt, and has changed nothing for
/// the client.
fn repeats(story: &Diagram, attempt: &Attempt, earlier: &Attempt, client: ActorId) -> bool {
    let is_like = |arrow: &Arrow, other: &Arrow| {
        let (own, usual) = (&arrow.message, &other.message);
        (own.from, own.to, &own.view.tag) == (usual.from, usual.to, &usual.view.tag)
            && (arrow.end.is_none() || arrow.is_lost() == other.is_lost())
    };
    let is_news = |step: u64| {
        let (Some(before), Some(after)) = (story.step(step - 1), story.step(step)) else {
            return true;
        };
        let lane = usize::from(client);
        !after.milestones.is_empty()
            || !after.violations.is_empty()
            || before.lanes[lane].state != after.lanes[lane].state
    };
    attempt.iter().map(|index| &story.arrows[*index]).all(|arrow| {
        arrow.hold.is_none()
            && !arrow.arrival().is_some_and(is_news)
            && earlier.iter().any(|other| is_like(arrow, &story.arrows[*other]))
    })
}
