//! The message that arrived in a step. The world no longer has it, so this keeps those in flight.

use rpds::RedBlackTreeMap;
use sim::{Event, PacketId, World};
use system_api::{Cluster, Node};
use zookeeper::Message;

/// Messages in flight that a monitor needs. The world shows them too.
#[derive(Clone, Debug, Default)]
pub(super) struct Arrivals {
    under_way: RedBlackTreeMap<PacketId, Message>,
}

impl Arrivals {
    /// Records a step. Returns the message that arrived in it, if the monitor needs it.
    pub(super) fn step(
        &mut self,
        world: &World<Cluster>,
        events: &[Event<Node>],
        matters: fn(&Message) -> bool,
    ) -> Option<(PacketId, Message)> {
        let lost = events.iter().filter_map(|event| {
            if let Event::Lost { packet, .. } = event { Some(*packet) } else { None }
        });
        for id in lost {
            self.take(id);
        }
        let arrived = world.arrived().and_then(|id| Some((id, self.take(id)?)));
        for event in events {
            if let Event::Sent(id) = event
                && let Some(packet) =
                    world.packet(*id).filter(|packet| matters(packet.message.get()))
            {
                self.under_way.insert_mut(*id, packet.message.get::<Message>().clone());
            }
        }
        arrived
    }

    fn take(&mut self, id: PacketId) -> Option<Message> {
        let message = self.under_way.get(&id)?.clone();
        self.under_way.remove_mut(&id);
        Some(message)
    }
}

#[cfg(test)]
mod tests {
    use protocol::NodeId;
    use run_format::SavedRun;
    use sim::{Choice, Fault, Setup, Step};
    use verify::Subject;

    use crate::system::ZooKeeper;

    use super::*;

    #[test]
    fn what_arrives_is_seen_and_what_is_lost_is_not() {
        let run = SavedRun::new("zookeeper");
        let setup = Setup { network: run.network, fsync: run.fsync, seed: 1 };
        let config = Cluster::read(&ZooKeeper, &run).expect("the usual settings are valid");
        let mut world = World::<Cluster>::new(config, setup);
        let mut arrivals = Arrivals::default();
        let mut make = |choice: Choice<Node>| {
            let mut events = Vec::new();
            let step = Step { at: world.now(), choice };
            world.apply(&step, &mut events).expect("it can be done");
            arrivals.step(&world, &events, |message| matches!(message, Message::Zab(_)))
        };
        for node in (0..6).map(NodeId) {
            assert!(make(Choice::Start(node)).is_none(), "nothing has arrived yet");
        }
        let to = |to| PacketId::new(NodeId(0), NodeId(to), 1);
        assert_eq!(make(Choice::Deliver(to(1))).map(|(id, _)| id), Some(to(1)));
        assert!(make(Choice::Fault(Box::new(Fault::Drop(to(2))))).is_none(), "it is lost");
        let client = PacketId::new(NodeId(3), NodeId(0), 1);
        assert!(make(Choice::Deliver(client)).is_none(), "it does not matter");
    }
}
