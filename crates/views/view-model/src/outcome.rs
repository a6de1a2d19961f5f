//! The one account of a run: its findings, and what they add up to.
//!
//! The stops of what-if mode, the outcome, "Why?", the line of a slider and the command line are all
//! views of an [`Outcome`]. `text` is their only writer.

mod claims;
mod reason;
mod text;

use std::ops::RangeInclusive;

use protocol::{NodeId, NodeSet};
use sim::Sentence;

use crate::{Health, Injection, Interval, Lane, Lanes, Narration, Proposal, Topic};

/// What the user's last intervention has done, or what happened in a run without one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outcome {
    /// What is worth telling, in order of time.
    pub findings: Vec<Finding>,
    /// The lanes of the run. They end at the time of the outcome.
    pub lanes: Lanes,
    /// None if the run has no intervention.
    pub baseline: Option<Baseline>,
    /// The lane that is read aloud. None if the run has no lane.
    pub topic: Option<Topic>,
    /// What is news in that lane.
    pub effect: Effect,
    /// A lane with trouble that goes on. It is told before an incident that has ended.
    pub lasting: Option<Topic>,
    /// What the run's problem says in place of that lane.
    pub own_sentence: Option<Sentence>,
    /// The time of the intervention, or from which a run without one is told, in microseconds.
    pub from_us: u64,
    /// Its step. The script may have injected a fault earlier in the same instant.
    pub from_step: u64,
    /// The number of steps up to the outcome.
    pub step: u64,
    /// Whether the limit on steps has ended the look-ahead before the run had settled.
    pub is_cut_short: bool,
    /// A repair that the suspended script has left out.
    pub cancelled_repair: Option<Repair>,
}

/// An action that ends a fault.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Repair {
    /// `resume c1`.
    pub command: String,
    /// `c1 resumes.`
    pub sentence: Sentence,
}

/// The same run without its last intervention.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Baseline {
    /// Its lanes, up to the time of the outcome.
    pub lanes: Lanes,
    /// What it lacks: `the crash`.
    pub lacks: &'static str,
    /// Whether only it violates an invariant.
    pub has_own_violation: bool,
}

/// How a lane differs from that of the baseline.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Effect {
    /// It does not, apart from chance.
    None,
    /// Something is wrong in the interval with this index.
    Incident(usize),
    /// It ends with another value.
    Ending,
    /// Its requests take another time.
    Latency {
        /// Their mean latency, in microseconds.
        mean_us: u64,
        /// That in the baseline.
        usual_us: u64,
    },
}

/// One thing that happened.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Finding {
    /// Its step.
    pub step: u64,
    /// Its time, in microseconds.
    pub at_us: u64,
    /// Whether the baseline has nothing of its kind after the intervention. False for an action.
    pub is_new: bool,
    /// What it is.
    pub kind: FindingKind,
}

/// The kinds of findings.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum FindingKind {
    /// The faults or commands that the user has entered at one instant.
    Intervention(Narration),
    /// A command of the suspended script that has changed a lane.
    Scripted(Sentence),
    /// The interval with this index begins, in the main lane or in the one that is read aloud.
    Change(Topic, usize),
    /// A key note.
    Note(KeyNote, NoteSource),
    /// A violation of an invariant.
    Violation {
        /// The name of the invariant.
        invariant: &'static str,
        /// The evidence.
        evidence: Sentence,
    },
    /// What the system says is in the way, at the time of the outcome.
    Diagnosis(Sentence),
}

/// A note that its system marks as one that explains a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeyNote {
    /// Equal for notes that differ only in their nodes and values.
    pub kind: String,
    /// One of [`Self::RANKS`]. An outcome quotes the highest.
    pub rank: u8,
    /// Whether it keeps the service going, so that it is worth quoting even if it is not new.
    pub is_routine: bool,
    /// Whether it tells of trouble that was avoided, so that it is no reason for any other.
    pub is_relief: bool,
    /// Whether it tells that an acknowledged write is lost, which no outcome leaves out.
    pub is_loss: bool,
    /// What follows the names if several nodes do this in a row: `reconnect.`
    pub plural: Option<Sentence>,
    /// The proposal that it is about, as the lane of the chosen value would spell it.
    pub proposal: Option<Proposal>,
    /// Its sentence while it happens.
    pub present: Sentence,
    /// Its sentence in an outcome.
    pub past: Sentence,
}

/// Where a key note comes from.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NoteSource {
    /// The node that has noted it.
    pub node: NodeId,
    /// The clients that it is about: that node if it is one, and else those that it names.
    pub clients: NodeSet,
    /// The rule behind it, with its source.
    pub rule: String,
    /// Its index among the notes that the record of its step lists.
    pub index: Option<usize>,
    /// The name of the timer that has expired in that step.
    pub timer: Option<&'static str>,
}

impl KeyNote {
    /// The ranks, from the lowest to the highest.
    pub const RANKS: RangeInclusive<u8> = 1..=9;
}

impl Finding {
    /// Its key note, if it is one.
    pub const fn note(&self) -> Option<&KeyNote> {
        if let FindingKind::Note(note, _) = &self.kind { Some(note) } else { None }
    }

    /// Whether it is a key note that keeps the service going.
    pub fn is_routine(&self) -> bool {
        self.note().is_some_and(|note| note.is_routine)
    }

    /// Whether it is a key note about a lost acknowledged write.
    pub fn is_loss(&self) -> bool {
        self.note().is_some_and(|note| note.is_loss)
    }

    /// Orders key notes: a new one before any other, and then by rank.
    pub fn priority(&self) -> Option<(bool, u8)> {
        Some((self.is_new, self.note()?.rank))
    }
}

impl Outcome {
    /// The lane that is read aloud.
    pub fn lane(&self) -> Option<&Lane> {
        self.lanes.get(self.topic.as_ref()?)
    }

    /// The intervention that it is about, and any reads after it.
    pub fn interventions(&self) -> impl Iterator<Item = &Injection> + Clone {
        self.lanes.injections.iter().filter(|injection| self.from_step <= injection.step)
    }

    /// The violation that follows the intervention.
    pub fn violation(&self) -> Option<&Finding> {
        self.findings.iter().find(|finding| matches!(finding.kind, FindingKind::Violation { .. }))
    }

    /// The first loss of an acknowledged write.
    pub fn loss(&self) -> Option<&Finding> {
        self.findings.iter().find(|finding| finding.is_loss())
    }

    /// The intervals of the lane of the sessions that begin with an expiry which has deleted
    /// something, by their indices. One that the baseline has too is no news.
    pub fn expiries(&self, lane: &Lane) -> Vec<usize> {
        let usual = self.baseline.as_ref().and_then(|baseline| baseline.lanes.get(&lane.topic));
        let is_usual = |owners: NodeSet| {
            usual.is_some_and(|usual| usual.indices().any(|at| usual.newly_expired(at) == owners))
        };
        let is_news = |index: &usize| {
            self.from_us <= lane.intervals[*index].from_us
                && !self.lanes.deleted_by_expiry(lane, *index).is_empty()
                && !is_usual(lane.newly_expired(*index))
        };
        lane.indices().filter(is_news).collect()
    }

    /// The index of the interval with trouble that it reads aloud. A conflict is told even if the
    /// baseline has it too, because whoever is left may only believe that it holds.
    pub fn incident(&self) -> Option<usize> {
        if let Effect::Incident(index) = self.effect {
            return Some(index);
        }
        let lane = self.lane()?;
        lane.indices().rfind(|index| {
            lane.health(*index) == Health::Unsafe && self.from_us <= lane.intervals[*index].to_us
        })
    }

    /// The violation that its first sentence tells. Two holders are the violation that begins with
    /// them, so telling both would say it twice.
    pub fn told_violation(&self) -> Option<&Finding> {
        let conflict_step = self.conflict().map(|interval| interval.step);
        self.violation().filter(|violation| Some(violation.step) != conflict_step)
    }

    /// Its incident, if that is a time with two holders or two chosen values.
    pub fn conflict(&self) -> Option<&Interval> {
        let (lane, index) = (self.lane()?, self.incident()?);
        (lane.health(index) == Health::Unsafe).then(|| &lane.intervals[index])
    }

    /// Whether the run and its baseline differ in nothing that an audience would notice.
    pub fn changes_nothing(&self) -> bool {
        let Some(baseline) = &self.baseline else { return false };
        self.effect == Effect::None
            && !baseline.has_own_violation
            && !self.findings.iter().any(|finding| finding.is_new)
    }
}
