//! The global names that the rewritten code uses.

use boa_engine::builtins::proxy::Proxy;
use boa_engine::property::{PropertyDescriptor, PropertyDescriptorBuilder};
use boa_engine::{
    Context, JsArgs, JsNativeError, JsObject, JsResult, JsSymbol, JsValue, NativeFunction,
};

use crate::host::global_object;
use crate::inspect::describe;
use crate::native::{Native, call_static, function, key, type_error};
use crate::{builtins, journal, work};

pub(super) const COUNT_CALL: &str = "$call$";
pub(super) const COUNT_ITERATION: &str = "$loop$";
pub(super) const POWER: &str = "$power$";
/// Records a store into its argument, and returns that.
pub(super) const STORE: &str = "$store$";
/// A variable that is assigned only so that boa records a line.
pub(super) const MARK: &str = "$line$";
/// Like [`MARK`], but the assignment fails if the value cannot be iterated.
pub(super) const ITERABLE: &str = "$iterable$";
/// Like [`MARK`], but the assignment fails if the value cannot be destructured.
pub(super) const OBJECT: &str = "$object$";
/// Like [`MARK`], but the assignment fails if a derived class cannot construct the value.
pub(super) const INSTANCE: &str = "$instance$";
/// Like [`MARK`], but the assignment prepares the value for `for…in`.
pub(super) const ENUMERABLE: &str = "$enumerable$";
/// Stands for a variable before its declaration: reading or assigning it fails.
pub(super) const EARLY: &str = "$early$";

/// A symbol that is no object's key.
pub(super) const ABSENT: &str = "$absent$";
/// Followed by a number, it names a variable that a workaround declares.
pub(super) const TEMPORARY: &str = "$temporary$";

/// The property of `import.meta` in which an ES module leaves its handlers.
pub(crate) const DECLARED: &str = "$declared$";

pub(super) fn is_reserved(name: &str) -> bool {
    [
        COUNT_CALL,
        COUNT_ITERATION,
        POWER,
        STORE,
        MARK,
        ITERABLE,
        OBJECT,
        INSTANCE,
        ENUMERABLE,
        EARLY,
        ABSENT,
    ]
    .contains(&name)
        || name.starts_with(TEMPORARY)
}

pub(crate) fn install(context: &Context) {
    let native = |name, body: Native| function(name, NativeFunction::from_fn_ptr(body), context);
    let define = |name, property: PropertyDescriptorBuilder| {
        let fixed = property.configurable(false).enumerable(false);
        global_object(context).insert_property(key(name), fixed);
    };
    let constant = |name, body| {
        define(name, PropertyDescriptor::builder().value(native(name, body)).writable(false));
    };
    let setter = |name, body| {
        define(
            name,
            PropertyDescriptor::builder().get(JsValue::undefined()).set(native(name, body)),
        );
    };
    constant(COUNT_CALL, work::count_call);
    constant(COUNT_ITERATION, work::count_iteration);
    constant(STORE, journal::store);
    constant(POWER, builtins::power);
    let absent = JsSymbol::new(None).expect("fewer than 2^64 symbols exist");
    define(ABSENT, PropertyDescriptor::builder().value(absent).writable(false));
    setter(ITERABLE, check_iterable);
    setter(OBJECT, check_object);
    setter(INSTANCE, check_instance);
    setter(ENUMERABLE, expose_prototypes);
    let too_early = native(EARLY, |_, _, _| {
        let message = "a variable is assigned before its declaration";
        Err(JsNativeError::reference().with_message(message).into())
    });
    define(EARLY, PropertyDescriptor::builder().get(too_early.clone()).set(too_early));
}

fn check_iterable(_: &JsValue, args: &[JsValue], context: &mut Context) -> JsResult<JsValue> {
    let value = args.get_or_undefined(0);
    let is_iterable = match value.as_object() {
        Some(object) => {
            !object.is_ordinary() || object.has_property(JsSymbol::iterator(), context)?
        }
        None => value.is_string(),
    };
    if is_iterable {
        return Ok(JsValue::undefined());
    }
    let advice = if value.is_object() { "; use Object.keys, values or entries" } else { "" };
    Err(type_error(format!("{} is not iterable{advice}", describe(value, context))))
}

fn check_object(_: &JsValue, args: &[JsValue], context: &mut Context) -> JsResult<JsValue> {
    let value = args.get_or_undefined(0);
    if value.is_null_or_undefined() {
        return Err(type_error(format!("cannot destructure {}", describe(value, context))));
    }
    Ok(JsValue::undefined())
}

fn check_instance(_: &JsValue, args: &[JsValue], context: &mut Context) -> JsResult<JsValue> {
    let value = args.get_or_undefined(0);
    if value.is_object() || value.is_undefined() {
        return Ok(JsValue::undefined());
    }
    let value = describe(value, context);
    Err(type_error(format!("the constructor of a derived class cannot return {value}")))
}

/// Boa's `for…in` does not ask a proxy for its prototype. So this asks, and leaves the answer where
/// boa looks.
fn expose_prototypes(_: &JsValue, args: &[JsValue], context: &mut Context) -> JsResult<JsValue> {
    if let Some(proxy) = args.get_or_undefined(0).as_object().filter(JsObject::is::<Proxy>) {
        let class = context.intrinsics().constructors().object().constructor();
        proxy.set_prototype(call_static(&class, "getPrototypeOf", &proxy, context)?.as_object());
    }
    Ok(JsValue::undefined())
}
