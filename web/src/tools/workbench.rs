//! The workbench: the editor, the task and the checks beside a run that carries a program.
//!
//! The release page fetches it with the system that runs such programs. So the rest of the page
//! uses only this file, and reaches the submodules through [`Workbench`].

mod checks;
mod code_editor;
mod drafts;
mod files;
mod library;
mod source;
mod state;
mod view;

use run_format::SourceFile;

use crate::ports::storage::StorageArea;
use crate::ui::intent::{Intent, VersionIntent};
use crate::workspace::Workbench;

/// An input of the workbench.
#[derive(Clone, Debug, PartialEq)]
pub(crate) enum WorkbenchIntent {
    /// Opens an exercise or a step: `raft`, `raft/election`.
    Open(String),
    /// Opens JavaScript files, or an exercise with the files that it names.
    OpenFiles(Vec<SourceFile>),
    /// Removes the exercise with this id, which came from a file.
    Forget(String),
    /// Runs code that is part of the page, such as a starter, once the engine has loaded.
    Start,
    /// Changes the text of the visible file.
    Edit(String),
    /// The user has stopped typing.
    Rerun,
    /// Opens the run in which the edited code fails.
    ShowError,
    Show(Code),
    Version(VersionIntent),
    SelectFile(usize),
    AddFile(String),
    RemoveFile,
    SaveFile,
    CopyAddress,
    Toggle(Panel),
    NextHint,
    RunChecks,
    StopChecks,
    /// Opens the failure of the check with this index.
    Replay(usize),
    /// Opens the ordinary run of the step, with the same code.
    LeaveReplay,
}

/// Code that the editor can show for a step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Code {
    Draft,
    Starter,
    Solution,
    /// The draft of the step before.
    PreviousStep,
}

/// A text above the editor.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Panel {
    Task,
    Interface,
    Console,
}

/// A workbench on the browser's storage. `None` until its part of the page has loaded.
pub(crate) fn create() -> Option<Box<dyn Workbench>> {
    catalog::in_part!(
        javascript,
        fn workbench() -> Box<dyn Workbench> {
            Box::new(state::State::new(StorageArea::Local))
        }
    )
}

/// A workbench on an empty store in memory.
#[cfg(test)]
pub(crate) fn in_memory() -> Box<dyn Workbench> {
    Box::new(state::State::new(crate::test_support::MemoryStore::default()))
}

impl WorkbenchIntent {
    /// Opens the exercise whose file has this text.
    pub(crate) fn open_exercise(text: &str) -> Self {
        Self::OpenFiles(vec![SourceFile { name: String::new(), text: text.to_owned() }])
    }

    /// Whether it runs code that may not have run before.
    pub(crate) const fn needs_engine(&self) -> bool {
        matches!(self, Self::Start | Self::RunChecks)
    }
}

impl From<WorkbenchIntent> for Intent {
    fn from(intent: WorkbenchIntent) -> Self {
        Self::Workbench(intent)
    }
}

/// Whether a file is an exercise, even an invalid one.
pub(crate) fn is_exercise(file: &SourceFile) -> bool {
    !is_code(file) && catalog::exercises::is_exercise(&file.text)
}

/// Whether a file is JavaScript, by its name.
pub(crate) fn is_code(file: &SourceFile) -> bool {
    let extension = file.name.rsplit('.').next().unwrap_or_default();
    ["js", "cjs", "mjs"].iter().any(|it| it.eq_ignore_ascii_case(extension))
}
