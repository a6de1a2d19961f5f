//! Browser calls that report failure through a promise. An unhandled rejection would look like a
//! crash to the shell.

use js_sys::{Array, Function, Reflect};
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use yew::Callback;

/// Calls a method that returns a promise, and then `done` with whether it succeeded. A missing
/// target or method counts as a failure.
pub(super) fn call(target: &JsValue, name: &str, arguments: &Array, done: &Callback<bool>) {
    let settled = |succeeded: bool| {
        let done = done.clone();
        Closure::once_into_js(move || done.emit(succeeded))
    };
    let result = invoke(target, name, arguments)
        .and_then(|promise| invoke(&promise, "then", &Array::of2(&settled(true), &settled(false))));
    if result.is_err() {
        done.emit(false);
    }
}

/// Calls a method by its name, which the browser may lack.
pub(super) fn invoke(target: &JsValue, name: &str, arguments: &Array) -> Result<JsValue, JsValue> {
    Reflect::get(target, &name.into())?.dyn_into::<Function>()?.apply(target, arguments)
}
