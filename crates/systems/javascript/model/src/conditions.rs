//! The conditions that a script can wait for: comparisons of reported values, joined by `and`.
//!
//! `s1 term >= 2`, `any role = candidate`, `all log = 3`, `s1 leads`, `s2 decided`, `c1 ok 2`,
//! `s2 promised changes`, `same commitIndex`, `c1 gets 7`, `s2 says votes yes`.
//! Letter case does not matter, because a file or a link does not keep it.

use std::cmp::Ordering;
use std::rc::Rc;

use javascript::{ClientNote, Completion, Json, Node, Note, Outcome, Report, ServerNote, Value};
use protocol::NodeId;
use sim::World;
use system_api::{Cluster, Config, Events, Predicate};

use crate::nodes::{report, reports, server_notes};

/// Each operator, with the results of a comparison that satisfy it.
const OPERATORS: [(&str, &[Ordering]); 7] = [
    ("=", &[Ordering::Equal]),
    ("==", &[Ordering::Equal]),
    ("!=", &[Ordering::Less, Ordering::Greater]),
    ("<", &[Ordering::Less]),
    ("<=", &[Ordering::Less, Ordering::Equal]),
    (">", &[Ordering::Greater]),
    (">=", &[Ordering::Greater, Ordering::Equal]),
];

enum Clause {
    /// The report of a server that is up passes a test.
    Server(NodeId, Test),
    /// That of any server does.
    Any(Test),
    /// Those of all servers that are up do, and there is one.
    All(Test),
    /// All servers that are up report one value for this key.
    Same(String),
    /// The value that a server reports for this key changes in this step.
    Changes(NodeId, String),
    /// This server, or any, says something in this step that begins with these words.
    Says(Option<NodeId>, String),
    /// A client has had at least this many answers.
    Answered(NodeId, u64),
    /// A client gets this value in this step, alone or in a list.
    Gets(NodeId, String),
}

/// A comparison of one reported value.
struct Test {
    key: String,
    accepted: &'static [Ordering],
    operand: String,
}

/// The condition with this text. None if it is not one.
pub(crate) fn parse(config: &Config, text: &str) -> Option<Predicate> {
    let clauses = clauses(config, text)?;
    Some(Rc::new(move |world, events| clauses.iter().all(|clause| clause.holds(world, events))))
}

/// The keys of the reports that a condition reads.
pub fn condition_keys(config: &Config, text: &str) -> Vec<String> {
    let key = |clause| match clause {
        Clause::Server(_, test) | Clause::Any(test) | Clause::All(test) => Some(test.key),
        Clause::Same(key) | Clause::Changes(_, key) => Some(key),
        Clause::Says(..) | Clause::Answered(..) | Clause::Gets(..) => None,
    };
    clauses(config, text).into_iter().flatten().filter_map(key).collect()
}

fn clauses(config: &Config, text: &str) -> Option<Vec<Clause>> {
    let words: Vec<&str> = text.split_whitespace().collect();
    words.split(|word| *word == "and").map(|words| Clause::parse(config, words)).collect()
}

impl Clause {
    fn parse(config: &Config, words: &[&str]) -> Option<Self> {
        let (subject, words) = words.split_first()?;
        match (*subject, config.roster.node(subject), words) {
            (_, node, ["says", first, rest @ ..])
                if !is_operator(first)
                    && node.map_or(*subject == "any", |it| !config.roster.is_client(it)) =>
            {
                Some(Self::Says(node, [&[*first], rest].concat().join(" ").to_lowercase()))
            }
            ("any", ..) => Test::parse(words).map(Self::Any),
            ("all", ..) => Test::parse(words).map(Self::All),
            ("same", _, [key]) => Some(Self::Same((*key).to_owned())),
            (_, Some(node), [key, "changes"]) if !config.roster.is_client(node) => {
                Some(Self::Changes(node, (*key).to_owned()))
            }
            (_, Some(node), _) if !config.roster.is_client(node) => {
                Some(Self::Server(node, Test::parse(words)?))
            }
            (_, Some(node), ["ok", count]) => Some(Self::Answered(node, count.parse().ok()?)),
            (_, Some(node), ["gets", value]) => Some(Self::Gets(node, (*value).to_owned())),
            _ => None,
        }
    }

    fn holds(&self, world: &World<Cluster>, events: &Events) -> bool {
        match self {
            Self::Server(node, test) => report(world, *node).is_some_and(|it| test.passes(it)),
            Self::Any(test) => reports(world).any(|(_, it)| test.passes(it)),
            Self::All(test) => {
                reports(world).next().is_some() && reports(world).all(|(_, it)| test.passes(it))
            }
            Self::Same(key) => {
                let mut values = reports(world).map(|(_, report)| reported(report, key));
                let first = values.next().flatten();
                first.is_some() && values.all(|value| value == first)
            }
            Self::Changes(node, key) => server_notes(events)
                .any(|(server, note)| server == *node && is_change_of(note, key)),
            Self::Says(node, words) => server_notes(events).any(|(server, note)| {
                node.is_none_or(|it| it == server)
                    && matches!(note, ServerNote::Said(text, ..) if text.to_lowercase().starts_with(words))
            }),
            Self::Gets(node, value) => system_api::notes(events)
                .any(|(client, note)| client == *node && is_answer_with(note, value)),
            Self::Answered(node, count) => {
                let client = world.process(*node).and_then(|it| it.get::<Node>().client());
                client.is_some_and(|client| *count <= client.answered())
            }
        }
    }
}

/// Whether this word makes the one before it a key of the report.
fn is_operator(word: &str) -> bool {
    word == "changes" || OPERATORS.iter().any(|(name, _)| *name == word)
}

fn reported<'a>(report: &'a Report, key: &str) -> Option<&'a Value> {
    report.iter().find(|(own, _)| own.eq_ignore_ascii_case(key)).map(|(_, value)| value)
}

fn text(json: &Json) -> String {
    json.as_text().unwrap_or_else(|| json.to_string())
}

fn is_change_of(note: &ServerNote, wanted: &str) -> bool {
    let is = |key: &str| key.eq_ignore_ascii_case(wanted);
    match note {
        ServerNote::Role(change) => {
            is("role") && change.role != change.previous_role
                || is("term") && change.term != change.previous_term
        }
        ServerNote::Log { .. } => is("log"),
        ServerNote::Committed { .. } => is("commitIndex"),
        ServerNote::Decided(_) => is("decided"),
        ServerNote::Changed { key, .. } => is(key),
        ServerNote::Restored
        | ServerNote::TimedOut
        | ServerNote::Said(..)
        | ServerNote::Labelled(_)
        | ServerNote::ShowedSet(_)
        | ServerNote::Printed(_)
        | ServerNote::Sent { .. }
        | ServerNote::Failed(_) => false,
    }
}

fn is_answer_with(note: &Note, wanted: &str) -> bool {
    let Note::Client(ClientNote::Completed(Completion {
        outcome: Outcome::Ok(Some(value)), ..
    })) = note
    else {
        return false;
    };
    let is_wanted = |json: &Json| text(json).to_lowercase() == wanted.to_lowercase();
    is_wanted(value) || value.items().iter().any(is_wanted)
}

impl Test {
    fn parse(words: &[&str]) -> Option<Self> {
        let (key, operator, operand) = match *words {
            ["leads"] => ("role", "=", "leader"),
            ["decided"] => ("decided", "!=", "none"),
            [key @ ("term" | "decided"), operand] => (key, "=", operand),
            [key, operator, operand] => (key, operator, operand),
            _ => return None,
        };
        let (_, accepted) = OPERATORS.into_iter().find(|(name, _)| *name == operator)?;
        Some(Self { key: key.to_owned(), accepted, operand: operand.to_owned() })
    }

    /// A list compares by its length, unless the operand is one too, such as `[]`. Values that are not
    /// both numbers are only equal or unequal.
    fn passes(&self, report: &Report) -> bool {
        let value = match (report.role(), reported(report, &self.key)) {
            (Some(role), _) if self.key == "role" => role.to_string(),
            (_, Some(list @ Value::List(_))) if self.operand.starts_with('[') => list.to_string(),
            (_, Some(Value::List(items))) => items.len().to_string(),
            (_, Some(Value::One(json))) => text(json),
            (_, None) => "none".to_owned(),
        };
        if let (Ok(value), Ok(operand)) = (value.parse::<i64>(), self.operand.parse::<i64>()) {
            return self.accepted.contains(&value.cmp(&operand));
        }
        let wanted: &[Ordering] = match value.to_lowercase() == self.operand.to_lowercase() {
            true => &[Ordering::Equal],
            false => &[Ordering::Less, Ordering::Greater],
        };
        self.accepted == wanted
    }
}
