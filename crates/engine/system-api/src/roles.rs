//! Role aliases in commands, such as `leader`, and their resolution to nodes.

use protocol::{NodeId, NodeSet};
use scene::Order;
use sim::{Host, World};
use verify::{ActionError, Awaited};

use crate::{Cluster, Config, Role};

/// The aliases that all systems share. `primary` means `leader`. A system that has
/// candidates defines `candidate` itself.
const ROLES: [&str; 8] =
    ["leader", "primary", "follower", "candidate", "crashed", "minority", "majority", "halves"];

/// A system-specific alias for the node that currently has a role: `master`, `holder`.
#[derive(Clone, Copy, Debug)]
pub struct RoleAlias {
    /// The alias in scripts.
    pub name: &'static str,
    /// Finds the node. While there is none, an action waits.
    pub find: fn(&World<Cluster>) -> Option<NodeId>,
}

impl RoleAlias {
    /// Widens `follower` to the first running server that does not lead, even a candidate.
    pub const ANY_FOLLOWER: Self = Self {
        name: "follower",
        find: |world| with_role(world, |role| !matches!(role, Role::Leader | Role::Down)).next(),
    };
}

/// Replaces role aliases by node names. In a client's command, only the server after `to` can
/// be a role, because keys and values may be any text.
pub(super) fn resolve(world: &World<Cluster>, command: &str) -> Result<String, ActionError> {
    let Config { roster, system, .. } = world.config();
    let mut tokens = command.split_whitespace().peekable();
    let is_command = tokens.peek().is_some_and(|name| roster.node(name).is_some());
    let mut resolved = String::with_capacity(command.len() + 1);
    let mut add = |word: &str| {
        resolved.push_str(word);
        resolved.push(' ');
    };
    let mut previous = "";
    for word in tokens {
        if is_command && previous != "to" {
            add(word);
        } else if let Some(alias) =
            system.spec().role_aliases.iter().find(|alias| alias.name == word)
        {
            add(&roster.name((alias.find)(world).ok_or_else(|| waits_for(word, word))?));
        } else if ROLES.contains(&word) {
            resolve_common(world, word)?.into_iter().for_each(|node| add(&roster.name(node)));
        } else {
            add(word);
        }
        previous = word;
    }
    resolved.pop();
    Ok(resolved)
}

/// Whether [`resolve`] may replace a word of this command.
pub(super) fn names_role(config: &Config, command: &str) -> bool {
    let mut words = command.split_whitespace().peekable();
    if words.peek().is_some_and(|name| config.roster.node(name).is_some()) {
        return words.skip_while(|word| *word != "to").any(|word| is_role(config, word));
    }
    words.any(|word| is_role(config, word))
}

/// Whether a command can begin with this word: the name of a node, or a role.
pub(super) fn is_target(config: &Config, word: &str) -> bool {
    config.roster.node(word).is_some() || is_role(config, word)
}

/// Whether a word is a role alias.
pub(super) fn is_role(config: &Config, word: &str) -> bool {
    ROLES.contains(&word)
        || config.system.spec().role_aliases.iter().any(|alias| alias.name == word)
}

/// The error for a role that names no node yet. `missing` is what the cluster lacks for it.
fn waits_for(role: &str, missing: &str) -> ActionError {
    ActionError::not_yet(Awaited::Role(role.to_owned()), format!("waits for a {missing}"))
}

/// The nodes that one of [`ROLES`] stands for, from the status of each server.
fn resolve_common(world: &World<Cluster>, word: &str) -> Result<Vec<NodeId>, ActionError> {
    let Config { roster, system, .. } = world.config();
    let leader = || {
        let latest = leaders(world).iter().max_by_key(|node| system.status(world, *node).epoch);
        latest.ok_or_else(|| waits_for(word, "leader"))
    };
    let voters = || -> Vec<NodeId> {
        let sets = system.quorums(world).into_iter();
        sets.fold(NodeSet::default(), |all, (set, _)| all.union(set)).iter().collect()
    };
    Ok(match word {
        "follower" => {
            let first = with_role(world, |role| role == Role::Follower).next();
            vec![first.ok_or_else(|| waits_for(word, word))?]
        }
        "candidate" => return Err(ActionError::unknown_node(word)),
        "crashed" => {
            let first = roster.servers().find(|it| world.host(*it).is_some_and(Host::can_restart));
            vec![first.ok_or_else(|| waits_for(word, "server that is down"))?]
        }
        "minority" => minority(voters(), leader()?),
        "majority" => {
            let small = minority(voters(), leader()?);
            system.members(world.config()).iter().filter(|node| !small.contains(node)).collect()
        }
        "halves" => match voters() {
            voters if voters.len() < 2 => return Err(waits_for(word, "second server")),
            voters => voters[..voters.len() / 2].to_vec(),
        },
        _ => vec![leader()?],
    })
}

pub(super) fn with_role(
    world: &World<Cluster>,
    wanted: fn(Role) -> bool,
) -> impl Iterator<Item = NodeId> {
    let Config { roster, system, .. } = world.config();
    roster.servers().filter(move |node| wanted(system.status(world, *node).role))
}

/// The servers that lead now.
pub(super) fn leaders(world: &World<Cluster>) -> NodeSet {
    with_role(world, |role| role == Role::Leader).collect()
}

/// The largest group around the leader that is smaller than half of the voters.
fn minority(mut voters: Vec<NodeId>, leader: NodeId) -> Vec<NodeId> {
    voters.retain(|node| *node != leader);
    voters.truncate((voters.len() / 2).saturating_sub(1));
    voters.push(leader);
    voters.order_by(Ord::cmp);
    voters
}
