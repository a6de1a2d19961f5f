//! Durations as text: `200us`, `10ms`, `1.5s`, `2min`. Whole microseconds, never a float.

use std::fmt;

/// Why a duration cannot be read.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DurationError {
    /// The text does not start with a number.
    Number,
    /// No unit follows the number.
    NoUnit,
    /// The unit is not known.
    Unit,
    /// The duration is not a whole number of microseconds.
    TooFine,
    /// The microseconds overflow 64 bits.
    TooLong,
    /// A comma could be a decimal or a thousands separator.
    AmbiguousComma,
}

/// Parses a duration leniently: `1.5s`, `1,5 s`, `1500 ms`, `90 Seconds`. Decimals are accepted if
/// the result is a whole number of microseconds.
pub fn parse_us(text: &str) -> Result<u64, DurationError> {
    let text = text.trim();
    let is_number = |c: char| c.is_ascii_digit() || c == '.' || c == ',';
    let end = text.find(|c| !is_number(c)).unwrap_or(text.len());
    let (number, unit) = text.split_at(end);
    let (whole, fraction) = match number.split_once(['.', ',']) {
        Some((_, "")) => return Err(DurationError::Number),
        Some(parts) => parts,
        None => (number, ""),
    };
    if whole.is_empty() || fraction.contains(['.', ',']) {
        return Err(DurationError::Number);
    }
    if number.contains(',') && fraction.len() == 3 && whole != "0" {
        return Err(DurationError::AmbiguousComma);
    }
    if unit.is_empty() {
        return Err(DurationError::NoUnit);
    }
    let unit_us = unit_us(unit.trim()).ok_or(DurationError::Unit)?;
    let whole: u64 = whole.parse().map_err(|_| DurationError::TooLong)?;
    let whole_us = whole.checked_mul(unit_us).ok_or(DurationError::TooLong)?;
    whole_us.checked_add(fraction_us(fraction, unit_us)?).ok_or(DurationError::TooLong)
}

/// Joins each number with its unit: `uniform 10 ms 15 ms` becomes `uniform 10ms 15ms`.
pub fn join_units(text: &str) -> String {
    let mut joined = String::with_capacity(text.len());
    let mut after_number = false;
    for token in text.split_whitespace() {
        if !(joined.is_empty() || after_number && unit_us(token.trim_end_matches(',')).is_some()) {
            joined.push(' ');
        }
        joined.push_str(token);
        let digits = token.strip_prefix('-').unwrap_or(token);
        after_number = digits.starts_with(|c: char| c.is_ascii_digit())
            && digits.chars().all(|c| c.is_ascii_digit() || c == '.' || c == ',');
    }
    joined
}

/// Writes a duration without loss, in the largest unit that it reaches. Minutes are used only if
/// they are whole.
pub fn show_us(us: u64) -> String {
    let is_suitable = |(name, unit_us, _): &&(&str, u64, usize)| {
        *unit_us <= us && (*name != "min" || us.is_multiple_of(*unit_us))
    };
    let Some((name, unit_us, digits)) = UNITS.iter().find(is_suitable) else {
        return "0s".to_owned();
    };
    let (whole, rest) = (us / unit_us, us % unit_us);
    if rest == 0 {
        return format!("{whole}{name}");
    }
    let fraction = format!("{rest:0digits$}");
    format!("{whole}.{}{name}", fraction.trim_end_matches('0'))
}

impl fmt::Display for DurationError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            Self::Number => "enter a number and a unit, such as 10ms",
            Self::NoUnit => "the unit is missing; add us, ms, s or min, as in 10ms",
            Self::Unit => "the unit must be us, ms, s or min, as in 10ms",
            Self::AmbiguousComma => "the comma is ambiguous; enter 1.5s or 1500s",
            Self::TooFine => "the duration must be a whole number of microseconds",
            Self::TooLong => "the duration is too long",
        })
    }
}

/// The name of a unit, its microseconds, and how many decimals one microsecond has in it.
const UNITS: [(&str, u64, usize); 4] =
    [("min", 60_000_000, 0), ("s", 1_000_000, 6), ("ms", 1_000, 3), ("us", 1, 0)];

/// The microseconds of a unit, in any of its spellings.
fn unit_us(name: &str) -> Option<u64> {
    match name.to_ascii_lowercase().as_str() {
        // Hours are never written: a link packs the value `60min` as a number, and needs it back.
        "h" | "hr" | "hrs" | "hour" | "hours" => Some(3_600_000_000),
        "min" | "m" | "mins" | "minute" | "minutes" => Some(60_000_000),
        "s" | "sec" | "secs" | "second" | "seconds" => Some(1_000_000),
        "ms" | "msec" | "msecs" | "millisecond" | "milliseconds" => Some(1_000),
        "us" | "µs" | "μs" | "usec" | "usecs" | "microsecond" | "microseconds" => Some(1),
        _ => None,
    }
}

/// The maximum number of decimals that a whole number of microseconds has in any unit:
/// 0.00000005min is 3us.
const DECIMALS_MAX: usize = 8;

fn fraction_us(fraction: &str, unit_us: u64) -> Result<u64, DurationError> {
    let fraction = fraction.trim_end_matches('0');
    if fraction.is_empty() {
        return Ok(0);
    }
    if DECIMALS_MAX < fraction.len() {
        return Err(DurationError::TooFine);
    }
    let scale = fraction.bytes().fold(1, |scale: u64, _| scale * 10);
    let parts = fraction.parse::<u64>().map_err(|_| DurationError::Number)? * unit_us;
    if parts.is_multiple_of(scale) { Ok(parts / scale) } else { Err(DurationError::TooFine) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn formats_shortest_exact_form() {
        for (us, text) in [
            (0, "0s"),
            (1, "1us"),
            (999, "999us"),
            (1_000, "1ms"),
            (1_500, "1.5ms"),
            (100_000, "100ms"),
            (1_000_000, "1s"),
            (1_234_567, "1.234567s"),
            (2_500_000, "2.5s"),
            (60_000_000, "1min"),
            (90_000_000, "90s"),
            (90_000_001, "90.000001s"),
            (u64::MAX, "18446744073709.551615s"),
        ] {
            assert_eq!(show_us(us), text);
            assert_eq!(parse_us(text), Ok(us));
        }
    }

    #[test]
    fn parses_alternative_spellings() {
        for (text, us) in [
            ("0us", 0),
            ("0.1s", 100_000),
            ("0.0015s", 1_500),
            ("1.50ms", 1_500),
            ("1500us", 1_500),
            ("1.0us", 1),
            ("0.5min", 30_000_000),
            ("0.00000005min", 3),
            ("007s", 7_000_000),
            (" 3 s ", 3_000_000),
            ("3S", 3_000_000),
            ("3sec", 3_000_000),
            ("3 Seconds", 3_000_000),
            ("3000 ms", 3_000_000),
            ("2 minutes", 120_000_000),
            ("2m", 120_000_000),
            ("7µs", 7),
            ("7 μs", 7),
            ("1,5s", 1_500_000),
            ("0,250s", 250_000),
        ] {
            assert_eq!(parse_us(text), Ok(us), "{text}");
        }
    }

    #[test]
    fn rejects_invalid_durations() {
        for (text, error) in [
            ("", DurationError::Number),
            ("ms", DurationError::Number),
            ("-1ms", DurationError::Number),
            (".5s", DurationError::Number),
            ("1.s", DurationError::Number),
            ("1.2.3s", DurationError::Number),
            ("10", DurationError::NoUnit),
            ("1,500ms", DurationError::AmbiguousComma),
            ("1,500.5ms", DurationError::Number),
            ("10 ms 5", DurationError::Unit),
            ("1e3s", DurationError::Unit),
            ("1d", DurationError::Unit),
            ("0.5us", DurationError::TooFine),
            ("0.0000001s", DurationError::TooFine),
            ("0.000000000000000000000000000001s", DurationError::TooFine),
            ("18446744073709551616us", DurationError::TooLong),
            ("18446744073709552s", DurationError::TooLong),
            ("99999999999999999999999999s", DurationError::TooLong),
        ] {
            assert_eq!(parse_us(text), Err(error), "{text}");
        }
    }

    #[test]
    fn joins_numbers_with_units() {
        for (text, joined) in [
            ("uniform 10 ms  15 ms", "uniform 10ms 15ms"),
            ("skew s1 -10 Min", "skew s1 -10Min"),
            ("cut s1 s2", "cut s1 s2"),
            ("flap s1 off 1,5 s on 2s", "flap s1 off 1,5s on 2s"),
            ("duplicate 100 5ms", "duplicate 100 5ms"),
        ] {
            assert_eq!(join_units(text), joined);
        }
    }
}
