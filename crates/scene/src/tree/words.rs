//! The texts on the cards of a tree, cut to fit, and the legend of its signs.

use super::Density;
use crate::form::{Scene, TreeChange, TreeNode, TreePanel, TreeShape, TreeWatcher};
use crate::geometry::{Point, Rect};
use crate::layout::Line;
use crate::measure::{self, Face};

/// From the sides of a card to its text.
const INSET: f64 = 11.0;
/// The sign before a difference in another actor's tree.
const DIFFERS: char = '≠';
/// From a name to what follows it on the same line.
const BETWEEN: f64 = 9.0;

/// The texts of a node: its name, and the most important fact about it.
pub(super) fn of_node(node: &TreeNode, at: Rect, density: Density) -> Vec<Line> {
    let tag = tag(node.change);
    let name = Text { text: &node.name, face: Face::Name };
    let second = if node.differs.is_empty() { node.words.clone() } else { differs(node) };
    match density {
        Density::Wide | Density::Cards | Density::Close => {
            let mut lines = two(name, &second, at);
            let place = Point::new(at.width - INSET - measure::width(tag, Face::Tag), 3.5);
            lines.extend((!tag.is_empty()).then(|| line(tag, place, Face::Tag)));
            lines
        }
        Density::Lines if tag.is_empty() => one(name, &second, Face::Small, at, beside(node)),
        Density::Lines => one(name, tag, Face::Tag, at, Beside::Always),
    }
}

/// The texts of a watcher: its name and state, and one fact more.
pub(super) fn of_watcher(
    scene: &Scene,
    watcher: &TreeWatcher,
    at: Rect,
    density: Density,
) -> Vec<Line> {
    let name = scene.actors.iter().find(|actor| actor.id == watcher.actor);
    let name = name.map_or("", |actor| actor.name.as_str());
    let head = format!("{name} {}", watcher.state);
    let fits = measure::width(&head, Face::Role) <= at.width - 2.0 * INSET;
    let head = Text { text: head.trim(), face: if fits { Face::Role } else { Face::Small } };
    match density {
        Density::Wide | Density::Cards | Density::Close => two(head, &watcher.words, at),
        Density::Lines => one(head, &watcher.words, Face::Small, at, Beside::IfRoom),
    }
}

/// `… 140 more`.
pub(super) fn of_fold(count: u32, at: Rect) -> Vec<Line> {
    vec![line(&format!("… {count} more"), Point::new(INSET, at.height / 2.0 + 4.0), Face::Small)]
}

/// The change of a node in the last event, in a word.
pub fn tag(change: TreeChange) -> &'static str {
    match change {
        TreeChange::None => "",
        TreeChange::New => "+ new",
        TreeChange::Changed => "● changed",
        TreeChange::Gone => "✕ deleted",
    }
}

/// The legend: one short text for each sign that this panel has.
pub fn legend(panel: &TreePanel) -> Vec<&'static str> {
    let has = |shape| panel.nodes.iter().any(|node| node.shape == shape);
    let watch = |fired| panel.watches.iter().any(|watch| watch.news.is_some() == fired);
    let signs = [
        (has(TreeShape::Dashed), "dashed: ephemeral"),
        (has(TreeShape::Double), "double: container"),
        (has(TreeShape::Dotted), "dotted: TTL"),
        (panel.nodes.iter().any(|node| node.numbered), "cut corners: sequential"),
        (panel.nodes.iter().any(|node| node.ringed), "blue outline: highlighted path"),
        (watch(false), "arrow: watch"),
        (watch(true), "!: notification"),
        (panel.nodes.iter().any(|node| !node.differs.is_empty()), "≠: differs on another server"),
    ];
    signs.into_iter().filter(|(shown, _)| *shown).map(|(_, words)| words).collect()
}

fn differs(node: &TreeNode) -> String {
    format!("{DIFFERS} {}", node.differs)
}

/// A head is not cut below this width for the text beside it.
const HEAD_MIN: f64 = 64.0;

/// A text and its font.
#[derive(Clone, Copy)]
struct Text<'a> {
    text: &'a str,
    face: Face,
}

impl Text<'_> {
    /// Cuts the text to fit: a name in its middle, because its ends tell it from others.
    fn fit(&self, room: f64) -> String {
        match self.face {
            Face::Name => measure::fit_middle(self.text, room),
            Face::Role
            | Face::Caption
            | Face::Small
            | Face::Tag
            | Face::Headline
            | Face::Text
            | Face::Note => measure::fit(self.text, self.face, room),
        }
    }
}

/// Two texts, one below the other.
fn two(head: Text<'_>, second: &str, at: Rect) -> Vec<Line> {
    let room = at.width - 2.0 * INSET;
    let middle = at.height / 2.0;
    let second = measure::fit_parts(second, Face::Small, room);
    vec![
        line(&head.fit(room), Point::new(INSET, middle - 3.0), head.face),
        line(&second, Point::new(INSET, middle + 13.0), Face::Small),
    ]
}

/// When the text beside a head is shown.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Beside {
    /// If there is room behind the whole head.
    IfRoom,
    /// Always, unless the head could not be read any more.
    Always,
}

/// `Always` if the first word of the text explains the outline.
fn beside(node: &TreeNode) -> Beside {
    let says = node.differs.is_empty() && (node.numbered || node.shape != TreeShape::Solid);
    if says { Beside::Always } else { Beside::IfRoom }
}

/// Two texts side by side, the second with as many parts as fit.
fn one(head: Text<'_>, second: &str, face: Face, at: Rect, beside: Beside) -> Vec<Line> {
    let room = at.width - 2.0 * INSET;
    let baseline = at.height / 2.0 + 4.5;
    let (first, _) = second.split_once(" · ").unwrap_or((second, ""));
    let left = room - BETWEEN - measure::width(first, face);
    let shorter = beside == Beside::Always && HEAD_MIN <= left;
    let text = head.fit(if shorter { left } else { room });
    let taken = measure::width(&text, head.face) + BETWEEN;
    let whole = measure::width(first, face) <= room - taken || second.starts_with(DIFFERS);
    let second = if whole { second } else { "" };
    let second = measure::fit_parts(second, face, room - taken);
    let mut lines = vec![line(&text, Point::new(INSET, baseline), head.face)];
    let place = Point::new(INSET + taken, baseline);
    lines.extend((!second.is_empty()).then(|| line(&second, place, face)));
    lines
}

fn line(text: &str, at: Point, face: Face) -> Line {
    Line { text: text.to_owned(), at, face }
}
