//! Messages in flight. Requests are filled, replies hollow, and refusals red with a cross.

use scene::{Packet, PacketKind, Prominence, Scene};

use super::{
    TextStyle, Theme, escape, push, style, write_box, write_circle, write_cross, write_line,
    write_text,
};
use crate::layout::{Anchor, Counter, Layout, Marker, Pill, Traffic};
use crate::shapes::{self, FAINT_OPACITY, decimal};
use crate::spotlight::{RECEDED_OPACITY, message_halo};

pub(super) fn paint(out: &mut String, scene: &Scene, layout: &Layout, theme: &Theme) {
    let traffic = Traffic::from_scene(scene, layout);
    for (from, to) in traffic.pills().iter().filter_map(Pill::leader_line) {
        write_line(out, from, to, &style("none", theme.soft, 1.0, "none"));
    }
    for cross in traffic.crosses() {
        let path = shapes::cross_path(cross.at, cross.arm);
        let style = style("none", theme.bad, cross.stroke_width(), "none");
        push(out, format_args!("<path d=\"{path}\" {style} stroke-linecap=\"round\"/>"));
    }
    for marker in traffic.markers() {
        let (packet, mut marker) = (&scene.packets[marker.packet], *marker);
        match (scene.spotlight.of_packet(packet), message_halo(&traffic, marker.packet)) {
            (Prominence::Highlighted, Some(area)) => {
                super::spotlight::halo(out, (area, area.height), packet.tone, theme);
            }
            (Prominence::Receded, _) => marker.pose.opacity *= RECEDED_OPACITY,
            (Prominence::Highlighted | Prominence::Normal, _) => {}
        }
        dot(out, scene, &marker, packet, theme);
    }
    for label in traffic.pills() {
        let packet = &scene.packets[label.marker.packet];
        let colours = if scene.spotlight.of_packet(packet) == Prominence::Receded {
            (style(theme.paper, theme.line, 1.0, "none"), theme.soft)
        } else {
            colours(packet, theme)
        };
        pill(out, label, packet, colours, theme);
    }
    for counter in &layout.counters {
        write_box(out, counter.area, Counter::CORNER, &style(theme.panel, theme.soft, 1.2, "3 3"));
        let style = TextStyle::new(Counter::FACE, Anchor::Middle, theme.ink);
        write_text(out, counter.baseline(), style, &counter.text);
    }
}

/// The attributes of a dot or a pill, and the colour of text on it.
fn colours(packet: &Packet, theme: &Theme) -> (String, &'static str) {
    let colour = theme.stroke(packet.tone);
    match packet.kind {
        PacketKind::Request => {
            let ink = if colour == theme.soft { theme.panel } else { theme.text_on(packet.tone) };
            (style(colour, theme.ink, 1.0, "none"), ink)
        }
        PacketKind::Granted => (style(theme.panel, colour, 2.2, "none"), theme.ink),
        PacketKind::Refused => (style(theme.panel, theme.bad, 1.6, "none"), theme.bad),
    }
}

fn dot(out: &mut String, scene: &Scene, marker: &Marker, packet: &Packet, theme: &Theme) {
    let Marker { pose, radius, .. } = *marker;
    let heading = match [packet.from, packet.to].map(|id| scene.actor(id)) {
        [Some(from), Some(to)] if from.is_named() || to.is_named() => {
            format!("{} to {}:", from.shown_name(), to.shown_name())
        }
        _ => packet.id.clone(),
    };
    let title = escape(&format!("{heading} {}", packet.label));
    let opacity = pose.opacity * if packet.tag.is_empty() { FAINT_OPACITY } else { 1.0 };
    push(out, format_args!("<g opacity=\"{}\"><title>{title}</title>", decimal(opacity, 2)));
    if packet.delivery.is_moving() {
        let tail = style("none", theme.stroke(packet.tone), radius * 0.6, "none");
        let tail = tail + " stroke-linecap=\"round\" opacity=\"0.4\"";
        write_line(out, pose.tail, pose.point, &tail);
    } else {
        write_circle(out, pose.point, radius + 3.0, &style("none", theme.soft, 1.2, "3 3"));
    }
    write_circle(out, pose.point, radius, &colours(packet, theme).0);
    if packet.kind == PacketKind::Refused {
        write_cross(out, pose.point, radius * 0.42, theme.bad);
    }
    push(out, format_args!("</g>"));
}

fn pill(
    out: &mut String,
    pill: &Pill,
    packet: &Packet,
    colours: (String, &'static str),
    theme: &Theme,
) {
    push(out, format_args!("<g>"));
    if !packet.delivery.is_moving() {
        let ring = pill.area.inflated(3.0);
        write_box(out, ring, ring.height, &style("none", theme.soft, 1.2, "3 3"));
    }
    let (style, ink) = colours;
    write_box(out, pill.area, pill.area.height, &style);
    let font = TextStyle { size: pill.size(), ..TextStyle::new(Pill::FACE, Anchor::Middle, ink) };
    write_text(out, pill.baseline(), font, &pill.text);
    let arrow = shapes::points(&pill.arrow());
    push(out, format_args!("<polygon points=\"{arrow}\" fill=\"{ink}\"/></g>"));
}
