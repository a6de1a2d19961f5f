//! Past steps of a run as plain data: the input of the sequence diagram and of causal explanations.

use std::rc::Rc;

use protocol::NodeSet;
use scene::{ActorId, Lifecycle, Tally, Tone};
use sim::{LossReason, Sentence};

use crate::{MarkKind, MessageView, Milestone, NoteText, RequestEvent, SourceLine};

/// One step: its input, the step that caused it, and its effects.
#[derive(Clone, Debug, PartialEq)]
pub struct StepRecord {
    /// Its number, counted from 1.
    pub step: u64,
    /// Its time, in microseconds.
    pub at_us: u64,
    /// The node that ran or stopped. None for a network fault or a lost message.
    pub node: Option<ActorId>,
    /// Its input.
    pub input: StepInput,
    /// The step that sent its message, set its timer, or made the last write of its fsync. None if
    /// there is none, or if it is earlier than the replayed steps.
    pub parent: Option<u64>,
    /// The messages that were sent, including those that had waited for this fsync.
    pub sends: Vec<Rc<Transmission>>,
    /// The messages that were lost.
    pub losses: Vec<(Rc<Transmission>, LossReason)>,
    /// The message that the step holds or releases.
    pub hold: Option<HoldChange>,
    /// The notes of the node, rendered with the state after this step. Silent ones are left out.
    pub notes: Vec<(NoteText, Option<MarkKind>)>,
    /// What a client reported, by the number of its request.
    pub requests: Vec<(u64, RequestEvent)>,
    /// The states that the node has reached in this step.
    pub milestones: Vec<Milestone>,
    /// The nodes to which it has lied in this step.
    pub deceived: NodeSet,
    /// The line of the run's program that failed in this step, or else that first sent a message.
    pub source: Option<SourceLine>,
    /// The quorum that the node is collecting after this step. Its count ends at the quorum.
    pub tally: Option<Tally>,
    /// The invariants that this step violated: name and evidence.
    pub violations: Vec<(&'static str, Sentence)>,
    /// The state of every node after this step. Steps share it until it changes.
    pub lanes: Rc<[LaneState]>,
    /// The blocked links after this step, as sender and receiver.
    pub cuts: Rc<[(ActorId, ActorId)]>,
}

/// A change of whether a message is held. Each has the id of the message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum HoldChange {
    /// It stops on its way.
    Held(String),
    /// It travels on, and is due at this time, in microseconds.
    Released(String, u64),
}

/// The input of a step.
#[derive(Clone, Debug, PartialEq)]
pub enum StepInput {
    /// A node starts for the first time.
    Start,
    /// A message is due. It is delivered unless it is among the losses of the step.
    Message(Rc<Transmission>),
    /// A timer expires.
    Timer {
        /// Its name.
        name: &'static str,
        /// Whether it is a timeout, as opposed to a routine tick.
        is_timeout: bool,
    },
    /// An fsync completes, which began at this time.
    Synced(u64),
    /// A node detects that its connection to this peer is broken.
    Closed(ActorId),
    /// A node receives a command.
    Command {
        /// The command as it is typed.
        command: String,
        /// The same as a sentence, if the system has words for it.
        sentence: Option<Sentence>,
    },
    /// A fault is injected or healed.
    Fault {
        /// The command: `crash s1`.
        command: String,
        /// The same as a sentence.
        sentence: Sentence,
        /// Whether it heals.
        heals: bool,
    },
}

/// A message on the wire.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Transmission {
    /// Its name in commands: `s1>s2#3`.
    pub id: String,
    /// The sender.
    pub from: ActorId,
    /// The receiver.
    pub to: ActorId,
    /// When it was sent, in microseconds.
    pub sent_us: u64,
    /// Its arrival time as scheduled when it was sent, in microseconds.
    pub due_us: u64,
    /// The step in which it was sent. None if that is earlier than the replayed steps.
    pub sent_in: Option<u64>,
    /// The step that produced it: earlier than `sent_in` if it waited for an fsync.
    pub produced_in: Option<u64>,
    /// Whether the network has made it by duplicating another.
    pub is_copy: bool,
    /// Its kind, as in commands. Empty if it was never sent, because its connection was broken.
    pub kind: &'static str,
    /// Its appearance.
    pub view: MessageView,
    /// The line of the run's program that sent it.
    pub source: Option<SourceLine>,
}

impl Transmission {
    /// Whether it is a heartbeat, or other background traffic without a label of its own.
    pub fn is_heartbeat(&self) -> bool {
        self.view.tag.is_empty()
    }
}

/// The state of a node that its lane shows.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LaneState {
    /// Whether it runs.
    pub lifecycle: Lifecycle,
    /// Its role, term, lock or lease.
    pub bar: Option<LaneBar>,
    /// The lasting state that a figure shows of a running node.
    pub state: Option<Milestone>,
    /// Whether it deviates from the protocol on purpose.
    pub is_byzantine: bool,
}

/// A bar on a lane: a state that lasts for an interval.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LaneBar {
    /// Its name: `leader, term 3`.
    pub label: String,
    /// The meaning of its colour.
    pub tone: Tone,
    /// Whether it is a privilege, such as leadership or a lock.
    pub is_strong: bool,
}

impl StepRecord {
    /// Its milestones, unless its node is Byzantine, whose own state means nothing to the others.
    pub fn trusted_milestones(&self) -> &[Milestone] {
        let is_byzantine = self.node.is_some_and(|node| self.lanes[usize::from(node)].is_byzantine);
        if is_byzantine { &[] } else { &self.milestones }
    }

    /// The phase that the node has reached in this step: `prepared`.
    pub fn phase(&self) -> Option<&String> {
        self.milestones.iter().rfind(|milestone| milestone.is_phase).map(|phase| &phase.text)
    }

    /// The message that this step delivered.
    pub fn delivered(&self) -> Option<&Rc<Transmission>> {
        let StepInput::Message(message) = &self.input else { return None };
        self.losses.iter().all(|(lost, _)| lost.id != message.id).then_some(message)
    }
}

/// The cause of a loss, as the end of a sentence: `lost in the partition`.
pub const fn loss_text(loss: LossReason) -> &'static str {
    match loss {
        LossReason::Random => "lost in the network",
        LossReason::Cut => "lost in the partition",
        LossReason::Down => "lost because the receiver was down",
        LossReason::Dropped => "dropped",
        LossReason::Overflow => "lost at a full buffer",
        LossReason::Broken => "lost with the connection",
    }
}
