//! Traces of PBFT. Their field names and values are a stable format
//! (`docs/reference/trace/pbft.md`), so they do not follow the wording of the page.

use std::collections::BTreeMap;

use lab::kit::{self, AsFacts, Cluster, Fields};
use lab::trace::{Json, Traced, json};
use protocol::NodeId;
use sim::World;

use crate::system::Pbft;

mod messages;
mod state;

pub(crate) use messages::{fields, label};

/// The fields of one group by their names.
type Group = BTreeMap<&'static str, String>;

impl Traced for Pbft {
    type LastTraced = BTreeMap<NodeId, BTreeMap<&'static str, Group>>;

    fn message(world: &World<Cluster>, from: NodeId, message: &kit::Message) -> Json {
        AsFacts::<Self>::message(world, from, message)
    }

    fn note(world: &World<Cluster>, note: &kit::Note) -> (&'static str, Json) {
        AsFacts::<Self>::note(world, note)
    }

    /// The groups of fields that were added, changed or removed.
    fn state(world: &World<Cluster>, node: NodeId, last: &mut Self::LastTraced) -> Option<Json> {
        let groups = state::groups(world, node).into_iter();
        let current = last.entry(node).or_default();
        let before =
            std::mem::replace(current, groups.map(|(title, it)| (title, merge(it))).collect());
        let titles = before.keys().chain(current.keys());
        let changed = titles.filter(|title| before.get(*title) != current.get(*title));
        let change: BTreeMap<_, _> = changed.map(|title| (title, current.get(title))).collect();
        (!change.is_empty()).then(|| json(&change))
    }

    /// The operations of clients are in their notes.
    fn client(_: &World<Cluster>, _: NodeId, _: &kit::Message) -> Option<Json> {
        None
    }
}

/// Joins the values of fields that have the same name.
fn merge(fields: Fields) -> Group {
    let mut group = Group::new();
    for (name, value) in fields {
        group.entry(name).and_modify(|all| *all = format!("{all}; {value}")).or_insert(value);
    }
    group
}
