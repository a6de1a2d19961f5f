//! The notes of a server. They follow from what its code does and reports.

use std::rc::Rc;

use javascript_wire::{Failure, KeyMark, Location};
use protocol::{NodeId, NodeSet};

use crate::client::ClientNote;
use crate::json::Json;
use crate::log::Log;
use crate::message::Message;
use crate::report::Report;
use crate::service::ServiceNote;
use crate::values::{Edit, Value};

/// A note of any node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Note {
    /// Any node received a message. This is the first note of its step.
    Received {
        /// The sender.
        from: NodeId,
        /// The message.
        message: Message,
    },
    /// That of a server.
    Server(ServerNote),
    /// That of a client.
    Client(ClientNote),
    /// That of one of Maelstrom's services.
    Service(ServiceNote),
}

impl From<ClientNote> for Note {
    fn from(note: ClientNote) -> Self {
        Self::Client(note)
    }
}

/// What a server did. The notes of a step are its input, then what it said, then the changes of
/// its report, then what it printed and sent, and last its failure.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ServerNote {
    /// It restarted. Its report is new, so no note says that a key has [changed](Self::Changed).
    Restored,
    /// Its timer `election` expired.
    TimedOut,
    /// Its code has narrated the step with this predicate, at this line, and perhaps as a key note.
    Said(Rc<str>, Option<Location>, Option<KeyMark>),
    /// Its code has given the step this label.
    Labelled(Rc<str>),
    /// Its code has shown this set of servers.
    ShowedSet(Rc<javascript_wire::ServerSet>),
    /// Its role or its term changed.
    Role(RoleChange),
    /// Its log changed.
    Log {
        /// The number of entries at its start that are unchanged.
        kept: u64,
        /// The number of entries that followed them before.
        removed: u64,
        /// The number of entries that follow them now.
        added: u64,
        /// The last entry, if it is new.
        last: Option<Json>,
    },
    /// Its commit index changed.
    Committed {
        /// The index before.
        from: u64,
        /// The index now.
        to: u64,
        /// Whether it reports that it is the leader.
        is_leader: bool,
    },
    /// It decided a value.
    Decided(Json),
    /// Another value of its report changed.
    Changed {
        /// The key.
        key: Rc<str>,
        /// The value before.
        from: Option<Value>,
        /// The value now.
        to: Option<Value>,
        /// The term, unless that changed too.
        within_term: Option<u64>,
    },
    /// It printed a line.
    Printed(Rc<str>),
    /// One line sent a message.
    Sent {
        /// The message.
        message: Message,
        /// Its receivers.
        to: NodeSet,
    },
    /// Its code failed, and it stops.
    Failed(Rc<Failure>),
}

/// A change of the role or the term that a server reports.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RoleChange {
    /// The role now.
    pub role: Option<Rc<str>>,
    /// The term now.
    pub term: Option<u64>,
    /// The role before. None at a start.
    pub previous_role: Option<Rc<str>>,
    /// The term before. None at a start.
    pub previous_term: Option<u64>,
    /// The [votes](crate::Server::votes) that it has received in this term.
    pub votes: NodeSet,
    /// The server that it has voted for in the same step.
    pub voted_for: Option<String>,
    /// Whether it has just restarted, and reports that it has voted for nobody.
    pub is_restart_without_vote: bool,
}

impl RoleChange {
    /// The change between two reports, if there is one.
    pub(crate) fn between(before: &Report, after: &Report, votes: NodeSet) -> Option<Self> {
        let (term, previous_term) = (after.term(), before.term());
        (after.role() != before.role() || term != previous_term).then(|| Self {
            role: after.role().cloned(),
            term,
            previous_role: before.role().cloned(),
            previous_term,
            votes,
            is_restart_without_vote: false,
            voted_for: after
                .voted_for()
                .filter(|_| previous_term.is_some() && term != previous_term),
        })
    }
}

impl ServerNote {
    /// The note for an edit of a report. None if a [`RoleChange`] covers it, or if nothing changed
    /// for a reader.
    pub(crate) fn of_edit(
        (before, after): (&Report, &Report),
        key: &Rc<str>,
        edit: &Edit,
    ) -> Option<Self> {
        let (from, to) = (before.get(key), after.get(key));
        match &**key {
            "role" | "term" if after.understands(key) => None,
            "log" if after.understands(key) || before.understands(key) => {
                let [old, new] = [before, after].map(|report| Log::of(report).unwrap_or_default());
                let items = if let Edit::Splice(keep, _) = edit { u64::from(*keep) } else { 0 };
                let kept = new.entries_among(items).min(old.len());
                let [kept, removed, added] =
                    [kept, old.len() - kept, new.len() - kept].map(|count| count as u64);
                let last = new.last().filter(|_| 0 < added).cloned();
                (0 < removed + added).then_some(Self::Log { kept, removed, added, last })
            }
            "commitIndex" if let Some(to) = after.commit_index() => {
                let from = before.commit_index().unwrap_or(0);
                (from != to).then_some(Self::Committed { from, to, is_leader: after.is_leader() })
            }
            "decided" if let Some(value) = after.decided() => {
                Some(Self::Decided(Json::new(&value.to_json())))
            }
            _ => [from, to].into_iter().flatten().any(|it| !it.is_null()).then(|| Self::Changed {
                key: Rc::clone(key),
                from: from.cloned(),
                to: to.cloned(),
                within_term: after.term().filter(|_| after.term() == before.term()),
            }),
        }
    }
}
