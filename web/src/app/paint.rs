//! Paints the parts that move in every frame, without the virtual DOM.

use render::layout::Traffic;
use render::shapes;
use render::svg::Theme;
use run_format::Arrangement;
use scene::{Delivery, Point, Subject};
use view_model::Selection;
use yew::{Callback, NodeRef};

use crate::features::timeline::{CLOCK_ID, PLAYHEAD_ID, Scale};
use crate::pane::Pane;
use crate::pane::data::Size;
use crate::pane::stage::{bar_id, card_gauge_ids, gauge_ids, timer_arc_id};
use crate::ports::canvas::{Canvas, CanvasFrame};
use crate::ports::gauges;
use crate::ports::size::SizeObserver;
use crate::session::player::Motion;
use crate::ui::spotlight::Layer;
use crate::ui::widgets::seconds;
use crate::workspace::Workspace;

/// An element whose size is observed.
pub(crate) struct MeasuredElement {
    pub(crate) size: Size,
    pub(crate) node: NodeRef,
    observer: Option<SizeObserver>,
}

impl MeasuredElement {
    /// An element that is yet to be rendered, with an estimate of its size.
    pub(crate) fn new(size: Size) -> Self {
        Self { size, node: NodeRef::default(), observer: None }
    }

    /// Starts to report the size, once the element is rendered.
    pub(crate) fn observe(&mut self, on_resize: impl FnOnce() -> Callback<Size>) {
        if self.observer.is_none() {
            self.observer =
                self.node.cast().map(|element| SizeObserver::new(&element, on_resize()));
        }
    }

    /// Records a new size, and returns whether it did. A hidden element keeps its last size.
    pub(crate) fn resize(&mut self, size: Size) -> bool {
        let is_visible = 1.0 < size.0 && 1.0 < size.1;
        if is_visible {
            self.size = size;
        }
        is_visible
    }
}

/// The DOM elements of a pane.
pub(crate) struct Surface {
    pub(crate) stage: MeasuredElement,
    pub(crate) table: MeasuredElement,
    pub(crate) canvas_node: NodeRef,
    pub(crate) canvas: Option<Canvas>,
    /// The positions of the messages as they were last painted.
    pub(crate) traffic: Traffic,
}

impl Surface {
    pub(crate) fn new(stage: Size, table: Size) -> Self {
        let (canvas_node, canvas, traffic) = Default::default();
        Self {
            stage: MeasuredElement::new(stage),
            table: MeasuredElement::new(table),
            canvas_node,
            canvas,
            traffic,
        }
    }

    /// Gets the drawing context, once the canvas is rendered.
    pub(crate) fn attach_canvas(&mut self) {
        if self.canvas.is_none() {
            self.canvas = self.canvas_node.cast().and_then(Canvas::new);
        }
    }
}

/// Paints the messages and the sequence diagrams of all panes.
///
/// Drawing text on a canvas makes the browser apply all pending changes of style. So during
/// playback this comes before every change to the document.
pub(super) fn paint_canvases(workspace: &mut Workspace, theme: &Theme) {
    let (motion, arrangement) = (workspace.session.player.motion, workspace.arrangement());
    for pane in workspace.session.runs.iter_mut() {
        let at_us = pane.position().at_us;
        pane.data.motion = motion;
        if arrangement != Arrangement::Sequence {
            paint_messages(pane, at_us, motion);
        }
        if arrangement != Arrangement::Cluster {
            pane.sync_diagram();
            pane.diagram.paint(at_us, theme);
        }
    }
}

/// Updates the timers and halos of all panes, the clock and the playhead.
pub(super) fn paint_elements(workspace: &Workspace, timeline_width: f64) {
    let arrangement = workspace.arrangement();
    for pane in workspace.session.runs.in_order() {
        if arrangement != Arrangement::Sequence {
            paint_message_halos(pane);
            paint_gauges(pane, pane.position().at_us);
        }
        if arrangement != Arrangement::Cluster {
            for (subject, id) in Layer::Sequence.halos(pane.slot, &pane.data.frame.scene) {
                let found = pane.diagram.drawing.subject_areas.iter().find(|(it, _)| it == subject);
                gauges::area(&id, found.map(|(_, area)| *area).unwrap_or_default());
            }
        }
    }
    let pane = workspace.pane();
    let at_us = pane.position().at_us;
    let scale = Scale::new(pane.data.timeline.tip_us, &pane.data.pause_points_us);
    gauges::text(CLOCK_ID, &seconds(at_us));
    gauges::translate(PLAYHEAD_ID, Point::new(scale.fraction(at_us) * timeline_width, 0.0));
}

pub(super) fn paint_messages(pane: &mut Pane, at_us: u64, motion: Motion) {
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
        let has_trails = motion == Motion::Reduced;
        canvas.paint(&CanvasFrame {
            layout,
            packets: &scene.packets,
            spotlight: &scene.spotlight,
            traffic,
            selected,
            has_trails,
        });
    }
}

fn paint_message_halos(Pane { slot, data, surface, .. }: &Pane) {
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
fn paint_gauges(Pane { slot, data, .. }: &Pane, at_us: u64) {
    for actor in &data.frame.scene.actors {
        for (index, dial) in data.layout.timers(actor).iter().enumerate() {
            gauges::arc(&timer_arc_id(*slot, actor.id, index), shapes::remaining(dial, at_us));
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
    let cards = data.layout.tree.iter().flat_map(|tree| &tree.cards);
    let card_bars = cards.filter_map(|it| Some((it.gauge.as_ref()?, card_gauge_ids(*slot, it))));
    for (bar, [fill_id, text_id]) in node_bars.chain(card_bars) {
        gauges::width(&fill_id, bar.filled(at_us).width);
        gauges::text(&text_id, &bar.gauge.reading(at_us));
    }
}
