//! Observes whether an element is on screen.

use js_sys::Array;
use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{Element, IntersectionObserver, IntersectionObserverEntry};
use yew::Callback;

pub(crate) struct VisibilityObserver {
    observer: IntersectionObserver,
    _callback: Closure<dyn FnMut(Array)>,
}

impl VisibilityObserver {
    /// Calls `shown` whenever the element comes into view, also if it is in view already.
    pub(crate) fn new(element: &Element, shown: Callback<()>) -> Self {
        let callback = Closure::wrap(Box::new(move |entries: Array| {
            let latest = entries.at(-1).unchecked_into::<IntersectionObserverEntry>();
            if latest.is_intersecting() {
                shown.emit(());
            }
        }) as Box<dyn FnMut(Array)>);
        let observer = IntersectionObserver::new(callback.as_ref().unchecked_ref())
            .expect("all supported browsers have IntersectionObserver");
        observer.observe(element);
        Self { observer, _callback: callback }
    }
}

impl Drop for VisibilityObserver {
    fn drop(&mut self) {
        self.observer.disconnect();
    }
}
