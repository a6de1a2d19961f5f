//! The commands that nodes accept.

use paxos::{Ballot, Command};
use protocol::NodeId;
use sim::{Choice, Step, World};
use system_api::{Button, Cluster, CommandLine, Config};
use verify::ActionError;

use crate::given::parse_ballot;
use crate::system::{Paxos, core_config};

const BUTTONS: &[Button] = &[
    Button::only_first("propose {value}", "c", "Propose"),
    Button::new(
        "prepare",
        "start a ballot",
        "Sends Prepare to all acceptors (Paxos Made Simple §2.2)",
    )
    .first("p", "Prepare"),
    Button::new(
        "learn",
        "learn the chosen value",
        "Asks a proposer to run a ballot (Paxos Made Simple §2.3)",
    ),
];

impl CommandLine for Paxos {
    fn examples(&self) -> &'static [(&'static str, &'static str)] {
        &[("propose x", "asks a proposer to propose this value; add “to” and a name to choose it")]
    }

    fn buttons(&self) -> &'static [Button] {
        BUTTONS
    }

    fn parse(
        &self,
        config: &Config,
        node: NodeId,
        text: &str,
    ) -> Result<Box<system_api::Message>, ActionError> {
        let tokens: Vec<&str> = text.split_whitespace().collect();
        if let ["prepare", ballot] = tokens[..]
            && core_config(config).proposers.contains(node)
        {
            let ballot = own_ballot(config, node, ballot).map_err(ActionError::Invalid)?;
            return Ok(config.command(Command::Prepare(ballot)));
        }
        if let ["propose", value] | ["propose", value, "to", _] = tokens[..]
            && let Err(error) = value.parse::<paxos::Value>()
        {
            return Err(ActionError::Invalid(format!("The value “{value}” {error}")));
        }
        let parsed = command(config, node, &tokens).map(|command| config.command(command));
        parsed.ok_or_else(|| system_api::unknown_command(self, config, node))
    }

    fn print(&self, config: &Config, command: &system_api::Message) -> String {
        match command.get() {
            Command::Ballot => "prepare".to_owned(),
            Command::Prepare(ballot) => format!("prepare {ballot}"),
            Command::Ask => "learn".to_owned(),
            Command::Propose { value, proposer: None } => format!("propose {value}"),
            Command::Propose { value, proposer: Some(proposer) } => {
                format!("propose {value} to {}", config.roster.name(*proposer))
            }
        }
    }
}

/// Why a server would not start a given ballot, or not ask for the chosen value.
pub(crate) fn ignore_reason(
    world: &World<Cluster>,
    step: &Step<system_api::Node>,
) -> Option<String> {
    let node = match &step.choice {
        Choice::Command(node, command) => match *command.get() {
            Command::Ask => *node,
            Command::Prepare(ballot) => return reused_ballot(world, ballot),
            Command::Propose { .. } | Command::Ballot => return None,
        },
        Choice::Expire(node, timer) if timer.name() == "ask" => *node,
        Choice::Expire(..)
        | Choice::Start(_)
        | Choice::Deliver(_)
        | Choice::Sync(_)
        | Choice::DetectDisconnect(..)
        | Choice::Fault(_) => return None,
    };
    let reason = match world.process(node)?.get::<paxos::Node>().server()?.learner() {
        None => "is not a learner",
        Some(learner) => learner.chosen().map(|_| "already knows the chosen value")?,
    };
    Some(format!("{} {reason}", world.display_name(node)))
}

fn reused_ballot(world: &World<Cluster>, ballot: Ballot) -> Option<String> {
    let server = world.process(ballot.proposer)?.get::<paxos::Node>().server()?;
    let last_used = server.proposer()?.last_used();
    let name = world.display_name(ballot.proposer);
    (ballot.round <= last_used).then(|| {
        format!("{name} has reached round {last_used}, so it may have used ballot {ballot} already")
    })
}

/// Reads a ballot that this proposer can start. The error is a message for the user.
fn own_ballot(config: &Config, proposer: NodeId, text: &str) -> Result<Ballot, String> {
    let ballot = parse_ballot(text).map_err(|advice| format!("“{text}” is no ballot; {advice}"))?;
    if ballot.proposer != proposer {
        let (name, own) = (config.roster.name(proposer), Ballot { proposer, ..ballot });
        return Err(format!(
            "Ballot {ballot} belongs to another proposer; for {name}, enter {own}"
        ));
    }
    Ok(ballot)
}

fn command(config: &Config, node: NodeId, tokens: &[&str]) -> Option<Command> {
    let proposer = |node: &NodeId| core_config(config).proposers.contains(*node);
    let named = |name: &str| config.roster.node(name).filter(proposer);
    match (core_config(config).servers().contains(node), tokens) {
        (true, ["prepare"]) => proposer(&node).then_some(Command::Ballot),
        (true, ["learn"]) => Some(Command::Ask),
        (false, ["propose", value]) => {
            Some(Command::Propose { value: value.parse().ok()?, proposer: None })
        }
        (false, ["propose", value, "to", name]) => {
            Some(Command::Propose { value: value.parse().ok()?, proposer: Some(named(name)?) })
        }
        _ => None,
    }
}
