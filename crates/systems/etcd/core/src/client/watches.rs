//! Client watches. When a stream ends, the watch resumes at the next endpoint, after the last
//! received revision. A stream that is merely idle does not fail over.

use protocol::{Effects, NodeId};

use super::{CallId, Client, ClientNote, ClientOutput};
use crate::api::{CallError, Watch, WatchResponse};
use crate::config::Bug;
use crate::message::{Message, Serial};

/// A watch of a client.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct OpenWatch {
    /// The application's ID for the watch.
    pub id: CallId,
    /// The request. Its start revision advances with each response.
    pub watch: Watch,
    /// The member and serial number of the stream; `None` while waiting for a connection.
    pub stream: Option<(NodeId, Serial)>,
    /// Whether any member has confirmed the watch.
    pub is_created: bool,
}

impl Client {
    /// The open watches, oldest first.
    pub fn watches(&self) -> &[OpenWatch] {
        &self.watches
    }

    pub(super) fn watch(
        &mut self,
        id: CallId,
        watch: Watch,
        to: Option<NodeId>,
        out: &mut impl Effects<Self>,
    ) {
        self.cancel_watch(id, out);
        out.output(ClientOutput::WatchStarted { id, watch: watch.clone() });
        self.watches.push(OpenWatch { id, watch, stream: None, is_created: false });
        if let Some(member) = to {
            self.bind(self.watches.len() - 1, member, out);
        }
    }

    pub(super) fn cancel_watch(&mut self, id: CallId, out: &mut impl Effects<Self>) {
        for open in self.watches.extract_if(.., |open| open.id == id) {
            if let Some((member, serial)) = open.stream {
                out.send_immediately(member, Message::CancelWatch(serial));
            }
        }
    }

    pub(super) fn has_unbound_watch(&self) -> bool {
        self.watches.iter().any(|open| open.stream.is_none())
    }

    pub(super) fn bind_watches(&mut self, member: NodeId, out: &mut impl Effects<Self>) {
        while let Some(index) = self.watches.iter().position(|open| open.stream.is_none()) {
            self.bind(index, member, out);
        }
    }

    fn bind(&mut self, index: usize, member: NodeId, out: &mut impl Effects<Self>) {
        let serial = self.next_serial();
        let open = &mut self.watches[index];
        open.stream = Some((member, serial));
        let (mut watch, is_resumed) = (open.watch.clone(), open.is_created);
        if is_resumed && self.config.has_bug(Bug::ResumeFromNow) {
            watch.start = 0;
        }
        let (keys, start) = (watch.keys.clone(), watch.start);
        out.note(ClientNote::WatchStarted { keys, start, member, is_resumed });
        out.send_immediately(member, Message::Watch(serial, watch));
    }

    /// Handles a broken connection.
    pub(super) fn unbind_watches(&mut self, peer: NodeId) {
        for open in &mut self.watches {
            open.stream.take_if(|(member, _)| *member == peer);
        }
    }

    pub(super) fn on_watch_response(
        &mut self,
        serial: Serial,
        response: WatchResponse,
        out: &mut impl Effects<Self>,
    ) {
        let is_current = |open: &OpenWatch| open.stream.is_some_and(|(_, it)| it == serial);
        let Some(index) = self.watches.iter().position(is_current) else { return };
        let open = &mut self.watches[index];
        let (id, keys) = (open.id, open.watch.keys.clone());
        out.note(ClientNote::WatchReply { keys, response: response.clone() });
        match &response {
            WatchResponse::Created(revision) => {
                self.connection.reset_backoff();
                if std::mem::replace(&mut open.is_created, true) {
                    return;
                }
                if open.watch.start == 0 {
                    open.watch.start = revision + 1;
                }
            }
            WatchResponse::Events(events) => {
                open.watch.start = events.last().map_or(open.watch.start, |it| it.revision() + 1);
            }
            WatchResponse::Progress(revision) => open.watch.start = revision + 1,
            WatchResponse::Compacted(_) => drop(self.watches.remove(index)),
            WatchResponse::Cancelled(error) => {
                if let Some((member, _)) = open.stream.take() {
                    self.fail_over(member, CallError::Etcd(*error), out);
                }
                return;
            }
        }
        out.output(ClientOutput::WatchReply { id, response });
    }
}
