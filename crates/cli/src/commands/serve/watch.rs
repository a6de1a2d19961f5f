//! `synod serve --node`: gives the page the current code whenever it asks.

use std::io::{self, Write};
use std::path::PathBuf;
use std::sync::{Mutex, PoisonError};

use catalog::user_node::with_program;
use page_server::Feed;
use run_format::{Program, SavedRun, file};
use serde_json::json;

use crate::input::node::files;
use crate::output;

/// The script that asks for the code, and loads it into the workbench.
const SCRIPT: &str = include_str!("../../../../../web/shell/watch.js");

/// A feed of this run, with the code that its main file has at the time of each request.
pub(crate) fn feed(main: PathBuf, run: SavedRun) -> Feed {
    let step = run.program.as_ref().map_or_default(|program| program.step.clone());
    let last_error = Mutex::new(None);
    let read = move || {
        let loaded = files::load(&main);
        let program = loaded.map(|loaded| Program { step: step.clone(), ..loaded.program });
        let error = program.as_ref().err().cloned();
        let mut last_error = last_error.lock().unwrap_or_else(PoisonError::into_inner);
        if let Some(error) = error.as_ref().filter(|_| *last_error != error) {
            drop(writeln!(io::stderr(), "synod: warning: {}", output::printable(error)));
        }
        last_error.clone_from(&error);
        let run = program.ok().map(|program| with_program(run.clone(), program));
        json!({ "run": run.as_ref().map(file::write), "error": error }).to_string()
    };
    Feed { script: SCRIPT, read: Box::new(read) }
}
