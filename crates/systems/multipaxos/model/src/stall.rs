//! Diagnoses liveness stalls, in which a healthy majority replies to no client. Paxos needs a
//! single proposer that reaches a majority (Paxos Made Simple §2.4), servers that know their
//! members, and clients that find the leader. A [`StallExcuse`] says under which faults a stall is
//! expected.

use kv_store::Phase;
use multipaxos::{Note, Role};
use protocol::{Micros, NodeId, NodeSet};
use sim::{Event, World};
use system_api::{Cluster, Node, notes};
use verify::fuzz::{Diagnosis, StallCause, StallExcuse};

use crate::system::{core_config, server};

/// The causes of a stall, in the order of [`Stall`].
pub(crate) const CAUSES: &[StallCause] = &[
    StallCause {
        name: "no progress",
        description: "no client receives a reply",
        source: "Paxos Made Simple §2.4, §3",
    },
    StallCause {
        name: "competing ballots",
        description: "a server outside the majority keeps preempting it with higher ballots",
        source: "Paxos Made Simple §2.4",
    },
    StallCause {
        name: "leader partly connected",
        description: "it follows the ballot of an outside leader that gets no value chosen in time",
        source: "Paxos Made Simple §2.4",
    },
    StallCause {
        name: "membership change missed",
        description: "none of its servers has learned of a membership change, and it is no quorum of the old members",
        source: "Paxos Made Simple §3",
    },
    StallCause {
        name: "no requests reach the leader",
        description: "it has a leader that ignores no request, but the clients are trying other servers",
        source: "Raft thesis §6.2",
    },
];

#[derive(Clone, Copy)]
enum Stall {
    NoProgress,
    CompetingBallots,
    OutsideLeader,
    MissedChange,
    NoRequests,
}

/// Observations of a healthy majority, while it should make progress.
#[derive(Clone, Copy, Default)]
pub(crate) struct Observations {
    /// When one of its servers last promised a ballot from outside.
    promised: Option<Micros>,
    /// When one of its servers last followed a leader outside.
    followed: Option<Micros>,
    /// When it last had no leader of its own.
    leaderless: Option<Micros>,
    /// When its leader received the first request since its last reply.
    first_request: Option<Micros>,
    /// When such a request last went without a reply for an election timeout.
    ignored: Option<Micros>,
}

impl Observations {
    pub(crate) fn observe(
        &mut self,
        world: &World<Cluster>,
        majority: NodeSet,
        events: &[Event<Node>],
    ) {
        let (config, now) = (core_config(world.config()), world.now());
        if self.first_request.take_if(|at| at.0 + config.election.min.0 < now.0).is_some() {
            self.ignored = Some(now);
        }
        if let Some(id) = world.arrived()
            && !config.servers.contains(id.from())
            && leaders(world, majority).contains(id.to())
        {
            self.first_request.get_or_insert(now);
        }
        for (_, note) in notes(events).filter(|(node, _)| majority.contains(*node)) {
            if matches!(note, Note::Promised { ballot, .. } if !majority.contains(ballot.proposer))
            {
                self.promised = Some(now);
            } else if let Note::Answered { .. } | Note::Read { .. } | Note::Preempted { .. } = note
            {
                self.first_request = None;
            }
        }
        let follows_outside = majority.iter().filter_map(|node| server(world, node)).any(
            |it| matches!(it.role(), Role::Following { leader: Some(leader) } if !majority.contains(*leader)),
        );
        if follows_outside {
            self.followed = Some(now);
        }
        if leaders(world, majority).is_empty() {
            self.leaderless = Some(now);
        }
    }

    /// An observation is too old to explain the stall if half of the time limit has passed since.
    pub(crate) fn diagnose(self, world: &World<Cluster>, majority: NodeSet) -> Diagnosis {
        let timeout_us = core_config(world.config()).election.max.0;
        let within = |timeouts: u64, at: Option<Micros>| {
            at.is_some_and(|at| world.now().0 <= at.0 + timeouts * timeout_us)
        };
        let is_ready = !within(1, self.leaderless) && !within(5, self.ignored);
        let (stall, excuse) = if has_missed_change(world, majority) {
            (Stall::MissedChange, StallExcuse::UnhealedFault)
        } else if within(5, self.followed) && self.promised <= self.followed {
            (Stall::OutsideLeader, StallExcuse::DisruptiveServer)
        } else if within(5, self.promised) {
            (Stall::CompetingBallots, StallExcuse::DisruptiveServer)
        } else if is_ready && has_pending_request(world) {
            (Stall::NoRequests, StallExcuse::UnhealedFault)
        } else {
            (Stall::NoProgress, StallExcuse::Never)
        };
        Diagnosis { stall: stall as usize, excuse }
    }
}

fn leaders(world: &World<Cluster>, majority: NodeSet) -> NodeSet {
    let leads = |node: &NodeId| {
        server(world, *node).is_some_and(|it| matches!(it.role(), Role::Leading(_)))
    };
    majority.iter().filter(leads).collect()
}

/// Whether the majority is not a quorum of the members that its most advanced server knows.
fn has_missed_change(world: &World<Cluster>, majority: NodeSet) -> bool {
    let config = core_config(world.config());
    let states = majority.iter().filter_map(|node| Some(server(world, node)?.replica().state()));
    states.max_by_key(|state| state.executed()).is_some_and(|state| {
        let members = state.members_of(state.executed().next(), config);
        members.intersection(majority).count() < config.quorums.both(members)
    })
}

/// Whether a client is in the middle of a request.
fn has_pending_request(world: &World<Cluster>) -> bool {
    let mut clients = world.config().roster.clients().filter_map(|node| world.process(node));
    clients.any(|it| {
        it.get::<multipaxos::Node>().client().is_some_and(|it| *it.phase() != Phase::Idle)
    })
}
