//! The clocks of a host, with their drift and skew. Integers only: a drift is the difference from
//! the rate of simulated time, in parts per million.

use protocol::{Micros, Now};

/// The clocks of a host. The monotonic one starts at zero with each boot. The wall clock shows the
/// time of day. It starts at 01:00, so that it can be set back by an hour.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Clocks {
    /// The reading of the monotonic clock at the time `since`.
    reading: Micros,
    since: Micros,
    /// Parts per million by which the monotonic clock runs too fast. Negative if too slow.
    pub drift_ppm: i32,
    /// Microseconds by which the wall clock is ahead. Negative if it is behind.
    pub skew_us: i64,
}

impl Clocks {
    /// The maximum drift: 10%.
    pub const DRIFT_PPM_MAX: u32 = 100_000;
    /// The maximum skew of a wall clock: one hour.
    pub const SKEW_US_MAX: u64 = 3_600_000_000;
    const WALL_START: Micros = Micros(3_600_000_000);

    /// The readings of both clocks at a simulated time.
    #[inline]
    pub const fn at(self, now: Micros) -> Now {
        let elapsed = Rate::of(self.drift_ppm).local_us(now.0.saturating_sub(self.since.0));
        let wall = (Self::WALL_START.0 + now.0).saturating_add_signed(self.skew_us);
        Now { monotonic: Micros(self.reading.0 + elapsed), wall: Micros(wall) }
    }

    /// The simulated time in which the monotonic clock counts this many microseconds.
    pub const fn simulated_us(self, local_us: u64) -> u64 {
        Rate::of(self.drift_ppm).world_us(local_us)
    }

    pub(crate) const fn drift_and_skew(self) -> (i32, i64) {
        (self.drift_ppm, self.skew_us)
    }

    pub(crate) const fn boot(&mut self, now: Micros) {
        (self.since, self.reading) = (now, Micros(0));
    }

    pub(crate) const fn set_drift(&mut self, now: Micros, ppm: i32) {
        (self.since, self.reading) = (now, self.at(now).monotonic);
        self.drift_ppm = ppm;
    }
}

/// How many microseconds a clock counts in one simulated second.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Rate(u64);

impl Rate {
    const SECOND: u64 = 1_000_000;

    pub(crate) const fn of(drift_ppm: i32) -> Self {
        Self(Self::SECOND.saturating_add_signed(drift_ppm as i64))
    }

    /// Converts a simulated duration to this clock's time.
    const fn local_us(self, us: u64) -> u64 {
        scale(us, self.0, Self::SECOND)
    }

    /// Converts a duration on this clock to simulated time, rounded up.
    pub(crate) const fn world_us(self, us: u64) -> u64 {
        let world_us = scale(us, Self::SECOND, self.0);
        if self.local_us(world_us) < us { world_us + 1 } else { world_us }
    }

    /// The simulated time in which this clock counts as much as `other` does in `us`, rounded up.
    pub(crate) const fn convert_from(self, other: Self, us: u64) -> u64 {
        let converted = scale(us, other.0, self.0);
        if scale(converted, self.0, other.0) < us { converted + 1 } else { converted }
    }
}

/// `us * numerator / denominator`, rounded down. Most clocks have no drift, and need no division.
const fn scale(us: u64, numerator: u64, denominator: u64) -> u64 {
    if numerator == denominator {
        return us;
    }
    #[expect(
        clippy::cast_possible_truncation,
        reason = "rates differ by at most 10%, and durations are far below 2^64"
    )]
    let scaled = (us as u128 * numerator as u128 / denominator as u128) as u64;
    scaled
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn readings_include_drift_and_skew() {
        let mut clocks = Clocks::default();
        clocks.boot(Micros(1_000_000));
        assert_eq!(clocks.at(Micros(3_000_000)).monotonic, Micros(2_000_000));
        clocks.set_drift(Micros(3_000_000), 100_000);
        assert_eq!(clocks.at(Micros(4_000_000)).monotonic, Micros(3_100_000));
        clocks.set_drift(Micros(4_000_000), -100_000);
        assert_eq!(clocks.at(Micros(5_000_000)).monotonic, Micros(4_000_000));
        clocks.set_drift(Micros(5_000_000), 0);
        assert_eq!(clocks.at(Micros(6_000_000)).monotonic, Micros(5_000_000));
        assert_eq!(clocks.at(Micros(7)).wall, Micros(3_600_000_007));
        clocks.skew_us = -3_600_000_000;
        assert_eq!(clocks.at(Micros(7)).wall, Micros(7), "the wall clock does not underflow");
        clocks.boot(Micros(9));
        assert_eq!(clocks.at(Micros(10)).monotonic, Micros(1));
    }

    #[test]
    fn rate_conversion_rounds_up() {
        for us in [0, 1, 7, 149_999, 86_400_000_000] {
            assert_eq!(Rate::of(0).world_us(us), us);
            assert_eq!(Rate::of(0).convert_from(Rate::of(0), us), us);
            for ppm in [-100_000, -1, 1, 33, 100_000] {
                let rate = Rate::of(ppm);
                let world_us = rate.world_us(us);
                assert!(rate.local_us(world_us) >= us, "{us} at {ppm}");
                assert!(world_us == 0 || rate.local_us(world_us - 1) < us, "{us} at {ppm}");
            }
        }
    }
}
