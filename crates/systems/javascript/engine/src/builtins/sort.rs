//! `sort` and `toSorted`, with a fixed result even for a comparator that is not an order.
//!
//! Boa uses Rust's sort, which panics on such a comparator, as in the common shuffle
//! `sort(() => Math.random() - 0.5)`.

use boa_engine::object::builtins::JsArray;
use boa_engine::{Context, JsArgs, JsObject, JsResult, JsValue};

use crate::inspect::describe;
use crate::native::{key, length, methods, type_error};

/// Fewer values than this are sorted by insertion, as in Node.js 20. Stored runs depend on that.
const SHORT: usize = 64;

/// Whether the first value belongs after the second.
type Follows = fn(&JsValue, &JsValue, &mut Context) -> JsResult<bool>;

pub(super) fn install(context: &Context) {
    let classes = context.intrinsics().constructors();
    methods(&classes.array().prototype(), &[("sort", sort), ("toSorted", to_sorted)], context);
    let typed = classes.typed_array().prototype();
    methods(&typed, &[("sort", sort_typed), ("toSorted", to_sorted_typed)], context);
}

fn sort(this: &JsValue, args: &[JsValue], context: &mut Context) -> JsResult<JsValue> {
    let as_text: Follows = |a, b, context| Ok(a.to_string(context)? > b.to_string(context)?);
    sort_in_place(&this.to_object(context)?, args.get_or_undefined(0), as_text, context)
}

fn sort_typed(this: &JsValue, args: &[JsValue], context: &mut Context) -> JsResult<JsValue> {
    let as_number: Follows =
        |a, b, context| Ok(a.gt(b, context)? || a.as_number().is_some_and(f64::is_nan));
    sort_in_place(&this.to_object(context)?, args.get_or_undefined(0), as_number, context)
}

fn to_sorted(this: &JsValue, args: &[JsValue], context: &mut Context) -> JsResult<JsValue> {
    let array = this.to_object(context)?;
    let elements = (0..length(&array, context)?).map(|index| array.get(index, context));
    let elements = elements.collect::<JsResult<Vec<_>>>()?;
    sort(&JsArray::from_iter(elements, context).into(), args, context)
}

fn to_sorted_typed(this: &JsValue, args: &[JsValue], context: &mut Context) -> JsResult<JsValue> {
    let slice = this.to_object(context)?.get(key("slice"), context)?.to_object(context)?;
    sort_typed(&slice.call(this, &[], context)?, args, context)
}

fn sort_in_place(
    array: &JsObject,
    compare: &JsValue,
    default: Follows,
    context: &mut Context,
) -> JsResult<JsValue> {
    if !compare.is_undefined() && !compare.is_callable() {
        let found = describe(compare, context);
        return Err(type_error(format!("sort needs a function, but got {found}")));
    }
    let length = length(array, context)?;
    let mut present = Vec::new();
    for index in 0..length {
        if array.has_property(index, context)? {
            present.push(array.get(index, context)?);
        }
    }
    let (undefined, values): (Vec<_>, Vec<_>) =
        present.into_iter().partition(JsValue::is_undefined);
    let sorted = match compare.as_callable() {
        Some(compare) => sort_by(values, &compare, context)?,
        None => merge_sort(values, &mut |a, b| default(a, b, context))?,
    };
    let mut values = sorted.into_iter().chain(undefined);
    for index in 0..length {
        match values.next() {
            Some(value) => array.set(index, value, true, context)?,
            None => array.delete_property_or_throw(index, context)?,
        };
    }
    Ok(array.clone().into())
}

fn sort_by(
    values: Vec<JsValue>,
    compare: &JsObject,
    context: &mut Context,
) -> JsResult<Vec<JsValue>> {
    // Node.js asks only whether the later value is less, so `a > b` as a comparator sorts nothing.
    let mut follows = |a: &JsValue, b: &JsValue| {
        let order = compare.call(&JsValue::undefined(), &[b.clone(), a.clone()], context)?;
        Ok(order.to_number(context)? < 0.0)
    };
    if values.len() < SHORT {
        insertion_sort(values, &mut follows)
    } else {
        merge_sort(values, &mut follows)
    }
}

/// Takes the run with which the values begin, and inserts the others by binary search.
fn insertion_sort(
    mut values: Vec<JsValue>,
    follows: &mut impl FnMut(&JsValue, &JsValue) -> JsResult<bool>,
) -> JsResult<Vec<JsValue>> {
    let [first, second, ..] = &values[..] else { return Ok(values) };
    let descends = follows(first, second)?;
    let mut run = 2;
    while run < values.len() && follows(&values[run - 1], &values[run])? == descends {
        run += 1;
    }
    if descends {
        values[..run].reverse();
    }
    for next in run..values.len() {
        let mut places = 0..next;
        while !places.is_empty() {
            let middle = places.start.midpoint(places.end);
            if follows(&values[middle], &values[next])? {
                places.end = middle;
            } else {
                places.start = middle + 1;
            }
        }
        values[places.start..=next].rotate_right(1);
    }
    Ok(values)
}

fn merge_sort(
    mut values: Vec<JsValue>,
    follows: &mut impl FnMut(&JsValue, &JsValue) -> JsResult<bool>,
) -> JsResult<Vec<JsValue>> {
    if values.len() < 2 {
        return Ok(values);
    }
    let mut merged = Vec::with_capacity(values.len());
    let right = values.split_off(values.len() / 2);
    let mut left = merge_sort(values, follows)?.into_iter().peekable();
    let mut right = merge_sort(right, follows)?.into_iter().peekable();
    while let (Some(a), Some(b)) = (left.peek(), right.peek()) {
        merged.extend(if follows(a, b)? { right.next() } else { left.next() });
    }
    merged.extend(left.chain(right));
    Ok(merged)
}
