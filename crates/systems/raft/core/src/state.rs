//! The opaque state in a snapshot. Its encoding is chunked, so that successive snapshots can share
//! unchanged chunks.

use std::any::Any;
use std::fmt::Debug;
use std::hash::{Hash, Hasher};
use std::rc::Rc;

use protocol::{Canonical, Digest};

/// A saved state with an encoding.
pub trait Encoded: Any + Debug {
    /// The length of the encoding, in bytes.
    fn size(&self) -> usize;

    /// The encoding. Chunk boundaries are not significant.
    fn chunks(&self) -> Box<dyn Iterator<Item = &[u8]> + '_>;
}

impl Encoded for Rc<[u8]> {
    fn size(&self) -> usize {
        self.len()
    }

    fn chunks(&self) -> Box<dyn Iterator<Item = &[u8]> + '_> {
        Box::new(std::iter::once(&**self))
    }
}

/// The state in a snapshot. States with equal encodings are equal.
#[derive(Clone, Debug)]
pub struct State(Rc<dyn Encoded>);

impl State {
    /// Wraps a saved state machine.
    pub fn new(saved: impl Encoded) -> Self {
        Self(Rc::new(saved))
    }

    /// The saved state machine.
    pub fn get<T: Encoded>(&self) -> &T {
        let saved: &dyn Any = &*self.0;
        saved.downcast_ref().expect("all servers of a cluster save the same type")
    }

    /// The length of its encoding, in bytes.
    pub fn size(&self) -> usize {
        self.0.size()
    }
}

impl PartialEq for State {
    fn eq(&self, other: &Self) -> bool {
        self.size() == other.size() && self.0.chunks().flatten().eq(other.0.chunks().flatten())
    }
}

impl Eq for State {}

impl Hash for State {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        let mut digest = Digest::default();
        self.canonical(&mut digest);
        digest.hash(hasher);
    }
}

/// Yields the same digest as [`Digest::bytes`] of the concatenated chunks.
impl Canonical for State {
    fn canonical(&self, digest: &mut Digest) {
        digest.word(self.size() as u64);
        let (mut word, mut filled) = ([0; 8], 0);
        for part in self.0.chunks() {
            let (first, rest) = part.split_at(part.len().min(8 - filled));
            word[filled..filled + first.len()].copy_from_slice(first);
            filled += first.len();
            if filled == 8 {
                digest.word(u64::from_le_bytes(word));
                let (whole, last) = rest.as_chunks();
                whole.iter().for_each(|bytes| digest.word(u64::from_le_bytes(*bytes)));
                (word, filled) = ([0; 8], last.len());
                word[..filled].copy_from_slice(last);
            }
        }
        if 0 < filled {
            digest.word(u64::from_le_bytes(word));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Bytes in parts of this length.
    #[derive(Debug)]
    struct Split(Vec<u8>, usize);

    impl Encoded for Split {
        fn size(&self) -> usize {
            self.0.len()
        }

        fn chunks(&self) -> Box<dyn Iterator<Item = &[u8]> + '_> {
            Box::new(self.0.chunks(self.1).flat_map(|part| [part, &[]]))
        }
    }

    #[test]
    fn digest_ignores_chunk_boundaries() {
        for (size, part) in (0..40).flat_map(|size| (1..20).map(move |part| (size, part))) {
            let bytes: Vec<u8> = (1..=size).collect();
            let (mut whole, mut split) = (Digest::default(), Digest::default());
            whole.bytes(&bytes);
            let state = State::new(Split(bytes.clone(), part));
            state.canonical(&mut split);
            assert_eq!(split, whole, "{size} bytes in parts of {part}");
            assert_eq!(state, State::new(Rc::<[u8]>::from(bytes)));
        }
    }
}
