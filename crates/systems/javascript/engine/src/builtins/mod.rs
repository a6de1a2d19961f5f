//! Replaces the parts of the language that differ between machines, or that can crash boa.

mod date;
mod json;
mod locale;
mod math;
mod regexp;
mod sort;

use boa_engine::context::intrinsics::StandardConstructor;
use boa_engine::{
    Context, JsArgs, JsError, JsNativeError, JsObject, JsResult, JsValue, NativeFunction,
};
use javascript_wire::limits;

pub(crate) use self::math::{power, random};
use crate::native::{key, length, method, type_error};
use crate::{journal, work};

pub(crate) fn install(context: &mut Context) -> JsResult<()> {
    math::install(context);
    json::install(context)?;
    sort::install(context);
    journal::install(context)?;
    locale::install(context);
    regexp::install(context);
    date::install(context)?;
    let classes = context.intrinsics().constructors();
    let [array, error, regexp] =
        [classes.array(), classes.error(), classes.regexp()].map(StandardConstructor::prototype);
    // On a deeply nested value, these call each other without any of the user's code in between.
    for (owner, name) in
        [(&array, "join"), (&array, "toLocaleString"), (&error, "toString"), (&regexp, "toString")]
    {
        wrap(
            owner,
            name,
            |this, args, original, context| original.call(this, args, context),
            context,
        )?;
    }
    wrap(&array, "flat", flat, context)
}

/// Replaces a recursive method by one that is given the original.
fn wrap(
    owner: &JsObject,
    name: &str,
    wrapper: fn(&JsValue, &[JsValue], &JsObject, &mut Context) -> JsResult<JsValue>,
    context: &mut Context,
) -> JsResult<()> {
    let original = owner.get(key(name), context)?.to_object(context)?;
    let body =
        move |this: &JsValue, args: &[JsValue], original: &JsObject, context: &mut Context| {
            work::recursive(context, |context| wrapper(this, args, original, context))
        };
    let body = NativeFunction::from_copy_closure_with_captures(body, original);
    method(owner, name, body, context);
    Ok(())
}

pub(crate) fn too_deep(what: &str) -> JsError {
    let message = format!("{what} is nested more than {} deep", limits::VALUE_DEPTH);
    JsNativeError::range().with_message(message).into()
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
