//! Searches backwards from the given acceptances, one ballot at a time.
//!
//! An acceptor is of most use to other ballots while it has accepted nothing. So each accepts only its
//! given proposal, unless a ballot finds no quorum that allows its value. Then that value must come
//! from an earlier, *unseen* ballot. One acceptor of it is enough, and it might as well be one that
//! overwrites it with the ballot that needed it. The unseen ballot needs a quorum in turn, and it can
//! be in the way of those in between. Trying every place for it covers every history.

use std::collections::{BTreeMap, VecDeque};

use paxos::{Ballot, Proposal, Value};
use protocol::NodeId;

/// The highest number of a proposer in a ballot.
pub(super) const NUMBER_MAX: u8 = 9;
/// The most states of one search.
pub(super) const STATES_MAX: usize = 20_000;

/// A ballot whose value some acceptors accept.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Round {
    pub(super) proposal: Proposal,
    pub(super) acceptors: Vec<usize>,
}

/// Why there is no history.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Failure {
    Impossible,
    /// See [`STATES_MAX`].
    Limit,
}

/// What each acceptor has accepted in the end, and how many promises a ballot needs.
#[derive(Clone, Copy)]
pub(super) struct Problem<'a> {
    pub(super) goal: &'a [Option<Proposal>],
    pub(super) quorum: usize,
}

/// A ballot of a history. An unseen one has only its place in the order, and no number yet.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Slot {
    ballot: Option<Ballot>,
    value: Value,
    acceptors: Vec<usize>,
}

impl Problem<'_> {
    /// The ballots of a history in order, with the fewest unseen ones. Those belong to the first
    /// `proposers`; with `None` there is always a number between two ballots.
    pub(super) fn solve(self, proposers: Option<u8>) -> Result<Vec<Round>, Failure> {
        let given = self.given_slots();
        // Each has a history, and the number of its first ballots that are still to be justified.
        let mut queue = VecDeque::from([(given.len(), given)]);
        // For such first ballots, the fewest unseen ones that have directly followed them.
        let mut seen: BTreeMap<Vec<Slot>, usize> = BTreeMap::new();
        let mut states = 0;
        while let Some((open, slots)) = queue.pop_front() {
            let Some(index) = (0..open).rfind(|index| !self.has_quorum(&slots[..=*index])) else {
                let ballots = number(&slots, proposers.unwrap_or(NUMBER_MAX));
                let round = |(slot, ballot): (Slot, Ballot)| Round {
                    proposal: Proposal { ballot, value: slot.value },
                    acceptors: slot.acceptors,
                };
                return Ok(slots.into_iter().zip(ballots).map(round).collect());
            };
            let numbers_taken =
                slots[index + 1..].iter().take_while(|slot| slot.ballot.is_none()).count();
            let fewest = seen.entry(slots[..=index].to_vec()).or_insert(usize::MAX);
            if *fewest <= numbers_taken {
                continue;
            }
            *fewest = numbers_taken;
            states += 1;
            if STATES_MAX < states {
                return Err(Failure::Limit);
            }
            let unseen = Slot {
                ballot: None,
                value: slots[index].value,
                acceptors: vec![slots[index].acceptors[0]],
            };
            for place in (0..index).rev() {
                let mut longer = slots.clone();
                longer.insert(place, unseen.clone());
                let has_number =
                    proposers.is_none_or(|count| number(&longer, count).is_sorted_by(|a, b| a < b));
                if has_number && self.has_quorum(&longer[..=index + 1]) {
                    queue.push_back((index + 1, longer));
                }
            }
        }
        Err(Failure::Impossible)
    }

    fn given_slots(self) -> Vec<Slot> {
        let mut slots: BTreeMap<Ballot, Slot> = BTreeMap::new();
        for (acceptor, held) in self.goal.iter().enumerate() {
            if let Some(Proposal { ballot, value }) = *held {
                let slot = Slot { ballot: Some(ballot), value, acceptors: Vec::new() };
                slots.entry(ballot).or_insert(slot).acceptors.push(acceptor);
            }
        }
        slots.into_values().collect()
    }

    /// Whether some quorum allows the value of the last of these ballots.
    fn has_quorum(self, slots: &[Slot]) -> bool {
        let (last, earlier) = slots.split_last().expect("there is a ballot");
        // A quorum must leave out those who have accepted another value since this one was last accepted.
        let mut excluded = Vec::new();
        for slot in earlier.iter().rev().take_while(|slot| slot.value != last.value) {
            excluded.extend_from_slice(&slot.acceptors);
        }
        excluded.sort_unstable();
        excluded.dedup();
        self.quorum <= self.goal.len() - excluded.len()
    }
}

/// Gives each unseen ballot the next number after the ballot before it. If there is no room, the
/// result is not in order.
fn number(slots: &[Slot], proposers: u8) -> Vec<Ballot> {
    let mut ballots: Vec<Ballot> = Vec::new();
    for slot in slots {
        let next = match ballots.last() {
            Some(&Ballot { round, proposer }) if proposer.0 + 1 < proposers => {
                Ballot { round, proposer: NodeId(proposer.0 + 1) }
            }
            previous => {
                Ballot { round: previous.map_or(0, |ballot| ballot.round) + 1, proposer: NodeId(0) }
            }
        };
        ballots.push(slot.ballot.unwrap_or(next));
    }
    ballots
}
