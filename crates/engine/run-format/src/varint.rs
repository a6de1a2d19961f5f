//! Compact numbers for links: integers as varints, and times as a count of the coarsest exact unit.

/// Appends an integer, seven bits per byte, least significant first.
pub(super) fn put_varint(mut number: u64, bytes: &mut Vec<u8>) {
    while 0x80 <= number {
        bytes.push(0x80 | low_bits(number));
        number >>= 7;
    }
    bytes.push(low_bits(number));
}

/// Consumes a varint. Returns `None` if it is truncated or overflows.
pub(super) fn take_varint(bytes: &mut &[u8]) -> Option<u64> {
    let mut number = 0;
    for shift in (0..u64::BITS).step_by(7) {
        let (&byte, rest) = bytes.split_first()?;
        *bytes = rest;
        let bits = u64::from(byte & 0x7f);
        if (bits << shift) >> shift != bits {
            return None;
        }
        number |= bits << shift;
        if byte < 0x80 {
            return Some(number);
        }
    }
    None
}

/// Encodes a time as a small number. A time beyond 2^62 µs saturates to another invalid time, so
/// decoding rejects it.
pub(super) fn compress_us(us: u64) -> u64 {
    let coarsest = UNITS_US.iter().rposition(|unit_us| us.is_multiple_of(*unit_us)).unwrap_or(0);
    let count = (us / UNITS_US[coarsest]).min(u64::MAX >> 2);
    (count << 2) | (coarsest as u64)
}

/// The inverse of [`compress_us`]. Returns `None` on overflow.
pub(super) fn expand_us(compressed: u64) -> Option<u64> {
    (compressed >> 2).checked_mul(UNITS_US[(compressed & 3) as usize])
}

/// Invariant: the list never changes, because links store indices into it.
const UNITS_US: [u64; 4] = [1, 1_000, 100_000, 1_000_000];

fn low_bits(number: u64) -> u8 {
    number.to_le_bytes()[0] & 0x7f
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn varints_round_trip() {
        for number in [0, 1, 127, 128, 300, 16_383, 16_384, 1 << 35, u64::MAX - 1, u64::MAX] {
            let mut bytes = Vec::new();
            put_varint(number, &mut bytes);
            let mut rest = &bytes[..];
            assert_eq!((take_varint(&mut rest), rest), (Some(number), &[][..]));
            assert_eq!(take_varint(&mut &bytes[..bytes.len() - 1]), None, "truncated {number}");
        }
        let too_large = [&[0xff; 9][..], &[2]].concat();
        assert_eq!(take_varint(&mut &too_large[..]), None);
        assert_eq!(take_varint(&mut &[0xff; 20][..]), None);
    }

    #[test]
    fn common_times_take_one_byte() {
        for (us, compressed) in
            [(0, 3), (10_000, 41), (200_000, 10), (2_000_000, 11), (2_500_000, 102)]
        {
            assert_eq!(compress_us(us), compressed);
            assert_eq!(expand_us(compressed), Some(us));
        }
        for us in [1, 999, 1_001, 12_345_678, 86_400_000_000, 1 << 61] {
            assert_eq!(expand_us(compress_us(us)), Some(us));
        }
    }

    #[test]
    fn oversized_time_stays_invalid() {
        for us in [u64::MAX, u64::MAX - 1, 1 << 63] {
            assert!(expand_us(compress_us(us)).is_none_or(|us| 1 << 61 < us));
        }
        assert_eq!(expand_us(u64::MAX), None);
    }
}
