//! Views, sequence numbers, timestamps and request ids.

use crate::encode::{Encode, Encoder};

/// A view number. The primary is the replica with this number, modulo the replica count (§4).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct View(pub u64);

/// The sequence number of a request, from 1.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct SeqNo(pub u64);

/// The timestamp of a client's request: the first one has 1, the next one 2 (§4.1).
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Timestamp(pub u64);

/// Identifies a request among those of all clients, from 0, so that it has a short display name. It
/// is derived from the client and the timestamp; the protocol never reads, signs or hashes it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct RequestId(pub u32);

impl View {
    /// The next view.
    #[must_use]
    pub const fn next(self) -> Self {
        Self(self.0 + 1)
    }
}

impl SeqNo {
    /// The next sequence number.
    #[must_use]
    pub const fn next(self) -> Self {
        Self(self.0 + 1)
    }
}

impl Timestamp {
    /// The next timestamp.
    #[must_use]
    pub const fn next(self) -> Self {
        Self(self.0 + 1)
    }
}

impl Encode for View {
    fn encode(&self, sink: &mut impl Encoder) {
        sink.word(self.0);
    }
}

impl Encode for SeqNo {
    fn encode(&self, sink: &mut impl Encoder) {
        sink.word(self.0);
    }
}

impl Encode for Timestamp {
    fn encode(&self, sink: &mut impl Encoder) {
        sink.word(self.0);
    }
}
