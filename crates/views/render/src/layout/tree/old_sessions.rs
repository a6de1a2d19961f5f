//! The old sessions of a tree. Each is drawn as the faded outline of its client, with the countdown
//! that tells how long its nodes stay.

use scene::geometry::Point;
use scene::{Prominence, Scene, Tone, TreeChange, TreePanel, TreeShape};

use super::frame::{ActorPosition, Frame};
use super::label_writer::LabelWriter;
use super::{TreeCard, TreeItem, TreeText};
use crate::layout::name::monogram;
use crate::layout::{Anchor, Emphasis, GaugeBar, LabelLine};
use crate::measure::{self, Face};

const NAME_SIZE: f64 = 16.0;

/// One card for each.
pub(super) fn lay_out(scene: &Scene, panel: &TreePanel, frame: &Frame) -> Vec<TreeCard> {
    let card = |(node, position): &(usize, ActorPosition)| {
        let node = &panel.nodes[*node];
        let client = scene.shown_name(position.id);
        let title = format!("old {}", panel.style.session_noun);
        let mut writer = LabelWriter::new(position.label, frame.label_anchor());
        writer.line(&title, Face::Role, Emphasis::Muted(Tone::Warning));
        match node.old_session.and_then(|session| session.gauge) {
            Some(gauge) => writer.countdown(gauge, 0),
            None if node.change == TreeChange::Deleted => {
                writer.line("ended", Face::Note, Emphasis::Muted(Tone::Warning));
            }
            None => {}
        }
        let label = writer.finish();

        // The texts of a card are relative to its centre.
        let by = Point::new(-position.centre.x, -position.centre.y);
        let text = |line: LabelLine| {
            TreeText::new(
                line.text,
                line.at.offset(by.x, by.y),
                line.anchor,
                line.face,
                Tone::Warning,
            )
        };
        let baseline = Point::new(0.0, NAME_SIZE * 0.33);
        let width = measure::width(client, Face::Role) * NAME_SIZE / Face::Role.size();
        let shown = if width <= position.card().width { client } else { monogram(client) };
        let name =
            TreeText::new(shown.to_owned(), baseline, Anchor::Middle, Face::Role, Tone::Plain);
        let mut texts = vec![TreeText { size: NAME_SIZE, ..name }];
        texts.extend(label.lines.into_iter().map(text));
        let moved = |bar: GaugeBar| GaugeBar {
            track: bar.track.moved(by),
            at: bar.at.offset(by.x, by.y),
            ..bar
        };
        TreeCard {
            item: TreeItem::OldSession { node: node.id },
            key: format!("old {}", node.path),
            path: String::new(),
            bounds: position.card(),
            texts,
            gauge: label.gauge.map(moved),
            shape: TreeShape::Dashed,
            change: TreeChange::None,
            tone: Tone::Plain,
            owner_tone: scene.client_tone(position.id),
            prominence: Prominence::Receded,
            tooltip: format!("An {title} of {client}. {} stays until it ends", node.path),
        }
    };
    frame.old_sessions.iter().map(card).collect()
}
