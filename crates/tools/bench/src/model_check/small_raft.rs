//! A small protocol for two model checkers: Raft with a log of one entry, in which some of the
//! three servers ask for votes, once each. A new leader keeps its entry and gives it its own term,
//! as Paxos does, so a log of one entry is enough.
//!
//! It depends on neither engine: each gives it inputs and sends its messages.

pub(super) const SERVERS: u8 = 3;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct Server {
    id: u8,
    /// Whether the server has an election timer.
    pub(super) is_candidate: bool,
    term: u8,
    voted_for: Option<u8>,
    role: Role,
    entry: Option<Entry>,
    committed: Option<u8>,
}

/// The role in the current term. Candidates and leaders hold a bit set of the servers that agreed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
enum Role {
    Follower,
    Candidate(u8),
    Leader(u8),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct Entry {
    pub(super) term: u8,
    pub(super) value: u8,
}

/// A message between servers, with its term.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) struct Message {
    pub(super) term: u8,
    pub(super) body: Body,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(super) enum Body {
    /// A vote request, with the term of the candidate's entry.
    RequestVote(u8),
    Vote(bool),
    Append(Entry),
    AppendReply(bool),
}

impl Server {
    /// A server in its initial state. It has an election timer if its ID is below `candidates`.
    pub(super) const fn new(id: u8, candidates: u8) -> Self {
        let (is_candidate, voted_for, entry, committed) = (id < candidates, None, None, None);
        Self { id, is_candidate, term: 0, voted_for, role: Role::Follower, entry, committed }
    }

    pub(super) const fn is_leader(&self) -> bool {
        matches!(self.role, Role::Leader(_))
    }

    /// Starts an election, unless the server is a leader.
    pub(super) fn campaign(&mut self, send: &mut impl FnMut(u8, Message)) {
        if self.is_leader() {
            return;
        }
        self.term += 1;
        self.voted_for = Some(self.id);
        self.role = Role::Candidate(1 << self.id);
        self.broadcast(Body::RequestVote(self.entry.map_or(0, |entry| entry.term)), send);
    }

    pub(super) fn receive(
        &mut self,
        from: u8,
        message: Message,
        send: &mut impl FnMut(u8, Message),
    ) {
        if self.term < message.term {
            self.term = message.term;
            self.voted_for = None;
            self.role = Role::Follower;
        }
        let is_current = message.term == self.term;
        match (message.body, self.role) {
            (Body::RequestVote(last), _) => {
                let is_free = self.voted_for.is_none_or(|voted| voted == from);
                let up_to_date = self.entry.is_none_or(|entry| entry.term <= last);
                let granted = is_current && is_free && up_to_date;
                if granted {
                    self.voted_for = Some(from);
                }
                send(from, Message { term: self.term, body: Body::Vote(granted) });
            }
            (Body::Vote(true), Role::Candidate(votes)) if is_current => {
                self.role = Role::Candidate(votes | 1 << from);
                if is_majority(votes | 1 << from) {
                    self.become_leader(send);
                }
            }
            (Body::Append(entry), _) => {
                if is_current {
                    self.role = Role::Follower;
                    self.entry = Some(entry);
                }
                send(from, Message { term: self.term, body: Body::AppendReply(is_current) });
            }
            (Body::AppendReply(true), Role::Leader(stored)) if is_current => {
                self.role = Role::Leader(stored | 1 << from);
                if is_majority(stored | 1 << from) {
                    self.committed = self.entry.map(|entry| entry.value);
                }
            }
            (Body::Vote(_) | Body::AppendReply(_), _) => {}
        }
    }

    fn become_leader(&mut self, send: &mut impl FnMut(u8, Message)) {
        let value = self.entry.map_or(self.id, |entry| entry.value);
        let entry = Entry { term: self.term, value };
        self.entry = Some(entry);
        self.role = Role::Leader(1 << self.id);
        self.broadcast(Body::Append(entry), send);
    }

    fn broadcast(&self, body: Body, send: &mut impl FnMut(u8, Message)) {
        for to in (0..SERVERS).filter(|to| *to != self.id) {
            send(to, Message { term: self.term, body });
        }
    }
}

fn is_majority(servers: u8) -> bool {
    u32::from(SERVERS) < 2 * servers.count_ones()
}

/// Whether two servers lead in one term, or have committed different values.
pub(super) fn is_unsafe<'a>(servers: impl Iterator<Item = &'a Server> + Clone) -> bool {
    let mut others = servers.clone();
    servers.into_iter().any(|one| {
        others.next();
        others.clone().any(|other| {
            let two_leaders = one.is_leader() && other.is_leader() && one.term == other.term;
            let both = one.committed.zip(other.committed);
            two_leaders || both.is_some_and(|(one, other)| one != other)
        })
    })
}
