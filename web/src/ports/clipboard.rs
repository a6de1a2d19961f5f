//! Copies a text, and reports whether the browser allowed it.

use js_sys::Array;
use yew::Callback;

use super::{promise, window};

/// Copies the text and calls `done` with whether that worked. A page without a secure origin has no
/// clipboard.
pub(crate) fn copy(text: &str, done: &Callback<bool>) {
    let clipboard = window().navigator().clipboard();
    promise::call(&clipboard, "writeText", &Array::of1(&text.into()), done);
}
