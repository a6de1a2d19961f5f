//! Election Safety, with the cause of a violation as far as the reported votes show it.

use javascript::{ServerNote, Workload};
use protocol::{NodeId, NodeSet, majority};
use rpds::RedBlackTreeMap;
use sim::{Reference, Sentence, World, sentence};
use system_api::{Cluster, Events, Invariant, invariant};

use super::monitor;
use crate::clients::config_of;
use crate::nodes::{report, server_notes};

pub(super) fn safety() -> Invariant {
    let declaration = invariant("Election Safety", "At most one leader per term", "Raft figure 3");
    monitor(declaration, Terms::check)
}

/// What is known of each term. Servers that report no term share one.
#[derive(Clone, Default)]
struct Terms(RedBlackTreeMap<Option<u64>, Term>);

#[derive(Clone, Default)]
struct Term {
    leader: Option<NodeId>,
    /// The first of each voter's votes for each candidate, in order.
    votes: Vec<Vote>,
}

#[derive(Clone, Copy)]
struct Vote {
    voter: NodeId,
    candidate: NodeId,
    /// How often the voter had started.
    boots: u32,
}

impl Terms {
    fn check(&mut self, world: &World<Cluster>, events: &Events) -> Option<Sentence> {
        let is_relevant =
            |note: &ServerNote| matches!(note, ServerNote::Role(_) | ServerNote::Changed { .. });
        let (server, _) = server_notes(events).find(|(_, note)| is_relevant(note))?;
        let report = report(world, server)?;
        let number = report.term();
        if number.is_none() && config_of(world.config()).workload != Workload::Election {
            return None;
        }
        let mut term = self.0.get(&number).cloned().unwrap_or_default();
        if let Some(candidate) = report.voted_for().and_then(|it| world.config().roster.node(&it))
            && !term.voters(candidate).contains(server)
        {
            term.votes.push(Vote { voter: server, candidate, boots: world.host(server)?.boots });
        }
        if report.is_leader() {
            let first = *term.leader.get_or_insert(server);
            if first != server {
                return Some(term.explain(world, number, [first, server]));
            }
        }
        self.0.insert_mut(number, term);
        None
    }
}

impl Term {
    fn voters(&self, candidate: NodeId) -> NodeSet {
        self.votes.iter().filter(|vote| vote.candidate == candidate).map(|it| it.voter).collect()
    }

    fn explain(&self, world: &World<Cluster>, term: Option<u64>, leaders: [NodeId; 2]) -> Sentence {
        let both = world.config().roster.list(leaders);
        let Some(term) = term.map(Reference::epoch) else {
            return sentence!(world, "{} both became leader, and neither reports a term", both);
        };
        if let Some([first, second]) = self.double_vote(leaders) {
            let [one, other] = [first, second].map(|Vote { voter, candidate, .. }| {
                if voter == candidate { "itself".into() } else { sentence!(world, "{}", candidate) }
            });
            let restart = if first.boots < second.boots { ", restarted," } else { "" };
            let votes = sentence!(world, "voted for {}{restart} and then voted for {}", one, other);
            return sentence!(world, "{} {}, so both won term {}", first.voter, votes, term);
        }
        let servers = u64::from(config_of(world.config()).servers);
        let is_short = |it: &NodeId| (1..majority(servers)).contains(&self.voters(*it).count());
        let Some(leader) = leaders.into_iter().rfind(is_short) else {
            return sentence!(world, "{} both won term {}", both, term);
        };
        let votes = self.voters(leader).count();
        let mistake = sentence!(world, "{} took {votes} of {servers} votes for a majority", leader);
        sentence!(world, "{}, so {} both won term {}", mistake, both, term)
    }

    /// The votes of a server that voted for both leaders.
    fn double_vote(&self, [one, other]: [NodeId; 2]) -> Option<[Vote; 2]> {
        let voter = self.voters(one).intersection(self.voters(other)).first()?;
        let is_it = |vote: &&Vote| vote.voter == voter && [one, other].contains(&vote.candidate);
        let mut votes = self.votes.iter().filter(is_it).copied();
        Some([votes.next()?, votes.next()?])
    }
}
