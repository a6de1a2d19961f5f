//! Digests and signatures.
//!
//! Invariant: a node signs only as itself. It gets its [`Key`] when it boots, and nothing else
//! makes a signature. So a Byzantine replica can replay what others have signed, but cannot forge
//! it (§2).
//!
//! The paper signs with public keys. Here a signature is an HMAC that any node may verify through
//! [`Signed::is_valid`], and its secret is derived from the node id. That is enough for a
//! simulation, and for nothing else.

use std::fmt;
use std::ops::Deref;

use hmac::{Hmac, KeyInit, Mac};
use protocol::NodeId;
use sha2::{Digest as _, Sha256};

use crate::encode::{Encode, Encoder};
use crate::ids::RequestId;

/// The SHA-256 digest of a value.
///
/// It also records the request that it came from, for display. The bytes determine that, so it
/// affects no comparison, and it is not encoded.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Digest {
    bytes: [u8; 32],
    request: Option<RequestId>,
    is_falsified: bool,
}

impl Digest {
    /// The digest of the null request, which is a no-op (§4.4), and of the initial state.
    pub const NULL: Self = Self { bytes: [0; 32], request: None, is_falsified: false };

    /// The digest of this value.
    pub fn of(value: &impl Encode) -> Self {
        let mut hash = HashSink(Sha256::new());
        value.encode(&mut hash);
        Self { bytes: hash.0.finalize().into(), ..Self::NULL }
    }

    /// The digest of a log entry that holds this request.
    pub(crate) fn of_request(request: RequestId, entry: &impl Encode) -> Self {
        Self { request: Some(request), ..Self::of(entry) }
    }

    /// The request that this is the digest of, if any.
    pub fn request(self) -> Option<RequestId> {
        self.request.filter(|_| !self.is_falsified)
    }

    /// A digest that matches no value, for a Byzantine replica.
    pub(crate) fn falsified(mut self) -> Self {
        self.bytes[0] ^= 0xff;
        self.is_falsified = !self.is_falsified;
        self
    }
}

/// The first four bytes are enough to distinguish the requests of a run.
impl fmt::Display for Digest {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.bytes[..4].iter().try_for_each(|byte| write!(f, "{byte:02x}"))
    }
}

impl fmt::Debug for Digest {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

impl Encode for Digest {
    fn encode(&self, sink: &mut impl Encoder) {
        to_words(&self.bytes).for_each(|word| sink.word(word));
    }
}

fn to_words(bytes: &[u8]) -> impl Iterator<Item = u64> {
    bytes.as_chunks::<8>().0.iter().map(|it| u64::from_le_bytes(*it))
}

struct HashSink(Sha256);

impl Encoder for HashSink {
    fn word(&mut self, word: u64) {
        self.0.update(word.to_le_bytes());
    }
}

struct MacSink(Hmac<Sha256>);

impl Encoder for MacSink {
    fn word(&mut self, word: u64) {
        self.0.update(&word.to_le_bytes());
    }
}

/// A node's signing key.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub(crate) struct Key(NodeId);

impl Key {
    pub(crate) const fn new(owner: NodeId) -> Self {
        Self(owner)
    }

    pub(crate) const fn owner(&self) -> NodeId {
        self.0
    }

    /// Signs a message.
    pub(crate) fn sign<T: Encode>(&self, body: T) -> Signed<T> {
        Signed { signer: self.0, signature: Signature::compute(self.0, &body), body }
    }
}

/// An HMAC, truncated to 16 bytes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct Signature([u8; 16]);

impl Signature {
    fn compute(signer: NodeId, body: &impl Encode) -> Self {
        let secret = [signer.0; 32];
        let hmac = Hmac::new_from_slice(&secret).expect("HMAC accepts keys of any length");
        let mut sink = MacSink(hmac);
        body.encode(&mut sink);
        let mut truncated = [0; 16];
        truncated.copy_from_slice(&sink.0.finalize().into_bytes()[..16]);
        Self(truncated)
    }
}

/// A message with the signature of the node that it claims to be from.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Signed<T> {
    signer: NodeId,
    body: T,
    signature: Signature,
}

impl<T> Signed<T> {
    /// The node that the message claims to be from.
    pub const fn signer(&self) -> NodeId {
        self.signer
    }

    /// Changes the claimed signer, which invalidates the signature.
    pub(crate) fn claimed_by(self, signer: NodeId) -> Self {
        Self { signer, ..self }
    }
}

impl<T: Encode> Signed<T> {
    /// Whether the claimed signer really signed the message.
    pub fn is_valid(&self) -> bool {
        self.signature == Signature::compute(self.signer, &self.body)
    }
}

impl<T> Deref for Signed<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.body
    }
}

/// Encodes the signature in place of the body, which it covers.
impl<T> Encode for Signed<T> {
    fn encode(&self, sink: &mut impl Encoder) {
        self.signer.encode(sink);
        to_words(&self.signature.0).for_each(|word| sink.word(word));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn digest_is_sha256_of_encoding() {
        assert_eq!(Digest::of(&0x6162_6364_6566_6768_u64).to_string(), "40dae317");
        assert_ne!(Digest::of(&1), Digest::of(&1).falsified());
    }

    #[test]
    fn rejects_forged_signer() {
        let signed = Key::new(NodeId(1)).sign(7);
        assert!(signed.is_valid());
        assert!(!signed.claimed_by(NodeId(2)).is_valid());
        assert_ne!(signed, Key::new(NodeId(2)).sign(7));
    }
}
