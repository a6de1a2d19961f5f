//! The modules of Node.js that the sandbox has. They are written in JavaScript, in the folder
//! `library` of this crate, on top of the few functions in `bindings`.
//!
//! A context compiles a module when it first needs it. Like that of any built-in function, a
//! module's work is not counted, and its lines appear in no error.

mod bindings;
mod bytes;

use std::collections::{BTreeMap, VecDeque};

use boa_engine::property::PropertyDescriptor;
use boa_engine::{
    Context, JsArgs, JsError, JsObject, JsResult, JsValue, NativeFunction, Script, Source,
};

use super::unavailable;
use crate::host::{Host, global_object};
use crate::native::{function, key, object, put};
use crate::work;

const FILES: &[(&str, &str)] = &[
    ("assert", include_str!("../../library/assert.js")),
    ("buffer", include_str!("../../library/buffer.js")),
    ("crypto", include_str!("../../library/crypto.js")),
    ("equal", include_str!("../../library/equal.js")),
    ("events", include_str!("../../library/events.js")),
    ("fs", include_str!("../../library/fs.js")),
    ("iterate", include_str!("../../library/iterate.js")),
    ("process", include_str!("../../library/process.js")),
    ("readline", include_str!("../../library/readline.js")),
    ("stdio", include_str!("../../library/stdio.js")),
    ("system", include_str!("../../library/system.js")),
    ("timers", include_str!("../../library/timers.js")),
    ("util", include_str!("../../library/util.js")),
];

/// One of [`FILES`], and which of its exports is meant, unless all are.
type Export = (&'static str, Option<&'static str>);

const MODULES: &[(&str, Export)] = &[
    ("assert", ("assert", None)),
    ("assert/strict", ("assert", Some("strict"))),
    ("buffer", ("buffer", None)),
    ("console", ("system", Some("console"))),
    ("crypto", ("crypto", None)),
    ("events", ("events", None)),
    ("fs", ("fs", None)),
    ("fs/promises", ("fs", Some("promises"))),
    ("os", ("system", Some("os"))),
    ("path", ("system", Some("path"))),
    ("perf_hooks", ("system", Some("perfHooks"))),
    ("process", ("process", None)),
    ("readline", ("readline", None)),
    ("readline/promises", ("readline", Some("promises"))),
    ("string_decoder", ("buffer", Some("stringDecoder"))),
    ("timers", ("timers", None)),
    ("timers/promises", ("timers", Some("promises"))),
    ("url", ("system", Some("url"))),
    ("util", ("util", None)),
];

const GLOBALS: &[(&str, Export)] = &[
    ("Buffer", ("buffer", Some("Buffer"))),
    ("TextDecoder", ("buffer", Some("TextDecoder"))),
    ("TextEncoder", ("buffer", Some("TextEncoder"))),
    ("atob", ("buffer", Some("atob"))),
    ("btoa", ("buffer", Some("btoa"))),
    ("crypto", ("crypto", Some("webcrypto"))),
    ("process", ("process", None)),
];

#[derive(Default)]
pub(crate) struct Library {
    /// The exports of the files that have run.
    loaded: BTreeMap<String, JsValue>,
    /// The values that the program has assigned to some of [`GLOBALS`].
    assigned: BTreeMap<&'static str, JsValue>,
    /// The callbacks of `process.nextTick`.
    ticks: VecDeque<JsObject>,
    /// Gives an error to the listeners of `process`, and returns whether it has any.
    on_uncaught: Option<JsObject>,
}

pub(super) fn install(context: &Context) {
    for &(name, export) in GLOBALS {
        let get = NativeFunction::from_copy_closure(move |_, _, context| {
            let assigned = Host::of(context).library.borrow().assigned.get(name).cloned();
            assigned.map_or_else(|| value_of(export, context), Ok)
        });
        let set = NativeFunction::from_copy_closure(move |_, args, context| {
            let value = args.get_or_undefined(0).clone();
            Host::of(context).library.borrow_mut().assigned.insert(name, value);
            Ok(JsValue::undefined())
        });
        let accessor = PropertyDescriptor::builder()
            .get(function(name, get, context))
            .set(function(name, set, context))
            .enumerable(false)
            .configurable(true);
        global_object(context).insert_property(key(name), accessor);
    }
}

/// The module with this specifier, which is not a path. If there is none, the node stops.
pub(super) fn require(specifier: &str, context: &mut Context) -> JsResult<JsValue> {
    let name = specifier.strip_prefix("node:").unwrap_or(specifier);
    match MODULES.iter().find(|(known, _)| *known == name) {
        Some((_, export)) => value_of(*export, context),
        None => Err(unavailable::refuse_module(specifier, context)),
    }
}

fn value_of((file, member): Export, context: &mut Context) -> JsResult<JsValue> {
    let exports = load(file, context)?;
    match member {
        Some(member) => exports.to_object(context)?.get(key(member), context),
        None => Ok(exports),
    }
}

fn load(file: &str, context: &mut Context) -> JsResult<JsValue> {
    let host = Host::of(context);
    if let Some(exports) = host.library.borrow().loaded.get(file) {
        return Ok(exports.clone());
    }
    let exports = match FILES.iter().find(|(name, _)| *name == file) {
        Some((_, text)) => run(text, context)?,
        None => bindings::create(context).into(),
    };
    host.library.borrow_mut().loaded.insert(file.to_owned(), exports.clone());
    Ok(exports)
}

fn run(text: &str, context: &mut Context) -> JsResult<JsValue> {
    let code = format!("(function (module, require) {{ 'use strict'; {text}\n}})");
    let body = Script::parse(Source::from_bytes(&code), None, context)?.evaluate(context)?;
    let require = NativeFunction::from_fn_ptr(|_, args, context| {
        let path = args.get_or_undefined(0).to_string(context)?.to_std_string_lossy();
        load(path.trim_start_matches("./"), context)
    });
    let module = object(context);
    put(&module, "exports", JsValue::undefined());
    let arguments = [module.clone().into(), function("require", require, context).into()];
    body.to_object(context)?.call(&JsValue::undefined(), &arguments, context)?;
    module.get(key("exports"), context)
}

/// Runs the callbacks of `process.nextTick` and the promise jobs in turns, until there are none.
pub(crate) fn run_ticks_and_jobs(context: &mut Context) -> JsResult<()> {
    let host = Host::of(context);
    let next = || host.library.borrow_mut().ticks.pop_front();
    loop {
        while let Some(tick) = next() {
            work::count(&host, context)?;
            call_back(&tick, &[], context)?;
        }
        context.run_jobs()?;
        if host.library.borrow().ticks.is_empty() {
            return Ok(());
        }
    }
}

/// Calls a function as the event loop does: a listener for `uncaughtException` may handle its error.
pub(super) fn call_back(
    callback: &JsObject,
    arguments: &[JsValue],
    context: &mut Context,
) -> JsResult<()> {
    match callback.call(&JsValue::undefined(), arguments, context) {
        Ok(_) => Ok(()),
        Err(error) => recover(error, context),
    }
}

/// Gives an exception to the listeners of `process`, or returns it if there are none.
pub(super) fn recover(error: JsError, context: &mut Context) -> JsResult<()> {
    if Host::of(context).library.borrow().on_uncaught.is_some()
        && let Ok(thrown) = error.clone().into_opaque(context)
        && is_handled(&[thrown], context)?
    {
        return Ok(());
    }
    Err(error)
}

/// Gives an error, and the promise if it has rejected one, to the listeners of `process`. Returns
/// whether there are any.
pub(crate) fn is_handled(error_and_promise: &[JsValue], context: &mut Context) -> JsResult<bool> {
    let host = Host::of(context);
    host.check()?;
    let Some(handler) = host.library.borrow().on_uncaught.clone() else { return Ok(false) };
    work::count(&host, context)?;
    Ok(handler.call(&JsValue::undefined(), error_and_promise, context)?.to_boolean())
}
