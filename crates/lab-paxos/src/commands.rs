//! The commands that nodes accept.

use lab::kit::{self, CommandLine, Config};
use paxos::Command;
use protocol::NodeId;
use verify::ActionError;

use crate::system::{Paxos, nodes};

impl CommandLine for Paxos {
    fn examples(&self) -> &'static [(&'static str, &'static str)] {
        &[
            ("propose x", "asks a proposer to propose this value"),
            ("propose x to s1", "sends the request to this proposer first"),
        ]
    }

    fn buttons(&self) -> &'static [(&'static str, &'static str, &'static str)] {
        &[
            (
                "prepare",
                "start a ballot",
                "Sends Prepare to all acceptors (Paxos Made Simple §2.2)",
            ),
            (
                "learn",
                "learn the chosen value",
                "Asks a proposer to run a ballot (Paxos Made Simple §2.3)",
            ),
        ]
    }

    fn parse(
        &self,
        config: &Config,
        node: NodeId,
        text: &str,
    ) -> Result<Box<kit::Message>, ActionError> {
        let words: Vec<&str> = text.split_whitespace().collect();
        let parsed = command(config, node, &words).map(|command| config.command(command));
        parsed.ok_or_else(|| kit::unknown_command(self, config, node))
    }

    fn print(&self, config: &Config, command: &kit::Message) -> String {
        match command.get() {
            Command::Ballot => "prepare".to_owned(),
            Command::Ask => "learn".to_owned(),
            Command::Propose { value, proposer: None } => format!("propose {value}"),
            Command::Propose { value, proposer: Some(proposer) } => {
                format!("propose {value} to {}", config.roster.name(*proposer))
            }
        }
    }
}

fn command(config: &Config, node: NodeId, words: &[&str]) -> Option<Command> {
    let proposer = |node: &NodeId| nodes(config).proposers.contains(*node);
    let named = |name: &str| config.roster.node(name).filter(proposer);
    match (nodes(config).servers().contains(node), words) {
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
