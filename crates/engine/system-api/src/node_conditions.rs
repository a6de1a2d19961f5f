//! Which conditions apply to which nodes, so that a script does not wait for ever without a warning.

use crate::Config;
use crate::script::AND;

/// The conditions that a script can state about one kind of node.
#[derive(Clone, Copy, Debug)]
pub struct NodeConditions {
    /// The [prefixes](crate::NodeGroup::prefix) of the groups that have these conditions.
    pub prefixes: &'static [&'static str],
    /// An example of each, without the node: `accepted x`. A condition must have the first word and
    /// the word count of an example. A node in an example stands for any node of its group.
    pub examples: &'static [&'static str],
}

/// Whether some kind of node has a state such as `accepted 7`.
pub(crate) fn is_known(config: &Config, state: &str) -> bool {
    let kinds = config.system.spec().node_conditions;
    kinds.iter().flat_map(|kind| kind.examples).any(|example| has_same_shape(example, state))
}

/// Why a well-formed condition cannot mean what it says in this run, as a clause that follows “but”.
pub fn condition_obstacle(config: &Config, condition: &str) -> Option<String> {
    condition.split(AND).find_map(|part| {
        wrong_node(config, part).or_else(|| config.system.condition_obstacle(config, part))
    })
}

/// The obstacle if the subject or the object of a condition is the wrong kind of node.
fn wrong_node(config: &Config, condition: &str) -> Option<String> {
    let group_of = |name: &str| config.roster.group(config.roster.node(name)?);
    let (name, state) = condition.split_once(' ')?;
    let prefix = group_of(name)?.prefix;
    let mut examples: Vec<&str> = Vec::new();
    for kind in config.system.spec().node_conditions {
        if kind.prefixes.contains(&prefix) {
            examples.extend(kind.examples);
        }
    }
    // A state without an example is one that the system parses and checks itself.
    if examples.contains(&state) || !is_known(config, state) {
        return None;
    }

    let Some(example) = examples.iter().find(|example| has_same_shape(example, state)) else {
        let reason = format!("that does not apply to {name}");
        if examples.is_empty() {
            return Some(reason);
        }
        return Some(format!("{reason} (choose from {})", examples.join(", ")));
    };

    let (_, example_object) = example.split_once(' ')?;
    let (_, object) = state.split_once(' ')?;
    let expected_group = group_of(example_object)?;
    if group_of(object) == Some(expected_group) {
        return None;
    }
    Some(format!("“{object}” must be a node of this run such as {example_object}"))
}

fn has_same_shape(example: &str, state: &str) -> bool {
    example.split(' ').next() == state.split(' ').next()
        && example.split(' ').count() == state.split(' ').count()
}
