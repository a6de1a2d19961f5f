//! Keeps the speaker notes and the solutions of a talk in the browser, because its address does not
//! have them.

use catalog::audience::Shareable;
use catalog::links::{Link, LinkContent};
use run_format::deck::link::parameter as link_parameter;
use run_format::deck::{Content, Deck, Slide};
use run_format::{Action, SavedRun, file};

use super::OpenDeck;
use crate::ports::storage::{Store, hex_hash};

const NOTES: &str = "synod.notes/";
const SOLUTIONS: &str = "synod.solutions/";
/// The runs in which the author has recorded an attempt at their task, as files.
const ATTEMPTS: &str = "synod.attempts/";
/// The versions that are stored of a talk, oldest first.
const VERSIONS: &str = "synod.note-versions/";
/// Each saved change of a watched file is a version, so their number needs a limit.
const VERSIONS_MAX: usize = 10;
/// The parameter of an address that names a version.
const VERSION_KEY: &str = "notes";
/// Stands between the notes of two slides. No text of a deck has it.
const SEPARATOR: &str = "\u{1e}";

/// Stores the notes of the open talk for a reload or a bookmark.
pub(crate) fn record(store: &impl Store, open: &OpenDeck) {
    let version = version(open);
    if !open.is_own && version.is_none() {
        return;
    }
    for (prefix, text) in private_texts(&open.deck) {
        let key = key(prefix, &open.deck, version);
        if is_blank(&text) {
            store.remove(&key);
        } else {
            store.write(&key, &text);
        }
    }
    let Some(version) = version else { return };
    let list_key = key(VERSIONS, &open.deck, None);
    let list = store.read(&list_key).unwrap_or_default();
    let mut versions: Vec<&str> = list.lines().filter(|other| *other != version).collect();
    versions.push(version);
    for oldest in versions.drain(..versions.len().saturating_sub(VERSIONS_MAX)) {
        for prefix in [NOTES, SOLUTIONS, ATTEMPTS] {
            store.remove(&key(prefix, &open.deck, Some(oldest)));
        }
    }
    store.write(&list_key, &versions.join("\n"));
}

/// What the address of a talk needs to find its notes again. Two people's files of one talk may differ
/// in nothing else.
pub(crate) fn parameter(open: &OpenDeck) -> String {
    version(open).map_or_default(|version| format!("&{VERSION_KEY}={version}"))
}

/// The user's own talk has no version, so that its bookmarks find its latest notes.
fn version(open: &OpenDeck) -> Option<&str> {
    open.notes_version.as_deref().filter(|_| !open.is_own && !open.is_built_in())
}

/// A short name for the notes and solutions of a deck, if it has any.
pub(super) fn version_of(deck: &Deck) -> Option<String> {
    let texts = private_texts(deck);
    let has_any = texts.iter().any(|(_, text)| !is_blank(text));
    has_any.then(|| hex_hash(&texts)[..8].to_owned())
}

fn is_blank(text: &str) -> bool {
    text.split(SEPARATOR).all(str::is_empty)
}

/// What the address of a deck lacks, by the prefixes of its keys.
fn private_texts(deck: &Deck) -> [(&'static str, String); 3] {
    let notes: Vec<&str> = deck.slides.iter().map(|slide| slide.notes.as_str()).collect();
    let (mut solutions, mut attempts) = (Vec::new(), Vec::new());
    for slide in &deck.slides {
        let Content::Run(runs) = &slide.content else { continue };
        for run in std::iter::once(&runs.0).chain(&runs.1) {
            let tasks = run.script.iter().filter(|action| action.is_task());
            solutions.extend(tasks.map(|task| task.solution.commands.join("\n")));
            let has_attempt = runs.is_private() && !run.interventions.is_empty();
            attempts.push(if has_attempt { file::write(run) } else { String::new() });
        }
    }
    [
        (NOTES, notes.join(SEPARATOR)),
        (SOLUTIONS, solutions.join(SEPARATOR)),
        (ATTEMPTS, attempts.join(SEPARATOR)),
    ]
}

/// Gives the talk of this address the notes that it had in this browser, unless it has its own.
pub(crate) fn restore(store: &impl Store, deck: &mut Deck, address: &str) {
    let version = link_parameter(address, VERSION_KEY);
    let [notes, solutions, attempts] = [NOTES, SOLUTIONS, ATTEMPTS]
        .map(|prefix| store.read(&key(prefix, deck, version)).unwrap_or_default());
    if deck.slides.iter().all(|slide| slide.notes.is_empty()) {
        for (slide, text) in deck.slides.iter_mut().zip(notes.split(SEPARATOR)) {
            text.clone_into(&mut slide.notes);
        }
    }
    let (mut solutions, mut attempts) = (solutions.split(SEPARATOR), attempts.split(SEPARATOR));
    for run in deck.slides.iter_mut().flat_map(Slide::own_runs_mut) {
        let tasks = run.script.iter_mut().filter(|action| Action::is_task(action));
        for (task, text) in tasks.zip(&mut solutions) {
            if task.solution.commands.is_empty() {
                task.solution.commands.extend(text.lines().map(str::to_owned));
            }
        }
        if let Some(text) = attempts.next().filter(|text| !text.is_empty()) {
            restore_attempt(run, text);
        }
    }
}

fn restore_attempt(run: &mut SavedRun, stored: &str) {
    // A bookmark may have an older version of the slide.
    if let LinkContent::Runs(runs) = Link::parse_file(stored).content
        && runs.first.script == run.script
        && runs.first.config == run.config
    {
        *run = runs.first;
    }
}

/// A talk keeps its key while its texts and runs are edited, so the edits do not fill the storage.
fn key(prefix: &str, deck: &Deck, version: Option<&str>) -> String {
    let version = version.map_or_default(|version| format!("#{version}"));
    format!("{prefix}{}/{}{version}", deck.title, deck.ids().join("/"))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_support::{CHALLENGE, MemoryStore, address, workspace};

    fn talk(notes: &str) -> String {
        format!(
            "deck = 1\ntitle = 'Talk'\n[[slide]]\ntitle = 'One'\n[[slide]]\ntitle = 'Two'\nnotes = '{notes}'\n"
        )
    }

    #[derive(PartialEq)]
    enum Source {
        Editor,
        File,
    }

    /// Opens a talk, and returns its address.
    fn visit(store: &MemoryStore, file: &str, source: &Source) -> String {
        let mut page = workspace(file);
        page.deck.as_mut().unwrap().is_own = *source == Source::Editor;
        record(store, page.deck.as_ref().unwrap());
        assert_eq!(page.history_entry().fragment, address(&page));
        address(&page)
    }

    fn reopen(store: &MemoryStore, address: &str) -> Deck {
        let LinkContent::Deck(linked) = Link::parse(address).content else { panic!("{address}") };
        let mut deck = linked.checked().unwrap();
        restore(store, &mut deck, address);
        deck
    }

    #[test]
    fn bookmark_finds_its_own_notes() {
        let store = MemoryStore::default();
        let visits = [
            ("My talk", &Source::Editor),
            ("My file", &Source::File),
            ("Their file", &Source::File),
        ]
        .map(|(notes, source)| (notes, visit(&store, &talk(notes), source)));
        for (notes, address) in visits {
            assert_eq!(reopen(&store, &address).slides[1].notes, notes);
            assert_eq!(reopen(&MemoryStore::default(), &address).slides[1].notes, "");
        }
    }

    #[test]
    fn bookmark_of_own_talk_finds_its_latest_notes() {
        let store = MemoryStore::default();
        let address = visit(&store, &talk("Draft"), &Source::Editor);
        visit(&store, &talk("Final"), &Source::Editor);
        assert_eq!(reopen(&store, &address).slides[1].notes, "Final");
        let other =
            visit(&MemoryStore::default(), &talk("").replace("Talk", "Another"), &Source::Editor);
        assert_eq!(reopen(&store, &other).slides[1].notes, "");
    }

    #[test]
    fn keeps_the_newest_versions() {
        let store = MemoryStore::default();
        for number in 0..VERSIONS_MAX + 3 {
            visit(&store, &talk(&format!("Version {number}")), &Source::File);
        }
        assert_eq!(store.keys(NOTES).len(), VERSIONS_MAX);
    }

    #[test]
    fn reload_keeps_solution_and_attempt() {
        let attempt = "intervention = [{ at = '20us', do = 'timeout s1 heard by s2' }]";
        let file = format!("deck = 1\n[[slide]]\n[slide.run]\n{CHALLENGE}{attempt}\n");
        let store = MemoryStore::default();
        let address = visit(&store, &file, &Source::File);
        assert_eq!(reopen(&store, &address), run_format::deck::read(&file).unwrap());
        let public = run_format::deck::write(&reopen(&MemoryStore::default(), &address));
        assert!(!public.contains("heard by"), "{public}");
    }
}
