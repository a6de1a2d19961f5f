//! The commands that the search tries in one state: the offers of the whiteboard with each choice of
//! hearers, the crashes and restarts, and the late messages.

use std::collections::BTreeSet;

use protocol::{NodeId, NodeSet};
use run_format::Solution;
use run_format::solution::verb;
use sim::World;
use system_api::Cluster;
use system_api::whiteboard::{self, Hearers, Offer, Options, Position, Sketcher, move_text};
use view_model::Verbs;

use super::symmetry::Classes;

/// Which of the moves of a task are tried. Late messages tell far more states apart.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Breadth {
    /// All that it lists.
    Listed,
    /// It lists none, and no move holds anything back or names a late message.
    Plain,
    /// It lists none, and replies may be held back and delivered late.
    Late,
}

impl Breadth {
    /// Whether the moves with this word of `moves` are tried.
    pub(super) fn has(self, task: &Solution, word: &str) -> bool {
        match self {
            Self::Listed => task.lists(word),
            Self::Plain => false,
            Self::Late => matches!(word, "late" | "without replies"),
        }
    }

    /// What its moves may leave undone, beginning with nothing.
    fn endings(self, task: &Solution) -> Vec<Options> {
        let plain = Options::default();
        let mut endings = vec![plain];
        if self.has(task, "without replies") {
            endings.push(Options { holds_replies: true, ..plain });
        }
        if self.has(task, "before fsync") {
            endings.push(Options { holds_disks: true, ..plain });
        }
        endings
    }
}

/// A command to try.
pub(super) struct Candidate {
    pub(super) command: String,
    /// Whether it is a plain move that all of its audience hear, or none.
    pub(super) is_uniform: bool,
}

impl From<String> for Candidate {
    fn from(command: String) -> Self {
        Self { command, is_uniform: false }
    }
}

/// The commands that a task offers, the plainest first. `example` is the value of a request.
pub(super) fn all(
    sketcher: &Sketcher,
    position: Position<'_>,
    (task, breadth): (&Solution, Breadth),
    classes: &Classes,
    example: &str,
) -> Vec<Candidate> {
    let world = position.world;
    let nodes = || world.hosts().map(|(node, _)| node).filter(|node| classes.is_first(*node));
    let mut commands = Vec::new();
    let endings = breadth.endings(task);
    let mut server_verbs: Vec<String> = Vec::new();
    for node in nodes().map(Some).chain([None]) {
        let is_client = node.is_some_and(|node| world.config().roster.is_client(node));
        for offer in sketcher.offers(position, node, example, &|command| task.offers(command)) {
            // A request that a server offers is the same move when its client offers it.
            let verb = verb(&offer.command).to_owned();
            if is_client && offer.command.contains('{') && server_verbs.contains(&verb) {
                continue;
            }
            server_verbs.extend((!is_client).then_some(verb));
            commands.extend(variants(world, &offer, &endings, classes, example));
        }
    }
    commands.extend(nodes().flat_map(|node| faults(world, node)).map(Candidate::from));
    if breadth.has(task, "late") {
        let mut contents = BTreeSet::new();
        for late in whiteboard::late_messages(world) {
            // Of equal messages on one link, any is as good as the newest.
            if late.obstacle.is_some() || !contents.insert(world.fingerprint_of_message(late.id)) {
                continue;
            }
            commands.push(format!("send {}", late.name).into());
            let is_copied = late.can_copy && breadth.has(task, "copy");
            commands.extend(is_copied.then(|| format!("send copy of {}", late.name).into()));
        }
    }
    commands.retain(|candidate| task.offers(&candidate.command));
    commands
}

fn variants(
    world: &World<Cluster>,
    offer: &Offer,
    endings: &[Options],
    classes: &Classes,
    example: &str,
) -> Vec<Candidate> {
    let Ok(act) = Verbs::fill(&offer.command, example) else { return Vec::new() };
    let parts = (1..offer.entries.unwrap_or(0)).map(|index| format!("{act} up to {index}"));
    let acts: Vec<String> = std::iter::once(act.clone()).chain(parts).collect();
    let subsets = if world.config().system.spec().whiteboard.is_timed {
        // The servers agree by themselves, so one node is left out at a time, or all are.
        let clients =
            world.config().roster.clients().filter(|client| offer.audience.contains(*client));
        let without = clients.map(|client| offer.audience.without([client].into_iter().collect()));
        std::iter::once(NodeSet::default()).chain(without).chain([offer.audience]).collect()
    } else {
        classes.subsets(offer.audience)
    };
    let plain = Options::default();
    let mut commands = Vec::new();
    for options in endings.iter().copied() {
        for subset in subsets.iter().rev().filter(|subset| options == plain || !subset.is_empty()) {
            let hearers =
                if *subset == offer.audience { Hearers::All } else { Hearers::Only(*subset) };
            let is_uniform = options == plain && (subset.is_empty() || hearers == Hearers::All);
            for act in &acts {
                let command = move_text(world.config(), act, hearers, options);
                commands.push(Candidate { command, is_uniform });
            }
        }
    }
    commands
}

/// Without a clock, a client that is down only does nothing.
fn faults(world: &World<Cluster>, node: NodeId) -> Vec<String> {
    let is_timed = world.config().system.spec().whiteboard.is_timed;
    let Some(host) =
        world.host(node).filter(|_| is_timed || !world.config().roster.is_client(node))
    else {
        return Vec::new();
    };
    let verbs: &[&str] = if !host.is_up() {
        &["restart"]
    } else if host.paused {
        &["resume"]
    } else if is_timed {
        &["crash", "pause"]
    } else if host.syncing.is_some() {
        &["crash", "power off"]
    } else {
        &["crash"]
    };
    verbs.iter().map(|verb| format!("{verb} {}", world.name(node))).collect()
}
