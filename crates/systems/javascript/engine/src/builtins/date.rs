//! Refuses the informal dates that Node.js reads, and for which boa has `NaN`.

use boa_engine::object::builtins::JsDate;
use boa_engine::property::PropertyDescriptor;
use boa_engine::{Context, JsArgs, JsObject, JsResult, JsValue};

use super::wrap;
use crate::host::global_object;
use crate::interface::unavailable::refuse_with;
use crate::native::{as_text, key, length, methods};
use crate::text::{printable, quoted};

pub(super) fn install(context: &mut Context) -> JsResult<()> {
    let classes = context.intrinsics().constructors();
    let (date, prototype) = (classes.date().constructor(), classes.date().prototype());
    let proxy = classes.proxy().constructor();
    wrap(&date, "parse", parse, context)?;

    let handler = JsObject::with_null_proto();
    methods(&handler, &[("construct", construct)], context);
    let class = proxy.construct(&[date.into(), handler.into()], None, context)?;
    let property = PropertyDescriptor::builder().value(class).writable(true).configurable(true);
    let property = property.enumerable(false).build();
    prototype.insert_property(key("constructor"), property.clone());
    global_object(context).insert_property(key("Date"), property);
    Ok(())
}

fn parse(
    this: &JsValue,
    args: &[JsValue],
    original: &JsObject,
    context: &mut Context,
) -> JsResult<JsValue> {
    let time = original.call(this, args, context)?;
    require_readable(args.get_or_undefined(0), &time, context)?;
    Ok(time)
}

/// The trap of the proxy: its arguments are the class, an array of arguments, and `new.target`.
fn construct(_: &JsValue, trap: &[JsValue], context: &mut Context) -> JsResult<JsValue> {
    let class = trap.get_or_undefined(0).to_object(context)?;
    let list = trap.get_or_undefined(1).to_object(context)?;
    let new_target = trap.get_or_undefined(2).to_object(context)?;
    let indexes = 0..length(&list, context)?;
    let args = indexes.map(|index| list.get(index, context)).collect::<JsResult<Vec<_>>>()?;
    let date = class.construct(&args, Some(&new_target), context)?;
    if let [text] = &args[..] {
        let time = JsDate::from_object(date.clone())?.get_time(context)?;
        require_readable(text, &time, context)?;
    }
    Ok(date.into())
}

/// Node.js finds a date in almost any text with a digit, and in none without.
fn require_readable(text: &JsValue, time: &JsValue, context: &Context) -> JsResult<()> {
    if let Some(text) = as_text(text)
        && text.contains(|character: char| character.is_ascii_digit())
        && time.as_number().is_some_and(f64::is_nan)
    {
        let name = format!("the date {}", quoted(&printable(&text, 60)));
        return Err(refuse_with(&name, Some("write it as toISOString does"), context));
    }
    Ok(())
}
