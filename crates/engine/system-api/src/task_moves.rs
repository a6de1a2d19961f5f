//! Finds the words in the `moves` of a task that allow no command.

use protocol::NodeId;
use run_format::verbs::Verb;
use sim::World;
use sim::fault_syntax::{self, ParseFaultError};

use crate::{Cluster, paste};

/// The first words of the commands that every system has, apart from moves and faults of one word.
const COMMON_VERBS: [&str; 6] = ["start", "sync", "wake", "close", "power", "speed"];
/// The forms in which a command is tried, if no example has it.
const ARGUMENTS: [&str; 5] = ["", " x", " x 1", " x 1 2", " s1"];
/// The faults that a misspelt word is most likely to mean.
const USUAL_FAULTS: [&str; 4] = ["crash", "restart", "pause", "resume"];

/// Why this word of `moves` is wrong, if no command of the run has it as its verb.
pub fn unknown_move(world: &World<Cluster>, word: &str) -> Option<String> {
    let Verb::Command(word) = Verb::new(word) else { return None };
    let config = world.config();
    let spec = config.system.spec();
    let of_system = spec.whiteboard.moves.iter().map(|button| verb_of(button.command));
    let mut usual: Vec<&str> = Verb::OF_MOVES.iter().map(|(word, _)| *word).collect();
    usual.extend(USUAL_FAULTS.into_iter().chain(of_system));

    let is_fault = !matches!(fault_syntax::parse(&word, &|_| None), Err(ParseFaultError::Verb(_)));
    let is_command = spec.command_line.is_some_and(|line| {
        let is_accepted = |text: String| {
            let mut nodes = (0..config.roster.count()).map(NodeId);
            nodes.any(|node| line.parse(config, node, &text).is_ok())
        };
        let examples = line.examples().iter().map(|(text, _)| *text);
        let mut listed = examples.chain(line.buttons().iter().map(|button| button.command));
        listed.any(|text| verb_of(text).eq_ignore_ascii_case(&word))
            || line.action(world, &word).is_some()
            || ARGUMENTS.iter().any(|arguments| is_accepted(format!("{word}{arguments}")))
    });
    if is_fault || is_command || usual.contains(&&*word) || COMMON_VERBS.contains(&&*word) {
        return None;
    }
    match run_format::likely_match(&word, usual.into_iter()) {
        Some(meant) => {
            Some(format!("`moves` has the unknown word “{word}”, which may be meant as “{meant}”"))
        }
        // A console knows far more commands than it has examples.
        None if paste::has_console(config) => None,
        None => Some(format!("`moves` has the unknown word “{word}”")),
    }
}

/// The first word of a command that is no placeholder.
fn verb_of(command: &str) -> &str {
    command.split(' ').find(|word| !word.starts_with('{')).unwrap_or_default()
}
