//! Traces of described systems: messages, notes and nodes with the fields that people see.
//! `docs/reference/trace/paxos.md` is an example of their documents.

use std::collections::BTreeMap;
use std::marker::PhantomData;

use protocol::NodeId;
use serde::Serialize;
use sim::World;
use verify::Named;

use super::{Cluster, Data, Datum, Message, Note, Seen, SystemRef};
use crate::contract::FactGroup;
use crate::trace::{Json, Traced, json};

/// A message: its kind, then its fields.
#[derive(Serialize)]
struct MessageLine {
    #[serde(rename = "type")]
    kind: &'static str,
    #[serde(flatten)]
    fields: BTreeMap<&'static str, String>,
}

/// A described system whose traces have the facts of the inspector, before any
/// [`Term`](super::Term) rewords them.
pub struct AsFacts<T>(PhantomData<T>);

impl<T: Named<Subject = Cluster>> Named for AsFacts<T> {
    type Subject = Cluster;
    const WHICH: SystemRef = T::WHICH;
}

impl<T: Named<Subject = Cluster>> Traced for AsFacts<T> {
    type LastTraced = BTreeMap<NodeId, Groups>;

    fn message(world: &World<Cluster>, from: NodeId, message: &Message) -> Json {
        let fields = field_texts(world, message.of.message_data(from, message));
        json(&MessageLine { kind: message.of.kind(message), fields })
    }

    fn note(world: &World<Cluster>, note: &Note) -> (&'static str, Json) {
        let note = note.of.note(world.config(), note);
        (note.code, json(&field_texts(world, note.fields)))
    }

    fn state(world: &World<Cluster>, node: NodeId, traced: &mut Self::LastTraced) -> Option<Json> {
        let (_, groups) = world.config().which.facts(world, &Seen::default(), node);
        traced.entry(node).or_default().diff(&groups)
    }

    /// What clients do stands in their notes.
    fn client(_: &World<Cluster>, _: NodeId, _: &Message) -> Option<Json> {
        None
    }
}

/// The facts of a node: those of each group by their labels.
#[derive(Default)]
pub struct Groups(BTreeMap<String, BTreeMap<String, String>>);

impl Groups {
    /// Takes the facts of now, and returns each group that is new, changed or gone. If several facts
    /// of a group have the same label, they are one, with `; ` between its parts.
    fn diff(&mut self, groups: &[FactGroup]) -> Option<Json> {
        let mut current = BTreeMap::new();
        for group in groups {
            let facts: &mut BTreeMap<String, String> =
                current.entry(group.title.clone()).or_default();
            for fact in &group.facts {
                let value = without_quotes(&fact.value);
                let all = facts.entry(fact.label.clone());
                all.and_modify(|all| *all = format!("{all}; {value}")).or_insert(value);
            }
        }
        let before = std::mem::replace(&mut self.0, current);
        let titles = before.keys().chain(self.0.keys());
        let is_changed = |title: &&String| before.get(*title) != self.0.get(*title);
        let change: BTreeMap<&String, _> =
            titles.filter(is_changed).map(|title| (title, self.0.get(title))).collect();
        (!change.is_empty()).then(|| json(&change))
    }
}

fn field_texts(world: &World<Cluster>, fields: Data) -> BTreeMap<&'static str, String> {
    let text = |value: Datum| without_quotes(&value.words(&|node| world.name(node)));
    fields.into_iter().map(|(name, value)| (name, text(value))).collect()
}

/// A text without quotation marks, so that a value reads the same in messages, notes and facts.
fn without_quotes(text: &str) -> String {
    text.replace(['“', '”'], "")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::kit::facts;

    #[test]
    fn only_groups_that_changed_are_traced() {
        let group = |title, value: &str| facts(title, vec![("Value", value.to_owned())]);
        let mut traced = Groups::default();
        let mut change = |groups: &[FactGroup]| traced.diff(groups).map(|it| it.get().to_owned());
        let both = [group("Disk", "“x”"), group("Memory", "y")];
        let first = r#"{"Disk":{"Value":"x"},"Memory":{"Value":"y"}}"#;
        assert_eq!(change(&both).as_deref(), Some(first));
        assert_eq!(change(&both), None);
        assert_eq!(change(&both[..1]).as_deref(), Some(r#"{"Memory":null}"#));
        let twice = facts("Disk", vec![("Value", "x".to_owned()), ("Value", "z".to_owned())]);
        assert_eq!(change(&[twice]).as_deref(), Some(r#"{"Disk":{"Value":"x; z"}}"#));
    }
}
