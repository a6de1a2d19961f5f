//! The message that arrived in a step. The world no longer has it, so it is kept here.

use rpds::RedBlackTreeMap;
use sim::{Event, PacketId, World};
use system_api::{Cluster, Events, Unhashed};
use zookeeper::Message;

/// The messages in flight that an invariant needs. They are part of the world, so are not hashed.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct Arrivals {
    in_flight: Unhashed<RedBlackTreeMap<PacketId, Message>>,
}

impl Arrivals {
    /// Records a step. Returns the message that arrived in it, if it is relevant.
    pub(super) fn step(
        &mut self,
        world: &World<Cluster>,
        events: &Events,
        is_relevant: fn(&Message) -> bool,
    ) -> Option<(PacketId, Message)> {
        for event in events {
            if let Event::Lost { packet, .. } = event {
                self.take(*packet);
            }
        }
        let arrived = world.arrived().and_then(|id| Some((id, self.take(id)?)));
        for event in events {
            if let Event::Sent(id) = event
                && let Some(packet) =
                    world.packet(*id).filter(|packet| is_relevant(packet.message.get()))
            {
                self.in_flight.insert_mut(*id, packet.message.get::<Message>().clone());
            }
        }
        arrived
    }

    fn take(&mut self, id: PacketId) -> Option<Message> {
        let message = self.in_flight.get(&id)?.clone();
        self.in_flight.remove_mut(&id);
        Some(message)
    }
}

#[cfg(test)]
mod tests {
    use protocol::NodeId;
    use run_format::SavedRun;
    use sim::{Choice, Fault, Step};
    use verify::SystemUnderTest;

    use super::*;
    use crate::system::ZooKeeper;

    #[test]
    fn reports_only_delivered_messages() {
        let run = SavedRun::new("zookeeper");
        let config = Cluster::read(&ZooKeeper, &run).expect("the default settings are valid");
        let mut world = World::<Cluster>::new(config, run.setup());
        let mut arrivals = Arrivals::default();
        let mut apply = |choice: Choice<_>| {
            let mut events = Vec::new();
            let step = Step { at: world.now(), choice };
            world.apply(&step, &mut events).expect("the step is possible");
            arrivals.step(&world, &events, |message| matches!(message, Message::Zab(_)))
        };
        for node in (0..6).map(NodeId) {
            assert!(apply(Choice::Start(node)).is_none(), "nothing has arrived yet");
        }
        let to = |to| PacketId::new(NodeId(0), NodeId(to), 1);
        assert_eq!(apply(Choice::Deliver(to(1))).map(|(id, _)| id), Some(to(1)));
        assert!(apply(Choice::Fault(Box::new(Fault::Drop(to(2))))).is_none(), "it is lost");
        let client = PacketId::new(NodeId(3), NodeId(0), 1);
        assert!(apply(Choice::Deliver(client)).is_none(), "it is not relevant");
    }
}
