//! Runs that start from given disks, as textbooks and exams do.
//!
//! The state is an ordinary setting: a list with a *row* for each server. The servers recover from
//! it as they would after a restart.

use protocol::{NodeId, NodeSet};
use run_format::given::{Notation, stored_rows};
use run_format::syntax::SIZE_KEY;

use crate::{Config, Disk, FateSearch, Roster, SettingError, SettingValues, Settings, Verdict};

/// What a system supplies if its runs can start from a given state.
#[derive(Debug)]
pub struct GivenState {
    /// How people write its rows. That decides the key of their setting.
    pub notation: Notation,
    /// The keys of further settings that belong to the state.
    pub other_keys: &'static [&'static str],
    /// The keys of the settings that decide which states can occur.
    pub rule_keys: &'static [&'static str],
    /// What is given, as in “Set logs…”.
    pub noun: &'static str,
    /// What the rows hold, as in “These logs can occur.”
    pub subject: &'static str,
    /// The algorithm that a verdict is about, in a sentence.
    pub scope: &'static str,
    /// What to type, in a sentence.
    pub instruction: &'static str,
    /// What to do once the run has opened, in a sentence.
    pub invitation: &'static str,
    /// The title and the rows of each example.
    pub examples: &'static [(&'static str, &'static [&'static str])],
    /// The disks of the servers, in a run that has a given state.
    pub disks: fn(&Config) -> Vec<Disk>,
    /// What follows from the state of such a run.
    pub predict: fn(&Config) -> Prediction,
    /// The planner, for such a run without a bug. `None` until the part `tools` has loaded.
    pub reach: fn(&Config) -> Option<Verdict>,
    /// The search for the fates of entries, if the rows are logs. It is in the same part.
    pub fates: fn() -> Option<FateSearch>,
}

impl GivenState {
    /// The values of the setting.
    pub const VALUES: SettingValues = SettingValues::Text(run_format::check::TEXT_MAX);

    /// The key of the setting with the rows.
    pub const fn key(&self) -> &'static str {
        self.notation.key()
    }

    /// Sets the number of servers to that of the rows, if there are any.
    pub fn set_size(&self, settings: &mut Settings, max: u8) -> Result<(), SettingError> {
        let count = stored_rows(settings.text(self.key())).len();
        let noun = self.noun;
        if count == 0 {
            return Ok(());
        }
        if count > max.into() {
            return Err(
                self.error(max.into(), format!("these are {count} {noun}; enter at most {max}"))
            );
        }
        if settings.is_set(SIZE_KEY) && settings.number(SIZE_KEY) != count as u64 {
            let reason = format!("“{}” lists {count}. Enter {count}, or leave it out", self.key());
            return Err(SettingError::new(SIZE_KEY, reason));
        }
        settings.set(SIZE_KEY, count.to_string());
        Ok(())
    }

    /// An error in the row with this index.
    pub fn error(&self, row: usize, reason: String) -> SettingError {
        SettingError { row: Some(row), ..SettingError::new(self.key(), reason) }
    }

    /// The error for a row that breaks a rule of the protocol.
    pub fn broken_rule(&self, row: usize, reason: String) -> SettingError {
        SettingError { breaks_rule: true, ..self.error(row, reason) }
    }
}

/// What follows from a given state, for one candidate or proposer and without loss.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Prediction {
    /// How each server would fare in the next election.
    Election(Vec<Candidacy>),
    /// What each quorum would force on the next proposer.
    Proposal(Vec<ForcedValue>),
}

/// One server as a candidate.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Candidacy {
    /// The candidate.
    pub server: NodeId,
    /// The servers that would vote for it, including itself.
    pub voters: NodeSet,
    /// Whether they are a quorum.
    pub can_win: bool,
}

/// A value that the next proposer may have to propose.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ForcedValue {
    /// None if it is free to propose its own.
    pub value: Option<String>,
    /// The quorums whose promises lead to it.
    pub quorums: Vec<NodeSet>,
}

impl ForcedValue {
    /// The value in a sentence.
    pub fn label(&self) -> &str {
        self.value.as_deref().unwrap_or("its own value")
    }

    /// Its quorums: `{a1 a2} or {a1 a3}`.
    pub fn quorum_list(&self, roster: &Roster) -> String {
        let in_braces = |quorum: &NodeSet| format!("{{{}}}", roster.ids(*quorum).join(" "));
        self.quorums.iter().map(in_braces).collect::<Vec<_>>().join(" or ")
    }
}

impl Prediction {
    /// The prediction for a run, if it starts from a given state.
    pub fn of(config: &Config) -> Option<Self> {
        config.given_state().map(|given| (given.predict)(config))
    }

    /// All of it in one sentence.
    pub fn summary(&self, roster: &Roster) -> String {
        match self {
            Self::Election(candidacies) => {
                let winners = candidacies.iter().filter(|candidacy| candidacy.can_win);
                let names = roster.names(winners.map(|candidacy| candidacy.server));
                format!("{names} can win the next election.")
            }
            Self::Proposal(values) => {
                let labels: Vec<&str> = values.iter().map(ForcedValue::label).collect();
                let condition = if labels.len() == 1 { "whichever" } else { "depending on which" };
                format!(
                    "The next proposer proposes {}, {condition} quorum promises.",
                    labels.join(" or ")
                )
            }
        }
    }
}
