//! A run as a value: what the link, the file, the undo stack, a branch and a bug report all hold.
//!
//! Settings, conditions and actions are kept as the short words that a person types, and the lab
//! parses them in one place. So a new word breaks no link, and this crate knows no protocol.

pub mod alias;
pub mod check;
pub mod deck;
mod dictionary;
pub mod file;
pub mod link;
pub mod normalize;
pub mod pair;
pub mod text;
mod varint;

use sim::delay::Delay;
pub use sim::{Network, duration};

pub use self::check::{ValidationError, validate};
pub use self::file::BadFile;
pub use self::link::BadLink;

/// A run: open it again, and the same things happen.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SavedRun {
    /// The name of the system: `raft`.
    pub lab: String,
    /// The title, one line of at most 80 characters.
    pub title: String,
    /// What to watch, at most 200 characters; may be empty.
    pub about: String,
    /// Questions about it: at most 5, each of at most 200 characters.
    pub questions: Vec<String>,
    /// Its source, at most 200 characters; may be empty.
    pub source: String,
    /// Whether its invariants hold, if it says so.
    pub expect: Option<Expect>,
    /// The settings that differ from the lab's defaults, in the lab's order.
    pub config: Vec<Setting>,
    /// The network between all nodes.
    pub network: Network,
    /// How long a disk takes to make a write durable.
    pub fsync: Delay,
    /// The seed of all random numbers.
    pub seed: u64,
    /// Whether time passes by itself.
    pub clock: ClockMode,
    /// How long the run is without a person, in microseconds; 0 if it does not say.
    pub until_us: u64,
    /// The actions that the author of the scenario planned, in order.
    pub script: Vec<Action>,
    /// The actions of a person, in order.
    pub interventions: Vec<Intervention>,
    /// Short digests at some interventions: at most 8, by rising `before`.
    pub digests: Vec<RecordedDigest>,
    /// The moment this run was shared at, if it was.
    pub moment: Option<Moment>,
}

impl SavedRun {
    /// A run of this lab with the default network, disk, clock and seed.
    pub fn new(system: &str) -> Self {
        let network =
            Network { delay: Delay::Uniform { min_us: 10_000, max_us: 15_000 }, loss_permille: 0 };
        Self {
            lab: system.to_owned(),
            title: String::new(),
            about: String::new(),
            questions: Vec::new(),
            source: String::new(),
            expect: None,
            config: Vec::new(),
            network,
            fsync: Delay::Uniform { min_us: 1_000, max_us: 2_000 },
            seed: 1,
            clock: ClockMode::Runs,
            until_us: 0,
            script: Vec::new(),
            interventions: Vec::new(),
            digests: Vec::new(),
            moment: None,
        }
    }
}

/// Reads a run from text of any kind: a file, a link, or text with a link in it. The error is a
/// message for a person.
pub fn read(text: &str) -> Result<SavedRun, String> {
    let run = if is_link(text) {
        link::decode(text).map_err(|error| error.to_string())
    } else {
        file::read(text).map_err(|error| error.to_string())
    };
    run.map(|run| normalize::run(&run))
}

/// Is this text a link, or text with one in it? Otherwise it is read as a file, which names its lab.
pub fn is_link(text: &str) -> bool {
    let prefixes = ["http://", "https://", "file://", "#", "?s=", "s="];
    let is_address = !text.trim().contains(['\n', '\r'])
        && prefixes.iter().any(|prefix| text.trim_start().starts_with(prefix));
    !names_lab(text) && (is_address || link::contains_link(text))
}

/// Whether a line of the text sets `system` or its older name `lab`, as every scenario file does.
pub fn names_lab(text: &str) -> bool {
    text.split(['\n', '\r']).any(|line| {
        let line = line.trim_start_matches(|c: char| c.is_whitespace() || c == '>');
        let key = line.split_once('=').map_or("", |(key, _)| key.trim_end());
        key.eq_ignore_ascii_case("system") || key.eq_ignore_ascii_case("lab")
    })
}

/// The name that is most similar to a misspelt one.
pub fn nearest<'a>(input: &str, names: impl Iterator<Item = &'a str>) -> Option<&'a str> {
    let input = input.to_lowercase();
    // Jaro-Winkler alone misses a single slip in a short name, such as `aks`.
    let one_typo = |name| f64::from(strsim::osa_distance(&input, name) <= 1);
    let scored = names.map(|name| (one_typo(name) + strsim::jaro_winkler(&input, name), name));
    scored.max_by(|a, b| a.0.total_cmp(&b.0)).map(|(_, name)| name)
}

/// Whether the invariants of a system hold in a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Expect {
    /// Every invariant holds.
    Holds,
    /// This one is violated, and maybe others with it: `Election Safety`.
    Breaks(String),
}

/// One setting, in words: `servers` = `5`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Setting {
    /// Its name.
    pub key: String,
    /// Its value.
    pub value: String,
}

/// Whether time passes by itself.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum ClockMode {
    /// Timers expire, messages arrive and writes end when they are due.
    Runs,
    /// Only the listed choices happen: "Schedule by hand".
    Stopped,
}

/// One planned action.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Action {
    /// When it happens.
    pub trigger: Trigger,
    /// The action in words: `crash leader`. Empty for a caption alone.
    pub words: String,
    /// A caption to show from then on; may be empty. At most 200 characters.
    pub caption: String,
    /// Is it a pause point? The run pauses right after it, if the reader asks for that.
    pub pause_point: bool,
    /// A question about what comes next, at most 200 characters; may be empty. An action that asks
    /// does nothing else, so that the run pauses before the answer.
    pub ask: String,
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
    /// All of them.
    pub const ALL: [Self; 3] = [Self::Cluster, Self::Sequence, Self::Both];

    /// Its name in a script: `view sequence`.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Cluster => "cluster",
            Self::Sequence => "sequence",
            Self::Both => "both",
        }
    }
}

impl Action {
    /// A question that begins like this is a task: the reader acts, and the next pause point tells
    /// that it is done.
    pub const TASK: &str = "Task: ";

    /// An action that is not a pause point.
    pub fn new(trigger: Trigger, statement: &str, caption: &str) -> Self {
        let (statement, caption) = (statement.to_owned(), caption.to_owned());
        Self { trigger, words: statement, caption, pause_point: false, ask: String::new() }
    }

    /// The view that it chooses. Such an action changes nothing in the run.
    pub fn view(&self) -> Option<Arrangement> {
        let (verb, name) = self.words.split_once(' ')?;
        let has_name = |it: &Arrangement| it.name().eq_ignore_ascii_case(name);
        Arrangement::ALL.into_iter().find(has_name).filter(|_| verb.eq_ignore_ascii_case("view"))
    }

    /// What it does to the run. Empty if it only shows something.
    pub fn command(&self) -> &str {
        if self.view().is_some() { "" } else { &self.words }
    }

    /// Is it a pause point? Every question is one.
    pub fn is_pause_point(&self) -> bool {
        self.pause_point || !self.ask.is_empty()
    }

    /// Is it a task for the reader?
    pub fn is_task(&self) -> bool {
        self.ask.starts_with(Self::TASK)
    }
}

/// When a planned action happens.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Trigger {
    /// At this simulated time, in microseconds.
    At(u64),
    /// Once, after the first step at which this condition holds, and after the actions before it.
    When(String),
}

impl Trigger {
    /// The stored condition of an action that directly follows the previous one.
    pub const IMMEDIATELY: &str = "at once";
    /// The stored condition of an action that waits for an invariant violation.
    pub const VIOLATION: &str = "promise broken";
}

/// An action of a person.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Intervention {
    /// The simulated time, in microseconds.
    pub at_us: u64,
    /// After this many steps within that instant.
    pub nth: u32,
    /// The action in words: `crash s1`.
    pub words: String,
}

/// The digest of a run just before an intervention, shortened to 16 bits.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct RecordedDigest {
    /// Just before the intervention of this number, counted from 0.
    pub before: u16,
    /// The lowest 16 bits of the digest then.
    pub digest: u16,
}

/// A moment of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Moment {
    /// The simulated time, in microseconds.
    pub at_us: u64,
    /// After this many steps within that instant.
    pub nth: u32,
    /// The lowest 16 bits of the digest then.
    pub digest: u16,
}
