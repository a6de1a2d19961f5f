//! Re-registration: an instance whose heartbeat was rejected registers again.

use protocol::NodeSet;
use registry::{InstanceNote, Message, Note, Operation};
use sim::{Event, Sentence, World, sentence};
use system_api::{Cluster, Events};

#[derive(Clone, Default, Hash)]
pub(super) struct Reregistration {
    /// The instances that know that the registry has dropped them.
    dropped: NodeSet,
}

impl Reregistration {
    pub(super) fn check(&mut self, world: &World<Cluster>, events: &Events) -> Option<Sentence> {
        for (id, note) in system_api::notes(events) {
            if let Note::Instance(InstanceNote::NotRegistered) = note {
                self.dropped.insert(id);
            } else if let Note::Instance(InstanceNote::Registered | InstanceNote::Started(_)) = note
            {
                self.dropped.remove(id);
            }
        }
        events.iter().find_map(|event| {
            let Event::Sent(id) = event else { return None };
            let from = id.from();
            let is_violation = id.copy() == 0
                && self.dropped.contains(from)
                && is_heartbeat(world.packet(*id)?.message.get());
            is_violation.then(|| {
                sentence!(
                    world,
                    "{} knows that it is no longer registered, but only sends another heartbeat",
                    from
                )
            })
        })
    }
}

fn is_heartbeat(message: &Message) -> bool {
    if let Message::Etcd(etcd::Message::Request(_, request)) = message {
        matches!(**request, etcd::Request::LeaseKeepAlive(_))
    } else {
        matches!(message, Message::Update(Operation::Heartbeat, _))
    }
}
