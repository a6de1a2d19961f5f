//! A client, which sends one request at a time and waits for f + 1 matching replies (§4.1).

use std::collections::VecDeque;
use std::hash::{Hash, Hasher};
use std::rc::Rc;

use protocol::{Effects, Input, NodeId, NodeSet, SortedMap, Span, nth_highest};

use crate::authentication::{Key, Signed};
use crate::config::Config;
use crate::ids::{Timestamp, View};
use crate::message::{Message, Reply, Request};
use crate::node::{Command, Node, Output, Record, Timer};
use crate::note::Note;
use crate::service::Service;

/// A request and its result.
type Completed<S> = (Rc<Signed<Request<<S as Service>::Operation>>>, <S as Service>::Output);

/// A client.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Client<S: Service> {
    config: Rc<Config>,
    key: Key,
    /// The timestamp of the last request.
    timestamp: Timestamp,
    pending: Option<Rc<Signed<Request<S::Operation>>>>,
    /// The operations queued behind the pending request.
    queue: VecDeque<S::Operation>,
    /// The last completed request.
    last: Option<Completed<S>>,
    /// Each replica's reply to the pending request.
    replies: SortedMap<NodeId, S::Output>,
    /// The highest view that each replica has reported.
    views: SortedMap<NodeId, View>,
}

impl<S: Service> Client<S> {
    /// The maximum number of queued operations.
    const QUEUE_MAX: usize = 16;

    /// Creates a client whose last request had this timestamp.
    pub(crate) fn boot(config: Rc<Config>, id: NodeId, timestamp: Timestamp) -> Self {
        let (replies, views) = (SortedMap::default(), SortedMap::default());
        let (key, queue) = (Key::new(id), VecDeque::new());
        Self { config, key, timestamp, pending: None, queue, last: None, replies, views }
    }

    /// The outstanding request, if any.
    pub fn pending(&self) -> Option<&Request<S::Operation>> {
        self.pending.as_ref().map(|request| &***request)
    }

    /// The last completed request and its result.
    pub fn last(&self) -> Option<(&Request<S::Operation>, &S::Output)> {
        self.last.as_ref().map(|(request, result)| (&***request, result))
    }

    /// The replies to the outstanding request.
    pub const fn replies(&self) -> &SortedMap<NodeId, S::Output> {
        &self.replies
    }

    /// The presumed primary: that of the highest view that f + 1 replicas have reached.
    pub fn primary(&self) -> NodeId {
        let mut views: Vec<View> = self.views.values().copied().collect();
        let weak_quorum = usize::try_from(self.config.weak_quorum()).expect("replicas are few");
        self.config.primary(nth_highest(&mut views, weak_quorum).unwrap_or_default())
    }

    /// See [`Node::hash_state`].
    pub(crate) fn hash_state(&self, hasher: &mut impl Hasher) {
        // The last result is only for display.
        let Self { config: _, key, timestamp, pending, queue, last: _, replies, views } = self;
        (key, timestamp, pending, queue, replies, views).hash(hasher);
    }

    pub(crate) fn step(&mut self, input: Input<Node<S>>, out: &mut impl Effects<Node<S>>) {
        match input {
            Input::Start => self.schedule_next_request(out),
            Input::Message { message: Message::Reply(reply), .. } => self.on_reply(&reply, out),
            Input::Timer(Timer::Think) => {
                if self.pending.is_none() {
                    let operation =
                        S::generate_operation(self.key.owner(), self.timestamp.next().0);
                    self.request(operation, out);
                }
            }
            Input::Timer(Timer::Request) => self.broadcast_request(out),
            Input::Command(Command::Request(operation)) => self.request(operation, out),
            Input::Message { .. }
            | Input::Timer(
                Timer::View
                | Timer::Status
                | Timer::Byzantine
                | Timer::TwinView
                | Timer::TwinStatus,
            )
            | Input::Command(Command::ChangeView | Command::Byzantine(_) | Command::Honest)
            | Input::Synced(_)
            | Input::Closed { .. } => {}
        }
    }

    fn schedule_next_request(&self, out: &mut impl Effects<Node<S>>) {
        self.config.think_time.iter().for_each(|think| out.set_timer(Timer::Think, *think));
    }

    fn request(&mut self, operation: S::Operation, out: &mut impl Effects<Node<S>>) {
        if let Some(pending) = &self.pending {
            if self.queue.len() < Self::QUEUE_MAX {
                self.queue.push_back(operation);
            } else {
                out.note(Note::QueueFull { timestamp: pending.timestamp });
            }
            return;
        }
        let (timestamp, primary) = (self.timestamp.next(), self.primary());
        self.timestamp = timestamp;
        out.persist(Record::Timestamp(timestamp));
        out.output(Output::Invoked(timestamp, operation.clone()));
        out.note(Note::SentRequest { timestamp, primary });
        let id = self.config.request_id(self.key.owner(), timestamp);
        let request = Rc::new(self.key.sign(Request { id, timestamp, operation }));
        self.pending = Some(Rc::clone(&request));
        out.send(primary, Message::Request(request));
        out.set_timer(Timer::Request, Span::exactly(self.config.client_timeout));
    }

    fn broadcast_request(&mut self, out: &mut impl Effects<Node<S>>) {
        let Some(request) = &self.pending else { return };
        out.note(Note::BroadcastRequest { timestamp: self.timestamp });
        let replicas = self.config.replicas();
        replicas.iter().for_each(|to| out.send(to, Message::Request(Rc::clone(request))));
        out.set_timer(Timer::Request, Span::exactly(self.config.client_timeout));
    }

    fn on_reply(&mut self, reply: &Signed<Reply<S::Output>>, out: &mut impl Effects<Node<S>>) {
        let from = reply.signer();
        if !self.config.is_replica(from) || reply.client != self.key.owner() || !reply.is_valid() {
            return;
        }
        let view = self.views.entry(from);
        *view = reply.view.max(*view);
        if self.pending.is_none() || reply.timestamp != self.timestamp {
            return;
        }
        let result = reply.result.clone();
        self.replies.insert(from, result.clone());
        let matching = self.replies.iter().filter(|(_, other)| **other == result);
        let senders: NodeSet = matching.map(|(replica, _)| replica).collect();
        let (have, need) = (senders.count(), self.config.replies_needed());
        out.note(Note::CountedReply { from, result: result.clone(), have, need });
        if need <= have {
            self.accept(result, senders, out);
        }
    }

    fn accept(&mut self, result: S::Output, senders: NodeSet, out: &mut impl Effects<Node<S>>) {
        self.last = self.pending.take().map(|request| (request, result.clone()));
        self.replies.clear();
        out.note(Note::AcceptedResult { result: result.clone(), signers: senders });
        out.output(Output::Completed(self.timestamp, result));
        out.cancel_timer(Timer::Request);
        match self.queue.pop_front() {
            Some(operation) => self.request(operation, out),
            None => self.schedule_next_request(out),
        }
    }
}
