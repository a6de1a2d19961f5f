//! Writes the ballots of a history as moves on the whiteboard, with a stop for each.

use std::cmp::Reverse;

use paxos::{Node, Proposal};
use protocol::NodeId;
use run_format::Detail;
use scene::Order;
use sim::World;
use system_api::{Cluster, Config, Stage, Verdict, enumeration};

use super::search::{Problem, Round};
use crate::quorums::{PHASE_1, PHASE_2};
use crate::system::core_config;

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
    // The roles are apart, because a server always hears its own proposer.
    let mut settings =
        vec![("roles", "apart"), ("servers", counts[0].as_str()), ("proposers", &counts[1])];
    let quorums = [PHASE_1, PHASE_2].map(|size| (size.key, given.settings.text(size.key)));
    settings.extend(quorums.into_iter().filter(|(_, size)| *size != PHASE_1.default));
    let mut hide = vec![Detail::Clients, Detail::Timers, Detail::Node("l1".to_owned())];
    let idle = (1..=proposers).filter(|number| !used.contains(number));
    hide.extend(idle.map(|number| Detail::Node(format!("p{number}"))));
    let mut stage = Stage::new(given.system, "How these acceptances came about", &settings, hide);
    stage.command("view sequence");
    stage.stop("No acceptor has promised or accepted anything yet.");
    let needed = core_config(given).acceptances_needed();
    let mut held = vec![None; problem.goal.len()];
    for (index, round) in rounds.iter().enumerate() {
        let quorum = quorum(&held, round, problem.quorum);
        let highest =
            quorum.iter().filter_map(|acceptor| Some((held[*acceptor]?, *acceptor))).max();
        let reporter = highest.map(|(_, acceptor)| acceptor);
        prepare(&mut stage, round, &rounds[..index], &quorum, reporter);

        // With disjoint quorums, even a chosen value can be overruled, but only while nobody learns it.
        let value = round.proposal.value;
        let is_overruled = rounds[index..].iter().any(|later| later.proposal.value != value);
        let stays_unknown = is_overruled && needed <= round.acceptors.len() as u64;
        let ending = if stays_unknown { " without replies" } else { "" };
        let hearers = names(&round.acceptors).join(" ");
        stage.command(&format!("send {} heard by {hearers}{ending}", proposer(round)));
        for acceptor in &round.acceptors {
            held[*acceptor] = Some(round.proposal);
        }
        stage.stop(&caption(round, &quorum, reporter, held.len()));
    }
    let last =
        "These are the given acceptances. To go on from them, select a proposer and make a move.";
    stage.finish(summary, last, &|world| {
        let acceptors = core_config(world.config()).acceptors.iter();
        acceptors.map(|node| accepted(world, node)).eq(problem.goal.iter().copied())
    })
}

/// Adds the first phase of a ballot. If nothing is reported in it, a client supplies the value.
fn prepare(
    stage: &mut Stage,
    round: &Round,
    earlier: &[Round],
    quorum: &[usize],
    reporter: Option<usize>,
) {
    let Proposal { ballot, value } = round.proposal;
    let name = proposer(round);
    if reporter.is_none() {
        let mut ballots = earlier.iter().map(|other| other.proposal.ballot);
        let previous = ballots.rfind(|other| other.proposer == ballot.proposer);
        // A proposer keeps its first value, and a client its request, until it restarts.
        if previous.is_some() {
            restart(stage, &name);
        }
        if !earlier.is_empty() {
            restart(stage, "c1");
        }
        // The request starts the proposer's next ballot, which may be lower than this one.
        let request = format!("c1 propose {value} to {name}");
        if previous.map_or(0, |previous| previous.round) + 1 == ballot.round {
            return stage.heard_by(&request, &names(quorum));
        }
        stage.heard_by(&request, &[]);
    }
    stage.heard_by(&format!("{name} prepare {ballot}"), &names(quorum));
}

fn caption(round: &Round, quorum: &[usize], reporter: Option<usize>, acceptors: usize) -> String {
    let Proposal { ballot, value } = round.proposal;
    let promisers = enumeration(&names(quorum), "and");
    let choice = match reporter {
        None => format!("Nothing is reported, so it proposes {value}"),
        Some(reporter) => format!("a{} reports {value}, so it must propose that", reporter + 1),
    };
    let receivers = enumeration(&names(&round.acceptors), "and");
    let result = match round.acceptors.len() {
        count if count == acceptors => "All accept it.".to_owned(),
        1 => format!("Only {receivers} accepts it."),
        _ => format!("{receivers} accept it."),
    };
    let name = proposer(round);
    format!("{name} gets promises for ballot {ballot} from {promisers}. {choice}. {result}")
}

/// Acceptors whose reports allow the value, preferably those that accept it.
fn quorum(held: &[Option<Proposal>], round: &Round, size: usize) -> Vec<usize> {
    let reports = held.iter().flatten().copied();
    let highest = reports.filter(|report| report.value == round.proposal.value).max();
    let mut quorum: Vec<usize> =
        (0..held.len()).filter(|acceptor| held[*acceptor] <= highest).collect();
    quorum.order_by_key(|acceptor| Reverse(held[*acceptor]));
    // The highest report has the value, and must stay.
    let fixed = usize::from(highest.is_some());
    quorum[fixed..].order_by_key(|acceptor| !round.acceptors.contains(acceptor));
    quorum.truncate(size);
    quorum.sort_unstable();
    quorum
}

fn restart(stage: &mut Stage, name: &str) {
    stage.command(&format!("crash {name}"));
    stage.command(&format!("restart {name}"));
}

fn proposer(round: &Round) -> String {
    format!("p{}", round.proposal.ballot.proposer.0 + 1)
}

fn names(acceptors: &[usize]) -> Vec<String> {
    acceptors.iter().map(|acceptor| format!("a{}", acceptor + 1)).collect()
}

fn accepted(world: &World<Cluster>, node: NodeId) -> Option<Proposal> {
    world.process(node)?.get::<Node>().server()?.acceptor()?.accepted()
}
