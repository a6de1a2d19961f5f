//! Tests that the tree layout has no overlaps, is stable, and keeps important nodes visible.

use scene::geometry::{Point, Rect};
use scene::{
    Actor, Gauge, Group, Panel, Scene, Shape, Tone, TreeChange, TreeNode, TreePanel, TreeShape,
    TreeStyle, TreeWatch, TreeWatcher,
};

use super::{
    Columns, Corners, Density, Tree, TreeMode, arrange, arrange_static, legend, outline, outlines,
    rows_expected,
};
use crate::drawing::Folding;
use crate::measure::width;

const SPACE: Point = Point::new(908.0, 470.0);

const STYLE: TreeStyle = TreeStyle {
    is_list: false,
    with_logs: false,
    shapes: &[(TreeShape::Dashed, "ephemeral")],
    sequential: "sequential",
    highlighted: "highlighted path",
    gauge: "TTL",
    notification: "notification",
    server_noun: "server",
};

/// A hand-built tree panel, shared by all tests of trees.
pub(crate) struct TreeFixture {
    pub(crate) scene: Scene,
    pub(crate) panel: TreePanel,
}

impl TreeFixture {
    /// A root, and `/election` and `/config` below it.
    pub(crate) fn new() -> Self {
        let panel = TreePanel {
            style: &STYLE,
            title: "Tree at z2 (leader, epoch 2)".into(),
            summary: "n-0000000001 of c1 leads".into(),
            server: 2,
            servers: vec![1, 2, 3],
            nodes: Vec::new(),
            watchers: Vec::new(),
            watches: Vec::new(),
            notification_count: 0,
        };
        let mut fixture = Self { scene: Scene::default(), panel };
        fixture.node(None, "/", "2 children");
        fixture.node(Some(0), "election", "5 → 4 children");
        fixture.panel.nodes[1].highlighted = true;
        fixture.node(Some(0), "config", "v7 · 38 bytes");
        fixture
    }

    /// Adds a child to a node, and returns its index.
    pub(crate) fn node(&mut self, parent: Option<u32>, name: &str, description: &str) -> u32 {
        let index = u32::try_from(self.panel.nodes.len()).unwrap();
        let upper = parent.map_or("", |it| self.panel.nodes[it as usize].path.as_str());
        let path = if parent.is_none() { "/".into() } else { format!("{upper}/{name}") };
        self.panel.nodes.push(TreeNode {
            id: u64::from(index),
            path: path.replace("//", "/"),
            name: name.into(),
            parent,
            sequential: name.starts_with("n-"),
            description: description.into(),
            facts: vec![("czxid".into(), "0x200000009".into())],
            ..TreeNode::default()
        });
        index
    }

    /// Adds a client as a watcher, and returns its index.
    pub(crate) fn client(&mut self, number: u8, state: &str, tone: Tone) -> u32 {
        let id = 100 + number;
        self.scene.actors.push(Actor {
            id,
            name: format!("c{number}"),
            group: Group::Client,
            shape: Shape::Card,
            role: "Client".into(),
            tone,
            ..Actor::default()
        });
        let description = "session 5.4 s · via z2".into();
        self.panel.watchers.push(TreeWatcher { actor: id, state: state.into(), description, tone });
        u32::try_from(self.panel.watchers.len() - 1).unwrap()
    }

    pub(crate) fn watch(&mut self, watcher: u32, node: u32) {
        let kind = "exists".into();
        self.panel.watches.push(TreeWatch { watcher, node, kind, notification: None });
    }

    /// An election in which each candidate watches its predecessor. The first has expired, and the
    /// second is being notified.
    pub(crate) fn election(candidates: u8) -> Self {
        let mut fixture = Self::new();
        for number in 1..=candidates {
            let (state, tone) = match number {
                1 => ("expired", Tone::Bad),
                2 => ("is notified", Tone::Good),
                _ => ("waits", Tone::Plain),
            };
            let client = fixture.client(number, state, tone);
            let (name, description) =
                (format!("n-{number:010}"), format!("ephemeral · sequential · c{number}"));
            let node = fixture.node(Some(1), &name, &description);
            let added = &mut fixture.panel.nodes[node as usize];
            (added.shape, added.owner) = (TreeShape::Dashed, Some(client));
            match number {
                1 => (added.change, added.tone) = (TreeChange::Deleted, Tone::Bad),
                2 => (added.highlighted, added.tone) = (true, Tone::Good),
                _ => added.differs = if number == 5 { "z3 lacks it".into() } else { String::new() },
            }
            if 1 < number {
                fixture.watch(client, node - 1);
            }
        }
        if let Some(first) = fixture.panel.watches.first_mut() {
            first.notification = Some((0, 1));
        }
        fixture.panel.notification_count = 1;
        fixture
    }

    /// A tree with this many children of `/election` that nobody owns or watches.
    fn with_children(children: u32) -> Self {
        let mut fixture = Self::new();
        for number in 0..children {
            fixture.node(Some(1), &format!("n-{number:010}"), "1 byte");
        }
        fixture
    }

    pub(crate) fn tree(&self) -> Tree {
        self.tree_in(SPACE)
    }

    fn pitch(&self) -> f64 {
        Density::for_rows(rows_expected(&self.panel, TreeMode::Columns), SPACE.y).pitch()
    }

    fn tree_in(&self, space: Point) -> Tree {
        arrange(&self.scene, &self.panel, space, Folding::Long)
    }
}

fn boxes(tree: &Tree) -> Vec<Rect> {
    let nodes = tree.nodes.iter().flatten().map(|card| card.bounds);
    let folds = tree.folds.iter().map(|fold| fold.card.bounds);
    nodes.chain(folds).chain(tree.watchers.iter().map(|card| card.bounds)).collect()
}

#[test]
fn cards_fit_without_overlap() {
    for candidates in [0, 1, 2, 5, 9, 30, 90] {
        for space in [(908.0, 470.0), (714.0, 300.0), (360.0, 290.0), (1500.0, 800.0), (1.0, 1.0)] {
            let mut fixture = TreeFixture::election(candidates);
            fixture.client(100, "waits", Tone::Plain);
            let tree = fixture.tree_in(Point::new(space.0, space.1));
            let boxes = boxes(&tree);
            let bounds = Rect::new(0.0, 0.0, tree.width, tree.height);
            for (index, card) in boxes.iter().enumerate() {
                assert!(bounds.encloses(card), "{space:?} {candidates}: {card:?}");
                let others = &boxes[index + 1..];
                assert!(!others.iter().any(|other| other.overlaps(card)), "{space:?} {card:?}");
            }
        }
    }
}

#[test]
fn owner_aligns_with_its_node() {
    let fixture = TreeFixture::election(5);
    let tree = fixture.tree();
    for (node, card) in fixture.panel.nodes.iter().zip(&tree.nodes) {
        let Some(owner) = node.owner else { continue };
        let owner = &tree.watchers[owner as usize].bounds;
        assert!((owner.centre().y - card.as_ref().unwrap().bounds.centre().y).abs() < 1e-9);
    }
}

#[test]
fn arrows_reach_target_and_avoid_cards() {
    let mut fixture = TreeFixture::election(5);
    fixture.watch(4, 1);
    fixture.watch(3, 2);
    let tree = fixture.tree();
    for (watch, arrow) in fixture.panel.watches.iter().zip(&tree.arrows) {
        let node = tree.nodes[watch.node as usize].as_ref().unwrap().bounds;
        assert!((arrow.tip.x - node.right() - 3.0).abs() < 1e-9);
        assert!(node.y < arrow.tip.y && arrow.tip.y < node.bottom());
        // The horizontal segment crosses no card.
        let level: f64 =
            arrow.path.split(['H', 'C', ' ']).nth(7).and_then(|y| y.parse().ok()).unwrap();
        let (from, to) = (Point::new(node.right(), level), Point::new(600.0, level));
        let crossed = tree.nodes.iter().flatten().filter(|card| card.bounds.crosses(from, to));
        assert_eq!(crossed.count(), 0, "{}", arrow.path);
    }
}

/// The old and the new boxes of the nodes that are in both trees.
fn bounds_pairs(before: &TreeFixture, after: &TreeFixture) -> Vec<(Rect, Rect)> {
    bounds_pairs_in(before, after, SPACE)
}

fn bounds_pairs_in(before: &TreeFixture, after: &TreeFixture, space: Point) -> Vec<(Rect, Rect)> {
    let (old, new) = (before.tree_in(space), after.tree_in(space));
    let same = |id| after.panel.nodes.iter().position(|node| node.id == id);
    let pairs = before.panel.nodes.iter().zip(&old.nodes).filter_map(|(node, card)| {
        Some((card.as_ref()?.bounds, new.nodes[same(node.id)?].as_ref()?.bounds))
    });
    pairs.collect()
}

/// A copy of the tree with a new child of `parent`, inserted at index `at` of the panel.
fn with_added_node(before: &TreeFixture, parent: u32, at: usize) -> TreeFixture {
    let mut after = TreeFixture { scene: Scene::default(), panel: before.panel.clone() };
    after.node(Some(parent), "added", "");
    let mut added = after.panel.nodes.pop().unwrap();
    added.id = 1_000 + u64::try_from(at).unwrap();
    after.panel.nodes.insert(at, added);
    after
}

#[test]
fn insertion_shifts_at_most_one_row() {
    for children in 1..=30 {
        for index in 0..=children + 1 {
            let mut before = TreeFixture::with_children(children);
            before.node(Some(2), "deep", "");
            let pitch = before.pitch();
            // Insert a child of `/election` at each index, and finally a child of `/config`.
            let first = 3 + index as usize;
            let (parent, at) = if index <= children { (1, first) } else { (2, first) };
            let after = with_added_node(&before, parent, at);
            let row = after.tree().nodes[at].as_ref().unwrap().bounds.y;
            for (node, (old, new)) in bounds_pairs(&before, &after).into_iter().enumerate() {
                let rows = (new.y - old.y) / pitch;
                assert!((new.x - old.x).abs() < 1e-9 && (new.width - old.width).abs() < 1e-9);
                let leaf = 3 <= node;
                let moved = 0.5 < rows;
                let is_whole_rows = (rows - f64::from(u8::from(moved))).abs() < 1e-9;
                assert!(is_whole_rows, "{children} children, {index}: {rows} rows");
                assert!(!leaf || moved == (row <= old.y), "{children} children, {index}: {node}");
            }
        }
    }
}

#[test]
fn growing_tree_keeps_stable_layout() {
    for space in
        [SPACE, Point::new(1_500.0, 800.0), Point::new(714.0, 300.0), Point::new(360.0, 290.0)]
    {
        let mut before = TreeFixture::with_children(0);
        before.node(Some(2), "deep", "");
        for children in 0..200 {
            let after = with_added_node(&before, 1, 3 + children);
            let expected = rows_expected(&before.panel, Columns::best_fit(1, space.x).mode);
            for (old, new) in bounds_pairs_in(&before, &after, space) {
                let rows = (new.y - old.y).abs() / Density::for_rows(expected, space.y).pitch();
                assert!(rows < 1.0 + 1e-9, "{space:?}, {children}: {rows} rows");
                assert!((new.x - old.x).abs() < 1e-9);
            }
            before = after;
        }
    }
}

#[test]
fn narrow_tree_uses_indented_layout() {
    let phone = Point::new(360.0, 200.0);
    for candidates in [1, 5, 40] {
        let fixture = TreeFixture::election(candidates);
        let tree = fixture.tree_in(phone);
        assert!((tree.width - phone.x).abs() < 1e-9, "the tree fits the width");
        let at = |index: usize| tree.nodes[index].as_ref().unwrap().bounds;
        let order = super::in_order(&fixture.panel);
        for ((upper, _), (below, depth)) in order.iter().zip(&order[1..]) {
            assert!(at(*upper).bottom() < at(*below).y, "each has a row, in order");
            assert!((at(*below).x - at(0).x - 13.0 * f64::from(*depth)).abs() < 1e-9);
        }
        for (watch, arrow) in fixture.panel.watches.iter().zip(&tree.arrows) {
            let (node, watcher) =
                (at(watch.node as usize), tree.watchers[watch.watcher as usize].bounds);
            assert!((arrow.tip.x - node.right() - 3.0).abs() < 1e-9);
            assert!(arrow.tip.x < watcher.x, "there is space for its bend");
        }
    }
    // A new node moves the nodes below it by one row, and none sideways.
    let (before, after) = (TreeFixture::election(5), TreeFixture::election(6));
    let (before, after) = (before.tree_in(phone), after.tree_in(phone));
    let moved = |index: usize| {
        let [old, new] = [&before, &after].map(|tree| tree.nodes[index].as_ref().unwrap().bounds);
        assert!((new.x - old.x).abs() < 1e-9 && (new.width - old.width).abs() < 1e-9);
        new.y - old.y
    };
    // The new node is above `/config` and below all others.
    for index in (0..8).filter(|index| *index != 2) {
        assert!(moved(index).abs() < 1e-9, "{index}");
    }
    assert!((moved(2) - Density::Lines.pitch()).abs() < 1e-9);
}

#[test]
fn siblings_keep_their_order() {
    for children in 0..150 {
        let fixture = TreeFixture::with_children(children);
        let tree = fixture.tree();
        let rows = tree.nodes[3..].iter().flatten().map(|card| card.bounds.y);
        assert!(rows.is_sorted_by(|upper, below| upper < below), "{children}");
        let mut fewer = TreeFixture { scene: Scene::default(), panel: fixture.panel.clone() };
        fewer.panel.nodes.truncate(3 + (children / 2) as usize);
        assert!(
            bounds_pairs(&fixture, &fewer).iter().all(|(old, new)| (old.x - new.x).abs() < 1e-9)
        );
    }
}

#[test]
fn density_depends_on_watchers_and_height() {
    for (candidates, height, density) in [
        (1, 340.0, Density::Wide),
        (1, 290.0, Density::Cards),
        (5, 340.0, Density::Cards),
        (6, 340.0, Density::Close),
        (9, 340.0, Density::Lines),
        (1, 220.0, Density::Lines),
    ] {
        let fixture = TreeFixture::election(candidates);
        let rows = rows_expected(&fixture.panel, TreeMode::Columns);
        assert_eq!(Density::for_rows(rows, height), density, "{candidates}");
        let tree = fixture.tree_in(Point::new(SPACE.x, height));
        let card_height = tree.nodes[0].as_ref().unwrap().bounds.height;
        assert!((card_height - density.card()).abs() < 1e-9, "{candidates} in {height}");
    }
}

#[test]
fn static_layout_fits_actual_rows() {
    let fixture = TreeFixture::with_children(12);
    let card_height = |tree: Tree| tree.nodes[0].as_ref().unwrap().bounds.height;
    let static_height = card_height(arrange_static(&fixture.scene, &fixture.panel, SPACE));
    assert!((static_height - Density::Lines.card()).abs() < 1e-9);
    assert!(static_height < card_height(fixture.tree()));
}

#[test]
fn folds_only_long_sibling_lists() {
    for (children, shown, folded) in [(31, 31, 0), (32, 30, 2), (200, 30, 170)] {
        let tree = TreeFixture::with_children(children).tree();
        let count: u32 = tree.folds.iter().map(|fold| fold.count).sum();
        let visible = tree.nodes[3..].iter().flatten().count();
        assert_eq!((visible, count), (shown, folded), "{children}");
    }
    let unfolded = TreeFixture::with_children(200);
    let unfolded = arrange(&unfolded.scene, &unfolded.panel, SPACE, Folding::Never);
    assert!(unfolded.folds.is_empty() && unfolded.nodes.iter().all(Option::is_some));
    let text = TreeFixture::with_children(200).tree().folds[0].card.lines[0].text.clone();
    assert_eq!(text, "… 170 more");
}

#[test]
fn parent_stays_near_first_child() {
    let fixture = TreeFixture::with_children(200);
    let (tree, pitch) = (fixture.tree(), fixture.pitch());
    let y = |index: usize| tree.nodes[index].as_ref().unwrap().bounds.y;
    assert!((y(1) - y(3) - 2.0 * pitch).abs() < 1e-9);
}

#[test]
fn highlighted_nodes_are_never_folded() {
    let mut fixture = TreeFixture::with_children(200);
    let client = fixture.client(1, "waits", Tone::Plain);
    fixture.panel.nodes[100].highlighted = true;
    fixture.panel.nodes[120].change = TreeChange::Changed;
    fixture.panel.nodes[130].differs = "z3 does not have it yet".into();
    fixture.panel.nodes[140].owner = Some(client);
    fixture.watch(client, 150);
    fixture.panel.nodes[160].tone = Tone::Good;
    let tree = fixture.tree();
    for index in [0, 1, 2, 100, 120, 130, 140, 150, 160] {
        assert!(tree.nodes[index].is_some(), "{index}");
    }
    assert!(!tree.folds.is_empty());
}

#[test]
fn text_fits_its_card() {
    let mut fixture = TreeFixture::election(30);
    fixture.node(Some(1), "_c_6f1a2b3c-0d4e-4f5a-n-0000000040", "ephemeral · sequential · c12");
    for space in [SPACE, Point::new(360.0, 290.0), Point::new(908.0, 2600.0)] {
        let tree = fixture.tree_in(space);
        for card in tree.nodes.iter().flatten().chain(&tree.watchers) {
            assert!(!card.lines[0].text.is_empty());
            for line in &card.lines {
                let end = line.at.x + width(&line.text, line.face);
                assert!(end <= card.bounds.width - 9.0, "{} ends at {end}", line.text);
            }
        }
    }
}

/// An election as a list of keys, each with a badge, a gauge and a tag.
fn leased_keys() -> TreeFixture {
    let mut fixture = TreeFixture::election(3);
    fixture.panel.style = &TreeStyle { is_list: true, ..STYLE };
    let gauge = Gauge { label: "for", full_us: 8_000_000, due_us: 2_000_000, tone: Tone::Plain };
    for node in &mut fixture.panel.nodes[4..] {
        (node.badge, node.gauge, node.change) = ("rev 12".into(), Some(gauge), TreeChange::Changed);
    }
    fixture
}

#[test]
fn text_and_gauge_do_not_overlap() {
    for space in
        [SPACE, Point::new(533.0, 430.0), Point::new(360.0, 400.0), Point::new(360.0, 200.0)]
    {
        for card in leased_keys().tree_in(space).nodes.iter().flatten() {
            let texts = card.lines.iter().map(|line| {
                Rect::new(line.at.x, line.at.y - 9.0, width(&line.text, line.face), 11.0)
            });
            let bar = card.gauge.iter().map(|it| Rect { width: it.at.x - it.track.x, ..it.track });
            let parts: Vec<Rect> = texts.chain(bar).collect();
            let inside = Rect { x: 0.0, y: 0.0, ..card.bounds }.inflated(-2.0);
            for (index, part) in parts.iter().enumerate() {
                assert!(inside.encloses(part), "{space:?}: {card:?}");
                assert!(!parts[..index].iter().any(|it| it.overlaps(part)), "{space:?}: {card:?}");
            }
        }
    }
}

#[test]
fn paints_key_badge_and_gauge() {
    let TreeFixture { scene, panel } = leased_keys();
    assert!(legend(&panel).contains(&"bar: TTL".to_owned()));
    let scene = Scene { at_us: 500_000, panels: vec![Panel::Tree(panel)], ..scene };
    let text = crate::text::paint(&scene);
    assert!(text.contains("n-0000000003: rev 12, ephemeral, sequential, c3, for 1.5 s"), "{text}");
    let layout = crate::layout::arrange(&scene, 900.0, 400.0);
    let svg = crate::svg::paint_with_logs(&scene, &layout, &crate::svg::Theme::LIGHT);
    assert!(svg.contains(">rev 12<") && svg.contains(">1.5 s<"), "{svg}");
}

#[test]
fn sequential_node_has_cut_corners() {
    let fixture = TreeFixture::election(2);
    let [leader, config] = [3, 2].map(|index: usize| &fixture.panel.nodes[index]);
    let at = Rect::new(0.0, 0.0, 180.0, 21.0);
    let card_outline = |node| outlines(node, &at, 3.0).pop().unwrap().1;
    assert_eq!(card_outline(leader), outline(&at, 0.0, Corners::Cut));
    assert_eq!(card_outline(config), outline(&at, 0.0, Corners::Round));
    assert_ne!(card_outline(leader), card_outline(config));
    for space in [Point::new(714.0, 200.0), Point::new(360.0, 200.0)] {
        let mut fixture = TreeFixture::election(3);
        fixture.panel.nodes[5].name = "c3.0.1.1-n-0000000003".into();
        let tree = fixture.tree_in(space);
        let lines = &tree.nodes[5].as_ref().unwrap().lines;
        assert_eq!(lines[1].text, "ephemeral", "{space:?}");
        assert!(lines[0].text.contains('…') && lines[0].text.ends_with("0003"), "{lines:?}");
    }
}

#[test]
fn legend_lists_only_used_symbols() {
    assert_eq!(legend(&TreeFixture::new().panel), ["blue outline: highlighted path"]);
    assert_eq!(legend(&TreeFixture::election(5).panel).len(), 6);
}

/// The budget is that of the page, although this test runs natively and unoptimised.
#[test]
#[expect(clippy::disallowed_types, reason = "the test measures elapsed time")]
fn large_layout_meets_time_budget() {
    let mut fixture = TreeFixture::election(100);
    (0..97).for_each(|number| _ = fixture.node(Some(2), &format!("item-{number}"), "1 byte"));
    let fastest = (0..20).map(|_| {
        let start = std::time::Instant::now();
        assert_eq!(fixture.tree().nodes.len(), 200);
        start.elapsed()
    });
    let fastest = fastest.min().unwrap();

    assert!(fastest.as_micros() < 4_000, "{fastest:?}");
}
