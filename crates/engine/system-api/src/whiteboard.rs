//! The whiteboard, on which people steer a run by *moves*.
//!
//! A move is one thing that a node does, and the nodes that hear it: `timeout s5 heard by s3 s4`. The
//! node's *announcements*, such as `RequestVote`, reach the hearers, their disks finish, and the
//! replies come back. The announcements of the next *phase* wait for a move of their own, and all
//! that nobody was to hear is *late*.
//!
//! One engine expands the moves of all systems into ordinary steps. A system only declares its
//! phases and its moves, in a [`WhiteboardSpec`]. The engine is in this crate because a script's
//! moves are planned by [`Cluster`] itself.
//!
//! | module | its job |
//! | --- | --- |
//! | `syntax` | reads and writes the text of a [`Move`] |
//! | `plan` | decides with which steps a move begins |
//! | `board` | plays on a copy of the world until the move comes to rest |
//! | `untimed`, `timed` | the two schedulers, which say what else belongs to a move |
//! | `caption` | tells what came of it |
//! | `offers` | lists the moves that can be made, and the late messages |
//!
//! Invariant: the steps of a move depend only on the move and on the run in which it is made, and
//! never on a caption.

mod board;
mod caption;
mod offers;
mod plan;
mod syntax;
mod timed;
mod untimed;

use std::ops::RangeInclusive;

use protocol::Micros;
pub use protocol::{NodeId, NodeSet};
use sim::{PacketId, World};
pub use verify::Audience;
use verify::{ActionError, PlannedMove, Run};

pub use self::board::{Detail, phase_of};
pub use self::offers::{LateMessage, Offer, late_messages, offers, waiting_messages};
pub use self::plan::{plan_move, steps_of_move};
pub use self::syntax::{Act, Hearers, Instance, Move, Options, move_text};
use crate::{Button, Cluster, Config, Message, NodeConditions, Note, Observed};

/// What `send s1 up to 2` needs to know of a log.
#[derive(Clone, Copy, Debug)]
pub struct LogParts {
    /// The number of entries that a node has.
    pub length: fn(&World<Cluster>, NodeId) -> u64,
    /// The indexes of the entries that a message would add to the log of its receiver now.
    pub added: fn(&World<Cluster>, PacketId) -> Option<RangeInclusive<u64>>,
}

/// The moves of a system. Start from [`WhiteboardSpec::PLAIN`].
#[derive(Clone, Copy, Debug)]
pub struct WhiteboardSpec {
    /// The settings with which **Start over** gives the protocol of its paper.
    pub settings: &'static [(&'static str, &'static str)],
    /// How the defaults differ from the paper, to follow “This run has”. Empty if no move differs.
    pub unlike_paper: &'static str,
    /// A message of no phase is a reply. Without any phases, a move ends with the first replies.
    pub phases: &'static [Phase],
    /// The moves that begin with a command. Of several with one label, a node offers the first that
    /// anyone would hear. `{client}` is a client that is free.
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
    /// Whether a note reports that its node has begun an election, or has taken a request into its
    /// log. Only such a move is retried, or catches up the followers that lag behind.
    pub is_attempt: fn(&Note) -> bool,
    /// How time passes, if sessions or locks depend on it.
    pub timing: Option<Timing>,
    /// The conditions that **Set a goal…** offers for each node. `{value}` is the value of a request.
    pub goals: &'static [NodeConditions],
    /// The captions of moves, with a line for each note. Tabs separate four parts:
    /// - the code of a note and conditions, as in [`crate::KeyNotes`];
    /// - its part in the caption:
    ///   - `act` for what a node sets out to do;
    ///   - `result` for what comes of it. Of several, that of the earliest line is told;
    ///   - `outcome` for a result that is told in place of the act;
    ///   - `refusal:WORDS` for a hearer that refuses, with the words that the picture shows;
    ///   - `agreement` for one that agrees. It cancels an earlier refusal by the same node, and is
    ///     told only if another has refused;
    ///   - `aside` for what else goes into the second line;
    /// - a sentence, which for an act or an outcome has no full stop;
    /// - optionally, its end after the names of several nodes.
    ///
    /// Without any lines, the results are the key notes.
    pub sentences: &'static str,
    /// Without such lines, the codes of the notes that are refusals, with the words for the picture.
    pub refusals: &'static [(&'static str, &'static str)],
}

impl WhiteboardSpec {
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
        is_attempt: |_| false,
        timing: None,
        goals: &[],
        sentences: "",
        refusals: &[],
    };

    /// Whether timers expire while a move plays.
    pub const fn is_timed(&self) -> bool {
        self.timing.is_some()
    }
}

/// What a system declares if time passes during its moves. Timers then expire, all messages of no
/// phase go their way among the hearers, and `wait` is a move.
#[derive(Clone, Copy, Debug)]
pub struct Timing {
    /// The notes that end a wait, by their codes and conditions as in [`crate::KeyNotes`]. The first
    /// pattern that matches decides, and one that begins with `!` lets the wait go on.
    ///
    /// Stored runs depend on this list, so a change needs their new digests pinned.
    pub ends_wait: &'static [&'static [&'static str]],
    /// The code of the note for an expired session, whose client is its `owner`.
    pub expiry: Option<&'static str>,
    /// Without a lasting fault, a wait in which nothing has happened for this long stays quiet.
    pub quiet_after: Option<fn(&Config) -> Micros>,
}

impl Timing {
    /// A system without sessions of clients, in which these notes end a wait.
    pub const fn new(ends_wait: &'static [&'static [&'static str]]) -> Self {
        Self { ends_wait, expiry: None, quiet_after: None }
    }
}

/// The announcements that belong to one move.
#[derive(Clone, Copy, Debug)]
pub struct Phase {
    /// The kinds of its messages.
    pub kinds: &'static [&'static str],
    /// Which messages of those kinds it has.
    pub has: fn(&Message) -> bool,
    /// The view of a message. A caption names only the senders of the latest.
    pub view: fn(&Message) -> u64,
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
        Self {
            kinds,
            has: |_| true,
            view: |_| 0,
            label,
            verb: "send",
            noun: "{message}",
            mover: Mover::Sender,
        }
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

/// The ways into the engine, whose code the release page has in the part `tools`.
pub(crate) struct Engine {
    pub(crate) split: fn(&World<Cluster>, &str) -> Result<Vec<String>, ActionError>,
    pub(crate) check: fn(&World<Cluster>, &str) -> Result<(), ActionError>,
    pub(crate) parse: fn(&World<Cluster>, &str) -> Result<Move, ActionError>,
    pub(crate) plan: fn(Position<'_>, Micros, &Move) -> Result<PlannedMove<Cluster>, ActionError>,
    text: fn(&Move, &Config) -> String,
}

pub(crate) fn engine() -> Result<&'static Engine, ActionError> {
    let engine = crate::in_part!(
        tools,
        fn whiteboard_engine() -> &'static Engine {
            &Engine {
                split: syntax::split,
                check: syntax::check,
                parse: Move::parse,
                plan: plan_move,
                text: Move::text,
            }
        }
    );
    engine.ok_or_else(|| ActionError::Ambiguous("The whiteboard has not loaded".to_owned()))
}

/// Parses a move and plans it, for a caller that is not in the part `tools` itself.
pub fn plan_text(
    position: Position<'_>,
    at: Micros,
    text: &str,
) -> Result<PlannedMove<Cluster>, ActionError> {
    let engine = engine()?;
    (engine.plan)(position, at, &(engine.parse)(position.world, text)?)
}

/// [`Move::text`], for the same callers.
pub fn stored_text(config: &Config, made: &Move) -> String {
    (engine().expect("only the engine makes a move").text)(made, config)
}
