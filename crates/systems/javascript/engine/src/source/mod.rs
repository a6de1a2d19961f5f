//! Turns the text of a file into code that counts its own work.
//!
//! That happens once for each text. Most files are also compiled only once (`shared`).
//!
//! Boa's parser reads the file (`syntax`), and passes over its `tree` edit the text: `counters`
//! counts work, `stores` records changes of objects, and `marks` gives errors their line.
//! Others avoid boa's bugs: `keys` turns its caches off, `receivers` keeps `this`, `early` and
//! `hoisting` correct the scope of names, and `workarounds` does the rest.
//! A file runs with all of these edits, or is refused. Two more passes find its `links` to other
//! modules, and the functions that were meant as `handlers`. `listing` describes a file to those who
//! explain a failure.

mod cases;
mod counters;
mod culprit;
mod early;
mod edit;
mod handlers;
mod hoisting;
mod keys;
mod labels;
mod links;
mod listing;
mod marks;
mod misread;
mod mistakes;
mod nesting;
mod receivers;
mod runtime;
mod shared;
mod sites;
mod stores;
mod syntax;
mod tokens;
mod tree;
mod typescript;
mod workarounds;

use std::cell::{OnceCell, RefCell};
use std::collections::VecDeque;
use std::mem::ManuallyDrop;
use std::path::Path;
use std::rc::Rc;

use boa_engine::{Context, JsError, JsObject, JsResult, JsValue, Module, Script, Source};
use javascript_wire::{Failure, FailureKind, Location};

use self::edit::Edits;
use self::handlers::Candidates;
pub use self::links::Import;
use self::links::Links;
pub(crate) use self::listing::list;
use self::runtime::MARK;
pub(crate) use self::runtime::{DECLARED, install};
pub(crate) use self::shared::move_factory;
pub(crate) use self::sites::Site;
pub(crate) use self::sites::{clarify, missing_argument};
use self::syntax::SyntaxError;
use self::tree::{Flow, Tree};
use crate::host::Host;

/// The functions that a program may declare.
pub(crate) const HANDLERS: [&str; 5] = ["onStart", "onMessage", "onTimer", "onRequest", "report"];

/// What Node.js gives to a module.
const PARAMETERS: &str = "exports,require,module,__filename,__dirname";

/// The number of files whose rewritten code is kept.
const CACHED_FILES: usize = 32;

/// How a file is run.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Format {
    CommonJs,
    EsModule,
}

/// A file as boa is given it.
pub(crate) struct Prepared {
    name: String,
    pub(crate) format: Format,
    code: String,
    /// Whether the code is a factory that all nodes share.
    is_shared: bool,
    /// That factory, once a node has compiled it.
    factory: OnceCell<JsObject>,
    /// Each with its offset in the code.
    sites: Vec<(usize, Site)>,
    /// Whether the journal learns of all its stores.
    records_stores: bool,
    pub(crate) links: Links,
    pub(crate) handlers: Candidates,
}

impl Prepared {
    /// What the code does at a position that boa reports.
    pub(crate) fn site(&self, line: u32, column: u32) -> Option<&Site> {
        let wanted = tokens::offset_of(&self.code, (line, column))?;
        self.sites.iter().find(|(offset, _)| *offset == wanted).map(|(_, site)| site)
    }

    /// A `CommonJS` file, as a function of [`PARAMETERS`] that returns the declared [`HANDLERS`].
    pub(crate) fn function(&self, context: &mut Context) -> JsResult<JsObject> {
        if !self.is_shared {
            return self.evaluate(context)?.to_object(context);
        }
        if let Some(factory) = self.factory.get() {
            return shared::call(factory, context)?.to_object(context);
        }
        let factory = shared::in_blank_realm(context, |context| self.evaluate(context))?;
        let factory = factory.to_object(context)?;
        shared::call(self.factory.get_or_init(|| factory), context)?.to_object(context)
    }

    fn evaluate(&self, context: &mut Context) -> JsResult<JsValue> {
        let source = Source::from_bytes(&self.code).with_path(Path::new(&self.name));
        Script::parse(source, None, context).map_err(|_| self.invalid(context))?.evaluate(context)
    }

    /// An ES module, which ends by putting its [`HANDLERS`] into [`DECLARED`] of `import.meta`.
    pub(crate) fn module(&self, context: &mut Context) -> JsResult<Module> {
        let source = Source::from_bytes(&self.code).with_path(Path::new(&self.name));
        Module::parse(source, None, context).map_err(|_| self.invalid(context))
    }

    fn invalid(&self, context: &Context) -> JsError {
        let line = syntax::invalid_line(&self.code, self.format).unwrap_or(1);
        Host::of(context).stop(failure(&self.name, SyntaxError::unprepared(line)))
    }
}

type Preparation = Flow<Rc<Prepared>>;

thread_local! {
    /// Every node, restart and seed begins with the same names and texts.
    /// Like the sandboxes, it may outlive boa's heap.
    static CACHE: ManuallyDrop<RefCell<VecDeque<(String, String, Preparation)>>> =
        const { ManuallyDrop::new(RefCell::new(VecDeque::new())) };
}

/// Prepares the file with this index, and stops the node if that is not possible.
pub(crate) fn prepared(host: &Host, index: usize) -> JsResult<Rc<Prepared>> {
    let (name, text) = &host.boot.files[index];
    match cached(name, text) {
        Flow::Continue(prepared) => {
            if !prepared.records_stores {
                host.journal.borrow_mut().abandon();
            }
            Ok(prepared)
        }
        Flow::Break(error) => Err(host.stop(failure(name, error))),
    }
}

/// The modules that a file names, found without running it. A file with a mistake names none.
///
/// Fails only if Synod cannot run the text although it may be correct, such as TypeScript.
pub fn imports(name: &str, text: &str) -> Result<Vec<Import>, Failure> {
    if matches!(name.rsplit_once('.'), Some((_, "json"))) {
        return Ok(Vec::new());
    }
    match cached(name, text) {
        Flow::Continue(prepared) => Ok(prepared.links.imports.clone()),
        Flow::Break(error) if error.is_unsupported => Err(failure(name, error)),
        Flow::Break(_) => Ok(Vec::new()),
    }
}

fn failure(file: &str, SyntaxError { message, line, is_unsupported }: SyntaxError) -> Failure {
    let (kind, message) = match is_unsupported {
        true => (FailureKind::Unsupported, message),
        false => (FailureKind::Syntax, format!("SyntaxError: {message}")),
    };
    let location = Some(Location { file: file.to_owned(), line });
    Failure { kind, message, location }
}

fn cached(name: &str, text: &str) -> Preparation {
    CACHE.with(|cache| {
        let mut cache = cache.borrow_mut();
        if let Some((.., prepared)) = cache.iter().find(|it| it.0 == name && it.1 == text) {
            return prepared.clone();
        }
        let prepared = prepare(name, &without_header(text));
        cache.truncate(CACHED_FILES - 1);
        cache.push_front((name.to_owned(), text.to_owned(), prepared.clone()));
        prepared
    })
}

fn prepare(name: &str, text: &str) -> Preparation {
    let tree = Tree::parse(name, text)?;
    labels::check(&tree)?;
    let mut edits = Edits::default();
    counters::insert(&tree, &mut edits)?;
    receivers::insert(&tree, &mut edits)?;
    let stores = stores::insert(&tree, &mut edits)?;
    let sites = marks::insert(&tree, &stores, &mut edits)?;
    keys::compute(&tree, &mut edits)?;
    early::insert(&tree, &mut edits)?;
    hoisting::insert(&tree, &mut edits)?;
    workarounds::insert(&tree, &mut edits)?;

    let (header, footer) = frame(&tree);
    let start = header.len();
    let edited = edits.apply(&tree.tokens, header);
    Flow::Continue(Rc::new(Prepared {
        name: name.to_owned(),
        format: tree.root.format(),
        code: format!("{}\n;{footer}", edited.text),
        is_shared: shared::is_possible(&tree),
        factory: OnceCell::new(),
        sites: sites::locate(sites, &edited, start),
        records_stores: stores.are_recorded,
        links: Links::of(&tree),
        handlers: Candidates::of(&tree),
    }))
}

/// The code before and after the file.
fn frame(tree: &Tree<'_>) -> (String, String) {
    let handlers =
        HANDLERS.map(|it| format!("{it}:typeof {it}=='undefined'?void 0:{it}")).join(",");
    match tree.root.format() {
        Format::CommonJs if shared::is_possible(tree) => (
            format!("({MARK}=>{{{}return function({PARAMETERS}){{", shared::ENTER),
            format!("return{{{handlers}}}}}}})"),
        ),
        Format::CommonJs => {
            (format!("({MARK}=>function({PARAMETERS}){{"), format!("return{{{handlers}}}}})()"))
        }
        Format::EsModule => {
            // Boa makes a module asynchronous for `await`, but not for `for await`.
            let wait = if tree.has_top_level_for_await { "if(0)await 0;" } else { "" };
            // Unlike a variable, a function exists before the module runs, as a cycle may need.
            (
                format!("function {MARK}(){{}}"),
                format!("{wait}import.meta.{DECLARED}={{{handlers}}}"),
            )
        }
    }
}

/// Drops a byte order mark, and turns a `#!` line into a comment.
fn without_header(text: &str) -> String {
    let text = text.trim_start_matches('\u{feff}');
    text.strip_prefix("#!").map_or_else(|| text.to_owned(), |rest| format!("//{rest}"))
}
