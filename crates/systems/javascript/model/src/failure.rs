//! Failures of the user's code: their invariant, and their place in the source.

use javascript::{Failure, FailureKind, Location, ServerNote, printable, server_name};
use protocol::{Micros, NodeId};
use run_format::SavedRun;
use sim::sentence;
use system_api::{Cluster, Events, Invariant};
use verify::Run;
use view_model::{SourceKind, SourceLine};

use crate::nodes::server_notes;
use crate::{ENTRY, VALID_PROBLEM};

/// The name of the invariant that a failure of the code violates.
pub const NO_ERRORS: &str = "No Errors";

pub(crate) fn invariant() -> Invariant {
    let statement = "The code throws no exception and reaches no limit";
    system_api::invariant(NO_ERRORS, statement, "Synod's interface for nodes").stateless(
        |world, events| {
            server_notes(events).find_map(|(node, note)| {
                let ServerNote::Failed(failure) = note else { return None };
                let (at, cause) = (at(failure), cause(failure));
                Some(sentence!(world, "{} stopped{at}: {cause}", node))
            })
        },
    )
}

/// Whether the failure of a run, in a step with these events, says nothing about its code: a server
/// needs something that Synod lacks, or the problem has an error.
pub fn has_no_verdict(run: &Run<Cluster>, events: &Events) -> bool {
    let is_unsupported = |(_, note): (NodeId, &ServerNote)| matches!(note, ServerNote::Failed(it) if it.kind == FailureKind::Unsupported);
    server_notes(events).any(is_unsupported)
        || run.violations().first().is_some_and(|it| it.invariant.name == VALID_PROBLEM)
}

/// Whether the first violation of a run up to this time is such a failure.
pub fn ends_without_verdict(saved: &SavedRun, until_us: u64) -> bool {
    let Ok((mut run, script)) = Run::<Cluster>::open(ENTRY.system, saved) else { return false };
    let mut events = Vec::new();
    while run.violations().is_empty() {
        events.clear();
        if run.step(&script, Micros(until_us), &mut events).is_none() {
            return false;
        }
    }
    has_no_verdict(&run, &events)
}

/// Why the code has failed, without a full stop.
pub(crate) fn cause(failure: &Failure) -> String {
    printable(failure.message.trim_end_matches('.'), 300)
}

/// Where it has failed, as a part of a sentence: ` at node.js:12`. Empty if that is unknown.
pub(crate) fn at(failure: &Failure) -> String {
    failure.location.as_ref().map_or_else(String::new, |it| format!(" at {}", place(it)))
}

/// A line in a text: `node.js:12`.
pub(crate) fn place(location: &Location) -> String {
    format!("{}:{}", printable(&location.file, 80), location.line)
}

pub(crate) fn source(node: NodeId, failure: &Failure) -> Option<SourceLine> {
    let Location { file, line } = failure.location.clone()?;
    let label = format!("stops {}: {}", server_name(node), cause(failure));
    let is_syntax = failure.kind == FailureKind::Syntax;
    let kind = if is_syntax { SourceKind::Syntax } else { SourceKind::Failed };
    Some(SourceLine { file, line, kind, label })
}
