//! The commands that the nodes of a system accept.

use std::fmt::Debug;

use protocol::NodeId;
use sim::{Sentence, World};
use verify::ActionError;

use crate::{Button, Cluster, Config, Message, Syntax};

/// Parses and prints the commands that users and scripts give to nodes, such as `c1 put x 7`.
/// A command is the `Command` of the system's [`Process`](protocol::Process), with its type erased.
pub trait CommandLine: Debug {
    /// An example of each command, and what it does. Empty if clients use the key-value form instead.
    fn examples(&self) -> &'static [(&'static str, &'static str)];
    /// The examples for one node. Empty if it has no command line.
    fn examples_of(
        &self,
        config: &Config,
        node: NodeId,
    ) -> &'static [(&'static str, &'static str)] {
        if config.roster.is_client(node) { self.examples() } else { &[] }
    }
    /// The commands that have a button on each node that accepts them.
    fn buttons(&self) -> &'static [Button] {
        &[]
    }
    /// Whether the text after the node reaches [`Self::parse`] exactly as typed. Otherwise a role
    /// alias after `to` is replaced by a name.
    fn is_verbatim(&self) -> bool {
        false
    }
    /// How to read commands that are pasted from the real client's terminal. It applies to
    /// systems with [`Self::is_verbatim`] commands.
    fn syntax(&self) -> &'static Syntax {
        &Syntax::PLAIN
    }
    /// Parses the text after the name of the node. [`Config::command`] wraps the result.
    fn parse(&self, config: &Config, node: NodeId, text: &str)
    -> Result<Box<Message>, ActionError>;
    /// The text of a command; [`Self::parse`] reads it back.
    fn print(&self, config: &Config, command: &Message) -> String;
    /// Parses an action that does not begin with the name of a node, such as `transfer s2`: the node
    /// that receives it, and the command. None if it is no such action.
    fn action(
        &self,
        _: &World<Cluster>,
        _text: &str,
    ) -> Option<Result<(NodeId, Box<Message>), ActionError>> {
        None
    }
    /// The full text of a command in a script, including its node: `c1 put x 7`.
    fn script_command(&self, config: &Config, node: NodeId, command: &Message) -> String {
        format!("{} {}", config.roster.name(node), self.print(config, command))
    }
    /// What a command does, as a sentence without its subject, if quoting it would not explain that.
    fn effect(&self, _command: &Message) -> Option<String> {
        None
    }
    /// What a command asks its node to do, if it reads badly as typed: `add s6 as a voter`.
    fn task(&self, _: &World<Cluster>, _command: &Message) -> Option<Sentence> {
        None
    }
    /// Whether a command only reads or watches. The user can enter it without suspending a script.
    fn is_read(&self, _command: &Message) -> bool {
        false
    }
    /// Whether a command changes the members. "Why?" always tests it as a cause, like a fault.
    fn changes_members(&self, _command: &Message) -> bool {
        false
    }
    /// A harmless substitute for a command that can break an assumption, such as one that makes a
    /// node Byzantine. A replay with the substitute tests whether that node caused a violation.
    fn harmless_command(&self, _: &Config, _command: &Message) -> Option<Box<Message>> {
        None
    }
    /// What takes the place of a value that this command seems to ask for, as a clause: `asks for a
    /// TTL of 1s, but the servers grant 2s`.
    fn changed_value(&self, _: &Config, _command: &Message) -> Option<String> {
        None
    }
    /// Why the node cannot run this command in its current state. A script waits until it can.
    /// The answer may depend only on that node, since it is asked again only after its steps.
    fn wait_reason(&self, _: &World<Cluster>, _: NodeId, _command: &Message) -> Option<String> {
        None
    }
}
