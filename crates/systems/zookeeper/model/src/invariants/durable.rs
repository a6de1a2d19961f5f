//! Committed transactions are on the disks of a quorum (Zab §IV: acknowledged from the disk). A
//! destroyed disk counts with its last content, because its server was right to acknowledge it.

use std::hash::{Hash, Hasher};

use protocol::{NodeId, NodeSet};
use sim::{Event, World};
use system_api::{Cluster, Node};
use verify::{Monitor, Property};
use zab::Zxid;

use super::history::History;
use super::touched_server;
use crate::system::{Disk, config};

/// Checks that new committed transactions are on the disks of a quorum.
#[derive(Clone, Debug, Default)]
pub(super) struct DurableOnQuorum(History);

/// The servers with this transaction on disk.
fn holders(world: &World<Cluster>, zxid: Zxid) -> NodeSet {
    let has = |node: &NodeId| {
        let host = world.host(*node);
        host.is_some_and(|host| {
            let disk: Disk = host.lost.as_ref().unwrap_or(&host.disk).get();
            let log = disk.log.history();
            let last = log.with(log.len(), |entry| entry.zxid);
            last.is_some_and(|last| zxid <= last)
        })
    };
    config(world).zab.servers().iter().filter(has).collect()
}

impl Monitor<Cluster> for DurableOnQuorum {
    fn property(&self) -> Property {
        Property {
            name: "Durable on a quorum",
            words: "Every committed transaction is on the disks of a quorum",
            source: "Zab §IV; ZOOKEEPER-3911",
        }
    }

    fn observe(&mut self, world: &World<Cluster>, events: &[Event<Node>]) -> Option<String> {
        let (node, server) = touched_server(world, events)?;
        let zab = server.zab();
        let new = self.0.take(zab.log(), zab.delivered()).ok()?;
        let (_, last) = self.0.last(new).last()?;
        let holders = holders(world, last.zxid);
        if zab.config().is_quorum(holders) {
            return None;
        }
        let count = holders.count();
        Some(format!(
            "{} delivered {} with only {count} of the required copies on disk",
            world.name(node),
            last.zxid
        ))
    }

    fn remember(&self, into: &mut dyn Hasher) {
        self.0.hash(&mut { into });
    }

    fn copy(&self) -> Box<dyn Monitor<Cluster>> {
        Box::new(self.clone())
    }
}

#[cfg(test)]
mod tests {
    use protocol::Micros;
    use run_format::SavedRun;
    use sim::{Choice, Fault, Setup, Step};

    use verify::Subject;

    use super::*;
    use crate::system::ZooKeeper;

    #[test]
    fn a_disk_that_is_lost_counts_with_what_it_held() {
        let run = SavedRun::new("zookeeper");
        let setup = Setup { network: run.network, fsync: run.fsync, seed: 1 };
        let config = Cluster::read(&ZooKeeper, &run).expect("the usual settings are valid");
        let mut world = World::<Cluster>::new(config, setup);
        while let Some(step) = world.next_due().filter(|step| step.at < Micros::from_millis(3_000))
        {
            world.apply_due(&step, &mut Vec::new());
        }
        let (_, leader) = crate::system::leader(&world).expect("they elected one");
        let last = leader.applied();
        assert!(!last.begins_epoch(), "sessions have begun");
        let all: NodeSet = [0, 1, 2].map(NodeId).into_iter().collect();
        assert_eq!(holders(&world, last), all);
        let wiped = Choice::Fault(Box::new(Fault::LoseDisk(NodeId(0))));
        let step = Step { at: world.now(), choice: wiped };
        world.apply(&step, &mut Vec::new()).expect("it has a disk");
        assert_eq!(holders(&world, last), all, "its server was right to acknowledge");
    }
}
