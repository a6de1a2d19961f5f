//! Tracks each attempt to acquire the lock in global simulated time, which no node can observe.
//!
//! A violation is expected only if an assumption failed for one of the two acquisitions involved.
//! An unrelated fault does not count, so the fuzzer still finds bugs in runs with faults.
//!
//! Invariant: it keeps only each client's latest attempt, and those with a write in flight.

mod cause;
mod grant;
mod lease;
mod writes;

use fenced_storage::Outcome;
use protocol::{NodeId, SortedMap};
use redis::{Bytes, ClientNote, Entry, LOCK_KEY, Message, Note, ServerNote};
use sim::{Event, Reference, Sentence, World, sentence};
use system_api::Cluster;

use self::cause::Cause;
use self::grant::Grant;
use self::lease::Lease;
use self::writes::Writes;
use crate::invariants::{MUTUAL_EXCLUSION, NO_ORPHANED_LOCK, OWNERSHIP};
use crate::nodes::Nodes;

/// A violation in the latest step.
#[derive(Clone, Hash)]
pub(crate) struct Finding {
    invariant: &'static str,
    pub(crate) text: Sentence,
    /// The broken assumption, or `None` if only a bug explains the violation.
    pub(crate) cause: Option<Cause>,
}

#[derive(Clone, Default, Hash)]
pub(crate) struct LockHistory {
    /// Sorted by client and attempt.
    leases: Vec<Lease>,
    /// The last rank assigned: see [`Lease::rank`].
    rank: u64,
    pub(crate) writes: Writes,
    /// How many writes each server discarded in its last full resynchronisation.
    pub(crate) discarded: SortedMap<NodeId, u64>,
    /// For each server on which a client last changed another client's lock, the offending client.
    pub(crate) tampered: SortedMap<NodeId, NodeId>,
    /// For each owner of a key without a TTL: the incarnation in which it set the key, and the
    /// client that removed or omitted the TTL.
    without_ttl: SortedMap<NodeId, (u32, NodeId)>,
    findings: Vec<Finding>,
    /// The step that first discarded a write. Only the views set it: in the copies of the invariants
    /// it would keep a model check from merging equal states.
    pub(crate) first_loss: Option<u64>,
}

impl LockHistory {
    /// Records the events of a step.
    pub(crate) fn observe(&mut self, world: &World<Cluster>, events: &[Event<system_api::Node>]) {
        self.findings.clear();
        if let Some(Event::Started(node)) = events.first()
            && *node == world.redis().storage_id()
        {
            self.writes.recover(world);
        }
        for (node, note) in system_api::notes(events) {
            match note {
                Note::Server(note) => self.on_server_note(world, node, note),
                Note::Client(ClientNote::Attempting(number, token)) => {
                    self.start_lease(world, node, *number, token);
                }
                Note::Client(note) => self.on_client_note(world, node, note),
                Note::Storage(write, Outcome::Accepted) => {
                    let lease = self.leases.iter().find(|lease| lease.is_source_of(write));
                    let lease = lease.expect("a lease is kept while its write is in flight");
                    self.findings.extend(self.writes.accept(world, *write, lease));
                }
                Note::Storage(write, Outcome::Rejected { .. }) => {
                    self.writes.rejected = Some(*write);
                }
                Note::Sentinel(_) => {}
            }
        }
    }

    /// The violation of this invariant in the latest step, preferring an unexpected one.
    pub(crate) fn finding(&self, invariant: &str) -> Option<&Finding> {
        let findings = self.findings.iter().filter(|it| it.invariant == invariant);
        findings.min_by_key(|it| it.cause.is_some())
    }

    fn latest(&self, client: NodeId) -> Option<usize> {
        self.leases.iter().rposition(|lease| lease.client == client)
    }

    /// The grants of this server: all of them, or only the one for `key`.
    fn grants(&mut self, server: NodeId, key: Option<&Entry>) -> impl Iterator<Item = &mut Grant> {
        let leases =
            self.leases.iter_mut().filter(move |it| key.is_none_or(|key| it.token == key.value));
        leases.filter_map(move |lease| lease.grants.get_mut(server))
    }

    fn grant(&mut self, world: &World<Cluster>, server: NodeId, key: &Entry) {
        if let Some(lease) = self.leases.iter_mut().find(|lease| lease.token == key.value) {
            match lease.grants.get_mut(server) {
                Some(grant) => grant.renew(world, key),
                None => _ = lease.grants.insert(server, Grant::new(world, server, key)),
            }
        }
    }

    fn start_lease(&mut self, world: &World<Cluster>, client: NodeId, number: u64, token: &Bytes) {
        let is_writing = |lease: &Lease| {
            world.packets().any(
                |(_, it)| matches!(it.message.get(), Message::Write(write) if lease.is_source_of(write)),
            )
        };
        self.leases.retain(|lease| lease.client != client || is_writing(lease));
        let index = self.leases.partition_point(|lease| lease.client <= client);
        self.leases.insert(index, Lease::new(world, client, number, token.clone()));
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "the other notes affect no lease")]
    fn on_server_note(&mut self, world: &World<Cluster>, server: NodeId, note: &ServerNote) {
        match note {
            ServerNote::Granted(key) => {
                self.tampered.remove(server);
                self.grant(world, server, key);
                self.record_missing_ttl(world, key.writer, key);
            }
            ServerNote::Denied(_, key) => self.check_orphan(world, server, key),
            ServerNote::Changed { client, old, new, compared, from_console } => {
                if let Some(new) = new {
                    self.record_missing_ttl(world, *client, new);
                }
                let cause = from_console.then_some(Cause::Console(*client));
                if *from_console {
                    let kept = new.as_ref().filter(|new| new.value == old.value);
                    self.grants(server, Some(old))
                        .for_each(|grant| grant.edited(world, *client, kept));
                } else if let Some(new) = new {
                    self.grant(world, server, new);
                }
                if !compared && old.writer != *client {
                    self.tampered.insert(server, *client);
                    let verb = if new.is_some() { "changed" } else { "deleted" };
                    let text =
                        sentence!(world, "{} {verb} {}'s lock on {}", client, old.writer, server);
                    self.findings.push(Finding { invariant: OWNERSHIP, text, cause });
                }
            }
            ServerNote::Expired(key) => {
                self.grants(server, Some(key)).for_each(|grant| grant.expired(world, key));
            }
            ServerNote::Restarted { .. } => {
                self.grants(server, None).for_each(|grant| grant.restarted(world));
            }
            ServerNote::RoleChanged(None) => {
                self.leases.iter_mut().for_each(|lease| lease.promoted(world, server));
            }
            ServerNote::DelayEnded => self.grants(server, None).for_each(Grant::delay_ended),
            ServerNote::Resynced { discarded, .. } => {
                self.discarded.insert(server, *discarded);
                self.grants(server, None).for_each(|grant| grant.is_replaced = true);
            }
            ServerNote::FenceIssued(client, fence) => {
                self.rank += 1;
                if let Some(at) = self.latest(*client) {
                    self.leases[at].fences.insert(*fence, self.rank);
                }
            }
            ServerNote::Waited(client, replicas) => {
                if let Some(at) = self.latest(*client) {
                    self.leases[at].record_replicas(*replicas);
                }
            }
            _ => {}
        }
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "the other notes affect no lease")]
    fn on_client_note(&mut self, world: &World<Cluster>, client: NodeId, note: &ClientNote) {
        let Some(at) = self.latest(client) else { return };
        let lease = &mut self.leases[at];
        match note {
            ClientNote::Acquired { fence, .. } => {
                self.rank += 1;
                lease.rank =
                    fence.and_then(|it| lease.fences.get(it).copied()).unwrap_or(self.rank);
                lease.confirm_round();
                for other in world.holders().filter(|other| *other != client) {
                    self.overlap(world, self.latest(other).expect("a holder has a lease"), at);
                }
            }
            ClientNote::Extending => lease.start_round(world),
            ClientNote::Extended(_) => {
                lease.confirm_round();
                if lease.abandoned.is_some_and(|at| at.0 + world.redis().ttl.0 <= world.now().0) {
                    let text = sentence!(
                        world,
                        "{} still renews the lock a full TTL after its worker stopped",
                        client
                    );
                    self.findings.push(Finding { invariant: NO_ORPHANED_LOCK, text, cause: None });
                }
            }
            ClientNote::Ended(_) => lease.abandoned = lease.abandoned.or(Some(world.now())),
            _ => {}
        }
    }

    fn record_missing_ttl(&mut self, world: &World<Cluster>, client: NodeId, key: &Entry) {
        if key.expires_ms.is_none() {
            self.without_ttl.insert(key.writer, (world.host_of(key.writer).boots, client));
        }
    }

    /// Checks a key that has blocked a worker. Without a TTL, it blocks for ever once its owner has
    /// crashed.
    fn check_orphan(&mut self, world: &World<Cluster>, server: NodeId, key: &Entry) {
        let Some(&(boots, client)) = self.without_ttl.get(key.writer) else { return };
        let owner = world.host_of(key.writer);
        if key.expires_ms.is_none() && (!owner.is_up() || boots < owner.boots) {
            let lock = Reference::key(LOCK_KEY);
            let text = sentence!(
                world,
                "{} has crashed, and its key “{}” on {} has no TTL, so it never expires",
                key.writer,
                lock,
                server
            );
            let cause = Some(Cause::NoTtl(client));
            self.findings.push(Finding { invariant: NO_ORPHANED_LOCK, text, cause });
        }
    }

    /// Records that the second lease began while the client of the first was in its critical
    /// section.
    fn overlap(&mut self, world: &World<Cluster>, first: usize, second: usize) {
        let cause = self.leases[first].explain_overlap(world, &self.leases[second]);
        self.leases[first].late_write = cause;
        let [old, new] = [first, second].map(|index| self.leases[index].client);
        let text =
            sentence!(world, "{} acquired the lock while {} still acted as its holder", new, old);
        self.findings.push(Finding { invariant: MUTUAL_EXCLUSION, text, cause });
    }
}
