//! What the views remember beyond a crash: each server's console and failure, and the line of code
//! that the latest step was about.

use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;

use javascript::{Failure, Message, ServerNote};
use protocol::{Micros, NodeId};
use system_api::{Events, Observed};
use view_model::SourceLine;

use crate::nodes::server_notes;
use crate::{failure, messages};

/// The number of lines that a console keeps.
const CONSOLE_LINES: usize = 30;

/// The state of [`Observed::custom`]. Its size is bounded, because each checkpoint has a copy.
#[derive(Clone, Default)]
pub(crate) struct Observations {
    consoles: BTreeMap<NodeId, Rc<Console>>,
    /// Why each server has stopped, until it restarts.
    failures: BTreeMap<NodeId, Rc<Failure>>,
    latest: Option<Subject>,
}

/// The latest lines that a server has printed, oldest first.
pub(crate) type Console = VecDeque<(Micros, Rc<str>)>;

/// What in the code a step is about.
#[derive(Clone)]
pub(crate) enum Subject {
    Failure(Rc<Failure>),
    Message(Message),
}

impl Observations {
    pub(crate) fn of(observed: &Observed) -> Option<&Self> {
        observed.custom.get()
    }

    pub(crate) fn observe(&mut self, now: Micros, events: &Events) {
        for (node, note) in server_notes(events) {
            self.latest = None;
            if let ServerNote::Printed(line) = note {
                let console = Rc::make_mut(self.consoles.entry(node).or_default());
                if console.len() == CONSOLE_LINES {
                    console.pop_front();
                }
                console.push_back((now, Rc::clone(line)));
            } else if let ServerNote::Failed(failure) = note {
                self.failures.insert(node, Rc::clone(failure));
            } else if *note == ServerNote::Restored {
                self.failures.remove(&node);
            }
        }
        self.latest = Subject::of_step(events).or(self.latest.take());
    }

    pub(crate) fn console(&self, node: NodeId) -> Option<&Console> {
        self.consoles.get(&node).map(|console| &**console)
    }

    pub(crate) fn failure(&self, node: NodeId) -> Option<&Failure> {
        self.failures.get(&node).map(|failure| &**failure)
    }

    /// The line of a failure if there is one, and otherwise that of the latest step.
    pub(crate) fn source(&self) -> Option<SourceLine> {
        match &self.latest {
            Some(latest @ Subject::Failure(_)) => latest.source(),
            _ if let Some(failure) = self.failures.values().next() => failure::source(failure),
            latest => latest.as_ref()?.source(),
        }
    }
}

impl Subject {
    /// The failure of a step, or else the first message that it sent, or else the one it received.
    pub(crate) fn of_step(events: &Events) -> Option<Self> {
        let ranked = server_notes(events).filter_map(|(_, note)| {
            if let ServerNote::Failed(failure) = note {
                Some((0, Self::Failure(Rc::clone(failure))))
            } else if let ServerNote::Sent { message, .. } = note {
                Some((1, Self::Message(message.clone())))
            } else if let ServerNote::Received { message, .. } = note {
                Some((2, Self::Message(message.clone())))
            } else {
                None
            }
        });
        ranked.min_by_key(|(rank, _)| *rank).map(|(_, subject)| subject)
    }

    pub(crate) fn source(&self) -> Option<SourceLine> {
        match self {
            Self::Failure(failure) => failure::source(failure),
            Self::Message(message) => messages::source(message),
        }
    }
}
