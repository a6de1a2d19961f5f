//! Reads a tree of keys or znodes: the order of its nodes, and their descriptions. Its positions
//! are in [`crate::layout::tree`].

#[cfg(test)]
pub(crate) mod tests;

use scene::{Panel, Scene, TreeChange, TreeNode, TreePanel};

/// The tree of a scene, if its system has one.
pub fn panel(scene: &Scene) -> Option<&TreePanel> {
    scene.panels.iter().find_map(|it| if let Panel::Tree(tree) = it { Some(tree) } else { None })
}

/// The index and the depth of each node, depth first.
pub fn in_order(panel: &TreePanel) -> Vec<(usize, u32)> {
    let (mut children, mut stack) = (vec![Vec::new(); panel.nodes.len()], Vec::new());
    for node in (0..panel.nodes.len()).rev() {
        match parent(panel, node) {
            Some(parent) => children[parent].push(node),
            None => stack.push((node, 0)),
        }
    }
    let next = move || {
        let (node, depth) = stack.pop()?;
        stack.extend(children[node].iter().map(|child| (*child, depth + 1)));
        Some((node, depth))
    };
    std::iter::from_fn(next).collect()
}

/// The parent, which must come before its children in the panel.
pub(crate) fn parent(panel: &TreePanel, node: usize) -> Option<usize> {
    panel.nodes[node].parent.map(|parent| parent as usize).filter(|parent| *parent < node)
}

/// The word for a node's change in the last event.
pub(crate) fn change_name(change: TreeChange) -> &'static str {
    match change {
        TreeChange::None => "",
        TreeChange::New => "new",
        TreeChange::Changed => "changed",
        TreeChange::Deleted => "deleted",
    }
}

/// The full name and the description of a node, for its tooltip and for screen readers.
pub(crate) fn describe(node: &TreeNode) -> String {
    let change = change_name(node.change);
    let mut parts = vec![node.path.as_str(), &node.badge, &node.description, change, &node.differs];
    parts.retain(|part| !part.is_empty());
    parts.join(", ")
}

/// The details of a tree node, for the inspector.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct NodeFacts {
    /// The path.
    pub path: String,
    /// The description.
    pub description: String,
    /// The metadata, as pairs of name and value.
    pub facts: Vec<(String, String)>,
}

/// The details of the node with this id, or `None` if it no longer exists.
pub fn inspect(scene: &Scene, panel: &TreePanel, id: u64) -> Option<NodeFacts> {
    let index = panel.nodes.iter().position(|node| node.id == id)?;
    let node = &panel.nodes[index];
    let mut facts = node.facts.clone();
    let watches = panel.watches.iter().filter(|watch| watch.node as usize == index);
    facts.extend(watches.map(|watch| {
        let client = panel.watchers.get(watch.watcher as usize);
        let client = client.map_or("", |watcher| scene.shown_name(watcher.actor));
        let state = if watch.notification.is_some() { "fired" } else { "pending" };
        ("watched by".to_owned(), format!("{client}, {}, {state}", watch.kind))
    }));
    if !node.differs.is_empty() {
        facts.push((format!("other {}s", panel.style.server_noun), node.differs.clone()));
    }
    Some(NodeFacts { path: node.path.clone(), description: node.description.to_string(), facts })
}
