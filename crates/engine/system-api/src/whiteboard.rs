//! The whiteboard, on which people steer a run by *moves*.
//!
//! A move is one thing that a node does, and the nodes that hear it: `timeout s5 heard by s3 s4`. The
//! node's *announcements*, such as `RequestVote`, reach the hearers, their disks finish, and the
//! replies come back. The announcements of the next *phase* wait for a move of their own, and all
//! that nobody was to hear is *late*.
//!
//! One engine expands the moves of all systems into ordinary steps. A system only names its phases
//! and its moves, in a [`Whiteboard`].
//!
//! | module | its job |
//! | --- | --- |
//! | `syntax` | reads and writes the text of a move |
//! | `plan` | decides with which steps a move begins |
//! | `board` | plays on a copy of the world until the move comes to rest |
//! | `story` | tells what came of it |
//! | `offers` | lists the moves that can be made, and the late messages |
//! | `sketch` | plans without the words, for a search |
//!
//! Invariant: a move depends only on its text and on the run in which it is made.

mod board;
mod offers;
mod plan;
mod sketch;
mod story;
mod syntax;

use std::ops::RangeInclusive;

use protocol::Micros;
pub use protocol::{NodeId, NodeSet};
use sim::{PacketId, World};
use verify::{ActionError, Move, Run};

pub use self::offers::{LateMessage, Offer, late_messages, offers, waiting_messages};
pub use self::sketch::Sketcher;
pub use self::syntax::{Hearers, Options, move_text};
use crate::{Button, Cluster, Config, Message, Observed};

/// What `send s1 up to 2` needs to know of a log.
#[derive(Clone, Copy, Debug)]
pub struct LogParts {
    /// The number of entries that a node has.
    pub length: fn(&World<Cluster>, NodeId) -> u64,
    /// The indexes of the entries that a message would add to the log of its receiver now.
    pub added: fn(&World<Cluster>, PacketId) -> Option<RangeInclusive<u64>>,
}

/// The moves of a system. Start from [`Whiteboard::PLAIN`].
#[derive(Clone, Copy, Debug)]
pub struct Whiteboard {
    /// The settings with which **Start over** gives the protocol of its paper.
    pub settings: &'static [(&'static str, &'static str)],
    /// What a run has without them, as the end of a sentence. Empty if that changes no move.
    pub unlike_paper: &'static str,
    /// A message of no phase is a reply. Without any phases, a move ends with the first replies.
    pub phases: &'static [Phase],
    /// The moves that begin with a command. Of several with one label, a node offers the first that
    /// anyone would hear. `{client}` is a client that is free, and `wait` leaves out the node.
    pub moves: &'static [Button],
    /// The timer of `timeout s5`. Without one, it is the node's timer that is due first.
    pub election_timer: Option<&'static str>,
    /// The timer with which a leader sends its log, and the index of the phase in which it does.
    pub log_timer: Option<(&'static str, usize)>,
    /// Its log, if a leader can send a part of it.
    pub log: Option<LogParts>,
    /// The [prefix](crate::NodeGroup::prefix) of the servers that get their replies without being
    /// hearers, as clients do.
    pub listeners: Option<&'static str>,
    /// The prefix of the servers that the protocol treats alike, whatever their numbers. A search
    /// tries a move for only one of those that no move has told apart.
    pub alike: Option<&'static str>,
    /// Whether sessions or locks depend on time. Timers then expire while a move plays, all other
    /// messages go their way among the hearers, and `wait` lets time pass.
    pub is_timed: bool,
    /// A wait in which nothing has happened for this long stays quiet. Only a search relies on it.
    pub quiet_after: Option<fn(&Config) -> Micros>,
    /// The notes that tell a move, with a line for each. Tabs separate four parts:
    /// - the code of a note and conditions, as in [`crate::KeyNotes`];
    /// - `act` for what a node sets out to do, `result` for what comes of it, `outcome` for a result
    ///   that is told in place of the act, or `aside` for a refusal and what else goes into the second line.
    ///   Of several results, the one of the earliest line is told. A result ends a wait;
    /// - a sentence, which for an act or an outcome has no full stop;
    /// - optionally, its end after the names of several nodes.
    ///
    /// Without any lines, the results are the key notes.
    pub sentences: &'static str,
}

impl Whiteboard {
    /// The moves Send and Time out, which every system has.
    pub const PLAIN: Self = Self {
        settings: &[],
        unlike_paper: "",
        phases: &[],
        moves: &[],
        election_timer: None,
        log_timer: None,
        log: None,
        listeners: None,
        alike: None,
        is_timed: false,
        quiet_after: None,
        sentences: "",
    };
}

/// The announcements that belong to one move.
#[derive(Clone, Copy, Debug)]
pub struct Phase {
    /// The kinds of its messages.
    pub kinds: &'static [&'static str],
    /// Which messages of those kinds it has.
    pub has: fn(&Message) -> bool,
    /// The text of the button that sends them. `{message}` is the label of the first.
    pub label: &'static str,
    /// What a caption says that the senders do, before the `s` of the third person.
    pub verb: &'static str,
    /// The object of that verb, with the same placeholder.
    pub noun: &'static str,
    /// Whose move it is.
    pub mover: Mover,
}

/// Who offers the move of a phase.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Mover {
    /// The node that sends its messages.
    Sender,
    /// The node that gets one, such as a notification.
    Receiver,
    /// All senders together.
    All,
}

impl Phase {
    /// A phase whose sender offers it, and which is told by the label of its message.
    pub const fn new(label: &'static str, kinds: &'static [&'static str]) -> Self {
        Self { kinds, has: |_| true, label, verb: "send", noun: "{message}", mover: Mover::Sender }
    }
}

/// The state in which a move is made.
#[derive(Clone, Copy)]
pub struct Position<'a> {
    /// The world.
    pub world: &'a World<Cluster>,
    /// What the sentences need besides.
    pub observed: &'a Observed,
}

impl<'a> Position<'a> {
    /// The state of a run after its last step.
    pub const fn of(run: &'a Run<Cluster>) -> Self {
        Self { world: run.world(), observed: run.observed() }
    }
}

/// A move that can be made.
pub struct PlannedMove {
    /// Its text as links and files hold it, with node names in place of roles.
    pub text: String,
    /// Its steps.
    pub planned: Move<Cluster>,
}

/// The ways into the engine, whose code the release page has in the part `tools`.
pub(crate) struct Engine {
    pub(crate) split: fn(&World<Cluster>, &str) -> Result<Vec<String>, ActionError>,
    pub(crate) check: fn(&World<Cluster>, &str) -> Result<(), ActionError>,
    plan: fn(Position<'_>, Micros, &str) -> Result<PlannedMove, ActionError>,
}

pub(crate) fn engine() -> Result<&'static Engine, ActionError> {
    let engine = crate::in_part!(
        tools,
        fn whiteboard_engine() -> &'static Engine {
            &Engine { split: syntax::split, check: syntax::check, plan: plan::of_text }
        }
    );
    engine.ok_or_else(|| ActionError::Ambiguous("The whiteboard has not loaded".to_owned()))
}

/// Plans the move with this text, which begins at this time.
pub fn plan_move(
    position: Position<'_>,
    at: Micros,
    text: &str,
) -> Result<PlannedMove, ActionError> {
    (engine()?.plan)(position, at, text)
}
