//! Serves the commands of clients, and reports their effect on the lock.

use protocol::{Effects, NodeId, Now};

use super::Server;
use crate::bytes::Bytes;
use crate::command::{self, Command, Operation, Parsed};
use crate::config::Deployment;
use crate::keyspace::Execution;
use crate::message::{CommandId, Message, Purpose};
use crate::node::Node;
use crate::note::ServerNote;
use crate::reply::Reply;

impl Server {
    pub(super) fn serve(
        &mut self,
        now: Now,
        client: NodeId,
        command_id: CommandId,
        args: &[Bytes],
        out: &mut impl Effects<Node>,
    ) {
        self.expire(self.time_ms(now), out);
        let reply = match Command::parse(args).map(|command| command.0) {
            Err(error) => Reply::Error(error),
            Ok(Parsed::Data(operation)) => {
                self.execute(now, client, command_id.purpose, &operation, out)
            }
            Ok(Parsed::ReplicaOf(host)) => self.replica_of(host.as_ref(), out),
            Ok(Parsed::Role) => self.role(),
            Ok(Parsed::Info { replication: true, .. }) => self.replication_info(now),
            Ok(Parsed::Info { .. }) => Reply::Verbatim(String::new()),
            Ok(Parsed::Sentinel(..)) => Reply::Error(command::unknown(&args[0], &args[1..])),
            Ok(Parsed::Wait { replicas, timeout_ms }) => {
                return self.wait(now, client, command_id, replicas, timeout_ms, out);
            }
        };
        self.send(client, Message::Reply(command_id, reply), out);
    }

    /// The error that a write gets now, if any.
    pub fn write_error(&self, now: Now) -> Option<&'static str> {
        if self.upstream.is_some() {
            Some("READONLY You can't write against a read only replica.")
        } else if self.good_replicas(now).count() < self.config.min_replicas.into() {
            Some("NOREPLICAS Not enough good replicas to write.")
        } else {
            None
        }
    }

    fn execute(
        &mut self,
        now: Now,
        client: NodeId,
        purpose: Purpose,
        operation: &Operation,
        out: &mut impl Effects<Node>,
    ) -> Reply {
        let (keys, now_ms, read_only) = (&self.data.keys, self.time_ms(now), self.write_error(now));
        let old = keys.lock().cloned();
        let mut execution = Execution { keys, now_ms, client, read_only, changes: Vec::new() };
        let reply = execution.run(operation).unwrap_or_else(Reply::Error);
        let changes = execution.changes;
        self.commit(self.replication_id, &changes, out);

        let note = match (old, self.data.keys.lock().cloned(), purpose, &reply) {
            (None, Some(new), ..) => Some(ServerNote::Granted(new)),
            (Some(old), new, ..) if Some(&old) != new.as_ref() => {
                let compared = matches!(operation, Operation::Eval { .. });
                let from_console = purpose == Purpose::Console;
                Some(ServerNote::Changed { client, old, new, compared, from_console })
            }
            (.., Reply::Error(_)) => read_only.map(|error| ServerNote::Rejected(client, error)),
            (Some(lock), _, Purpose::Acquire, _) => Some(ServerNote::Denied(client, lock)),
            (Some(lock), _, Purpose::Release | Purpose::Extend, Reply::Integer(0))
                if !lock.is_expired(now_ms) =>
            {
                Some(ServerNote::TokenMismatch(client, lock))
            }
            (.., Purpose::Fence, Reply::Integer(fence @ 1..)) => {
                Some(ServerNote::FenceIssued(client, fence.cast_unsigned()))
            }
            _ => None,
        };
        if let Some(note) = note {
            out.note(note.into());
        }
        reply
    }

    fn replica_of(&mut self, host: Option<&Bytes>, out: &mut impl Effects<Node>) -> Reply {
        let master = host.and_then(|host| self.config.server_named(&host.keyword()));
        if host.is_some() {
            if self.config.deployment != Deployment::Sentinel {
                return Reply::Error("ERR Synod replicates only in the sentinel deployment".into());
            } else if master.is_none_or(|master| master == self.id) {
                return Reply::Error("ERR the host must be another server, such as s2".into());
            } else if master == self.master() {
                return Reply::Status("OK Already connected to specified master");
            }
        }
        self.set_master(master, out);
        Reply::OK
    }
}
