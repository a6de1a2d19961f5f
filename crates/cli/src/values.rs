//! Parsers for the values of options that several commands share.

use run_format::check::TIME_US_MAX;
use run_format::duration::parse_us;

/// A time or a duration, in microseconds.
pub(crate) fn time(text: &str) -> Result<u64, String> {
    let us = parse_us(text).map_err(|error| error.to_string())?;
    if us <= TIME_US_MAX { Ok(us) } else { Err("enter a time of at most 24 hours".to_owned()) }
}

/// A positive whole number.
pub(crate) fn positive<T: std::str::FromStr + Default + PartialOrd>(
    text: &str,
) -> Result<T, &'static str> {
    text.parse().ok().filter(|number| T::default() < *number).ok_or("enter a positive whole number")
}
