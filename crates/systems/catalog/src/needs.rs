//! The systems that a link, a file or a deck needs, found without opening any run.

use run_format::deck::{Content, Deck, Slide};
use run_format::{SavedRun, link, pair};

use crate::decks::{self, Runs};
use crate::{COMPARISONS, LISTINGS, Listing, normalize_name};

/// The systems that are needed to open a link or a file, or to report what is wrong with it.
pub fn systems_of_text(text: &str) -> Vec<&'static Listing> {
    let is_file = text.trim().contains(['\n', '\r']);
    if let Some(Ok(deck)) = decks::parse(text) {
        return systems_of_deck(&deck);
    }
    if let Some(name) = crate::linked_name(text) {
        return systems_of_scenario(name);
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
    let systems_of_slide = |slide: &Slide| match &slide.content {
        Content::Card(_) => Vec::new(),
        Content::Scenario(named) => systems_of_scenario(&named.name),
        Content::Run(runs) => systems_of([runs.0.clone()].into_iter().chain(runs.1.clone())),
    };
    let names: Vec<_> = deck.slides.iter().flat_map(systems_of_slide).map(|it| it.name).collect();
    listings_named(&names)
}

/// The systems of a built-in scenario or comparison.
fn systems_of_scenario(name: &str) -> Vec<&'static Listing> {
    let name = normalize_name(name);
    let has_name = |slug: &&str| normalize_name(slug) == name;
    if let Some(listing) = LISTINGS.iter().find(|it| it.slugs.iter().any(has_name)) {
        vec![listing]
    } else if let Some(comparison) = COMPARISONS.iter().find(|it| has_name(&it.slug)) {
        let runs = Runs::of_scenario(comparison);
        systems_of([runs.first].into_iter().chain(runs.second))
    } else {
        // The name may be the title of any scenario.
        LISTINGS.iter().collect()
    }
}

/// The system of each run, once, in the order of the catalog.
fn systems_of(runs: impl Iterator<Item = SavedRun>) -> Vec<&'static Listing> {
    let names: Vec<_> = runs.filter_map(|run| Some(crate::listing(&run.system)?.name)).collect();
    listings_named(&names)
}

fn listings_named(names: &[&str]) -> Vec<&'static Listing> {
    crate::all_listings().filter(|listing| names.contains(&listing.name)).collect()
}
