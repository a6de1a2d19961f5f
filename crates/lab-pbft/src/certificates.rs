//! The panels: how far each replica is with the latest request, and who decides.

use lab::kit::Cluster;
use pbft::{Number, Phase, Progress};
use protocol::{NodeSet, reached_by};
use scene::{GridCell, GridPanel, GridRow, Panel, QuorumPanel, QuorumPart, Tone, VoteMark};
use sim::World;

use crate::note::short;
use crate::system::{Replica, byzantine, nodes, replicas};

/// The number that is decided now: the first one that less than a quorum has executed, or the last one
/// before if nobody has accepted a request for that.
pub(crate) fn current(world: &World<Cluster>) -> Number {
    let quorum = usize::try_from(nodes(world.config()).quorum()).expect("replicas are few");
    let mut executed: Vec<Number> =
        replicas(world).map(|(_, replica)| replica.state().executed).collect();
    let last = reached_by(&mut executed, quorum).unwrap_or_default();
    let is_proposed = |(_, replica): (_, &Replica)| {
        progress(replica, last.next()).is_some_and(|progress| progress.proposal.is_some())
    };
    if replicas(world).any(is_proposed) { last.next() } else { last }
}

/// How far a replica is with a number. None before it has heard of that, and once it is discarded.
pub(crate) fn progress(replica: &Replica, number: Number) -> Option<Progress> {
    replica.log().find(|(known, _)| *known == number).map(|(_, progress)| progress)
}

/// What a replica has reached for a number. No request has number 0.
fn phase(replica: &Replica, number: Number) -> Phase {
    let is_executed = number.0 != 0 && number <= replica.state().executed;
    match progress(replica, number) {
        _ if is_executed => Phase::Executed,
        Some(progress) => progress.phase,
        None => Phase::Empty,
    }
}

/// The panels beside the stage.
pub(crate) fn panels(world: &World<Cluster>) -> Vec<Panel> {
    vec![Panel::Grid(table(world)), Panel::Quorum(quorums(world))]
}

/// A row for each replica, a column for each phase, and a mark for each message that counts.
fn table(world: &World<Cluster>) -> GridPanel {
    let (number, all) = (current(world), nodes(world.config()).replicas());
    let row = |node| {
        let replica = replicas(world).find(|(known, _)| *known == node).map(|(_, replica)| replica);
        let tone = replica.map_or(Tone::Plain, |replica| Tone::Term(replica.view().0));
        let is_byzantine = byzantine(world).any(|adversary| adversary == node);
        let role = match replica {
            None => " is down",
            _ if is_byzantine => " lies",
            Some(replica) if replica.is_primary() && replica.is_active() => " is primary",
            Some(_) => "",
        };
        let cells = replica.map_or_else(Vec::new, |replica| cells(world, replica, number, tone));
        GridRow { name: format!("{}{role}", world.name(node)), tone, cells }
    };
    GridPanel {
        title: if number.0 == 0 {
            "Certificates".to_owned()
        } else {
            format!("Number {}", number.0)
        },
        columns: PHASES.iter().map(|phase| column(world, number, *phase)).collect(),
        rows: all.iter().map(row).collect(),
        rows_max: usize::from(nodes(world.config()).replicas),
        has_bands: true,
        remark: None,
    }
}

/// The phases with a column of their own.
const PHASES: &[(&str, Phase)] = &[
    ("proposed", Phase::PrePrepared),
    ("prepared", Phase::Prepared),
    ("committed", Phase::Committed),
    ("executed", Phase::Executed),
];

/// How many replicas have reached a phase: `prepared: 3 of 4`.
fn column(world: &World<Cluster>, number: Number, (name, wanted): (&str, Phase)) -> String {
    let reached = replicas(world).filter(|(_, replica)| wanted <= phase(replica, number));
    format!("{name}: {} of {}", reached.count(), nodes(world.config()).replicas)
}

fn cells(world: &World<Cluster>, replica: &Replica, number: Number, tone: Tone) -> Vec<GridCell> {
    let config = nodes(world.config());
    let reached = phase(replica, number);
    let cell = |text, phase| GridCell { text, tone, is_solid: phase <= reached };
    let Some(Progress { proposal, prepares, commits, contradictions, .. }) =
        progress(replica, number)
    else {
        let text = if reached == Phase::Executed { "discarded" } else { "" };
        return [text; 4].map(|text| cell(text.to_owned(), Phase::Executed)).into();
    };
    // Further votes come when there are enough.
    let votes = |votes: NodeSet, need: u64, phase: Phase| {
        let mark = |node| match (votes.contains(node), contradictions.contains(node)) {
            (true, _) => '●',
            (false, true) => '✕',
            (false, false) => '·',
        };
        let marks: String = config.replicas().iter().map(mark).collect();
        let have = votes.count();
        let enough = if phase <= reached {
            "✓".to_owned()
        } else {
            format!("{} of {need}", have.min(need))
        };
        format!("{enough} {marks}")
    };
    let accepted = proposal.map_or("not yet".to_owned(), |it| short(it.digest));
    let executed = if reached == Phase::Executed { "✓" } else { "not yet" };
    vec![
        cell(accepted, Phase::PrePrepared),
        cell(votes(prepares, config.prepares_needed(), Phase::Prepared), Phase::Prepared),
        cell(votes(commits, config.quorum(), Phase::Committed), Phase::Committed),
        cell(executed.to_owned(), Phase::Executed),
    ]
}

/// How many replicas have reached each phase.
fn quorums(world: &World<Cluster>) -> QuorumPanel {
    let (config, number) = (nodes(world.config()), current(world));
    let part = |(name, wanted): (&str, Phase)| {
        let has = |node| {
            let replica = replicas(world).find(|(known, _)| *known == node);
            replica.is_some_and(|(_, replica)| wanted <= phase(replica, number))
        };
        let mark = |node| if has(node) { VoteMark::Has } else { VoteMark::Asked };
        let members: Vec<_> = config.replicas().iter().map(|node| (node.0, mark(node))).collect();
        let have = members.iter().filter(|(_, mark)| *mark == VoteMark::Has).count() as u64;
        QuorumPart { name: name.to_owned(), need: config.quorum(), have, members }
    };
    let phases = [("Prepared", Phase::Prepared), ("Committed", Phase::Committed)];
    let faulty: Vec<_> = byzantine(world).map(|node| node.0).collect();
    QuorumPanel {
        title: "Who decides".to_owned(),
        about: format!(
            "{} of {} replicas are a quorum. Two quorums share at least {}, and {} may lie.",
            config.quorum(),
            config.replicas,
            2 * config.quorum() - u64::from(config.replicas),
            config.faults_max(),
        ),
        parts: phases.into_iter().map(part).collect(),
        others: if faulty.is_empty() { Vec::new() } else { vec![("Lie".to_owned(), faulty)] },
    }
}
