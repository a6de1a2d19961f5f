//! Finds the commands that take effect, but not as their author probably meant.

use protocol::{Micros, NodeId, NodeSet};
use sim::{Choice, Event, Fault, Step, World};
use verify::SystemUnderTest;
use view_model::WarningKind;

use crate::{Cluster, Config, Node, roles};

/// For each command of a run, what is surprising about it, as a clause that follows the name of its
/// action. `start` is the world before the first step.
pub fn surprises(start: &World<Cluster>, commands: &[&str]) -> Vec<Option<(WarningKind, String)>> {
    let config = start.config();
    let read = |command: &&str| {
        let choice = Cluster::choice(start, command);
        choice.or_else(|_| Cluster::choice(start, &without_roles(config, command))).ok()
    };
    let choices: Vec<Option<Choice<Node>>> = commands.iter().map(read).collect();
    let surprise = |index: usize| {
        let choice = choices[index].as_ref()?;
        if let Choice::Command(_, command) = choice {
            let clause = config.system.spec().command_line?.changed_value(config, command)?;
            return Some((WarningKind::ChangedValue, clause));
        }
        let Fault::Partition(groups) = fault(choice)? else { return None };
        let mut clients = left_out_clients(config, groups);
        // A partition that the script ends again does no harm to a client that asks for nothing.
        if !clients.is_empty() && choices[index + 1..].iter().flatten().any(ends_partition) {
            clients.retain(|client| sends_requests(start, *client, &choices));
        }
        let (verb, pronoun) = match clients.len() {
            0 => return None,
            1 => ("reaches", "it"),
            _ => ("reach", "each"),
        };
        let clause = format!(
            "leaves out {}, which then {verb} no server. Add {pronoun} to one of the groups",
            config.roster.list(clients)
        );
        Some((WarningKind::CutOffClients, clause))
    };
    (0..choices.len()).map(surprise).collect()
}

fn fault(choice: &Choice<Node>) -> Option<&Fault> {
    if let Choice::Fault(fault) = choice { Some(fault) } else { None }
}

fn ends_partition(choice: &Choice<Node>) -> bool {
    matches!(fault(choice), Some(Fault::Partition(_) | Fault::EndPartition | Fault::HealAll))
}

/// The clients in no group, if the one more group that they form has no server. A single group is
/// meant to be cut off from all others.
fn left_out_clients(config: &Config, groups: &[NodeSet]) -> Vec<NodeId> {
    let is_named = |node| groups.iter().any(|group| group.contains(node));
    if groups.len() < 2 || !config.roster.voters().all(is_named) {
        return Vec::new();
    }
    config.roster.clients().filter(|client| !is_named(*client)).collect()
}

/// Whether a client gets a command, or goes to work by itself as it starts.
fn sends_requests(
    start: &World<Cluster>,
    client: NodeId,
    choices: &[Option<Choice<Node>>],
) -> bool {
    let is_addressed = |choice| matches!(choice, &Choice::Command(node, _) if node == client);
    let mut events = Vec::new();
    let step = Step { at: Micros(0), choice: Choice::Start(client) };
    start.clone().apply(&step, &mut events).expect("no node has started yet");
    choices.iter().flatten().any(is_addressed)
        || events.iter().any(|event| matches!(event, Event::TimerSet { .. } | Event::Sent(_)))
}

/// Nobody has a role at the start. So each stands for a voter that the command does not name, and
/// `majority` for all that remain.
fn without_roles(config: &Config, command: &str) -> String {
    let words: Vec<&str> = command.split_whitespace().collect();
    let voters = config.roster.voters().map(|node| config.roster.name(node));
    let mut unnamed = voters.filter(|name| !words.contains(&name.as_str()));
    let mut replaced: Vec<String> = words.iter().map(|word| (*word).to_owned()).collect();
    for word in &mut replaced {
        if word != "majority" && roles::is_role(config, word) {
            *word = unnamed.next().unwrap_or_default();
        }
    }
    if let Some(word) = replaced.iter_mut().find(|word| *word == "majority") {
        *word = unnamed.collect::<Vec<_>>().join(" ");
    }
    replaced.join(" ")
}
