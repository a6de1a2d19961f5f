//! Leadership (ZooKeeper's TLA+ specification, Leadership1) and epochs. The leader of each epoch is remembered for ever, so that
//! a second one is detected even after the first has gone.

use std::hash::{Hash, Hasher};
use std::rc::Rc;

use protocol::{NodeId, SortedMap};
use sim::{Event, World, touched};
use system_api::{Cluster, Node};
use verify::{Monitor, Property};
use zab::Epoch;

use super::touched_server;
use crate::system::Disk;

/// At most one leader is established in each epoch.
#[derive(Clone, Debug, Default)]
pub(super) struct OneLeader {
    leaders: Rc<SortedMap<Epoch, NodeId>>,
}

impl OneLeader {
    /// Records the leader of an epoch. Returns another, earlier leader of it, which is a violation.
    fn leads(&mut self, epoch: Epoch, node: NodeId) -> Option<NodeId> {
        if let Some(first) = self.leaders.get(epoch) {
            return Some(*first).filter(|first| *first != node);
        }
        Rc::make_mut(&mut self.leaders).insert(epoch, node);
        None
    }
}

impl Monitor<Cluster> for OneLeader {
    fn property(&self) -> Property {
        Property {
            name: "Leadership",
            words: "At most one leader is established in an epoch",
            source: "ZooKeeper's TLA+ specification, Leadership1; Zab §IV",
        }
    }

    fn observe(&mut self, world: &World<Cluster>, events: &[Event<Node>]) -> Option<String> {
        let (node, server) = touched_server(world, events)?;
        let zab = server.zab();
        let epoch = zab.established().filter(|_| zab.leads())?.epoch;
        let first = self.leads(epoch, node)?;
        let (first, second) = (world.name(first), world.name(node));
        Some(format!("{second} leads epoch {}, which {first} has already led", epoch.0))
    }

    fn remember(&self, into: &mut dyn Hasher) {
        self.leaders.hash(&mut { into });
    }

    fn copy(&self) -> Box<dyn Monitor<Cluster>> {
        Box::new(self.clone())
    }
}

/// The epochs on the disk of each server never decrease: the accepted one, and the one that it was
/// last synchronised with.
#[derive(Clone, Debug, Default)]
pub(super) struct MonotonicEpochs {
    epochs: Rc<SortedMap<NodeId, [Epoch; 2]>>,
}

impl MonotonicEpochs {
    /// Records the epochs on a disk. Returns the earlier value of an epoch that has decreased.
    fn keeps(&mut self, node: NodeId, now: [Epoch; 2]) -> Option<Epoch> {
        let before = self.epochs.get(node).copied().unwrap_or_default();
        if before != now {
            Rc::make_mut(&mut self.epochs).insert(node, now);
        }
        let falls = before.into_iter().zip(now).find(|(before, now)| now < before);
        falls.map(|(before, _)| before)
    }
}

impl Monitor<Cluster> for MonotonicEpochs {
    fn property(&self) -> Property {
        Property {
            name: "Monotonic epochs",
            words: "The epochs on a server's disk never decrease",
            source: "Zab §IV (f.p, f.a); Learner.registerWithLeader",
        }
    }

    fn observe(&mut self, world: &World<Cluster>, events: &[Event<Node>]) -> Option<String> {
        let node = touched(events)?;
        // A server without its original disk has lost its epochs.
        let host = world.host(node).filter(|host| host.lost.is_none() && !host.returned)?;
        let disk: Disk = host.disk.get();
        let before = self.keeps(node, [disk.accepted, disk.current])?;
        Some(format!("{} has forgotten epoch {}", world.name(node), before.0))
    }

    fn remember(&self, _: &mut dyn Hasher) {
        // The disks hold the same epochs, and the world already shows them.
    }

    fn copy(&self) -> Box<dyn Monitor<Cluster>> {
        Box::new(self.clone())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_epoch_that_a_disk_held_and_holds_no_more_is_seen() {
        let mut seen = MonotonicEpochs::default();
        for (node, now, forgot) in [
            (0, [1, 0], None),
            (0, [1, 1], None),
            (1, [0, 0], None),
            (0, [2, 1], None),
            (0, [1, 1], Some(2)),
            (0, [3, 0], Some(1)),
        ] {
            assert_eq!(seen.keeps(NodeId(node), now.map(Epoch)), forgot.map(Epoch), "{now:?}");
        }
    }

    #[test]
    fn a_second_leader_of_an_epoch_is_seen_even_after_the_first_has_gone() {
        let mut seen = OneLeader::default();
        for (epoch, node, violation) in
            [(1, 0, None), (1, 0, None), (2, 1, None), (4, 0, None), (2, 1, None), (2, 2, Some(1))]
        {
            assert_eq!(seen.leads(Epoch(epoch), NodeId(node)), violation.map(NodeId));
        }
    }
}
