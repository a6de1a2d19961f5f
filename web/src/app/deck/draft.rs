//! The user's own deck: its edits, their undo, and its copy in the browser's storage.

use catalog::decks::{self, Runs};
use playback::OpensAt;
use run_format::Arrangement;
use run_format::deck::{self, Card, Content, Deck, NamedScenario, Slide, Table};
use yew::{Html, html};

use crate::app::act::text_notice;
use crate::app::{App, Dialog, Notice};
use crate::dialogs::{DeckEditor, Version};
use crate::intent::{Edit, Field, VersionIntent, View};
use crate::look::ByAddress;
use crate::ports::storage::Keep;
use crate::ports::{address, document};
use crate::shared_draft::{Saved, SharedDraft};

const STORED: &str = "synod.deck";
/// How many edits can be undone.
const UNDO_MAX: usize = 100;

/// The deck that the user is building.
pub(in crate::app) struct DeckDraft {
    deck: ByAddress<Deck>,
    /// The earlier versions, newest last.
    undo: Vec<ByAddress<Deck>>,
    /// Its copy in the browser's storage, which all tabs edit.
    shared: SharedDraft,
    /// The field that was edited last. Typing on in it is the same edit.
    typing: Option<Field>,
    /// The slide whose fields are shown.
    expanded: Option<usize>,
    /// Has the browser refused to store the latest version?
    is_unsaved: bool,
}

/// How a new version of the draft relates to the previous one.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Change {
    /// It is an edit of it.
    Edit,
    /// It has more text in this field. Undo takes back all of that text at once.
    Typing(Field),
    /// It is another deck. The previous one is kept, also after a reload.
    Replacement,
}

impl Default for DeckDraft {
    fn default() -> Self {
        Self {
            deck: ByAddress::default(),
            undo: Vec::new(),
            shared: SharedDraft::new(STORED, String::new()),
            typing: None,
            expanded: None,
            is_unsaved: false,
        }
    }
}

impl DeckDraft {
    pub(super) fn expand(&mut self, index: usize) {
        self.expanded = (self.expanded != Some(index)).then_some(index);
    }

    fn store(&mut self, deck: ByAddress<Deck>, change: Change) -> Saved {
        let file = deck::write(&deck);
        let saved = if change == Change::Replacement {
            self.shared.replace(&Keep::Always, &self.own_work(), &file)
        } else {
            self.shared.save(&Keep::Always, &file)
        };
        (self.deck, self.is_unsaved) = (deck, saved == Saved::Refused);
        saved
    }

    /// The file of the draft; empty if the draft is empty or a copy of a built-in deck.
    fn own_work(&self) -> String {
        let is_own = !self.deck.slides.is_empty() && decks::name(&self.finished()).is_none();
        if is_own { deck::write(&self.deck) } else { String::new() }
    }

    /// Shows a deck from the storage. Undo must not take back what was done elsewhere.
    fn show_stored(&mut self, deck: Deck) {
        self.expanded.take_if(|index| deck.slides.len() <= *index);
        (self.deck, self.undo, self.typing) = (ByAddress::new(deck), Vec::new(), None);
    }

    /// Makes this the draft, unless it exceeds a limit of the format.
    fn commit(&mut self, deck: Deck, change: Change) -> Result<Saved, String> {
        deck::read(&deck::write(&deck)).map_err(|why| {
            let words = why.to_string();
            words
                .split_once(": ")
                .map_or(words.clone(), |(_, cause)| format!("Not changed: {cause}"))
        })?;
        let typing = if let Change::Typing(field) = change { Some(field) } else { None };
        if typing.is_none() || typing != self.typing {
            self.undo.push(self.deck.clone());
            self.undo.drain(..self.undo.len().saturating_sub(UNDO_MAX));
        }
        self.typing = typing;
        Ok(self.store(ByAddress::new(deck), change))
    }

    /// The draft as a reader of its file gets it, without stray spaces and empty points.
    fn finished(&self) -> Deck {
        deck::read(&deck::write(&self.deck)).expect("every version of the draft was read before")
    }
}

impl App {
    /// Reads the stored draft, which another tab may have changed.
    pub(in crate::app) fn load_deck_draft(&mut self) {
        if !self.deck_draft.is_unsaved
            && let Some(file) = self.deck_draft.shared.load(&Keep::Always)
        {
            self.show_stored_deck(file);
        }
    }

    fn show_stored_deck(&mut self, file: String) {
        match deck::read(&file) {
            Ok(deck) => self.deck_draft.show_stored(deck),
            Err(why) => {
                self.editor.replace(file);
                let words =
                    format!("The stored deck does not open, so it is in the text editor. {why}");
                self.notice = Some(Notice::Text(words.into()));
            }
        }
    }

    pub(in crate::app) fn open_deck_editor(&mut self) {
        self.load_deck_draft();
        self.switch_dialog(Dialog::Deck);
    }

    /// Replaces the draft, which Undo brings back, and opens its editor.
    pub(in crate::app) fn adopt_deck(&mut self, deck: Deck) {
        self.open_deck_editor();
        let is_same_deck = !deck.title.is_empty() && deck.title == self.deck_draft.deck.title;
        self.commit_draft(deck, if is_same_deck { Change::Edit } else { Change::Replacement });
    }

    pub(in crate::app) fn edit_open_deck(&mut self) {
        if let Some(deck) = self.talk.as_ref().map(|talk| Deck::clone(&talk.deck)) {
            self.open_deck_editor();
            self.commit_draft(deck, Change::Replacement);
        }
    }

    pub(super) fn act_on_deck_version(&mut self, intent: VersionIntent) {
        let draft = &mut self.deck_draft;
        match intent {
            VersionIntent::Discard(file) => draft.shared.discard(&Keep::Always, &file),
            VersionIntent::Switch(file) => {
                let previous = draft.own_work();
                if draft.shared.replace(&Keep::Always, &previous, &file) == Saved::Refused {
                    let text = "The browser's storage is full. Discard a draft first";
                    self.notice = Some(text_notice(text));
                } else {
                    (draft.expanded, draft.is_unsaved) = (None, false);
                    self.show_stored_deck(file.to_string());
                }
            }
        }
        self.focus.request("deck-title");
    }

    /// The open run as a slide: by name if it is an unchanged built-in scenario.
    pub(super) fn current_slide(&mut self) -> Slide {
        let runs = self.saved(OpensAt::Start);
        let is_changed =
            std::iter::once(&runs.0).chain(&runs.1).any(|it| !it.interventions.is_empty());
        let content = match self.built_in_scenario().filter(|_| !is_changed) {
            Some(name) => Content::Scenario(NamedScenario {
                name: name.to_owned(),
                ..NamedScenario::default()
            }),
            None => Content::Run(Box::new(runs)),
        };
        let table = self.view_of(&self.pane).map(|view| match view {
            View::Tree => Table::Tree,
            View::Logs => Table::Logs,
        });
        let view = (!self.arrangement_option().is_empty()).then(|| self.arrangement());
        Slide { view, table, ..content.into() }
    }

    /// "Add to deck": appends the open run.
    pub(in crate::app) fn add_to_deck(&mut self) {
        self.load_deck_draft();
        let mut deck = Deck::clone(&self.deck_draft.deck);
        deck.slides.push(self.current_slide());
        let number = deck.slides.len();
        if !self.commit_draft(deck, Change::Edit) || self.dialog == Some(Dialog::Deck) {
            return;
        }
        if self.deck_draft.is_unsaved {
            // Its editor says so, and offers the file.
            self.dialog = Some(Dialog::Deck);
        } else {
            let words = format!("Added as slide {number}. Your deck is under Tools (Shift+E)");
            self.notice = Some(Notice::Text(words.into()));
        }
    }

    fn commit_draft(&mut self, deck: Deck, change: Change) -> bool {
        let committed = self.deck_draft.commit(deck, change);
        match &committed {
            Ok(saved) => self.report_conflict(*saved),
            Err(why) => self.notice = Some(Notice::Text(why.clone().into())),
        }
        committed.is_ok()
    }

    fn undo_draft(&mut self) {
        let draft = &mut self.deck_draft;
        (draft.typing, draft.expanded) = (None, None);
        if let Some(saved) = draft.undo.pop().map(|deck| draft.store(deck, Change::Edit)) {
            self.report_conflict(saved);
        }
    }

    pub(super) fn edit_draft(&mut self, edit: Edit) {
        let mut deck = Deck::clone(&self.deck_draft.deck);
        let (mut change, expanded) = (Change::Edit, &mut self.deck_draft.expanded);
        match edit {
            Edit::Undo => return self.undo_draft(),
            Edit::Clear => (deck, change, *expanded) = (Deck::default(), Change::Replacement, None),
            Edit::AddCard => {
                *expanded = Some(deck.slides.len());
                deck.slides.push(Content::Card(Card::default()).into());
                self.focus.request("slide-title");
            }
            Edit::Swap(one, other) if one.max(other) < deck.slides.len() => {
                deck.slides.swap(one, other);
                *expanded = None;
            }
            Edit::Remove(index) if index < deck.slides.len() => {
                deck.slides.remove(index);
                *expanded = None;
            }
            Edit::UseOpenRun(index) if index < deck.slides.len() => {
                let notes = std::mem::take(&mut deck.slides[index].notes);
                deck.slides[index] = Slide { notes, ..self.current_slide() };
            }
            Edit::Swap(..) | Edit::Remove(_) | Edit::UseOpenRun(_) => return,
            Edit::Type(field, text) => {
                set(&mut deck, field, text);
                change = Change::Typing(field);
            }
        }
        self.commit_draft(deck, change);
    }

    /// Opens the run of a slide, to change it with the page's controls.
    pub(super) fn open_run_of_draft(&mut self, index: usize) {
        match self.deck_draft.deck.slides.get(index).map(Runs::of) {
            Some(Ok(Some(runs))) => self.open_runs(runs),
            Some(Err(why)) => self.notice = Some(Notice::Text(why.into())),
            Some(Ok(None)) | None => {}
        }
    }

    pub(in crate::app) fn present_draft(&mut self) {
        let deck = self.deck_draft.finished();
        match decks::check(&deck) {
            Ok(()) => {
                document::close_dialog();
                self.open_deck(deck, crate::app::course::LECTURE);
            }
            Err(why) => self.notice = Some(Notice::Text(why.into())),
        }
    }

    /// The deck that the open dialog is about.
    fn deck_in_dialog(&self) -> Deck {
        let talk = self.talk.as_ref().filter(|_| self.dialog != Some(Dialog::Deck));
        talk.map_or_else(|| self.deck_draft.finished(), |talk| Deck::clone(&talk.deck))
    }

    fn deck_link(&self) -> Option<String> {
        self.links.to_deck(&self.deck_in_dialog()).map(|link| format!("{}#{link}", address::base()))
    }

    pub(in crate::app) fn copy_deck_link(&mut self) {
        if let Some(link) = self.deck_link() {
            self.copy(&link);
        } else {
            self.save_deck();
            self.notice =
                Some(text_notice("The deck is too long for a link, so it is saved as a file"));
        }
    }

    pub(in crate::app) fn save_deck(&mut self) {
        let deck = self.deck_in_dialog();
        let title = if deck.title.is_empty() { "deck" } else { &deck.title };
        self.save_toml(title, &deck::write(&deck));
    }

    pub(in crate::app) fn edit_deck_as_text(&mut self) {
        self.switch_dialog(Dialog::Editor);
        if self.editor.shown.own {
            self.notice =
                Some(text_notice("This text is not applied yet. Apply or reset it first"));
        } else {
            self.editor.reset(deck::write(&self.deck_draft.finished()));
        }
    }

    pub(in crate::app) fn deck_editor(&self) -> Html {
        let DeckDraft { deck, undo, expanded, is_unsaved, shared, .. } = &self.deck_draft;
        let versions: Vec<_> =
            shared.other_versions(&Keep::Always).into_iter().map(version).collect();
        html! {
            <DeckEditor deck={deck.clone()} expanded={*expanded} can_undo={!undo.is_empty()} is_unsaved={*is_unsaved}
                {versions} link={self.deck_link()} notice={self.sentence()} intent={self.intent.clone()} />
        }
    }
}

fn version(file: String) -> Version {
    let describe = |Deck { title, slides, .. }| {
        let title = if title.is_empty() { "Untitled" } else { &title };
        format!(
            "“{title}”, {} {}",
            slides.len(),
            if slides.len() == 1 { "slide" } else { "slides" }
        )
    };
    let label = deck::read(&file).map_or_else(|_| "A deck with errors".to_owned(), describe);
    Version { label, text: file.into() }
}

/// Stores typed text as it is, so that the field does not change under the cursor.
fn set(deck: &mut Deck, field: Field, text: String) {
    let Some(slide) = field.slide().and_then(|index| deck.slides.get_mut(index)) else {
        if field == Field::DeckTitle {
            deck.title = text;
        }
        return;
    };
    match (field, &mut slide.content) {
        (Field::Notes(_), _) => slide.notes = text,
        (Field::View(_), _) => {
            slide.view = Arrangement::ALL.into_iter().find(|it| it.name() == text);
        }
        (Field::Title(_), Content::Card(card)) => card.title = text,
        (Field::Subtitle(_), Content::Card(card)) => card.subtitle = text,
        (Field::Points(_), Content::Card(card)) => {
            card.points = text.split('\n').map(str::to_owned).collect();
        }
        (Field::Title(_), Content::Scenario(named)) => named.title = text,
        (Field::Subtitle(_), Content::Scenario(named)) => named.subtitle = text,
        (Field::Title(_), Content::Run(runs)) => runs.0.title = text,
        (Field::Subtitle(_), Content::Run(runs)) => runs.0.about = text,
        (Field::Pause(_, at), Content::Run(runs)) if at < runs.0.script.len() => {
            let action = &mut runs.0.script[at];
            *(if action.ask.is_empty() { &mut action.caption } else { &mut action.ask }) = text;
            // A pause point without text is removed; what it does to the run stays.
            if action.ask.trim().is_empty() && action.caption.trim().is_empty() {
                action.pause_point = false;
                if action.words.is_empty() {
                    runs.0.script.remove(at);
                }
            }
        }
        _ => {}
    }
}
