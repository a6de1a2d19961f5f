//! Runs the files of a program as `CommonJS` modules, and provides `require`.

use std::collections::BTreeMap;
use std::rc::Rc;

use boa_engine::{Context, JsArgs, JsNativeError, JsObject, JsResult, JsValue, NativeFunction};

use super::maelstrom;
use super::node::misuse;
use crate::host::Host;
use crate::json;
use crate::native::{as_text, function, key, object, put, string};
use crate::source::{self, HANDLERS};
use crate::text::quoted;

/// The files that have been loaded, by name.
#[derive(Default)]
pub(crate) struct Modules(BTreeMap<String, Module>);

struct Module {
    /// The object `module`.
    object: JsObject,
    /// The text that boa was given, to which its columns refer.
    code: Rc<str>,
}

impl Modules {
    pub(crate) fn code(&self, file: &str) -> Option<Rc<str>> {
        self.0.get(file).map(|module| Rc::clone(&module.code))
    }

    fn object(&self, file: &str) -> Option<JsObject> {
        self.0.get(file).map(|module| module.object.clone())
    }
}

/// Runs the main file, and returns what it declares or exports for each of [`HANDLERS`].
pub(crate) fn run_main(context: &mut Context) -> JsResult<Vec<JsValue>> {
    if Host::of(context).boot.files.is_empty() {
        return Ok(Vec::new());
    }
    let (module, declared) = run(0, context)?;
    let exports = module.get(key("exports"), context)?;
    let mut handlers = Vec::new();
    for name in HANDLERS {
        let mut handler = JsValue::undefined();
        for owner in [&declared, &exports].into_iter().filter_map(JsValue::as_object) {
            if handler.is_undefined() && owner.has_property(key(name), context)? {
                handler = owner.get(key(name), context)?;
            }
        }
        handlers.push(handler);
    }
    Ok(handlers)
}

/// Runs the file with this index, and returns its `module` and its declared handlers.
fn run(index: usize, context: &mut Context) -> JsResult<(JsObject, JsValue)> {
    let host = Host::of(context);
    let (name, text) = &host.boot.files[index];
    let (body, code) = source::compile(name, text, context)?;
    let (module, exports) = (object(context), object(context));
    put(&module, "exports", exports.clone());
    host.modules.borrow_mut().0.insert(name.clone(), Module { object: module.clone(), code });
    let require = NativeFunction::from_copy_closure(move |_, args, context| {
        require(index, args.get_or_undefined(0), context)
    });
    let require = function("require", require, context);
    let main = host.modules.borrow().object(&host.boot.files[0].0);
    put(&require, "main", main.map(JsValue::from).unwrap_or_default());
    let folder = name.rsplit_once('/').map_or(".", |(folder, _)| folder);
    let arguments = [
        exports.clone().into(),
        require.into(),
        module.clone().into(),
        string(name),
        string(folder),
    ];
    Ok((module, body.call(&exports.into(), &arguments, context)?))
}

fn require(from: usize, specifier: &JsValue, context: &mut Context) -> JsResult<JsValue> {
    let host = Host::of(context);
    let Some(specifier) = as_text(specifier) else {
        return Err(misuse("require needs the name of a file", specifier, context));
    };
    if matches!(specifier.as_str(), "readline" | "node:readline") {
        return maelstrom::readline(context).map(JsValue::from);
    }
    if !matches!(specifier.split('/').next(), Some("." | "..")) {
        let available = "a program can require only readline and its own files";
        let message =
            format!("the module {} is not available in Synod; {available}", quoted(&specifier));
        return Err(host.refuse(message, context));
    }
    let files = &host.boot.files;
    let path = resolve(&files[from].0, &specifier);
    let candidates = ["", ".js", ".json", "/index.js"].map(|suffix| format!("{path}{suffix}"));
    let find = |wanted: &String| files.iter().position(|it| it.0 == wanted.trim_start_matches('/'));
    let Some(index) = candidates.iter().find_map(find) else {
        let names: Vec<&str> = files.iter().map(|(name, _)| name.as_str()).collect();
        let message = format!(
            "cannot find the module {}; the program has {}",
            quoted(&specifier),
            names.join(", ")
        );
        return Err(JsNativeError::error().with_message(message).into());
    };
    let loaded = host.modules.borrow().object(&files[index].0);
    loaded.map_or_else(|| load(index, context), Ok)?.get(key("exports"), context)
}

fn load(index: usize, context: &mut Context) -> JsResult<JsObject> {
    let host = Host::of(context);
    let (name, text) = &host.boot.files[index];
    if name.rsplit_once('.').is_none_or(|(_, extension)| extension != "json") {
        return run(index, context).map(|(module, _)| module);
    }
    let object = object(context);
    put(&object, "exports", json::parse(text.trim_start_matches('\u{feff}'), context)?);
    let module = Module { object: object.clone(), code: Rc::from("") };
    host.modules.borrow_mut().0.insert(name.clone(), module);
    Ok(object)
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
