//! A delayed call, which is cancelled when it is dropped.

use gloo_timers::callback::Timeout;
use yew::Callback;

/// A pending timeout.
pub(crate) struct Delayed {
    _timeout: Timeout,
}

impl Delayed {
    /// Calls `done` after this many milliseconds.
    pub(crate) fn after(ms: u32, done: Callback<()>) -> Self {
        Self { _timeout: Timeout::new(ms, move || done.emit(())) }
    }
}
