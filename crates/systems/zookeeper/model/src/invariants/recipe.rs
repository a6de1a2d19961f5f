//! Elections and locks: a client that begins to act has a node of its own session, and at most one
//! client concludes from the same list of nodes that it is first.
//!
//! Two clients that act at the same time are no violation, because a client cannot know that its
//! session has ended before it is told. Violations are a client that acts with the node of another
//! session, and two clients that come to the same conclusion from reads at the same zxid.

use std::collections::BTreeMap;
use std::hash::{Hash, Hasher};
use std::rc::Rc;

use protocol::{NodeId, SortedMap};
use sim::{Event, World, touched};
use system_api::{Cluster, Node, outputs};
use verify::{Monitor, Property};
use zab::Zxid;
use zookeeper::{Answer, Client, Contender, LockKind, Output, Path, SessionState, Stage};

use crate::system::{client, servers};

/// A client and its election or lock recipe, if it runs one.
fn contender(world: &World<Cluster>, node: NodeId) -> Option<(&Client, &Contender)> {
    let client = client(world, node)?;
    Some((client, client.recipe()?.contender()?))
}

/// A client that begins to act does so with a node of its own session.
#[derive(Clone, Copy, Debug)]
pub(super) struct OwnSession;

impl Monitor<Cluster> for OwnSession {
    fn property(&self) -> Property {
        Property {
            name: "Session ownership",
            words: "A client leads or takes a lock only with a znode of its current session",
            source: "ZooKeeper Recipes, Leader Election; CURATOR-696",
        }
    }

    fn observe(&mut self, world: &World<Cluster>, events: &[Event<Node>]) -> Option<String> {
        let (node, _) =
            outputs::<Output>(events).find(|(_, output)| **output == Output::Acts(true))?;
        let (client, contender) =
            contender(world, node).filter(|(_, one)| one.stage == Stage::Acting)?;
        let own = contender.own.as_ref()?;
        let newest = servers(world).max_by_key(|(_, server)| server.applied())?.1;
        let owner = newest.tree().get(own)?.owner();
        let is_its_own = owner == client.session().map(|session| session.id);
        (!is_its_own).then(|| {
            format!("{} relies on {own}, which belongs to another session", world.name(node))
        })
    }

    fn remember(&self, _: &mut dyn Hasher) {}

    fn copy(&self) -> Box<dyn Monitor<Cluster>> {
        Box::new(*self)
    }
}

/// A client without a connection does not act, because its session may be over already.
#[derive(Clone, Copy, Debug)]
pub(super) struct StopsInDoubt;

impl Monitor<Cluster> for StopsInDoubt {
    fn property(&self) -> Property {
        Property {
            name: "Step down on disconnect",
            words: "A disconnected client does not act as leader or lock holder",
            source: "Curator, LeaderSelector, Error Handling",
        }
    }

    fn observe(&mut self, world: &World<Cluster>, events: &[Event<Node>]) -> Option<String> {
        let node = touched(events)?;
        let (client, contender) = contender(world, node)?;
        let is_in_doubt = client.state() != SessionState::Connected;
        let acts = contender.stage == Stage::Acting;
        (acts && is_in_doubt).then(|| {
            format!("{} acts as leader or lock holder while disconnected", world.name(node))
        })
    }

    fn remember(&self, _: &mut dyn Hasher) {}

    fn copy(&self) -> Box<dyn Monitor<Cluster>> {
        Box::new(*self)
    }
}

/// At most one client concludes from the same list of nodes that it leads or has the lock.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct MutualExclusion {
    /// The zxid up to which each client had seen everything when it last read the list.
    read: Rc<SortedMap<NodeId, Zxid>>,
    /// The client that concluded that it is first, by parent node and zxid of the list.
    first: Rc<BTreeMap<(Path, Zxid), NodeId>>,
}

impl MutualExclusion {
    /// Records that a client reads the list of contenders.
    fn reads(&mut self, client: NodeId, zxid: Zxid) {
        Rc::make_mut(&mut self.read).insert(client, zxid);
    }

    /// Records that a client concludes that it is first below this node. Returns another client
    /// that concluded the same from the same list, and the zxid of the list.
    fn acts(&mut self, client: NodeId, root: &Path) -> Option<(NodeId, Zxid)> {
        let zxid = *self.read.get(client)?;
        let known = *Rc::make_mut(&mut self.first).entry((root.clone(), zxid)).or_insert(client);
        (known != client).then_some((known, zxid))
    }
}

impl Monitor<Cluster> for MutualExclusion {
    fn property(&self) -> Property {
        Property {
            name: "Mutual exclusion per zxid",
            words: "The state at one zxid makes at most one client the leader or exclusive lock holder",
            source: "ZooKeeper Recipes, Leader Election and Locks",
        }
    }

    fn observe(&mut self, world: &World<Cluster>, events: &[Event<Node>]) -> Option<String> {
        for (node, output) in outputs(events) {
            let Some((client, contender)) = contender(world, node) else { continue };
            let concludes = matches!(contender.stage, Stage::Verifying | Stage::Acting);
            match output {
                // With this answer, the client has seen everything up to `client.seen()`.
                Output::Answered { outcome: Ok(Answer::Children { .. }), .. } if concludes => {
                    self.reads(node, client.seen());
                }
                // Readers share a lock.
                Output::Acts(true) if concludes && contender.lock_kind != LockKind::ReadLock => {
                    if let Some((first, zxid)) = self.acts(node, &contender.root) {
                        let [first, second] = [first, node].map(|node| world.name(node));
                        let root = &contender.root;
                        return Some(format!(
                            "{first} and {second} both found themselves first under {root} at {zxid}"
                        ));
                    }
                }
                Output::Answered { .. }
                | Output::Acts(_)
                | Output::Invoked { .. }
                | Output::Notified { .. }
                | Output::Turned(_)
                | Output::Serves(_)
                | Output::Stops
                | Output::Applied { .. } => {}
            }
        }
        None
    }

    fn remember(&self, into: &mut dyn Hasher) {
        self.hash(&mut { into });
    }

    fn copy(&self) -> Box<dyn Monitor<Cluster>> {
        Box::new(self.clone())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use protocol::Micros;
    use run_format::file;
    use sim::Setup;
    use verify::{Plan, Run, Subject};

    use crate::system::ZooKeeper;

    /// In a normal run, the monitor finds the list behind each conclusion.
    #[test]
    fn who_leads_in_an_election_concluded_it_from_a_list() {
        let scenario = crate::SCENARIOS.iter().find(|known| known.slug == "election");
        let saved = file::read(scenario.expect("it is in the list").toml).expect("it is valid");
        let config = Cluster::read(&ZooKeeper, &saved).expect("its settings are");
        let plan = Plan::<Cluster>::read(&saved, &config).expect("its script is known");
        let setup = Setup { network: saved.network, fsync: saved.fsync, seed: saved.seed };
        let mut run = Run::new(World::new(config, setup), &plan);
        let (mut monitor, mut events) = (MutualExclusion::default(), Vec::new());
        while run.step(&plan, Micros(saved.until_us), &mut events).is_some() {
            assert_eq!(monitor.observe(run.world(), &events), None);
        }
        let first: Vec<NodeId> = monitor.first.values().copied().collect();
        assert_eq!(first, [NodeId(3), NodeId(4)], "the first leader, and the one after it");
        // Another client must not conclude the same from the same lists.
        for ((root, zxid), _) in monitor.clone().first.iter() {
            monitor.reads(NodeId(7), *zxid);
            assert!(monitor.acts(NodeId(7), root).is_some());
        }
    }

    #[test]
    fn two_that_are_first_at_one_zxid_are_seen_and_two_at_different_ones_are_not() {
        let (one, other) = (NodeId(3), NodeId(4));
        let [election, lock] = ["/election", "/lock"].map(Path::new);
        let mut monitor = MutualExclusion::default();
        assert_eq!(monitor.acts(one, &election), None, "it has read nothing");
        monitor.reads(one, Zxid(5));
        assert_eq!(monitor.acts(one, &election), None);
        assert_eq!(monitor.acts(one, &election), None, "it is still the same one");
        monitor.reads(other, Zxid(6));
        assert_eq!(monitor.acts(other, &election), None, "the first may not know that it is over");
        assert_eq!(monitor.acts(other, &lock), None);
        monitor.reads(other, Zxid(5));
        assert_eq!(monitor.acts(other, &lock), None, "that is another list");
        assert_eq!(monitor.acts(other, &election), Some((one, Zxid(5))));
    }
}
