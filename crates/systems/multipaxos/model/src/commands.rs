//! The commands that nodes accept.

use kv_store::{ClientCommand, Operation};
use multipaxos::{Command, Node, Role};
use protocol::{NodeId, NodeSet};
use sim::{Choice, Sentence, Step, World, sentence};
use system_api::{Button, Cluster, CommandLine, Config};
use verify::ActionError;

use crate::notes;
use crate::system::{MultiPaxos, core_config};

const BUTTONS: &[Button] = &[
    Button::PUT,
    Button::GET,
    Button::new(
        "prepare",
        "start a ballot",
        "Sends Prepare to become the leader (Paxos Made Simple §2.2, §3)",
    )
    .first("s", "Time out"),
    Button::new(
        "members all",
        "add the spare servers",
        "Proposes a membership change that takes effect α slots later. Leader only (Paxos Made Simple §3)",
    ),
    Button::new(
        "members first",
        "restore the initial members",
        "Proposes the initial membership again. Leader only (Paxos Made Simple §3)",
    ),
];

impl CommandLine for MultiPaxos {
    /// Clients use the key-value form instead.
    fn examples(&self) -> &'static [(&'static str, &'static str)] {
        &[]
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
        let parsed = command(config, node, &tokens).map(|command| config.command(command));
        parsed.ok_or_else(|| system_api::unknown_command(self, config, node))
    }

    fn changes_members(&self, command: &system_api::Message) -> bool {
        matches!(command.get(), Command::Members(_))
    }

    fn task(&self, world: &World<Cluster>, command: &system_api::Message) -> Option<Sentence> {
        let Command::Members(members) = command.get() else { return None };
        Some(sentence!(
            world,
            "change the members to {}",
            world.config().roster.list(members.iter())
        ))
    }

    fn is_read(&self, command: &system_api::Message) -> bool {
        matches!(command.get(), Command::Client(it) if it.operation.is_read_only())
    }

    fn print(&self, config: &Config, command: &system_api::Message) -> String {
        match command.get() {
            Command::Ballot => "prepare".to_owned(),
            Command::Members(members) => format!("members {}", notes::servers(*members)),
            Command::Client(ClientCommand { operation, server }) => {
                let to = server.map(|server| format!(" to {}", config.roster.name(server)));
                format!("{operation}{}", to.unwrap_or_default())
            }
        }
    }
}

/// Why a node would ignore or reject a command.
pub(crate) fn ignore_reason(
    world: &World<Cluster>,
    step: &Step<system_api::Node>,
) -> Option<String> {
    let Choice::Command(node, command) = &step.choice else { return None };
    let reason = match (world.process(*node)?.get(), command.get()) {
        (Node::Client(client), Command::Client(_)) if client.is_full() => kv_history::QUEUE_FULL,
        (Node::Server(server), Command::Members(_))
            if !matches!(server.role(), Role::Leading(_)) =>
        {
            "is not the leader"
        }
        (_, _) => return None,
    };
    Some(format!("{} {reason}", world.display_name(*node)))
}

fn command(config: &Config, node: NodeId, tokens: &[&str]) -> Option<Command> {
    let multipaxos::Config { servers, members, .. } = *core_config(config);
    let named = |name: &str| config.roster.node(name).filter(|it| servers.contains(*it));
    match (servers.contains(node), tokens) {
        (true, ["prepare"]) => Some(Command::Ballot),
        (true, ["members", "all"]) => (members != servers).then_some(Command::Members(servers)),
        (true, ["members", "first"]) => (members != servers).then_some(Command::Members(members)),
        (true, ["members", names]) => {
            let members: Option<NodeSet> = names.split(',').map(named).collect();
            members.map(Command::Members)
        }
        (true, _) => None,
        (false, tokens) => {
            let (tokens, server) = match tokens {
                [tokens @ .., "to", name] => (tokens, Some(named(name)?)),
                tokens => (tokens, None),
            };
            let operation = Operation::parse(tokens).ok()?;
            Some(Command::Client(ClientCommand { operation, server }))
        }
    }
}
