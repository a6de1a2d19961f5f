//! The browser's animation frames, and its monotonic clock.
//!
//! Frames are requested one at a time, so an idle page requests none. Tests supply fixed-rate
//! frames instead, through the same [`AnimationFrame`].

use scene::clamp;
use yew::Callback;

use super::window;

/// The cap on a frame's elapsed time, so that the run does not jump after a hidden tab or a long
/// task.
pub(crate) const FRAME_MS_MAX: f64 = 100.0;

/// The elapsed time assumed for the first frame after an idle period, so that motion starts at
/// once.
const FIRST_FRAME_MS: f64 = 16.0;

/// The timing of one animation frame.
#[derive(Clone, Copy, Debug)]
#[expect(clippy::struct_field_names, reason = "the suffix is the unit")]
pub(crate) struct AnimationFrame {
    /// Milliseconds since the previous frame, at most [`FRAME_MS_MAX`].
    pub(crate) elapsed_ms: f64,
    /// When the frame's callback started, by [`now_ms`].
    pub(crate) started_ms: f64,
    /// The engine's time budget. `None` for fixed-rate frames, which always reach their target.
    pub(crate) budget_ms: Option<f64>,
}

/// Requests animation frames. Dropping it cancels the pending request.
pub(crate) struct FrameSource {
    on_frame: Callback<(f64, f64)>,
    request: Option<gloo_render::AnimationFrame>,
    last_ms: Option<f64>,
}

impl FrameSource {
    /// `on_frame` receives the browser's timestamp, and the time at which the callback started.
    pub(crate) const fn new(on_frame: Callback<(f64, f64)>) -> Self {
        Self { on_frame, request: None, last_ms: None }
    }

    /// Requests a frame, unless one is already pending.
    pub(crate) fn request_frame(&mut self) {
        if self.request.is_none() {
            let on_frame = self.on_frame.clone();
            let callback = move |at_ms| on_frame.emit((at_ms, now_ms()));
            self.request = Some(gloo_render::request_animation_frame(callback));
        }
    }

    /// Completes the pending request, and returns the timing of its frame.
    pub(crate) fn take(
        &mut self,
        (at_ms, started_ms): (f64, f64),
        budget_ms: f64,
    ) -> AnimationFrame {
        self.request = None;
        let elapsed_ms =
            self.last_ms.map_or(FIRST_FRAME_MS, |last| clamp(at_ms - last, 0.0, FRAME_MS_MAX));
        self.last_ms = Some(at_ms);
        AnimationFrame { elapsed_ms, started_ms, budget_ms: Some(budget_ms) }
    }

    /// Completes the pending request without a frame. Its time counts for the next one.
    pub(crate) fn skip(&mut self) {
        self.request = None;
    }

    /// Forgets the last frame, so that idle time does not count as elapsed.
    pub(crate) fn reset(&mut self) {
        self.last_ms = None;
    }
}

/// `performance.now()`, in milliseconds.
pub(crate) fn now_ms() -> f64 {
    window().performance().map_or(0.0, |performance| performance.now())
}

/// Frames at a fixed rate, as [`FrameSource`] would deliver them on an ideal display.
pub(crate) fn fixed_rate(rate_hz: f64, seconds: f64) -> impl Iterator<Item = AnimationFrame> {
    #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "a small count")]
    let count = clamp((rate_hz * seconds).round(), 0.0, 1e6) as u32;
    let elapsed_ms = (1000.0 / rate_hz).min(FRAME_MS_MAX);
    (0..count).map(move |_| AnimationFrame { elapsed_ms, started_ms: now_ms(), budget_ms: None })
}
