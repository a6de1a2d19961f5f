//! `WAIT`, which reports how many replicas have acknowledged the writes so far, and never rolls
//! back.

use protocol::{Effects, Micros, NodeId, Now, Span};

use super::{Server, TIMER_MS_MAX};
use crate::message::{CommandId, Message};
use crate::node::{Node, Timer};
use crate::note::ServerNote;
use crate::reply::Reply;

/// A blocked `WAIT`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) struct Waiter {
    /// `None` once the connection is closed.
    client: Option<NodeId>,
    command_id: CommandId,
    offset: u64,
    replicas: i64,
    /// The deadline on the monotonic clock, or `None` to block indefinitely.
    deadline: Option<Micros>,
}

impl Server {
    pub(super) fn wait(
        &mut self,
        now: Now,
        client: NodeId,
        command_id: CommandId,
        replicas: i64,
        timeout_ms: u64,
        out: &mut impl Effects<Node>,
    ) {
        let error = if self.upstream.is_some() {
            "ERR WAIT cannot be used with replica instances. Please also note that since Redis 4.0 \
             if a replica is configured to be writable (which is not the default) writes to \
             replicas are just local and are not propagated."
        } else if self.time_ms(now).checked_add_unsigned(timeout_ms).is_none() {
            "ERR timeout is out of range"
        } else {
            let deadline = Micros(now.monotonic.0 + timeout_ms.min(TIMER_MS_MAX) * 1_000);
            let deadline = (0 < timeout_ms).then_some(deadline);
            let offset = self.data.history.offset();
            self.waiters.push(Waiter {
                client: Some(client),
                command_id,
                offset,
                replicas,
                deadline,
            });
            return self.reply_to_waiters(now, None, out);
        };
        self.send(client, Message::Reply(command_id, Reply::Error(error.into())), out);
    }

    pub(super) fn wait_timed_out(&mut self, now: Now, out: &mut impl Effects<Node>) {
        self.reply_to_waiters(now, self.next_deadline(), out);
    }

    fn next_deadline(&self) -> Option<Micros> {
        self.waiters.iter().filter_map(|waiter| waiter.deadline).min()
    }

    /// Replies to the waiters that have enough replicas, and to those with the expired deadline.
    pub(super) fn reply_to_waiters(
        &mut self,
        now: Now,
        expired_deadline: Option<Micros>,
        out: &mut impl Effects<Node>,
    ) {
        for waiter in std::mem::take(&mut self.waiters) {
            let Some(client) = waiter.client else { continue };
            let acknowledged = self.replicas.values().filter_map(|replica| replica.acknowledged);
            let count = acknowledged.filter(|(offset, _)| waiter.offset <= *offset).count() as u64;
            if waiter.replicas <= count.cast_signed()
                || expired_deadline.is_some() && waiter.deadline == expired_deadline
            {
                out.note(ServerNote::Waited(client, count).into());
                let reply = Reply::Integer(count.cast_signed());
                self.send(client, Message::Reply(waiter.command_id, reply), out);
            } else {
                self.waiters.push(waiter);
            }
        }
        match self.next_deadline().map(|deadline| deadline.0.saturating_sub(now.monotonic.0)) {
            Some(after) => out.set_timer(Timer::Wait, Span::exactly(Micros(after))),
            None => out.cancel_timer(Timer::Wait),
        }
    }

    /// Detaches the waiters of a disconnected client. They stay in the list, because the timer may
    /// be set for one of them.
    pub(super) fn abandon_waiters(&mut self, client: NodeId) {
        for waiter in &mut self.waiters {
            waiter.client.take_if(|waiting| *waiting == client);
        }
    }

    pub(super) fn unblock_waiters(&mut self, out: &mut impl Effects<Node>) {
        const ERROR: &str = "UNBLOCKED force unblock from blocking operation, instance state \
                             changed (master -> replica?)";
        for waiter in std::mem::take(&mut self.waiters) {
            if let Some(client) = waiter.client {
                self.send(
                    client,
                    Message::Reply(waiter.command_id, Reply::Error(ERROR.into())),
                    out,
                );
            }
        }
    }
}
