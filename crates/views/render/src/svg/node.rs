//! Renders a node with its timer and its gauges.

use scene::geometry::Rect;
use scene::{Actor, Prominence, Scene, Tone};

use super::{
    TextStyle, Theme, escape, push, style, write_box, write_circle, write_pieces, write_text,
};
use crate::cast::{self, Colour, NodeDrawing};
use crate::layout::{GaugeBar, Layout, Placement};
use crate::measure::Face;
use crate::shapes;

/// Describes a node: its name, role, mark, value, headline and alert.
pub(super) fn title(actor: &Actor) -> String {
    let mut parts =
        [actor.shown_name(), &actor.role, &actor.mark, &actor.value, &actor.headline, &actor.alert]
            .to_vec();
    parts.retain(|part| !part.is_empty());
    // A client's headline can be its role.
    parts.dedup();
    parts.join(" ")
}

pub(super) fn paint(
    out: &mut String,
    scene: &Scene,
    layout: &Layout,
    placement: &Placement,
    theme: &Theme,
) {
    let Some(actor) = scene.actor(placement.id) else { return };
    push(out, format_args!("<g><title>{}</title>", escape(&title(actor))));
    let drawing = NodeDrawing::new(scene, layout, actor, placement);
    write_pieces(out, drawing.ground, theme);
    if let Some(armed) = layout.timer(actor) {
        let remaining = shapes::remaining(armed, scene.at_us);
        let is_receded = scene.spotlight.of_actor(actor.id) == Prominence::Receded;
        let colour = if is_receded { Colour::Line } else { cast::timer_colour(remaining) };
        timer(out, placement, remaining, theme.colour(colour), theme);
    }
    write_pieces(out, drawing.body.into_iter().chain(drawing.words), theme);
    for entry in &placement.label.bars {
        bar(out, [entry.track, entry.filled(scene.at_us)], entry.gauge.tone, theme);
    }
    if let Some(bar) = &placement.label.gauge {
        gauge(out, bar, scene.at_us, theme);
    }
    push(out, format_args!("</g>"));
}

fn timer(out: &mut String, node: &Placement, remaining: f64, colour: &str, theme: &Theme) {
    let (radius, width) = (shapes::arc_radius(node.radius), shapes::arc_width(node.radius));
    write_circle(out, node.centre, radius, &style("none", theme.shade, width, "none"));
    let path = shapes::arc_path(node.centre, radius, remaining);
    if !path.is_empty() {
        let style = style("none", colour, width, "none");
        push(out, format_args!("<path d=\"{path}\" {style} stroke-linecap=\"round\"/>"));
    }
}

fn bar(out: &mut String, [track, filled]: [Rect; 2], tone: Tone, theme: &Theme) {
    write_box(out, track, 4.0, &format!("fill=\"{}\"", theme.line));
    write_box(out, filled, 4.0, &format!("fill=\"{}\"", theme.stroke(tone)));
}

pub(super) fn gauge(out: &mut String, gauge_bar: &GaugeBar, at_us: u64, theme: &Theme) {
    bar(out, [gauge_bar.track, gauge_bar.filled(at_us)], gauge_bar.gauge.tone, theme);
    let font = TextStyle::new(Face::Note, gauge_bar.anchor, theme.soft);
    let font = TextStyle { size: gauge_bar.size, ..font };
    if gauge_bar.has_reading {
        write_text(out, gauge_bar.at, font, &gauge_bar.reading(at_us));
    }
}
