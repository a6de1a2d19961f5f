//! Service directories: nodes that keep lists of other nodes, and the links that they use.
//!
//! A scene is a directory if it has three tiers and the nodes of the middle tier have lists.

use serde::Serialize;

use crate::model::{Actor, ActorId, Gauge, Scene, Tone};

/// One node's record of another node, which may be out of date.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct DirectoryEntry {
    /// The id of the other node.
    pub name: String,
    /// What people call it.
    #[serde(skip)]
    pub shown_name: String,
    /// The recorded status: `passing`. May be empty.
    pub status: &'static str,
    /// The colour of the status. Where space is short, a [`Tone::Good`] status is omitted.
    pub tone: Tone,
    /// Whether the entry is no longer true. The name of a stale entry is drawn on a filled chip.
    pub is_stale: bool,
    /// The time until the entry expires, drawn as a draining bar.
    pub gauge: Option<Gauge>,
}

impl DirectoryEntry {
    /// Describes the entry: `i3 passing (stale)`.
    pub fn describe(&self) -> String {
        let parts =
            [self.shown_name.as_str(), self.status, if self.is_stale { "(stale)" } else { "" }];
        parts.into_iter().filter(|part| !part.is_empty()).collect::<Vec<_>>().join(" ")
    }
}

/// What a node uses a link for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub enum Usage {
    /// An open connection, such as one that keeps a list up to date: a faint line.
    Control,
    /// Requests that can succeed.
    Requests,
    /// Requests that fail: a thick, red line.
    Failures,
}

impl Actor {
    /// Describes the node's list and the receivers of its requests.
    pub fn describe_directory(&self, scene: &Scene) -> Vec<String> {
        let entries = self.entries.iter().flatten().map(DirectoryEntry::describe).collect();
        let receivers = |wanted| {
            let ids = self.used_links.iter().filter(|(_, usage)| *usage == wanted);
            ids.filter_map(|(id, _)| Some(scene.actor(*id)?.shown_name().to_owned())).collect()
        };
        let parts: [(&str, Vec<String>); 3] = [
            ("lists", entries),
            ("sends to", receivers(Usage::Requests)),
            ("sends failing requests to", receivers(Usage::Failures)),
        ];
        let filled = parts.into_iter().filter(|(_, items)| !items.is_empty());
        filled.map(|(verb, items)| format!("{verb} {}", items.join(" / "))).collect()
    }

    /// What this node uses its link to `other` for.
    pub fn usage(&self, other: ActorId) -> Option<Usage> {
        self.used_links.iter().find(|(id, _)| *id == other).map(|(_, usage)| *usage)
    }
}

impl Scene {
    /// Whether the scene is drawn as a directory.
    pub fn is_directory(&self) -> bool {
        let [_, registries, _] = &self.tiers[..] else { return false };
        let first = registries.actors.first().and_then(|id| self.actor(*id));
        first.is_some_and(|it| !it.entries.is_empty())
    }
}
