//! One run as the page shows it. In a comparison two of them stand beside each other.

use std::rc::Rc;

use scene::layout::Traffic;
use scene::{Window, shapes};
use view_model::{Narration, Selection};
use yew::html::Scope;
use yew::{Callback, NodeRef};

use super::diagram::DiagramPane;
use super::point::Pointer;
use super::recall::Recall;
use super::run::Run;
use super::shown::{Shown, Size};
use super::trees::Trees;
use super::{App, Msg, Part};
use crate::intent::Intent;
use crate::look::ByAddress;
use crate::panels::{card_gauge_ids, sign_id};
use crate::ports::canvas::Canvas;
use crate::ports::gauges;
use crate::ports::size::SizeWatch;
use crate::sequence_view::Choice;
use crate::stage::{Picture, Pointed, Slot, bar_id, dial_id, gauge_ids};

/// A shown run, with all that the page keeps of it.
pub(super) struct Pane {
    /// Where it stands.
    pub(super) slot: Slot,
    pub(super) run: Run,
    /// Is it the second run of a link, and not yet at its shared moment?
    pub(super) seeks_moment: bool,
    pub(super) shown: Shown,
    pub(super) selection: Option<Selection>,
    pub(super) trees: Trees,
    pub(super) diagram: DiagramPane,
    /// The options of the diagram's filter.
    pub(super) choices: Rc<[Choice]>,
    /// Why its cluster is stalled, if it is.
    pub(super) diagnosis: Option<String>,
    pub(super) window: Window,
    pub(super) pointer: Pointer,
    /// The messages as they were last painted.
    pub(super) traffic: Traffic,
    /// The step of the violation whose notice the user has dismissed.
    pub(super) violation_read: Option<u64>,
    /// What happened since the run last stood still.
    pub(super) recall: Recall,
    pub(super) stage: Measured,
    /// The room of its key table or tree.
    pub(super) table: Measured,
    pub(super) canvas_node: NodeRef,
    pub(super) canvas: Option<Canvas>,
    /// Called with what the user asks for on this stage.
    pub(super) intent: Callback<Intent>,
    pub(super) pointed: Callback<Pointed>,
}

/// An element whose size is watched.
pub(super) struct Measured {
    pub(super) size: Size,
    pub(super) node: NodeRef,
    watch: Option<SizeWatch>,
}

impl Measured {
    /// An element that is still to be rendered, and the size that is assumed until then.
    pub(super) fn new(size: Size) -> Self {
        Self { size, node: NodeRef::default(), watch: None }
    }

    /// Starts to report its size, once it is rendered.
    pub(super) fn watch(&mut self, part: Part, link: &Scope<App>) {
        if self.watch.is_none() {
            let sized = link.callback(move |size| Msg::Sized(part, size));
            self.watch = self.node.cast().map(|element| SizeWatch::new(&element, sized));
        }
    }
}

/// How messages are drawn.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Motion {
    /// They travel.
    Smooth,
    /// With reduced motion they stand at their destination, with a line from their sender.
    Still,
}

impl Pane {
    /// Shows a run on a stage of this size.
    pub(super) fn new(
        slot: Slot,
        mut run: Run,
        trees: Trees,
        room: Size,
        link: &Scope<App>,
    ) -> Self {
        let look = trees.look(None, room);
        Self {
            slot,
            shown: Shown::new(&mut run.lab, room, &look),
            diagram: DiagramPane::new(&run.saved, room),
            choices: Rc::default(),
            diagnosis: None,
            run,
            seeks_moment: false,
            selection: None,
            trees,
            window: Window::default(),
            pointer: Pointer::default(),
            traffic: Traffic::default(),
            violation_read: None,
            recall: Recall::default(),
            stage: Measured::new(room),
            table: Measured::new(room),
            canvas_node: NodeRef::default(),
            canvas: None,
            intent: link.callback(move |intent| Msg::OnStage(slot, intent)),
            pointed: link.callback(move |pointed| Msg::Pointed(slot, pointed)),
        }
    }

    /// Moves it to another stage, whose elements are still to come.
    pub(super) fn move_to(&mut self, slot: Slot, link: &Scope<App>) {
        if self.slot == slot {
            return;
        }
        self.slot = slot;
        self.diagram.unmount();
        (self.stage, self.table) = (Measured::new(self.stage.size), Measured::new(self.table.size));
        (self.canvas_node, self.canvas) = Default::default();
        self.intent = link.callback(move |intent| Msg::OnStage(slot, intent));
        self.pointed = link.callback(move |pointed| Msg::Pointed(slot, pointed));
    }

    /// Updates the frame that is shown. `kept` replaces its narration, if given.
    pub(super) fn redraw(&mut self, kept: Option<Narration>) {
        self.shown.redraw(&mut self.run.lab, self.window, self.stage.size, kept);
    }

    /// Updates its key table or tree.
    pub(super) fn refresh_table(&mut self) {
        let look = self.trees.look(self.window.tree_of, self.table.size);
        self.shown.refresh_table(&self.run.lab, &look);
    }

    /// Updates the data of the player and the drawer, which show only the selected run.
    pub(super) fn refresh_panels(&mut self) {
        self.shown.refresh_panels(&mut self.run.lab, self.selection.as_ref());
        self.shown.inbox = self.run.is_stopped().then(|| ByAddress::new(self.run.lab.inbox()));
    }

    /// Reads all faults that can be applied to the selected thing.
    pub(super) fn refresh_console(&mut self) {
        self.shown.console = ByAddress::new(self.run.lab.console(self.selection.as_ref()));
    }

    /// Has a step happened since the frame was drawn?
    pub(super) fn is_old(&self) -> bool {
        let (now, shown) = (self.run.lab.position(), &self.shown.frame.position);
        now.version != shown.version || now.step != shown.step
    }

    /// The data of the drawing.
    pub(super) fn picture(&self) -> Picture {
        Picture {
            slot: self.slot,
            still: false,
            frame: self.shown.frame.clone(),
            layout: self.shown.layout.clone(),
            selection: self.selection.clone(),
        }
    }

    /// Takes hold of the canvas, once it is there.
    pub(super) fn find_canvas(&mut self) {
        if self.canvas.is_none() {
            self.canvas = self.canvas_node.cast().and_then(Canvas::new);
        }
    }

    /// Makes its sequence diagram end at the playhead.
    pub(super) fn follow_diagram(&mut self) {
        self.diagram.follow(&mut self.run.lab, &self.shown.frame.scene);
    }

    /// Paints the moving parts.
    pub(super) fn paint(&mut self, motion: Motion) {
        let at_us = self.run.lab.position().at_us;
        self.paint_packets(at_us, motion);
        for actor in &self.shown.frame.scene.actors {
            for (dial_place, dial) in actor.dials.iter().enumerate() {
                let left = shapes::remaining(dial, at_us);
                gauges::arc(&dial_id(self.slot, actor.id, dial_place), left);
            }
        }
        let places = self.shown.layout.places.iter();
        for place in places.clone() {
            for (index, bar) in place.label.bars.iter().enumerate() {
                gauges::width(&bar_id(self.slot, place.id, index), bar.filled(at_us).width);
            }
        }
        let of_nodes =
            places.filter_map(|it| Some((it.label.gauge.as_ref()?, gauge_ids(self.slot, it.id))));
        let cards = self.shown.tree.iter().flat_map(|tree| &tree.drawing.handles);
        let of_cards =
            cards.filter_map(|it| Some((it.gauge.as_ref()?, card_gauge_ids(self.slot, it))));
        for (bar, [fill_id, reading_id]) in of_nodes.chain(of_cards) {
            gauges::width(&fill_id, bar.filled(at_us).width);
            gauges::text(&reading_id, &bar.gauge.reading(at_us));
        }
        let signs = self.shown.tree.iter().flat_map(|tree| &tree.drawing.signs);
        for (sign_place, sign) in signs.enumerate() {
            let when = match motion {
                Motion::Smooth => at_us,
                Motion::Still => sign.sent_us.midpoint(sign.due_us),
            };
            gauges::place(&self.slot.id(sign_id(sign_place)), sign.at(when));
        }
    }
}
