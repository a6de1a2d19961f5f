//! Reads the votes of an election from the messages, and from `votedFor` only where those do not tell.
//!
//! What a program reports about itself can be its bug, but a vote that it has sent is a fact.

use javascript::{Json, Message, Note, Report, ServerNote, Verdict};
use protocol::{NodeId, NodeSet};
use rpds::RedBlackTreeSet;
use sim::{World, executing_node};
use system_api::{Cluster, Events};

use crate::nodes::{report, server_notes};

/// A vote that a server has given in one step.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Vote {
    /// The server that has voted.
    pub voter: NodeId,
    /// The server that gets the vote. A candidate's own vote counts too.
    pub candidate: NodeId,
    /// The term of the vote.
    pub term: u64,
    /// False for a reply to a candidate that has no field such as `granted`, and so may be a refusal.
    pub is_certain: bool,
}

/// Follows the campaigns of a run.
#[derive(Clone, Debug, Default)]
pub struct VoteWatch {
    /// What each candidate sent as it began a term. A pre-vote begins none, and so is not among them.
    requests: RedBlackTreeSet<(NodeId, Json)>,
}

impl VoteWatch {
    /// Records a step, and returns the vote that it gives.
    pub fn observe(&mut self, world: &World<Cluster>, events: &Events) -> Option<Vote> {
        let voter = executing_node(events)?;
        let report = report(world, voter)?;
        let term = report.term()?;
        let vote = |candidate| Vote { voter, candidate, term, is_certain: true };
        if report.is_candidate() && begins_term(events) {
            let mut asked = NodeSet::default();
            for (message, to) in sent(events) {
                self.requests.insert_mut((voter, message.json().clone()));
                asked = asked.union(to);
            }
            // A candidate that asks itself votes like any other server.
            if !asked.contains(voter) {
                return Some(vote(voter));
            }
        }
        let Some((candidate, reply)) = self.reply_to_candidate(events) else {
            return reported_vote(world, report, events).map(vote);
        };
        let is_certain = match reply.verdict() {
            Some(Verdict::Granted | Verdict::Accepted) => true,
            Some(Verdict::Denied | Verdict::Refused) => return None,
            None => report.voted_for() == Some(world.name(candidate)),
        };
        Some(Vote { voter, candidate, term: reply.term().unwrap_or(term), is_certain })
    }

    /// The candidate whose request the step has answered, and the answer.
    fn reply_to_candidate<'a>(&self, events: &'a Events) -> Option<(NodeId, &'a Message)> {
        let (_, Note::Received { from, message }) = system_api::notes(events).next()? else {
            return None;
        };
        let (reply, _) = sent(events).find(|(reply, to)| reply.is_reply() && to.contains(*from))?;
        self.requests.contains(&(*from, message.json().clone())).then_some((*from, reply))
    }
}

fn sent(events: &Events) -> impl Iterator<Item = (&Message, NodeSet)> {
    server_notes(events).filter_map(|(_, note)| {
        if let ServerNote::Sent { message, to } = note { Some((message, *to)) } else { None }
    })
}

/// Whether the step raises the term of a server that was already running.
fn begins_term(events: &Events) -> bool {
    server_notes(events).any(|(_, note)| {
        let ServerNote::Role(change) = note else { return false };
        change.previous_term.is_some() && change.previous_term < change.term
    })
}

/// The candidate that `votedFor` names, if the step has set it.
fn reported_vote(world: &World<Cluster>, report: &Report, events: &Events) -> Option<NodeId> {
    let is_set =
        |note: &ServerNote| matches!(note, ServerNote::Changed { key, .. } if &**key == "votedFor");
    if !begins_term(events) && !server_notes(events).any(|(_, note)| is_set(note)) {
        return None;
    }
    world.config().roster.node(&report.voted_for()?)
}
