//! Integrity and primary integrity (Zab §III).

use std::hash::{Hash, Hasher};
use std::rc::Rc;

use protocol::{NodeId, SortedMap};
use sim::{Event, World};
use system_api::{Cluster, Node};
use verify::{Monitor, Property};
use zab::Epoch;
use zookeeper::Transaction;

use super::history::History;
use super::{ServerLog, touched_server};
use crate::history::place;

/// Integrity: every delivered transaction was proposed by the leader of its epoch.
#[derive(Clone, Debug, Default)]
pub(super) struct Integrity {
    /// What was proposed in each epoch, in order.
    proposed: Rc<SortedMap<Epoch, ServerLog>>,
    /// The epoch that each server led after its last step.
    led: Rc<SortedMap<NodeId, Epoch>>,
    history: History,
}

impl Integrity {
    /// Records the proposals of a server that was leader when this step began. It may have stepped
    /// down in the same step, if its counter was used up between two proposals.
    fn note(&mut self, node: NodeId, leads: Option<Epoch>, log: &ServerLog) {
        let led = leads.or_else(|| self.led.get(node).copied());
        if let Some(epoch) = led {
            let known = self.proposed.get(epoch);
            let last = known.and_then(|known| known.with(known.len(), |entry| entry.zxid));
            let is_new = |entry: &zab::Entry<Transaction>| {
                entry.zxid.epoch() == epoch && last < Some(entry.zxid)
            };
            let newest = (1..=log.len()).rev().map_while(|index| log.get(index));
            let new: Vec<_> = newest.take_while(is_new).collect();
            if !new.is_empty() {
                let mut known = known.cloned().unwrap_or_default();
                new.into_iter().rev().for_each(|entry| known.push(entry));
                Rc::make_mut(&mut self.proposed).insert(epoch, known);
            }
        }
        match leads {
            Some(epoch) if self.led.get(node) != Some(&epoch) => {
                Rc::make_mut(&mut self.led).insert(node, epoch);
            }
            None if self.led.contains(node) => {
                Rc::make_mut(&mut self.led).remove(node);
            }
            Some(_) | None => {}
        }
    }
}

impl Monitor<Cluster> for Integrity {
    fn property(&self) -> Property {
        Property {
            name: "Integrity",
            words: "Every delivered transaction was proposed by the leader of its epoch",
            source: "Zab §III integrity",
        }
    }

    fn observe(&mut self, world: &World<Cluster>, events: &[Event<Node>]) -> Option<String> {
        let (node, server) = touched_server(world, events)?;
        let zab = server.zab();
        self.note(node, zab.leads().then(|| zab.current()), zab.log());
        let new = self.history.take(zab.log(), zab.delivered()).ok()?;
        let stranger = self.history.last(new).find(|(_, entry)| {
            let proposed = self.proposed.get(entry.zxid.epoch());
            let proposed = proposed.and_then(|known| known.get(place(known, entry.zxid)));
            proposed.as_ref() != Some(entry)
        });
        let (_, entry) = stranger?;
        Some(format!("{} delivered {}, which no leader proposed", world.name(node), entry.zxid))
    }

    fn remember(&self, into: &mut dyn Hasher) {
        (&self.led, &self.history).hash(&mut { into });
    }

    fn copy(&self) -> Box<dyn Monitor<Cluster>> {
        Box::new(self.clone())
    }
}

/// Primary integrity: a leader has every transaction that was delivered before it leads.
#[derive(Clone, Debug, Default)]
pub(super) struct PrimaryIntegrity(History);

impl Monitor<Cluster> for PrimaryIntegrity {
    fn property(&self) -> Property {
        Property {
            name: "Primary integrity",
            words: "An established leader has every transaction delivered in earlier epochs",
            source: "Zab §III primary integrity; ZooKeeper's TLA+ specification, LeaderLogCompleteness",
        }
    }

    fn observe(&mut self, world: &World<Cluster>, events: &[Event<Node>]) -> Option<String> {
        let (node, server) = touched_server(world, events)?;
        let zab = server.zab();
        let newest =
            self.0.log.with(self.0.log.len(), |entry| entry.zxid.epoch()).unwrap_or_default();
        // An old leader need not have the transactions of a successor that it does not know.
        if zab.leads() && newest <= zab.current() && !self.0.is_within(zab.log()) {
            let epoch = zab.current().0;
            return Some(format!(
                "{} leads epoch {epoch} without a transaction that was already delivered",
                world.name(node)
            ));
        }
        let (Ok(_) | Err(_)) = self.0.take(zab.log(), zab.delivered());
        None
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
    use zab::Zxid;

    use super::super::tests::log;
    use super::*;

    #[test]
    fn what_a_leader_proposed_before_it_gave_up_in_the_same_step_was_proposed() {
        let node = NodeId(0);
        let knows = |integrity: &Integrity, epoch, counter| {
            let zxid = Zxid::new(Epoch(epoch), counter);
            let known = integrity.proposed.get(Epoch(epoch));
            known.is_some_and(|known| known.with(place(known, zxid), |it| it.zxid) == Some(zxid))
        };
        let mut integrity = Integrity::default();
        integrity.note(node, Some(Epoch(2)), &log(&[(1, 1), (2, 1)]));
        assert!(knows(&integrity, 2, 1) && !knows(&integrity, 1, 1), "its own, and no other's");
        integrity.note(node, None, &log(&[(1, 1), (2, 1), (2, 2), (2, 3)]));
        assert!(knows(&integrity, 2, 2) && knows(&integrity, 2, 3));
        integrity.note(node, None, &log(&[(1, 1), (2, 1), (2, 2), (2, 3), (2, 4)]));
        assert!(!knows(&integrity, 2, 4), "it has not led since");
    }
}
