//! The nodes of a run in named groups: their names, ids and placement on the stage.

use std::collections::BTreeMap;

use protocol::{NodeId, NodeSet};
use run_format::DisplayNames;
use scene::Tier;
use sim::{Phrase, Sentence};

/// The nodes of a run. The first group has the lowest ids.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Roster {
    groups: Vec<NodeGroup>,
    display_names: DisplayNames,
}

/// Nodes with the same function and name prefix.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NodeGroup {
    /// The start of their names: `s` for `s1`, `s2` and so on.
    pub prefix: &'static str,
    /// The heading of their column: `Acceptors`.
    pub title: &'static str,
    /// The role that this heading states: `Acceptor`.
    pub role: &'static str,
    /// Where they are drawn.
    pub zone: Zone,
    /// Whether they have disks, and so disk faults.
    pub has_disk: bool,
    /// Whether they can count toward a quorum. [`Status`](crate::Status) has the current voters.
    pub is_voter: bool,
    /// Whether they are clients. All other nodes are called servers.
    pub is_client: bool,
    /// How many there are.
    pub count: u8,
}

/// Where a group is drawn. Either all groups of a run are in columns, or none.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Zone {
    /// The ring of peers.
    Ring,
    /// The client cards beside the ring.
    Cards,
    /// A column; lower numbers are further left. A shared column has its first group's title.
    Column(u8),
}

impl NodeGroup {
    /// Voting servers with disks, `s1` and so on, in a ring.
    pub const fn servers(count: u8) -> Self {
        Self {
            prefix: "s",
            title: "Servers",
            role: "Server",
            zone: Zone::Ring,
            has_disk: true,
            is_voter: true,
            is_client: false,
            count,
        }
    }

    /// Clients, `c1` and so on, as cards.
    pub const fn clients(count: u8) -> Self {
        Self {
            prefix: "c",
            title: "Clients",
            role: "Client",
            zone: Zone::Cards,
            has_disk: false,
            is_voter: false,
            is_client: true,
            count,
        }
    }
}

impl Roster {
    /// The nodes of these groups.
    ///
    /// # Panics
    /// If clients are not last, or only some groups are in columns.
    pub fn new(groups: Vec<NodeGroup>) -> Self {
        assert!(groups.is_sorted_by_key(|group| group.is_client), "clients are numbered last");
        let columns = groups.iter().filter(|group| matches!(group.zone, Zone::Column(_))).count();
        assert!(columns == 0 || columns == groups.len(), "columns do not mix with a ring");
        Self { groups, display_names: DisplayNames::default() }
    }

    /// Gives the nodes the names that an audience knows them by.
    pub fn set_display_names(&mut self, names: DisplayNames) {
        self.display_names = names;
    }

    /// The names that were set.
    pub const fn display_names(&self) -> &DisplayNames {
        &self.display_names
    }

    /// How many nodes there are.
    pub fn count(&self) -> u8 {
        self.groups.iter().map(|group| group.count).sum()
    }

    /// The id of a node, as commands and programs write it: `s1`.
    pub fn name(&self, node: NodeId) -> String {
        self.find(node)
            .map_or(String::new(), |(group, index)| format!("{}{}", group.prefix, index + 1))
    }

    /// What people call a node: its display name, or else its id. Every text for a reader names
    /// its nodes through this function.
    pub fn display_name(&self, node: NodeId) -> String {
        let id = self.name(node);
        match self.display_names.get(&id) {
            Some(name) => name.to_owned(),
            None => id,
        }
    }

    /// The node of this name, if there is one.
    pub fn node(&self, name: &str) -> Option<NodeId> {
        let (prefix, digits) = name.split_at(name.find(|it: char| it.is_ascii_digit())?);
        // `s01` is not `s1`.
        if digits.starts_with('0') {
            return None;
        }
        let number: u8 = digits.parse().ok()?;
        let mut first = 0;
        for group in &self.groups {
            if group.prefix == prefix && (1..=group.count).contains(&number) {
                return Some(NodeId(first + number - 1));
            }
            first += group.count;
        }
        None
    }

    /// The group of a node.
    pub fn group(&self, node: NodeId) -> Option<&NodeGroup> {
        self.find(node).map(|(group, _)| group)
    }

    /// Whether this node is a client.
    pub fn is_client(&self, node: NodeId) -> bool {
        self.group(node).is_some_and(|group| group.is_client)
    }

    /// Whether this node has a disk.
    pub fn has_disk(&self, node: NodeId) -> bool {
        self.group(node).is_some_and(|group| group.has_disk)
    }

    /// All nodes that are not clients.
    pub fn servers(&self) -> impl Iterator<Item = NodeId> {
        self.select(|group| !group.is_client)
    }

    /// All clients.
    pub fn clients(&self) -> impl Iterator<Item = NodeId> {
        self.select(|group| group.is_client)
    }

    /// All nodes that can count toward a quorum.
    pub fn voters(&self) -> impl Iterator<Item = NodeId> {
        self.select(|group| group.is_voter)
    }

    /// The columns that have nodes, from left to right.
    pub fn tiers(&self) -> Vec<Tier> {
        let mut tiers = BTreeMap::new();
        for id in 0..self.count() {
            if let Some(&NodeGroup { zone: Zone::Column(column), title, role, .. }) =
                self.group(NodeId(id))
            {
                tiers
                    .entry(column)
                    .or_insert(Tier { title, role, actors: Vec::new() })
                    .actors
                    .push(id);
            }
        }
        tiers.into_values().collect()
    }

    fn select(&self, wanted: fn(&NodeGroup) -> bool) -> impl Iterator<Item = NodeId> {
        (0..self.count()).map(NodeId).filter(move |node| self.group(*node).is_some_and(wanted))
    }

    /// The ids of these nodes, as commands have them.
    pub fn ids(&self, nodes: NodeSet) -> Vec<String> {
        nodes.iter().map(|node| self.name(node)).collect()
    }

    /// `s1, s2 and s3`; `nobody` for no node.
    pub fn names(&self, nodes: impl IntoIterator<Item = NodeId>) -> String {
        self.list(nodes).into()
    }

    /// Like [`Self::names`], with the nodes as subjects.
    pub fn list(&self, nodes: impl IntoIterator<Item = NodeId>) -> Sentence {
        let phrase = |node: NodeId| node.phrase(&|node| self.display_name(node));
        Sentence::enumerate(nodes.into_iter().map(phrase), "and").unwrap_or_else(|| "nobody".into())
    }

    /// The group of a node, and its index in that group.
    fn find(&self, node: NodeId) -> Option<(&NodeGroup, u8)> {
        let mut index = node.0;
        self.groups.iter().find_map(|group| match index.checked_sub(group.count) {
            None => Some((group, index)),
            Some(rest) => {
                index = rest;
                None
            }
        })
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn sorts_columns_and_resolves_similar_names() {
        let group = |prefix, column, count| NodeGroup {
            prefix,
            title: prefix,
            zone: Zone::Column(column),
            ..NodeGroup::servers(count)
        };
        let roster = Roster::new(vec![group("s", 2, 2), group("db", 1, 0), group("sen", 0, 1)]);
        let tiers: Vec<_> = roster.tiers().into_iter().map(|it| (it.title, it.actors)).collect();
        assert_eq!(tiers, [("sen", vec![2]), ("s", vec![0, 1])]);
        let found = ["s1", "sen1", "se1", "db1"].map(|name| roster.node(name));
        assert_eq!(found, [Some(NodeId(0)), Some(NodeId(2)), None, None]);
    }

    #[test]
    fn names_round_trip() {
        let group = |prefix, count| NodeGroup { prefix, ..NodeGroup::servers(count) };
        let roster = Roster::new(vec![group("p", 2), group("a", 3), NodeGroup::clients(1)]);
        let names: Vec<String> = (0..7).map(|node| roster.name(NodeId(node))).collect();
        assert_eq!(names, ["p1", "p2", "a1", "a2", "a3", "c1", ""]);
        for node in (0..6).map(NodeId) {
            assert_eq!(roster.node(&roster.name(node)), Some(node));
        }
        for invalid in ["p0", "p3", "a01", "a+1", "a", "x1", "", "leader"] {
            assert_eq!(roster.node(invalid), None, "{invalid}");
        }
        assert_eq!(roster.clients().collect::<Vec<_>>(), [NodeId(5)]);
        assert_eq!(roster.names([1, 2, 3].map(NodeId)), "p2, a1 and a2");
        assert_eq!(roster.names([]), "nobody");
    }
}
