//! The screen during a talk: it is filled, and stays awake. A browser may refuse either, and the talk
//! goes on without it.

use std::cell::Cell;
use std::rc::Rc;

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
    /// Whether a window was opened over the full screen, which Chrome then ends.
    is_interrupted: Rc<Cell<bool>>,
}

impl Screen {
    pub(crate) fn fill(&mut self) {
        if !document::is_full_screen() {
            self.is_filled = true;
            document::toggle_full_screen(&Callback::noop());
        }
    }

    /// To be called before another window opens.
    pub(crate) fn expect_window(&self) {
        self.is_interrupted.set(self.is_interrupted.get() || document::is_full_screen());
    }

    /// Returns to full screen after that window. A browser allows this only after a press in the
    /// page itself, so a press in the other window leaves it for later.
    pub(crate) fn refill(&self) {
        if self.is_interrupted.take() && !document::is_full_screen() {
            let is_interrupted = Rc::clone(&self.is_interrupted);
            let on_result = move |is_allowed: bool| is_interrupted.set(!is_allowed);
            document::toggle_full_screen(&Callback::from(on_result));
        }
    }

    /// Lets [`Self::keep_awake`] ask again. Safari refuses until the user has pressed something.
    pub(crate) fn forget_refusal(&mut self) {
        self.wake_lock.take_if(|lock| lock.is_refused.get());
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
        self.is_interrupted.set(false);
        if std::mem::take(&mut self.is_filled) && document::is_full_screen() {
            document::toggle_full_screen(&Callback::noop());
        }
    }
}

/// A request for a wake lock. Dropping it releases the lock.
struct WakeLock {
    /// `undefined` if the browser has no wake locks.
    promise: JsValue,
    is_refused: Rc<Cell<bool>>,
}

impl WakeLock {
    fn request() -> Self {
        let locks = Reflect::get(&window().navigator(), &"wakeLock".into()).unwrap_or_default();
        let requested =
            invoke(&locks, "request", &Array::of1(&"screen".into())).unwrap_or_default();
        let is_refused = Rc::new(Cell::new(false));
        let refusal = Rc::clone(&is_refused);
        let on_refusal = Closure::once_into_js(move || refusal.set(true));
        let promise = invoke(&requested, "catch", &Array::of1(&on_refusal)).unwrap_or_default();
        Self { promise, is_refused }
    }
}

impl Drop for WakeLock {
    fn drop(&mut self) {
        let release =
            |lock: JsValue| promise::call(&lock, "release", &Array::new(), &Callback::noop());
        drop(invoke(&self.promise, "then", &Array::of1(&Closure::once_into_js(release))));
    }
}
