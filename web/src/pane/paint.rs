//! Paints what moves on a stage in every frame: messages, their halos, timers and gauges.

use render::cast::Trails;
use render::layout::tree::TreeLayout;
use render::shapes;
use scene::{Delivery, Subject};
use view_model::Selection;

use super::Pane;
use super::data::Motion;
use super::stage::{bar_id, card_gauge_ids, gauge_ids, timer_arc_id};
use super::surface::Surface;
use crate::ports::canvas::CanvasFrame;
use crate::ports::gauges;
use crate::ui::spotlight::Layer;

pub(crate) fn paint_messages(pane: &mut Pane, at_us: u64, motion: Motion) {
    let (layout, scene) = (&*pane.data.layout, &pane.data.frame.scene);
    let Surface { canvas, traffic, .. } = &mut pane.surface;
    traffic.update(scene, layout, |packet| match motion {
        // A lost message disappears halfway.
        Motion::Reduced if packet.delivery == Delivery::Lost => {
            packet.sent_us.midpoint(packet.due_us)
        }
        Motion::Reduced if packet.delivery.is_moving() => packet.due_us,
        Motion::Reduced | Motion::Smooth => at_us,
    });
    let selected = match &pane.selection {
        Some(Selection::Packet(id)) => scene.packets.iter().position(|it| it.id == *id),
        Some(Selection::Actor(_) | Selection::Link(..)) | None => None,
    };
    if let Some(canvas) = canvas {
        let trails = if motion == Motion::Reduced { Trails::Whole } else { Trails::Short };
        canvas.paint(&CanvasFrame { layout, scene, traffic, selected, trails });
    }
}

pub(crate) fn paint_message_halos(Pane { slot, data, surface, .. }: &Pane) {
    let scene = &data.frame.scene;
    for (subject, id) in Layer::Stage.halos(*slot, scene) {
        let is_subject =
            |it: &scene::Packet| matches!(subject, Subject::Packet(id) if *id == it.id);
        let index = scene.packets.iter().position(is_subject);
        let halo = index.and_then(|it| render::spotlight::message_halo(&surface.traffic, it));
        gauges::area(&id, halo.unwrap_or_default());
    }
}

/// Paints the timer arcs and the bars.
pub(crate) fn paint_gauges(Pane { slot, data, .. }: &Pane, at_us: u64) {
    for actor in &data.frame.scene.actors {
        if let Some(timer) = data.layout.timer(actor) {
            gauges::arc(&timer_arc_id(*slot, actor.id), shapes::remaining(timer, at_us));
        }
    }
    let nodes = data.layout.placements.iter();
    for node in nodes.clone() {
        for (index, bar) in node.label.bars.iter().enumerate() {
            gauges::width(&bar_id(*slot, node.id, index), bar.filled(at_us).width);
        }
    }
    let node_bars =
        nodes.filter_map(|it| Some((it.label.gauge.as_ref()?, gauge_ids(*slot, it.id))));
    let cards = data.layout.tree.iter().flat_map(TreeLayout::all_cards);
    let card_bars = cards.filter_map(|it| Some((it.gauge.as_ref()?, card_gauge_ids(*slot, it))));
    for (bar, [fill_id, text_id]) in node_bars.chain(card_bars) {
        gauges::width(&fill_id, bar.filled(at_us).width);
        gauges::text(&text_id, &bar.reading(at_us));
    }
}
