//! Asks the shell for the parts of the program that have the code of some systems.

use catalog::Listing;
use js_sys::Array;
use wasm_bindgen::JsValue;
use yew::Callback;

use super::{promise, shell};

/// Who waits for a download, which decides how the shell shows its progress and its failure.
#[derive(Clone, Copy)]
pub(crate) enum Requester {
    /// The page has not started yet. The loading screen shows the download.
    Launch,
    /// A dialog shows the download, and offers to cancel or repeat it.
    User,
    /// A call of `window.synod`. Nothing is shown.
    Script,
}

/// Loads the code of these systems, and then calls `done` with whether that succeeded.
pub(crate) fn load(systems: &[&Listing], requester: Requester, done: &Callback<bool>) {
    let Some((shell, _)) = shell::find("loadParts") else { return done.emit(false) };
    let parts: Array = systems.iter().filter_map(|it| it.part).map(JsValue::from).collect();
    let titles: Array = systems.iter().map(|it| JsValue::from(it.title)).collect();
    let requester = match requester {
        Requester::Launch => "launch",
        Requester::User => "user",
        Requester::Script => "script",
    };
    promise::call(&shell, "loadParts", &Array::of3(&parts, &titles, &requester.into()), done);
}
