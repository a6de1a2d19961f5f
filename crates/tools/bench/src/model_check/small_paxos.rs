//! A small protocol for two model checkers: Basic Paxos as the Paxos example of the `stateright`
//! crate has it. Three servers decide one value. Each client writes a value of its own, and then
//! reads from the next server.
//!
//! It depends on neither engine: each gives it inputs and sends its messages.

pub(super) const SERVERS: u8 = 3;

/// A round, and the server that began it.
pub(super) type Ballot = (u8, u8);

/// A value: the number of the client that wrote it.
pub(super) type Value = u8;

/// A message. The sender of a `Put` determines its value.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Message {
    Put,
    PutOk,
    Get,
    GetOk(Value),
    /// Phase 1a.
    Prepare(Ballot),
    /// Phase 1b, with what was accepted last.
    Prepared(Ballot, Option<(Ballot, Value)>),
    /// Phase 2a.
    Accept(Ballot, Value),
    /// Phase 2b.
    Accepted(Ballot),
    Decided(Ballot, Value),
}

/// The content of a promise: the last accepted proposal, if any.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct Reported(Option<(Ballot, Value)>);

/// A server: proposer and acceptor in one.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct Server {
    id: u8,
    ballot: Ballot,
    proposal: Option<Value>,
    /// What each server has reported for this ballot, if it has replied.
    prepares: [Option<Reported>; SERVERS as usize],
    /// The servers that have accepted the proposal, one bit each.
    accepts: u8,
    accepted: Option<(Ballot, Value)>,
    is_decided: bool,
}

impl Server {
    pub(super) const fn new(id: u8) -> Self {
        let (ballot, proposal, prepares) = ((0, 0), None, [None; SERVERS as usize]);
        Self { id, ballot, proposal, prepares, accepts: 0, accepted: None, is_decided: false }
    }

    pub(super) fn receive(
        &mut self,
        from: u8,
        message: Message,
        send: &mut impl FnMut(u8, Message),
    ) {
        if self.is_decided {
            if let (Message::Get, Some((_, value))) = (message, self.accepted) {
                send(from, Message::GetOk(value));
            }
            return;
        }
        match message {
            Message::Put if self.proposal.is_none() => {
                self.proposal = Some(from);
                self.ballot = (self.ballot.0 + 1, self.id);
                self.prepares[usize::from(self.id)] = Some(Reported(self.accepted));
                self.broadcast(Message::Prepare(self.ballot), send);
            }
            Message::Prepare(ballot) if self.ballot < ballot => {
                self.ballot = ballot;
                send(from, Message::Prepared(ballot, self.accepted));
            }
            Message::Prepared(ballot, reported) if ballot == self.ballot => {
                self.prepares[usize::from(from)] = Some(Reported(reported));
                let promises = self.prepares.iter().flatten();
                if promises.clone().count() == 2 {
                    let latest = promises.max().and_then(|reported| reported.0);
                    let reported = latest.map(|(_, value)| value);
                    let value = reported.or(self.proposal).expect("a proposer has a proposal");
                    self.proposal = Some(value);
                    self.accepted = Some((ballot, value));
                    self.accepts |= 1 << self.id;
                    self.broadcast(Message::Accept(ballot, value), send);
                }
            }
            Message::Accept(ballot, value) if self.ballot <= ballot => {
                self.ballot = ballot;
                self.accepted = Some((ballot, value));
                send(from, Message::Accepted(ballot));
            }
            Message::Accepted(ballot) if ballot == self.ballot => {
                self.accepts |= 1 << from;
                if self.accepts.count_ones() == 2 {
                    self.is_decided = true;
                    let value = self.proposal.expect("a proposer has a proposal");
                    self.broadcast(Message::Decided(ballot, value), send);
                    send(value, Message::PutOk);
                }
            }
            Message::Decided(ballot, value) => {
                self.ballot = ballot;
                self.accepted = Some((ballot, value));
                self.is_decided = true;
            }
            Message::Put
            | Message::PutOk
            | Message::Get
            | Message::GetOk(_)
            | Message::Prepare(_)
            | Message::Prepared(..)
            | Message::Accept(..)
            | Message::Accepted(_) => {}
        }
    }

    fn broadcast(&self, message: Message, send: &mut impl FnMut(u8, Message)) {
        (0..SERVERS).filter(|to| *to != self.id).for_each(|to| send(to, message));
    }
}
