//! The menu actions of a member. Each is an `etcdctl` command that the first running client sends.

use protocol::NodeId;
use sim::World;
use system_api::{Cluster, menu_action};
use view_model::MenuGroup;

use crate::nodes::Nodes;
use crate::system::Etcd;

pub(crate) fn member_menu(world: &World<Cluster>, member: NodeId) -> Vec<MenuGroup> {
    let mut clients = world.etcd().client_ids().iter();
    let Some(client) = clients.find(|id| world.client(*id).is_some()) else { return Vec::new() };
    let (client, name, id) = (world.name(client), world.name(member), member.0 + 1);
    let menu_item = |verb, command: String, label: String, effect: &str| {
        let help = format!("{client} runs etcdctl {command}. {effect}");
        menu_action(world, verb, format!("{client} {command}"), label, &help)
    };
    let mut actions = vec![
        menu_item(
            "put",
            format!("put via {name} --endpoints {name}"),
            format!("Put through {name}"),
            "A follower forwards the write to the leader",
        ),
        menu_item(
            "get",
            format!("get '' --prefix --consistency=s --endpoints {name}"),
            format!("Read locally on {name}"),
            "A serializable read needs no quorum, and may be stale",
        ),
    ];
    if let Some((leader, raft)) = raft_view::leader::<Etcd>(world) {
        let members = raft.configuration();
        if members.learners().contains(member) {
            let (command, label) =
                (format!("member promote {id}"), format!("Promote {name} to voter"));
            actions.push(menu_item("promote", command, label, "The learner must have caught up"));
        } else if !members.is_voter(member) {
            let command = format!("member add {name} --peer-urls=http://{name}:2380 --learner");
            let label = format!("Add {name} as learner");
            let effect = "A learner receives the log, but does not vote. All voters must have been connected for the health interval";
            actions.push(menu_item("add", command, label, effect));
        } else if leader != member {
            let (command, label) = (format!("move-leader {id}"), format!("Move leader to {name}"));
            actions.push(menu_item("transfer", command, label, "The leader sends it TimeoutNow"));
        }
        if members.members().contains(member) {
            let (command, label) = (format!("member remove {id}"), format!("Remove member {name}"));
            let effect = "etcd refuses if the quorum would be lost";
            actions.push(menu_item("remove", command, label, effect));
        }
    }
    vec![MenuGroup { title: "etcdctl".to_owned(), actions }]
}
