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

/// Converts the storage. This must happen before anything else reads it.
pub(crate) fn convert() {
    convert_preferences(&StorageArea::Local);
    let address = address::shared_run();
    convert_tab(&StorageArea::Session, address, address::can_hold_run(), history::adopt);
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
    address: Option<String>,
    can_hold_run: bool,
    adopt: impl FnOnce(&HistoryEntry) -> bool,
) {
    let run = store.read(RUN_KEY).filter(|run| is_newer(run, address.as_deref(), can_hold_run));
    let has_run = run.is_some();
    let Some(fragment) = run.or(address) else { return store.remove(RUN_KEY) };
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
fn is_newer(run: &str, address: Option<&str>, can_hold_run: bool) -> bool {
    let Some(address) = address else { return !can_hold_run };
    match (run.split_once("&slide="), address.split_once("&slide=")) {
        (Some((deck, _)), Some((linked, _))) => deck == linked,
        _ => false,
    }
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

    fn adopted(store: &MemoryStore, address: Option<&str>, can_hold: bool) -> Option<HistoryEntry> {
        let mut adopted = None;
        convert_tab(store, address.map(str::to_owned), can_hold, |entry| {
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
        assert!(adopted(&store, Some(SLIDE_1), true) == Some(entry));
        assert!(store.keys("").is_empty());
        assert!(adopted(&store, Some(SLIDE_1), true).is_none());
    }

    #[test]
    fn run_counts_only_without_an_address() {
        let entry = HistoryEntry::of_link("#s=1.old".to_owned(), None);
        assert!(adopted(&tab("#s=1.old"), None, false) == Some(entry));
        assert!(adopted(&tab("#s=1.old"), Some("#s=1.new"), true).is_none());
        assert!(adopted(&tab("#s=1.old"), None, true).is_none());
    }

    #[test]
    fn keys_stay_if_the_entry_is_not_stored() {
        let store = tab(SLIDE_2);
        convert_tab(&store, Some(SLIDE_2.to_owned()), true, |_| false);
        assert_eq!(store.keys("").len(), 2);
    }
}
