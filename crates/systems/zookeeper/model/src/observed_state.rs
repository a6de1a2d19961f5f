//! Facts about the clients that no node keeps for long: the number of watch notifications, the
//! client of each session, and the last lines on each client's console. A client that crashes
//! forgets the first two, and starts with an empty screen.

use std::collections::VecDeque;
use std::rc::Rc;

use lab::kit::{Node, Seen, notes, outputs};
use protocol::{NodeId, SortedMap};
use sim::Event;
use zookeeper::{ClientNote, Cxid, Note, Op, Outcome, Output, SessionId, WatchEvent};

/// The number of lines that are kept of a client's screen.
const LINES_MAX: usize = 8;

/// A line on the screen of a client.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum ConsoleLine {
    /// A request, and its outcome once the client knows it.
    Request(Cxid, Rc<Op>, Option<Outcome>),
    /// A watch event that it received.
    Notification(WatchEvent),
}

/// Facts about the clients that no node keeps for long.
#[derive(Clone, Debug, Default)]
pub(crate) struct ObservedState {
    /// The number of watch notifications that clients have received.
    pub(crate) notifications: u64,
    /// The client of each session, also of past ones.
    owners: Rc<SortedMap<SessionId, NodeId>>,
    /// The last lines on the screen of each client.
    consoles: Rc<SortedMap<NodeId, VecDeque<ConsoleLine>>>,
}

impl ObservedState {
    /// The client that was served in this session.
    pub(crate) fn owner(&self, session: SessionId) -> Option<NodeId> {
        self.owners.get(session).copied()
    }

    /// The last lines on the screen of a client, oldest first.
    pub(crate) fn console(&self, client: NodeId) -> impl Iterator<Item = &ConsoleLine> {
        self.consoles.get(client).into_iter().flatten()
    }

    /// Adds an output of a client to its screen.
    fn record_output(&mut self, client: NodeId, output: &Output) {
        let line = match output {
            // A client restores its watches by itself and does not show the outcome.
            Output::Invoked { op, .. } if matches!(**op, Op::SetWatches(_)) => return,
            Output::Invoked { cxid, op } => ConsoleLine::Request(*cxid, Rc::clone(op), None),
            Output::Notified { event, .. } => {
                self.notifications += 1;
                ConsoleLine::Notification(event.clone())
            }
            // An answered request moves to the end, because lines stand in the order of arrival.
            Output::Answered { cxid, outcome } => {
                let console = Rc::make_mut(&mut self.consoles).get_mut(client);
                let is_request = |line: &ConsoleLine| matches!(line, ConsoleLine::Request(is_request, ..) if is_request == cxid);
                let request = console.and_then(|console| {
                    let index = console.iter().position(is_request)?;
                    console.remove(index)
                });
                let Some(ConsoleLine::Request(_, op, _)) = request else { return };
                ConsoleLine::Request(*cxid, op, Some(outcome.clone()))
            }
            Output::Serves(_)
            | Output::Stops
            | Output::Applied { .. }
            | Output::Turned(_)
            | Output::Acts(_) => return,
        };
        let consoles = Rc::make_mut(&mut self.consoles);
        let mut console = consoles.remove(client).unwrap_or_default();
        console.push_back(line);
        if LINES_MAX < console.len() {
            console.pop_front();
        }
        consoles.insert(client, console);
    }

    /// What a run has seen so far.
    pub(crate) fn from_observed(observed: &Seen) -> Self {
        observed.own.get::<Self>().cloned().unwrap_or_default()
    }

    /// Records the events of a step.
    pub(crate) fn observe(&mut self, events: &[Event<Node>]) {
        for event in events {
            if let Event::Started(node) = event {
                self.on_started(*node);
            }
        }
        outputs(events).for_each(|(node, output)| self.record_output(node, output));
        notes(events).for_each(|(node, note)| self.record_owner(node, note));
    }

    /// A client that starts has an empty screen.
    fn on_started(&mut self, client: NodeId) {
        if self.consoles.contains(client) {
            Rc::make_mut(&mut self.consoles).remove(client);
        }
    }

    /// Remembers whose a session is.
    fn record_owner(&mut self, client: NodeId, note: &Note) {
        if let Note::Client(ClientNote::Connected { session, .. }) = note
            && !self.owners.contains(*session)
        {
            Rc::make_mut(&mut self.owners).insert(*session, client);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use zookeeper::{Answer, EventKind, Path};

    #[test]
    fn what_was_told_and_whose_a_session_was_outlives_the_client() {
        let (client, session) = (NodeId(3), SessionId(7));
        let connected = ClientNote::Connected { server: NodeId(0), session, timeout_ms: 1 };
        let event = WatchEvent { kind: EventKind::Deleted, path: Path::new("/a") };
        let notified = Output::Notified { watcher: Rc::from("recipe"), event };
        let mut state = ObservedState::default();
        state.record_owner(client, &Note::Client(connected));
        state.record_output(client, &notified);
        state.on_started(client);
        assert_eq!((state.notifications, state.owner(session)), (1, Some(client)));
        assert_eq!(state.owner(SessionId(8)), None);
    }

    #[test]
    fn a_screen_has_the_last_requests_with_what_came_of_them_until_its_client_begins_anew() {
        let client = NodeId(3);
        let op = Rc::new(Op::Sync { path: Path::new("/a") });
        let invoked = |cxid| Output::Invoked { cxid: Cxid(cxid), op: Rc::clone(&op) };
        let completed = Output::Answered { cxid: Cxid(1), outcome: Ok(Answer::Done) };
        let mut state = ObservedState::default();
        [invoked(1), invoked(2), completed]
            .iter()
            .for_each(|output| state.record_output(client, output));
        let line = |cxid, result| ConsoleLine::Request(Cxid(cxid), Rc::clone(&op), result);
        let both = [line(2, None), line(1, Some(Ok(Answer::Done)))];
        assert!(state.console(client).eq(&both), "an answer stands where it was heard");
        assert_eq!(state.console(NodeId(4)).count(), 0);
        for cxid in 3..12 {
            state.record_output(client, &invoked(cxid));
        }
        assert_eq!(state.console(client).count(), LINES_MAX);
        assert_eq!(state.console(client).next(), Some(&line(4, None)), "the oldest are gone");
        state.on_started(client);
        assert_eq!(state.console(client).count(), 0);
    }
}
