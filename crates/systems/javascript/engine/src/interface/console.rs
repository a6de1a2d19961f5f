//! The object `console`.

use std::slice::Iter;

use boa_engine::{Context, JsArgs, JsObject, JsResult, JsValue};
use javascript_wire::{Effect, limits};

use super::{maelstrom, unavailable};
use crate::host::{Host, global_object};
use crate::inspect::inspect;
use crate::native::{Native, as_text, key, string};
use crate::text::printable;

const METHODS: &[(&str, Native)] = &[
    ("log", log),
    ("info", log),
    ("debug", log),
    ("warn", warn),
    ("error", warn),
    ("trace", warn),
    ("dir", warn),
    ("table", warn),
    ("assert", assert),
];

pub(super) fn create(context: &mut Context) -> JsResult<JsObject> {
    unavailable::except("console", METHODS, context)
}

/// Writes to standard output, which carries the messages of a program for Maelstrom.
fn log(this: &JsValue, args: &[JsValue], context: &mut Context) -> JsResult<JsValue> {
    if maelstrom::is_plain_console(&Host::of(context)) {
        return warn(this, args, context);
    }
    let line = format(args, context) + "\n";
    maelstrom::write_output(&line, context).map(|()| JsValue::undefined())
}

fn warn(_: &JsValue, args: &[JsValue], context: &mut Context) -> JsResult<JsValue> {
    let host = Host::of(context);
    if host.step.borrow().console_lines <= limits::CONSOLE_LINES {
        print(&host, &format(args, context));
    }
    host.check().map(|()| JsValue::undefined())
}

fn assert(this: &JsValue, args: &[JsValue], context: &mut Context) -> JsResult<JsValue> {
    if args.get_or_undefined(0).to_boolean() {
        return Ok(JsValue::undefined());
    }
    let details = args.get(1..).unwrap_or_default();
    let heading = string(if details.is_empty() { "Assertion failed" } else { "Assertion failed:" });
    warn(this, &[&[heading], details].concat(), context)
}

/// Adds text to the node's console.
pub(super) fn print(host: &Host, text: &str) {
    for line in text.split('\n') {
        let printed = host.step.borrow().console_lines;
        let line = match printed.cmp(&limits::CONSOLE_LINES) {
            std::cmp::Ordering::Less => printable(line.trim_end_matches('\r'), limits::LINE_CHARS),
            std::cmp::Ordering::Equal => format!("(only {printed} lines of one step are shown)"),
            std::cmp::Ordering::Greater => return,
        };
        host.step.borrow_mut().console_lines += 1;
        host.emit(Effect::Print(line));
    }
}

/// Joins the arguments. A first string may have placeholders such as `%s` for the others.
pub(super) fn format(args: &[JsValue], context: &mut Context) -> String {
    let mut rest = args.iter();
    let mut parts = Vec::new();
    if let Some(template) = args.first().and_then(as_text).filter(|_| args.len() > 1) {
        rest.next();
        parts.push(fill(&template, &mut rest, context));
    }
    parts.extend(rest.map(|value| as_text(value).unwrap_or_else(|| inspect(value, context))));
    parts.join(" ")
}

fn fill(template: &str, values: &mut Iter<'_, JsValue>, context: &mut Context) -> String {
    let mut text = String::new();
    let mut chars = template.chars().peekable();
    while let Some(ch) = chars.next() {
        let is_filled = |kind: &char| ch == '%' && values.len() > 0 && "sdifjoOc".contains(*kind);
        if let Some(kind) = chars.next_if(is_filled) {
            text.extend(values.next().and_then(|value| placeholder(kind, value, context).ok()));
        } else {
            text.push(ch);
            chars.next_if(|next| ch == '%' && *next == '%');
        }
    }
    text
}

fn placeholder(kind: char, value: &JsValue, context: &mut Context) -> JsResult<String> {
    let global = global_object(context);
    let mut call = |owner: &JsObject, name| {
        let function = owner.get(key(name), context)?.to_object(context)?;
        function.call(&JsValue::undefined(), std::slice::from_ref(value), context)
    };
    let value = match kind {
        'c' => return Ok(String::new()),
        'd' | 'i' if value.is_bigint() => value.clone(),
        'd' => call(&global, "Number")?,
        'i' => call(&global, "parseInt")?,
        'f' => call(&global, "parseFloat")?,
        'j' => {
            let json = context.intrinsics().objects().json();
            let stringify = json.get(key("stringify"), context)?.to_object(context)?;
            stringify.call(&JsValue::undefined(), std::slice::from_ref(value), context)?
        }
        _ => value.clone(),
    };
    let text = as_text(&value).filter(|_| matches!(kind, 's' | 'j'));
    Ok(text.unwrap_or_else(|| inspect(&value, context)))
}
