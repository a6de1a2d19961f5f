//! The screen during a talk: it is filled, and stays awake. A browser may refuse either, and the talk
//! goes on without it.

use js_sys::{Array, Reflect};
use wasm_bindgen::JsValue;
use wasm_bindgen::closure::Closure;
use yew::Callback;

use super::promise::{self, invoke};
use super::{document, window};

#[derive(Default)]
pub(crate) struct Screen {
    wake_lock: Option<WakeLock>,
    /// Whether the talk has asked for full screen, which then ends with it.
    is_filled: bool,
}

impl Screen {
    pub(crate) fn fill(&mut self) {
        if !document::is_full_screen() {
            self.is_filled = true;
            document::toggle_full_screen(&Callback::noop());
        }
    }

    pub(crate) fn keep_awake(&mut self) {
        self.wake_lock.get_or_insert_with(WakeLock::request);
    }

    pub(crate) fn allow_sleep(&mut self) {
        self.wake_lock = None;
    }

    /// Undoes all that the talk has done to the screen.
    pub(crate) fn release(&mut self) {
        self.allow_sleep();
        if std::mem::take(&mut self.is_filled) && document::is_full_screen() {
            document::toggle_full_screen(&Callback::noop());
        }
    }
}

/// The promise of a wake lock, or `undefined` if the browser has none. Dropping it releases the lock.
struct WakeLock(JsValue);

impl WakeLock {
    fn request() -> Self {
        let locks = Reflect::get(&window().navigator(), &"wakeLock".into()).unwrap_or_default();
        let requested =
            invoke(&locks, "request", &Array::of1(&"screen".into())).unwrap_or_default();
        // An unhandled refusal would look like a crash to the shell.
        let ignore = Closure::once_into_js(|| ());
        Self(invoke(&requested, "catch", &Array::of1(&ignore)).unwrap_or_default())
    }
}

impl Drop for WakeLock {
    fn drop(&mut self) {
        let release =
            |lock: JsValue| promise::call(&lock, "release", &Array::new(), &Callback::noop());
        drop(invoke(&self.0, "then", &Array::of1(&Closure::once_into_js(release))));
    }
}
