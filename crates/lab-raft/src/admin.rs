//! Admin commands: membership changes and leadership transfers. A `to s1` at the end names the
//! server that gets the command; without it, the leader gets it. `force-new-cluster` goes to any
//! server.

use kv::NodeCommand;
use protocol::{NodeId, NodeSet};
use raft::{BadChange, Change};
use sim::{Choice, World};
use verify::ActionError;

use crate::config::{ClusterConfig, name};
use crate::system::{Cluster, leader};

/// Parses an admin command.
pub(crate) fn choice(
    world: &World<Cluster>,
    words: &[&str],
) -> Result<Choice<kv::Node>, ActionError> {
    if let ["force-new-cluster", name] = words {
        let server = server(world, name)?;
        return Ok(Choice::Command(server, Box::new(NodeCommand::ForceNewCluster)));
    }
    let (words, to) = match words {
        [order @ .., "to", name] => (order, server(world, name)?),
        order => {
            let leads = leader(world).map(|(node, _)| node);
            (order, leads.ok_or_else(|| ActionError::Waits("waits for a leader".to_owned()))?)
        }
    };
    let command = match words {
        ["member", "add", name] => NodeCommand::Change(Change::Add(server(world, name)?)),
        ["member", "learn", name] => NodeCommand::Change(Change::AddLearner(server(world, name)?)),
        ["member", "promote", name] => NodeCommand::Change(Change::Promote(server(world, name)?)),
        ["member", "remove", name] => NodeCommand::Change(Change::Remove(server(world, name)?)),
        ["member", "joint", voters] => replace(world, voters, "")?,
        ["member", "joint", voters, learners] => replace(world, voters, learners)?,
        ["transfer", name] => NodeCommand::Transfer(server(world, name)?),
        _ => {
            let usage = "member add s4, member learn s4, member promote s4, member remove s1, member joint s1,s2,s4 or transfer s2, optionally followed by “to s1”; or force-new-cluster s1";
            return Err(ActionError::Never(format!("Enter a command such as {usage}")));
        }
    };
    Ok(Choice::Command(to, Box::new(command)))
}

fn replace(
    world: &World<Cluster>,
    voters: &str,
    learners: &str,
) -> Result<NodeCommand, ActionError> {
    let set = |list: &str| -> Result<NodeSet, ActionError> {
        let names = list.split(',').filter(|name| !name.is_empty());
        names.map(|name| server(world, name)).collect()
    };
    Ok(NodeCommand::Change(Change::Replace { voters: set(voters)?, learners: set(learners)? }))
}

/// The server of this name.
pub(crate) fn server(world: &World<Cluster>, name: &str) -> Result<NodeId, ActionError> {
    let known = world.config().roster.node(name);
    let known = known.filter(|node| node.0 < world.config().servers);
    known.ok_or_else(|| ActionError::Absent(format!("Unknown server “{name}”")))
}

/// A change in words that a script reads too.
pub(crate) fn change_words(config: &ClusterConfig, change: Change) -> String {
    let list = |set: protocol::NodeSet| {
        set.iter().map(|node| name(config, node)).collect::<Vec<_>>().join(",")
    };
    match change {
        Change::Add(node) => format!("member add {}", name(config, node)),
        Change::AddLearner(node) => format!("member learn {}", name(config, node)),
        Change::Promote(node) => format!("member promote {}", name(config, node)),
        Change::Remove(node) => format!("member remove {}", name(config, node)),
        Change::Replace { voters, learners } if learners.is_empty() => {
            format!("member joint {}", list(voters))
        }
        Change::Replace { voters, learners } => {
            format!("member joint {} {}", list(voters), list(learners))
        }
    }
}

/// The reason why a change is invalid.
pub(crate) const fn bad_change(why: BadChange) -> &'static str {
    match why {
        BadChange::Joint => "a joint configuration is still in effect",
        BadChange::Already => "the configuration would not change",
        BadChange::NoMember => "that server is not a member",
        BadChange::NoVoters => "no voter would remain",
    }
}
