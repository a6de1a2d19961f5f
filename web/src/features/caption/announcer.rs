//! The ARIA live region, which reads the caption to screen readers.

use yew::AttrValue;

/// The minimum time between two announcements during playback.
const INTERVAL_MS: f64 = 1500.0;

/// The text of the live region.
#[derive(Default)]
pub(crate) struct Announcer {
    pub(crate) text: AttrValue,
    changed_ms: f64,
}

impl Announcer {
    /// Whether the previous announcement is old enough to be replaced during playback.
    pub(crate) fn is_due(&self, now_ms: f64) -> bool {
        INTERVAL_MS <= now_ms - self.changed_ms
    }

    /// Sets the text, and returns whether it changed.
    pub(crate) fn announce(&mut self, text: &str, now_ms: f64) -> bool {
        let text = text.trim_end();
        let is_new = self.text != *text;
        if is_new {
            *self = Self { text: text.to_owned().into(), changed_ms: now_ms };
        }
        is_new
    }
}
