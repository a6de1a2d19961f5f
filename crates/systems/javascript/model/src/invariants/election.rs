//! Election Safety, with the cause of a violation as far as the votes show it.

use javascript::{ServerNote, Workload};
use protocol::{NodeId, NodeSet, majority};
use rpds::RedBlackTreeMap;
use sim::{Reference, Sentence, World, sentence};
use system_api::{Cluster, Events, Invariant, invariant};

use super::monitor;
use crate::clients::config_of;
use crate::nodes::{report, server_notes};
use crate::votes::VoteWatch;

pub(super) fn safety() -> Invariant {
    let declaration = invariant("Election Safety", "At most one leader per term", "Raft figure 3");
    monitor(declaration, Terms::check)
}

#[derive(Clone, Default)]
struct Terms {
    /// What is known of each term. Servers that report no term share one.
    by_number: RedBlackTreeMap<Option<u64>, Term>,
    watch: VoteWatch,
}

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
    is_certain: bool,
}

impl Terms {
    fn check(&mut self, world: &World<Cluster>, events: &Events) -> Option<Sentence> {
        self.record_vote(world, events);
        let is_relevant =
            |note: &ServerNote| matches!(note, ServerNote::Role(_) | ServerNote::Changed { .. });
        let (server, _) = server_notes(events).find(|(_, note)| is_relevant(note))?;
        let report = report(world, server).filter(|report| report.is_leader())?;
        let number = report.term();
        if number.is_none() && config_of(world.config()).workload != Workload::Election {
            return None;
        }
        let mut term = self.by_number.get(&number).cloned().unwrap_or_default();
        let first = *term.leader.get_or_insert(server);
        if first != server {
            return Some(term.explain(world, number, [first, server]));
        }
        self.by_number.insert_mut(number, term);
        None
    }

    fn record_vote(&mut self, world: &World<Cluster>, events: &Events) {
        let Some(crate::Vote { voter, candidate, term: number, is_certain }) =
            self.watch.observe(world, events)
        else {
            return;
        };
        let mut term = self.by_number.get(&Some(number)).cloned().unwrap_or_default();
        if !term.voters(candidate).contains(voter) {
            let boots = world.host(voter).expect("every server has a host").boots;
            term.votes.push(Vote { voter, candidate, boots, is_certain });
            self.by_number.insert_mut(Some(number), term);
        }
    }
}

impl Term {
    /// The servers that may have voted for a candidate.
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
        self.voters(one).intersection(self.voters(other)).iter().find_map(|voter| {
            let own = self.votes.iter().filter(|vote| vote.voter == voter && vote.is_certain);
            let mut votes = own.filter(|vote| [one, other].contains(&vote.candidate)).copied();
            Some([votes.next()?, votes.next()?])
        })
    }
}
