//! What each member or client is waiting for, to explain why it makes no progress.

use etcd::ContenderPhase;
use protocol::NodeId;
use sim::World;
use system_api::{Cluster, Exchange, Requirement, Wait};

use crate::nodes::Nodes;
use crate::system::Etcd;

const CALL: Exchange =
    Exchange { request: ("request", &["request"]), reply: ("reply", &["reply"]) };
const CONNECT: Exchange = Exchange {
    request: ("connection request", &["connect"]),
    reply: ("handshake", &["connected"]),
};
const WRITE: Exchange =
    Exchange { request: ("write", &["write"]), reply: ("reply", &["write-reply"]) };
const DELETION: Exchange = Exchange::unsolicited("watch event", &["watch-response"]);

pub(crate) fn wait(world: &World<Cluster>, id: NodeId) -> Option<Wait> {
    let Some(client) = world.client(id) else { return raft_view::wait::<Etcd>(world, id) };
    let call = client.calls().next().map(|(_, member)| {
        let exchange = if client.is_connected() { CALL } else { CONNECT };
        Wait::reply(world, id, member.unwrap_or(client.endpoint()), exchange)
    });
    call.or_else(|| contender_wait(world, id, client.endpoint()))
}

fn contender_wait(world: &World<Cluster>, id: NodeId, endpoint: NodeId) -> Option<Wait> {
    let phase = world.app(id)?.contender()?.phase();
    if matches!(phase, ContenderPhase::Writing { .. }) {
        return Some(Wait::reply(world, id, world.etcd().storage_id()?, WRITE));
    }
    let ContenderPhase::Waiting(key) = phase else { return None };
    let owner = world.contenders().find(|(_, it)| it.key() == Some(key));
    let owner = owner.map_or("its owner".to_owned(), |(owner, _)| world.display_name(owner));
    let requirement = Requirement {
        hint: Some(format!("The key is deleted when {owner} releases it or its lease expires.")),
        ..Requirement::any("The deletion of the key before its own", [endpoint], DELETION)
    };
    let question = format!("Why is it not the turn of {}?", world.display_name(id));
    Some(Wait::new(question, requirement).with_missing_quorum(world, id))
}
