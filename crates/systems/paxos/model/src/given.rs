//! Runs that start from given acceptors: the setting `accepted`, its rules, and the values that it
//! forces on the next proposer.

use paxos::{Ballot, Disk, Node, Proposal, Record};
use protocol::{NodeId, NodeSet, Process, SortedMap};
use run_format::given::{EMPTY_ROW, Notation, stored_rows};
use system_api::{
    Config, ForcedValue, GivenState, Prediction, Roster, SettingError, Settings, Verdict,
};

use crate::quorums;
use crate::system::core_config;

const ROUND_MAX: u32 = 9_999;

pub(crate) const GIVEN: GivenState = GivenState {
    notation: Notation::Acceptors,
    other_keys: &[],
    rule_keys: &[quorums::PHASE_1.key, quorums::PHASE_2.key],
    noun: "acceptors",
    subject: "acceptances",
    scope: "For Basic Paxos with the quorum sizes of this run. An acceptor may have promised more.",
    instruction: "One line for each acceptor, with the ballot and the value that it has accepted, or a dash.",
    invitation: "Select a client and let it propose. Which value wins?",
    examples: &[
        ("Two values", &["1.1 x", "2.2 y", "-"]),
        ("Already chosen", &["2.1 x", "2.1 x", "2.1 x", "1.2 y", "-"]),
    ],
    disks,
    predict,
    reach: |config| {
        let planner = system_api::in_part!(
            tools,
            fn paxos_planner() -> fn(&Config) -> Verdict {
                crate::reach::verdict
            }
        );
        Some(planner?(config))
    },
    fates: || None,
};

/// The proposal of each acceptor that has accepted one.
pub(crate) type Acceptances = SortedMap<NodeId, Proposal>;

/// The given acceptances, or the first rule that they break.
pub(crate) fn read(
    settings: &Settings,
    roster: &Roster,
    config: &paxos::Config,
) -> Result<Acceptances, SettingError> {
    let about = |acceptor, reason| format!("{} {reason}", roster.name(acceptor));
    let rows = stored_rows(settings.text(GIVEN.key()));
    let mut accepted = Acceptances::default();
    for (row, (acceptor, text)) in config.acceptors.iter().zip(rows).enumerate() {
        if !matches!(text, "" | EMPTY_ROW) {
            let proposal =
                parse_proposal(text).map_err(|reason| GIVEN.error(row, about(acceptor, reason)))?;
            accepted.insert(acceptor, proposal);
        }
    }
    for (row, acceptor) in config.acceptors.iter().enumerate() {
        if let Some(reason) = conflict(acceptor, &accepted, roster, config) {
            return Err(GIVEN.broken_rule(row, about(acceptor, reason)));
        }
    }
    Ok(accepted)
}

/// Whether all given ballots are whole numbers, as in an exam that counts them 1, 2, 3.
pub(crate) fn has_whole_ballots(config: &Config) -> bool {
    let rows = stored_rows(config.settings.text(GIVEN.key()));
    rows.iter().filter_map(|row| row.split_once(' ')).all(|(ballot, _)| !ballot.contains('.'))
}

/// Reads `2.1 x` or `2 x`. An error continues the name of the acceptor.
fn parse_proposal(text: &str) -> Result<Proposal, String> {
    let Some((ballot, value)) = text.split_once(' ') else {
        return Err(format!("has “{text}”; enter a ballot and a value, such as 2.1 x"));
    };
    // Whole ballots are ordered by their rounds alone, so one proposer will do.
    let numbered = if ballot.contains('.') { ballot.to_owned() } else { format!("{ballot}.1") };
    let ballot =
        parse_ballot(&numbered).map_err(|advice| format!("has the ballot “{ballot}”; {advice}"))?;
    let value =
        value.trim().parse().map_err(|error| format!("has the value “{value}”, which {error}"))?;
    Ok(Proposal { ballot, value })
}

/// Reads `2.1`. The error says what to enter.
pub(crate) fn parse_ballot(text: &str) -> Result<Ballot, String> {
    let (round, proposer) = text.split_once('.').unwrap_or_default();
    match (round.parse(), proposer.parse()) {
        (Ok(round @ 1..=ROUND_MAX), Ok(proposer @ 1..=9_u8)) => {
            Ok(Ballot { round, proposer: NodeId(proposer - 1) })
        }
        _ => Err(format!(
            "enter a round from 1 to {ROUND_MAX} and a proposer from 1 to 9, such as 2.1"
        )),
    }
}

/// Why this acceptor cannot have its proposal beside the others. It continues the acceptor's name.
///
/// P2c would refuse real disks, because the acceptance that justified a proposal may have been
/// overwritten since.
fn conflict(
    acceptor: NodeId,
    accepted: &Acceptances,
    roster: &Roster,
    config: &paxos::Config,
) -> Option<String> {
    let Proposal { ballot, value } = *accepted.get(acceptor)?;
    // With disjoint quorums, a higher ballot can miss a chosen value.
    let is_safe = config.quorums.intersect(config.acceptors);
    for (other, rival) in accepted.iter().filter(|(_, rival)| rival.value != value) {
        let holders: NodeSet =
            accepted.iter().filter(|(_, held)| *held == rival).map(|(holder, _)| holder).collect();
        let rule = if rival.ballot == ballot && other < acceptor {
            "a ballot has one value"
        } else if is_safe && rival.ballot < ballot && holders.count() >= config.acceptances_needed()
        {
            "once a quorum has chosen a value, every higher ballot has it"
        } else {
            continue;
        };
        let holders = roster.names(holders.iter());
        return Some(format!(
            "has {value} in ballot {ballot}, but {holders} accepted {} in ballot {} ({rule})",
            rival.value, rival.ballot
        ));
    }
    None
}

pub(crate) fn acceptances(config: &Config) -> Acceptances {
    read(&config.settings, &config.roster, core_config(config))
        .expect("the acceptances were checked when the run was opened")
}

/// No given ballot can go on: all acceptors have promised the highest, and proposers start above it.
fn disks(config: &Config) -> Vec<system_api::Disk> {
    let roles = core_config(config);
    let accepted = acceptances(config);
    let Some(highest) = accepted.values().map(|proposal| proposal.ballot).max() else {
        return Vec::new();
    };
    let disk = |server| {
        let mut disk = Disk::default();
        if let Some(proposal) = accepted.get(server) {
            Node::write(&mut disk, Record::Accepted(*proposal));
        }
        if roles.acceptors.contains(server) {
            Node::write(&mut disk, Record::Promised(highest));
        }
        if roles.proposers.contains(server) {
            Node::write(&mut disk, Record::Round(highest.round));
        }
        system_api::Disk::new(config.system, disk)
    };
    roles.servers().iter().map(disk).collect()
}

fn predict(config: &Config) -> Prediction {
    let rules = core_config(config);
    let accepted = acceptances(config);
    let mut values: Vec<ForcedValue> = Vec::new();
    for quorum in subsets(rules.acceptors).filter(|set| set.count() == rules.promises_needed()) {
        let reports = quorum.iter().filter_map(|acceptor| accepted.get(acceptor).copied());
        let best = reports.reduce(
            |best, report| if paxos::outranks(report, best, rules) { report } else { best },
        );
        let best = best.filter(|_| !rules.has_bug(paxos::Bug::ReportsIgnored));
        let value = best.map(|proposal| proposal.value.to_string());
        match values.iter_mut().find(|forced| forced.value == value) {
            Some(forced) => forced.quorums.push(quorum),
            None => values.push(ForcedValue { value, quorums: vec![quorum] }),
        }
    }
    Prediction::Proposal(values)
}

fn subsets(nodes: NodeSet) -> impl Iterator<Item = NodeSet> {
    (0..1_u32 << nodes.count()).map(move |bits| {
        let members = nodes.iter().enumerate().filter(|(place, _)| bits & (1 << place) != 0);
        members.map(|(_, node)| node).collect()
    })
}
