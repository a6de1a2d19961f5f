//! Menu entries for a server that only Raft has: its election timer, and the admin commands that
//! concern it.

use kv::NodeCommand;
use lab::{MenuAction, MenuGroup};
use protocol::NodeId;
use raft::Change;
use sim::{Choice, World};

use crate::admin::bad_change;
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
        label: format!("Force a new cluster on {}", world.name(node)),
        words: script::words(world, &choice),
        help: "Recovers from the permanent loss of a majority. Entries that only other servers had are lost, even committed ones, and those servers must not rejoin (etcd, --force-new-cluster)".to_owned(),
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
        Some("A leader has no election timer (Raft §5.2)".to_owned())
    } else {
        refused.map(|refused| refused.to_string())
    };
    MenuAction {
        verb: "timeout".to_owned(),
        label: format!("Time out {name} now"),
        words: format!("timeout {name} election"),
        help: "Expires its election timeout immediately".to_owned(),
        disabled: why,
        active: false,
        steps: Vec::new(),
    }
}

/// The admin commands that the leader can get about this server.
fn orders(world: &World<Cluster>, node: NodeId) -> Vec<MenuAction> {
    let name = world.name(node);
    let leads = leader(world);
    let transfer = order(
        world,
        NodeCommand::Transfer(node),
        "transfer",
        format!("Transfer leadership to {name}"),
        "The leader brings its log up to date and sends it TimeoutNow (Raft thesis §3.10)",
        leads.and_then(|(leads, server)| match server.raft().configuration().is_voter(node) {
            _ if leads == node => Some("It is already the leader".to_owned()),
            true => None,
            false => Some("It is not a voter".to_owned()),
        }),
    );
    if !world.config().may_change() {
        return vec![transfer];
    }
    let change = |change: Change, verb, label: String, help| {
        let refused = leads.and_then(|(_, server)| {
            let (_, latest) = server.raft().membership().latest();
            latest.after(change).err().map(bad_change)
        });
        let refused = refused.map(sentence);
        order(world, NodeCommand::Change(change), verb, label, help, refused)
    };
    let learns = leads.is_some_and(|(_, server)| {
        let (_, latest) = server.raft().membership().latest();
        latest.learners().contains(node)
    });
    let (join, label, help) = if learns {
        (
            Change::Promote(node),
            format!("Promote {name} to voter"),
            "It counts toward the quorum from then on. It must have 90% of the log (etcd)",
        )
    } else {
        (
            Change::Add(node),
            format!("Add {name} as a voter"),
            "It counts toward the quorum from then on (Raft thesis §4.1)",
        )
    };
    vec![
        transfer,
        change(
            Change::AddLearner(node),
            "member-learn",
            format!("Add {name} as a learner"),
            "It receives the log but does not count toward the quorum (Raft thesis §4.2.1)",
        ),
        change(join, "member-add", label, help),
        change(
            Change::Remove(node),
            "member-remove",
            format!("Remove {name}"),
            "It no longer counts toward the quorum. The leader may remove itself (Raft thesis §4.2.2)",
        ),
    ]
}

fn order(
    world: &World<Cluster>,
    command: NodeCommand,
    verb: &str,
    label: String,
    help: &str,
    refused: Option<String>,
) -> MenuAction {
    let leads = leader(world);
    let (words, disabled) = match leads {
        Some((node, _)) => {
            let choice = Choice::Command(node, Box::new(command));
            let stands = world.check(&choice).err();
            let stands = stands.map(|why| format!("Leader {}: {why}", world.name(node)));
            (script::words(world, &choice), refused.or(stands))
        }
        None => (String::new(), Some("There is no leader".to_owned())),
    };
    let (verb, help) = (verb.to_owned(), help.to_owned());
    MenuAction { verb, label, words, help, disabled, active: false, steps: Vec::new() }
}

/// Begins the text with a capital letter.
fn sentence(words: &str) -> String {
    let (first, rest) = words.split_at(1);
    first.to_ascii_uppercase() + rest
}
