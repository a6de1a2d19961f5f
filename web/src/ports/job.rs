//! A model check or an experiment in a worker. The shell starts it and reports its progress line
//! by line.

use js_sys::{Error, Function};
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use yew::Callback;

use super::shell;

/// A running job. Dropping it terminates the worker.
pub(crate) struct Job {
    stop: Function,
    _listener: Closure<dyn FnMut(JsValue)>,
}

impl Job {
    /// Starts a job. The error is a message for the user.
    pub(crate) fn start(request: &str, on_progress: Callback<String>) -> Result<Self, String> {
        let Some((shell, start)) = shell::find("startJob") else {
            return Err("The background worker is unavailable. Reload the page.".to_owned());
        };
        let listener = Closure::new(move |line: JsValue| {
            if let Some(line) = line.as_string() {
                on_progress.emit(line);
            }
        });
        let request = JsValue::from_str(request);
        match start.call2(&shell, &request, listener.as_ref().unchecked_ref()) {
            Ok(stop) => Ok(Self { stop: stop.unchecked_into(), _listener: listener }),
            Err(thrown) => Err(thrown.unchecked_into::<Error>().message().into()),
        }
    }
}

impl Drop for Job {
    fn drop(&mut self) {
        // This fails if the worker is gone already, which does no harm.
        drop(self.stop.call0(&JsValue::UNDEFINED));
    }
}
