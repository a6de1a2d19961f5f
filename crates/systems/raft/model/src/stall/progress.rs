//! Observes a healthy majority, to find out why it commits nothing new. Servers that are not in
//! this majority are called *outside* servers.

#![expect(clippy::wildcard_enum_match_arm, reason = "only a few notes matter here")]

use kv_server::Note;
use protocol::{Micros, NodeId, NodeSet, SortedMap};
use raft::{Activation, Note as RaftNote, Position, QuorumRule, Role, Term, VoteRefusal};
use raft_view::{HasRaft, is_quorum_in_all, possible_configurations};
use sim::{Event, World};
use system_api::{Cluster, Node, notes};

use super::{Leadership, StallCause, StallFacts};
use crate::system::{RaftKv, server, servers};

type Raft = raft::Raft<kv_server::Request>;

/// The data from which [`StallFacts`] are derived.
#[derive(Clone, Debug, Default)]
pub struct ProgressTracker {
    campaigns: u64,
    already_voted: u64,
    log_behind: u64,
    leader_active: u64,
    learner_refusals: u64,
    overwritten_config: u64,
    disruptions: Disruptions,
    removed_disruptions: Disruptions,
    time: LeaderTime,
    /// The last term that a server of the majority adopted.
    adopted_term: Option<Term>,
    /// The last outside leader that a server of the majority followed, and when.
    followed: Option<(NodeId, Micros)>,
    /// When a server of the majority last won an election.
    won: Option<Micros>,
    /// When its leader first appended a client's entry after that election.
    first_request: Option<Micros>,
    /// When its leader last advanced the match index of a follower in the majority.
    matched: Option<Micros>,
    /// When each leader last received a reply from each server.
    contacts: SortedMap<NodeId, SortedMap<NodeId, Micros>>,
}

impl ProgressTracker {
    /// Records a step during which these servers were healthy.
    pub(crate) fn observe(
        &mut self,
        world: &World<Cluster>,
        majority: NodeSet,
        events: &[Event<Node>],
    ) {
        self.time.advance(world.now());
        let mut state = LeaderState::Leaderless;
        for (leader, leader_server) in servers(world) {
            if let Role::Leader { active: contacts, .. } = leader_server.raft().role() {
                let known = self.contacts.entry(leader);
                contacts.iter().for_each(|node| {
                    known.insert(node, world.now());
                });
                let follows =
                    |node| server(world, node).is_some_and(|it| it.raft().leader() == Some(leader));
                if majority.contains(leader) {
                    state = LeaderState::Busy;
                } else if majority.iter().any(follows) {
                    self.followed = Some((leader, world.now()));
                    if matches!(state, LeaderState::Leaderless) {
                        state = LeaderState::Outside;
                    }
                }
            }
        }
        for (node, note) in notes(events) {
            let Note::Raft(note) = note else { continue };
            if !majority.contains(node) {
                continue;
            }
            match *note {
                RaftNote::WonElection { .. } => {
                    (self.won, self.first_request) = (Some(world.now()), None);
                }
                RaftNote::Matched { follower, .. } if majority.contains(follower) => {
                    self.matched = Some(world.now());
                }
                RaftNote::Appended { noop: false, .. } => {
                    self.first_request = self.first_request.or(Some(world.now()));
                }
                RaftNote::Campaigned { .. } | RaftNote::PreCampaigned { .. } => self.campaigns += 1,
                // Several servers may learn of the same election, which counts once.
                RaftNote::AdoptedTerm { term, from } => {
                    if self.adopted_term < Some(term) {
                        self.adopted_term = Some(term);
                        if !majority.contains(from) {
                            self.disruptions.record(term, self.time.leaderless_us);
                        }
                    }
                    if is_removed_and_stale(world, node, from) {
                        self.removed_disruptions.record(term, self.time.leaderless_us);
                    }
                }
                RaftNote::RefusedVote { candidate, reason, .. } if majority.contains(candidate) => {
                    match reason {
                        VoteRefusal::VotedFor(other) => {
                            self.already_voted += 1;
                            let overwritten_config =
                                other == node && has_overwritten_config(world, node, candidate);
                            self.overwritten_config += u64::from(overwritten_config);
                        }
                        VoteRefusal::LogBehind { .. } => self.log_behind += 1,
                        VoteRefusal::LeaderActive => self.leader_active += 1,
                        VoteRefusal::Learner => self.learner_refusals += 1,
                        VoteRefusal::OldTerm => {}
                    }
                }
                RaftNote::IgnoredCandidate { candidate, .. } if majority.contains(candidate) => {
                    self.leader_active += 1;
                }
                _ => {}
            }
        }
        let idle = self.first_request.is_none().then(|| idle(world, majority)).flatten();
        self.time.state = idle.map_or(state, LeaderState::Idle);
    }

    /// The facts, after nothing new was committed in time.
    pub(crate) fn facts(&self, world: &World<Cluster>, majority: NodeSet) -> StallFacts {
        let LeaderTime { leaderless_us, outside_us, idle_us, .. } = self.time;
        let elapsed_us = self.time.elapsed_us();
        // One timeout each to miss the leader, to elect another one, and to get a request.
        let window_us = 3 * RaftKv::raft_config(world.config()).election.max.0;
        let followed = self.followed.filter(|(_, at)| world.now().0 < at.0 + window_us);
        let followed = followed.map(|(leader, at)| self.has_quorum_contact(world, leader, at));
        let best = majority.iter().max_by_key(|node| last(world, *node));
        let configuration = best.and_then(|node| server(world, node));
        let configuration = configuration.map(|server| *server.raft().configuration());
        let is_quorum = configuration
            .is_none_or(|configuration| configuration.has_quorum(QuorumRule::Majorities, majority));
        StallFacts {
            is_quorum,
            leadership: self.leadership(world, majority),
            campaigns: self.campaigns,
            already_voted: self.already_voted,
            log_behind: self.log_behind,
            leader_active: self.leader_active,
            disruptions: self.disruptions.count(leaderless_us, elapsed_us),
            learner_refusals: self.learner_refusals,
            removed_disruptions: self.removed_disruptions.count(leaderless_us, elapsed_us),
            overwritten_config: self.overwritten_config,
            stranded_entry: stranded_entry_cause(world, majority),
            followed,
            led_outside: self.time.covers_half(outside_us),
            idle: self.time.idle.filter(|_| self.time.covers_half(idle_us)),
        }
    }

    /// The leader with the latest term among those that a server of the majority follows.
    fn leadership(&self, world: &World<Cluster>, majority: NodeSet) -> Leadership {
        let follows = |leader: NodeId| {
            majority.iter().any(|node| {
                server(world, node).is_some_and(|server| server.raft().leader() == Some(leader))
            })
        };
        let leading =
            servers(world).filter(|(node, server)| server.raft().is_leader() && follows(*node));
        let outside = |node| Leadership::Outside {
            has_quorum_contact: self.has_quorum_contact(world, node, world.now()),
        };
        let timeout = RaftKv::raft_config(world.config()).election.max;
        let is_new = |at: Micros| world.now().0 < at.0 + timeout.0;
        let Some((node, leader)) = leading.max_by_key(|(_, server)| server.raft().term()) else {
            return Leadership::Leaderless;
        };
        let raft = leader.raft();
        // A leader that needs other servers for its quorum counts as outside.
        let majority_is_quorum = raft.configuration().has_quorum(QuorumRule::Majorities, majority);
        if !majority.contains(node) || !majority_is_quorum {
            return outside(node);
        }
        let has_new = self.first_request.is_some_and(|at| !is_new(at));
        // A leader that is deposed again and again leads briefly, and gets hardly any requests.
        let deposed = self.disruptions.terms.max(self.removed_disruptions.terms);
        let is_unstable = deposed > 1 && !has_new;
        let is_recent = |at: Micros| world.now().0 < at.0 + 3 * timeout.0;
        if self.won.is_some_and(|at| is_new(at) || (is_unstable && is_recent(at))) {
            return Leadership::Leaderless;
        }
        let has_overdue_entry = has_new || waits_for_noop(raft);
        let is_replicating = self.matched.is_some_and(is_new);
        Leadership::Inside {
            has_overdue_entry,
            is_replicating,
            has_old_term_entries: has_old(raft),
        }
    }

    /// Whether this leader was in contact with a quorum at that time. With check-quorum, this
    /// counts the servers that replied recently; without it, all that ever replied and are still
    /// reachable.
    fn has_quorum_contact(&self, world: &World<Cluster>, leader: NodeId, then: Micros) -> bool {
        let raft = RaftKv::raft_config(world.config());
        let is_reachable = |node: NodeId| {
            let blocks = |from, to| world.active_faults().blocks(from, to, world.now());
            !blocks(node, leader) && !blocks(leader, node) && server(world, node).is_some()
        };
        let is_recent = |at: Micros| then.0 < at.0 + 2 * raft.election.max.0;
        let contacts = self.contacts.get(leader).into_iter().flat_map(SortedMap::iter);
        let counts = |node, at| if raft.step_down { is_recent(at) } else { is_reachable(node) };
        let contacts = contacts.filter(|(node, at)| counts(*node, **at));
        let contacts: NodeSet = contacts.map(|(node, _)| node).chain([leader]).collect();
        let configuration = server(world, leader).map(|server| *server.raft().configuration());
        configuration
            .is_some_and(|configuration| configuration.has_quorum(QuorumRule::Majorities, contacts))
    }
}

/// The cause of the stall if servers that cannot campaign have the longest logs, and the others
/// have no quorum without them.
fn stranded_entry_cause(world: &World<Cluster>, majority: NodeSet) -> Option<StallCause> {
    let majority_servers = || servers(world).filter(|(node, _)| majority.contains(*node));
    let last = |server: &kv_server::Server| raft::log::last(server.raft().log());
    let committed = servers(world).map(|(_, server)| server.raft().commit()).max();
    let activation = RaftKv::raft_config(world.config()).activation;
    let may_campaign = |(node, server): &(NodeId, &kv_server::Server)| match activation {
        Activation::OnApply => server.raft().configuration().is_voter(*node),
        Activation::OnAppend => {
            let (at, latest) = server.raft().membership().latest();
            latest.is_voter(*node) || committed < Some(at)
        }
    };
    let best = majority_servers().filter(may_campaign).map(|(_, server)| last(server)).max();
    let ahead = |(_, server): &(NodeId, &kv_server::Server)| best < Some(last(server));
    let holders: NodeSet = majority_servers().filter(ahead).map(|(node, _)| node).collect();
    if holders.is_empty()
        || is_quorum_in_all(&possible_configurations::<RaftKv>(world), majority.without(holders))
    {
        return None;
    }
    Some(match activation {
        Activation::OnApply => StallCause::EntryOnRemoved,
        Activation::OnAppend => StallCause::LearnerAhead,
    })
}

/// The time spent in each [`LeaderState`].
#[derive(Clone, Debug, Default)]
struct LeaderTime {
    /// When the observation started. It lasts to `until`, and `state` has held since then.
    start: Option<Micros>,
    until: Micros,
    state: LeaderState,
    /// Time without a leader.
    leaderless_us: u64,
    /// Time with an outside leader.
    outside_us: u64,
    /// Time with an inside leader that had no requests, and the cause of the stall then.
    idle_us: u64,
    idle: Option<StallCause>,
}

/// The kind of leader that the majority has.
#[derive(Clone, Copy, Debug, Default)]
enum LeaderState {
    #[default]
    Leaderless,
    Outside,
    Idle(StallCause),
    Busy,
}

impl LeaderTime {
    fn advance(&mut self, now: Micros) {
        self.start.get_or_insert(now);
        let us = now.0 - self.until.0.max(self.start.map_or(0, |start| start.0));
        self.until = now;
        match self.state {
            LeaderState::Leaderless => self.leaderless_us += us,
            LeaderState::Outside => self.outside_us += us,
            LeaderState::Idle(reason) => {
                (self.idle_us, self.idle) = (self.idle_us + us, Some(reason));
            }
            LeaderState::Busy => {}
        }
    }

    fn elapsed_us(&self) -> u64 {
        self.until.0 - self.start.unwrap_or(self.until).0
    }

    fn covers_half(&self, us: u64) -> bool {
        0 < us && self.elapsed_us() <= 2 * us
    }
}

/// The cause of the stall if the majority has a leader that could commit new requests.
fn idle(world: &World<Cluster>, majority: NodeSet) -> Option<StallCause> {
    let leads = |(node, server): &(NodeId, &kv_server::Server)| {
        let raft = server.raft();
        let has_quorum = raft.configuration().has_quorum(QuorumRule::Majorities, majority);
        majority.contains(*node) && raft.is_leader() && has_quorum && !waits_for_noop(raft)
    };
    let (_, server) = servers(world).find(leads)?;
    Some(if has_old(server.raft()) { StallCause::OldEntriesWait } else { StallCause::NoRequests })
}

/// Whether a leader has uncommitted entries of earlier terms.
fn has_old(raft: &Raft) -> bool {
    let uncommitted = raft.log().slice(raft.commit().0 + 1, raft.log().len());
    uncommitted.iter().any(|entry| entry.term < raft.term())
}

/// Whether a leader's no-op is still uncommitted.
fn waits_for_noop(raft: &Raft) -> bool {
    let committed = raft::log::position(raft.log(), raft.commit());
    raft.config().noop && committed.is_some_and(|at| at.term < raft.term())
}

/// The terms that disruptive servers began.
#[derive(Clone, Debug, Default)]
struct Disruptions {
    /// The number of such terms.
    terms: u64,
    /// The last such term, and the total leaderless time until then.
    last: Option<(Term, u64)>,
    /// The longest leaderless time between two such terms.
    longest_gap_us: u64,
}

impl Disruptions {
    /// Records a term, and the time without a leader so far. Other servers may report it again.
    fn record(&mut self, term: Term, leaderless_us: u64) {
        if self.last.is_none_or(|(last, _)| last < term) {
            self.longest_gap_us = self.max_gap_us(leaderless_us);
            (self.terms, self.last) = (self.terms + 1, Some((term, leaderless_us)));
        }
    }

    fn max_gap_us(&self, leaderless_us: u64) -> u64 {
        self.longest_gap_us
            .max(leaderless_us - self.last.map_or(0, |(_, leaderless_us)| leaderless_us))
    }

    /// The number of disruptions; 0 if the majority was leaderless and undisturbed for half of the
    /// time, which is enough to elect a leader and receive a request.
    fn count(&self, leaderless_us: u64, elapsed_us: u64) -> u64 {
        if 2 * self.max_gap_us(leaderless_us) < elapsed_us { self.terms } else { 0 }
    }
}

/// Whether `node` is a voter in a configuration that excludes `other`, whose log is too old to win
/// its vote. No leader contacts `other` any more, so it campaigns repeatedly, whether or not the
/// change is committed or known to others (thesis §4.2.3).
fn is_removed_and_stale(world: &World<Cluster>, node: NodeId, other: NodeId) -> bool {
    let is_behind =
        last(world, other).is_some_and(|other_last| Some(other_last) < last(world, node));
    is_behind && excludes(world, node, other)
}

/// Whether `other` would get the vote of `node`, had `node` not voted for itself in a configuration
/// that excludes `other`, and so never sent it its terms.
fn has_overwritten_config(world: &World<Cluster>, node: NodeId, other: NodeId) -> bool {
    excludes(world, node, other) && last(world, node) <= last(world, other)
}

/// Whether `node` is a voter and `other` is not a member, in the configuration of `node`.
fn excludes(world: &World<Cluster>, node: NodeId, other: NodeId) -> bool {
    server(world, node).is_some_and(|server| {
        let configuration = server.raft().configuration();
        configuration.is_voter(node) && !configuration.members().contains(other)
    })
}

/// The last position in a running server's log.
fn last(world: &World<Cluster>, node: NodeId) -> Option<Position> {
    server(world, node).map(|server| raft::log::last(server.raft().log()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn disruptions_count_only_if_frequent() {
        for (adopted_term, count) in [
            (&[][..], 0),
            (&[(1, 3), (2, 5), (3, 8)][..], 3),
            (&[(1, 3), (1, 4), (2, 7)], 2),
            (&[(1, 2), (2, 7)], 0),
            (&[(1, 1), (2, 4)], 0),
            (&[(1, 5), (2, 7)], 0),
            (&[(2, 4), (1, 5), (3, 8)], 2),
        ] {
            let mut disruptions = Disruptions::default();
            adopted_term.iter().for_each(|(term, at)| disruptions.record(Term(*term), *at));
            assert_eq!(disruptions.count(10, 10), count, "{adopted_term:?}");
        }
    }

    #[test]
    fn accumulates_time_per_leader_state() {
        let mut time = LeaderTime::default();
        let idle = LeaderState::Idle(StallCause::NoRequests);
        let old = LeaderState::Idle(StallCause::OldEntriesWait);
        for (at, state) in [
            (5, idle),
            (7, LeaderState::Outside),
            (12, LeaderState::Leaderless),
            (14, old),
            (15, old),
        ] {
            time.advance(Micros(at));
            time.state = state;
        }
        assert_eq!((time.idle_us, time.outside_us, time.leaderless_us), (3, 5, 2));
        assert_eq!((time.elapsed_us(), time.idle), (10, Some(StallCause::OldEntriesWait)));
        assert!(time.covers_half(5) && !time.covers_half(4));
        assert!(!LeaderTime::default().covers_half(0));
    }
}
