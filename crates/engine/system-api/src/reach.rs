//! Whether a given state can occur.
//!
//! Any run of Raft can be sorted by term, and any run of Paxos by ballot. That leaves a small problem
//! without messages or time, which the system's *planner* solves. Its plan becomes a scenario
//! of moves on a [`Stage`], and counts only once the simulator has replayed that.

mod fate;
mod stage;

use run_format::given::stored_rows;
use run_format::{BUG_KEY, DisplayNames, SavedRun};
use sim::Sentence;

pub use self::fate::{EntryFuture, Fate, FateSearch, GivenEntry};
pub use self::stage::Stage;
use crate::{Config, GivenState, SettingError, SystemRef};

/// Whether a given state can occur. Each text consists of whole sentences.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// The simulator has played this scenario from an empty cluster to the state.
    Possible {
        /// What it takes.
        summary: String,
        /// It has a stop for each term or ballot, between one for the start and one for the end.
        scenario: Box<SavedRun>,
    },
    /// No run leads to the state, for this reason.
    Impossible(String),
    /// The planner cannot tell, for this reason.
    Unknown(String),
}

impl Verdict {
    /// The verdict on the given state of a run, if it has one. A state that breaks a stated rule is
    /// impossible, although its run does not open.
    pub fn of(system: SystemRef, run: &SavedRun) -> Result<Option<Self>, SettingError> {
        let Some(given) = system.spec().given_state else { return Ok(None) };
        let settings = system.read_settings(&run.config)?;
        if stored_rows(settings.text(given.key())).is_empty() {
            return Ok(None);
        }
        let config = match Config::read(system, run) {
            Err(error) if !error.breaks_rule => return Err(error),
            config => config,
        };
        if settings.bug().is_some() {
            let bug = settings.text(BUG_KEY);
            let reason =
                format!("The search knows only the real rules, and this run has the bug “{bug}”.");
            return Ok(Some(Self::Unknown(reason)));
        }
        let config = match config {
            Ok(config) => config,
            Err(error) => return Ok(Some(Self::Impossible(format!("{}.", error.reason)))),
        };
        let mut verdict = (given.reach)(&config).expect("the tools have loaded");
        if let Self::Possible { scenario, .. } = &mut verdict {
            scenario.names = names_in_history(run, &config, scenario);
        }
        Ok(Some(verdict))
    }

    /// The verdict in a sentence: “These logs can occur.”
    pub fn headline(&self, given: &GivenState) -> String {
        let subject = given.subject;
        match self {
            Self::Possible { .. } => format!("These {subject} can occur."),
            Self::Impossible(_) => format!("These {subject} cannot occur."),
            Self::Unknown(_) => format!("It is unknown whether these {subject} can occur."),
        }
    }

    /// The summary or the reason.
    pub fn detail(&self) -> &str {
        let (Self::Possible { summary: text, .. } | Self::Impossible(text) | Self::Unknown(text)) =
            self;
        text
    }

    /// The entries of the given logs that it is about, with their fates. Nothing follows from a state
    /// that is not known to occur, so that has none.
    pub fn entries(&self, config: &Config) -> Vec<GivenEntry> {
        match (self, config.given_state().and_then(|given| (given.fates)())) {
            (Self::Possible { .. }, Some(search)) => (search.entries)(config),
            _ => Vec::new(),
        }
    }

    /// The verdict of a search that has given up after this many states. The limit is a count, so
    /// that all machines agree.
    pub fn beyond_limit(states: usize) -> Self {
        Self::Unknown(format!("The search has reached its limit of {states} states."))
    }
}

/// The names of a run's servers for those of its history, whose ids may have another letter.
fn names_in_history(run: &SavedRun, given: &Config, history: &SavedRun) -> DisplayNames {
    let played = Config::read(given.system, history).expect("the history has been replayed");
    let mut names = DisplayNames::default();
    for (server, in_history) in given.roster.voters().zip(played.roster.voters()) {
        if let Some(name) = run.names.get(&given.roster.name(server)) {
            let id = played.roster.name(in_history);
            names.set(&id, name).expect("the run has accepted the same names");
        }
    }
    names
}

/// A count as prose has it: `three`, `12`.
pub fn number_word(count: usize) -> String {
    const WORDS: [&str; 10] =
        ["no", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine"];
    WORDS.get(count).map_or_else(|| count.to_string(), ToString::to_string)
}

/// `a, b and c`, or with another conjunction.
pub fn enumeration(items: &[String], conjunction: &str) -> String {
    let phrases = items.iter().map(|item| item.as_str().into());
    Sentence::enumerate(phrases, conjunction).unwrap_or_default().into()
}
