//! How far the reader has come in each built-in deck.
//!
//! The browser keeps the ids of the slides that were shown, with the latest at the end. So the
//! record stays valid when a deck gains, loses or reorders slides.

use super::OpenDeck;
use crate::ports::storage::Store;

const KEY_PREFIX: &str = "synod.lesson/";
/// Has the id of each challenge that was won, on a line of its own.
const WINS: &str = "synod.challenges";
/// Has the fewest moves with which each was won, as lines such as `second-vote 2`. Earlier releases
/// kept none.
const SCORES: &str = "synod.scores";

/// Has the name of the built-in deck that was shown last.
const LATEST: &str = "synod.latest";

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Progress {
    /// The reader has seen at most the title slide.
    NotStarted,
    Started {
        /// How many slides the reader has seen.
        seen: usize,
        /// The index of the slide at which to continue.
        slide: usize,
    },
    /// The reader has seen every slide, except perhaps the last: sources or a playground.
    Finished,
}

impl Progress {
    /// The progress in the built-in deck of this name, whose slides have these ids.
    pub(crate) fn read(store: &impl Store, name: &str, ids: &[String]) -> Self {
        let record = store.read(&key(name)).unwrap_or_default();
        let index_of = |id: &str| ids.iter().position(|it| it == id);
        let seen: Vec<usize> = record.lines().filter_map(index_of).collect();
        let last = ids.len().saturating_sub(1);
        // A look at the title slide does not lose the reader's place.
        let Some(&latest) = seen.iter().rfind(|it| **it != 0) else { return Self::NotStarted };
        let Some(first_unseen) = (1..last).find(|it| !seen.contains(it)) else {
            return Self::Finished;
        };
        Self::Started {
            seen: seen.len(),
            slide: if latest == last { first_unseen } else { latest },
        }
    }
}

/// Records that the current slide was shown, if the deck is a built-in one.
pub(crate) fn record(store: &impl Store, deck: &OpenDeck) {
    let Some(name) = deck.built_in else { return };
    let key = key(name);
    store.write(LATEST, name);
    let current = deck.ids[deck.index].as_str();
    let record = store.read(&key).unwrap_or_default();
    let ids: Vec<&str> = record.lines().filter(|id| *id != current).chain([current]).collect();
    // Without storage, the course shows no progress.
    let _is_stored = store.write(&key, &ids.join("\n"));
}

/// The name of the built-in deck that was shown last, and the id of its slide.
pub(crate) fn latest(store: &impl Store) -> Option<(String, String)> {
    let name = store.read(LATEST)?;
    let slide = store.read(&key(&name))?.lines().next_back()?.to_owned();
    Some((name, slide))
}

/// The ids of the built-in challenges that the reader has won.
pub(crate) fn wins(store: &impl Store) -> Vec<String> {
    store.read(WINS).unwrap_or_default().lines().map(str::to_owned).collect()
}

/// The fewest moves with which the reader has won a built-in challenge.
pub(crate) fn score(store: &impl Store, id: &str) -> Option<usize> {
    let scores = store.read(SCORES)?;
    let (_, moves) =
        scores.lines().filter_map(|line| line.split_once(' ')).find(|own| own.0 == id)?;
    moves.parse().ok()
}

pub(crate) fn record_win(store: &impl Store, id: &str, moves: usize) {
    if score(store, id).is_none_or(|best| moves < best) {
        let (scores, newest) = (store.read(SCORES).unwrap_or_default(), format!("{id} {moves}"));
        let others = scores.lines().filter(|line| line.split(' ').next() != Some(id));
        store.write(SCORES, &others.chain([&*newest]).collect::<Vec<_>>().join("\n"));
    }
    let mut ids = wins(store);
    ids.retain(|other| other != id);
    ids.push(id.to_owned());
    store.write(WINS, &ids.join("\n"));
}

fn key(name: &str) -> String {
    format!("{KEY_PREFIX}{name}")
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_support::MemoryStore;

    fn open(name: &str) -> OpenDeck {
        OpenDeck::new(catalog::decks::built_in(name).unwrap().deck(), None)
    }

    fn progress_after(slides: &[usize]) -> Progress {
        let store = MemoryStore::default();
        let mut deck = open("paxos");
        for slide in slides {
            deck.index = *slide;
            record(&store, &deck);
        }
        assert_eq!(Progress::read(&store, "raft", &open("raft").ids), Progress::NotStarted);
        Progress::read(&store, "paxos", &deck.ids)
    }

    #[test]
    fn follows_the_slides_that_were_shown() {
        let last = open("paxos").ids.len() - 1;
        for (slides, expected) in [
            (vec![], Progress::NotStarted),
            (vec![0], Progress::NotStarted),
            (vec![0, 1, 2, 3, 2, 0], Progress::Started { seen: 4, slide: 2 }),
            (vec![0, 1, last], Progress::Started { seen: 3, slide: 2 }),
            ((0..last).collect(), Progress::Finished),
        ] {
            assert_eq!(progress_after(&slides), expected, "{slides:?}");
        }
    }

    #[test]
    fn survives_a_new_edition() {
        let store = MemoryStore::default();
        store.write("synod.lesson/raft", "title\nmoved\nremoved");
        let ids = ["title", "new", "moved", "sources"].map(str::to_owned);
        assert_eq!(Progress::read(&store, "raft", &ids), Progress::Started { seen: 2, slide: 2 });
    }

    #[test]
    fn keeps_the_best_score() {
        let store = MemoryStore::default();
        store.write(WINS, "old");
        for (id, moves) in [("one", 5), ("other", 4), ("one", 3), ("one", 6)] {
            record_win(&store, id, moves);
        }
        assert_eq!(["old", "one", "other"].map(|id| score(&store, id)), [None, Some(3), Some(4)]);
        assert_eq!(wins(&store), ["old", "other", "one"]);
    }

    #[test]
    fn edited_copy_is_not_recorded() {
        let store = MemoryStore::default();
        let mut copy = catalog::decks::built_in("paxos").unwrap().deck();
        copy.slides.pop();
        record(&store, &OpenDeck::new(copy, None));
        assert_eq!(store.keys(KEY_PREFIX), [""; 0]);
    }
}
