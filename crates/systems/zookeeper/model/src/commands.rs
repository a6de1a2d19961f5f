//! The commands that nodes accept.

use std::collections::BTreeSet;

use protocol::NodeId;
use system_api::{Button, CommandLine, Config, QUEUED};
use verify::ActionError;
use zookeeper::command::{self, ParseError};
use zookeeper::{ClientCommand, LockKind, Op, RecipeSpec, WalkAction};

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
        // The digests of saved runs rely on repeated spaces being collapsed, even within quotes.
        let text = text.split_whitespace().collect::<Vec<_>>().join(" ");
        let parsed = command::parse(&text, &|name| config.roster.node(name));
        parsed.map(|command| config.command(command)).map_err(|error| {
            if let ParseError::Server(name) = &error {
                ActionError::unknown_node(name)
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

    fn is_read(&self, command: &system_api::Message) -> bool {
        let command = command.get::<ClientCommand>().unqueued();
        matches!(command, ClientCommand::Request { op, .. } if !op.is_write())
            || matches!(command, ClientCommand::Walk { action: WalkAction::List(_), .. })
    }

    fn changed_value(
        &self,
        _: &Config,
        command: &system_api::Message,
        text: &str,
    ) -> Option<String> {
        let ClientCommand::Request { op, .. } = command.get::<ClientCommand>().unqueued() else {
            return None;
        };
        let Op::Set { path, data, version: None } = &**op else { return None };
        let (value, version) = command::split_positional_version(data)?;
        // A closing quote after the number shows that it is meant as data.
        if !text.split(' ').any(|word| word == version) {
            return None;
        }
        Some(format!(
            "stores “{data}” as the data. If {version} is a version, enter set -v {version} {path} {value}"
        ))
    }

    fn print(&self, config: &Config, command: &system_api::Message) -> String {
        command::show(command.get(), &|node| config.roster.name(node))
    }

    fn validate_user_input(&self, text: &str) -> Result<(), String> {
        let text = text.strip_prefix(QUEUED).unwrap_or(text);
        command::check_interactive(text).map_err(|error| error.to_string())
    }
}
