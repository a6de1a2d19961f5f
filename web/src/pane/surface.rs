//! The DOM elements of a pane, with their sizes.

use render::layout::Traffic;
use yew::{Callback, NodeRef};

use super::data::Size;
use super::recent_messages::RecentMessages;
use crate::ports::canvas::Canvas;
use crate::ports::size::{self, SizeObserver};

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

    /// Starts to report the size, once the element is rendered or replaced.
    pub(crate) fn observe(&mut self, on_resize: impl FnOnce() -> Callback<Size>) {
        let element = self.node.cast();
        if self.observer.as_ref().map(SizeObserver::element) != element.as_ref() {
            self.observer = element.map(|element| SizeObserver::new(&element, on_resize()));
        }
    }

    /// Records a new size, and returns whether it did.
    pub(crate) fn resize(&mut self, size: Size) -> bool {
        let is_new = self.is_new(size);
        if is_new {
            self.size = size;
        }
        is_new
    }

    /// Whether the element has the size for which it was rendered. This forces a layout.
    pub(crate) fn fits(&self) -> bool {
        self.node.cast().is_none_or(|element| !self.is_new(size::of_element(&element)))
    }

    /// A hidden element keeps its last size.
    fn is_new(&self, size: Size) -> bool {
        1.0 < size.0 && 1.0 < size.1 && size != self.size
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
    pub(crate) recent_messages: RecentMessages,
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
            recent_messages: RecentMessages::default(),
        }
    }

    /// Gets the drawing context, once the canvas is rendered or replaced.
    pub(crate) fn attach_canvas(&mut self) {
        if !self.canvas.as_ref().is_some_and(Canvas::is_connected) {
            self.canvas = self.canvas_node.cast().and_then(Canvas::new);
        }
    }
}
