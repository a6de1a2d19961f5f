//! Runs as values: the content of a link, a file, an undo entry, a branch and a bug report.
//!
//! Settings, conditions and actions are stored as the text that the user types, and each system
//! parses them. So a new command breaks no link, and this crate depends on no protocol. The few keys
//! whose values it treats specially are in [`syntax`].
//!
//! A run has a *script*, the actions that its author planned, and *interventions*, the commands
//! that a user entered while it ran. A *stop* is an action after which playback waits.

pub mod check;
pub mod deck;
mod dictionary;
pub mod file;
pub mod given;
pub mod link;
mod moves;
pub mod names;
pub mod normalize;
pub mod old_data;
mod old_words;
pub mod pair;
pub mod presentation;
pub mod program;
pub mod solution;
pub mod syntax;
pub mod text;
mod varint;
pub mod verbs;

use sim::delay::Delay;
pub use sim::{Network, duration};

pub use self::check::{ValidationError, validate};
pub use self::file::FileError;
pub use self::link::LinkError;
pub use self::moves::{may_be_move, may_use_whiteboard, names_hearers, resembles_move};
pub use self::names::DisplayNames;
pub use self::presentation::{Detail, Focus, Presentation};
pub use self::program::{Program, SourceFile};
pub use self::solution::Solution;

/// Everything that is needed to reproduce a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SavedRun {
    /// The name of the system: `raft`.
    pub system: String,
    /// The title, one line of at most 80 characters.
    pub title: String,
    /// A description, at most 200 characters; may be empty.
    pub about: String,
    /// Discussion questions: at most 5, each of at most 200 characters.
    pub questions: Vec<String>,
    /// A citation, at most 200 characters; may be empty.
    pub source: String,
    /// The expected verdict on the invariants, if the run states one.
    pub expect: Option<Expect>,
    /// The `focus` of every stop that has none, and the `hide` at the start.
    pub presentation: Presentation,
    /// The settings that differ from the system's defaults, in the system's order.
    pub config: Vec<Setting>,
    /// What the picture and the captions call the nodes.
    pub names: DisplayNames,
    /// The code of the servers, if a user wrote it.
    pub program: Option<Program>,
    /// The network between all nodes.
    pub network: Network,
    /// The fsync latency.
    pub fsync: Delay,
    /// The seed of all random numbers.
    pub seed: u64,
    /// Whether the clock runs.
    pub clock: ClockMode,
    /// The length of the run in microseconds; 0 if unspecified.
    pub until_us: u64,
    /// The scripted actions, in order.
    pub script: Vec<Action>,
    /// The actions of the user, in order.
    pub interventions: Vec<Intervention>,
    /// The point from which the script's faults and captions are left out, if any.
    pub suspension: Option<Suspension>,
    /// Short digests at some interventions: at most 8, in ascending order of `before`.
    pub digests: Vec<RecordedDigest>,
    /// The point at which the run was shared, if any.
    pub position: Option<SavedPosition>,
}

impl SavedRun {
    /// The length of a run that states none: 10 s.
    pub const DEFAULT_UNTIL_US: u64 = 10_000_000;

    /// Its length in microseconds, or the default if it states none.
    pub const fn length_us(&self) -> u64 {
        if self.until_us == 0 { Self::DEFAULT_UNTIL_US } else { self.until_us }
    }

    /// The network, disk latency and seed of its world.
    pub const fn setup(&self) -> sim::Setup {
        sim::Setup { network: self.network, fsync: self.fsync, seed: self.seed }
    }

    /// Whether it may come to the whiteboard, or is there for want of a clock and a script.
    pub fn may_use_whiteboard(&self) -> bool {
        let entered = self.interventions.iter().map(|intervention| intervention.command.as_str());
        self.clock == ClockMode::Stopped && self.script.is_empty()
            || self.script.iter().map(Action::command).chain(entered).any(may_use_whiteboard)
    }

    /// Whether its first stop is a task on the whiteboard. What comes before only sets that up.
    pub fn opens_with_challenge(&self) -> bool {
        let first_stop = self.script.iter().find(|action| action.is_stop());
        first_stop.is_some_and(Action::is_task) && self.may_use_whiteboard()
    }

    /// Whether a task has the commands that solve it.
    pub fn has_solution(&self) -> bool {
        self.script.iter().any(|action| !action.solution.commands.is_empty())
    }

    /// The run as a reader has it, without those commands.
    #[must_use]
    pub fn without_solutions(&self) -> Self {
        let mut copy = self.clone();
        copy.script.iter_mut().for_each(|action| action.solution.commands.clear());
        copy
    }

    /// Marks every action as generated, except the scripted stops at these times.
    pub fn mark_generated(&mut self, written_us: &[u64]) {
        for action in &mut self.script {
            let is_written = action.command().is_empty()
                && action.at_us().is_some_and(|at_us| written_us.contains(&at_us));
            if !is_written {
                action.authorship = Authorship::Generated;
            }
        }
    }

    /// A run of this system with the default network, disk, clock and seed.
    pub fn new(system: &str) -> Self {
        let network =
            Network { delay: Delay::Uniform { min_us: 10_000, max_us: 15_000 }, loss_permille: 0 };
        Self {
            system: system.to_owned(),
            title: String::new(),
            about: String::new(),
            questions: Vec::new(),
            source: String::new(),
            expect: None,
            presentation: Presentation::default(),
            config: Vec::new(),
            names: DisplayNames::default(),
            program: None,
            network,
            fsync: Delay::Uniform { min_us: 1_000, max_us: 2_000 },
            seed: 1,
            clock: ClockMode::Running,
            until_us: 0,
            script: Vec::new(),
            interventions: Vec::new(),
            suspension: None,
            digests: Vec::new(),
            position: None,
        }
    }
}

/// Reads a run from text of any kind: a file, a link, or text with a link in it. The error is a
/// message for the user.
pub fn read(text: &str) -> Result<SavedRun, String> {
    let run = if is_link(text) {
        link::decode(text).map_err(|error| error.to_string())
    } else {
        file::read(text).map_err(|error| error.to_string())
    };
    run.map(|run| normalize::run(&run))
}

/// Whether the text is or contains a link. Any other text is read as a file.
pub fn is_link(text: &str) -> bool {
    let prefixes = ["http://", "https://", "file://", "#", "?s=", "s="];
    let is_address = !text.trim().contains(['\n', '\r'])
        && prefixes.iter().any(|prefix| text.trim_start().starts_with(prefix));
    !has_system_field(text) && (is_address || link::contains_link(text))
}

/// The key of the setting that names the injected bug.
pub const BUG_KEY: &str = "bug";

/// Whether a line of the text sets `system`, as every scenario file does.
pub fn has_system_field(text: &str) -> bool {
    text.split(['\n', '\r']).any(|line| {
        let line = line.trim_start_matches(|c: char| c.is_whitespace() || c == '>');
        let key = line.split_once('=').map_or("", |(key, _)| key.trim_end());
        old_words::field(key).eq_ignore_ascii_case("system")
    })
}

/// The name that is most similar to a misspelt one.
pub fn closest_match<'a>(input: &str, names: impl Iterator<Item = &'a str>) -> Option<&'a str> {
    let input = input.to_lowercase();
    // Jaro-Winkler alone misses a single typo in a short name, such as `aks`.
    let one_typo = |name| f64::from(strsim::osa_distance(&input, name) <= 1);
    let scored = names.map(|name| (one_typo(name) + strsim::jaro_winkler(&input, name), name));
    scored.max_by(|a, b| a.0.total_cmp(&b.0)).map(|(_, name)| name)
}

/// Like [`closest_match`], but only if the input resembles that name enough to be a slip for it.
pub fn likely_match<'a>(input: &str, names: impl Iterator<Item = &'a str>) -> Option<&'a str> {
    const SIMILARITY_MIN: f64 = 0.8;
    let name = closest_match(input, names)?;
    let input = input.to_lowercase();
    let is_similar = strsim::osa_distance(&input, name) <= 1
        || SIMILARITY_MIN <= strsim::jaro_winkler(&input, name)
        || name.contains(&input);
    is_similar.then_some(name)
}

/// Whether the invariants of a system hold in a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Expect {
    /// Every invariant holds.
    Holds,
    /// This invariant is violated, and possibly others: `Election Safety`.
    Violates(String),
}

/// One setting, as text: `servers` = `5`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Setting {
    /// The name.
    pub key: String,
    /// The value.
    pub value: String,
}

/// Whether simulated time advances.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ClockMode {
    /// Timers expire, messages arrive and syncs complete when they are due.
    Running,
    /// Only the listed choices happen, as in a counterexample of the model checker.
    Stopped,
}

/// One scripted action.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Action {
    /// When the action happens.
    pub trigger: Trigger,
    /// The statement: `crash leader`. Empty if the action only has a caption or a question.
    pub statement: String,
    /// A caption to show from then on; may be empty. At most 200 characters.
    pub caption: String,
    /// Whether playback pauses after the action, if the reader has enabled stops.
    pub scripted_stop: bool,
    /// A question about what comes next, at most 200 characters; may be empty. An action with a
    /// question has no command, so that the run pauses before the answer.
    pub question: String,
    /// The answer and the choices of the question, or the hints and the solution of the task.
    pub solution: Solution,
    /// The `focus` of this stop, and the `hide` from this action on.
    pub presentation: Presentation,
    /// Who has written it. Only files store this, because only the editor of talks needs it.
    pub authorship: Authorship,
}

/// Who has written an action, and so what becomes of it when the run changes before it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Authorship {
    /// The author has, so it stays.
    #[default]
    Own,
    /// The author has, for a run that has changed since. Its words may no longer be true.
    Unchecked,
    /// Synod has, or it comes from a lesson. It describes this very run, so it is replaced.
    Generated,
}

/// What the page shows of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Arrangement {
    /// The cluster and its key table.
    Cluster,
    /// The sequence diagram.
    Sequence,
    /// The cluster above the sequence diagram.
    Both,
}

impl Arrangement {
    /// Every variant.
    pub const ALL: [Self; 3] = [Self::Cluster, Self::Sequence, Self::Both];

    /// The name in a script: `view sequence`.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Cluster => "cluster",
            Self::Sequence => "sequence",
            Self::Both => "both",
        }
    }
}

/// What the sequence diagram shows in addition to the messages, or in their place.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub enum Overlay {
    /// Nothing.
    #[default]
    Plain,
    /// The causal past and future of the latest event whose label begins with these words.
    Causality(String),
    /// The cut just before the latest event on each lane whose label begins with these words.
    Cut(String),
    /// The reads and writes of the clients, with their linearization or their conflict.
    Operations,
}

impl Action {
    /// The start of a question that is a task.
    pub const TASK_PREFIX: &str = "Task: ";

    /// An action that is not a stop.
    pub fn new(trigger: Trigger, statement: &str, caption: &str) -> Self {
        Self {
            trigger,
            statement: statement.to_owned(),
            caption: caption.to_owned(),
            scripted_stop: false,
            question: String::new(),
            solution: Solution::default(),
            presentation: Presentation::default(),
            authorship: Authorship::Own,
        }
    }

    /// Its time in microseconds, unless it waits for a condition.
    pub const fn at_us(&self) -> Option<u64> {
        match self.trigger {
            Trigger::At(at_us) => Some(at_us),
            Trigger::When(_) => None,
        }
    }

    /// Its caption as it is shown. A generated one is stored with ids, so that it follows a renaming.
    pub fn shown_caption(&self, names: &DisplayNames) -> String {
        if self.is_generated() { names.substitute(&self.caption) } else { self.caption.clone() }
    }

    /// Its question as it is shown. Readers know a task as a challenge.
    pub fn shown_question(&self) -> String {
        match self.question.strip_prefix(Self::TASK_PREFIX) {
            Some(task) => format!("Challenge: {task}"),
            None => self.question.clone(),
        }
    }

    /// Whether Synod has written it, or it comes from a lesson.
    pub fn is_generated(&self) -> bool {
        self.authorship == Authorship::Generated
    }

    /// The view that the action selects, if any. Such an action does not affect the run.
    pub fn view(&self) -> Option<Arrangement> {
        let (verb, name) = self.statement.split_once(' ')?;
        let has_name = |it: &Arrangement| it.name().eq_ignore_ascii_case(name);
        Arrangement::ALL.into_iter().find(has_name).filter(|_| verb.eq_ignore_ascii_case("view"))
    }

    /// The overlay that the action selects, if any. Such an action does not affect the run either.
    pub fn overlay(&self) -> Option<Overlay> {
        let (_, rest) =
            self.statement.split_once(' ').filter(|(verb, _)| verb.eq_ignore_ascii_case("view"))?;
        let (name, label) = rest.split_once(' ').unwrap_or((rest, ""));
        match (name.to_ascii_lowercase().as_str(), label) {
            ("plain", "") => Some(Overlay::Plain),
            ("operations", "") => Some(Overlay::Operations),
            ("causality", _) => Some(Overlay::Causality(label.to_owned())),
            ("cut", _) => Some(Overlay::Cut(label.to_owned())),
            _ => None,
        }
    }

    /// The command to execute. Empty if the action only displays something.
    pub fn command(&self) -> &str {
        if self.view().is_some() || self.overlay().is_some() { "" } else { &self.statement }
    }

    /// Whether the action is a stop, as every question and every answer is.
    pub fn is_stop(&self) -> bool {
        self.scripted_stop || !self.question.is_empty() || self.solution.reveals
    }

    /// Whether the action is a task: the reader acts, and the next stop confirms it.
    /// The file format marks that with a prefix of the question.
    pub fn is_task(&self) -> bool {
        self.question.starts_with(Self::TASK_PREFIX)
    }
}

/// When a scripted action happens.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Trigger {
    /// At this simulated time, in microseconds.
    At(u64),
    /// Once, after the first step at which this condition holds, and after the actions before it.
    When(String),
}

impl Trigger {
    /// The condition of an action that directly follows the previous one.
    pub const IMMEDIATELY: &str = "immediately";
    /// The condition of an action that waits for an invariant violation.
    pub const VIOLATION: &str = "invariant violated";

    /// The start of a condition that must not hold already when its turn comes.
    pub const NEWLY: &str = "newly ";

    /// The condition that waits for the violation of one invariant: `agreement violated`.
    pub fn violation_of(invariant: &str) -> String {
        format!("{} violated", invariant.to_lowercase())
    }

    /// The time of an action that follows everything at this instant. A timed action goes before the
    /// steps of its own instant, so the stored time is the next microsecond.
    pub const fn after_instant_us(at_us: u64) -> u64 {
        at_us + 1
    }

    /// Whether two times are one instant, or one of them is [after](Self::after_instant_us) the other.
    pub const fn is_same_instant(one_us: u64, other_us: u64) -> bool {
        one_us <= Self::after_instant_us(other_us) && other_us <= Self::after_instant_us(one_us)
    }
}

/// An action of the user.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Intervention {
    /// The simulated time, in microseconds.
    pub at_us: u64,
    /// The number of steps at that time which precede it.
    pub nth: u32,
    /// The command: `crash s1`.
    pub command: String,
}

/// The point at which the user left the script. Only its client requests go on from there.
///
/// It names no intervention and no action, so it stays valid when some of them are removed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Suspension {
    /// The simulated time, in microseconds.
    pub at_us: u64,
    /// The number of steps at that time which precede it.
    pub nth: u32,
    /// The number of stops that precede it. Several may follow the same step.
    pub scripted_stops: u16,
    /// The times of the stops that the user has added, which are not left out.
    pub kept_us: Vec<u64>,
}

impl Suspension {
    /// Whether the script is suspended by the time of an intervention.
    pub fn precedes(&self, intervention: &Intervention) -> bool {
        (self.at_us, self.nth) <= (intervention.at_us, intervention.nth)
    }
}

/// The digest of a run just before an intervention, shortened to 16 bits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RecordedDigest {
    /// The index of the intervention.
    pub before: u16,
    /// The lowest 16 bits of the digest.
    pub digest: u16,
}

/// A point in a run, with its digest.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct SavedPosition {
    /// The simulated time, in microseconds.
    pub at_us: u64,
    /// The number of steps at that time which precede it.
    pub nth: u32,
    /// The lowest 16 bits of the digest.
    pub digest: u16,
}
