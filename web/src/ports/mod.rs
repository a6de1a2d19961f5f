//! Everything that touches the browser: the rest of the page is functions of values.
//!
//! Invariant: only modules below this one name `web_sys`, `js_sys` and `wasm_bindgen`. Everything
//! that a port starts ends with its `Drop`.

pub(crate) mod address;
pub(crate) mod api;
mod bounds;
pub(crate) mod canvas;
pub(crate) mod clipboard;
pub(crate) mod document;
pub(crate) mod events;
pub(crate) mod files;
pub(crate) mod focus;
pub(crate) mod frames;
pub(crate) mod gauges;
pub(crate) mod job;
pub(crate) mod keyboard;
pub(crate) mod later;
pub(crate) mod listener;
pub(crate) mod media;
pub(crate) mod popup;
mod promise;
pub(crate) mod sheet;
pub(crate) mod shell;
pub(crate) mod size;
pub(crate) mod storage;
pub(crate) mod visibility;
mod worker;

/// Does this program run in a page? Otherwise it runs in a worker, as the model checker.
pub(crate) fn is_page() -> bool {
    web_sys::window().is_some()
}

/// The memory that this program has taken, in megabytes. A program gives none back.
pub(crate) fn memory_taken_mb() -> usize {
    #[cfg(target_arch = "wasm32")]
    {
        const PAGES_PER_MB: usize = 16;
        core::arch::wasm32::memory_size::<0>() / PAGES_PER_MB
    }
    #[cfg(not(target_arch = "wasm32"))]
    unreachable!("only unit tests are built natively, and they call no port")
}

/// The window: there is always one where this program runs.
fn window() -> web_sys::Window {
    web_sys::window().expect("the page runs in a window")
}

/// The document of that window.
fn page() -> web_sys::Document {
    window().document().expect("a window of a page has a document")
}
