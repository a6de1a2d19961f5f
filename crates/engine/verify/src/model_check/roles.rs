//! Reassigns steps to other servers: swaps their roles, or merges several servers into one.

use protocol::NodeId;

use super::ModelCheckable;
use super::state::State;
use super::steps::RecordedStep;

pub(super) fn servers<S: ModelCheckable>(state: &State<S>) -> Vec<String> {
    let config = state.world.config();
    (0..S::servers(config)).map(|node| S::name(config, NodeId(node))).collect()
}

/// Renames the nodes in a trace, for a run with other settings. Steps that are invalid there are
/// removed.
pub(super) fn renamed<S: ModelCheckable>(
    [from, to]: [&State<S>; 2],
    trace: &[RecordedStep<S>],
    name: &dyn Fn(&str) -> String,
) -> Vec<RecordedStep<S>> {
    let rename = |recorded: &RecordedStep<S>| {
        let command = S::command_for(&from.world, &recorded.choice);
        let command: String = tokens(&command).map(name).collect();
        let choice = S::choice(&to.world, &command).ok()?;
        Some(RecordedStep { at: recorded.at, choice, message: recorded.message.clone() })
    };
    trace.iter().filter_map(rename).collect()
}

/// Splits a command so that each node name is a separate token.
pub(crate) fn tokens(command: &str) -> impl Iterator<Item = &str> {
    let separators = [' ', '>', '#', ','];
    command.split_inclusive(separators).flat_map(move |part| {
        let end = part.trim_end_matches(separators).len();
        let (name, separator) = part.split_at(end);
        [name, separator]
    })
}

/// The name of the server that takes the role of this one. Other names stay as they are.
pub(super) fn mapped_name(roles: &[(&String, &String)], name: &str) -> String {
    let role = roles.iter().find(|(before, _)| *before == name);
    role.map_or(name, |(_, role)| role).to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn splits_command_at_node_names() {
        let command = "member joint s1,s2 s4 to s1";
        assert_eq!(tokens(command).collect::<String>(), command);
        assert_eq!(tokens(command).filter(|part| part.starts_with('s')).count(), 4);
        assert!(tokens("deliver s1>s2#12").any(|part| part == "s2"));
    }
}
