//! What a system supplies for its playground: a run without a story, and what can be tried in it.

use sim::World;

use crate::{Button, Cluster, Experiment};

/// The playground of a system. Its settings are whatever makes all of its experiments work.
#[derive(Debug, PartialEq, Eq)]
pub struct Playground {
    /// What the system does, in one sentence. The playground opens with it.
    pub about: &'static str,
    /// Things to try, each from the opening state. The first is the normal case.
    pub experiments: &'static [Experiment],
    /// The keys and values of the settings that it starts with.
    pub settings: &'static [(&'static str, &'static str)],
    /// Its seed, if not that of the system's default run.
    pub seed: Option<u64>,
    /// The command that every client runs before it opens. `{number}` is that of the client.
    pub first_command: Option<&'static str>,
    /// The commands that are on their way when a visitor arrives, so that the picture is not empty.
    /// An experiment and **Start over** begin without them.
    pub opening: &'static [&'static str],
    /// The first buttons of the dock, while nothing is selected.
    pub jobs: [Job; 2],
    /// The time at which it opens. Unless that is 0, a cluster of any size has started by then.
    pub ready_us: u64,
    /// How many times slower than real time it runs while nothing new is about to happen.
    pub slowdown: u32,
    /// For how many real milliseconds Auto shows the timeouts after an action or a result, at most.
    /// An experiment that has to beat one of them needs this to be long.
    pub waits_ms: u32,
    /// The settings that count nodes: the key of each, and the noun for one such node.
    pub sizes: &'static [(&'static str, &'static str)],
    /// The key of the setting that chooses among its deployments.
    pub deployment: Option<&'static str>,
    /// Whether a wide window opens with the figure beside the cluster.
    pub opens_with_figure: bool,
    /// The settings that are switched on and off in **Set up**.
    pub switches: &'static [Switch],
    /// What the field beside the actions offers for one request after the other: `x = 7`, or only a
    /// value.
    pub examples: &'static [&'static str],
    /// The command with which a client becomes a candidate, if clients can hold an election.
    pub join: Option<&'static str>,
    /// Whether its logs show the nextIndex and matchIndex of a leader that is selected.
    pub shows_next_index: bool,
    /// The labels of the inspector's facts that a selected server shows below the logs.
    pub key_facts: &'static [&'static str],
    /// A request that the selected leader offers. A client sends it to that server, which is `{node}`.
    pub leader_button: Option<Button>,
    /// Buttons that need no selection.
    pub buttons: &'static [ClusterButton],
    /// How its servers join and leave while it runs, if they can.
    pub membership: Option<Membership>,
}

impl Playground {
    /// For the fields that a system has no use for.
    pub const PLAIN: Self = Self {
        about: "",
        experiments: &[],
        settings: &[],
        seed: None,
        first_command: None,
        opening: &[],
        jobs: [Job::WRITE, Job::Pause],
        ready_us: 10_000,
        slowdown: 60,
        waits_ms: 3_000,
        sizes: &[("servers", "server"), ("clients", "client")],
        deployment: None,
        opens_with_figure: false,
        switches: &[],
        examples: &["x = 7", "x = 8", "x = 9"],
        join: None,
        shows_next_index: false,
        key_facts: &[],
        leader_button: None,
        buttons: &[],
        membership: None,
    };

    /// Whether the clients act by themselves with these settings.
    pub fn has_traffic(&self, settings: &crate::Settings) -> bool {
        self.switches.iter().any(|switch| switch.is_traffic() && settings.text(switch.key) != "off")
    }

    /// Whether every client is a candidate from the start.
    pub fn has_only_candidates(&self) -> bool {
        self.join.is_some() && self.join == self.first_command
    }
}

/// A button that finds its own node.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Job {
    /// Presses the button of a node that offers it now.
    Press {
        /// The [verb](Button::verb) of that button.
        verb: &'static str,
        /// Its text, in which `{node}` is the node and `{text}` the next of [`Playground::examples`].
        label: &'static str,
    },
    /// Lets a client join the election.
    AddCandidate,
    /// Pauses whoever leads or holds the lock, or resumes a paused node.
    Pause,
}

impl Job {
    /// Writes the next example.
    pub const WRITE: Self = Self::Press { verb: "put", label: "Write {text}" };
    /// Lets a server run for leader.
    pub const TIME_OUT: Self = Self::Press { verb: "timeout", label: "Time out {node}" };
}

/// A button that acts on several nodes at once.
#[derive(Debug)]
pub struct ClusterButton {
    /// Its name in the page, and in the steps of an experiment.
    pub id: &'static str,
    /// The text on it.
    pub label: &'static str,
    /// What it does, in a sentence without a full stop.
    pub help: &'static str,
    /// What a press enters now.
    pub commands: fn(&World<Cluster>) -> Commands,
}

/// Some commands, or why they would not have the effect that their button promises.
type Commands = Result<Vec<String>, &'static str>;

impl PartialEq for ClusterButton {
    fn eq(&self, other: &Self) -> bool {
        self.id == other.id
    }
}

impl Eq for ClusterButton {}

/// A setting that is either `off` or has one other value. A change starts the run again.
#[derive(Debug, PartialEq, Eq)]
pub struct Switch {
    /// The text beside it.
    pub label: &'static str,
    /// The key of its setting.
    pub key: &'static str,
    /// The value while it is on.
    pub on: &'static str,
    /// What it does, in a sentence without a full stop.
    pub help: &'static str,
    /// A deployment with which it has to be off.
    pub not_with: Option<&'static str>,
    /// Another setting that follows it: the key, and the values while it is off and on.
    pub coupled: Option<(&'static str, [&'static str; 2])>,
}

impl Switch {
    /// Lets the clients act by themselves, at this interval.
    pub const fn traffic(think: &'static str) -> Self {
        let help = "Lets the clients act by themselves";
        Self { label: "Traffic", key: "think", on: think, help, not_with: None, coupled: None }
    }

    /// Whether this is the switch of [`Self::traffic`].
    pub fn is_traffic(&self) -> bool {
        self.key == Self::traffic("").key
    }
}

/// Changes of the members, which take their new servers from a few spares.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Membership {
    /// The verb of a server's action that makes it a member.
    pub add: &'static str,
    /// The verb of the one that removes it.
    pub remove: &'static str,
    /// The key of the setting that counts the spares.
    pub spares_key: &'static str,
    /// How many spares there are, as far as [`Self::servers_max`] allows.
    pub spares: u64,
    /// The most members and spares together.
    pub servers_max: u64,
}
