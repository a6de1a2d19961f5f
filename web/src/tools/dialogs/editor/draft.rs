//! The text in the scenario editor, and its copies in the browser's storage. Each tab keeps its own
//! text, and a new tab starts with the one that was typed last.

use playback::{OpensAt, RecordedScenario};
use run_format::file;
use yew::AttrValue;

use super::TEXT_ID;
use crate::ports::storage::{StorageArea, Store};
use crate::session::Session;
use crate::tools::shared_draft::{SaveResult, SharedDraft};
use crate::tools::versions::{Version, report_conflict};
use crate::ui::effect::{Effect, Effects};
use crate::ui::intent::VersionIntent;
use crate::ui::notice::Notice;

const KEY: &str = "synod.editor";
/// The most characters of a text that its label shows.
const LABEL_MAX: usize = 60;

/// The text on screen.
#[derive(Default)]
pub(crate) struct Draft {
    pub(crate) text: AttrValue,
    /// Whether the text is the user's work, which must not be lost.
    pub(crate) is_modified: bool,
    /// Whether storing the text failed.
    pub(super) is_unsaved: bool,
    /// The line of an error, counted from 1, and its message.
    pub(super) error: Option<(usize, String)>,
}

/// The state of the scenario editor.
pub(crate) struct EditorState<S = StorageArea> {
    pub(crate) draft: Draft,
    shared: SharedDraft,
    /// The storage of all tabs, and that of this tab.
    shared_store: S,
    tab_store: S,
}

impl<S: Store> EditorState<S> {
    /// Loads the text that this tab had before a reload, or else the one that any tab stored last.
    pub(crate) fn load(shared_store: S, tab_store: S) -> Self {
        let read = |store: &S| store.read(KEY).filter(|text| !text.is_empty());
        let text = read(&tab_store).or_else(|| read(&shared_store)).unwrap_or_default();
        let draft =
            Draft { is_modified: !text.is_empty(), text: text.clone().into(), ..Draft::default() };
        Self { draft, shared: SharedDraft::new(KEY, text), shared_store, tab_store }
    }

    pub(crate) fn edit(&mut self, text: String, fx: &mut Effects) {
        let result = self.shared.save(&self.shared_store, &text);
        self.set_modified(text, result);
        report_conflict(result, fx);
    }

    /// Shows an unrelated text, and keeps the user's work as another version.
    pub(crate) fn replace(&mut self, text: String) {
        let previous = if self.draft.is_modified { self.draft.text.as_str() } else { "" };
        let result = self.shared.replace(&self.shared_store, previous, &text);
        self.set_modified(text, result);
    }

    fn set_modified(&mut self, text: String, result: SaveResult) {
        if !self.tab_store.write(KEY, &text) {
            // An older text must not hide the shared one after a reload.
            self.tab_store.remove(KEY);
        }
        let is_unsaved = result == SaveResult::Failed;
        self.draft = Draft { text: text.into(), is_modified: true, is_unsaved, error: None };
    }

    /// Discards the user's work, and shows a text that need not be stored.
    pub(crate) fn reset(&mut self, text: String) {
        self.shared.clear(&self.shared_store);
        self.tab_store.remove(KEY);
        self.draft = Draft { text: text.into(), ..Draft::default() };
    }

    pub(crate) fn load_run(&mut self, session: &mut Session) {
        self.reset(file::write(&session.runs.active.run.simulation.save(OpensAt::Start)));
    }

    /// Shows a scenario that repeats the user's faults and commands.
    pub(crate) fn load_recording(&mut self, session: &mut Session, fx: &mut Effects) {
        let recording = RecordedScenario::of(session.runs.active.run.simulation.timeline());
        if let Some(recording) = fx.report(recording.map_err(|error| error.0)) {
            self.replace(file::write(&recording.run));
            fx.push(Effect::Notify(recording.warning.map(|warning| Notice::Text(warning.into()))));
        }
    }

    pub(crate) fn show_error(&mut self, line: usize, message: String, fx: &mut Effects) {
        self.draft.error = Some((line, message));
        fx.push(Effect::SelectLine(TEXT_ID, line));
    }

    /// Stores this tab's text again, in case another tab has edited it further.
    pub(crate) fn preserve(&self) {
        if let Some(text) = self.tab_store.read(KEY) {
            // If storage is unavailable, the editor has reported that already.
            let _is_stored = self.shared.preserve(&self.shared_store, &text);
        }
    }

    pub(crate) fn handle_version(&mut self, intent: VersionIntent, fx: &mut Effects) {
        match intent {
            VersionIntent::Switch(text) => self.replace(text.to_string()),
            VersionIntent::Discard(text) => self.shared.discard(&self.shared_store, &text),
        }
        fx.push(Effect::FocusAfterRender(TEXT_ID));
    }

    pub(super) fn other_versions(&self) -> Vec<Version> {
        let version = |text: String| Version { label: label(&text), text: text.into() };
        self.shared.other_versions(&self.shared_store).into_iter().map(version).collect()
    }
}

/// The title of a text, or else its first line, and its length. The text may not be valid TOML.
fn label(text: &str) -> String {
    let lines = || text.lines().map(str::trim).filter(|line| !line.is_empty());
    let title = lines().find_map(|line| line.strip_prefix("title")?.trim().strip_prefix('='));
    let name = title.map(|title| title.trim().trim_matches(['"', '\''])).or_else(|| lines().next());
    let name: String = name.unwrap_or_default().chars().take(LABEL_MAX).collect();
    let count = text.lines().count();
    format!("“{name}”, {count} {}", if count == 1 { "line" } else { "lines" })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_support::MemoryStore;

    #[test]
    fn label_uses_title_or_first_line() {
        assert_eq!(label("system = \"raft\"\ntitle = \"Mine\"\n"), "“Mine”, 2 lines");
        assert_eq!(label("  system = \"et"), "“system = \"et”, 1 line");
    }

    #[test]
    fn replaced_text_survives_reload() {
        let (shared, tab) = (MemoryStore::default(), MemoryStore::default());
        let mut editor = EditorState::load(shared.clone(), tab.clone());
        editor.edit("typed".to_owned(), &mut Effects::default());
        editor.replace("recorded".to_owned());
        let reloaded = EditorState::load(shared, tab);
        assert_eq!(reloaded.draft.text, "recorded");
        assert_eq!(reloaded.other_versions()[0].text, "typed");
    }
}
