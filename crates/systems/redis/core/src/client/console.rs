//! The client's `redis-cli` console. It is independent of the worker.

use protocol::{Effects, Micros, NodeId};

use super::{Action, Client};
use crate::bytes::Bytes;
use crate::message::{CommandId, Message, Purpose};
use crate::node::Node;
use crate::note::ClientNote;
use crate::reply::Reply;

/// How many completed commands a console keeps.
const SCROLLBACK: usize = 20;
const QUEUE_MAX: usize = 32;

/// A typed command and its reply.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Exchange {
    /// The server that the command was sent to.
    pub server: NodeId,
    /// The command and its arguments.
    pub args: Vec<Bytes>,
    /// `None` until the reply arrives.
    pub reply: Option<Reply>,
    serial: u64,
}

impl Client {
    /// The latest typed commands, oldest first.
    pub fn console(&self) -> impl DoubleEndedIterator<Item = &Exchange> {
        self.console.iter()
    }

    pub(super) fn queue_rejection(&self, action: &Action) -> Option<&'static str> {
        let is_full = self.queue.len() == QUEUE_MAX;
        is_full.then_some("cannot queue more than 32 commands").or_else(|| self.rejection(action))
    }

    /// Starts each queued command once all earlier ones have their replies.
    pub(super) fn run_queued(&mut self, now: Micros, out: &mut impl Effects<Node>) {
        while self.queue.front().is_some_and(|next| self.rejection(next).is_none())
            && self.console.iter().all(|exchange| exchange.reply.is_some())
            && let Some(action) = self.queue.pop_front()
        {
            self.execute(now, action, out);
        }
    }

    pub(super) fn console_send(
        &mut self,
        server: Option<NodeId>,
        args: Vec<Bytes>,
        out: &mut impl Effects<Node>,
    ) {
        let (server, serial) = (server.unwrap_or(self.master), self.next_serial());
        out.send(
            server,
            Message::Command(CommandId { purpose: Purpose::Console, serial }, args.clone()),
        );
        self.console.push_back(Exchange { server, args, reply: None, serial });
        while SCROLLBACK < self.console.len()
            && let Some(oldest) = self.console.iter().position(|it| it.reply.is_some())
        {
            self.console.remove(oldest);
        }
    }

    pub(super) fn console_print(
        &mut self,
        serial: u64,
        reply: Reply,
        out: &mut impl Effects<Node>,
    ) {
        let Some(exchange) = self.console.iter_mut().find(|it| it.serial == serial) else { return };
        out.note(ClientNote::Printed(exchange.args.clone(), reply.clone()).into());
        let is_demoted = matches!(&reply, Reply::Error(error) if error.starts_with("READONLY"));
        exchange.reply = Some(reply);
        if is_demoted && exchange.server == self.master {
            self.find_master(out);
        }
    }

    pub(super) fn console_closed(&mut self, server: NodeId, out: &mut impl Effects<Node>) {
        while let Some(lost) =
            self.console.iter().find(|it| it.server == server && it.reply.is_none())
        {
            self.console_print(lost.serial, Reply::Disconnected, out);
        }
    }
}
