//! Refuses, by name, the interfaces that Node.js has and the sandbox lacks.

use boa_engine::property::PropertyDescriptor;
use boa_engine::{Context, JsArgs, JsError, JsObject, JsResult, JsValue, NativeFunction};

use crate::host::{Host, global_object};
use crate::native::{Native, function, key, key_text, method, methods, object, put};
use crate::text::{printable, quoted};

/// Globals of Node.js, and those of the language that expose the garbage collector or threads.
const GLOBALS: &str = "AbortController Atomics EventTarget FinalizationRegistry Intl \
    SharedArrayBuffer URL WeakRef WebAssembly WebSocket fetch";

/// The other globals of Node.js. They stay undefined, because a program that tests for one has a way
/// without it.
const UNDEFINED_GLOBALS: &str = "AbortSignal AsyncDisposableStack Blob BroadcastChannel \
    ByteLengthQueuingStrategy CloseEvent CompressionStream CountQueuingStrategy Crypto CryptoKey \
    CustomEvent DOMException DecompressionStream DisposableStack ErrorEvent Event File FormData \
    Headers MessageChannel MessageEvent MessagePort Navigator Performance PerformanceEntry \
    PerformanceMark PerformanceMeasure PerformanceObserver QuotaExceededError ReadableStream \
    ReadableStreamDefaultReader Request Response Storage SubtleCrypto SuppressedError Temporal \
    TextDecoderStream TextEncoderStream TransformStream URLPattern URLSearchParams WritableStream \
    WritableStreamDefaultWriter localStorage navigator sessionStorage";

/// The modules of Node.js that reach beyond one process.
const EXTERNAL_MODULES: &[&str] =
    &["child_process", "cluster", "dgram", "dns", "http", "http2", "https", "net", "tls"];

/// The other modules of Node.js that the library lacks, apart from those that need `node:`.
const OTHER_MODULES: &[&str] = &[
    "assert",
    "async_hooks",
    "diagnostics_channel",
    "inspector",
    "module",
    "path",
    "querystring",
    "repl",
    "stream",
    "tty",
    "util",
    "v8",
    "vm",
    "worker_threads",
    "zlib",
];

const DENO_ADVICE: &str =
    "write for Node.js: read lines with node:readline, and send them with console.log";

/// A paragraph for each object that the sandbox has in part, with its public members in Node.js 20.
/// That of a function ends with `()`, and that of an object with `{}`.
const MEMBERS: &str = include_str!("../../library/members.txt");

/// The `typeof` of something that Node.js has.
#[derive(Clone, Copy, PartialEq)]
enum Type {
    Function,
    Object,
    Primitive,
}

pub(super) fn refuse(name: &str, context: &Context) -> JsError {
    refuse_with(name, None, context)
}

/// Stops the node. The advice says what to do instead.
pub(crate) fn refuse_with(name: &str, advice: Option<&str>, context: &Context) -> JsError {
    let advice = advice.map_or_else(String::new, |advice| format!("; {advice}"));
    Host::of(context).stop_unsupported(format!("{name} is not available in Synod{advice}"), context)
}

/// The refusal that an uncaught `ReferenceError` with this message amounts to, if any. Other
/// runtimes have no global that refuses, so that `typeof Deno` is `"undefined"`, as in Node.js.
pub(crate) fn missing_global(message: &str) -> Option<String> {
    let name = message.strip_suffix(" is not defined")?;
    if matches!(name, "Deno" | "Bun") {
        Some(format!("{name} is not available in Synod; {DENO_ADVICE}"))
    } else if UNDEFINED_GLOBALS.split(' ').any(|it| it == name) {
        Some(format!("{name} is not available in Synod"))
    } else {
        None
    }
}

/// Refuses a module that is neither in the library nor a file of the program.
pub(super) fn refuse_module(specifier: &str, context: &Context) -> JsError {
    let name = specifier.strip_prefix("node:").unwrap_or(specifier);
    let root = name.split('/').next().unwrap_or_default();
    let is_for_deno = ["http:", "https:", "jsr:", "npm:", "@std/"];
    let (kind, advice) = if is_for_deno.iter().any(|start| specifier.starts_with(start)) {
        ("Deno's module", DENO_ADVICE)
    } else if EXTERNAL_MODULES.contains(&root) {
        ("the module", "a node reaches others only by its messages")
    } else if name != specifier || OTHER_MODULES.contains(&root) {
        ("the module", "the manual's page on the interface of a node lists the modules that are")
    } else if root.is_empty() {
        ("the file", "name a file of the program by a path that starts with ./")
    } else if matches!(root, "uuid" | "nanoid" | "ulid") {
        ("the npm package", "use randomUUID of node:crypto")
    } else {
        let advice = "put it into one file with your code: npx esbuild MAIN --bundle \
            --platform=node --outfile=bundle.js. For a file of your own, start the path with ./";
        ("the npm package", advice)
    };
    refuse_with(&format!("{kind} {}", quoted(&printable(specifier, 60))), Some(advice), context)
}

pub(super) fn install(context: &mut Context) -> JsResult<()> {
    for name in GLOBALS.split(' ') {
        let is_namespace = matches!(name, "Atomics" | "Intl" | "WebAssembly");
        let kind = if is_namespace { Type::Object } else { Type::Function };
        let get = NativeFunction::from_copy_closure(move |_, _, context| {
            stand_in(name, None, kind, context)
        });
        // A program may have a global of its own with this name, or bring a polyfill.
        let set = NativeFunction::from_copy_closure(move |_, args, context| {
            global_object(context).delete_property_or_throw(key(name), context)?;
            put(&global_object(context), name, args.get_or_undefined(0).clone());
            Ok(JsValue::undefined())
        });
        let accessor = PropertyDescriptor::builder()
            .get(function(name, get, context))
            .set(function(name, set, context))
            .enumerable(false)
            .configurable(true);
        global_object(context).delete_property_or_throw(key(name), context)?;
        global_object(context).insert_property(key(name), accessor);
    }
    let array = context.intrinsics().constructors().array().constructor();
    methods(
        &array,
        &[("fromAsync", |_, _, context| Err(refuse("Array.fromAsync", context)))],
        context,
    );
    Ok(())
}

fn refusal(name: &str, advice: Option<&str>, context: &Context) -> JsObject {
    let body = NativeFunction::from_copy_closure_with_captures(
        |_, _, (name, advice), context| Err(refuse_with(name, advice.as_deref(), context)),
        (name.to_owned(), advice.map(str::to_owned)),
    );
    function(name, body, context)
}

/// A value that has the `typeof` of something missing, and refuses every use. So code can test for
/// a feature. Nothing can stand in for a primitive, whose uses are not seen.
fn stand_in(
    name: &str,
    advice: Option<&str>,
    kind: Type,
    context: &mut Context,
) -> JsResult<JsValue> {
    let proxy = context.intrinsics().constructors().proxy().constructor();
    let target = match kind {
        Type::Function => proxy.clone(),
        Type::Object => object(context),
        Type::Primitive => return Err(refuse_with(name, advice, context)),
    };
    let handler = JsObject::with_null_proto();
    for trap in ["apply", "construct", "get", "has", "ownKeys", "set"] {
        handler.create_data_property(key(trap), refusal(name, advice, context), context)?;
    }
    proxy.construct(&[target.into(), handler.into()], None, context).map(JsValue::from)
}

/// The type of a member in Node.js, if that has it.
fn member_type(owner: &str, member: &str) -> Option<Type> {
    let mut words = MEMBERS.split_whitespace();
    words.find(|word| word.strip_suffix(':') == Some(owner)).expect("each object has a paragraph");
    words.take_while(|word| !word.ends_with(':')).find_map(|word| {
        match word.strip_prefix(member)? {
            "()" => Some(Type::Function),
            "{}" => Some(Type::Object),
            "" => Some(Type::Primitive),
            _ => None,
        }
    })
}

/// An object with these methods, which refuses the other members that it has in Node.js.
pub(super) fn except(
    name: &str,
    available: &[(&str, Native)],
    context: &mut Context,
) -> JsResult<JsObject> {
    let result = object(context);
    methods(&result, available, context);
    refuse_missing(&result, name.to_owned(), None, context)?;
    Ok(result)
}

/// Makes an object refuse each member that it lacks and has in Node.js, as `name.member`.
pub(super) fn refuse_missing(
    owner: &JsObject,
    name: String,
    advice: Option<String>,
    context: &mut Context,
) -> JsResult<()> {
    let get = |_: &JsValue,
               args: &[JsValue],
               (name, advice): &(String, Option<String>),
               context: &mut Context| {
        let inherited = args.get_or_undefined(0).to_object(context)?;
        let wanted = args.get_or_undefined(1).to_property_key(context)?;
        if !inherited.has_property(wanted.clone(), context)?
            && let Some(member) = key_text(&wanted)
            && let Some(kind) = member_type(name, &member)
        {
            return stand_in(&format!("{name}.{member}"), advice.as_deref(), kind, context);
        }
        inherited.get(wanted, context)
    };
    let handler = JsObject::with_null_proto();
    let get = NativeFunction::from_copy_closure_with_captures(get, (name, advice));
    method(&handler, "get", get, context);
    let inherited = JsObject::with_null_proto();
    inherited.set_prototype(owner.prototype());
    let proxy = context.intrinsics().constructors().proxy().constructor();
    owner.set_prototype(Some(proxy.construct(
        &[inherited.into(), handler.into()],
        None,
        context,
    )?));
    Ok(())
}
