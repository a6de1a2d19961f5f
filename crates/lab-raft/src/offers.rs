//! Menu entries for a server that only Raft has: its election timer, and orders to the leader about
//! it.

use kv::NodeCommand;
use lab::{MenuAction, MenuGroup};
use protocol::NodeId;
use raft::Change;
use sim::{Choice, World};

use crate::orders::bad_change;
use crate::script;
use crate::system::{Cluster, leader, server};

/// The menu entries in groups; none for a client.
pub(crate) fn of_node(world: &World<Cluster>, node: NodeId) -> Vec<MenuGroup> {
    if node.0 >= world.config().servers {
        return Vec::new();
    }
    let mut cluster = orders(world, node);
    cluster.push(force_new_cluster(world, node));
    vec![
        MenuGroup { title: "Timers".to_owned(), offers: vec![time_out(world, node)] },
        MenuGroup { title: "Cluster".to_owned(), offers: cluster },
    ]
}

fn force_new_cluster(world: &World<Cluster>, node: NodeId) -> MenuAction {
    let choice = Choice::Command(node, Box::new(NodeCommand::ForceNewCluster));
    MenuAction {
        verb: "force-new-cluster".to_owned(),
        label: format!("Make {} a cluster of its own", world.name(node)),
        words: script::words(world, &choice),
        help: "For a majority that is lost for good: what only the others had is lost, committed or not, and they must not return (etcd, --force-new-cluster)".to_owned(),
        disabled: world.check(&choice).err().map(|refused| refused.to_string()),
        active: false,
        steps: Vec::new(),
    }
}

fn time_out(world: &World<Cluster>, node: NodeId) -> MenuAction {
    let name = world.name(node);
    let timer = kv::Timer::Raft(raft::Timer::Election);
    let leads = server(world, node).is_some_and(|server| server.raft().leads());
    let refused = world.check(&Choice::Expire(node, timer)).err();
    let why = if leads {
        Some("A leader has no election timer (Raft 5.2)".to_owned())
    } else {
        refused.map(|refused| refused.to_string())
    };
    MenuAction {
        verb: "timeout".to_owned(),
        label: format!("Time out {name} now"),
        words: format!("timeout {name} election"),
        help: "Its election timer expires at once, as if it had heard no leader for long"
            .to_owned(),
        disabled: why,
        active: false,
        steps: Vec::new(),
    }
}

/// The orders that the leader can get about this server.
fn orders(world: &World<Cluster>, node: NodeId) -> Vec<MenuAction> {
    let name = world.name(node);
    let leads = leader(world);
    let hand_over = order(
        world,
        NodeCommand::Transfer(node),
        "transfer",
        format!("Hand leadership over to {name}"),
        "The leader brings it up to date and tells it to ask for votes at once (thesis 3.10)",
        leads.and_then(|(leads, server)| match server.raft().configuration().is_voter(node) {
            _ if leads == node => Some("It leads already".to_owned()),
            true => None,
            false => Some("It does not vote".to_owned()),
        }),
    );
    if !world.config().may_change() {
        return vec![hand_over];
    }
    let change = |change: Change, verb, label: &str, help| {
        let refused = leads.and_then(|(_, server)| {
            let (_, latest) = server.raft().membership().latest();
            latest.after(change).err().map(bad_change)
        });
        let refused = refused.map(sentence);
        order(world, NodeCommand::Change(change), verb, format!("{label} {name}"), help, refused)
    };
    let learns = leads.is_some_and(|(_, server)| {
        let (_, latest) = server.raft().membership().latest();
        latest.learners().contains(node)
    });
    let (join, help) = if learns {
        (
            Change::Promote(node),
            "It is counted from then on. It must have nine tenths of the log (etcd)",
        )
    } else {
        (Change::Add(node), "One server more is counted from then on (thesis 4.1)")
    };
    vec![
        hand_over,
        change(
            Change::AddLearner(node),
            "member-learn",
            "Add as learner",
            "It gets the log and is not counted (thesis 4.2.1)",
        ),
        change(join, "member-add", if learns { "Promote to voter:" } else { "Add as voter" }, help),
        change(
            Change::Remove(node),
            "member-remove",
            "Remove",
            "One server less is counted; the leader may remove itself (thesis 4.2.2)",
        ),
    ]
}

fn order(
    world: &World<Cluster>,
    told: NodeCommand,
    verb: &str,
    label: String,
    help: &str,
    refused: Option<String>,
) -> MenuAction {
    let leads = leader(world);
    let (words, disabled) = match leads {
        Some((node, _)) => {
            let choice = Choice::Command(node, Box::new(told));
            let stands = world.check(&choice).err();
            let stands = stands.map(|why| format!("{}, which leads: {why}", world.name(node)));
            (script::words(world, &choice), refused.or(stands))
        }
        None => (String::new(), Some("No server leads".to_owned())),
    };
    let (verb, help) = (verb.to_owned(), help.to_owned());
    MenuAction { verb, label, words, help, disabled, active: false, steps: Vec::new() }
}

/// Begins the text with a capital letter.
fn sentence(words: &str) -> String {
    let (first, rest) = words.split_at(1);
    first.to_ascii_uppercase() + rest
}
