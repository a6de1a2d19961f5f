//! The commands that a console sends to a Sentinel. Replies have only the simulated fields.

use protocol::{Effects, NodeId, Span};

use super::{Failover, Sentinel};
use crate::bytes::Bytes;
use crate::command::{self, Command, Operation, Parsed, Subcommand};
use crate::config::{MASTER_NAME, SENTINEL_PORT, SERVER_PORT};
use crate::message::{CommandId, Message};
use crate::node::{Node, Timer};
use crate::reply::Reply;

impl Sentinel {
    pub(super) fn serve(
        &mut self,
        client: NodeId,
        command_id: CommandId,
        args: &[Bytes],
        out: &mut impl Effects<Node>,
    ) {
        let reply = match Command::parse(args).map(|command| command.0) {
            Err(error) => Reply::Error(error),
            Ok(Parsed::Data(Operation::Ping(text))) => {
                text.map_or(Reply::Status("PONG"), Reply::Bulk)
            }
            Ok(Parsed::Role) => {
                Reply::Array(vec![Reply::text("sentinel"), Reply::texts([MASTER_NAME])])
            }
            Ok(Parsed::Info { sentinel: true, .. }) => self.info(),
            Ok(Parsed::Info { .. }) => Reply::Verbatim(String::new()),
            Ok(Parsed::Sentinel(subcommand, name)) => self.run(subcommand, name.as_ref(), out),
            Ok(Parsed::Data(_) | Parsed::Wait { .. } | Parsed::ReplicaOf(_)) => {
                Reply::Error(command::unknown(&args[0], &args[1..]))
            }
        };
        out.send(client, Message::Reply(command_id, reply));
    }

    fn run(
        &mut self,
        subcommand: Subcommand,
        name: Option<&Bytes>,
        out: &mut impl Effects<Node>,
    ) -> Reply {
        let is_unknown = name.is_some_and(|name| name.text() != MASTER_NAME);
        match subcommand {
            Subcommand::MasterAddress if is_unknown => Reply::Nil,
            _ if is_unknown => Reply::Error("ERR No such master with that name".into()),
            Subcommand::MasterAddress => {
                Reply::texts([&self.config.host(self.state.master), &SERVER_PORT.to_string()])
            }
            Subcommand::Master => self.master_fields(),
            Subcommand::Masters => Reply::Array(vec![self.master_fields()]),
            Subcommand::Replicas => {
                let replicas =
                    self.config.server_ids().iter().filter(|id| *id != self.state.master);
                Reply::Array(replicas.map(|id| self.replica_fields(id)).collect())
            }
            Subcommand::Sentinels => {
                let peers = self.config.sentinel_ids().iter().filter(|id| *id != self.id);
                let peer =
                    |id| fields(&self.config.host(id), &self.config.host(id), SENTINEL_PORT, []);
                Reply::Array(peers.map(peer).collect())
            }
            Subcommand::Failover => self.force_failover(out),
        }
    }

    fn info(&self) -> Reply {
        let status = match (self.is_odown(), self.is_sdown()) {
            (true, _) => "odown",
            (false, true) => "sdown",
            (false, false) => "ok",
        };
        let host = self.config.host(self.state.master);
        let (replicas, sentinels) = (self.config.servers - 1, self.config.sentinels);
        Reply::Verbatim(format!(
            "# Sentinel\nsentinel_masters:1\nmaster0:name={MASTER_NAME},status={status},\
             address={host}:{SERVER_PORT},slaves={replicas},sentinels={sentinels}"
        ))
    }

    fn is_failing_over(&self) -> bool {
        matches!(self.failover, Failover::Electing(..) | Failover::Promoting(..))
    }

    fn master_fields(&self) -> Reply {
        let flags = [
            (self.is_sdown(), "s_down"),
            (self.is_odown(), "o_down"),
            (true, "master"),
            (self.is_failing_over(), "failover_in_progress"),
        ];
        let flags: Vec<&str> = flags.iter().filter(|(is_set, _)| *is_set).map(|it| it.1).collect();
        let config = &self.config;
        let others = [
            ("flags", flags.join(",")),
            ("down-after-milliseconds", (config.down_after.0 / 1_000).to_string()),
            ("config-epoch", self.state.config_epoch.to_string()),
            ("num-slaves", (config.servers - 1).to_string()),
            ("num-other-sentinels", (config.sentinels - 1).to_string()),
            ("quorum", config.quorum.to_string()),
            ("failover-timeout", (config.failover_timeout.0 / 1_000).to_string()),
        ];
        fields(MASTER_NAME, &config.host(self.state.master), SERVER_PORT, others)
    }

    fn replica_fields(&self, id: NodeId) -> Reply {
        let host = self.config.host(id);
        let name = format!("{host}:{SERVER_PORT}");
        let Some(replica) = self.servers.get(id) else {
            return fields(&name, &host, SERVER_PORT, [("flags", "slave,disconnected".to_owned())]);
        };
        // The first unanswered ping goes out one interval after the last reply.
        let silent_us = u64::from(replica.age.saturating_sub(1)) * self.config.ping_interval().0;
        let flags = if silent_us < self.config.down_after.0 { "slave" } else { "s_down,slave" };
        let role = if replica.info.master.is_some() { "slave" } else { "master" };
        let others = [
            ("flags", flags.to_owned()),
            ("role-reported", role.to_owned()),
            ("master-host", replica.info.master.map_or("?".to_owned(), |it| self.config.host(it))),
            ("slave-repl-offset", replica.info.offset.to_string()),
        ];
        fields(&name, &host, SERVER_PORT, others)
    }

    /// `SENTINEL FAILOVER` takes a new epoch without asking the other Sentinels.
    fn force_failover(&mut self, out: &mut impl Effects<Node>) -> Reply {
        if self.is_failing_over() {
            return Reply::Error("INPROG Failover already in progress".into());
        }
        let Some(replica) = self.best_replica() else {
            return Reply::Error("NOGOODSLAVE No suitable replica to promote".into());
        };
        let epoch = self.state.current_epoch + 1;
        self.save_vote(epoch, self.id, out);
        self.failover = Failover::Promoting(epoch, replica);
        out.set_timer(Timer::Failover, Span::exactly(self.config.failover_timeout));
        self.pending.send(replica, Message::ReplicaOf(None), out);
        Reply::OK
    }
}

/// The description of an instance, as a flat array of field names and values.
fn fields<const N: usize>(name: &str, host: &str, port: u16, others: [(&str, String); N]) -> Reply {
    let address = [("name", name.to_owned()), ("ip", host.to_owned()), ("port", port.to_string())];
    let pairs = address.into_iter().chain(others);
    Reply::Array(pairs.flat_map(|(name, value)| [Reply::text(name), Reply::text(&value)]).collect())
}
