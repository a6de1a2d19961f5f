//! Plays the ballots of a history in the simulator, with a stop for each.

use std::cmp::Reverse;

use paxos::{Message, Node, Phase, Proposal};
use protocol::NodeId;
use run_format::Detail;
use sim::World;
use system_api::{Cluster, Config, Stage, Verdict};

use super::search::{Problem, Round};
use crate::quorums::{PHASE_1, PHASE_2};
use crate::system::core_config;

/// With these, a node acts only on a command or a message. The roles are apart, because a server
/// cannot lose a message to its own acceptor.
const SETTINGS: &[(&str, &str)] = &[
    ("roles", "apart"),
    ("clients", "1"),
    ("think", "off"),
    ("timeout", "10min"),
    ("ballot-timeout", "60s"),
    ("learning", "asking"),
];

/// The verdict is “possible” if the simulator ends with the goal.
pub(super) fn play(
    rounds: &[Round],
    problem: Problem<'_>,
    given: &Config,
    summary: String,
) -> Verdict {
    let used: Vec<u8> = rounds.iter().map(|round| round.proposal.ballot.proposer.0 + 1).collect();
    let proposers = used.iter().copied().fold(2, u8::max);
    let counts = [problem.goal.len().to_string(), proposers.to_string()];
    let mut settings = vec![("servers", counts[0].as_str()), ("proposers", counts[1].as_str())];
    settings.extend(SETTINGS);
    let quorums = [PHASE_1, PHASE_2].map(|size| (size.key, given.settings.text(size.key)));
    settings.extend(quorums.into_iter().filter(|(_, size)| *size != PHASE_1.default));
    let mut hide = vec![Detail::Clients, Detail::Timers, Detail::Node("l1".to_owned())];
    let idle = (1..=proposers).filter(|number| !used.contains(number));
    hide.extend(idle.map(|number| Detail::Node(format!("p{number}"))));
    let mut stage = Stage::new(given.system, "How these acceptances came about", &settings, hide);
    stage.command("view sequence");
    stage.stop("No acceptor has promised or accepted anything yet.");
    for (index, round) in rounds.iter().enumerate() {
        let caption = play_ballot(&mut stage, round, &rounds[index..], problem);
        stage.stop(&caption);
    }
    let is_reached = |world: &World<Cluster>| {
        acceptors(world).map(|node| accepted(world, node)).eq(problem.goal.iter().copied())
    };
    stage.finish(summary, &is_reached)
}

/// Returns the caption.
fn play_ballot(stage: &mut Stage, round: &Round, later: &[Round], problem: Problem<'_>) -> String {
    let Proposal { ballot, value } = round.proposal;
    let all: Vec<NodeId> = acceptors(stage.world()).collect();
    let accepting: Vec<NodeId> = round.acceptors.iter().map(|index| all[*index]).collect();
    let quorum = quorum(stage.world(), round.proposal, &accepting, problem.quorum);
    let highest =
        quorum.iter().filter_map(|node| Some((accepted(stage.world(), *node)?, *node))).max();
    let (proposer, roster) = (ballot.proposer, stage.world().config().roster.clone());
    let name = roster.name(proposer);

    // A proposer keeps its first value, and a client its request, until it restarts.
    if highest.is_none() && has_value(stage.world(), proposer) {
        restart(stage, &name);
    }
    stage.command(&format!("{name} prepare {ballot}"));
    if highest.is_none() {
        if all.iter().any(|node| accepted(stage.world(), *node).is_some()) {
            restart(stage, "c1");
        }
        stage.command(&format!("c1 propose {value} to {name}"));
    }
    // With disjoint quorums, even a chosen value can be overruled, but only while nobody learns it.
    let needed = core_config(stage.world().config()).acceptances_needed();
    let is_overruled = later.iter().any(|other| other.proposal.value != value);
    let stays_unknown = is_overruled && needed <= accepting.len() as u64;
    let is_lost =
        |_: &World<Cluster>, to: NodeId, message: &system_api::Message| match message.get() {
            Message::Prepare(_) => !quorum.contains(&to),
            Message::Accept(_) => !accepting.contains(&to),
            Message::Accepted(_) => stays_unknown,
            Message::Propose(_)
            | Message::Ask
            | Message::Promise { .. }
            | Message::Refused { .. }
            | Message::Chosen(_) => false,
        };
    stage.settle(&is_lost);

    let promises = format!(
        "{name} gets promises for ballot {ballot} from {}.",
        roster.names(quorum.iter().copied())
    );
    let choice = match highest {
        None => format!("Nothing is reported, so it proposes {value}"),
        Some((_, reporter)) => {
            format!("{} reports {value}, so it must propose that", roster.name(reporter))
        }
    };
    let receivers = roster.names(accepting.iter().copied());
    let result = match accepting.len() {
        count if count == all.len() => "All accept it.".to_owned(),
        1 => format!("Only {receivers} accepts it."),
        _ => format!("{receivers} accept it."),
    };
    format!("{promises} {choice}. {result}")
}

/// Acceptors whose reports allow the value, preferably those that accept it.
fn quorum(
    world: &World<Cluster>,
    proposal: Proposal,
    accepting: &[NodeId],
    size: usize,
) -> Vec<NodeId> {
    let reports = acceptors(world).filter_map(|node| accepted(world, node));
    let highest = reports.filter(|held| held.value == proposal.value).max();
    let mut quorum: Vec<NodeId> =
        acceptors(world).filter(|node| accepted(world, *node) <= highest).collect();
    quorum.sort_by_key(|node| Reverse(accepted(world, *node)));
    // The highest report has the value, and must stay.
    let fixed = usize::from(highest.is_some());
    quorum[fixed..].sort_by_key(|node| !accepting.contains(node));
    quorum.truncate(size);
    quorum.sort_unstable();
    quorum
}

fn restart(stage: &mut Stage, name: &str) {
    stage.command(&format!("crash {name}"));
    stage.command(&format!("restart {name}"));
}

fn acceptors(world: &World<Cluster>) -> impl Iterator<Item = NodeId> {
    core_config(world.config()).acceptors.iter()
}

fn server(world: &World<Cluster>, node: NodeId) -> Option<&paxos::Server> {
    world.process(node)?.get::<Node>().server()
}

fn accepted(world: &World<Cluster>, node: NodeId) -> Option<Proposal> {
    server(world, node)?.acceptor()?.accepted()
}

fn has_value(world: &World<Cluster>, node: NodeId) -> bool {
    server(world, node)
        .and_then(paxos::Server::proposer)
        .is_some_and(|proposer| proposer.value().is_some() || proposer.phase() != Phase::Idle)
}
