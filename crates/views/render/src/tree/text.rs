//! The text on the cards of a tree, truncated to fit, and the legend.

use scene::geometry::{Point, Rect};
use scene::{Gauge, Scene, TreeChange, TreeNode, TreePanel, TreeShape, TreeWatcher};

use super::{Card, Density};
use crate::layout::{GaugeBar, TextLine};
use crate::measure::{self, Face};

/// The padding between a card's edge and its text.
const INSET: f64 = 11.0;
/// The symbol that marks a difference from another server's tree.
const DIFFERS: char = '≠';
/// The gap between two texts on one line.
const GAP: f64 = 9.0;

/// The width of a gauge with its remaining time, on a two-line card and on a one-line card.
const GAUGE: f64 = 124.0;
const GAUGE_SHORT: f64 = 66.0;
/// A shorter line has no space for a badge beside a name and a gauge.
const BADGE_AND_GAUGE_MIN: f64 = 230.0;

/// The card of a node: its name, badge, gauge and description.
pub(super) fn node_card(node: &TreeNode, bounds: Rect, density: Density) -> Card {
    let tag = tag(node.change);
    let name = Text { text: &node.name, face: Face::Name };
    let detail = if node.differs.is_empty() { node.description.clone() } else { differs(node) };
    let mut lines = Vec::new();
    let gauge = match density {
        Density::Wide | Density::Cards | Density::Close => {
            let [mut upper, mut lower] = FreeSpace::double_line(bounds);
            let badge = upper.end_with(&node.badge, Face::Text);
            let gauge = node.gauge.map(|gauge| lower.end_with_gauge(gauge, GAUGE));
            let tag =
                if gauge.is_some() { &mut upper } else { &mut lower }.end_with(tag, Face::Tag);
            lines
                .extend(stacked(name, &detail, [upper, lower]).into_iter().chain(badge).chain(tag));
            gauge
        }
        Density::Lines => {
            let mut space = FreeSpace::single_line(bounds);
            let is_crowded = node.gauge.is_some() && space.width < BADGE_AND_GAUGE_MIN;
            let badge = space.end_with(if is_crowded { "" } else { &node.badge }, Face::Text);
            let gauge = node.gauge.map(|gauge| space.end_with_gauge(gauge, GAUGE_SHORT));
            lines.extend(if tag.is_empty() {
                side_by_side(name, &detail, Face::Small, space, policy(node))
            } else {
                // A new badge already shows the change, so the name is not truncated for the tag.
                let show =
                    if node.badge.is_empty() { ShowDetail::Always } else { ShowDetail::IfSpace };
                side_by_side(name, tag, Face::Tag, space, show)
            });
            lines.extend(badge);
            gauge
        }
    };
    Card { bounds, lines, gauge }
}

/// The unused part of a line of a card, starting at the left inset.
#[derive(Clone, Copy)]
struct FreeSpace {
    width: f64,
    baseline: f64,
}

impl FreeSpace {
    fn single_line(card: Rect) -> Self {
        Self { width: card.width - 2.0 * INSET, baseline: card.height / 2.0 + 4.5 }
    }

    fn double_line(card: Rect) -> [Self; 2] {
        [-3.0, 13.0]
            .map(|down| Self { baseline: card.height / 2.0 + down, ..Self::single_line(card) })
    }

    fn start(self) -> Point {
        Point::new(INSET, self.baseline)
    }

    /// Reserves this width at the right end, and returns the start of the reserved part.
    fn take(&mut self, width: f64) -> Point {
        let start = self.start().offset(self.width - width, 0.0);
        self.width -= width + GAP;
        start
    }

    fn end_with(&mut self, text: &str, face: Face) -> Option<TextLine> {
        (!text.is_empty()).then(|| line(text, self.take(measure::width(text, face)), face))
    }

    fn end_with_gauge(&mut self, gauge: Gauge, width: f64) -> GaugeBar {
        let start = self.take(width);
        GaugeBar::inline(gauge, Rect::new(start.x, start.y - 8.0, width, 8.0))
    }
}

/// The text of a watcher: its name and state, then its description.
pub(super) fn watcher_lines(
    scene: &Scene,
    watcher: &TreeWatcher,
    bounds: Rect,
    density: Density,
) -> Vec<TextLine> {
    let title = format!("{} {}", scene.actor_name(watcher.actor), watcher.state);
    let fits = measure::width(&title, Face::Role) <= bounds.width - 2.0 * INSET;
    let title = Text { text: title.trim(), face: if fits { Face::Role } else { Face::Small } };
    match density {
        Density::Wide | Density::Cards | Density::Close => {
            stacked(title, &watcher.description, FreeSpace::double_line(bounds))
        }
        Density::Lines => {
            let space = FreeSpace::single_line(bounds);
            side_by_side(title, &watcher.description, Face::Small, space, ShowDetail::IfSpace)
        }
    }
}

/// `… 140 more`.
pub(super) fn fold_lines(count: u32, bounds: Rect) -> Vec<TextLine> {
    let at = Point::new(INSET, bounds.height / 2.0 + 4.0);
    vec![line(&format!("… {count} more"), at, Face::Small)]
}

/// The label for a node's change in the last event.
pub fn tag(change: TreeChange) -> &'static str {
    match change {
        TreeChange::None => "",
        TreeChange::New => "+ new",
        TreeChange::Changed => "● changed",
        TreeChange::Deleted => "✕ deleted",
    }
}

/// The legend: one short text for each symbol that this panel uses.
pub fn legend(panel: &TreePanel) -> Vec<String> {
    let style = panel.style;
    let any = |has: &dyn Fn(&TreeNode) -> bool| panel.nodes.iter().any(has);
    let watch = |fired| panel.watches.iter().any(|watch| watch.notification.is_some() == fired);
    let outlines = style.shapes.iter().map(|(shape, meaning)| {
        let symbol = match shape {
            TreeShape::Solid => "solid",
            TreeShape::Dashed => "dashed",
            TreeShape::Double => "double",
            TreeShape::Dotted => "dotted",
        };
        (any(&|node| node.shape == *shape), symbol, *meaning)
    });
    let elsewhere = format!("differs on another {}", style.server_noun);
    let symbols = [
        (any(&|node| node.sequential), "cut corners", style.sequential),
        (any(&|node| node.gauge.is_some()), "bar", style.gauge),
        (any(&|node| node.highlighted), "blue outline", style.highlighted),
        (watch(false), "arrow", "watch"),
        (watch(true), "!", style.notification),
        (any(&|node| !node.differs.is_empty()), "≠", elsewhere.as_str()),
    ];
    let shown = outlines.chain(symbols).filter(|(is_shown, ..)| *is_shown);
    shown.map(|(_, symbol, meaning)| format!("{symbol}: {meaning}")).collect()
}

fn differs(node: &TreeNode) -> String {
    format!("{DIFFERS} {}", node.differs)
}

/// A title is not truncated below this width to fit the detail beside it.
const TITLE_WIDTH_MIN: f64 = 64.0;

/// A text and its font.
#[derive(Clone, Copy)]
struct Text<'a> {
    text: &'a str,
    face: Face,
}

impl Text<'_> {
    /// Truncates the text to fit. A name loses its middle, because its ends distinguish it.
    fn fit(&self, max_width: f64) -> String {
        if self.face == Face::Name {
            measure::fit_middle(self.text, max_width)
        } else {
            measure::fit(self.text, self.face, max_width)
        }
    }
}

/// Two texts, one below the other.
fn stacked(title: Text<'_>, detail: &str, [upper, lower]: [FreeSpace; 2]) -> Vec<TextLine> {
    let detail = measure::fit_parts(detail, Face::Small, lower.width);
    vec![
        line(&title.fit(upper.width), upper.start(), title.face),
        line(&detail, lower.start(), Face::Small),
    ]
}

/// When the detail beside a title is shown.
#[derive(Clone, Copy, PartialEq, Eq)]
enum ShowDetail {
    /// Only if it fits after the full title.
    IfSpace,
    /// Always, unless the title would become unreadable.
    Always,
}

/// `Always` if the first word of the detail explains the outline, and no gauge does.
fn policy(node: &TreeNode) -> ShowDetail {
    let is_marked = node.sequential || node.shape != TreeShape::Solid;
    if is_marked && node.differs.is_empty() && node.gauge.is_none() {
        ShowDetail::Always
    } else {
        ShowDetail::IfSpace
    }
}

/// Two texts side by side, the second with as many parts as fit.
fn side_by_side(
    title: Text<'_>,
    detail: &str,
    face: Face,
    space: FreeSpace,
    policy: ShowDetail,
) -> Vec<TextLine> {
    let max_width = space.width;
    let (first, _) = detail.split_once(" · ").unwrap_or((detail, ""));
    let left = max_width - GAP - measure::width(first, face);
    let shorter = policy == ShowDetail::Always && TITLE_WIDTH_MIN <= left;
    let text = title.fit(if shorter { left } else { max_width });
    let title_width = measure::width(&text, title.face) + GAP;
    let fits =
        measure::width(first, face) <= max_width - title_width || detail.starts_with(DIFFERS);
    let detail = if fits { detail } else { "" };
    let detail = measure::fit_parts(detail, face, max_width - title_width);
    let mut lines = vec![line(&text, space.start(), title.face)];
    let at = space.start().offset(title_width, 0.0);
    lines.extend((!detail.is_empty()).then(|| line(&detail, at, face)));
    lines
}

fn line(text: &str, at: Point, face: Face) -> TextLine {
    TextLine { text: text.to_owned(), at, face }
}
