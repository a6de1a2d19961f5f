//! The systems that a link, a file or a deck needs, found without opening any run.

use run_format::deck::Deck;
use run_format::{SavedRun, link, pair};

use crate::decks::{self, Runs};
use crate::{LISTINGS, Listing};

/// The systems that are needed to open a link or a file, or to report what is wrong with it.
pub fn systems_of_text(text: &str) -> Vec<&'static Listing> {
    let is_file = text.trim().contains(['\n', '\r']);
    if let Some(Ok(deck)) = decks::parse(text) {
        return systems_of_deck(&deck);
    }
    if let Some(Ok(runs)) = crate::linked_scenario(text) {
        return systems_of([runs.first].into_iter().chain(runs.second));
    }
    match run_format::read(text).or_else(|_| link::decode(text)) {
        Ok(first) => systems_of([first].into_iter().chain(pair::second(text).and_then(Result::ok))),
        // Any system may recognise it as a configuration file.
        Err(_) if is_file => LISTINGS.iter().collect(),
        Err(_) => Vec::new(),
    }
}

/// The systems of all slides of a deck.
pub fn systems_of_deck(deck: &Deck) -> Vec<&'static Listing> {
    let runs = deck.slides.iter().filter_map(|slide| Runs::of(slide).ok().flatten());
    systems_of(runs.flat_map(|runs| [runs.first].into_iter().chain(runs.second)))
}

/// The system of each run, once, in the order of the catalog.
fn systems_of(runs: impl Iterator<Item = SavedRun>) -> Vec<&'static Listing> {
    let names: Vec<_> = runs.filter_map(|run| Some(crate::listing(&run.system)?.name)).collect();
    crate::all_listings().filter(|listing| names.contains(&listing.name)).collect()
}
