//! Stateless random numbers: each draw is a function of the seed, its purpose, its subject and its
//! cause. So a change in the past affects only what follows from it, and two runs can be compared.

use protocol::Digest;

/// What a number is drawn for. The discriminants never change, because runs depend on them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Purpose {
    Delay = 1,
    Loss = 2,
    Timer = 3,
    Sync = 4,
    KindLoss = 5,
    Duplicate = 6,
    DuplicateDelay = 7,
    /// How long an endpoint takes to detect a broken stream.
    BreakDetection = 8,
}

/// Draws 64 uniform bits.
#[inline]
pub(crate) fn draw(seed: u64, purpose: Purpose, subject: u64, cause: u64) -> u64 {
    mix(Digest::of([seed, purpose as u64, subject, cause]).value())
}

/// The finalizer of `SplitMix64` (Steele, Lea, Flood 2014), which passes the standard statistical
/// tests.
const fn mix(mut bits: u64) -> u64 {
    bits = bits.wrapping_add(0x9e37_79b9_7f4a_7c15);
    bits = (bits ^ (bits >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    bits = (bits ^ (bits >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    bits ^ (bits >> 31)
}

#[inline]
pub(crate) fn up_to(max: u64, bits: u64) -> u64 {
    match max.checked_add(1) {
        Some(count) => bits % count,
        None => bits,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn draws_are_uniform() {
        let mut buckets = [0_u32; 16];
        for cause in 0..16_000 {
            let bucket = up_to(15, draw(7, Purpose::Timer, 3, cause));
            buckets[usize::try_from(bucket).unwrap()] += 1;
        }
        assert!(buckets.iter().all(|count| (850..1_150).contains(count)), "{buckets:?}");
    }

    #[test]
    fn draw_depends_on_every_argument() {
        let base = draw(1, Purpose::Delay, 2, 3);
        for other in [
            draw(2, Purpose::Delay, 2, 3),
            draw(1, Purpose::Loss, 2, 3),
            draw(1, Purpose::Delay, 3, 3),
            draw(1, Purpose::Delay, 2, 4),
        ] {
            assert_ne!(base, other);
        }
    }
}
