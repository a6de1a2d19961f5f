//! Converts what early releases left in the browser's storage, so that no other module has to know
//! their keys. A key is removed only once its content is stored in today's form.

use catalog::links::DECK_IN_STORAGE;

use super::{history, preferences};
use crate::ports::address;
use crate::ports::storage::{StorageArea, Store};
use crate::workspace::HistoryEntry;

/// Whether to wait at stops.
const BEATS_KEY: &str = "synod.beats";
/// The tab's only run, as a fragment.
const RUN_KEY: &str = "synod.run";
/// The file of the tab's deck, if it was too long for a link.
const DECK_KEY: &str = "synod.open-deck";

/// What the address of the page has.
#[derive(Clone, Copy)]
enum Address<'a> {
    Link(&'a str),
    NoLink,
    /// It can hold no link, as in a frame that has no URL.
    Unusable,
}

/// Converts the storage. This must happen before anything else reads it.
pub(crate) fn convert() {
    convert_preferences(&StorageArea::Local);
    let link = address::shared_run();
    let address = match &link {
        Some(link) => Address::Link(link),
        None if address::can_hold_run() => Address::NoLink,
        None => Address::Unusable,
    };
    convert_tab(&StorageArea::Session, address, history::adopt);
}

fn convert_preferences(store: &impl Store) {
    if let Some(value) = store.read(BEATS_KEY)
        && store.write(preferences::WAITS_AT_STOPS_KEY, &value)
    {
        store.remove(BEATS_KEY);
    }
}

/// Passes what the tab showed to `adopt`, which returns whether it has stored that.
fn convert_tab(
    store: &impl Store,
    address: Address<'_>,
    adopt: impl FnOnce(&HistoryEntry) -> bool,
) {
    let run = store.read(RUN_KEY).filter(|run| is_newer(run, address));
    let has_run = run.is_some();
    let fragment = match (run, address) {
        (Some(run), _) => run,
        (None, Address::Link(link)) => link.to_owned(),
        (None, Address::NoLink | Address::Unusable) => String::new(),
    };
    let deck = store.read(DECK_KEY).filter(|_| fragment.contains(DECK_IN_STORAGE));
    let has_deck = deck.is_some();
    if (has_run || has_deck) && !adopt(&HistoryEntry::of_link(fragment, deck)) {
        return;
    }
    store.remove(RUN_KEY);
    if has_deck {
        store.remove(DECK_KEY);
    }
}

/// Whether the stored run is a later state of what the address has, or the address can have none.
fn is_newer(run: &str, address: Address<'_>) -> bool {
    match address {
        Address::Link(link) => deck_of(run).is_some_and(|deck| deck_of(link) == Some(deck)),
        Address::NoLink => false,
        Address::Unusable => true,
    }
}

fn deck_of(link: &str) -> Option<&str> {
    link.split_once("&slide=").map(|(deck, _)| deck)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_support::MemoryStore;

    const SLIDE_1: &str = "#deck=file&slide=1";
    const SLIDE_2: &str = "#deck=file&slide=2";

    fn tab(run: &str) -> MemoryStore {
        let store = MemoryStore::default();
        store.write(RUN_KEY, run);
        store.write(DECK_KEY, "deck = 1");
        store
    }

    fn adopted(store: &MemoryStore, address: Address<'_>) -> Option<HistoryEntry> {
        let mut adopted = None;
        convert_tab(store, address, |entry| {
            adopted = Some(entry.clone());
            true
        });
        adopted
    }

    #[test]
    fn preference_moves_to_its_key() {
        let store = MemoryStore::default();
        store.write(BEATS_KEY, "off");
        convert_preferences(&store);
        assert_eq!(store.keys(""), [preferences::WAITS_AT_STOPS_KEY]);
        assert_eq!(store.read(preferences::WAITS_AT_STOPS_KEY).as_deref(), Some("off"));
    }

    #[test]
    fn deck_becomes_an_entry_once() {
        let store = tab(SLIDE_2);
        let entry = HistoryEntry::of_link(SLIDE_2.to_owned(), Some("deck = 1".to_owned()));
        assert!(adopted(&store, Address::Link(SLIDE_1)) == Some(entry));
        assert!(store.keys("").is_empty());
        assert!(adopted(&store, Address::Link(SLIDE_1)).is_none());
    }

    #[test]
    fn run_counts_only_without_an_address() {
        let entry = HistoryEntry::of_link("#s=1.old".to_owned(), None);
        assert!(adopted(&tab("#s=1.old"), Address::Unusable) == Some(entry));
        assert!(adopted(&tab("#s=1.old"), Address::Link("#s=1.new")).is_none());
        assert!(adopted(&tab("#s=1.old"), Address::NoLink).is_none());
    }

    #[test]
    fn keys_stay_if_the_entry_is_not_stored() {
        let store = tab(SLIDE_2);
        convert_tab(&store, Address::Link(SLIDE_2), |_| false);
        assert_eq!(store.keys("").len(), 2);
    }
}
