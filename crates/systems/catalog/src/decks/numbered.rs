//! What the numbers mean in a link that names its slide by number. They are those of release
//! `c90ad958`, which wrote such links, or of 1.3 or 2.0 for the decks that came later.
//!
//! Invariant: such a link keeps its run and its moment, however the lessons change.

/// A line for each numbered slide, in order: its built-in deck, its number and its id.
const SLIDES: &str = include_str!("slide_numbers.txt");

/// The times of the numbered stops in microseconds, for each run whose scripted stops have
/// changed since. A run is named by its scenario, or as `deck/id` if a built-in deck holds it.
const STOPS_US: &[(&str, &[u64])] = &[
    ("lease-read", &[198_000, 219_000, 229_000, 240_000, 250_000]),
    ("prepared-request", &[16_000, 49_000, 54_000, 106_000, 117_000, 149_000]),
];

/// The id of the slide with this number in a built-in deck, or of the nearest one.
pub(super) fn slide_id(deck: &str, number: usize) -> Option<&'static str> {
    Some(slides(deck).take(number.max(1)).last()?.split_once(' ')?.1)
}

/// How many slides of a built-in deck have fixed numbers. `None` if none has.
pub(super) fn slide_count(deck: &str) -> Option<usize> {
    Some(slides(deck).count()).filter(|count| 0 < *count)
}

fn slides(deck: &str) -> impl Iterator<Item = &'static str> {
    SLIDES.lines().filter_map(move |line| line.strip_prefix(deck)?.strip_prefix(' '))
}

/// The times of a run's numbered stops. `None` if their numbers are still the same.
pub(super) fn stop_times_us(run: &str) -> Option<&'static [u64]> {
    STOPS_US.iter().find(|(name, _)| *name == run).map(|(_, times)| *times)
}
