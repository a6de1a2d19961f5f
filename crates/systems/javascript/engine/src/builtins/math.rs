//! The functions of `Math` whose results would differ between machines.

use boa_engine::value::Numeric;
use boa_engine::{Context, JsArgs, JsResult, JsValue, NativeFunction};

use crate::host::Host;
use crate::native::{method, methods};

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

pub(super) fn install(context: &Context) {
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
