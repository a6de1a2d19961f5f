//! Requests animation frames while there is work, and measures them.

use yew::Callback;

use crate::ports::frames::{AnimationFrame, FrameSource, now_ms};
use crate::workspace::Workspace;

/// The animation loop.
pub(crate) struct FrameLoop {
    /// Simulated time stops while the page is hidden.
    pub(crate) is_hidden: bool,
    /// How long the script of the last frame ran, including its render and paint.
    pub(crate) last_duration_ms: f64,
    /// Whether the canvases were painted for the current message.
    pub(crate) has_painted_canvases: bool,
    /// Whether a render has yet to end. Yew interrupts one that takes over 16 ms, and a frame that
    /// ran in that gap would hold back the rest of it, such as the caption of a fault.
    pub(crate) is_rendering: bool,
    source: FrameSource,
    started_ms: Option<f64>,
}

impl FrameLoop {
    pub(super) fn new(on_frame: Callback<(f64, f64)>) -> Self {
        Self {
            is_hidden: false,
            last_duration_ms: 0.0,
            has_painted_canvases: false,
            is_rendering: false,
            source: FrameSource::new(on_frame),
            started_ms: None,
        }
    }

    pub(crate) fn schedule(&mut self, workspace: &Workspace) {
        let (session, is_testing) = (&workspace.session, workspace.view.explanation.is_testing());
        if (session.is_busy() || session.runs.has_moving_nodes() || is_testing) && !self.is_hidden {
            self.source.request_frame();
        } else {
            self.source.reset();
        }
    }

    pub(crate) fn start(&mut self, times: (f64, f64), budget_ms: f64) -> AnimationFrame {
        let frame = self.source.take(times, budget_ms);
        self.started_ms = Some(frame.started_ms);
        frame
    }

    /// Lets a frame pass. The end of the render requests the next one.
    pub(crate) fn skip(&mut self) {
        self.source.skip();
    }

    pub(crate) fn finish(&mut self) {
        self.has_painted_canvases = false;
        if let Some(started_ms) = self.started_ms.take() {
            self.last_duration_ms = now_ms() - started_ms;
        }
    }
}
