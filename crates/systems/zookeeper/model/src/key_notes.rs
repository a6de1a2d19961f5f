//! The values that only the sentences in `key_notes.txt` need.

use sim::World;
use system_api::{Cluster, Data, data};
use zookeeper::{Note, ServerNote};

use crate::observed_state::ObservedState;

/// The client of an expired session, and what has become of it.
pub(crate) fn values(world: &World<Cluster>, observed: &ObservedState, note: &Note) -> Data {
    let Note::Server(ServerNote::Expired { session }) = note else { return Data::new() };
    let Some(owner) = observed.owner(*session) else { return Data::new() };
    let state = match world.host(owner) {
        Some(host) if host.paused => "paused",
        Some(host) if host.is_up() && 1 < host.boots => "restarted",
        Some(_) | None => "silent",
    };
    data! { owner: owner, owner_is: state }
}
