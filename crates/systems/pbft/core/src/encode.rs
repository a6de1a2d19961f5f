//! Encodes values as 64-bit integers: for digests, for signatures, and for the digest of a run.

use std::rc::Rc;

use protocol::{Micros, NodeId, SortedMap};

/// A sink for encoded values.
pub trait Encoder {
    /// Appends one 64-bit word.
    fn word(&mut self, word: u64);
}

/// A value with a canonical encoding.
///
/// Invariant: different values of one type have different encodings, on every platform.
pub trait Encode {
    /// Writes the encoding of this value.
    fn encode(&self, sink: &mut impl Encoder);
}

impl Encoder for protocol::Digest {
    fn word(&mut self, word: u64) {
        Self::word(self, word);
    }
}

impl Encode for u64 {
    fn encode(&self, sink: &mut impl Encoder) {
        sink.word(*self);
    }
}

impl Encode for NodeId {
    fn encode(&self, sink: &mut impl Encoder) {
        sink.word(u64::from(self.0));
    }
}

impl Encode for Micros {
    fn encode(&self, sink: &mut impl Encoder) {
        sink.word(self.0);
    }
}

impl Encode for str {
    fn encode(&self, sink: &mut impl Encoder) {
        sink.word(self.len() as u64);
        for chunk in self.as_bytes().chunks(8) {
            let mut bytes = [0; 8];
            bytes[..chunk.len()].copy_from_slice(chunk);
            sink.word(u64::from_le_bytes(bytes));
        }
    }
}

impl<T: Encode> Encode for Option<T> {
    fn encode(&self, sink: &mut impl Encoder) {
        sink.word(u64::from(self.is_some()));
        self.iter().for_each(|value| value.encode(sink));
    }
}

impl<T: Encode> Encode for [T] {
    fn encode(&self, sink: &mut impl Encoder) {
        sink.word(self.len() as u64);
        self.iter().for_each(|value| value.encode(sink));
    }
}

impl<K: Encode + Ord + Copy, V: Encode> Encode for SortedMap<K, V> {
    fn encode(&self, sink: &mut impl Encoder) {
        sink.word(self.len() as u64);
        self.iter().for_each(|(key, value)| (key, value).encode(sink));
    }
}

impl<T: Encode + ?Sized> Encode for Rc<T> {
    fn encode(&self, sink: &mut impl Encoder) {
        (**self).encode(sink);
    }
}

impl<T: Encode + ?Sized> Encode for &T {
    fn encode(&self, sink: &mut impl Encoder) {
        (**self).encode(sink);
    }
}

impl<A: Encode, B: Encode> Encode for (A, B) {
    fn encode(&self, sink: &mut impl Encoder) {
        self.0.encode(sink);
        self.1.encode(sink);
    }
}

impl<A: Encode, B: Encode, C: Encode> Encode for (A, B, C) {
    fn encode(&self, sink: &mut impl Encoder) {
        (&self.0, &self.1).encode(sink);
        self.2.encode(sink);
    }
}

impl<A: Encode, B: Encode, C: Encode, D: Encode> Encode for (A, B, C, D) {
    fn encode(&self, sink: &mut impl Encoder) {
        (&self.0, &self.1, &self.2).encode(sink);
        self.3.encode(sink);
    }
}
