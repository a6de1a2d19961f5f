//! The editor and the glossary.

use catalog::glossary;
use playback::{OpensAt, Simulation};
use run_format::file;

use super::run::{self, Origin};
use super::{App, Dialog, Notice};
use crate::dialogs::TEXT_ID;
use crate::intent::VersionIntent;
use crate::look::ByAddress;
use crate::ports::document;
use crate::shared_draft::Saved;

impl App {
    /// Opens the editor with the user's draft, or else with this run.
    pub(super) fn open_editor(&mut self) {
        self.pause();
        if !self.editor.shown.own {
            self.reset_draft();
        }
        self.dialog = Some(Dialog::Editor);
    }

    /// Fills the editor with the text of this run.
    pub(super) fn reset_draft(&mut self) {
        let saved = self.pane.run.lab.saved(OpensAt::Start);
        self.editor.reset(file::write(&saved));
    }

    /// Fills the editor with a scenario that repeats the user's faults and commands.
    pub(super) fn record(&mut self) {
        match self.pane.run.lab.record() {
            Ok(recorded) => {
                self.editor.replace(file::write(&recorded.run));
                self.notice = recorded.differs.map(|why| Notice::Text(why.into()));
            }
            Err(why) => self.notice = Some(Notice::Text(why.0.into())),
        }
    }

    /// Keeps the text that the user has typed.
    pub(super) fn write(&mut self, text: String) {
        let saved = self.editor.edit(text);
        self.report_conflict(saved);
    }

    /// Tells the user if another tab had changed the draft that was just saved.
    pub(super) fn report_conflict(&mut self, saved: Saved) {
        if saved == Saved::KeptBoth {
            let text = "Another tab has a different draft. Both are kept";
            self.notice = Some(Notice::Text(text.into()));
        }
    }

    pub(super) fn act_on_version(&mut self, intent: VersionIntent) {
        match intent {
            VersionIntent::Switch(text) => drop(self.editor.replace(text.to_string())),
            VersionIntent::Discard(text) => self.editor.discard(&text),
        }
        self.focus.request(TEXT_ID);
    }

    /// Shows what another tab has stored. Returns whether an open dialog shows any of it.
    pub(super) fn refresh_drafts(&mut self) -> bool {
        if self.dialog == Some(Dialog::Deck) {
            self.load_deck_draft();
        }
        matches!(self.dialog, Some(Dialog::Deck | Dialog::Editor))
    }

    /// Opens the text as a run in place of this one, or as the user's deck. An error names its line.
    pub(super) fn apply_draft(&mut self) {
        let text = self.editor.shown.text.clone();
        let (line, words) = match (catalog::decks::read(&text), run::read_file(&text)) {
            (Some(Ok(deck)), _) => {
                self.editor.reset(String::new());
                return self.adopt_deck(deck);
            }
            (Some(Err(why)), _) => match line_of_slide(&text, &why) {
                Some(line) => (line, why),
                None => line_of(&why),
            },
            (None, Err(why)) => line_of(&why),
            (None, Ok(saved)) => match self.open(saved.clone(), Origin::Page) {
                Ok(()) => {
                    self.open_second(&text);
                    self.report_divergence(&text);
                    self.editor.reset(String::new());
                    document::close_dialog();
                    return;
                }
                Err(why) => {
                    let system = run::find_system(&saved.lab).ok();
                    let wrong =
                        system.and_then(|system| Simulation::open(system.system, &saved).err());
                    let place = wrong.and_then(|wrong| wrong.place).map(|place| place.to_string());
                    (place.map_or(1, |place| file::line_of(&text, &place)), why)
                }
            },
        };
        self.editor.shown.wrong = Some((line, words.into()));
        document::select_line(TEXT_ID, line);
    }

    /// Opens the glossary at a word.
    pub(super) fn look_up(&mut self, word: &str) {
        self.glossary = ByAddress::new(glossary::words());
        self.filter = apart(word);
        self.dialog = Some(Dialog::Glossary);
    }
}

/// Splits a name of figure 2 into words: `votedFor` becomes `voted for`.
fn apart(name: &str) -> String {
    let mut words = String::new();
    for letter in name.chars() {
        if letter.is_ascii_uppercase()
            && words.ends_with(|before: char| before.is_ascii_lowercase())
        {
            words.push(' ');
        }
        words.push(letter.to_ascii_lowercase());
    }
    words
}

/// The first line of the slide that an error names: `Slide 2: Unknown scenario`.
fn line_of_slide(deck: &str, why: &str) -> Option<usize> {
    let (slide, _) = why.strip_prefix("Slide ")?.split_once(':')?;
    run_format::deck::line_of_slide(deck, slide.parse().ok()?)
}

/// The line that an error names, and the rest of it: `Line 3: there is no field`.
fn line_of(why: &str) -> (usize, String) {
    let named = why.strip_prefix("Line ").and_then(|rest| rest.split_once(": "));
    let (line, words) =
        named.and_then(|(line, words)| Some((line.parse().ok()?, words))).unwrap_or((1, why));
    (line, words.to_owned())
}

#[cfg(test)]
mod tests {
    use super::{apart, line_of};

    #[test]
    fn a_name_of_the_paper_is_looked_up_by_its_words() {
        assert_eq!(apart("commitIndex"), "commit index");
        assert_eq!(apart("Election Safety"), "election safety");
    }

    #[test]
    fn an_error_names_its_line() {
        assert_eq!(
            line_of("Line 12: there is no field `x`"),
            (12, "there is no field `x`".to_owned())
        );
        assert_eq!(line_of("There are 12 servers"), (1, "There are 12 servers".to_owned()));
    }
}
