//! Everything that a program can call, besides the language itself.

pub(crate) mod callbacks;
mod clone;
mod console;
pub(crate) mod disk;
pub(crate) mod imports;
pub(crate) mod library;
pub(crate) mod maelstrom;
pub(crate) mod modules;
pub(crate) mod node;
mod picture;
mod report;
pub(crate) mod unavailable;

use boa_engine::{Context, JsResult};

pub(crate) use self::callbacks::Callbacks;
pub(crate) use self::disk::Disk;
pub(crate) use self::library::Library;
pub(crate) use self::maelstrom::Stdio;
pub(crate) use self::modules::Modules;
pub(crate) use self::node::Timers;
pub(crate) use self::report::Report;
use crate::host::global_object;
use crate::native::{methods, put};

/// Defines the global names.
pub(crate) fn install(context: &mut Context) -> JsResult<()> {
    let global = global_object(context);
    put(&global, "global", global.clone());
    put(&global, "console", console::create(context)?);
    put(
        &global,
        "performance",
        unavailable::except("performance", &[("now", node::now)], context)?,
    );
    methods(&global, &[("structuredClone", clone::structured_clone)], context);
    callbacks::install(context);
    library::install(context);
    unavailable::install(context)
}
