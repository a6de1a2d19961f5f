//! The commands of stored runs that the reader refuses or misreads. Such a run must still open.
//!
//! Invariant: only the code that opens a run, or lists its warnings, calls these functions.

use run_format::normalize::{self, LINE_BREAK};
use sim::World;

use super::{Layout, Syntax, lookalikes, parse_error, read_commands, syntax};
use crate::{Cluster, script};

/// Whether a stored run may contain this invalid command, because it parses when taken literally as
/// one line, or may parse with its look-alikes as data. Then only the action is refused.
pub fn may_be_stored(world: &World<Cluster>, text: &str) -> bool {
    // No release has stored a move without reading it.
    if run_format::may_be_move(text) {
        return false;
    }
    if text.contains(lookalikes::is_lookalike) {
        return true;
    }
    let Syntax { programs, layout, .. } = syntax(world.config());
    let text = text.split([' ', LINE_BREAK]);
    let text: Vec<&str> = text.filter(|it| *it != "$" && !programs.contains(it)).collect();
    let line = normalize::command(&text.join(" "));
    let reads_input = line.split_once(' ').is_some_and(|(_, it)| layout(it) == Layout::Input);
    reads_input && line.contains("<<") || parse_error(world, &line).is_none()
}

/// A recorded command with quotes around its data, if it would otherwise be read as several commands
/// or as none. Earlier releases recorded `DEL a; b`, with the key `a;`, without quotes.
pub fn requote(world: &World<Cluster>, recorded: &str) -> Option<String> {
    let is_misread = !recorded.contains(LINE_BREAK)
        && !read_commands(world, recorded).is_ok_and(|lines| lines.len() == 1);
    let choice = is_misread.then(|| script::parse(world, recorded).ok())??;
    Some(script::command_text(world.config(), &choice))
}
