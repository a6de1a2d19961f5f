//! A draft in the storage that all tabs share. A write never overwrites a text that its tab has not
//! read: that text is kept as another version.
//!
//! The current version is under the draft's key, such as `synod.deck`. Each other version is under
//! that key, a dot and a suffix.

use crate::ports::storage::{Store, hex_hash};

/// One tab's handle on a draft.
pub(crate) struct SharedDraft {
    key: String,
    /// The text that this tab last read or wrote.
    base: String,
}

/// The result of a write.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum SaveResult {
    Stored,
    /// The text is stored, and the concurrent write of another tab is kept as another version.
    Conflict,
    /// The storage is full or denied. Its contents are not lost.
    Failed,
}

impl SharedDraft {
    /// A handle that has read this text.
    pub(crate) fn new(key: &str, base: String) -> Self {
        Self { key: key.to_owned(), base }
    }

    /// The current version, if it differs from what this tab last read.
    pub(crate) fn load(&mut self, store: &impl Store) -> Option<String> {
        self.base = store.read(&self.key).filter(|text| *text != self.base)?;
        Some(self.base.clone())
    }

    /// Stores an edit of the text that this tab last read.
    pub(crate) fn save(&mut self, store: &impl Store, text: &str) -> SaveResult {
        let edited = self.base.clone();
        let result = self.overwrite(store, text);
        if result != SaveResult::Failed {
            self.remove_version(store, &edited);
        }
        result
    }

    /// Stores an unrelated text, and keeps the `previous` one as another version.
    pub(crate) fn replace(&mut self, store: &impl Store, previous: &str, text: &str) -> SaveResult {
        if !self.store_version(store, previous) {
            // Later edits are not edits of the stored text, so they must not overwrite it.
            self.base.clear();
            return SaveResult::Failed;
        }
        let result = self.overwrite(store, text);
        if result != SaveResult::Failed {
            self.remove_version(store, text);
        }
        result
    }

    /// Stores an edit of a text that is not the current version, as another version.
    pub(crate) fn edit_version(&self, store: &impl Store, before: &str, text: &str) {
        if before != text && self.store_version(store, text) {
            self.remove_version(store, before);
        }
    }

    /// Makes sure that the storage has this text, as the current version or another one.
    pub(crate) fn preserve(&self, store: &impl Store, text: &str) -> bool {
        store.read(&self.key).is_some_and(|current| current == text)
            || self.store_version(store, text)
    }

    /// Deletes every version with this text.
    pub(crate) fn discard(&self, store: &impl Store, text: &str) {
        self.remove_version(store, text);
        if store.read(&self.key).is_some_and(|current| current == text) {
            store.remove(&self.key);
        }
    }

    /// Keeps this tab's latest text as another version, and leaves the tab without a current one.
    /// Returns whether the text was stored.
    pub(crate) fn set_aside(&mut self, store: &impl Store, text: &str) -> bool {
        let base = std::mem::take(&mut self.base);
        let is_stored = self.store_version(store, text);
        if is_stored && store.read(&self.key).is_some_and(|current| current == base) {
            store.remove(&self.key);
        }
        is_stored
    }

    /// Deletes the text that this tab last read.
    pub(crate) fn clear(&mut self, store: &impl Store) {
        let base = std::mem::take(&mut self.base);
        self.discard(store, &base);
    }

    /// The stored versions that differ from what this tab last read.
    pub(crate) fn other_versions(&self, store: &impl Store) -> Vec<String> {
        let keys = std::iter::once(self.key.clone()).chain(self.version_keys(store));
        let mut versions = Vec::new();
        for text in keys.filter_map(|key| store.read(&key)) {
            if !text.is_empty() && text != self.base && !versions.contains(&text) {
                versions.push(text);
            }
        }
        versions
    }

    fn overwrite(&mut self, store: &impl Store, text: &str) -> SaveResult {
        let is_conflicting = |it: &String| !it.is_empty() && *it != self.base && it != text;
        let conflicting = store.read(&self.key).filter(is_conflicting);
        let is_kept =
            conflicting.as_ref().is_none_or(|conflicting| self.store_version(store, conflicting));
        if !is_kept || !store.write(&self.key, text) {
            return SaveResult::Failed;
        }
        store.protect();
        text.clone_into(&mut self.base);
        if conflicting.is_some() { SaveResult::Conflict } else { SaveResult::Stored }
    }

    /// The key is a hash of the content, so two tabs never choose the same one for different texts.
    fn store_version(&self, store: &impl Store, text: &str) -> bool {
        text.is_empty() || store.write(&format!("{}.{}", self.key, hex_hash(text)), text)
    }

    fn remove_version(&self, store: &impl Store, text: &str) {
        for key in self.version_keys(store) {
            if store.read(&key).is_some_and(|version| version == text) {
                store.remove(&key);
            }
        }
    }

    fn version_keys(&self, store: &impl Store) -> Vec<String> {
        store.keys(&format!("{}.", self.key))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_support::MemoryStore;

    fn tab() -> SharedDraft {
        SharedDraft::new("draft", String::new())
    }

    fn stored(store: &MemoryStore) -> Vec<String> {
        let mut versions = tab().other_versions(store);
        versions.sort();
        versions
    }

    #[test]
    fn sequential_edits_leave_one_version() {
        let (store, mut first, mut second) = (MemoryStore::default(), tab(), tab());
        first.save(&store, "a");
        assert_eq!(second.load(&store).as_deref(), Some("a"));
        assert_eq!(second.save(&store, "ab"), SaveResult::Stored);
        assert_eq!(stored(&store), ["ab"]);
    }

    #[test]
    fn conflict_keeps_both_texts() {
        let (store, mut first, mut second) = (MemoryStore::default(), tab(), tab());
        first.save(&store, "a");
        assert_eq!(second.save(&store, "b"), SaveResult::Conflict);
        assert_eq!(first.save(&store, "aa"), SaveResult::Conflict);
        assert_eq!(second.save(&store, "bb"), SaveResult::Conflict);
        assert_eq!(stored(&store), ["aa", "bb"]);
        assert_eq!(second.other_versions(&store), ["aa"]);
    }

    #[test]
    fn full_storage_keeps_existing_text() {
        let (store, mut first, mut second) = (MemoryStore::default(), tab(), tab());
        first.save(&store, "a");
        store.is_full.set(true);
        assert_eq!(second.save(&store, "b"), SaveResult::Failed);
        assert_eq!(first.replace(&store, "a", "c"), SaveResult::Failed);
        assert_eq!(first.save(&store, "cc"), SaveResult::Failed);
        assert_eq!(stored(&store), ["a"]);
    }

    #[test]
    fn clear_keeps_other_tabs_text() {
        let (store, mut first, mut second) = (MemoryStore::default(), tab(), tab());
        first.save(&store, "a");
        second.save(&store, "b");
        first.clear(&store);
        assert_eq!(stored(&store), ["b"]);
    }

    #[test]
    fn set_aside_keeps_both_tabs_texts() {
        let store = MemoryStore::default();
        let mut first = tab();
        let mut second = tab();
        first.save(&store, "a");
        second.save(&store, "b");
        assert!(first.set_aside(&store, "a"));
        assert_eq!(tab().load(&store).as_deref(), Some("b"));
        assert_eq!(stored(&store), ["a", "b"]);
    }

    #[test]
    fn replaced_draft_becomes_other_version() {
        let (store, mut draft) = (MemoryStore::default(), tab());
        store.write("draft.replaced", "old");
        draft.save(&store, "new");
        draft.replace(&store, "new", "old");
        assert_eq!(draft.other_versions(&store), ["new"]);
        draft.save(&store, "older");
        assert_eq!(stored(&store), ["new", "older"]);
    }

    /// An edit appends a letter, so a text survives if it is a prefix of a stored version.
    #[test]
    fn interleaved_tabs_lose_no_edit() {
        const STEPS: u32 = 5;
        for schedule in 0..9_usize.pow(STEPS) {
            let (store, mut tabs, mut written) =
                (MemoryStore::default(), [tab(), tab(), tab()], vec![]);
            for (step, letter) in (0..STEPS).zip('a'..) {
                let choice = schedule / 9_usize.pow(step) % 9;
                let tab = &mut tabs[choice % 3];
                let base = tab.base.clone();
                match choice / 3 {
                    0 => drop(tab.load(&store)),
                    1 => drop(tab.save(&store, &format!("{base}{letter}"))),
                    _ => drop(tab.replace(&store, &base, &letter.to_string())),
                }
                written.push(tab.base.clone());
            }
            let versions = stored(&store);
            for text in written.iter().filter(|text| !text.is_empty()) {
                assert!(versions.iter().any(|it| it.starts_with(text)), "{schedule}: {text}");
            }
        }
    }
}
