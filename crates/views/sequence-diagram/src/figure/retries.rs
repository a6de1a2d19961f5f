//! Finds the retries that a figure leaves out, although they were delivered.

use std::collections::{BTreeMap, BTreeSet};

use scene::ActorId;
use view_model::StepInput;

use crate::diagram::{Arrow, Diagram};
use crate::filter::Filter;

/// The indexes of the arrows that repeat an unanswered retry and change nothing, and of those that
/// only pass such a message on again. The first retry stays, because it shows the timeout.
pub(super) fn idle(story: &Diagram, filter: &Filter) -> BTreeSet<usize> {
    let follows_timeout = |arrow: &Arrow| {
        let cause = arrow.message.produced_in.and_then(|step| story.step(step));
        cause.is_some_and(|step| matches!(step.input, StepInput::Timer { is_timeout: true, .. }))
    };
    let mut idle: BTreeSet<usize> = BTreeSet::new();
    let mut unanswered: BTreeMap<(ActorId, ActorId), usize> = BTreeMap::new();
    let mut idle_by_arrival: BTreeMap<u64, usize> = BTreeMap::new();
    for (index, arrow) in story.arrows.iter().enumerate().filter(|(_, arrow)| filter.shows(arrow)) {
        let message = &arrow.message;
        unanswered.remove(&(message.to, message.from));
        let earlier = unanswered.insert((message.from, message.to), index);
        let idle_cause = message.produced_in.and_then(|step| idle_by_arrival.get(&step)).copied();
        let is_repeat = earlier.is_some_and(|earlier_index| {
            let earlier = &story.arrows[earlier_index];
            let is_retry = follows_timeout(earlier) && follows_timeout(arrow);
            earlier.message.view.tag == message.view.tag
                && earlier.is_lost() == arrow.is_lost()
                && (is_retry || idle_cause.is_some() || idle.contains(&earlier_index))
        });
        let arrival = arrow.end.and_then(|end| story.step(end.step));
        if is_repeat && arrival.is_none_or(|record| record.milestones.is_empty()) {
            idle.insert(index);
            idle_by_arrival.extend(arrival.map(|record| (record.step, index)));
        } else if let Some(cause) = idle_cause {
            // That retry has had an effect after all.
            idle.remove(&cause);
        }
    }
    idle
}
