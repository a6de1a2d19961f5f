//! Renders a tree below the stage. Outlines show a node's lifetime, rings the highlighted path, and
//! arrows the watches. Nothing is shown by colour alone.

use scene::geometry::Point;
use scene::{Scene, Tone, TreeChange, TreeNode, TreePanel, TreeShape};

use super::{TextStyle, Theme, escape, push, write_circle, write_text};
use crate::drawing::TreeOutline;
use crate::layout::{Anchor, TextLine};
use crate::measure::Face;
use crate::shapes::number;
use crate::tree::{Card, Corners, Tree, arrange_static, legend, notifications, outline, outlines};

const HEADER_HEIGHT: f64 = 52.0;
const FOOTER_HEIGHT: f64 = 28.0;
const INSET: f64 = 18.0;
/// The maximum height of a tree of two-line cards. A taller tree has one line for each node.
const CARDS_MAX: f64 = 480.0;

pub(super) struct TreePainter<'a> {
    panel: &'a TreePanel,
    tree: Tree,
    width: f64,
    at_us: u64,
    theme: &'a Theme,
}

impl<'a> TreePainter<'a> {
    pub(super) fn new(scene: &Scene, panel: &'a TreePanel, width: f64, theme: &'a Theme) -> Self {
        let tree = arrange_static(scene, panel, Point::new(width, CARDS_MAX));
        Self { panel, tree, width, at_us: scene.at_us, theme }
    }

    /// A tree that is too wide is drawn smaller.
    fn scale(&self) -> f64 {
        self.width / self.tree.width
    }

    pub(super) fn height(&self) -> f64 {
        HEADER_HEIGHT + self.tree.height * self.scale() + FOOTER_HEIGHT
    }

    pub(super) fn paint(&self, at: Point) -> String {
        let mut out = String::new();
        let small = |colour| TextStyle::new(Face::Small, Anchor::Start, colour);
        let title_style = TextStyle { weight: 600, ..small(self.theme.soft) };
        write_text(&mut out, at.offset(INSET, 22.0), title_style, &self.panel.title);
        let summary_style = TextStyle::new(Face::Role, Anchor::Start, self.theme.ink);
        write_text(&mut out, at.offset(INSET, 42.0), summary_style, &self.panel.summary);
        let scale = crate::shapes::decimal(self.scale(), 3);
        let (x, y) = (number(at.x), number(at.y + HEADER_HEIGHT));
        push(&mut out, format_args!("<g transform=\"translate({x} {y}) scale({scale})\">"));
        self.lines(&mut out);
        self.arrows(&mut out);
        for (node, card) in self.panel.nodes.iter().zip(&self.tree.nodes) {
            if let Some(card) = card {
                self.node(&mut out, node, card);
            }
        }
        for fold in &self.tree.folds {
            Self::texts(&mut out, &fold.card, |_| self.theme.soft);
        }
        for (watcher, card) in self.panel.watchers.iter().zip(&self.tree.watchers) {
            let style = self.outline(watcher.tone, self.theme.line, 1.4);
            let path = outline(&card.bounds, 0.0, Corners::Round);
            push(&mut out, format_args!("<path d=\"{path}\" {style}/>"));
            let name = if watcher.tone == Tone::Bad { self.theme.bad } else { self.theme.ink };
            let detail = self.theme.text(watcher.tone);
            Self::texts(&mut out, card, |face| if face == Face::Role { name } else { detail });
        }
        self.notifications(&mut out);
        push(&mut out, format_args!("</g>"));
        let footer = at.offset(INSET, self.height() - 11.0);
        let legend = legend(self.panel).join(" · ");
        let legend = crate::measure::fit_parts(&legend, Face::Small, self.width - 2.0 * INSET);
        write_text(&mut out, footer, small(self.theme.soft), &legend);
        out
    }

    fn lines(&self, out: &mut String) {
        let mut line = |path: &str, colour: &str, width: f64| {
            let width = number(width);
            let style = format!("fill=\"none\" stroke=\"{colour}\" stroke-width=\"{width}\"");
            push(out, format_args!("<path d=\"{path}\" {style}/>"));
        };
        for (_, path) in &self.tree.owners {
            line(path, self.theme.hair, 1.4);
        }
        for fold in &self.tree.folds {
            line(&fold.branch, self.theme.line, 1.4);
        }
        for (child, path) in &self.tree.branches {
            if self.panel.nodes[*child].highlighted {
                line(path, self.theme.soft, 2.6);
            } else {
                line(path, self.theme.line, 1.6);
            }
        }
    }

    fn arrows(&self, out: &mut String) {
        for (watch, arrow) in self.panel.watches.iter().zip(&self.tree.arrows) {
            let (colour, style) = if watch.notification.is_some() {
                (self.theme.warn, "stroke-width=\"2.8\"")
            } else {
                (self.theme.soft, "stroke-width=\"1.5\" stroke-dasharray=\"2 4\"")
            };
            let path = &arrow.path;
            let style = format!("fill=\"none\" stroke=\"{colour}\" {style}");
            push(out, format_args!("<path d=\"{path}\" {style}/>"));
            push(out, format_args!("<path d=\"{}\" fill=\"{colour}\"/>", arrow.arrowhead()));
        }
    }

    /// Draws the notifications in flight, above the cards.
    fn notifications(&self, out: &mut String) {
        for notification in notifications(self.panel, &self.tree) {
            let at = notification.position(self.at_us);
            let Theme { panel, warn, .. } = self.theme;
            let ring = format!("fill=\"{panel}\" stroke=\"{warn}\" stroke-width=\"2.4\"");
            write_circle(out, at, 9.0, &ring);
            let style = TextStyle::new(Face::Role, Anchor::Middle, self.theme.warn);
            write_text(out, at.offset(0.0, 4.5), TextStyle { weight: 700, ..style }, "!");
        }
    }

    fn outline(&self, tone: Tone, plain: &str, width: f64) -> String {
        let (colour, width) = match tone {
            Tone::Term(_) | Tone::Value(_) | Tone::Plain => (plain, width),
            Tone::Good | Tone::Warning | Tone::Bad => (self.theme.text(tone), 2.2),
        };
        let width = number(width);
        let fill = self.theme.panel;
        format!("fill=\"{fill}\" stroke=\"{colour}\" stroke-width=\"{width}\"")
    }

    fn node(&self, out: &mut String, node: &TreeNode, card: &Card) {
        push(out, format_args!("<g><title>{}</title>", escape(&node.path)));
        let dashes = match node.shape {
            TreeShape::Solid | TreeShape::Double => "",
            TreeShape::Dashed => " stroke-dasharray=\"5 4\"",
            TreeShape::Dotted => " stroke-dasharray=\"0.1 4\" stroke-linecap=\"round\"",
        };
        for (kind, path) in outlines(node, &card.bounds, self.tree.ring) {
            let plain = |width| {
                format!("fill=\"none\" stroke=\"{}\" stroke-width=\"{width}\"", self.theme.soft)
            };
            let style = match kind {
                TreeOutline::Ring => plain("1.8"),
                TreeOutline::Card => self.outline(node.tone, self.theme.soft, 1.4) + dashes,
                TreeOutline::Inner => plain("1"),
            };
            push(out, format_args!("<path d=\"{path}\" {style}/>"));
        }
        let is_deleted = node.change == TreeChange::Deleted;
        Self::texts(out, card, |face| match face {
            Face::Name if is_deleted => self.theme.faint,
            Face::Name | Face::Text => self.theme.ink,
            Face::Role | Face::Caption | Face::Small if node.differs.is_empty() => self.theme.soft,
            Face::Tag | Face::Role | Face::Caption | Face::Small | Face::Headline | Face::Note => {
                self.theme.warn
            }
        });
        if let Some(bar) = &card.gauge {
            let (x, y) = (number(card.bounds.x), number(card.bounds.y));
            push(out, format_args!("<g transform=\"translate({x} {y})\">"));
            super::node::gauge(out, bar, self.at_us, self.theme);
            push(out, format_args!("</g>"));
        }
        if let (true, Some(name)) = (is_deleted, card.lines.first()) {
            let start = Point::new(card.bounds.x + name.at.x, card.bounds.y + name.at.y - 4.0);
            let end = start.offset(crate::measure::width(&name.text, name.face), 0.0);
            let style = format!("stroke=\"{}\" stroke-width=\"1.4\"", self.theme.bad);
            super::write_line(out, start, end, &style);
        }
        push(out, format_args!("</g>"));
    }

    fn texts(out: &mut String, card: &Card, colour: impl Fn(Face) -> &'static str) {
        for TextLine { text, at, face } in &card.lines {
            let at = at.offset(card.bounds.x, card.bounds.y);
            write_text(out, at, TextStyle::new(*face, Anchor::Start, colour(*face)), text);
        }
    }
}
