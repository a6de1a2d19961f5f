//! Loads ES modules. Boa links and runs them, and whatever else they import comes from `require`.

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use std::path::Path;
use std::pin::pin;
use std::rc::Rc;
use std::task::{self, Poll, Waker};

use boa_engine::builtins::promise::PromiseState;
use boa_engine::job::{NativeAsyncJob, PromiseJob};
use boa_engine::module::{ModuleLoader, ModuleRequest, Referrer, SyntheticModuleInitializer};
use boa_engine::property::PropertyDescriptor;
use boa_engine::{Context, JsError, JsNativeError, JsObject, JsResult, JsString, JsValue, Module};
use javascript_wire::{Failure, FailureKind, Location};

use super::modules::{self, Main};
use super::unavailable;
use crate::exception;
use crate::host::Host;
use crate::native::{key, key_text, put, string, type_error};
use crate::source::{self, DECLARED, Format, Import};
use crate::text::quoted;

const DEFAULT: &str = "default";

#[derive(Default)]
pub(super) struct EsModules {
    /// The module of each file that has been imported, by the file's index.
    files: BTreeMap<usize, Module>,
    /// What each file has been given for each specifier.
    resolved: BTreeMap<(usize, String), Module>,
    /// `import.meta` of the main file.
    main_meta: Option<JsObject>,
}

/// Runs a main file that is an ES module, as far as it gets without time passing.
pub(super) fn run_main(context: &mut Context) -> JsResult<Main> {
    let host = Host::of(context);
    let module = file(0, context)?;
    // If loading or running fails, a promise is rejected that has no handler.
    drop(module.load(context));
    exception::settle(context)?;
    module.link(context).map_err(|error| missing_export(context).unwrap_or(error))?;
    let finished = module.evaluate(context)?;
    exception::settle(context)?;
    if finished.state() == PromiseState::Pending {
        return Ok(Main { is_waiting: true, ..Main::default() });
    }
    let meta = host.modules.borrow().imported.main_meta.clone();
    let declared = meta.map(|meta| meta.get(key(DECLARED), context)).transpose()?;
    let namespace = module.namespace(context);
    let exported = vec![namespace.get(key(DEFAULT), context)?, namespace.into()];
    Ok(Main { declared: declared.unwrap_or_default(), exported, is_waiting: false })
}

/// Stops the node at the declaration that imports a name which its module does not export.
fn missing_export(context: &mut Context) -> Option<JsError> {
    let host = Host::of(context);
    let resolved = host.modules.borrow().imported.resolved.clone();
    for ((from, specifier), module) in resolved {
        for Import { line, names, .. } in mentions(&host, from, &specifier) {
            for name in names.unwrap_or_default() {
                if !module.namespace(context).has_property(key(&name), context).ok()? {
                    let module = quoted(&specifier);
                    let message = format!("SyntaxError: the module {module} has no export {name}");
                    let location = Some(Location { file: host.boot.files[from].0.clone(), line });
                    let failure = Failure { kind: FailureKind::Syntax, message, location };
                    return Some(host.stop(failure));
                }
            }
        }
    }
    None
}

/// The job that loads a module. It has nothing to wait for, because all files are in memory.
pub(crate) fn loading(job: NativeAsyncJob) -> PromiseJob {
    PromiseJob::new(move |context| {
        let context = RefCell::new(context);
        match pin!(job.call(&context)).poll(&mut task::Context::from_waker(Waker::noop())) {
            Poll::Ready(result) => result,
            Poll::Pending => unreachable!("the loader never waits"),
        }
    })
}

pub(crate) struct Loader;

impl ModuleLoader for Loader {
    #[expect(
        clippy::unused_async_trait_impl,
        reason = "the module must load only once it is polled"
    )]
    async fn load_imported_module(
        self: Rc<Self>,
        referrer: Referrer,
        request: ModuleRequest,
        context: &RefCell<&mut Context>,
    ) -> JsResult<Module> {
        let context = &mut **context.borrow_mut();
        let host = Host::of(context);
        let from = index_of(&host, referrer.path()).unwrap_or(0);
        let specifier = request.specifier().to_std_string_lossy();
        let result = import(from, &specifier, &request, context);
        if let Err(error) = &result {
            // No code is running, so the error has no line yet.
            let mentions = mentions(&host, from, &specifier);
            if mentions.iter().any(|it| it.names.is_some()) {
                host.stop(exception::failure(error, context));
            }
            let file = host.boot.files[from].0.clone();
            host.blame(mentions.first().map(|it| Location { file, line: it.line }));
        }
        result
    }

    fn init_import_meta(self: Rc<Self>, meta: &JsObject, module: &Module, context: &mut Context) {
        let host = Host::of(context);
        let index = index_of(&host, module.path()).expect("only files have code");
        let name = &host.boot.files[index].0;
        put(meta, "dirname", string(modules::folder(name)));
        put(meta, "filename", string(name));
        put(meta, "main", index == 0);
        put(meta, "url", string(&format!("file:///{name}")));
        let hidden = PropertyDescriptor::builder().value(JsValue::undefined()).writable(true);
        meta.insert_property(key(DECLARED), hidden.enumerable(false).configurable(false));
        if index == 0 {
            host.modules.borrow_mut().imported.main_meta = Some(meta.clone());
        }
    }
}

fn index_of(host: &Host, path: Option<&Path>) -> Option<usize> {
    let path = path?.to_str()?;
    host.boot.files.iter().position(|(name, _)| name == path)
}

/// The places at which a file names a module.
fn mentions(host: &Host, from: usize, specifier: &str) -> Vec<Import> {
    let Ok(prepared) = source::prepared(host, from) else { return Vec::new() };
    prepared.links.imports.iter().filter(|it| it.specifier == specifier).cloned().collect()
}

fn import(
    from: usize,
    specifier: &str,
    request: &ModuleRequest,
    context: &mut Context,
) -> JsResult<Module> {
    let host = Host::of(context);
    let edge = (from, specifier.to_owned());
    if let Some(module) = host.modules.borrow().imported.resolved.get(&edge) {
        return Ok(module.clone());
    }
    let module = if modules::is_local(specifier) {
        let index = find(&host, from, specifier)?;
        if modules::is_json(&host.boot.files[index].0) && request.get_attribute("type").is_none() {
            let advice = "needs with { type: \"json\" } after its name";
            return Err(type_error(format!("an import of JSON {advice}")));
        }
        file(index, context)?
    } else {
        built_in(from, specifier, context)?
    };
    host.modules.borrow_mut().imported.resolved.insert(edge, module.clone());
    Ok(module)
}

/// Unlike `require`, an import needs the whole name of a file.
fn find(host: &Host, from: usize, specifier: &str) -> JsResult<usize> {
    if let Some(index) = modules::find(host, from, specifier, &[""]) {
        return Ok(index);
    }
    let fits = |suffix: &&str| modules::find(host, from, specifier, &[*suffix]).is_some();
    Err(match [".js", ".json", "/index.js"].into_iter().find(fits) {
        Some(suffix) => {
            let whole = quoted(&format!("{specifier}{suffix}"));
            let message = format!("an import needs the whole name of its file: {whole}");
            JsNativeError::error().with_message(message).into()
        }
        None => modules::not_found(host, specifier),
    })
}

/// The module of the file with this index.
fn file(index: usize, context: &mut Context) -> JsResult<Module> {
    let host = Host::of(context);
    if let Some(module) = host.modules.borrow().imported.files.get(&index) {
        return Ok(module.clone());
    }
    let module = if modules::is_json(&host.boot.files[index].0) {
        Module::from_value_as_default(modules::exports(index, context)?, context)
    } else {
        let prepared = source::prepared(&host, index)?;
        match prepared.format {
            Format::EsModule => prepared.module(context)?,
            Format::CommonJs => {
                let run =
                    move |_: &JsValue, context: &mut Context| modules::exports(index, context);
                synthetic(&prepared.links.exports, run, JsValue::undefined(), context)
            }
        }
    };
    host.modules.borrow_mut().imported.files.insert(index, module.clone());
    Ok(module)
}

/// A module of Node.js, with what `require` gives for it.
fn built_in(from: usize, specifier: &str, context: &mut Context) -> JsResult<Module> {
    let host = Host::of(context);
    let exports = modules::require(from, &string(specifier), context)?.to_object(context)?;
    let mut names = BTreeSet::new();
    for key in exports.own_property_keys(context)? {
        // A getter may refuse what the program never uses.
        let property = exports.borrow().properties().get(&key);
        names.extend(key_text(&key).filter(|_| property.is_some_and(|it| it.is_data_descriptor())));
    }
    for name in mentions(&host, from, specifier).into_iter().filter_map(|it| it.names).flatten() {
        if name != DEFAULT && exports.get(key(&name), context)?.is_undefined() {
            return Err(unavailable::refuse(&format!("{name} of {specifier}"), context));
        }
        names.insert(name);
    }
    Ok(synthetic(&names, |exports, _| Ok(exports.clone()), exports.into(), context))
}

/// A module that exports a value as its default, and these properties of it by name. The value is
/// made from `captured` when the module's turn to run has come.
fn synthetic(
    names: &BTreeSet<String>,
    make: impl Fn(&JsValue, &mut Context) -> JsResult<JsValue> + Copy + 'static,
    captured: JsValue,
    context: &mut Context,
) -> Module {
    let names = names.iter().map(String::as_str).chain([DEFAULT]);
    let names: Vec<JsString> = names.map(JsString::from).collect();
    let steps = SyntheticModuleInitializer::from_copy_closure_with_captures(
        move |module, (names, captured): &(Vec<JsString>, JsValue), context| {
            let exports = make(captured, context)?;
            for name in names {
                let value = match exports.as_object() {
                    _ if *name == DEFAULT => exports.clone(),
                    Some(object) => object.get(name.clone(), context)?,
                    None => JsValue::undefined(),
                };
                module.set_export(name, value)?;
            }
            Ok(())
        },
        (names.clone(), captured),
    );
    Module::synthetic(&names, steps, None, None, context)
}
