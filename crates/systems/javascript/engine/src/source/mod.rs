//! Turns the text of a file into a function that counts its own work.

mod clarify;
mod duplicates;
mod edit;
mod instrument;
mod nesting;
mod runtime;
mod syntax;
mod tokens;
mod workarounds;

use std::cell::RefCell;
use std::collections::VecDeque;
use std::path::Path;
use std::rc::Rc;

use boa_engine::{Context, JsObject, JsResult, Script, Source};
use javascript_wire::{Failure, FailureKind, Location, limits};

pub(crate) use self::clarify::clarify;
use self::runtime::MARK;
pub(crate) use self::runtime::install;
use self::syntax::SyntaxError;
use self::tokens::Tokens;
use crate::host::Host;

/// The functions that a program may declare.
pub(crate) const HANDLERS: [&str; 5] = ["onStart", "onMessage", "onTimer", "onRequest", "report"];

/// What Node.js gives to a module.
const PARAMETERS: &str = "exports,require,module,__filename,__dirname";

/// The number of files whose rewritten code is kept.
const CACHED_FILES: usize = 32;

type Prepared = Result<Rc<str>, SyntaxError>;

thread_local! {
    /// Every node, restart and seed begins with the same files.
    static CACHE: RefCell<VecDeque<(String, Prepared)>> = const { RefCell::new(VecDeque::new()) };
}

/// Returns a function of [`PARAMETERS`] that runs the file and returns its [`HANDLERS`], and the
/// code from which that function was made.
pub(crate) fn compile(
    name: &str,
    text: &str,
    context: &mut Context,
) -> JsResult<(JsObject, Rc<str>)> {
    let mut code = cached(text).map_err(|SyntaxError { message, line }| {
        let location = Some(Location { file: name.to_owned(), line });
        let message = format!("SyntaxError: {message}");
        Host::of(context).stop(Failure { kind: FailureKind::Syntax, message, location })
    })?;
    let parse = |code: &str, context: &mut Context| {
        Script::parse(Source::from_bytes(code).with_path(Path::new(name)), None, context)
    };
    let script = parse(&code, context).or_else(|_| {
        // The rewriting has misread something, such as a method named `for`. Boa's limit remains.
        context.runtime_limits_mut().set_loop_iteration_limit(limits::WORK as u64);
        code = wrap(&without_header(text));
        parse(&code, context)
    })?;
    Ok((script.evaluate(context)?.to_object(context)?, code))
}

fn cached(text: &str) -> Prepared {
    CACHE.with_borrow_mut(|cache| {
        if let Some((_, prepared)) = cache.iter().find(|(other, _)| other == text) {
            return prepared.clone();
        }
        let prepared = prepare(&without_header(text));
        cache.truncate(CACHED_FILES - 1);
        cache.push_front((text.to_owned(), prepared.clone()));
        prepared
    })
}

fn prepare(text: &str) -> Prepared {
    let tokens = Tokens::new(text);
    let script = syntax::parse(&tokens)?;
    Ok(wrap(&instrument::instrument(&tokens, &script)))
}

/// Drops a byte order mark, and turns a `#!` line into a comment.
fn without_header(text: &str) -> String {
    let text = text.trim_start_matches('\u{feff}');
    text.strip_prefix("#!").map_or_else(|| text.to_owned(), |rest| format!("//{rest}"))
}

fn wrap(body: &str) -> Rc<str> {
    let handlers =
        HANDLERS.map(|it| format!("{it}:typeof {it}=='undefined'?void 0:{it}")).join(",");
    format!("({MARK}=>function({PARAMETERS}){{{body}\n;return{{{handlers}}}}})()").into()
}

/// The line that declares this name.
pub(crate) fn declaration_line(text: &str, name: &str) -> Option<u32> {
    let tokens = Tokens::new(text);
    let declares = |index: &usize| {
        tokens.text(*index) == name
            && matches!(tokens.before(*index), "function" | "const" | "let" | "var")
    };
    (0..tokens.all.len()).find(declares).map(|index| tokens.all[index].position.0)
}
