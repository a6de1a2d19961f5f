//! State fingerprints, by which the model checker recognises visited states. They are never stored.
//!
//! A digest depends on the path to a state, and a fingerprint only on the state: two paths to the
//! same state have two digests and one fingerprint. Step and write numbers, times and message IDs
//! are excluded.
//!
//! The fingerprints of hosts and messages are cached, since a step changes few of them.

use std::hash::{Hash, Hasher};

use protocol::{Digest, NodeId, Process, WriteId};

use crate::host::{Host, Outgoing};
use crate::packet::{Packet, PacketId, PacketState};
use crate::system::{MessageOf, System};
use crate::world::World;

/// A platform-independent hasher. It hashes each integer by value, whatever its width, so that
/// 32-bit and 64-bit targets agree.
///
/// Most integers in a state are small. Eight of those are packed into one 64-bit word, because
/// mixing a word is the most expensive operation here.
#[derive(Debug, Default)]
pub struct FixedHasher {
    digest: Digest,
    /// Small numbers that are not mixed in yet, the first in the lowest byte.
    small: u64,
    /// How many bits of `small` are used: at most 56.
    used_bits: u32,
}

impl FixedHasher {
    /// The marker byte that precedes a large integer.
    const LARGE: u64 = 0xff;

    fn byte(&mut self, byte: u64) {
        self.small |= byte << self.used_bits;
        self.used_bits += 8;
        if self.used_bits == u64::BITS {
            self.digest.word(self.small);
            (self.small, self.used_bits) = (0, 0);
        }
    }

    fn number(&mut self, number: u64) {
        if number < Self::LARGE {
            self.byte(number);
        } else {
            self.byte(Self::LARGE);
            self.digest.word(number);
        }
    }
}

impl Hasher for FixedHasher {
    fn finish(&self) -> u64 {
        let mut digest = self.digest;
        // The highest byte is free, so it holds the number of bits that are used.
        digest.word(self.small | u64::from(self.used_bits) << 56);
        digest.value()
    }

    fn write(&mut self, bytes: &[u8]) {
        self.number(bytes.len() as u64);
        for chunk in bytes.chunks(8) {
            let mut word = [0; 8];
            word[..chunk.len()].copy_from_slice(chunk);
            self.digest.word(u64::from_le_bytes(word));
        }
    }

    fn write_u8(&mut self, number: u8) {
        self.number(u64::from(number));
    }

    fn write_u16(&mut self, number: u16) {
        self.number(u64::from(number));
    }

    fn write_u32(&mut self, number: u32) {
        self.number(u64::from(number));
    }

    fn write_u64(&mut self, number: u64) {
        self.number(number);
    }

    fn write_usize(&mut self, number: usize) {
        self.number(number as u64);
    }

    fn write_isize(&mut self, number: isize) {
        self.number(i64::try_from(number).unwrap_or(i64::MAX).cast_unsigned());
    }
}

impl<P: Process> Host<P> {
    /// Hashes the pending I/O: how many writes the sync in progress covers, and each send with the
    /// number of writes that it waits for. Write IDs are excluded.
    fn hash_pending_io(&self, hasher: &mut FixedHasher) {
        let up_to = |last: WriteId| {
            self.written.iter().take_while(|written| written.write <= last).count() as u64
        };
        hasher.write_u64(self.syncing.map_or(0, |syncing| up_to(syncing.write)));
        hasher.write_u64(self.pending_send_count());
        for Outgoing { to, message, after } in self.outbox.iter() {
            (to, message, up_to(*after)).hash(hasher);
        }
    }
}

impl<S: System> World<S> {
    /// The fingerprint of this state, whatever steps led to it.
    pub fn fingerprint(&self) -> u64 {
        hash_of(&(self.fingerprint_without_messages(), self.fingerprint_of_messages()))
    }

    /// The fingerprint of everything but the messages in flight. It includes the order of messages
    /// on streams.
    pub fn fingerprint_without_messages(&self) -> u64 {
        let mut hasher = FixedHasher::default();
        self.hosts.fingerprints(Self::hash_host).for_each(|host| hasher.write_u64(host));
        if !self.fault_free {
            self.active_faults().hash(&mut hasher);
        }
        self.fingerprint_streams(&mut hasher);
        hasher.finish()
    }

    /// The fingerprint of one host, including its node ID.
    pub fn fingerprint_of_host(&self, node: NodeId) -> u64 {
        hash_of(&(node, self.hosts.fingerprints(Self::hash_host).nth(usize::from(node.0))))
    }

    /// The fingerprint of a host, extended by the counters that it excludes. This is its
    /// *identity*. While the clock is stopped, hosts with equal identities react identically to the
    /// same input.
    pub fn identity_of_host(&self, node: NodeId) -> u64 {
        let host = &self.hosts[node];
        let mut hasher = FixedHasher::default();
        (self.fingerprint_of_host(node), &host.process).hash(&mut hasher);
        (host.boots, host.last_write, host.synced).hash(&mut hasher);
        host.timers.iter().for_each(|armed| armed.timer.hash(&mut hasher));
        hasher.finish()
    }

    fn hash_host(host: &Host<S::Node>) -> u64 {
        let mut hasher = FixedHasher::default();
        let lost = u64::from(host.lost_disk.is_some());
        host.clocks.drift_and_skew().hash(&mut hasher);
        hasher.write_u64(u64::from(host.is_up()) | u64::from(host.paused) << 1 | lost << 2);
        if let Some(process) = &host.process {
            S::hash_state(process, &mut hasher);
        }
        host.disk.hash(&mut hasher);
        host.written.iter().for_each(|written| written.record.hash(&mut hasher));
        host.hash_pending_io(&mut hasher);
        let timers = host.timers.iter().map(|armed| hash_of(&armed.timer));
        hasher.write_u64(timers.fold(0, u64::wrapping_add));
        hasher.finish()
    }

    /// The fingerprint of the messages in flight, whatever their order.
    pub fn fingerprint_of_messages(&self) -> u64 {
        self.packets.fingerprints(Self::hash_message).fold(0, u64::wrapping_add)
    }

    /// The fingerprint of one message, which must be in flight.
    pub fn fingerprint_of_message(&self, id: PacketId) -> u64 {
        Self::hash_message(id, &self.packets[id])
    }

    fn hash_message(id: PacketId, packet: &Packet<MessageOf<S>>) -> u64 {
        let held = matches!(packet.state, PacketState::Held(_));
        hash_of(&(id.from().0, id.to().0, held, packet.will_be_lost, &packet.message))
    }
}

/// The platform-independent hash of a value.
pub fn hash_of(value: &impl Hash) -> u64 {
    let mut hasher = FixedHasher::default();
    value.hash(&mut hasher);
    hasher.finish()
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;

    fn hash(numbers: &[u64]) -> u64 {
        let mut hasher = FixedHasher::default();
        numbers.iter().for_each(|number| hasher.write_u64(*number));
        hasher.finish()
    }

    #[test]
    fn distinct_sequences_hash_differently() {
        let mut sequences = vec![Vec::new()];
        for length in 0..5_usize {
            let longest: Vec<Vec<u64>> =
                sequences.iter().filter(|sequence| sequence.len() == length).cloned().collect();
            for number in [0, 1, 254, 255, 256, u64::MAX] {
                sequences
                    .extend(longest.iter().map(|sequence| [&sequence[..], &[number]].concat()));
            }
        }
        // Sequences near the length at which small integers fill a word, with a large one at each
        // position.
        for length in 6..19 {
            sequences.push(vec![0; length]);
            sequences.extend(
                (0..length).map(|at| (0..length).map(|n| 1_000 * u64::from(n == at)).collect()),
            );
        }
        let hashes: BTreeSet<u64> = sequences.iter().map(|sequence| hash(sequence)).collect();
        assert_eq!(hashes.len(), sequences.len());
    }

    #[test]
    fn hash_ignores_integer_width() {
        let mut narrow = FixedHasher::default();
        narrow.write_u8(7);
        narrow.write_u16(8);
        narrow.write_u32(300);
        narrow.write_usize(9);
        assert_eq!(narrow.finish(), hash(&[7, 8, 300, 9]));
    }
}
