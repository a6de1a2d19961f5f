//! The commands that nodes accept.

use protocol::NodeId;
use sim::{Choice, Step, World};
use system_api::{Button, Cluster, CommandLine, Config};
use verify::ActionError;

use crate::behaviours;
use crate::service::parse_operation;
use crate::system::{Command, Pbft, adversary, core_config};

impl CommandLine for Pbft {
    fn examples(&self) -> &'static [(&'static str, &'static str)] {
        &[
            ("put x 7", "sets a key"),
            ("get x", "reads a key"),
            ("delete x", "deletes a key"),
            ("cas x 7 8", "sets x to 8 if it is 7"),
            ("append x 7", "appends to a value"),
        ]
    }

    fn buttons(&self) -> &'static [Button] {
        behaviours::BUTTONS
    }

    fn parse(
        &self,
        config: &Config,
        node: NodeId,
        text: &str,
    ) -> Result<Box<system_api::Message>, ActionError> {
        let tokens: Vec<&str> = text.split_whitespace().collect();
        let parsed = parse_command(config, node, &tokens).map(|command| config.command(command));
        parsed.ok_or_else(|| system_api::unknown_command(self, config, node))
    }

    fn is_read(&self, command: &system_api::Message) -> bool {
        matches!(command.get(), Command::Request(operation) if operation.0.is_read_only())
    }

    fn print(&self, config: &Config, command: &system_api::Message) -> String {
        match command.get() {
            Command::Request(operation) => operation.0.to_string(),
            Command::ChangeView => "change-view".to_owned(),
            Command::Byzantine(behaviour) => {
                format!("byzantine {}", behaviours::print(&config.roster, *behaviour))
            }
            Command::Honest => "honest".to_owned(),
        }
    }

    fn effect(&self, command: &system_api::Message) -> Option<String> {
        let Command::Byzantine(behaviour) = command.get() else { return None };
        Some(format!("turns Byzantine: it {}", behaviours::summary(*behaviour)))
    }

    fn harmless_command(
        &self,
        config: &Config,
        command: &system_api::Message,
    ) -> Option<Box<system_api::Message>> {
        matches!(command.get(), Command::Byzantine(_)).then(|| config.command(Command::Honest))
    }
}

/// Why a replica would ignore a command.
pub(crate) fn ignore_reason(
    world: &World<Cluster>,
    step: &Step<system_api::Node>,
) -> Option<String> {
    let Choice::Command(node, command) = &step.choice else { return None };
    let current = adversary(world, *node).and_then(pbft::Adversary::behaviour);
    let reason = match command.get() {
        Command::Honest if current.is_none() => "already follows the protocol",
        Command::Byzantine(requested) if current == Some(*requested) => "already behaves this way",
        Command::Honest | Command::Byzantine(_) | Command::Request(_) | Command::ChangeView => {
            return None;
        }
    };
    Some(format!("{} {reason}", world.display_name(*node)))
}

fn parse_command(config: &Config, node: NodeId, tokens: &[&str]) -> Option<Command> {
    let core = core_config(config);
    match (core.is_replica(node), tokens) {
        (true, ["change-view"]) => Some(Command::ChangeView),
        (true, ["honest"]) => Some(Command::Honest),
        (true, ["byzantine", behaviour @ ..]) => {
            behaviours::parse(&config.roster, core, node, behaviour).map(Command::Byzantine)
        }
        (true, _) => None,
        (false, tokens) => parse_operation(tokens).map(Command::Request),
    }
}
