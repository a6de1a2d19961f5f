//! Reads which clients have a session, a lease or a lock's key on the servers, and whose expired.

use std::collections::{BTreeMap, BTreeSet};

use protocol::{NodeId, NodeSet};
use serde_json::Value;
use view_model::{SessionKind, Topic};

use super::cluster::{Cluster, filter, notes, text};
use super::{Instant, Reader, Verdict, between, equal};

/// A client has a session or a lease from when it hears of it, until a server applies its end.
#[derive(Default)]
pub(super) struct Sessions {
    owners: BTreeMap<String, NodeId>,
    open: BTreeSet<String>,
    ended: BTreeSet<String>,
    /// Those that a leader has found to be overdue.
    overdue: BTreeSet<String>,
    expired: NodeSet,
    /// The owners of a Redis key when a server was last up.
    key_owners: NodeSet,
}

impl Sessions {
    fn begin(&mut self, id: &str, client: NodeId) {
        self.owners.insert(id.to_owned(), client);
        if !self.ended.contains(id) && self.open.insert(id.to_owned()) {
            self.expired.remove(client);
        }
    }

    fn end(&mut self, id: &str) {
        self.ended.insert(id.to_owned());
        if self.open.remove(id) && self.overdue.contains(id) {
            self.expired.insert(self.owners[id]);
        }
    }

    /// Redis servers need not agree, so the lane is exact only where they do.
    fn check_keys(&mut self, cluster: &Cluster, now: Instant<'_>) -> Verdict {
        let topic = Topic::Sessions(SessionKind::Key);
        let servers = cluster.group("s");
        let copies = |client| {
            let has_key = |server| {
                let token = text(&cluster.state(server)["In memory"]["Lock"]);
                token.split('-').any(|name| cluster.named(name).contains(client))
            };
            filter(servers, has_key)
        };
        let must = filter(cluster.group("c"), |client| copies(client) == servers);
        let may = filter(cluster.group("c"), |client| !copies(client).is_empty());
        let value = now.value(&topic);
        if servers.intersection(cluster.up).is_empty() && cluster.config["persistence"] != "off" {
            equal("the keys that may be on a disk", &value.nodes(), &self.key_owners)?;
        } else {
            between(&topic, value.nodes(), must, may)?;
            self.key_owners = value.nodes();
        }
        if servers.count() == 1 {
            return equal("the expired keys", &value.expired(), &self.expired);
        }
        let ever = self.overdue.iter().flat_map(|name| cluster.named(name).iter()).collect();
        between("the expired keys", value.expired(), NodeSet::default(), ever)
    }
}

impl Reader for Sessions {
    fn read(&mut self, step: &Value, cluster: &Cluster) {
        for (code, fields) in notes(step) {
            let node = |field: &str| cluster.node(&fields[field]).expect("the field names a node");
            let own = || cluster.node(&step["node"]).expect("a note has a node");
            match (cluster.system.as_str(), code) {
                ("zookeeper", "session_connected") => self.begin(text(&fields["session"]), own()),
                ("zookeeper", "expired") => {
                    self.overdue.insert(text(&fields["session"]).to_owned());
                }
                ("zookeeper", "applied") if fields["txn"]["type"] == "closeSession" => {
                    let id = text(&fields["txn"]["session"]);
                    self.end(id);
                }
                ("etcd", "session_opened") => self.begin(text(&fields["lease"]), own()),
                ("etcd", "lease_expired") => {
                    self.overdue.insert(text(&fields["lease"]).to_owned());
                }
                ("etcd", "applied") => {
                    if let Some(id) = fields["revoked"].as_str() {
                        self.end(id);
                    }
                }
                ("redis", "granted") => self.expired.remove(node("holder")),
                ("redis", "expired") => {
                    self.overdue.insert(text(&fields["holder"]).to_owned());
                    self.expired.insert(node("holder"));
                }
                _ => {}
            }
        }
    }

    fn check(&mut self, cluster: &Cluster, now: Instant<'_>) -> Verdict {
        let topic = Topic::Sessions(match cluster.system.as_str() {
            "redis" => return self.check_keys(cluster, now),
            "etcd" => SessionKind::Lease,
            _ => SessionKind::Session,
        });
        let value = now.value(&topic);
        let open: NodeSet = self.open.iter().map(|id| self.owners[id]).collect();
        equal((topic, "open, expired"), &(value.nodes(), value.expired()), &(open, self.expired))
    }
}
