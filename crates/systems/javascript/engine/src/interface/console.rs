//! The object `console`.

use boa_engine::{Context, JsArgs, JsObject, JsResult, JsValue};
use javascript_wire::{Effect, limits};

use super::{maelstrom, unavailable};
use crate::host::Host;
use crate::inspect::inspect;
use crate::native::{Native, as_text, string};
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
    if !maelstrom::is_open(&Host::of(context)) {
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
fn format(args: &[JsValue], context: &mut Context) -> String {
    let mut show = |value: &JsValue| as_text(value).unwrap_or_else(|| inspect(value, context));
    let Some((first, rest)) = args.split_first() else { return String::new() };
    let template = show(first);
    if rest.is_empty() {
        return template;
    }
    let mut rest = rest.iter();
    let mut text = String::new();
    let mut chars = template.chars().peekable();
    while let Some(ch) = chars.next() {
        let is_marker = ch == '%' && first.is_string();
        if is_marker && rest.len() > 0 && chars.next_if(|it| "sdifjoO".contains(*it)).is_some() {
            text.extend(rest.next().map(&mut show));
        } else {
            text.push(ch);
            chars.next_if(|next| is_marker && *next == '%');
        }
    }
    for value in rest {
        text.extend([" ", &show(value)]);
    }
    text
}
