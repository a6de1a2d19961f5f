//! `JSON.parse` and `JSON.stringify`, with a bound on their recursion.

use boa_engine::object::builtins::JsArray;
use boa_engine::property::PropertyKey;
use boa_engine::{Context, JsArgs, JsObject, JsResult, JsValue, NativeFunction, js_string};
use javascript_wire::limits;

use super::{too_deep, wrap};
use crate::host::Host;
use crate::json::{self, Unwritable};
use crate::native::{enumerable_keys, function, key, length, methods, object, put, string};
use crate::text::megabytes;
use crate::work;

pub(super) fn install(context: &mut Context) -> JsResult<()> {
    let json = context.intrinsics().objects().json();
    // It would pass its argument to boa's parser.
    json.delete_property_or_throw(key("rawJSON"), context)?;
    methods(&json, &[("parse", parse)], context);
    wrap(&json, "stringify", stringify, context)
}

fn parse(_: &JsValue, args: &[JsValue], context: &mut Context) -> JsResult<JsValue> {
    let text = args.get_or_undefined(0).to_string(context)?.to_std_string_lossy();
    let value = json::parse(&text, context)?;
    let Some(reviver) = args.get_or_undefined(1).as_callable() else { return Ok(value) };
    let root = object(context);
    put(&root, "", value);
    work::recursive(context, |context| revive(&root, &key(""), &reviver, 0, context))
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
