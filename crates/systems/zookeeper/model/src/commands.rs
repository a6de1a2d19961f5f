//! The commands that nodes accept.

use std::collections::BTreeSet;

use protocol::NodeId;
use sim::{Sentence, World};
use system_api::{Button, Cluster, CommandLine, Config};
use verify::ActionError;
use zookeeper::command::{self, ParseError};
use zookeeper::{ClientCommand, LockKind, RecipeSpec, WalkAction};

use crate::format;
use crate::system::{ZooKeeper, core_config};

const BUTTONS: &[Button] = &[
    Button::only_first("create {key} {value}", "c", "Create"),
    Button::only_first("set {key} {value}", "c", "Write"),
    Button::GET,
    Button::only_first("get -w {key}", "c", "Watch"),
];

impl CommandLine for ZooKeeper {
    fn buttons(&self) -> &'static [Button] {
        BUTTONS
    }

    fn examples(&self) -> &'static [(&'static str, &'static str)] {
        &[
            ("create /a 1", "create a znode with data"),
            ("create -s -e /election/n-", "create a sequential ephemeral znode"),
            ("ls -w /", "list and watch the children"),
            ("get -w /a", "read and watch the data"),
            ("stat -w /a", "read the metadata; watch even a missing znode"),
            ("set /a 2", "write data; -v 1 requires version 1"),
            ("delete /a", "delete a znode without children"),
            ("deleteall /a", "delete a subtree"),
            ("ls -R /", "list a subtree"),
            ("sync /", "make its server catch up with the leader"),
            ("multi create /b; set /a 3", "apply several writes atomically"),
            ("addWatch /", "set a persistent recursive watch"),
            ("elect /election", "join an election; watch the predecessor"),
            ("herd /election", "join an election; watch the lowest znode"),
            ("lock /lock", "acquire a lock; also read-lock, write-lock"),
            ("release", "release the lock or leave the election"),
            ("take /queue", "dequeue the oldest element"),
            ("await /barrier", "wait until the barrier is deleted"),
            ("join /group name", "join a group under this name"),
            ("connect s2", "move to another server"),
            ("renew", "open a new session; let the old one expire"),
            ("close", "close the session"),
        ]
    }

    /// Any token can be data or a path.
    fn is_verbatim(&self) -> bool {
        true
    }

    fn syntax(&self) -> &'static system_api::Syntax {
        &crate::syntax::SYNTAX
    }

    fn parse(
        &self,
        config: &Config,
        node: NodeId,
        text: &str,
    ) -> Result<Box<system_api::Message>, ActionError> {
        if core_config(config).zab.servers().contains(node) {
            let name = config.roster.name(node);
            let message = format!("{name} is a server; send commands to a client");
            return Err(ActionError::Invalid(message));
        }
        let parsed = command::parse(text, &|name| config.roster.node(name));
        parsed.map(|command| config.command(command)).map_err(|error| {
            if let ParseError::Server(name) = &error {
                ActionError::unknown_node(name)
            } else if error == ParseError::NoData {
                // A stored run may have it, and must still open.
                ActionError::Ambiguous(error.to_string())
            } else if let ParseError::Unknown(_) = &error {
                let examples = self.examples().iter();
                let names: BTreeSet<&str> =
                    examples.filter_map(|(example, _)| example.split(' ').next()).collect();
                let names: Vec<&str> = names.into_iter().collect();
                ActionError::Invalid(format!("{error} (try {})", names.join(", ")))
            } else {
                ActionError::Invalid(error.to_string())
            }
        })
    }

    fn effect(&self, command: &system_api::Message) -> Option<String> {
        let effect = match command.get::<ClientCommand>().unqueued() {
            ClientCommand::StartRecipe(RecipeSpec::Contend {
                lock_kind: LockKind::Leader | LockKind::Herd,
                ..
            }) => "stands for election",
            ClientCommand::StartRecipe(RecipeSpec::Contend { .. }) => "asks for the lock",
            ClientCommand::Release => "gives up its znode",
            ClientCommand::StartRecipe(_)
            | ClientCommand::Request { .. }
            | ClientCommand::Connect { .. }
            | ClientCommand::Renew
            | ClientCommand::Queued(_)
            | ClientCommand::Walk { .. } => return None,
        };
        Some(effect.to_owned())
    }

    fn task(&self, _: &World<Cluster>, command: &system_api::Message) -> Option<Sentence> {
        let ClientCommand::Request { op, .. } = command.get::<ClientCommand>().unqueued() else {
            return None;
        };
        let told = format::request(op);
        (told != command::show_op(op)).then(|| format!("send “{told}”").into())
    }

    fn is_read(&self, command: &system_api::Message) -> bool {
        let command = command.get::<ClientCommand>().unqueued();
        matches!(command, ClientCommand::Request { op, .. } if !op.is_write())
            || matches!(command, ClientCommand::Walk { action: WalkAction::List(_), .. })
    }

    fn print(&self, config: &Config, command: &system_api::Message) -> String {
        command::show(command.get(), &|node| config.roster.name(node))
    }
}
