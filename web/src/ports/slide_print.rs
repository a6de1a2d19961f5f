//! Prints slides in place of the page and its handout.

use web_sys::Element;
use yew::Callback;

use super::listener::Listener;
use super::{page, window};

/// While an element has this id, it is all that the browser prints.
pub(crate) const SLIDES_ID: &str = "printed-slides";

/// The parent of that element.
pub(crate) fn host() -> Element {
    page().body().expect("index.html has a body").into()
}

/// Whether the browser would print slides now.
pub(super) fn has_slides() -> bool {
    page().get_element_by_id(SLIDES_ID).is_some()
}

/// An open print dialog.
pub(crate) struct SlidePrint {
    page_title: String,
    _printed: Listener,
}

impl SlidePrint {
    /// Opens the dialog, which names a PDF after `title`. A sandboxed frame ignores it.
    pub(crate) fn start(title: &str, printed: Callback<()>) -> Self {
        let listener = Listener::new(&window(), "afterprint", move |_| printed.emit(()));
        let print = Self { page_title: page().title(), _printed: listener };
        page().set_title(title);
        drop(window().print());
        print
    }
}

impl Drop for SlidePrint {
    fn drop(&mut self) {
        page().set_title(&self.page_title);
    }
}
