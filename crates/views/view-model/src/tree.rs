//! Lays out the tree of znodes or keys of a system that has one.

use scene::{ActorId, Folding, Panel, Point, Scene, TreeDrawing, text, tree};

use crate::{Fact, FactGroup, Inspection};

/// View options for the tree of znodes or keys.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct TreeOptions {
    /// The server whose tree is shown. None for the leader's, or else the most complete one.
    pub server: Option<ActorId>,
    /// The available width and height, in CSS pixels.
    pub size: (f64, f64),
    /// Whether long lists of siblings are folded.
    pub folding: Folding,
    /// The node that is selected.
    pub selected: Option<u64>,
}

/// A tree of znodes or keys with its layout.
#[derive(Clone, Debug, PartialEq)]
pub struct TreeView {
    /// The drawing.
    pub drawing: TreeDrawing,
    /// The text for screen readers.
    pub description: String,
    /// The details of the selected tree node, if it still exists.
    pub selected: Option<Inspection>,
}

/// Lays out the tree of a scene for this view, if there is one.
pub fn layout_tree(scene: &Scene, options: &TreeOptions) -> Option<TreeView> {
    let panel = scene.panels.iter().find_map(|panel| match panel {
        Panel::Tree(panel) => Some(panel),
        Panel::Log(_)
        | Panel::Table(_)
        | Panel::Grid(_)
        | Panel::Quorum(_)
        | Panel::Console(_)
        | Panel::Chart(_) => None,
    })?;
    let space = Point::new(options.size.0, options.size.1);
    let chosen = options.selected.and_then(|id| tree::inspect(scene, panel, id));
    let selected = chosen.map(|node| {
        let fact = |(label, value)| Fact { label, value, changed: false };
        let facts = node.facts.into_iter().map(fact).collect();
        let groups = vec![FactGroup { title: panel.title.clone(), facts }];
        Inspection { title: node.path, subtitle: node.description, groups, ..Inspection::default() }
    });
    Some(TreeView {
        drawing: tree::draw(scene, panel, space, options.folding),
        description: text::paint_tree(scene, panel),
        selected,
    })
}
