//! Replaces the parts of the language that differ between machines, or recurse without a bound.

use boa_engine::object::builtins::JsArray;
use boa_engine::property::PropertyKey;
use boa_engine::value::Numeric;
use boa_engine::{
    Context, JsArgs, JsNativeError, JsObject, JsResult, JsValue, NativeFunction, js_string,
};
use javascript_wire::limits;

use crate::host::Host;
use crate::json::{self, Unwritable};
use crate::native::{
    enumerable_keys, function, key, length, method, methods, object, put, string, type_error,
};
use crate::text::megabytes;
use crate::work;

type Unary = fn(f64) -> f64;

/// The functions of `Math` whose results the standard leaves to the platform.
const APPROXIMATED: &[(&str, Unary)] = &[
    ("acos", libm::acos),
    ("acosh", libm::acosh),
    ("asin", libm::asin),
    ("asinh", libm::asinh),
    ("atan", libm::atan),
    ("atanh", libm::atanh),
    ("cbrt", libm::cbrt),
    ("cos", libm::cos),
    ("cosh", libm::cosh),
    ("exp", libm::exp),
    ("expm1", libm::expm1),
    ("log", libm::log),
    ("log10", libm::log10),
    ("log1p", libm::log1p),
    ("log2", libm::log2),
    ("sin", libm::sin),
    ("sinh", libm::sinh),
    ("tan", libm::tan),
    ("tanh", libm::tanh),
];

pub(crate) fn install(context: &mut Context) -> JsResult<()> {
    let math = context.intrinsics().objects().math();
    for &(name, apply) in APPROXIMATED {
        let body = NativeFunction::from_copy_closure(move |_, args, context| {
            Ok(apply(args.get_or_undefined(0).to_number(context)?).into())
        });
        method(&math, name, body, context);
    }
    methods(
        &math,
        &[("atan2", atan2), ("hypot", hypot), ("pow", pow), ("random", random)],
        context,
    );

    let json = context.intrinsics().objects().json();
    // It would pass its argument to boa's parser.
    json.delete_property_or_throw(key("rawJSON"), context)?;
    methods(&json, &[("parse", parse)], context);
    wrap(&json, "stringify", stringify, context)?;
    let array = context.intrinsics().constructors().array().prototype();
    wrap(&array, "flat", flat, context)
}

/// Replaces a method by one that is given the original.
fn wrap(
    owner: &JsObject,
    name: &str,
    wrapper: fn(&JsValue, &[JsValue], &JsObject, &mut Context) -> JsResult<JsValue>,
    context: &mut Context,
) -> JsResult<()> {
    let original = owner.get(key(name), context)?.to_object(context)?;
    let body = NativeFunction::from_copy_closure_with_captures(wrapper, original);
    method(owner, name, body, context);
    Ok(())
}

#[expect(clippy::unnecessary_wraps, reason = "the signature of a native function")]
pub(crate) fn random(_: &JsValue, _: &[JsValue], context: &mut Context) -> JsResult<JsValue> {
    Ok(Host::of(context).random().into())
}

fn two_numbers(args: &[JsValue], context: &mut Context) -> JsResult<(f64, f64)> {
    Ok((args.get_or_undefined(0).to_number(context)?, args.get_or_undefined(1).to_number(context)?))
}

fn atan2(_: &JsValue, args: &[JsValue], context: &mut Context) -> JsResult<JsValue> {
    two_numbers(args, context).map(|(y, x)| libm::atan2(y, x).into())
}

fn hypot(_: &JsValue, args: &[JsValue], context: &mut Context) -> JsResult<JsValue> {
    let mut length = 0.0;
    for side in args {
        length = libm::hypot(length, side.to_number(context)?);
    }
    Ok(length.into())
}

fn pow(_: &JsValue, args: &[JsValue], context: &mut Context) -> JsResult<JsValue> {
    let (base, exponent) = two_numbers(args, context)?;
    // In these cases C gives 1.
    let is_undefined = !exponent.is_finite() && base.abs().total_cmp(&1.0).is_eq();
    Ok(if is_undefined { JsValue::nan() } else { libm::pow(base, exponent).into() })
}

/// The operator `**`, which `source` turns into a call.
pub(crate) fn power(this: &JsValue, args: &[JsValue], context: &mut Context) -> JsResult<JsValue> {
    let base = args.get_or_undefined(0).to_numeric(context)?;
    let exponent = args.get_or_undefined(1).to_numeric(context)?;
    if let (Numeric::Number(base), Numeric::Number(exponent)) = (&base, &exponent) {
        return pow(this, &[(*base).into(), (*exponent).into()], context);
    }
    JsValue::from(base).pow(&exponent.into(), context)
}

pub(crate) fn too_deep(what: &str) -> boa_engine::JsError {
    let message = format!("{what} is nested more than {} deep", limits::VALUE_DEPTH);
    JsNativeError::range().with_message(message).into()
}

fn parse(_: &JsValue, args: &[JsValue], context: &mut Context) -> JsResult<JsValue> {
    let text = args.get_or_undefined(0).to_string(context)?.to_std_string_lossy();
    let value = json::parse(&text, context)?;
    let Some(reviver) = args.get_or_undefined(1).as_callable() else { return Ok(value) };
    let root = object(context);
    put(&root, "", value);
    revive(&root, &key(""), &reviver, 0, context)
}

fn revive(
    holder: &JsObject,
    key: &PropertyKey,
    reviver: &JsObject,
    depth: usize,
    context: &mut Context,
) -> JsResult<JsValue> {
    let value = holder.get(key.clone(), context)?;
    if let Some(object) = value.as_object() {
        if depth > limits::VALUE_DEPTH {
            return Err(too_deep("the value of JSON.parse"));
        }
        for key in enumerable_keys(&object, context)? {
            match revive(&object, &key, reviver, depth + 1, context)? {
                new if new.is_undefined() => object.delete_property_or_throw(key, context)?,
                new => object.create_data_property(key, new, context)?,
            };
        }
    }
    reviver.call(&holder.clone().into(), &[key.into(), value], context)
}

fn stringify(
    this: &JsValue,
    args: &[JsValue],
    original: &JsObject,
    context: &mut Context,
) -> JsResult<JsValue> {
    let [value, replacer, space] = [0, 1, 2].map(|index| args.get_or_undefined(index).clone());
    let too_large = || format!("JSON.stringify made more than {}", megabytes(limits::STEP_BYTES));
    let has_list = replacer.as_object().is_some_and(|it| it.is_array());
    if has_list {
        // A list of keys leaves no room for a function that watches the depth.
        json::lenient(&value, "value", limits::STEP_BYTES, context)
            .map_err(|error| error.into_error(too_large, context))?;
        return original.call(this, args, context);
    }
    if !replacer.is_callable() && space.is_undefined() {
        match json::strict(&value, "value", limits::STEP_BYTES, context) {
            Ok(text) => return Ok(string(&text)),
            Err(Unwritable::Unsupported(_)) => {}
            Err(error) => return Err(error.into_error(too_large, context)),
        }
    }
    let holders = JsArray::new(context)?;
    let watch = NativeFunction::from_copy_closure_with_captures(watch_depth, (replacer, holders));
    original.call(this, &[value, function("", watch, context).into(), space], context)
}

/// A replacer for `JSON.stringify` that calls the user's, and keeps the path to the current value.
fn watch_depth(
    holder: &JsValue,
    args: &[JsValue],
    (replacer, path): &(JsValue, JsArray),
    context: &mut Context,
) -> JsResult<JsValue> {
    work::count(&Host::of(context), context)?;
    let mut depth = length(path, context)?;
    while depth > 0 && !path.get(depth - 1, context)?.strict_equals(holder) {
        depth -= 1;
    }
    let value = match replacer.as_callable() {
        Some(replacer) => replacer.call(holder, args, context)?,
        None => args.get_or_undefined(1).clone(),
    };
    if value.is_object() {
        if depth as usize > limits::VALUE_DEPTH {
            return Err(too_deep("the value of JSON.stringify"));
        }
        path.set(js_string!("length"), depth, true, context)?;
        path.create_data_property(depth, value.clone(), context)?;
    }
    Ok(value)
}

/// `Array.prototype.flat`, whose recursion is bounded only by its argument.
fn flat(
    this: &JsValue,
    args: &[JsValue],
    original: &JsObject,
    context: &mut Context,
) -> JsResult<JsValue> {
    let limit = u32::try_from(limits::VALUE_DEPTH).expect("the limit is small");
    let depth = args.get_or_undefined(0);
    let depth = if depth.is_undefined() { 1.0 } else { depth.to_number(context)? };
    if depth.is_nan() || depth <= limit.into() {
        return original.call(this, &[depth.into()], context);
    }
    let result = original.call(this, &[limit.into()], context)?;
    let array = result.as_object().ok_or_else(|| type_error("flat needs an array".to_owned()))?;
    for index in 0..length(&array, context)? {
        if array.get(index, context)?.as_object().is_some_and(|it| it.is_array()) {
            return Err(too_deep("the array"));
        }
    }
    Ok(result)
}
