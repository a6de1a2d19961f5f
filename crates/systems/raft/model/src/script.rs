//! The commands and conditions of clients in scripts. `docs/systems/raft.md` lists them all.

use std::rc::Rc;

use kv_server::{ClientCommand, NodeCommand, Operation, Output};
use protocol::NodeId;
use raft_view::{Admin, server_named};
use sim::{Sentence, World};
use system_api::{Button, Cluster, CommandLine, Config, Message, Predicate, outputs};
use verify::ActionError;

use crate::system::RaftKv;

/// Parses a condition on the output of a client in one step.
pub(crate) fn client_condition(config: &Config, text: &str) -> Option<Predicate> {
    let tokens: Vec<&str> = text.split_whitespace().collect();
    let (name, event) = tokens.split_first()?;
    let client = config.roster.node(name).filter(|node| config.roster.is_client(*node))?;
    let is_match: fn(&Output) -> bool = match event {
        ["answered"] => |output| matches!(output, Output::Answered { .. }),
        ["in", "doubt"] => |output| matches!(output, Output::Unknown { .. }),
        _ => return None,
    };
    Some(Rc::new(move |_, events| {
        outputs(events).any(|(node, output)| node == client && is_match(output))
    }))
}

const BUTTONS: &[Button] =
    &[Button::PUT, Button::GET, Button::only_first("timeout {node} election", "s", "Time out")];

impl CommandLine for RaftKv {
    fn buttons(&self) -> &'static [Button] {
        BUTTONS
    }

    /// Clients use the key-value form instead.
    fn examples(&self) -> &'static [(&'static str, &'static str)] {
        &[]
    }

    fn parse(
        &self,
        config: &Config,
        node: NodeId,
        text: &str,
    ) -> Result<Box<Message>, ActionError> {
        if !config.roster.is_client(node) {
            let name = config.roster.name(node);
            return Err(ActionError::Invalid(format!(
                "{name} is a server; enter a client, such as c1"
            )));
        }
        let tokens: Vec<&str> = text.split_whitespace().collect();
        let (tokens, server) = match &tokens[..] {
            [operation @ .., "to", name] => (operation, Some(server_named::<Self>(config, name)?)),
            operation => (operation, None),
        };
        let operation = Operation::parse(tokens).map_err(ActionError::Invalid)?;
        Ok(config.command(NodeCommand::Client(ClientCommand { operation, server })))
    }

    fn action(
        &self,
        world: &World<Cluster>,
        text: &str,
    ) -> Option<Result<(NodeId, Box<Message>), ActionError>> {
        let command = |admin| match admin {
            Admin::Change(change) => NodeCommand::Change(change),
            Admin::Transfer(to) => NodeCommand::Transfer(to),
            Admin::ForceNewCluster => NodeCommand::ForceNewCluster,
        };
        let parsed = Admin::parse::<Self>(world, text)?;
        Some(parsed.map(|(server, admin)| (server, world.config().command(command(admin)))))
    }

    fn changes_members(&self, command: &Message) -> bool {
        matches!(command.get(), NodeCommand::Change(_) | NodeCommand::ForceNewCluster)
    }

    fn task(&self, world: &World<Cluster>, command: &Message) -> Option<Sentence> {
        Some(admin(command)?.task(world))
    }

    fn is_read(&self, command: &Message) -> bool {
        matches!(command.get(), NodeCommand::Client(it) if it.operation.is_read_only())
    }

    fn print(&self, config: &Config, command: &Message) -> String {
        let NodeCommand::Client(ClientCommand { operation, server }) = command.get() else {
            unreachable!("admin commands are printed separately");
        };
        let to = server.map(|server| format!(" to {}", config.roster.name(server)));
        format!("{operation}{}", to.unwrap_or_default())
    }

    fn script_command(&self, config: &Config, node: NodeId, command: &Message) -> String {
        match admin(command) {
            Some(admin) => admin.to_command(config, node),
            None => format!("{} {}", config.roster.name(node), self.print(config, command)),
        }
    }
}

/// The same command as an operator's, unless it is a client's.
fn admin(command: &Message) -> Option<Admin> {
    match *command.get() {
        NodeCommand::Client(_) => None,
        NodeCommand::Change(change) => Some(Admin::Change(change)),
        NodeCommand::Transfer(to) => Some(Admin::Transfer(to)),
        NodeCommand::ForceNewCluster => Some(Admin::ForceNewCluster),
    }
}
