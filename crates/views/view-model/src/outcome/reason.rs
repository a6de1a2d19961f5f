//! Chooses what the second sentence of an outcome quotes.
//!
//! Invariant: a reason is about the event of the first sentence. Otherwise there is none.

use std::ops::Range;

use protocol::NodeSet;

use super::{Finding, FindingKind, NoteSource, Outcome};
use crate::{Health, Lane, LaneValue, Lanes, Proposal, Topic};

impl Outcome {
    /// The finding that the second sentence quotes: the diagnosis, or else the best key note.
    pub fn reason(&self) -> Option<&Finding> {
        self.diagnosis().or_else(|| self.best_note())
    }

    pub(super) fn diagnosis(&self) -> Option<&Finding> {
        self.findings.iter().find(|finding| matches!(finding.kind, FindingKind::Diagnosis(_)))
    }

    /// The outage of the servers that the second sentence gives as the reason for the trouble of
    /// their clients, in microseconds. A diagnosis goes first, because it is about the present.
    pub fn outage_of_servers(&self) -> Option<Range<u64>> {
        if self.diagnosis().is_some() {
            return None;
        }
        let (lane, index) = self.told_incident()?;
        self.lanes.outage_below(lane, index, self.from_us)
    }

    /// The note of the step that began the trouble, or else the highest one that is about it.
    pub fn best_note(&self) -> Option<&Finding> {
        let onset =
            self.told_incident().map(|(lane, index)| lane.intervals[lane.onset(index)].step);
        // Once the last candidate has left, that is why the trouble goes on.
        let departure = self.told_incident().filter(|(lane, index)| lane.is_abandoned(*index));
        let departure = departure.map(|(lane, _)| lane.last().step);
        let mut at_departure =
            self.findings.iter().filter(|finding| Some(finding.step) == departure);
        if let Some(note) = at_departure.find(|finding| finding.note().is_some()) {
            return Some(note);
        }
        // Of equal notes the first is chosen, because it has led to the others.
        let notes = self.findings.iter().rev().filter(|finding| self.can_explain(finding));
        notes.max_by_key(|finding| (Some(finding.step) == onset, finding.priority()))
    }

    /// Whether something is still wrong at its end.
    pub fn is_troubled(&self) -> bool {
        self.violation().is_some()
            || self
                .lane()
                .is_some_and(|lane| Health::Normal < lane.health(lane.intervals.len() - 1))
    }

    /// The incident of the first sentence.
    fn told_incident(&self) -> Option<(&Lane, usize)> {
        self.told_lane().zip(self.incident())
    }

    fn can_explain(&self, finding: &Finding) -> bool {
        let FindingKind::Note(note, source) = &finding.kind else { return false };
        // What keeps the service going explains no trouble that lasts.
        if note.is_routine && self.is_troubled() {
            return false;
        }
        if note.is_relief && self.told_incident().is_some() {
            return false;
        }
        if note.proposal.as_ref().is_some_and(|proposal| !self.is_about_choice(proposal)) {
            return false;
        }
        let is_news = finding.is_new || self.baseline.is_none();
        match self.told_incident() {
            Some((lane, index)) => is_news && is_about(&self.lanes, lane, index, finding, source),
            None => is_news || note.is_routine,
        }
    }

    /// Whether the latest choice was made in the ballot of this proposal. If that choice is older
    /// than the outcome, the news is that a later ballot keeps its value.
    fn is_about_choice(&self, proposal: &Proposal) -> bool {
        let lane = self.lanes.get(&Topic::Chosen);
        let Some((last, earlier)) = lane.and_then(|lane| lane.intervals.split_last()) else {
            return false;
        };
        let LaneValue::Chosen(chosen) = &last.value else { return false };
        let value = proposal.value.as_str();
        if last.step < self.from_step {
            return last.value.chosen().contains(&value);
        }
        chosen.contains(proposal)
            && earlier.iter().all(|before| !before.value.chosen().contains(&value))
    }
}

/// Whether a note concerns the trouble in this interval, by its time and its nodes.
fn is_about(
    lanes: &Lanes,
    lane: &Lane,
    index: usize,
    finding: &Finding,
    source: &NoteSource,
) -> bool {
    let recovery = lane.recovery(index).map(|next| &lane.intervals[next]);
    if recovery.is_some_and(|recovery| recovery.from_us < finding.at_us) {
        return false;
    }
    let is_conflict = lane.health(index) == Health::Unsafe;
    // A conflict is explained by what led to it or ended it, and not by what happened meanwhile.
    let is_at_end = recovery.is_some_and(|recovery| recovery.step == finding.step);
    if is_conflict && lane.intervals[index].step < finding.step && !is_at_end {
        return false;
    }
    let successors = recovery.map_or_default(|recovery| recovery.value.nodes());
    // A routine note can only tell how the service came back, which for a request is no news.
    if finding.is_routine() {
        let is_by_other = !successors.is_empty() && !successors.contains(source.node);
        let is_of_requests = matches!(lane.topic, Topic::Requests(_));
        let is_back = recovery.is_some_and(|recovery| recovery.value != LaneValue::Idle);
        if is_conflict || !is_back || is_by_other || is_of_requests {
            return false;
        }
    }
    let parties = match (&lane.topic, &lane.intervals[index].value) {
        // The new holder has only followed the rules, so it does not explain a conflict.
        (Topic::Holder(_), _) if is_conflict => {
            lane.intervals[index.saturating_sub(1)].value.nodes()
        }
        (Topic::Holder(_), _) => match former_holders(lanes, lane, index).union(successors) {
            nobody if nobody.is_empty() => return true,
            parties => parties,
        },
        (Topic::List(caller), LaneValue::List { dead, missing }) => {
            dead.union(*missing).iter().chain([*caller]).collect()
        }
        // No client makes or unmakes a leader of the servers.
        (Topic::Leader | Topic::Masters, _) => NodeSet::default(),
        _ => return true,
    };
    source.clients.is_empty() || !source.clients.intersection(parties).is_empty()
}

/// Those whose claim has to end before the vacancy in this interval can.
fn former_holders(lanes: &Lanes, lane: &Lane, index: usize) -> NodeSet {
    let earlier = &lane.intervals[..lane.onset(index)];
    // After a conflict, the last one to stand down may have lost its session long before.
    if let [.., conflict, last] = earlier
        && let LaneValue::Conflict(holders) = conflict.value
        && let Some(sessions) = lanes.sessions().and_then(|(_, lane)| lane.at(last.from_us))
    {
        return holders.without(sessions.value.expired());
    }
    earlier.last().map_or_default(|last| last.value.nodes())
}
