//! Renders the messages in flight, and the counts of those that are not drawn.

use scene::{Packet, Prominence, Scene};

use super::{TextStyle, Theme, escape, push, style, write_box, write_pieces, write_text};
use crate::cast::{self, Trails};
use crate::layout::{Anchor, Counter, Layout, Traffic};
use crate::spotlight::message_halo;

pub(super) fn paint(out: &mut String, scene: &Scene, layout: &Layout, theme: &Theme) {
    let traffic = Traffic::from_scene(scene, layout);
    write_pieces(out, cast::crosses_and_pointers(&traffic), theme);
    for marker in traffic.markers() {
        let packet = &scene.packets[marker.packet];
        if scene.spotlight.of_packet(packet) == Prominence::Highlighted
            && let Some(area) = message_halo(&traffic, marker.packet)
        {
            super::spotlight::halo(out, (area, area.height), packet.tone, theme);
        }
        push(out, format_args!("<g><title>{}</title>", escape(&title(scene, packet))));
        write_pieces(out, cast::dot(scene, layout, marker, Trails::Short), theme);
        push(out, format_args!("</g>"));
    }
    for pill in traffic.pills() {
        write_pieces(out, cast::pill(scene, layout, pill), theme);
    }
    for counter in &layout.counters {
        write_box(out, counter.area, Counter::CORNER, &style(theme.panel, theme.soft, 1.2, "3 3"));
        let style = TextStyle::new(Counter::FACE, Anchor::Middle, theme.ink);
        write_text(out, counter.baseline(), style, &counter.text);
    }
}

fn title(scene: &Scene, packet: &Packet) -> String {
    match [packet.from, packet.to].map(|id| scene.actor(id)) {
        [Some(from), Some(to)] if from.is_named() || to.is_named() => {
            format!("{} to {}: {}", from.shown_name(), to.shown_name(), packet.label)
        }
        _ => format!("{} {}", packet.id, packet.label),
    }
}
