//! The replies to `ROLE` and `INFO replication`, with only the simulated fields.

use protocol::{NodeId, Now};

use super::{Server, Upstream};
use crate::config::SERVER_PORT;
use crate::reply::Reply;

impl Server {
    pub(super) fn role(&self) -> Reply {
        let offset = Reply::Integer(self.data.history.offset().cast_signed());
        let Some((master, link)) = self.upstream else {
            let replica = |(id, offset, _)| {
                let (host, port) = (self.config.host(id), SERVER_PORT.to_string());
                Reply::texts([&host, &port, &format!("{offset}")])
            };
            let replicas = Reply::Array(self.online_replicas().map(replica).collect());
            return Reply::Array(vec![Reply::text("master"), offset, replicas]);
        };
        let (state, offset) = match link {
            Upstream::Down => ("connect", Reply::Integer(-1)),
            Upstream::Syncing => ("sync", Reply::Integer(-1)),
            Upstream::Up => ("connected", offset),
        };
        let (host, port) =
            (Reply::text(&self.config.host(master)), Reply::Integer(SERVER_PORT.into()));
        Reply::Array(vec![Reply::text("slave"), host, port, Reply::text(state), offset])
    }

    pub(super) fn replication_info(&self, now: Now) -> Reply {
        let offset = self.data.history.offset();
        let mut lines = vec!["# Replication".to_owned()];
        match self.upstream {
            None => lines.push("role:master".to_owned()),
            Some((master, link)) => lines.extend([
                "role:slave".to_owned(),
                format!("master_host:{}", self.config.host(master)),
                format!("master_port:{SERVER_PORT}"),
                format!("master_link_status:{}", if link == Upstream::Up { "up" } else { "down" }),
                format!("slave_repl_offset:{offset}"),
            ]),
        }
        lines.push(format!("connected_slaves:{}", self.online_replicas().count()));
        lines.extend(self.online_replicas().enumerate().map(|(index, (id, offset, at_us))| {
            let (host, lag) =
                (self.config.host(id), now.monotonic.0.saturating_sub(at_us) / 1_000_000);
            format!(
                "slave{index}:ip={host},port={SERVER_PORT},state=online,offset={offset},lag={lag}"
            )
        }));
        lines.push(format!("master_repl_offset:{offset}"));
        Reply::Verbatim(lines.join("\n"))
    }

    /// Each replica that has acknowledged, with the offset and the time of its last acknowledgement.
    fn online_replicas(&self) -> impl Iterator<Item = (NodeId, u64, u64)> {
        self.replicas
            .iter()
            .filter_map(|(id, it)| it.acknowledged.map(|(offset, at)| (id, offset, at.0)))
    }
}
