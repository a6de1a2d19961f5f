//! Recorded behaviour of runs. A change that should affect no run shows here what it changed.
//!
//! `links` plays links to their digests, `runs` compares the output and the traces of `synod run`,
//! and `stories` compares the narration of each built-in scenario. With `UPDATE=1` in the
//! environment the tests rewrite the texts in `recorded`, but no links: read the diff, and commit
//! only changes that you can explain.

mod links;
mod runs;
mod stories;

use std::fs;
use std::path::Path;

use lab::Simulation;
use saved::SavedRun;

/// Opens a run in its system.
fn open(run: &SavedRun) -> Box<dyn Simulation> {
    (catalog::find(&run.lab).unwrap().open)(run).unwrap()
}

/// The file of a built-in scenario.
fn scenario(name: &str) -> String {
    crate::common::synod(&["scenarios", name], "").out
}

/// Compares a text with the recorded file, and reports the first difference.
fn compare(file: &str, text: &str) -> Result<(), String> {
    let path = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/golden/recorded").join(file);
    if std::env::var_os("UPDATE").is_some() {
        fs::write(&path, text).unwrap();
    }
    let recorded = fs::read_to_string(&path).unwrap_or_default();
    if recorded == text {
        return Ok(());
    }
    let lines = recorded.split('\n').zip(text.split('\n'));
    let same = lines.take_while(|(old, new)| old == new).count();
    let line = |text: &str| text.split('\n').nth(same).unwrap_or("the text is over").to_owned();
    let (old, new) = (line(&recorded), line(text));
    Err(format!("{file}, line {}\n  recorded: {old}\n  now:      {new}", same + 1))
}

/// Fails with all differences at once.
fn settle(compared: impl IntoIterator<Item = Result<(), String>>) {
    let differences: Vec<String> = compared.into_iter().filter_map(Result::err).collect();
    let hint = "UPDATE=1 writes recorded texts anew, and `git diff` shows all that differs";
    assert!(differences.is_empty(), "\n{}\n\n{hint}\n", differences.join("\n\n"));
}
