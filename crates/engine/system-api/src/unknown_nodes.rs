//! Finds the actions and conditions that can never take effect, mostly because of an unknown node.

use protocol::NodeId;
use sim::World;
use verify::{ActionError, SystemUnderTest};
use view_model::WarningKind;

use super::roles;
use crate::{Cluster, Condition, Config, may_be_stored};

/// Why an action can never happen with the nodes of this run.
pub fn action_warning(world: &World<Cluster>, action: &str) -> Option<(WarningKind, String)> {
    let config = world.config();
    let is_command = config.roster.node(action.split_whitespace().next()?).is_some();
    // Parsing stops early at a role that nobody has yet, or at a missing leader to send to, so the
    // first node is substituted for both.
    let first = config.roster.name(NodeId(0));
    let words = action.split_whitespace();
    let named = words.map(|word| if roles::is_role(config, word) { first.as_str() } else { word });
    let named = named.collect::<Vec<_>>().join(" ");
    // In a move, or after a timeout, a receiver would be read as a hearer.
    let addressed = format!("{named} to {first}");
    let addressed = (!is_command && !run_format::resembles_move(&addressed)).then_some(addressed);
    for attempt in [action.to_owned(), named].into_iter().chain(addressed) {
        match Cluster::choice(world, &attempt) {
            Err(ActionError::NotYet { .. }) => {}
            Err(ActionError::UnknownNode(reason)) => {
                return Some((WarningKind::UnknownNode, reason));
            }
            Err(ActionError::Ambiguous(reason)) => {
                return Some((WarningKind::RefusedAction, reason));
            }
            Err(ActionError::Invalid(reason)) if may_be_stored(world, &attempt) => {
                return Some((WarningKind::RefusedAction, reason));
            }
            Ok(_) | Err(ActionError::Invalid(_)) => break,
        }
    }
    None
}

/// Why a condition can never hold, if it would be valid with the name of another node.
pub fn condition_warning(config: &Config, condition: &str) -> Option<String> {
    if Condition::parse(config, condition).is_ok() {
        return None;
    }
    let words: Vec<&str> = condition.split_whitespace().collect();
    let is_valid_with = |index: usize, node| {
        let name = config.roster.name(NodeId(node));
        let replaced = [&words[..index], &[name.as_str()], &words[index + 1..]].concat();
        Condition::parse(config, &replaced.join(" ")).is_ok()
    };
    let (_, name) = words.iter().enumerate().find(|(index, word)| {
        word.ends_with(|last: char| last.is_ascii_digit())
            && config.roster.node(word).is_none()
            && (0..config.roster.count()).any(|node| is_valid_with(*index, node))
    })?;
    Some(ActionError::unknown_node(name).into_reason())
}
