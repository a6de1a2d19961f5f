//! Delays of messages and disk writes: distributions over whole microseconds.
//!
//! A delay is written as text (`uniform 10ms 15ms`) and drawn from one random number, with integers
//! only, so that every platform draws the same value. Successive draws are independent.

use std::fmt;
use std::str::FromStr;

use crate::duration::{DurationError, join_units, parse_us, show_us};

/// A distribution of durations in microseconds. Every duration drawn is at most [`Delay::MAX_US`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Delay {
    /// A fixed duration.
    Constant {
        /// The duration.
        us: u64,
    },
    /// A uniform distribution over an inclusive range.
    Uniform {
        /// The minimum.
        min_us: u64,
        /// The maximum.
        max_us: u64,
    },
    /// A minimum plus an exponentially distributed excess.
    Exponential {
        /// The minimum.
        min_us: u64,
        /// The mean of the excess.
        mean_us: u64,
    },
}

/// Why a delay is rejected.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DelayError {
    /// The text matches none of the three distributions.
    Syntax,
    /// A duration cannot be parsed.
    Duration(DurationError),
    /// The minimum is greater than the maximum.
    MinAboveMax,
    /// A duration exceeds [`Delay::MAX_US`].
    TooLong,
}

impl Delay {
    /// The maximum delay of a message or a sync: 60 s.
    pub const MAX_US: u64 = 60_000_000;

    /// Describes the delay for use in a sentence: `10ms to 15ms`.
    pub fn describe(self) -> String {
        match self {
            Self::Constant { us } => show_us(us),
            Self::Uniform { min_us, max_us } => {
                format!("{} to {}", show_us(min_us), show_us(max_us))
            }
            Self::Exponential { min_us, mean_us } => {
                format!("at least {}, {} on average", show_us(min_us), show_us(min_us + mean_us))
            }
        }
    }

    /// Checks that no duration exceeds the limit, and that the minimum does not exceed the maximum.
    pub fn check(self) -> Result<(), DelayError> {
        let (low, high) = self.bounds();
        if Self::MAX_US < low || Self::MAX_US < high {
            return Err(DelayError::TooLong);
        }
        if let Self::Uniform { min_us, max_us } = self
            && max_us < min_us
        {
            return Err(DelayError::MinAboveMax);
        }
        Ok(())
    }

    /// Turns a random number into a duration in microseconds. A greater number never gives a
    /// shorter duration.
    #[inline]
    pub fn draw(self, random: u64) -> u64 {
        let us = match self {
            Self::Constant { us } => us,
            Self::Uniform { min_us, max_us } => {
                min_us.saturating_add(scale_to(random, max_us.saturating_sub(min_us)))
            }
            Self::Exponential { min_us, mean_us } => {
                let excess = (u128::from(mean_us) * u128::from(quantile(random))) >> 32;
                min_us.saturating_add(saturate_to_u64(excess))
            }
        };
        us.min(Self::MAX_US)
    }

    /// This delay times `factor`, each duration capped.
    #[must_use]
    pub fn scaled(self, factor: u32) -> Self {
        if factor == 1 {
            return self;
        }
        let scale = |us: u64| us.saturating_mul(u64::from(factor)).min(Self::MAX_US);
        match self {
            Self::Constant { us } => Self::Constant { us: scale(us) },
            Self::Uniform { min_us, max_us } => {
                Self::Uniform { min_us: scale(min_us), max_us: scale(max_us) }
            }
            Self::Exponential { min_us, mean_us } => {
                Self::Exponential { min_us: scale(min_us), mean_us: scale(mean_us) }
            }
        }
    }

    fn bounds(self) -> (u64, u64) {
        match self {
            Self::Constant { us } => (us, us),
            Self::Uniform { min_us, max_us } => (min_us, max_us),
            Self::Exponential { min_us, mean_us } => (min_us, mean_us),
        }
    }
}

impl fmt::Display for Delay {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (low, high) = self.bounds();
        match self {
            Self::Constant { .. } => write!(f, "constant {}", show_us(low)),
            Self::Uniform { .. } => write!(f, "uniform {} {}", show_us(low), show_us(high)),
            Self::Exponential { .. } => {
                write!(f, "exponential {} {}", show_us(low), show_us(high))
            }
        }
    }
}

impl FromStr for Delay {
    type Err = DelayError;

    fn from_str(text: &str) -> Result<Self, DelayError> {
        let text = join_units(text).to_ascii_lowercase();
        let tokens: Vec<&str> = text.split(' ').take(4).collect();
        // A trailing comma separates two durations.
        let us = |token: &str| parse_us(token.trim_end_matches(',')).map_err(DelayError::Duration);
        let delay = match tokens[..] {
            ["constant", only] => Self::Constant { us: us(only)? },
            [only] if only.starts_with(|c: char| c.is_ascii_digit()) => {
                Self::Constant { us: us(only)? }
            }
            ["uniform", min, max] => Self::Uniform { min_us: us(min)?, max_us: us(max)? },
            ["exponential", min, mean] => {
                Self::Exponential { min_us: us(min)?, mean_us: us(mean)? }
            }
            _ => return Err(DelayError::Syntax),
        };
        delay.check()?;
        Ok(delay)
    }
}

impl fmt::Display for DelayError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Self::Syntax => f.write_str(
                "enter a delay such as `10ms`, `constant 10ms`, `uniform 10ms 15ms` or \
                 `exponential 5ms 10ms`",
            ),
            Self::Duration(error) => error.fmt(f),
            Self::MinAboveMax => f.write_str("enter the minimum delay before the maximum"),
            Self::TooLong => write!(f, "enter a delay of at most {}", show_us(Delay::MAX_US)),
        }
    }
}

/// Scales 64 uniform bits to a number in `0..=max`.
fn scale_to(random: u64, max: u64) -> u64 {
    let choices = u128::from(max) + 1;
    match u32::try_from(max) {
        // This avoids 128-bit arithmetic, which WebAssembly lacks.
        Ok(max) if max < u32::MAX => {
            let choices = u64::from(max) + 1;
            let low = (random & u64::from(u32::MAX)) * choices;
            ((random >> 32) * choices + (low >> 32)) >> 32
        }
        Ok(_) | Err(_) => saturate_to_u64((u128::from(random) * choices) >> 64),
    }
}

/// The natural logarithm of 2, times 2^32.
const LN_2: u64 = 2_977_044_472;

/// The natural logarithm of 1 + i/64, times 2^32, for i from 0 to 64.
const LN_1_TO_2: [u64; 65] = [
    0,
    66_589_974,
    132_163_268,
    196_750_459,
    260_380_768,
    323_082_134,
    384_881_291,
    445_803_834,
    505_874_286,
    565_116_154,
    623_551_984,
    681_203_418,
    738_091_233,
    794_235_396,
    849_655_098,
    904_368_797,
    958_394_255,
    1_011_748_572,
    1_064_448_219,
    1_116_509_066,
    1_167_946_415,
    1_218_775_023,
    1_269_009_132,
    1_318_662_486,
    1_367_748_360,
    1_416_279_581,
    1_464_268_541,
    1_511_727_226,
    1_558_667_227,
    1_605_099_758,
    1_651_035_675,
    1_696_485_489,
    1_741_459_379,
    1_785_967_210,
    1_830_018_543,
    1_873_622_647,
    1_916_788_510,
    1_959_524_856,
    2_001_840_147,
    2_043_742_599,
    2_085_240_191,
    2_126_340_670,
    2_167_051_565,
    2_207_380_193,
    2_247_333_665,
    2_286_918_897,
    2_326_142_616,
    2_365_011_363,
    2_403_531_508,
    2_441_709_246,
    2_479_550_612,
    2_517_061_482,
    2_554_247_578,
    2_591_114_477,
    2_627_667_611,
    2_663_912_276,
    2_699_853_634,
    2_735_496_721,
    2_770_846_446,
    2_805_907_598,
    2_840_684_851,
    2_875_182_766,
    2_909_405_794,
    2_943_358_281,
    2_977_044_472,
];

/// The quantile of the exponential distribution with mean 1, times 2^32.
///
/// With u = 2^-(z+1) (1 + f), f in 0..1, it is -ln u = (z+1) ln 2 - ln (1 + f). So the table covers
/// one octave, and the tail is exact down to u = 2^-64. Linear interpolation between two entries
/// errs by less than 2^-15.
fn quantile(random: u64) -> u64 {
    let u = !random | 1;
    let zeros = u.leading_zeros();
    let fraction = (u << zeros) << 1;
    let index = usize::try_from(fraction >> 58).expect("a 6-bit index fits a usize");
    let (low, high) = (LN_1_TO_2[index], LN_1_TO_2[index + 1]);
    let between = (fraction >> 26) & 0xffff_ffff;
    let ln = low + (((high - low) * between) >> 32);
    (u64::from(zeros) + 1) * LN_2 - ln
}

fn saturate_to_u64(wide: u128) -> u64 {
    u64::try_from(wide).unwrap_or(u64::MAX)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn scaling_matches_128_bit_arithmetic() {
        let mut random = 1_u64;
        for _ in 0..1_000 {
            random = random.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1);
            for max in [0, 1, 5_000, 59_999_999, u64::from(u32::MAX) - 1, u64::from(u32::MAX)] {
                for random in [random, 0, u64::MAX] {
                    let wide = (u128::from(random) * (u128::from(max) + 1)) >> 64;
                    assert_eq!(u128::from(scale_to(random, max)), wide, "{random} of {max}");
                }
            }
        }
    }

    const MS: u64 = 1_000;

    fn mean(delay: Delay) -> u64 {
        let draws = 1 << 16;
        let step = u64::MAX / draws;
        (0..draws).map(|i| delay.draw(step / 2 + i * step)).sum::<u64>() / draws
    }

    #[test]
    fn delays_round_trip_as_text() {
        for (delay, text) in [
            (Delay::Constant { us: 10 * MS }, "constant 10ms"),
            (Delay::Constant { us: 0 }, "constant 0s"),
            (Delay::Uniform { min_us: 10 * MS, max_us: 15 * MS }, "uniform 10ms 15ms"),
            (Delay::Uniform { min_us: 1_500, max_us: 2_500 * MS }, "uniform 1.5ms 2.5s"),
            (Delay::Exponential { min_us: 5 * MS, mean_us: 10 * MS }, "exponential 5ms 10ms"),
        ] {
            assert_eq!(delay.to_string(), text);
            assert_eq!(text.parse(), Ok(delay));
        }
        assert_eq!("10ms".parse(), Ok(Delay::Constant { us: 10 * MS }), "the keyword is optional");
    }

    #[test]
    fn rejects_invalid_delays() {
        for (text, error) in [
            ("", DelayError::Syntax),
            ("10", DelayError::Duration(DurationError::NoUnit)),
            ("constant", DelayError::Syntax),
            ("constant 1ms 2ms", DelayError::Syntax),
            ("uniform 1ms 2ms 3ms", DelayError::Syntax),
            ("normal 1ms 2ms", DelayError::Syntax),
            ("constant 10", DelayError::Duration(DurationError::NoUnit)),
            ("uniform 15ms 10ms", DelayError::MinAboveMax),
            ("constant 60.000001s", DelayError::TooLong),
            ("uniform 61s 60s", DelayError::TooLong),
            ("exponential 0s 2min", DelayError::TooLong),
        ] {
            assert_eq!(text.parse::<Delay>(), Err(error), "{text}");
        }
        assert_eq!("exponential 9ms 1ms".parse::<Delay>().map(Delay::check), Ok(Ok(())));
    }

    #[test]
    fn random_values_cover_their_range() {
        let uniform = Delay::Uniform { min_us: 10, max_us: 15 };
        let mut histogram = [0_u32; 16];
        for i in 0..6_000 {
            histogram[usize::try_from(uniform.draw(i * (u64::MAX / 6_000))).unwrap()] += 1;
        }
        assert_eq!(histogram[..10], [0; 10]);
        assert!(histogram[10..].iter().all(|count| (999..=1_001).contains(count)), "{histogram:?}");
        for (delay, shortest, longest) in [
            (Delay::Constant { us: 7 }, 7, 7),
            (uniform, 10, 15),
            (Delay::Uniform { min_us: 9, max_us: 3 }, 9, 9),
            (Delay::Uniform { min_us: 0, max_us: u64::MAX }, 0, Delay::MAX_US),
            (Delay::Constant { us: u64::MAX }, Delay::MAX_US, Delay::MAX_US),
            (Delay::Exponential { min_us: 5_000, mean_us: 1_000 }, 5_000, 49_361),
            (
                Delay::Exponential { min_us: u64::MAX, mean_us: u64::MAX },
                Delay::MAX_US,
                Delay::MAX_US,
            ),
        ] {
            assert_eq!((delay.draw(0), delay.draw(u64::MAX)), (shortest, longest), "{delay:?}");
        }
    }

    #[test]
    fn mean_is_within_one_percent() {
        for (delay, expected) in [
            (Delay::Constant { us: 1_234 }, 1_234),
            (Delay::Uniform { min_us: 10 * MS, max_us: 15 * MS }, 12_500),
            (Delay::Exponential { min_us: 0, mean_us: 10 * MS }, 10 * MS),
            (Delay::Exponential { min_us: 5 * MS, mean_us: 200 * MS }, 205 * MS),
        ] {
            assert!(mean(delay).abs_diff(expected) * 100 <= expected, "{delay}: {}", mean(delay));
        }
    }

    #[test]
    fn exponential_quantiles_match_reference() {
        let delay = Delay::Exponential { min_us: 0, mean_us: 1_000_000 };
        for (permille, expected) in
            [(100, 105_361), (500, 693_147), (632, 999_672), (900, 2_302_585), (999, 6_907_755)]
        {
            let drawn = delay.draw(u64::MAX / 1_000 * permille);
            assert!(drawn.abs_diff(expected) <= 50, "{permille}: {drawn}");
        }
        let grid = (0..10_000).map(|i| delay.draw(i * (u64::MAX / 10_000)));
        assert!(grid.is_sorted(), "draws are monotonic");
    }

    #[test]
    fn scaling_saturates_at_limit() {
        for (from, factor, to) in [
            ("constant 10ms", 10, "constant 100ms"),
            ("uniform 10ms 15ms", 10, "uniform 100ms 150ms"),
            ("exponential 5ms 10s", 10, "exponential 50ms 1min"),
            ("uniform 10s 50s", u32::MAX, "constant 60s"),
            ("constant 1s", 0, "constant 0s"),
        ] {
            let scaled = from.parse::<Delay>().unwrap().scaled(factor);
            assert_eq!(scaled.bounds(), to.parse::<Delay>().unwrap().bounds(), "{from}");
            assert_eq!(scaled.check(), Ok(()));
        }
    }
}
