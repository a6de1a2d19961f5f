//! Disaster recovery after the permanent loss of a majority (etcd's `--force-new-cluster`).
//!
//! Raft has no such step, because it is not safe: entries that only the lost servers had are gone,
//! committed or not. If one of these servers comes back, there are two clusters.
//!
//! etcd drops the entries that a server does not know to be committed. This keeps the whole log,
//! because they may have been acknowledged to a client. Left out: the new cluster id with which
//! etcd rejects messages from the old cluster.

use std::rc::Rc;

use protocol::Effects;

use crate::configuration::Configuration;
use crate::note::Note;
use crate::numbers::{Index, Position, Term};
use crate::server::{Entry, Payload, Raft, Record, Role};
use crate::tally::Tally;

impl<O: Payload> Raft<O> {
    /// Makes this server the only voter, without consensus. The configuration is active
    /// immediately, so the server elects itself and then commits its whole log.
    pub fn force_new_cluster(&mut self, out: &mut impl Effects<Self>) {
        self.become_follower(out);
        self.term = Term(self.term.0 + 1);
        (self.voted_for, self.leader, self.needed_for_election) = (Some(self.id), None, false);
        let own_vote = self.save_vote(out);
        let kept = Index(self.log.len());
        let at = Position { term: self.term, index: kept.next() };
        out.note(Note::ForcedNewCluster { at });
        let alone = Configuration::from_voters([self.id]);
        self.log.push(Entry { configuration: Some(Rc::new(alone)), ..Entry::noop(self.term) });
        self.save_entries(kept, out);
        self.membership.append(at.index, alone);
        self.membership.update_active(at.index);
        self.forced = true;
        out.persist(Record::Forced(at.index));
        self.role = Role::Candidate { tally: Tally::default(), own_vote };
        self.reset_election_timer(out);
    }

    /// Whether this server was ever forced into a new cluster.
    pub const fn is_forced(&self) -> bool {
        self.forced
    }
}
