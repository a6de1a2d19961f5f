//! Rejoining after a restart. A member serves no clients until it has rejoined the cluster, and
//! exits if it has lost entries that it acknowledged.
//!
//! etcd opens its client port once a proposal of its own is applied. Here a member has joined once
//! it has applied an entry of the current term, and everything up to the first commit index that it
//! received from a leader. That also needs a quorum, but no extra entry.

use protocol::{Effects, Micros, NodeId, NodeSet};
use raft::{AppendReply, AppendResult, Index, Role};

use super::{Member, MemberNote};
use crate::api::Watch;
use crate::message::{Caller, Message, Op};

/// The connections and watches that wait for a restarted member. Requests wait in `pending`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Joining {
    /// The first commit index received from a leader.
    target: Option<Index>,
    connections: NodeSet,
    pub(super) watches: Vec<(Caller, Watch)>,
}

impl Member {
    /// Marks the member as restarted, so that it serves no clients until it has rejoined.
    #[must_use]
    pub fn restarted(self) -> Self {
        Self { joining: Some(Box::default()), ..self }
    }

    /// Whether clients must wait for this member to join. A non-member rejects them instead.
    pub fn is_joining(&self) -> bool {
        self.joining.is_some() && self.raft().configuration().members().contains(self.id())
    }

    /// The wait list for connections and watches, while the member is joining.
    pub(super) fn waiting_clients(&mut self) -> Option<&mut Joining> {
        let is_joining = self.is_joining();
        self.joining.as_deref_mut().filter(|_| is_joining)
    }

    pub(super) fn accept_connection(&mut self, client: NodeId, out: &mut impl Effects<Self>) {
        if let Some(waiting) = self.waiting_clients() {
            waiting.connections.insert(client);
        } else {
            out.send_immediately(client, Message::Connected);
        }
    }

    pub(super) fn set_join_target(&mut self, message: &raft::Message<Op>) {
        if let Some(joining) = &mut self.joining
            && let raft::Message::Append(append) = message
            && self.driver.raft().term() <= append.term
        {
            joining.target.get_or_insert(append.commit);
        }
    }

    /// Admits the waiting clients once the member has joined, or is no longer in the configuration.
    pub(super) fn try_to_join(&mut self, now: Micros, out: &mut impl Effects<Self>) {
        let Some(joining) = self.joining.as_deref() else { return };
        let (raft, applied) = (self.raft(), self.applied());
        let has_joined = raft.leader().is_some()
            && raft::log::position(raft.log(), applied).is_some_and(|at| at.term == raft.term())
            && (raft.is_leader() || joining.target.is_some_and(|target| target <= applied));
        if !has_joined && self.is_joining() {
            return;
        }
        let Joining { target, connections, watches } = joining.clone();
        self.joining = (!has_joined).then(|| Box::new(Joining { target, ..Joining::default() }));
        if has_joined {
            out.note(MemberNote::Joined);
        }
        self.admit_requests(now, out);
        connections.iter().for_each(|client| out.send_immediately(client, Message::Connected));
        for (caller, watch) in watches {
            self.open_watch(caller, watch, out);
        }
    }

    /// As leader, sends a heartbeat to a follower whose rejection shows that it lost acknowledged
    /// entries. Links are ordered, so the rejection cannot predate the acknowledgement.
    pub(super) fn check_follower_log(
        &self,
        follower: NodeId,
        message: &raft::Message<Op>,
        out: &mut impl Effects<Self>,
    ) {
        if let raft::Message::AppendReply(AppendReply { term, result, .. }) = message
            && let AppendResult::Refused { hint, .. } = result
            && let Role::Leader { progress, .. } = self.raft().role()
            && let Some(progress) = progress.get(follower).filter(|_| *term == self.raft().term())
        {
            let commit = progress.matched().min(self.raft().commit());
            if hint.index < commit {
                out.send_immediately(follower, Message::Heartbeat { commit });
            }
        }
    }

    pub(super) fn check_own_log(&self, commit: Index, out: &mut impl Effects<Self>) {
        let last = Index(self.raft().log().len());
        if last < commit {
            out.note(MemberNote::Exited { commit, last });
            out.exit();
        }
    }
}
