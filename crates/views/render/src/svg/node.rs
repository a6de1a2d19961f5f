//! Renders a node: its frame, its body with its timer, and its label.

use scene::geometry::{Point, Rect};
use scene::{Actor, Lifecycle, Prominence, Scene, Shape, Tone};

use super::{
    TextStyle, Theme, escape, push, style, write_box, write_circle, write_line, write_text,
};
use crate::layout::{Anchor, Body, Emphasis, GaugeBar, Label, LabelLine, Layout, Placement};
use crate::measure::Face;
use crate::shapes::{self, Outline};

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
    let prominence = scene.spotlight.of_actor(actor.id);
    if let Some(tone) = scene.halo_of(actor) {
        super::spotlight::halo(out, crate::spotlight::node_halo(layout, placement), tone, theme);
    }
    let theme = &theme.at(prominence);
    if let Some(style) = frame_style(actor, placement, theme).filter(|_| scene.has_tiers()) {
        write_box(out, placement.frame, 10.0, &style);
    }
    if let Body::Node { radius } = placement.body {
        if let Some(armed) = layout.timer(actor) {
            let arc = if prominence == Prominence::Receded { theme.line } else { theme.soft };
            timer(
                out,
                placement.centre,
                radius,
                shapes::remaining(armed, scene.at_us),
                &Theme { soft: arc, ..*theme },
            );
        }
        body(out, scene, actor, placement, radius, theme);
    }
    if actor.lifecycle == Lifecycle::Paused {
        paused(out, placement.badge(), theme);
    }
    label(out, &placement.label, scene.at_us, theme);
    push(out, format_args!("</g>"));
}

/// The attributes of the frame of a node in a tier; `None` if it is not drawn.
fn frame_style(actor: &Actor, placement: &Placement, theme: &Theme) -> Option<String> {
    Some(match placement.body {
        _ if !actor.alert.is_empty() => {
            style(theme.bad, theme.bad, 2.5, "none") + " fill-opacity=\"0.1\""
        }
        _ if actor.lifecycle == Lifecycle::Paused => style(theme.shade, theme.soft, 1.5, "9 3"),
        _ if !placement.is_framed => return None,
        _ if actor.lifecycle.is_down() => style(theme.paper, theme.edge, 1.5, "4 4"),
        Body::Card(_) => {
            style(theme.panel, theme.ink, if actor.is_leader { 2.5 } else { 1.2 }, "none")
        }
        Body::Node { .. } => style(theme.panel, theme.line, 1.2, "none"),
    })
}

fn body(
    out: &mut String,
    scene: &Scene,
    actor: &Actor,
    placement: &Placement,
    radius: f64,
    theme: &Theme,
) {
    let tone = match actor.shape {
        Shape::Spiked => Tone::Bad,
        Shape::Card | Shape::Box => scene.client_tone(actor.id).unwrap_or_default(),
        Shape::Circle | Shape::Hexagon | Shape::Diamond => actor.tone,
    };
    let width = if actor.shape == Shape::Hexagon { 3.0 } else { 1.6 };
    let (attrs, ink) = match actor.lifecycle {
        Lifecycle::Up => (style(theme.fill(tone), theme.ink, width, "none"), theme.text_on(tone)),
        Lifecycle::Paused => {
            (style(theme.fill(tone), theme.ink, width, "9 3"), theme.text_on(tone))
        }
        Lifecycle::Crashed | Lifecycle::Wiped => {
            (style(theme.paper, theme.edge, 1.6, "4 4"), theme.faint)
        }
    };
    match shapes::outline(actor.shape, placement.centre, radius) {
        Outline::Circle => write_circle(out, placement.centre, radius, &attrs),
        Outline::Box(area) => write_box(out, area, 7.0, &attrs),
        Outline::Polygon(points) => {
            let attrs = format!("{attrs} stroke-linejoin=\"round\"");
            push(out, format_args!("<polygon points=\"{points}\" {attrs}/>"));
        }
    }
    let Some(inscription) = placement.inscription(actor) else { return };
    let mut write = |(text, (at, size)), weight| {
        let font = TextStyle { size, weight, mono: false, anchor: Anchor::Middle, colour: ink };
        write_text(out, at, font, text);
    };
    write(inscription.main, 700);
    if let Some(mark) = inscription.mark {
        write(mark, 500);
    }
}

fn timer(out: &mut String, centre: Point, radius: f64, remaining: f64, theme: &Theme) {
    let (arc_radius, width) = (shapes::arc_radius(radius), shapes::arc_width(radius));
    write_circle(out, centre, arc_radius, &style("none", theme.shade, width, "none"));
    let path = shapes::arc_path(centre, arc_radius, remaining);
    if !path.is_empty() {
        let attrs = style("none", theme.soft, width, "none");
        push(out, format_args!("<path d=\"{path}\" {attrs}/>"));
    }
}

/// Two bars in a circle, as on a pause button.
fn paused(out: &mut String, (at, radius): (Point, f64), theme: &Theme) {
    write_circle(out, at, radius, &style(theme.ink, theme.paper, 2.0, "none"));
    let bar = style("none", theme.paper, radius * 0.3, "none");
    for side in [-0.28, 0.28] {
        let x = side * radius;
        write_line(out, at.offset(x, -radius * 0.5), at.offset(x, radius * 0.5), &bar);
    }
}

fn label(out: &mut String, label: &Label, at_us: u64, theme: &Theme) {
    label.lines.iter().for_each(|it| line(out, it, theme));
    for pip in &label.pips {
        let fill = if pip.is_filled { theme.good } else { theme.panel };
        write_circle(out, pip.centre, pip.radius, &style(fill, theme.good, 1.4, "none"));
    }
    for entry in &label.bars {
        bar(out, [entry.track, entry.filled(at_us)], entry.gauge.tone, theme);
    }
    if let Some(bar) = &label.gauge {
        gauge(out, bar, at_us, theme);
    }
}

fn line(out: &mut String, line: &LabelLine, theme: &Theme) {
    let filled = |tone| {
        let edge = if theme.fill(tone) == theme.panel { theme.ink } else { theme.fill(tone) };
        (Some((theme.fill(tone), edge)), theme.text_on(tone))
    };
    let (chip, colour) = match line.emphasis {
        Emphasis::Normal => (None, theme.ink),
        Emphasis::Muted(tone) => (None, theme.text(tone)),
        Emphasis::Outlined(tone) => (Some((theme.panel, theme.stroke(tone))), theme.ink),
        Emphasis::Filled(tone) => filled(tone),
        Emphasis::Leader => (Some((theme.ink, theme.ink)), theme.paper),
        Emphasis::Alert => filled(Tone::Bad),
    };
    if let Some((fill, edge)) = chip {
        write_box(out, line.area, 5.0, &style(fill, edge, 1.2, "none"));
    }
    let font = TextStyle { size: line.size, ..TextStyle::new(line.face, line.anchor, colour) };
    write_text(out, line.at, font, &line.text);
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
