//! Runs the files of a program as `CommonJS` modules, and provides `require`.

use std::collections::BTreeMap;

use boa_engine::{
    Context, JsArgs, JsError, JsNativeError, JsObject, JsResult, JsValue, NativeFunction,
};

use super::imports::{self, EsModules};
use super::library;
use super::node::misuse;
use crate::host::Host;
use crate::json;
use crate::native::{as_text, function, key, object, put, string};
use crate::source::{self, Format};
use crate::text::quoted;

#[derive(Default)]
pub(crate) struct Modules {
    /// The object `module` of each file that has been required, by the file's index.
    required: BTreeMap<usize, JsObject>,
    pub(super) imported: EsModules,
}

/// Where the main file has left its handlers.
#[derive(Default)]
pub(crate) struct Main {
    /// An object with the handlers that it declares.
    pub(crate) declared: JsValue,
    /// The values that it exports.
    pub(crate) exported: Vec<JsValue>,
    /// Whether it has not finished, because of a top-level `await`.
    pub(crate) is_waiting: bool,
}

pub(crate) fn run_main(context: &mut Context) -> JsResult<Main> {
    let host = Host::of(context);
    if host.boot.files.is_empty() {
        return Ok(Main::default());
    }
    if source::prepared(&host, 0)?.format == Format::EsModule {
        return imports::run_main(context);
    }
    let (module, declared) = run(0, context)?;
    Ok(Main { declared, exported: vec![module.get(key("exports"), context)?], is_waiting: false })
}

/// Runs the file with this index, and returns its `module` and its declared handlers.
fn run(index: usize, context: &mut Context) -> JsResult<(JsObject, JsValue)> {
    let host = Host::of(context);
    let name = &host.boot.files[index].0;
    let prepared = source::prepared(&host, index)?;
    if prepared.format == Format::EsModule {
        let message = format!("require cannot load the ES module {name}; use import");
        return Err(host.stop_unsupported(message, context));
    }
    let body = prepared.function(context)?;
    let (module, exports) = (object(context), object(context));
    put(&module, "exports", exports.clone());
    host.modules.borrow_mut().required.insert(index, module.clone());
    let require = NativeFunction::from_copy_closure(move |_, args, context| {
        require(index, args.get_or_undefined(0), context)
    });
    let require = function("require", require, context);
    let main = host.modules.borrow().required.get(&0).cloned();
    put(&require, "main", main.map_or_default(JsValue::from));
    let arguments = [
        exports.clone().into(),
        require.into(),
        module.clone().into(),
        string(name),
        string(folder(name)),
    ];
    Ok((module, body.call(&exports.into(), &arguments, context)?))
}

pub(super) fn require(
    from: usize,
    specifier: &JsValue,
    context: &mut Context,
) -> JsResult<JsValue> {
    let host = Host::of(context);
    let Some(specifier) = as_text(specifier) else {
        return Err(misuse("require needs the name of a file", specifier, context));
    };
    if !is_local(&specifier) {
        return library::require(&specifier, context);
    }
    let index = find(&host, from, &specifier, &["", ".js", ".json", "/index.js"]);
    exports(index.ok_or_else(|| not_found(&host, &specifier))?, context)
}

/// Whether a specifier names one of the program's own files.
pub(super) fn is_local(specifier: &str) -> bool {
    matches!(specifier.split('/').next(), Some("." | ".."))
}

pub(super) fn is_json(file: &str) -> bool {
    matches!(file.rsplit_once('.'), Some((_, "json")))
}

pub(super) fn folder(file: &str) -> &str {
    file.rsplit_once('/').map_or(".", |(folder, _)| folder)
}

/// The index of the file that a specifier names, with the first of these suffixes that fits.
pub(super) fn find(host: &Host, from: usize, specifier: &str, suffixes: &[&str]) -> Option<usize> {
    let files = &host.boot.files;
    let path = resolve(&files[from].0, specifier);
    suffixes.iter().find_map(|suffix| {
        let wanted = format!("{path}{suffix}");
        files.iter().position(|it| it.0 == wanted.trim_start_matches('/'))
    })
}

pub(super) fn not_found(host: &Host, specifier: &str) -> JsError {
    let names: Vec<&str> = host.boot.files.iter().map(|(name, _)| name.as_str()).collect();
    let (specifier, names) = (quoted(specifier), names.join(", "));
    let message = format!("cannot find the module {specifier}; the program has {names}");
    JsNativeError::error().with_message(message).into()
}

/// What the file with this index exports. It runs only the first time.
pub(super) fn exports(index: usize, context: &mut Context) -> JsResult<JsValue> {
    let loaded = Host::of(context).modules.borrow().required.get(&index).cloned();
    loaded.map_or_else(|| load(index, context), Ok)?.get(key("exports"), context)
}

fn load(index: usize, context: &mut Context) -> JsResult<JsObject> {
    let host = Host::of(context);
    let (name, text) = &host.boot.files[index];
    if !is_json(name) {
        return run(index, context).map(|(module, _)| module);
    }
    let module = object(context);
    put(&module, "exports", json::parse(text.trim_start_matches('\u{feff}'), context)?);
    host.modules.borrow_mut().required.insert(index, module.clone());
    Ok(module)
}

/// The path of `specifier`, which is relative to the folder of the file `from`.
fn resolve(from: &str, specifier: &str) -> String {
    let mut path: Vec<&str> = from.split('/').collect();
    path.pop();
    for part in specifier.split('/') {
        match part {
            "" | "." => {}
            ".." if path.last().is_some_and(|last| *last != "..") => drop(path.pop()),
            _ => path.push(part),
        }
    }
    path.join("/")
}
