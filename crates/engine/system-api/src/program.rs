//! What a system adds if its servers run the program of the run, which is a user's code.

use protocol::NodeId;
use sim::Sentence;
use view_model::{KeyNote, SourceLine};

use crate::{Config, Events, Message, Note, Observed};

/// What only the program of a run can tell. The program also names the timers of its servers.
#[derive(Clone, Copy, Debug)]
pub struct ProgramHooks {
    /// The kinds of messages that are known before the run starts.
    pub message_kinds: fn(&Config) -> &'static [&'static str],
    /// Whether a fault may name this kind of message. The program can compute further kinds.
    pub has_message_kind: fn(&Config, &str) -> bool,
    /// The line that sent a message.
    pub message_source: fn(&Message) -> Option<SourceLine>,
    /// The line that a step with these events is about.
    pub step_source: fn(&Events) -> Option<SourceLine>,
    /// The line to show now: see [`view_model::Frame::source`].
    pub current_source: fn(&Observed) -> Option<SourceLine>,
    /// The lines that ran last: see [`view_model::Frame::running_lines`].
    pub running_lines: fn(&Observed) -> Vec<SourceLine>,
    /// A note as a key note, if the program has marked it as one.
    pub key_note: fn(&Config, NodeId, &Note) -> Option<KeyNote>,
    /// What the run's problem says has become of the run, in place of its main lane.
    pub outcome: fn(&Config, &Observed) -> Option<Sentence>,
}
