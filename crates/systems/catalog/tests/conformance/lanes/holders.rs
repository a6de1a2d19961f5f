//! Reads which clients act as the holder of a lock or election, and which wait.

use std::collections::{BTreeMap, BTreeSet};

use protocol::{NodeId, NodeSet};
use serde_json::Value;
use view_model::{LaneValue, Resource, ResourceKind, Topic};

use super::cluster::{Cluster, notes, number, text};
use super::{Instant, Reader, Verdict, between, ensure, equal};

/// A client's attempt to get a resource.
#[derive(Debug)]
struct Bid {
    resource: Resource,
    is_shared: bool,
    stage: Stage,
}

#[derive(Debug, PartialEq)]
enum Stage {
    /// The trace does not say whether it waits: it may be between two sessions, or have given up.
    Unknown,
    /// It waits, and is not known to watch anything.
    Waits,
    /// It waits, and its request with this number is to set a watch on this znode.
    Asks(u64, String),
    /// It waits for the deletion of this znode or key.
    Watches(String),
    Acts,
}

#[derive(Default)]
pub(super) struct Bids {
    bids: BTreeMap<NodeId, Bid>,
    /// The command of the recipe that each ZooKeeper client is to run.
    recipes: BTreeMap<NodeId, String>,
}

impl Bids {
    fn begin(&mut self, node: NodeId, kind: ResourceKind, name: &str, stage: Stage) {
        let resource = Resource { kind, name: name.into() };
        self.bids.insert(node, Bid { resource, is_shared: false, stage });
    }

    fn advance(&mut self, node: NodeId, stage: Stage) {
        self.bids.entry(node).and_modify(|bid| bid.stage = stage);
    }

    fn stop_watching(&mut self, node: NodeId, stage: Stage) {
        if self.bids.get(&node).is_some_and(|bid| bid.stage != Stage::Acts) {
            self.advance(node, stage);
        }
    }

    /// A ZooKeeper client ends its recipe only when it can, and then begins the next one.
    fn read_command(&mut self, node: NodeId, command: &str) {
        if let [_, verb, path] = command.split(' ').collect::<Vec<_>>()[..] {
            if self.recipes.insert(node, command.to_owned()).is_some_and(|it| it == command) {
                return;
            }
            if !self.bids.contains_key(&node) {
                let kind =
                    if verb == "elect" { ResourceKind::Election } else { ResourceKind::Lock };
                self.begin(node, kind, path, Stage::Unknown);
            }
        } else {
            self.recipes.remove(&node);
        }
        self.stop_watching(node, Stage::Unknown);
    }

    fn read_zookeeper(&mut self, node: NodeId, step: &Value) {
        if step["kind"] == "command" {
            self.read_command(node, text(&step["words"]));
        }
        // A holder that releases its lock stops without a note.
        if step["clients"].as_array().is_some_and(|all| all.iter().any(|it| it["phase"] == "stops"))
        {
            self.advance(node, Stage::Unknown);
        }
        for (code, fields) in notes(step) {
            let is_wanted = self.recipes.contains_key(&node);
            match code {
                "acts" => {
                    let is_shared = text(&fields["path"]).contains("-read-");
                    self.bids.entry(node).and_modify(|bid| bid.is_shared = is_shared);
                    self.advance(node, Stage::Acts);
                }
                "released" | "lost" if !is_wanted => drop(self.bids.remove(&node)),
                "stops_acting" => self.advance(node, Stage::Unknown),
                "asked" if is_wanted => {
                    if let Some(path) = text(&fields["op"]).strip_prefix("get -w ") {
                        self.advance(node, Stage::Asks(number(&fields["cxid"]), path.to_owned()));
                    }
                }
                "heard" => {
                    if let Some(Stage::Asks(cxid, path)) =
                        self.bids.get(&node).map(|bid| &bid.stage)
                        && fields["cxid"] == *cxid
                    {
                        let is_set = fields["outcome"]["error"].is_null();
                        let stage =
                            if is_set { Stage::Watches(path.clone()) } else { Stage::Waits };
                        self.advance(node, stage);
                    }
                }
                "watched" => {
                    let deleted = Stage::Watches(text(&fields["event"]["path"]).to_owned());
                    if self.bids.get(&node).is_some_and(|bid| bid.stage == deleted) {
                        self.advance(node, Stage::Waits);
                    }
                }
                "suspended" | "lost" => self.stop_watching(node, Stage::Unknown),
                _ => {}
            }
        }
    }

    fn read_etcd(&mut self, node: NodeId, step: &Value) {
        for (code, fields) in notes(step) {
            match code {
                "contending" => {
                    let is_lock = fields["purpose"] == "lock";
                    let kind = if is_lock { ResourceKind::Lock } else { ResourceKind::Election };
                    self.begin(node, kind, text(&fields["name"]), Stage::Waits);
                }
                "waiting" => self.advance(node, Stage::Watches(text(&fields["key"]).to_owned())),
                "woken" => self.stop_watching(node, Stage::Waits),
                "acquired" => self.advance(node, Stage::Acts),
                "ended" => drop(self.bids.remove(&node)),
                _ => {}
            }
        }
    }

    fn read_redis(&mut self, node: NodeId, cluster: &Cluster) {
        match text(&cluster.state(node)["In memory"]["Worker"]) {
            "holding" | "writing" => self.begin(node, ResourceKind::Lock, "lock", Stage::Acts),
            "acquiring" | "waiting" => self.begin(node, ResourceKind::Lock, "lock", Stage::Waits),
            _ => drop(self.bids.remove(&node)),
        }
    }

    fn check_resource(&self, resource: &Resource, cluster: &Cluster, now: Instant<'_>) -> Verdict {
        let bidders = |keep: fn(&Bid) -> bool| -> NodeSet {
            let bids = self.bids.iter().filter(|(_, bid)| bid.resource == *resource && keep(bid));
            bids.map(|(node, _)| *node).collect()
        };
        let acting = bidders(|bid| bid.stage == Stage::Acts);
        let may_wait = bidders(|bid| bid.stage != Stage::Acts);
        let must_wait = may_wait.without(bidders(|bid| bid.stage == Stage::Unknown));
        let topic = Topic::Queue(resource.clone());
        let queue = now.value(&topic);
        between(&topic, queue.nodes(), must_wait, may_wait)?;
        for waiter in queue.waiters() {
            match (&self.bids[&waiter.node].stage, &waiter.watches) {
                (Stage::Watches(path), name) => {
                    let is_named = name.as_ref().is_some_and(|name| is_name_of(name, path));
                    ensure(is_named, || format!("{waiter:?} watches {path}"))?;
                }
                (Stage::Waits | Stage::Asks(..), name) => {
                    equal((waiter.node, "its watch"), name, &None)?;
                }
                (Stage::Unknown | Stage::Acts, _) => {}
            }
        }
        let expected = match acting.first() {
            None if queue.nodes().intersection(cluster.running()).is_empty() => LaneValue::Idle,
            None => LaneValue::Nobody,
            Some(node) if acting.count() == 1 => LaneValue::Holder(node),
            Some(_) if acting.without(bidders(|bid| bid.is_shared)).is_empty() => {
                LaneValue::Nodes(acting)
            }
            Some(_) => LaneValue::Conflict(acting),
        };
        now.expect(&Topic::Holder(resource.clone()), &expected)
    }
}

/// The picture shortens the name of a znode, but keeps its sequence number.
fn is_name_of(name: &str, path: &str) -> bool {
    let sequence = |text: &str| text.rsplit_once('-')?.1.parse::<u64>().ok();
    name == path || sequence(path).is_some_and(|it| sequence(name) == Some(it))
}

impl Reader for Bids {
    fn read(&mut self, step: &Value, cluster: &Cluster) {
        let Some(node) = cluster.node(&step["node"]) else { return };
        match cluster.system.as_str() {
            _ if !cluster.up.contains(node) => {
                self.bids.remove(&node);
                self.recipes.remove(&node);
            }
            "zookeeper" => self.read_zookeeper(node, step),
            "etcd" => self.read_etcd(node, step),
            "redis" => self.read_redis(node, cluster),
            _ => {}
        }
    }

    fn check(&mut self, cluster: &Cluster, now: Instant<'_>) -> Verdict {
        let mut resources: BTreeSet<&Resource> =
            self.bids.values().map(|it| &it.resource).collect();
        for lane in &now.lanes.lanes {
            if let Topic::Holder(resource) | Topic::Queue(resource) = &lane.topic {
                resources.insert(resource);
            }
        }
        resources.into_iter().try_for_each(|resource| self.check_resource(resource, cluster, now))
    }
}
