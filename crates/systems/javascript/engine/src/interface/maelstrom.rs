//! Standard input and output, through which a program for Maelstrom exchanges its messages.

use boa_engine::{Context, JsArgs, JsObject, JsResult, JsValue};
use javascript_wire::{Effect, limits};

use super::node::{self, is_client, misuse};
use super::{console, unavailable};
use crate::host::{Host, locations};
use crate::json;
use crate::native::{as_text, key, put, string};
use crate::text::{megabytes, printable, quoted};

/// The sender of `init`. The workloads' clients are numbered from 1.
const INITIATOR: &str = "c0";

/// The nodes that Maelstrom itself provides.
const SERVICES: &[&str] = &["lin-kv", "seq-kv", "lww-kv", "lin-tso"];

#[derive(Default)]
pub(crate) struct Stdio {
    /// Whether the program has called `readline.createInterface`.
    is_open: bool,
    listeners: Vec<JsObject>,
    /// The output since the last line break.
    partial_line: String,
}

pub(super) fn is_open(host: &Host) -> bool {
    host.stdio.borrow().is_open
}

pub(crate) fn is_listening(host: &Host) -> bool {
    !host.stdio.borrow().listeners.is_empty()
}

pub(super) fn process(context: &mut Context) -> JsResult<JsObject> {
    let process = unavailable::except("process", &[], context)?;
    put(&process, "stdin", unavailable::except("process.stdin", &[], context)?);
    put(&process, "stdout", unavailable::except("process.stdout", &[("write", stdout)], context)?);
    put(&process, "stderr", unavailable::except("process.stderr", &[("write", stderr)], context)?);
    Ok(process)
}

pub(super) fn readline(context: &mut Context) -> JsResult<JsObject> {
    unavailable::except("readline", &[("createInterface", create_interface)], context)
}

fn create_interface(_: &JsValue, _: &[JsValue], context: &mut Context) -> JsResult<JsValue> {
    Host::of(context).stdio.borrow_mut().is_open = true;
    let interface = unavailable::except("readline.Interface", &[("on", on)], context)?;
    let refuse = boa_engine::NativeFunction::from_fn_ptr(|_, _, context| {
        Err(unavailable::refuse("for await over a readline.Interface", context))
    });
    let refuse = crate::native::function("", refuse, context);
    interface.create_data_property(boa_engine::JsSymbol::async_iterator(), refuse, context)?;
    Ok(interface.into())
}

fn on(this: &JsValue, args: &[JsValue], context: &mut Context) -> JsResult<JsValue> {
    let event = args.get_or_undefined(0).to_string(context)?.to_std_string_lossy();
    let Some(listener) = args.get_or_undefined(1).as_callable() else {
        return Err(misuse("on needs a function", args.get_or_undefined(1), context));
    };
    match event.as_str() {
        "line" => Host::of(context).stdio.borrow_mut().listeners.push(listener),
        // The input never ends or fails.
        "close" | "error" => {}
        _ => return Err(unavailable::refuse(&format!("the event {}", quoted(&event)), context)),
    }
    Ok(this.clone())
}

/// Sends the message `init`.
pub(crate) fn start(context: &mut Context) -> JsResult<()> {
    let host = Host::of(context);
    host.emit(Effect::UsesMaelstrom);
    let ids: Vec<String> = host.boot.all.iter().map(|id| quoted(id)).collect();
    let (id, ids) = (quoted(&host.boot.id), ids.join(","));
    let body = format!(r#"{{"type":"init","msg_id":1,"node_id":{id},"node_ids":[{ids}]}}"#);
    deliver(INITIATOR, &body, context)
}

pub(crate) fn deliver(src: &str, body: &str, context: &mut Context) -> JsResult<()> {
    let host = Host::of(context);
    let (src, dest) = (quoted(src), quoted(&host.boot.id));
    let line = [string(&format!(r#"{{"src":{src},"dest":{dest},"body":{body}}}"#))];
    let listeners = host.stdio.borrow().listeners.clone();
    for listener in listeners {
        listener.call(&JsValue::undefined(), &line, context)?;
    }
    Ok(())
}

fn stdout(this: &JsValue, args: &[JsValue], context: &mut Context) -> JsResult<JsValue> {
    if !is_open(&Host::of(context)) {
        return stderr(this, args, context);
    }
    let text = args.get_or_undefined(0).to_string(context)?.to_std_string_lossy();
    write_output(&text, context).map(|()| true.into())
}

fn stderr(_: &JsValue, args: &[JsValue], context: &mut Context) -> JsResult<JsValue> {
    let text = args.get_or_undefined(0).to_string(context)?.to_std_string_lossy();
    console::print(&Host::of(context), text.strip_suffix('\n').unwrap_or(&text));
    Ok(true.into())
}

/// Sends each complete line as a message.
pub(super) fn write_output(text: &str, context: &mut Context) -> JsResult<()> {
    let host = Host::of(context);
    let text = std::mem::take(&mut host.stdio.borrow_mut().partial_line) + text;
    let (lines, rest) = text.rsplit_once('\n').unwrap_or(("", &text));
    if rest.len() > limits::MESSAGE_BYTES {
        let message =
            format!("a line of output is longer than {}", megabytes(limits::MESSAGE_BYTES));
        return Err(host.stop_at_limit(message, context));
    }
    rest.clone_into(&mut host.stdio.borrow_mut().partial_line);
    for line in lines.lines().filter(|line| !line.trim().is_empty()) {
        // In Node.js the write would succeed, so the program must not be able to catch an error.
        send(line, context).map_err(|error| match error.as_native() {
            Some(error) => host.refuse(error.message().to_owned(), context),
            None => error,
        })?;
    }
    Ok(())
}

fn send(line: &str, context: &mut Context) -> JsResult<()> {
    let host = Host::of(context);
    let Some(message) = json::parse(line, context).ok().and_then(JsValue::into_object) else {
        let line = quoted(&printable(line, 60));
        let advice = "standard output is for messages, so log with console.error";
        return Err(
            host.refuse(format!("the output {line} is not a JSON message; {advice}"), context)
        );
    };
    let to = message.get(key("dest"), context)?;
    let dest = match as_text(&to) {
        Some(dest) if dest == INITIATOR => return Ok(()),
        Some(dest) if host.boot.all.contains(&dest) || is_client(&dest) => dest,
        Some(dest) if SERVICES.contains(&dest.as_str()) => {
            return Err(unavailable::refuse(&format!("Maelstrom's service {dest}"), context));
        }
        _ => {
            let servers = host.boot.all.join(", ");
            let need = format!("a message needs a client or a server ({servers}) as its dest");
            return Err(misuse(&need, &to, context));
        }
    };
    let body = node::body("a line of output", &message.get(key("body"), context)?, context)?;
    // The innermost line is usually in a library that sends every message.
    let main = host.boot.files.first().map(|(name, _)| name);
    let location = locations(context).find(|it| Some(&it.file) == main);
    let location = location.or_else(|| locations(context).next());
    node::transmit(dest, body, location, context).map(drop)
}
