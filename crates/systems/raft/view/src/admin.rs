//! Admin commands: membership changes and leadership transfers. A `to s1` at the end names the
//! server that gets the command; without it, the leader gets it. `force-new-cluster` goes to any
//! server.

use protocol::{NodeId, NodeSet};
use raft::{Change, ChangeError};
use sim::{Sentence, World, sentence};
use system_api::{Cluster, Config};
use verify::{ActionError, Awaited};

use crate::has_raft::{HasRaft, leader};

const USAGE: &str = "Enter a command such as member add s4, member learn s4, member promote s4, member remove s1, member joint s1,s2,s4 or transfer s2, optionally followed by “to s1”; or force-new-cluster s1";

/// An operator's command to a server.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Admin {
    /// Changes the membership (Raft §6).
    Change(Change),
    /// Transfers leadership to this server (Raft thesis §3.10).
    Transfer(NodeId),
    /// Forces the server into a new single-node cluster (etcd, `--force-new-cluster`).
    ForceNewCluster,
}

impl Admin {
    /// Parses an action: the server that gets it, and the command. None if the first word is not
    /// that of an admin command.
    pub fn parse<T: HasRaft>(
        world: &World<Cluster>,
        text: &str,
    ) -> Option<Result<(NodeId, Self), ActionError>> {
        let tokens: Vec<&str> = text.split_whitespace().collect();
        matches!(tokens[..], ["member" | "transfer" | "force-new-cluster", ..])
            .then(|| parse::<T>(world, &tokens))
    }

    /// What its server is asked to do: `add s6 as a voter`.
    pub fn task(self, world: &World<Cluster>) -> Sentence {
        let list = |nodes: NodeSet| world.config().roster.list(nodes.iter());
        match self {
            Self::Change(Change::Add(node)) => sentence!(world, "add {} as a voter", node),
            Self::Change(Change::AddLearner(node)) => sentence!(world, "add {} as a learner", node),
            Self::Change(Change::Promote(node)) => sentence!(world, "make {} a voter", node),
            Self::Change(Change::Remove(node)) => {
                sentence!(world, "remove {} from the cluster", node)
            }
            Self::Change(Change::Replace { voters, learners }) if learners.is_empty() => {
                sentence!(world, "change the voters to {}", list(voters))
            }
            Self::Change(Change::Replace { voters, learners }) => {
                let (voters, learners) = (list(voters), list(learners));
                sentence!(
                    world,
                    "change the voters to {}, and the learners to {}",
                    voters,
                    learners
                )
            }
            Self::Transfer(to) => sentence!(world, "hand its leadership to {}", to),
            Self::ForceNewCluster => "form a new cluster on its own".into(),
        }
    }

    /// Formats this command for a server; the inverse of [`Self::parse`].
    pub fn to_command(self, config: &Config, server: NodeId) -> String {
        let name = config.roster.name(server);
        match self {
            Self::Change(change) => format!("{} to {name}", change_command(config, change)),
            Self::Transfer(to) => format!("transfer {} to {name}", config.roster.name(to)),
            Self::ForceNewCluster => format!("force-new-cluster {name}"),
        }
    }
}

fn parse<T: HasRaft>(
    world: &World<Cluster>,
    tokens: &[&str],
) -> Result<(NodeId, Admin), ActionError> {
    let server = |name: &str| server_named::<T>(world.config(), name);
    let replace = |voters: &str, learners: &str| {
        let set = |list: &str| -> Result<NodeSet, ActionError> {
            list.split(',').filter(|name| !name.is_empty()).map(server).collect()
        };
        Ok::<_, ActionError>(Change::Replace { voters: set(voters)?, learners: set(learners)? })
    };
    if let ["force-new-cluster", name] = tokens {
        return Ok((server(name)?, Admin::ForceNewCluster));
    }
    let (tokens, to) = match tokens {
        [command @ .., "to", name] => (command, server(name)?),
        command => {
            // This is Raft's own leader, which need not be the node that has the role `leader`.
            let no_leader = || ActionError::not_yet(Awaited::AnyStep, "waits for a leader".into());
            (command, leader::<T>(world).ok_or_else(no_leader)?.0)
        }
    };
    let command = match tokens {
        ["member", "add", name] => Admin::Change(Change::Add(server(name)?)),
        ["member", "learn", name] => Admin::Change(Change::AddLearner(server(name)?)),
        ["member", "promote", name] => Admin::Change(Change::Promote(server(name)?)),
        ["member", "remove", name] => Admin::Change(Change::Remove(server(name)?)),
        ["member", "joint", voters] => Admin::Change(replace(voters, "")?),
        ["member", "joint", voters, learners] => Admin::Change(replace(voters, learners)?),
        ["transfer", name] => Admin::Transfer(server(name)?),
        _ => return Err(ActionError::Invalid(USAGE.to_owned())),
    };
    Ok((to, command))
}

/// The Raft server of this name.
pub fn server_named<T: HasRaft>(config: &Config, name: &str) -> Result<NodeId, ActionError> {
    let known = config.roster.node(name).filter(|node| T::servers(config).contains(*node));
    known.ok_or_else(|| ActionError::UnknownNode(format!("Unknown server “{name}”")))
}

/// A membership change in script syntax.
pub(crate) fn change_command(config: &Config, change: Change) -> String {
    let list = |set: NodeSet| {
        set.iter().map(|node| config.roster.name(node)).collect::<Vec<_>>().join(",")
    };
    match change {
        Change::Add(node) => format!("member add {}", config.roster.name(node)),
        Change::AddLearner(node) => format!("member learn {}", config.roster.name(node)),
        Change::Promote(node) => format!("member promote {}", config.roster.name(node)),
        Change::Remove(node) => format!("member remove {}", config.roster.name(node)),
        Change::Replace { voters, learners } if learners.is_empty() => {
            format!("member joint {}", list(voters))
        }
        Change::Replace { voters, learners } => {
            format!("member joint {} {}", list(voters), list(learners))
        }
    }
}

/// The reason why a change is invalid.
pub(crate) const fn change_error(error: ChangeError) -> &'static str {
    match error {
        ChangeError::Joint => "a joint configuration is still in effect",
        ChangeError::Unchanged => "the configuration would not change",
        ChangeError::NotMember => "that server is not a member",
        ChangeError::NoVoters => "no voter would remain",
    }
}
