//! Assigns a row to every node and watcher, and decides which nodes are folded.

use scene::{Tone, TreeChange, TreeNode, TreePanel};

use crate::drawing::Folding;

/// Siblings are folded if there are more leaves than this.
const LEAVES_MAX: usize = 32;
/// The number of siblings that are shown after the folded ones.
const TRAILING_SIBLINGS: usize = 2;

/// The maximum number of rows from the first child down to its parent, so that both are visible.
const BELOW_MAX: u32 = 2;

/// How nodes share rows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum TreeMode {
    /// A column for each depth, with a parent beside its children.
    Columns,
    /// Each node has its own row, above its children.
    Indented,
}

/// Rows and depths, counted from 0.
pub(super) struct Rows {
    /// The row of each node of the panel, or `None` if the node is folded.
    pub(super) nodes: Vec<Option<u32>>,
    /// One depth for each node.
    pub(super) depths: Vec<u32>,
    /// Whether each node shares its row with a descendant.
    pub(super) shares_row: Vec<bool>,
    /// The placeholder rows for folded nodes.
    pub(super) folds: Vec<FoldRow>,
    /// One row for each watcher.
    pub(super) watchers: Vec<u32>,
    /// The number of rows.
    pub(super) count: u32,
}

/// A placeholder row for folded siblings.
pub(super) struct FoldRow {
    pub(super) parent: usize,
    pub(super) row: u32,
    pub(super) count: u32,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Visibility {
    Shown,
    /// The first of this many folded siblings.
    FirstFolded(u32),
    Folded,
}

/// Adjacent siblings that may be folded. `first` is an index among the parent's children.
struct SiblingRange {
    parent: usize,
    first: usize,
    count: usize,
}

impl Rows {
    pub(super) fn new(panel: &TreePanel, folding: Folding, mode: TreeMode) -> Self {
        let children_of = children_of(panel);
        let shares_row = |children: &Vec<usize>| mode == TreeMode::Columns && !children.is_empty();
        let mut rows = Self {
            nodes: vec![None; panel.nodes.len()],
            depths: depths(panel),
            shares_row: children_of.iter().map(shares_row).collect(),
            folds: Vec::new(),
            watchers: Vec::new(),
            count: 0,
        };
        let visibility = match folding {
            Folding::Long => visibility(panel, &children_of),
            Folding::Never => vec![Visibility::Shown; panel.nodes.len()],
        };
        rows.assign_rows(panel, &children_of, &visibility);
        if mode == TreeMode::Columns {
            rows.centre_parents(panel, &children_of);
        }
        rows.watchers = watchers(panel, &rows.nodes);
        rows.count = rows.watchers.iter().fold(rows.count, |count, row| count.max(row + 1));
        rows
    }

    /// Assigns a row to every visible node that does not share one, and to every folded range.
    fn assign_rows(
        &mut self,
        panel: &TreePanel,
        children_of: &[Vec<usize>],
        visibility: &[Visibility],
    ) {
        for node in walk(panel, children_of) {
            if self.shares_row[node] {
                continue;
            }
            match visibility[node] {
                Visibility::Shown => self.nodes[node] = Some(self.next_row()),
                Visibility::Folded => {}
                Visibility::FirstFolded(count) => {
                    let (row, parent) = (self.next_row(), parent(panel, node).unwrap_or(0));
                    self.folds.push(FoldRow { parent, row, count });
                }
            }
        }
    }

    fn next_row(&mut self) -> u32 {
        self.count += 1;
        self.count - 1
    }

    /// Puts each parent in the middle of its children, but not far below the first.
    fn centre_parents(&mut self, panel: &TreePanel, children_of: &[Vec<usize>]) {
        for node in (0..panel.nodes.len()).rev() {
            let folds = self.folds.iter().filter(|fold| fold.parent == node).map(|fold| fold.row);
            let children = children_of[node].iter().filter_map(|child| self.nodes[*child]);
            let ends = children.chain(folds).fold(None, |ends: Option<(u32, u32)>, row| {
                Some(ends.map_or((row, row), |(first, last)| (first.min(row), last.max(row))))
            });
            if let Some((first, last)) = ends {
                self.nodes[node] = Some(first + ((last - first) / 2).min(BELOW_MAX));
            }
        }
    }
}

/// All nodes in depth-first order: the index in the panel, and the depth.
pub fn in_order(panel: &TreePanel) -> Vec<(usize, u32)> {
    let depths = depths(panel);
    walk(panel, &children_of(panel)).map(|node| (node, depths[node])).collect()
}

fn walk<'a>(panel: &TreePanel, children_of: &'a [Vec<usize>]) -> impl Iterator<Item = usize> + 'a {
    let roots = (0..panel.nodes.len()).rev().filter(|node| parent(panel, *node).is_none());
    let mut stack: Vec<usize> = roots.collect();
    std::iter::from_fn(move || {
        let node = stack.pop()?;
        stack.extend(children_of[node].iter().rev());
        Some(node)
    })
}

/// The parent, which must come before its children in the panel.
fn parent(panel: &TreePanel, node: usize) -> Option<usize> {
    let parent = panel.nodes[node].parent.map(|parent| parent as usize);
    parent.filter(|parent| *parent < node)
}

/// The children of each node, in order.
fn children_of(panel: &TreePanel) -> Vec<Vec<usize>> {
    let mut children_of = vec![Vec::new(); panel.nodes.len()];
    for node in 0..panel.nodes.len() {
        if let Some(parent) = parent(panel, node) {
            children_of[parent].push(node);
        }
    }
    children_of
}

/// The depth of the deepest node.
pub(super) fn deepest(panel: &TreePanel) -> u32 {
    depths(panel).into_iter().max().unwrap_or(0)
}

fn depths(panel: &TreePanel) -> Vec<u32> {
    let mut depths: Vec<u32> = Vec::with_capacity(panel.nodes.len());
    for node in 0..panel.nodes.len() {
        depths.push(parent(panel, node).map_or(0, |parent| depths[parent] + 1));
    }
    depths
}

/// Decides which nodes are folded: at most one range for each parent, longest first, until few
/// enough leaves remain.
fn visibility(panel: &TreePanel, children_of: &[Vec<usize>]) -> Vec<Visibility> {
    let mut visibility = vec![Visibility::Shown; panel.nodes.len()];
    let leaves = children_of.iter().filter(|siblings| siblings.is_empty()).count();
    let mut excess = leaves.saturating_sub(LEAVES_MAX);
    if excess == 0 {
        return visibility;
    }
    let shown = noteworthy(panel);
    let plain = |child: &usize| children_of[*child].is_empty() && !shown[*child];
    let parents = children_of.iter().enumerate();
    let mut ranges: Vec<_> = parents.map(|(parent, it)| longest(parent, it, plain)).collect();
    // A linear search avoids linking another instance of sort into the page.
    while let Some(longest) = (0..ranges.len()).max_by_key(|range| ranges[*range].count) {
        let range = ranges.swap_remove(longest);
        // The placeholder takes up one row.
        let count = range.count.saturating_sub(2 * TRAILING_SIBLINGS).min(excess + 1);
        if excess == 0 || count < 2 {
            break;
        }
        excess -= count - 1;
        let first = range.first + range.count - count - TRAILING_SIBLINGS;
        let folded = &children_of[range.parent][first..first + count];
        folded.iter().for_each(|node| visibility[*node] = Visibility::Folded);
        visibility[folded[0]] = Visibility::FirstFolded(u32::try_from(count).unwrap_or(u32::MAX));
    }
    visibility
}

/// The longest range of adjacent `plain` children.
fn longest(parent: usize, siblings: &[usize], plain: impl Fn(&usize) -> bool) -> SiblingRange {
    let mut best = SiblingRange { parent, first: 0, count: 0 };
    let mut first = 0;
    while first < siblings.len() {
        let count = siblings[first..].iter().take_while(|child| plain(child)).count();
        if best.count < count {
            best = SiblingRange { parent, first, count };
        }
        first += count + 1;
    }
    best
}

/// Marks the nodes that are never folded: highlighted, coloured, changed or watched ones, those
/// that differ on another server, and the first that each client owns.
fn noteworthy(panel: &TreePanel) -> Vec<bool> {
    let stands_out = |node: &TreeNode| {
        node.highlighted
            || node.change != TreeChange::None
            || !node.differs.is_empty()
            || !matches!(node.tone, Tone::Plain | Tone::Term(_))
    };
    let mut noteworthy: Vec<bool> = panel.nodes.iter().map(stands_out).collect();
    let watched = panel.watches.iter().map(|watch| watch.node as usize);
    let owned = (0..panel.watchers.len()).filter_map(|watcher| first_owned(panel, watcher));
    for node in watched.chain(owned) {
        if let Some(noteworthy) = noteworthy.get_mut(node) {
            *noteworthy = true;
        }
    }
    noteworthy
}

fn first_owned(panel: &TreePanel, watcher: usize) -> Option<usize> {
    panel.nodes.iter().position(|node| node.owner.map(|owner| owner as usize) == Some(watcher))
}

/// The row of each watcher: that of the node it owns, else of the node it watches, else below the
/// others. No two have the same row.
fn watchers(panel: &TreePanel, nodes: &[Option<u32>]) -> Vec<u32> {
    let watched = |watcher: usize| {
        let watch = panel.watches.iter().find(|watch| watch.watcher as usize == watcher);
        watch.map(|watch| watch.node as usize)
    };
    let preferred_row = |watcher: usize| {
        let node = first_owned(panel, watcher).or_else(|| watched(watcher))?;
        nodes.get(node).copied().flatten()
    };
    let mut preferences: Vec<(u32, usize)> = (0..panel.watchers.len())
        .map(|watcher| (preferred_row(watcher).unwrap_or(u32::MAX), watcher))
        .collect();
    let mut rows = vec![0; preferences.len()];
    let mut free = 0;
    while let Some(next) = (0..preferences.len()).min_by_key(|index| preferences[*index]) {
        let (preferred_row, watcher) = preferences.swap_remove(next);
        let row = if preferred_row == u32::MAX { free } else { preferred_row.max(free) };
        rows[watcher] = row;
        free = row + 1;
    }
    rows
}
