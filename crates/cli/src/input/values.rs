//! Parsers for the values of options that several commands share.

use std::ops::Range;

use run_format::Setting;
use run_format::check::TIME_US_MAX;
use run_format::duration::parse_us;
use system_api::SystemEntry;
use view_model::Bug;

/// A time or a duration, in microseconds.
pub(crate) fn time(text: &str) -> Result<u64, String> {
    let us = parse_us(text).map_err(|error| error.to_string())?;
    if us <= TIME_US_MAX { Ok(us) } else { Err("enter a time of at most 24 hours".to_owned()) }
}

/// A setting, as `KEY=VALUE`.
pub(crate) fn setting(text: &str) -> Result<Setting, String> {
    let parts = text.split_once('=').map(|(key, value)| new_setting(key, value));
    parts.ok_or_else(|| "enter KEY=VALUE, such as servers=5".to_owned())
}

pub(crate) fn new_setting(key: &str, value: &str) -> Setting {
    Setting { key: key.to_owned(), value: value.to_owned() }
}

/// A positive whole number.
pub(crate) fn positive<T: std::str::FromStr + Default + PartialOrd>(
    text: &str,
) -> Result<T, &'static str> {
    text.parse().ok().filter(|number| T::default() < *number).ok_or("enter a positive whole number")
}

/// A range of seeds, as `A..B`.
pub(crate) fn seeds(text: &str) -> Result<Range<u64>, &'static str> {
    let bounds = text.split_once("..").and_then(|(from, to)| {
        let from = if from.is_empty() { 0 } else { from.parse().ok()? };
        Some(from..to.parse().ok()?)
    });
    bounds.filter(|range| !range.is_empty()).ok_or("enter a non-empty range, such as 0..1000")
}

/// The injected bug with this name, or an error that lists the system's bugs.
pub(crate) fn find_bug(entry: &'static SystemEntry, name: &str) -> Result<&'static Bug, String> {
    let names = || entry.bugs.iter().map(|bug| bug.name).collect::<Vec<_>>().join(", ");
    let found = entry.bugs.iter().find(|bug| bug.name.eq_ignore_ascii_case(name));
    found.ok_or_else(|| format!("Unknown bug “{name}” (choose from {})", names()))
}
