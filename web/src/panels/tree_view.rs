//! Lays out the tree of znodes or keys of a system that has one.

use render::{Folding, TreeDrawing, text, tree};
use scene::{Panel, Point, Scene};
use view_model::{Fact, FactGroup, Inspection};

/// View options for the tree of znodes or keys.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(crate) struct TreeOptions {
    /// The available width and height, in CSS pixels.
    pub(crate) size: (f64, f64),
    /// Whether long lists of siblings are folded.
    pub(crate) folding: Folding,
    /// The node that is selected.
    pub(crate) selected: Option<u64>,
}

/// A tree of znodes or keys with its layout.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct TreeView {
    /// The drawing.
    pub(crate) drawing: TreeDrawing,
    /// The text for screen readers.
    pub(crate) description: String,
    /// The details of the selected tree node, if it still exists.
    pub(crate) selected: Option<Inspection>,
}

/// Lays out the tree of a scene for this view, if there is one.
pub(crate) fn layout_tree(scene: &Scene, options: &TreeOptions) -> Option<TreeView> {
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
