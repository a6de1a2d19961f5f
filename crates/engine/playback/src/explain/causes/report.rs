//! The tested causes of an event, with the sentences that the page and the command line share.

use run_format::check::TITLE_MAX;
use scene::Order;
use sim::Sentence;

use super::candidates::Candidate;
use super::search::{Conclusions, Needless};

/// The result of a [`CauseTest`](super::CauseTest).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Causes {
    /// Removing any one of these removes the event. The bug comes first, then faults and lost
    /// messages in order of time, then settings, then commands.
    pub findings: Vec<CauseSet>,
    /// False if the test reached its limit, so that some candidates are untested.
    pub is_complete: bool,
    /// Whether they would only repeat the steps, so that people are not shown them.
    pub is_obvious: bool,
    /// How many replays were made.
    pub replays: usize,
    /// The sentence that introduces the findings, or says why there are none.
    pub summary: String,
    /// A sentence on how they were tested. Empty if there are none.
    pub method: String,
}

/// One cause, or several that replace each other.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CauseSet {
    /// Its causes, in order of time.
    pub causes: Vec<Cause>,
    /// How many of them the event needs.
    pub necessity: Necessity,
}

/// How many causes of a finding the event needs.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Necessity {
    /// Its only cause.
    Necessary,
    /// Any one of them.
    AnyOne,
    /// Some of them but no particular one, as when three servers crash and two would suffice.
    Several,
}

/// Something that mattered.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Cause {
    /// Its kind.
    pub kind: CauseKind,
    /// The cause in a sentence.
    pub text: Sentence,
    /// Its step. None for a bug or a setting.
    pub step: Option<u64>,
    /// The time of that step, in microseconds.
    pub at_us: Option<u64>,
    name: String,
    pub(super) candidate: usize,
}

/// The kinds of causes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum CauseKind {
    /// The injected bug.
    Bug,
    /// A fault, or a command that makes a node Byzantine.
    Fault,
    /// A message that was dropped, or lost at random.
    LostMessage,
    /// A setting that differs from its default, or a switch that is on by default.
    Setting,
    /// A command to a node, or a forced timeout.
    Command,
}

impl Causes {
    /// `absence` is a clause that says that the event does not occur.
    pub(super) fn new(
        found: &Conclusions,
        candidates: &[Candidate],
        absence: &str,
        replays: usize,
    ) -> Self {
        let cause = |&candidate: &usize| {
            let Candidate { kind, text, name, moment, .. } = &candidates[candidate];
            let (step, at_us) = moment.unzip();
            Cause { kind: *kind, text: text.clone(), step, at_us, name: name.clone(), candidate }
        };
        let finding = |(set, necessity): &(Vec<usize>, Necessity)| CauseSet {
            causes: set.iter().map(cause).collect(),
            necessity: *necessity,
        };
        let mut findings: Vec<CauseSet> = found.sets.iter().map(finding).collect();
        findings.order_by_key(|it| (it.rank(), it.causes[0].step));
        let summary = match &findings[..] {
            [] => summary_without_findings(found, candidates).to_owned(),
            [only] if only.causes.len() == 1 => format!("Remove this, and {absence}:"),
            [_] => format!("Remove all of these, and {absence}:"),
            // "Any one" would be misread as a single member of a group.
            _ if findings.iter().any(|it| 1 < it.causes.len()) => {
                "These acted together:".to_owned()
            }
            _ => format!("These acted together. Remove any one, and {absence}:"),
        };
        let method = match (findings.is_empty(), found.is_complete) {
            (true, _) => String::new(),
            (false, true) if replays == 1 => "Tested in one replay.".to_owned(),
            (false, true) => format!("Tested in {replays} replays."),
            (false, false) => "Other causes are untested: the limit on replays was reached.".into(),
        };
        Self {
            findings,
            is_complete: found.is_complete,
            is_obvious: false,
            replays,
            summary,
            method,
        }
    }

    /// The steps of all causes. None if some are untested.
    pub fn step_numbers(&self) -> Option<Vec<u64>> {
        let causes = self.findings.iter().flat_map(|it| &it.causes);
        self.is_complete.then(|| causes.filter_map(|it| it.step).collect())
    }
}

const fn summary_without_findings(found: &Conclusions, candidates: &[Candidate]) -> &'static str {
    if !found.is_complete {
        "The causes are untested: this run is too long to replay that often."
    } else if candidates.is_empty() {
        "No fault, command or unusual setting came before this."
    } else if !found.coincidences.is_empty() {
        "This is a matter of timing: with other seeds, it needs no particular fault, command or setting."
    } else {
        match found.needless {
            Needless::All => {
                "No fault, command or unusual setting was needed: this also happens in a replay without them."
            }
            Needless::Actions => {
                "No fault or command was needed: this also happens in a replay without them."
            }
            Needless::Unknown => {
                "No cause was found. A replay without the faults and commands takes another course."
            }
        }
    }
}

impl CauseSet {
    /// Whether it has only commands, which set a situation up rather than break anything.
    pub fn is_command(&self) -> bool {
        self.causes.iter().all(|it| it.kind == CauseKind::Command)
    }

    /// Its place in the list, in which a lost message counts as a fault.
    fn rank(&self) -> Option<CauseKind> {
        let first = self.causes.iter().map(|it| it.kind).min();
        first.map(|kind| if kind == CauseKind::LostMessage { CauseKind::Fault } else { kind })
    }

    /// The sentence that introduces its causes. None if it has only one.
    pub const fn heading(&self) -> Option<&'static str> {
        match self.necessity {
            Necessity::Necessary => None,
            Necessity::AnyOne if self.causes.len() == 2 => {
                Some("One of these two, since each has the same effect:")
            }
            Necessity::AnyOne => Some("One of these, since each has the same effect:"),
            Necessity::Several => Some("Several of these cause it, but no particular one:"),
        }
    }

    /// The title of a replay without it: `Without “crash s1”`.
    pub fn replay_title(&self) -> String {
        let names: Vec<&str> = self.causes.iter().map(|it| it.name.as_str()).collect();
        let title = format!("Without {}", names.join(" and "));
        match names.len() {
            _ if title.chars().count() <= TITLE_MAX => title,
            1 => "Without this cause".to_owned(),
            count => format!("Without these {count} causes"),
        }
    }
}
