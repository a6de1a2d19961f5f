//! `window.synod`: the page's scripting interface for tests, benchmarks and the console.
//!
//! `state()` and `digest()` return at once; every other function returns a promise. That of
//! `settled()` resolves after all earlier keys and clicks have had their effect.

use js_sys::{Function, Object, Promise, Reflect};
use scene::clamp;
use serde::Serialize;
use wasm_bindgen::closure::Closure;
use wasm_bindgen::{JsCast, JsValue};
use yew::Callback;

use super::window;

/// A call of a function that returns a promise.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum Request {
    /// Opens a link or a file.
    Open(String),
    /// Opens a run with a program. From then on, takes only the code of such runs.
    Load(String),
    /// Resolves once all earlier input has been handled.
    Settled,
    Play,
    Pause,
    /// Steps one event forward.
    Step,
    /// Steps one event back.
    Back,
    /// Seeks to a time in microseconds.
    Seek(u64),
    /// Applies a fault or command to the run: `crash s1`.
    Inject(String),
    /// Returns the fragment of the run's link, opening at the playhead (true) or at the start.
    Link(bool),
    /// Paints a synthetic scene of this size, and returns how long that took.
    StressScene {
        servers: u8,
        packets: u32,
        at_us: u64,
    },
    /// Plays frames at a fixed rate, independently of the display.
    Frames {
        rate_hz: f64,
        seconds: f64,
        speed: f64,
    },
}

/// Resolves the promise of a call. If it is dropped unanswered, the promise stays pending.
#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Reply(Function);

/// The result of a request that may fail.
#[derive(Serialize)]
pub(crate) struct RequestResult {
    pub(crate) ok: bool,
    /// The error, as a message for the user.
    pub(crate) error: Option<String>,
}

impl From<Result<(), String>> for RequestResult {
    fn from(result: Result<(), String>) -> Self {
        Self { ok: result.is_ok(), error: result.err() }
    }
}

impl Reply {
    /// Resolves the promise with this value.
    pub(crate) fn answer(&self, value: &impl Serialize) {
        self.0.call1(&JsValue::NULL, &to_js(value)).expect("resolving a promise cannot fail");
    }
}

/// A method of `window.synod`, with up to three arguments.
type Call = dyn FnMut(JsValue, JsValue, JsValue) -> JsValue;

/// The object `window.synod`, whose functions work as long as this value lives.
pub(crate) struct Api {
    _calls: Vec<Closure<Call>>,
}

/// The methods that return synchronously.
pub(crate) struct Getters<S> {
    /// The state of the page.
    pub(crate) state: Callback<(), Option<S>>,
    /// The digest of everything up to the playhead.
    pub(crate) digest: Callback<(), Option<String>>,
}

impl Api {
    /// Defines `window.synod`.
    pub(crate) fn install<S: Serialize + 'static>(
        on_request: &Callback<(Request, Reply)>,
        getters: Getters<S>,
    ) -> Self {
        let object = Object::new();
        let mut calls = Vec::new();
        let mut add = |name: &str, call: Box<Call>| {
            let call = Closure::wrap(call);
            Reflect::set(&object, &JsValue::from_str(name), call.as_ref())
                .expect("a new object is extensible");
            calls.push(call);
        };
        for (name, parse) in REQUESTS {
            let on_request = on_request.clone();
            add(name, Box::new(move |a, b, c| promise(&on_request, parse(&a, &b, &c))));
        }
        let Getters { state, digest } = getters;
        add("state", Box::new(move |_, _, _| to_js(&state.emit(()))));
        add("digest", Box::new(move |_, _, _| to_js(&digest.emit(()))));
        Reflect::set(&window(), &JsValue::from_str("synod"), &object)
            .expect("the window is extensible");
        Self { _calls: calls }
    }
}

type ParseArgs = fn(&JsValue, &JsValue, &JsValue) -> Request;

/// The name of each asynchronous method, and the parser of its arguments.
const REQUESTS: [(&str, ParseArgs); 12] = [
    ("settled", |_, _, _| Request::Settled),
    ("open", |text, _, _| Request::Open(text.as_string().unwrap_or_default())),
    ("load", |text, _, _| Request::Load(text.as_string().unwrap_or_default())),
    ("play", |_, _, _| Request::Play),
    ("pause", |_, _, _| Request::Pause),
    ("step", |_, _, _| Request::Step),
    ("back", |_, _, _| Request::Back),
    ("seek", |at, _, _| Request::Seek(to_u64(at))),
    ("inject", |command, _, _| Request::Inject(command.as_string().unwrap_or_default())),
    ("link", |at_playhead, _, _| Request::Link(at_playhead.is_truthy())),
    ("crowd", |servers, packets, at| Request::StressScene {
        servers: u8::try_from(to_u64(servers)).unwrap_or(u8::MAX).clamp(2, 127),
        packets: u32::try_from(to_u64(packets)).unwrap_or(u32::MAX).min(100_000),
        at_us: to_u64(at),
    }),
    ("frames", |rate, seconds, speed| Request::Frames {
        rate_hz: clamp(rate.as_f64().unwrap_or(60.0), 1.0, 1000.0),
        seconds: clamp(seconds.as_f64().unwrap_or(1.0), 0.0, 3600.0),
        speed: clamp(speed.as_f64().unwrap_or(1.0), 0.0, 1000.0),
    }),
];

fn promise(on_request: &Callback<(Request, Reply)>, request: Request) -> JsValue {
    let mut request = Some(request);
    Promise::new(&mut |resolve, _| {
        if let Some(request) = request.take() {
            on_request.emit((request, Reply(resolve)));
        }
    })
    .unchecked_into()
}

#[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "clamped to 24 hours")]
fn to_u64(value: &JsValue) -> u64 {
    clamp(value.as_f64().unwrap_or(0.0), 0.0, 86_400_000_000.0) as u64
}

/// Converts a value to JavaScript, with maps as objects and `None` as null.
fn to_js(value: &impl Serialize) -> JsValue {
    let serializer = serde_wasm_bindgen::Serializer::new()
        .serialize_missing_as_null(true)
        .serialize_maps_as_objects(true);
    value.serialize(&serializer).unwrap_or(JsValue::NULL)
}
