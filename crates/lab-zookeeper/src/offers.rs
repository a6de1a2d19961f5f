//! ZooKeeper's own actions in the menu of a node: commands to a client, and the expiry of a timer.

use lab::kit::{Cluster, offer};
use lab::{MenuAction, MenuGroup};
use protocol::NodeId;
use sim::World;

use crate::system::{client, config};

/// Commands to a client that can be chosen without typing: the command, its label and its help.
const TOLD: &[(&str, &str, &str)] = &[
    (
        "elect /election",
        "Run for leader",
        "It joins the election below /election; each watches the one before it",
    ),
    (
        "herd /election",
        "Run for leader, with the herd",
        "The same, but everyone watches the lowest",
    ),
    ("lock /lock", "Take the lock", "It takes or waits for the lock at /lock"),
    ("release", "Give back", "It gives back what its recipe has"),
    (
        "create -s -e /n-",
        "Create a sequential, ephemeral node",
        "It gets the next number below the root, and goes with its session",
    ),
    (
        "ls -w /",
        "List and watch",
        "It lists the children of the root, and is told when one is created or deleted next",
    ),
    ("close", "Close the session", "Its ephemeral nodes go at once"),
    (
        "renew",
        "Give up the session",
        "It begins another, and the old one goes on until its timeout",
    ),
];

/// The timers of servers that can be made to expire, and the labels for that.
const TIMERS: &[(&str, &str)] = &[
    ("finalize", "End the wait for better votes of"),
    ("init", "Let the limit of a new leader run out at"),
    ("tick", "End the tick of"),
    ("leader-silence", "Let the silence be too long for"),
];

/// The actions for a node, in groups.
pub(crate) fn of_node(world: &World<Cluster>, node: NodeId) -> Vec<MenuGroup> {
    let name = world.name(node);
    let (title, offers): (&str, Vec<MenuAction>) = if config(world).zab.servers().contains(node) {
        let expire = |(timer, label): &(&str, &str)| {
            let words = format!("timeout {name} {timer}");
            let label = format!("{label} {name}");
            offer(world, "timeout", words, label, "The timer expires at once")
        };
        let running = TIMERS.iter().map(expire).filter(|offer| offer.disabled.is_none());
        ("Timers", running.collect())
    } else {
        let is_down = client(world, node).is_none();
        let tell = |(words, label, help): &(&str, &str, &str)| {
            let told = offer(world, "tell", format!("{name} {words}"), (*label).to_owned(), help);
            let why = is_down.then(|| "It is down".to_owned());
            MenuAction { disabled: why.or(told.disabled), ..told }
        };
        ("Client", TOLD.iter().map(tell).collect())
    };
    let group = MenuGroup { title: title.to_owned(), offers };
    (!group.offers.is_empty()).then_some(group).into_iter().collect()
}
