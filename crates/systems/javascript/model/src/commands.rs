//! The commands that clients accept, such as `c1 write x 1 to s2`.

use javascript::{Json, Operation, Request, Workload, kind_name, printable};
use protocol::NodeId;
use system_api::{Button, CommandLine, Config, Message};
use verify::ActionError;

use crate::clients::config_of;
use crate::maelstrom::service_kind;
use crate::messages::ROUTING;
use crate::system::UserNode;

type Examples = &'static [(&'static str, &'static str)];

/// The most characters of a key or a value.
const WORD_MAX: usize = 40;

const fn examples(workload: Workload) -> Examples {
    match workload {
        Workload::Election => &[],
        Workload::Consensus => &[("propose A", "proposes a value, and asks for the decided one")],
        Workload::Echo => &[("echo hello", "asks for the value back")],
        Workload::UniqueIds => &[("generate", "asks for a new id")],
        Workload::Broadcast => &[
            ("broadcast 7", "asks a server to spread a message"),
            ("read", "asks a server for all its messages"),
            ("topology", "tells a server the neighbours of each server"),
        ],
        Workload::GSet => &[("add 7", "adds an element"), ("read", "asks for all elements")],
        Workload::PnCounter => {
            &[("add -2", "adds a whole number"), ("read", "asks for the counter")]
        }
        Workload::GCounter => {
            &[("add 3", "adds a whole number, 0 or more"), ("read", "asks for the counter")]
        }
        Workload::LinKv => &[
            ("write x 1", "sets a key; end any command with “to s2” to choose the server"),
            ("read x", "asks for the value of a key"),
            ("cas x 1 2", "sets a key to the second value if it has the first"),
        ],
        Workload::Register => examples(Workload::LinKv).split_at(2).0,
        Workload::Custom => &[(
            "request amount=5",
            "sends a request of any type with these fields; end it with “to s2” to choose the server",
        )],
    }
}

const BUTTONS: &[Button] = &[
    Button::new("propose Z", "propose Z", "Proposes a value to the next server"),
    Button::new("echo hello", "echo", "Asks the next server to return a value"),
    Button::new("generate", "generate an id", "Asks the next server for a new id"),
    Button::new("broadcast hello", "broadcast", "Asks the next server to spread a message"),
    Button::new("add 100", "add 100", "Sends an add to the next server"),
    Button::new("read", "read", "Reads from the next server"),
    Button::new("write x 100", "write x", "Sets the key x to 100"),
    Button::new("read x", "read x", "Asks for the value of the key x"),
];

impl CommandLine for UserNode {
    fn examples(&self) -> Examples {
        examples(Workload::LinKv)
    }

    fn examples_of(&self, config: &Config, node: NodeId) -> Examples {
        let is_client = config.roster.is_client(node) && service_kind(config, node).is_none();
        if is_client { examples(config_of(config).workload) } else { &[] }
    }

    fn buttons(&self) -> &'static [Button] {
        BUTTONS
    }

    fn parse(
        &self,
        config: &Config,
        node: NodeId,
        text: &str,
    ) -> Result<Box<Message>, ActionError> {
        let name = config.roster.name(node);
        if !config.roster.is_client(node) {
            return Err(ActionError::Invalid(format!("{name} is a server, and takes no commands")));
        }
        if service_kind(config, node).is_some() {
            return Err(ActionError::Invalid(format!(
                "{name} is a service, and takes no commands"
            )));
        }
        let words: Vec<&str> = text.split_whitespace().collect();
        if words.iter().any(|word| printable(word, WORD_MAX) != *word) {
            let reason = format!("A key or a value has at most {WORD_MAX} printable characters");
            return Err(ActionError::Invalid(reason));
        }
        let workload = config_of(config).workload;
        let request = match (operation(workload, &words), &words[..]) {
            (Some(operation), _) => Some(Request { operation, to: None }),
            (None, [words @ .., "to", server]) => {
                let to = config.roster.node(server).filter(|to| !config.roster.is_client(*to));
                let to = Some(to.ok_or_else(|| ActionError::unknown_node(server))?);
                operation(workload, words).map(|operation| Request { operation, to })
            }
            (None, _) => None,
        };
        request.map(|request| config.command(request)).ok_or_else(|| {
            let all: Vec<&str> = examples(workload).iter().map(|(text, _)| *text).collect();
            let (workload, all) = (workload.name(), all.join(", "));
            ActionError::Invalid(format!(
                "Unknown command for {name} in the workload {workload} (choose from {all})"
            ))
        })
    }

    fn print(&self, config: &Config, command: &Message) -> String {
        let Request { operation, to } = command.get();
        let to = to.map_or(String::new(), |server| format!(" to {}", config.roster.name(server)));
        format!("{operation}{to}")
    }

    fn is_read(&self, command: &Message) -> bool {
        command.get::<Request>().operation.is_read()
    }
}

fn operation(workload: Workload, words: &[&str]) -> Option<Operation> {
    Some(match (workload, words) {
        (Workload::Consensus, ["propose", word]) => Operation::Propose(value(word)),
        (Workload::Echo, ["echo", word]) => Operation::Echo(value(word)),
        (Workload::UniqueIds, ["generate"]) => Operation::Generate,
        (Workload::Broadcast, ["topology"]) => Operation::Topology,
        (Workload::Broadcast, ["broadcast", word]) => Operation::Broadcast(value(word)),
        (Workload::GSet, ["add", word]) => Operation::AddElement(value(word)),
        (Workload::PnCounter, ["add", delta]) => Operation::AddDelta(delta.parse().ok()?),
        (Workload::GCounter, ["add", delta]) => {
            Operation::AddDelta(delta.parse().ok().filter(|delta| 0 <= *delta)?)
        }
        (_, ["read"]) if workload.converges() => Operation::ReadAll,
        (_, ["read", key]) if workload.is_store() => Operation::Read(value(key)),
        (_, ["write", key, word]) if workload.is_store() => {
            Operation::Write { key: value(key), value: value(word) }
        }
        (Workload::LinKv, ["cas", key, from, to]) => {
            Operation::CompareAndSet { key: value(key), from: value(from), to: value(to) }
        }
        (Workload::Custom, [kind, fields @ ..]) => {
            let arguments = named_values(fields)?;
            let is_reserved = |(name, _): &(&str, Json)| ROUTING.contains(name);
            let kind = kind_name(kind).filter(|_| !arguments.iter().any(is_reserved))?;
            Operation::Custom { kind, arguments }
        }
        _ => return None,
    })
}

/// The fields that these words name, each as `name=value`.
pub(crate) fn named_values(words: &[&str]) -> Option<Vec<(&'static str, Json)>> {
    let field = |word: &&str| {
        let (name, text) = word.split_once('=').filter(|(_, text)| !text.is_empty())?;
        let is_boolean = matches!(text, "true" | "false");
        Some((kind_name(name)?, if is_boolean { Json::new(text) } else { value(text) }))
    };
    words.iter().map(field).collect()
}

/// A whole number if JavaScript would write it back the same way, and otherwise a string.
fn value(word: &str) -> Json {
    if word.parse::<i32>().is_ok_and(|number| number.to_string() == word) {
        Json::new(word)
    } else {
        Json::new(&serde_json::Value::from(word).to_string())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn examples_print_as_typed() {
        for workload in Workload::ALL {
            for (text, _) in examples(workload) {
                let parsed = operation(workload, &text.split(' ').collect::<Vec<_>>());
                assert_eq!(parsed.map(|it| it.to_string()).as_deref(), Some(*text));
            }
        }
    }

    #[test]
    fn only_canonical_integers_are_numbers() {
        let words = ["7", "-7", "007", "+7", "1.5", "a\"b"].map(|it| value(it).as_str().to_owned());
        assert_eq!(words, ["7", "-7", r#""007""#, r#""+7""#, r#""1.5""#, r#""a\"b""#]);
    }
}
