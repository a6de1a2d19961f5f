//! What the home page says about the systems, and where it leads.
//!
//! The cards show systems whose code the page has yet to download. So their pictures are files that
//! `synod draw` has written, and `crates/cli/tests/results.rs` keeps them up to date.

use playback::{OpensAt, Seek, Simulation, TargetEvent};
use run_format::{SavedRun, file};

/// The time by which the default run has answered its first request.
const FIRST_REPLY_US_MAX: u64 = 10_000_000;

/// The cluster of the first crash, and the time of that crash: just after a round of heartbeats.
const FIRST_CRASH: &str = include_str!("home/first-crash.toml");
const FIRST_CRASH_US: u64 = 400_000;

/// The lines of the heading.
pub const HEADING: [&str; 2] = ["Break a cluster.", "See why it holds."];

/// The sentence that says what Synod is.
pub const SUMMARY: &str = "Synod simulates distributed systems such as Raft, ZooKeeper and Paxos: \
    crash a server, cut the network, and see what happens.";

/// The link that is suggested after the leader's crash.
pub const AFTER_CRASH: &str = PARTITION.link;

/// A card of the home page.
#[derive(Debug)]
pub struct Card {
    /// The question that it answers.
    pub question: &'static str,
    /// What it opens, in a few words.
    pub subject: &'static str,
    /// The fragment that it links to.
    pub link: &'static str,
    /// What it shows above its text.
    pub preview: Preview,
}

/// The picture of a card.
#[derive(Debug)]
pub enum Preview {
    /// A moment of the linked run.
    Drawing {
        /// The name of its files in `pictures`, before `-light.svg` and `-dark.svg`.
        name: &'static str,
        /// The scenario that it shows.
        scenario: &'static str,
        /// The time, as `synod draw` takes it.
        at: &'static str,
        /// The SVG document for the light theme.
        light: &'static str,
        /// The SVG document for the dark theme.
        dark: &'static str,
    },
    /// Some lines of code.
    Code(&'static str),
}

macro_rules! drawing {
    ($name:literal of $scenario:literal at $at:literal) => {
        Preview::Drawing {
            name: $name,
            scenario: $scenario,
            at: $at,
            light: include_str!(concat!("../pictures/", $name, "-light.svg")),
            dark: include_str!(concat!("../pictures/", $name, "-dark.svg")),
        }
    };
}

const ELECTION: Card = Card {
    question: "Who leads next?",
    subject: "ZooKeeper's election tree",
    // The scenario begins with an empty tree, and this slide with the whole queue.
    link: "#deck=zookeeper&slide=election&stop=1",
    preview: drawing!("election" of "election" at "3240ms"),
};

const PARTITION: Card = Card {
    question: "Can there be two leaders?",
    subject: "Raft in a network partition",
    link: "#scenario=minority-leader",
    preview: drawing!("partition" of "minority-leader" at "486ms"),
};

const BYZANTINE: Card = Card {
    question: "What if a server lies?",
    subject: "Byzantine faults in PBFT",
    link: "#scenario=two-stories",
    preview: drawing!("byzantine" of "two-stories" at "33ms"),
};

const OUTAGES: Card = Card {
    question: "What breaks in real life?",
    subject: "Five real cases, replayed",
    link: "#deck=outages",
    preview: drawing!("outage" of "half-a-switch" at "2500ms"),
};

const CHALLENGES: Card = Card {
    question: "Can you break it?",
    subject: "Challenges",
    link: crate::challenges::LINK,
    preview: Preview::Code(
        "timeout s1 heard by s2\ntimeout s3 heard by s4\n\n✓ One term has two leaders.",
    ),
};

const EXERCISE: Card = Card {
    question: "Can you write Raft?",
    subject: "Five exercises in JavaScript",
    link: "#exercise=raft",
    preview: Preview::Code(
        "\
function onRequestVote(node, from) {
  const granted = votedFor === null;
  if (granted) {
    votedFor = from;
    persist(node);
  }",
    ),
};

/// The cards, in the order of the page.
pub static CARDS: [Card; 6] = [ELECTION, PARTITION, BYZANTINE, OUTAGES, CHALLENGES, EXERCISE];

/// The link to the first lesson of the course.
pub fn lesson_link() -> String {
    crate::decks::COURSE[0].link()
}

/// Goes to the first reply of the default run, by which it has a leader that everybody knows.
pub fn seek_first_reply(simulation: &mut Simulation) {
    simulation.seek(Seek::Until(TargetEvent::Response, FIRST_REPLY_US_MAX), u32::MAX);
}

/// The run behind "Crash the leader". It opens at that crash.
pub fn first_crash() -> SavedRun {
    let mut simulation = crate::open(&first_cluster()).expect("the run is valid");
    simulation.seek(Seek::To(FIRST_CRASH_US), u32::MAX);
    simulation.what_if("crash leader").expect("the cluster has elected a leader");
    simulation.save(OpensAt::Playhead)
}

/// Whether a run is that of [`first_crash`], with no further fault.
pub fn is_first_crash(run: &SavedRun) -> bool {
    if run.interventions.len() != 1 || !run.script.is_empty() {
        return false;
    }
    let cluster = first_cluster();
    run.system == cluster.system
        && run.presentation == cluster.presentation
        && cluster.config.iter().all(|setting| run.config.contains(setting))
}

fn first_cluster() -> SavedRun {
    file::read(FIRST_CRASH).expect("the file is valid")
}
