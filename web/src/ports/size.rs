//! Measures and observes the size of an element.

use wasm_bindgen::JsCast;
use wasm_bindgen::closure::Closure;
use web_sys::{Element, ResizeObserver};
use yew::Callback;

/// The width and height of an element, in whole CSS pixels.
pub(crate) fn of_element(element: &Element) -> (f64, f64) {
    // Not the bounding box, which includes the projector theme's zoom.
    (element.client_width().into(), element.client_height().into())
}

/// The size of the first picture of the home page, if that is on screen. The stage takes its place.
pub(crate) fn of_first_picture() -> Option<(f64, f64)> {
    let picture = super::page().query_selector(".first-page.is-home .picture").ok()??;
    Some(of_element(&picture))
}

pub(crate) struct SizeObserver {
    element: Element,
    observer: ResizeObserver,
    _callback: Closure<dyn FnMut()>,
}

impl SizeObserver {
    /// Calls `changed` with [the element's size](of_element), now and after each change.
    pub(crate) fn new(element: &Element, changed: Callback<(f64, f64)>) -> Self {
        let observed = element.clone();
        let callback = Closure::<dyn FnMut()>::new(move || changed.emit(of_element(&observed)));
        let observer = ResizeObserver::new(callback.as_ref().unchecked_ref())
            .expect("all supported browsers have ResizeObserver");
        observer.observe(element);
        Self { element: element.clone(), observer, _callback: callback }
    }

    pub(crate) const fn element(&self) -> &Element {
        &self.element
    }
}

impl Drop for SizeObserver {
    fn drop(&mut self) {
        self.observer.disconnect();
    }
}
