//! `node.say`, `node.label` and `node.show`: what a program adds to its picture. None of them
//! affects the run.

use boa_engine::{Context, JsArgs, JsResult, JsValue};
use javascript_wire::{Effect, KeyMark, Tone, limits};

use super::node::{forbid_in_report, misuse};
use crate::host::{Host, Quota, location};
use crate::json;
use crate::native::{as_text, key};
use crate::text::{grouped, printable};

pub(super) fn say(_: &JsValue, args: &[JsValue], context: &mut Context) -> JsResult<JsValue> {
    let text = text("node.say", "\"votes yes\"", args.get_or_undefined(0), context)?;
    let text = printable(text.trim_end_matches('.'), limits::SAID_CHARS);
    let mark = key_mark(args.get_or_undefined(1), context)?;
    Host::of(context).emit(Effect::Say(text, location(context), mark));
    Ok(JsValue::undefined())
}

/// Reads `{ rank, routine }`. Any other value is ignored, because released programs may pass one,
/// such as a message that happens to have a rank.
fn key_mark(value: &JsValue, context: &mut Context) -> JsResult<Option<KeyMark>> {
    let Some(options) = value.as_object().filter(boa_engine::JsObject::is_ordinary) else {
        return Ok(None);
    };
    let names = options.own_property_keys(context)?;
    let known = ["rank", "routine"].map(key);
    if !names.contains(&known[0]) || !names.iter().all(|name| known.contains(name)) {
        return Ok(None);
    }
    let given = options.get(key("rank"), context)?;
    let Some(rank) = (1..=limits::RANK).find(|rank| given.strict_equals(&(*rank).into())) else {
        let need = format!("node.say needs a whole number from 1 to {} as its rank", limits::RANK);
        return Err(misuse(&need, &given, context));
    };
    let is_routine = options.get(key("routine"), context)?.to_boolean();
    Ok(Some(KeyMark { rank, is_routine }))
}

pub(super) fn label(_: &JsValue, args: &[JsValue], context: &mut Context) -> JsResult<JsValue> {
    let argument = args.get_or_undefined(0);
    // A logical clock is the most common label.
    let argument =
        if argument.is_number() { argument.to_string(context)?.into() } else { argument.clone() };
    let text = text("node.label", "\"t = 3\"", &argument, context)?;
    Host::of(context).emit(Effect::Label(printable(&text, limits::LABEL_CHARS)));
    Ok(JsValue::undefined())
}

/// Unlike the others, it may be called in `report`, which sees the state after every step.
pub(super) fn show(_: &JsValue, args: &[JsValue], context: &mut Context) -> JsResult<JsValue> {
    let (host, row) = (Host::of(context), args.get_or_undefined(0));
    host.spend(Quota::PictureCalls, 1, context)?;
    if !row.as_object().is_some_and(|it| it.is_ordinary()) {
        return Err(misuse("node.show needs an object such as { balance: 100 }", row, context));
    }
    let too_large =
        || format!("a row of node.show has more than {} bytes", grouped(limits::ROW_BYTES));
    let row = json::strict(row, "row", limits::ROW_BYTES, context)
        .map_err(|error| error.into_error(too_large, context))?;
    let effect = Effect::Show { row, tone: tone(args.get_or_undefined(1), context)? };
    if host.shown.replace(Some(effect.clone())).as_ref() != Some(&effect) {
        host.emit(effect);
    }
    Ok(JsValue::undefined())
}

fn text(caller: &str, example: &str, value: &JsValue, context: &mut Context) -> JsResult<String> {
    let host = Host::of(context);
    forbid_in_report(&host, caller)?;
    host.spend(Quota::PictureCalls, 1, context)?;
    let text = as_text(value).map(|it| it.trim().to_owned()).filter(|it| !it.is_empty());
    text.ok_or_else(|| misuse(&format!("{caller} needs a text such as {example}"), value, context))
}

fn tone(value: &JsValue, context: &mut Context) -> JsResult<Option<Tone>> {
    match as_text(value).as_deref() {
        None if value.is_null_or_undefined() => Ok(None),
        Some("good") => Ok(Some(Tone::Good)),
        Some("warning") => Ok(Some(Tone::Warning)),
        Some("bad") => Ok(Some(Tone::Bad)),
        _ => {
            let need = "node.show needs the colour \"good\", \"warning\" or \"bad\", or none";
            Err(misuse(need, value, context))
        }
    }
}
