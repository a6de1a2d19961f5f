//! The happened-before order of a diagram's steps (Lamport 1978), and cuts through it.
//!
//! A step happens before the later steps of its node, and before the delivery of each message that
//! it has produced. So the past of a step is a prefix of each lane, and its future a suffix.

use std::collections::BTreeMap;

use scene::ActorId;
use view_model::StepRecord;

use crate::{Arrow, Diagram, Mark};

/// What can have affected a step, and what it can have affected. All else is concurrent with it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Causality {
    /// For each node with a step in the past, the last one. The step itself counts for both.
    pub past: BTreeMap<ActorId, u64>,
    /// For each node with a step in the future, the first one.
    pub future: BTreeMap<ActorId, u64>,
}

/// A division of the steps of some nodes into earlier and later ones.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Cut {
    /// For each of those nodes, the step from which it is after the cut.
    pub frontier: BTreeMap<ActorId, u64>,
}

impl Cut {
    /// Whether a message was sent before the cut, and was neither received before it nor lost.
    pub fn has_in_flight(&self, arrow: &Arrow) -> bool {
        self.sides(arrow) == Some((true, false)) && !arrow.is_lost()
    }

    /// Whether a message was received before the cut, but sent after it. The cut is then inconsistent.
    pub fn has_orphan(&self, arrow: &Arrow) -> bool {
        self.sides(arrow) == Some((false, true)) && !arrow.is_lost()
    }

    /// Whether a message is sent before the cut, and whether it ends before it.
    fn sides(&self, Arrow { message, end, .. }: &Arrow) -> Option<(bool, bool)> {
        let (sender, receiver) =
            (self.frontier.get(&message.from)?, self.frontier.get(&message.to)?);
        Some((
            message.produced_in.is_none_or(|it| it < *sender),
            end.is_some_and(|it| it.step < *receiver),
        ))
    }
}

impl Diagram {
    /// The record of a step, if the diagram has it.
    pub(crate) fn step(&self, step: u64) -> Option<&StepRecord> {
        let index = step.checked_sub(self.steps.first()?.step)?;
        self.steps.get(usize::try_from(index).ok()?).map(|it| &**it)
    }

    /// The past and the future of a step, as far as the diagram reaches. `None` unless it is a node's.
    pub fn causality(&self, step: u64) -> Option<Causality> {
        let mut origin = BTreeMap::new();
        origin.insert(self.step(step)?.node?, step);
        let (mut past, mut future) = (origin.clone(), origin);
        let deliveries = || self.steps.iter().filter_map(|it| Some((it.step, it.delivered()?)));
        for (at, message) in deliveries().rev() {
            if let Some(sent) = message.produced_in
                && past.get(&message.to).is_some_and(|last| at <= *last)
            {
                past.entry(message.from).and_modify(|last| *last = sent.max(*last)).or_insert(sent);
            }
        }
        for (at, message) in deliveries() {
            if future.get(&message.from).is_some_and(|first| Some(*first) <= message.produced_in) {
                future.entry(message.to).or_insert(at);
            }
        }
        Some(Causality { past, future })
    }

    /// The marks on lanes whose label is these words, or begins with them, in any letter case.
    pub(crate) fn labelled<'a>(
        &'a self,
        words: &'a str,
    ) -> impl DoubleEndedIterator<Item = &'a Mark> {
        let has_label = move |label: &str| {
            label.split_at_checked(words.len()).is_some_and(|(start, rest)| {
                start.eq_ignore_ascii_case(words) && !rest.starts_with(char::is_alphanumeric)
            })
        };
        self.marks
            .iter()
            .filter(move |it| it.node.is_some() && !words.is_empty() && has_label(&it.label))
    }

    /// The cut just before the latest step with this label on each lane that has one.
    pub fn cut_at_label(&self, words: &str) -> Cut {
        Cut { frontier: self.labelled(words).filter_map(|it| Some((it.node?, it.step))).collect() }
    }

    /// The earliest consistent cut that has this step before it: that of its past.
    pub fn cut_after(&self, step: u64) -> Option<Cut> {
        let past = self.causality(step)?.past;
        let first_after = |node| past.get(&node).map_or(0, |last| last + 1);
        Some(Cut {
            frontier: self.lanes.iter().map(|it| (it.node, first_after(it.node))).collect(),
        })
    }
}
