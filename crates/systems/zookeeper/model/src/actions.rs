//! The ZooKeeper actions in a node's menu: commands for a client, and timers to expire for a
//! server.

use protocol::NodeId;
use sim::World;
use system_api::{Cluster, menu_action};
use view_model::{MenuAction, MenuGroup};

use crate::system::{client, config};

/// The predefined client commands: the command, its label and its help.
const COMMANDS: &[(&str, &str, &str)] = &[
    (
        "elect /election",
        "Join election",
        "Joins the leader election at /election and watches its predecessor",
    ),
    (
        "herd /election",
        "Join election (herd)",
        "Joins the election and watches the lowest znode, which causes a herd effect",
    ),
    ("lock /lock", "Acquire lock", "Acquires the lock at /lock, or queues for it"),
    ("release", "Release", "Releases its lock or leaves its election"),
    (
        "create -s -e /n-",
        "Create sequential ephemeral znode",
        "The znode gets the next sequence number and is deleted with the session",
    ),
    (
        "ls -w /",
        "List and watch",
        "Lists the children of / and watches for the next create or delete",
    ),
    ("close", "Close session", "Deletes its ephemeral znodes immediately"),
    ("renew", "Abandon session", "Opens a new session and leaves the old one to expire"),
];

/// The server timers that the user can expire, with their labels.
const TIMERS: &[(&str, &str)] = &[
    ("finalize", "Expire finalize wait on"),
    ("init", "Expire initLimit on"),
    ("tick", "Expire tick timer on"),
    ("leader-silence", "Expire leader timeout on"),
];

/// The actions for a node, in groups.
pub(crate) fn menu(world: &World<Cluster>, node: NodeId) -> Vec<MenuGroup> {
    let name = world.name(node);
    let (title, actions): (&str, Vec<MenuAction>) = if config(world).zab.servers().contains(node) {
        let expire = |(timer, label): &(&str, &str)| {
            let command = format!("timeout {name} {timer}");
            let label = format!("{label} {}", world.display_name(node));
            menu_action(world, "timeout", command, label, "Fires the timer now")
        };
        let running = TIMERS.iter().map(expire).filter(|action| action.disabled.is_none());
        ("Timers", running.collect())
    } else {
        let is_down = client(world, node).is_none();
        let command_action = |(command, label, help): &(&str, &str, &str)| {
            let action =
                menu_action(world, "tell", format!("{name} {command}"), (*label).to_owned(), help);
            let reason = is_down.then(|| format!("{name} is down"));
            MenuAction { disabled: reason.or(action.disabled), ..action }
        };
        ("Client", COMMANDS.iter().map(command_action).collect())
    };
    let group = MenuGroup { title: title.to_owned(), actions };
    (!group.actions.is_empty()).then_some(group).into_iter().collect()
}
