//! Console transcripts: each command, with output derived from the events of its node.

use std::rc::Rc;

use protocol::{NodeId, SortedMap};
use registry::{
    CallerNote, Command, Endpoint, InstanceNote, Listing, LookupState, Note, Output, Registration,
};
use scene::ConsolePanel;
use sim::{Event, World};
use system_api::{Cluster, Events};
use view_model::ConsoleOutput;

use crate::commands;
use crate::messages::{attempt_error, health};
use crate::nodes::Nodes;

/// The maximum number of commands in a transcript, and of lines in the output of a watch.
const SCROLLBACK: usize = 8;

/// The consoles of all nodes.
#[derive(Clone, Debug, Default)]
pub(crate) struct Consoles {
    /// The last commands of each node. Checkpoints share them.
    entries: SortedMap<NodeId, Rc<Vec<TranscriptEntry>>>,
    /// The output of the latest step.
    pub(crate) latest: Vec<ConsoleOutput>,
}

#[derive(Clone, Debug)]
struct TranscriptEntry {
    command: Command,
    /// The number of the request that the command started.
    request: Option<u64>,
    output: Vec<String>,
}

impl Consoles {
    /// Updates the transcripts with the events of a step.
    pub(crate) fn observe(&mut self, world: &World<Cluster>, events: &Events) {
        self.latest.clear();
        for event in events {
            if let Event::Stopped(node) = event {
                self.entries.remove(*node);
            }
        }
        for (node, note) in system_api::notes(events) {
            let Note::Command(command) = note else { continue };
            let request = system_api::outputs(events).find_map(|(_, output)| {
                if let Output::Requested(number) = *output { Some(number) } else { None }
            });
            let entries = Rc::make_mut(self.entries.entry(node));
            entries.drain(..entries.len().saturating_sub(SCROLLBACK - 1));
            entries.push(TranscriptEntry { command: command.clone(), request, output: Vec::new() });
        }
        let nodes: Vec<NodeId> = self.entries.iter().map(|(node, _)| node).collect();
        for node in nodes {
            let entries = self.entries.entry(node);
            for index in 0..entries.len() {
                if let Some(line) = entries[index].next_line(world, node, events) {
                    self.latest.push(ConsoleOutput {
                        node: world.name(node),
                        command: commands::line(world.config(), &entries[index].command),
                        output: line.clone(),
                    });
                    let output = &mut Rc::make_mut(entries)[index].output;
                    output.drain(..output.len().saturating_sub(SCROLLBACK - 1));
                    output.push(line);
                }
            }
        }
    }

    /// The transcript of a node.
    pub(crate) fn panel(&self, world: &World<Cluster>, node: NodeId) -> ConsolePanel {
        let entry = |it: &TranscriptEntry| {
            let output = (!it.output.is_empty()).then(|| it.output.join("\n"));
            (commands::line(world.config(), &it.command), output)
        };
        let entries = self.entries.get(node).into_iter().flat_map(|it| it.iter());
        let prompt = format!("{}>", world.name(node));
        let exchanges = entries.map(entry).collect();
        ConsolePanel { actor: node.0, prompt, exchanges, tables: Vec::new() }
    }
}

impl TranscriptEntry {
    /// The line that this step adds to the output. Only a watch prints more than once.
    fn next_line(&self, world: &World<Cluster>, node: NodeId, events: &Events) -> Option<String> {
        let all_notes = system_api::notes::<Note>(events);
        let mut notes = all_notes.filter(|(source, _)| *source == node).map(|(_, it)| it);
        let server = || world.instance(node).map(|instance| world.name(instance.server()));
        match self.command {
            Command::Watch if self.output.is_empty() => Some("Watching for changes".to_owned()),
            Command::Watch => notes.find_map(|note| watch_output(world, note)),
            _ if !self.output.is_empty() => None,
            Command::Start(_) | Command::Stop => {
                notes.find_map(|note| registration_output(world, note))
            }
            Command::Heartbeat => Some(format!("Sent to {}", server()?)),
            Command::Discover(service) => match world.caller(node)?.lookup()? {
                (requested, _) if *requested != service => {
                    Some("Cancelled by a later lookup".to_owned())
                }
                (_, LookupState::Pending) => None,
                (_, LookupState::Failed) => Some("Error: the registry is unavailable".to_owned()),
                (_, LookupState::Found(listing)) => Some(table(world, listing)),
            },
            Command::Request => {
                let completions = [Output::Succeeded, Output::Failed]
                    .map(|completion| (node, self.request.map(completion)));
                system_api::outputs::<Output>(events)
                    .find(|(source, it)| completions.contains(&(*source, Some((*it).clone()))))?;
                notes.find_map(|note| response_output(world, note))
            }
            Command::SetBehaviour(_) | Command::Evict(_) | Command::SelfPreservation(_) => {
                Some("OK".to_owned())
            }
        }
    }
}

fn registration_output(world: &World<Cluster>, note: &Note) -> Option<String> {
    let Note::Instance(note) = note else { return None };
    if let InstanceNote::RegistryTimeout(server) = note {
        return Some(format!("No reply from {}; it will retry", world.name(*server)));
    }
    let outputs = [
        (InstanceNote::Registered, "Registered"),
        (InstanceNote::Deregistered, "Deregistered"),
        (InstanceNote::Stopped, "Stopped"),
    ];
    outputs.iter().find(|(known, _)| known == note).map(|(_, text)| (*text).to_owned())
}

fn response_output(world: &World<Cluster>, note: &Note) -> Option<String> {
    if let Note::Caller(CallerNote::Succeeded { at, .. }) = note {
        Some(format!("{}: 200 OK", world.name(*at)))
    } else if let Note::Caller(CallerNote::Failed { at, reason, .. }) = note {
        Some(format!("{}: {}", world.name(*at), attempt_error(*reason)))
    } else {
        let is_empty = matches!(note, Note::Caller(CallerNote::NoInstance { .. }));
        is_empty.then(|| "Error: no passing instance".to_owned())
    }
}

/// `index 7: +i4 -i3`.
fn watch_output(world: &World<Cluster>, note: &Note) -> Option<String> {
    let Note::Caller(CallerNote::ListReceived { index, added, removed, .. }) = note else {
        return None;
    };
    let signed = added.iter().map(|id| ('+', id)).chain(removed.iter().map(|id| ('-', id)));
    let changes: Vec<String> =
        signed.map(|(sign, id)| format!("{sign}{}", world.name(id))).collect();
    (!changes.is_empty()).then(|| format!("index {index}: {}", changes.join(" ")))
}

/// `i1 10.0.0.1:8080 passing version=1`.
pub(crate) fn endpoint(world: &World<Cluster>, endpoint: &Endpoint) -> String {
    let Registration { instance, address, metadata, .. } = &*endpoint.registration;
    let (name, health) = (world.name(*instance), health(endpoint.health));
    format!("{name} {address} {health} {metadata}").trim_end().to_owned()
}

fn table(world: &World<Cluster>, listing: &Listing) -> String {
    let mut lines: Vec<String> = listing.endpoints.iter().map(|it| endpoint(world, it)).collect();
    if lines.is_empty() {
        lines.push("No instances".to_owned());
    }
    lines.push(format!("index {}", listing.index));
    lines.join("\n")
}
