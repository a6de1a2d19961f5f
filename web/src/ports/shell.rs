//! The bridge to the shell, the JavaScript that loads this module and reports its crashes. If the
//! shell is absent, as in an embedding or a test, calls do nothing.

use std::panic;

use js_sys::{Function, Reflect};
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use web_sys::Node;
use yew::Html;

use super::window;
use crate::base::{round_to_u64, to_f64};

/// Tells the shell that the page has started.
/// `restart` drops the page's state and starts it again, which the browser tests do in place of a load.
pub(crate) fn started(restart: impl FnOnce() + 'static) {
    call("started", &Closure::once_into_js(restart));
}

/// Tells the shell that it can remove its first picture, and fetch the rest of the program.
pub(crate) fn laid_out() {
    call("laidOut", &JsValue::UNDEFINED);
}

/// Passes the current run to the shell, which offers to reopen it after a crash.
pub(crate) fn run(fragment: &str) {
    call("run", &JsValue::from_str(fragment));
}

/// Passes the playhead's time to the shell.
pub(crate) fn position(at_us: u64) {
    call("position", &JsValue::from_f64(to_f64(at_us)));
}

/// Gives a key to the page that embeds this one, such as `PageDown` after the last stop.
pub(crate) fn pass_key(key: &str) {
    call("passKey", &JsValue::from_str(key));
}

/// Whether the site can be kept for offline use, which only a published one can.
pub(crate) fn can_keep_offline() -> bool {
    find("keepOffline").is_some()
}

/// Downloads the rest of the site. The shell shows the progress.
pub(crate) fn keep_offline() {
    call("keepOffline", &JsValue::UNDEFINED);
}

/// Whether the articles and `embed.js` are beside the page. They are not beside a single file.
pub(crate) fn has_site() -> bool {
    super::page().get_element_by_id("site-index").is_some()
}

/// A copy of the home page's footer. It is part of `index.html`, because only the build knows which
/// pages are beside this one.
pub(crate) fn home_footer() -> Option<Html> {
    let template = super::page().get_element_by_id("home-footer")?;
    let content: Node =
        Reflect::get(&template, &JsValue::from_str("content")).ok()?.unchecked_into();
    content.first_child()?.clone_node_with_deep(true).ok().map(Html::VRef)
}

/// The address of the notices of third-party code.
pub(crate) fn notices_url() -> Option<String> {
    super::page().get_element_by_id("notices")?.get_attribute("href")
}

/// The simulated time just before a crash, if the shell has reopened the run after one.
pub(crate) fn reopen_at_us() -> Option<u64> {
    let shell = Reflect::get(&window(), &JsValue::from_str("synodShell")).ok()?;
    Reflect::get(&shell, &JsValue::from_str("reopenAtUs")).ok()?.as_f64().map(round_to_u64)
}

/// A number that `first-steps.js` has left for the program, about the question at the linked stop.
pub(crate) fn first_steps_number(name: &str) -> Option<usize> {
    super::page().document_element()?.get_attribute(&format!("data-{name}"))?.parse().ok()
}

/// Whether the shell is showing a crash report, in which case it controls the URL.
pub(crate) fn has_failed() -> bool {
    let root = super::page().document_element();
    root.and_then(|root| root.get_attribute("data-synod")).is_some_and(|state| state == "failed")
}

/// Routes panics to the shell, because Yew renders nothing after a panic.
pub(crate) fn report_panics() {
    let report = |info: &panic::PanicHookInfo<'_>| call("fail", &info.to_string().into());
    panic::set_hook(Box::new(report));
    yew::set_custom_panic_hook(Box::new(report));
}

/// Calls one of the shell's functions. Errors are ignored, because there is nowhere to report them.
fn call(name: &str, argument: &JsValue) {
    if let Some((shell, function)) = find(name) {
        drop(function.call1(&shell, argument));
    }
}

/// The shell and one of its functions, if both exist.
pub(super) fn find(name: &str) -> Option<(JsValue, Function)> {
    let shell = Reflect::get(&window(), &JsValue::from_str("synodShell")).ok()?;
    let function = Reflect::get(&shell, &JsValue::from_str(name)).ok()?;
    Some((shell, function.dyn_into().ok()?))
}
