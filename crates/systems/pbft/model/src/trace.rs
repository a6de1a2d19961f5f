//! Traces of PBFT. Their field names and values are a stable format
//! (`docs/reference/trace/pbft.md`), so they do not follow the wording of the page.

use std::collections::BTreeMap;

use protocol::NodeId;
use sim::World;
use system_api::{Cluster, Fields, Json, Tracer, json};

mod messages;
mod state;

pub(crate) use messages::{fields, label};

/// The fields of one group by their names.
type Group = BTreeMap<&'static str, String>;

/// Remembers the last traced state of each node.
#[derive(Default)]
pub(crate) struct StateTracer(BTreeMap<NodeId, BTreeMap<&'static str, Group>>);

impl Tracer for StateTracer {
    /// The groups of fields that were added, changed or removed.
    fn state(&mut self, world: &World<Cluster>, node: NodeId) -> Option<Json> {
        let groups = state::groups(world, node).into_iter();
        let current = self.0.entry(node).or_default();
        let before =
            std::mem::replace(current, groups.map(|(title, it)| (title, merge(it))).collect());
        let titles = before.keys().chain(current.keys());
        let changed = titles.filter(|title| before.get(*title) != current.get(*title));
        let change: BTreeMap<_, _> = changed.map(|title| (title, current.get(title))).collect();
        (!change.is_empty()).then(|| json(&change))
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
