//! Keeps the speaker notes and the solutions of a talk in the browser, because its address does not
//! have them.

use run_format::deck::{Deck, Slide};

use super::OpenDeck;
use crate::ports::storage::Store;

const NOTES: &str = "synod.notes/";
const SOLUTIONS: &str = "synod.solutions/";
/// Stands between the notes of two slides. No text of a deck has it.
const SEPARATOR: &str = "\u{1e}";

/// Stores the notes of the open talk for a reload or a bookmark.
pub(crate) fn record(store: &impl Store, open: &OpenDeck) {
    let notes: Vec<&str> = open.deck.slides.iter().map(|slide| slide.notes.as_str()).collect();
    let mut deck = Deck::clone(&open.deck);
    let solutions: Vec<String> = solutions(&mut deck).map(|commands| commands.join("\n")).collect();
    for (prefix, text) in [(NOTES, notes.join(SEPARATOR)), (SOLUTIONS, solutions.join(SEPARATOR))] {
        if !open.is_built_in() && text.split(SEPARATOR).any(|part| !part.is_empty()) {
            store.write(&key(prefix, &open.deck), &text);
        } else if open.is_own {
            store.remove(&key(prefix, &open.deck));
        }
    }
}

/// The commands of each task.
fn solutions(deck: &mut Deck) -> impl Iterator<Item = &mut Vec<String>> {
    let actions =
        deck.slides.iter_mut().flat_map(Slide::own_runs_mut).flat_map(|run| &mut run.script);
    actions.filter(|action| action.is_task()).map(|task| &mut task.solution.commands)
}

/// Gives a talk without notes those that it had in this browser.
pub(crate) fn restore(store: &impl Store, deck: &mut Deck) {
    if deck.slides.iter().all(|slide| slide.notes.is_empty())
        && let Some(stored) = store.read(&key(NOTES, deck))
    {
        for (slide, notes) in deck.slides.iter_mut().zip(stored.split(SEPARATOR)) {
            notes.clone_into(&mut slide.notes);
        }
    }
    let stored = store.read(&key(SOLUTIONS, deck)).unwrap_or_default();
    for (commands, text) in
        solutions(deck).zip(stored.split(SEPARATOR)).filter(|(commands, _)| commands.is_empty())
    {
        commands.extend(text.lines().map(str::to_owned));
    }
}

/// A talk keeps its key while its texts and runs are edited, so its versions do not fill the storage.
fn key(prefix: &str, deck: &Deck) -> String {
    format!("{prefix}{}/{}", deck.title, deck.ids().join("/"))
}

#[cfg(test)]
mod tests {
    use catalog::links::{Link, LinkContent};
    use playback::OpensAt;

    use super::*;
    use crate::test_support::{MemoryStore, workspace};

    const TALK: &str = "deck = 1\ntitle = 'Talk'\n[[slide]]\ntitle = 'One'\n\
        [[slide]]\ntitle = 'Two'\nnotes = 'Secret'\n";

    #[test]
    fn address_has_no_notes_and_finds_them() {
        let (page, store) = (workspace(TALK), MemoryStore::default());
        record(&store, page.deck.as_ref().unwrap());
        let address =
            page.bookmark(OpensAt::Playhead).address_fragment(&page.pane().run, &page.links);
        assert_eq!(page.history_entry().fragment, address);

        let LinkContent::Deck(linked) = Link::parse(&address).content else { panic!("{address}") };
        let mut deck = linked.checked().unwrap();
        assert_eq!(deck.slides[1].notes, "");
        let mut other = Deck { title: "Another".to_owned(), ..deck.clone() };
        restore(&store, &mut other);
        restore(&store, &mut deck);
        assert_eq!([&other.slides[1].notes, &deck.slides[1].notes], ["", "Secret"]);
    }
}
