//! The undo history and the caret of one file.
//!
//! A browser has one history for all the fields of a page, and drops it with its text area.

use std::cell::RefCell;
use std::collections::VecDeque;
use std::ops::Range;

use super::edit::Edit;
use super::indent;
use crate::base::ByAddress;

/// The most steps that can be undone. Each is a copy of the file.
const STEPS_MAX: usize = 200;
/// The most histories that are kept.
const HISTORIES_MAX: usize = 32;

/// A text with its selection.
struct Revision {
    text: String,
    selection: Range<usize>,
}

/// Keys in a row that are undone together.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Burst {
    Typing,
    Deleting,
}

pub(crate) struct History {
    past: VecDeque<Revision>,
    present: Revision,
    /// The texts that have been undone, the latest last.
    undone: Vec<String>,
    burst: Option<Burst>,
}

/// The histories of the files that have been open, the latest last. Each has the generation of the
/// editor that used it last, and the name of its file.
#[derive(Default)]
pub(crate) struct Histories(VecDeque<(u32, String, ByAddress<RefCell<History>>)>);

impl Histories {
    /// The history of a file. An editor of a later generation continues it if it has the same text.
    pub(crate) fn of(
        &mut self,
        generation: u32,
        file: String,
        text: &str,
        line: u32,
    ) -> ByAddress<RefCell<History>> {
        let known = self.0.iter().rposition(|(used_by, name, history)| {
            *name == file && (*used_by == generation || history.borrow().text() == text)
        });
        let history = match known.and_then(|index| self.0.remove(index)) {
            Some((.., history)) => history,
            None => ByAddress::new(RefCell::new(History::new(text, line))),
        };
        if self.0.len() == HISTORIES_MAX {
            self.0.pop_front();
        }
        self.0.push_back((generation, file, history.clone()));
        history
    }
}

impl History {
    /// The history of a file that has just opened, with the caret at the start of a line.
    fn new(text: &str, line: u32) -> Self {
        let caret = indent::line_offset(text, line);
        let present = Revision { text: text.to_owned(), selection: caret..caret };
        Self { past: VecDeque::new(), present, undone: Vec::new(), burst: None }
    }

    pub(super) fn text(&self) -> &str {
        &self.present.text
    }

    pub(super) fn selection(&self) -> Range<usize> {
        self.present.selection.clone()
    }

    /// Whether there is anything to undo or to redo.
    pub(super) fn has_steps(&self) -> bool {
        !self.past.is_empty() || !self.undone.is_empty()
    }

    /// Notes the text and the selection that the editor has now.
    pub(super) fn record(&mut self, text: &str, selection: Range<usize>) {
        if text == self.present.text {
            if selection != self.present.selection {
                self.present.selection = selection;
                self.burst = None;
            }
            return;
        }
        let burst = self.burst_of(text);
        let ends_word =
            burst == Some(Burst::Typing) && text[..selection.end].ends_with(char::is_whitespace);
        let next = Revision { text: text.to_owned(), selection };
        let previous = std::mem::replace(&mut self.present, next);
        if burst.is_none() || burst != self.burst || ends_word {
            self.past.push_back(previous);
        }
        if STEPS_MAX < self.past.len() {
            self.past.pop_front();
        }
        self.burst = burst;
        self.undone.clear();
    }

    /// What kind of key leads to this text. `None` if more than one character has changed.
    fn burst_of(&self, text: &str) -> Option<Burst> {
        let before = self.present.text.chars().count();
        let after = text.chars().count();
        if !self.present.selection.is_empty() {
            None
        } else if after == before + 1 {
            Some(Burst::Typing)
        } else if after + 1 == before {
            Some(Burst::Deleting)
        } else {
            None
        }
    }

    /// Goes back one step, and returns the edit that does the same in the editor.
    pub(super) fn undo(&mut self) -> Option<Edit> {
        let previous = self.past.pop_back()?;
        let edit = Edit::between(&self.present.text, &previous.text);
        self.undone.push(std::mem::replace(&mut self.present, previous).text);
        self.burst = None;
        Some(Edit { selection: self.selection(), ..edit })
    }

    /// The reverse of [`Self::undo`].
    pub(super) fn redo(&mut self) -> Option<Edit> {
        let text = self.undone.pop()?;
        let edit = Edit::between(&self.present.text, &text);
        let next = Revision { text, selection: edit.selection.clone() };
        self.past.push_back(std::mem::replace(&mut self.present, next));
        Some(edit)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tools::workbench::code_editor::edit::apply;

    /// The history after these texts, in which `|` is the caret.
    fn history(revisions: &[&str]) -> History {
        let mut history = History::new("", 1);
        for marked in revisions {
            let caret = marked.find('|').unwrap();
            history.record(&marked.replace('|', ""), caret..caret);
        }
        history
    }

    /// The text of an editor after it has applied a step.
    fn after(history: &mut History, step: fn(&mut History) -> Option<Edit>) -> Option<String> {
        apply(&format!("|{}", history.text()), |_, _| step(history))
    }

    #[test]
    fn undoes_words_and_restores_the_caret() {
        for (revisions, expected) in [
            (&["a|", "aé|", "aé |", "aé c|"][..], &["aé|", "|"][..]),
            (&["abc|", "ab|", "a|", "ax|"], &["a|", "abc|", "|"]),
            (&["a|", "|a", "b|a"], &["|a", "|"]),
            (&["éé|", "éè|"], &["éé|", "|"]),
        ] {
            let mut history = history(revisions);
            let steps: Vec<_> = std::iter::from_fn(|| after(&mut history, History::undo)).collect();
            assert_eq!(steps, expected, "{revisions:?}");
        }
    }

    #[test]
    fn redo_lasts_until_an_edit() {
        let mut history = history(&["one|", "one two|"]);
        history.undo();
        assert_eq!(after(&mut history, History::redo).as_deref(), Some("one two|"));
        history.undo();
        history.record("one!", 4..4);
        assert!(history.redo().is_none());
    }

    #[test]
    fn forgets_the_oldest_steps() {
        let mut history = History::new("", 1);
        for count in 1..=STEPS_MAX + 1 {
            history.record(&"ab".repeat(count), 0..0);
        }
        assert_eq!(std::iter::from_fn(|| history.undo()).count(), STEPS_MAX);
        assert_eq!(history.text(), "ab");
    }
}
