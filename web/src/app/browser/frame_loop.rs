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
    source: FrameSource,
    started_ms: Option<f64>,
}

impl FrameLoop {
    pub(super) fn new(on_frame: Callback<(f64, f64)>) -> Self {
        Self {
            is_hidden: false,
            last_duration_ms: 0.0,
            has_painted_canvases: false,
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
        // After a long update, Yew lets the next frame begin before it renders. Both then count as
        // one, or the longest frames would never be reported.
        self.started_ms.get_or_insert(frame.started_ms);
        frame
    }

    pub(crate) fn finish(&mut self) {
        self.has_painted_canvases = false;
        if let Some(started_ms) = self.started_ms.take() {
            self.last_duration_ms = now_ms() - started_ms;
        }
    }
}
