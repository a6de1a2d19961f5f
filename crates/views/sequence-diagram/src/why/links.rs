//! Connects the causes of an event to its trail: where each fault, loss or command took effect.

use protocol::NodeId;
use view_model::StepRecord;

use super::causes::{History, Obstacle};
use super::reason::Item;
use super::trail::{NEAR, Trail};
use super::{is_decision, is_fault};

/// A cause with its effect.
pub(super) struct Link<'a> {
    pub(super) cause: Item<'a>,
    /// The index of the visit that it affected. Of several, the one from which the most changes of
    /// role lead to the event, so that a failover is preferred to a client's retry.
    pub(super) visit: Option<usize>,
    /// A message that was lost because of it.
    pub(super) loss: Option<Item<'a>>,
}

/// The trail of an event, which is the first of `starts`, and the causes that it reaches. Without
/// tested causes, the nearest obstacles are taken for the causes.
pub(super) fn search<'a>(
    history: History<'a>,
    starts: &[&'a StepRecord],
    tested: Option<&[u64]>,
) -> (Trail<'a>, Vec<Link<'a>>) {
    let event = starts[0];
    let is_violation = !event.violations.is_empty();
    // The changes of role before the causes are history.
    let first_cause = match tested.and_then(|steps| steps.iter().min()) {
        Some(step) => Some(*step),
        None if is_violation => {
            history.before(event.step).filter(|it| is_fault(it)).last().map(|it| it.step)
        }
        None => history.changes_role(event).then_some(0),
    };
    let trail = Trail::search(history, starts, first_cause.unwrap_or(u64::MAX));
    let obstacles = |index: usize| obstacles(history, &trail, index, event);
    let Some(tested) = tested else {
        let near = if is_violation { trail.within(NEAR).count() } else { 0 };
        let mut guessed: Vec<Obstacle<'a>> = (0..near).flat_map(obstacles).collect();
        if guessed.is_empty() {
            guessed.extend(
                (near..trail.0.len())
                    .map(obstacles)
                    .find(|it| !it.is_empty())
                    .into_iter()
                    .flatten(),
            );
        }
        let steps: Vec<u64> =
            guessed.iter().filter_map(|it| it.cause()).map(|it| it.record.step).collect();
        return if steps.is_empty() {
            (trail, Vec::new())
        } else {
            search(history, starts, Some(&steps))
        };
    };

    let role_changes = |visit| trail.path(visit).filter(|it| history.changes_role(it)).count();
    let unlinked =
        |step: &u64| Some(Link { cause: history.cause(*step)?, visit: None, loss: None });
    let mut links: Vec<Link<'a>> = tested.iter().filter_map(unlinked).collect();
    let mut unexplained = None;
    for (index, visit) in trail.0.iter().enumerate() {
        for obstacle in obstacles(index).into_iter().chain([Obstacle::at(visit.record)]) {
            let is_its_cause =
                |it: &&mut Link<'a>| obstacle.steps().any(|step| step == it.cause.record.step);
            if let Some(link) = links.iter_mut().find(is_its_cause) {
                link.loss = link.loss.or(obstacle.loss);
                if link.visit.is_none_or(|best| role_changes(best) < role_changes(index)) {
                    link.visit = Some(index);
                }
            } else if obstacle.cause() == obstacle.loss {
                unexplained = unexplained.or(obstacle.loss);
            }
        }
    }
    // A fault that makes the network lose messages leaves no trace in the losses themselves.
    let is_lossy = |it: &&mut Link<'a>| {
        let fault = it.cause.record;
        it.visit.is_none()
            && is_fault(fault)
            && unexplained.is_some_and(|it| fault.step < it.record.step)
    };
    if let Some(link) = links.iter_mut().find(is_lossy) {
        link.loss = unexplained;
    }
    (trail, links)
}

/// What affected a visit. For a violation, the losses that count are the messages of the decisions
/// near it, if they were meant for a node that takes part.
fn obstacles<'a>(
    history: History<'a>,
    trail: &Trail<'a>,
    index: usize,
    event: &StepRecord,
) -> Vec<Obstacle<'a>> {
    let visit = &trail.0[index];
    let found = history.obstacles(visit.record);
    if event.violations.is_empty() {
        return found;
    }
    let mut found: Vec<_> = found.into_iter().filter_map(Obstacle::without_loss).collect();
    if visit.distance <= NEAR && is_decision(visit.record) {
        let nodes = trail.within(NEAR).filter_map(|it| it.node.map(NodeId)).collect();
        found.extend(history.lost_sends(visit.record, nodes, event.step));
    }
    found
}
