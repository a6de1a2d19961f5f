//! What was done on the whiteboard: the moves, and the commands between them, such as a crash.

use protocol::NodeSet;
use sim::{Choice, Sentence, Step, World};
use system_api::whiteboard::{Act, Hearers, Move};
use system_api::{Cluster, Node, ParsedCommand, command_text};
use verify::{Audience, Run};
use view_model::Narration;

use crate::input::command::Command;
use crate::observe::replay::Moment;
use crate::wording::interventions;

/// One move or command.
pub(crate) struct MadeMove {
    /// The number of its first step, and its time.
    pub(crate) first: Moment,
    /// The same for its last step.
    pub(crate) last: Moment,
    /// Its text, with nodes in place of its roles.
    pub(crate) command: String,
    /// The nodes that this text names.
    pub(crate) named: NamedNodes,
    pub(crate) audience: Audience,
    /// Who does what, without a full stop.
    pub(crate) action: Sentence,
    /// Its caption while it plays.
    pub(crate) act: Sentence,
    /// Its caption afterwards.
    pub(crate) narration: Narration,
    /// The step whose rule explains it.
    pub(crate) key_step: Option<u64>,
    pub(crate) kind: MoveKind,
    /// Its index among the interventions, if the user has made it and not the script.
    pub(crate) intervention: Option<usize>,
}

/// The nodes that a command treats in a way of their own.
#[derive(Clone, Copy, Default)]
pub(crate) struct NamedNodes {
    /// Each of these has a part that no other has.
    pub(crate) actors: NodeSet,
    pub(crate) hearers: NodeSet,
}

impl NamedNodes {
    pub(crate) fn of_move(world: &World<Cluster>, made: &Move) -> Self {
        let actors = match &made.act {
            Act::Command { text, .. } => Self::of_text(world, text).actors,
            Act::Timeout(node) | Act::WaitForExpiry(node) => [*node].into_iter().collect(),
            Act::Send { sender, .. } => sender.iter().copied().collect(),
            Act::Late { id, .. } => [id.from(), id.to()].into_iter().collect(),
            Act::Wait => NodeSet::default(),
        };
        let hearers =
            if let Hearers::Only(nodes) = made.hearers { nodes } else { NodeSet::default() };
        Self { actors, hearers }
    }

    /// For a command without roles, or a condition.
    pub(crate) fn of_text(world: &World<Cluster>, text: &str) -> Self {
        let words = text.split(|sign: char| !sign.is_alphanumeric());
        let actors = words.filter_map(|word| world.config().roster.node(word)).collect();
        Self { actors, hearers: NodeSet::default() }
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum MoveKind {
    /// The run comes to the whiteboard.
    Opening,
    /// It has a command for a client.
    Request,
    Other,
}

/// The moves up to the tip of a run.
#[derive(Default)]
pub(crate) struct MoveLog(pub(crate) Vec<MadeMove>);

impl MoveLog {
    /// Records the step that a run on the whiteboard has just made, if it begins something.
    /// `earlier` interventions were done before that step.
    pub(super) fn record(&mut self, run: &Run<Cluster>, step: &Step<Node>, earlier: usize) {
        let intervention = run.is_intervention(earlier).then(|| run.interventions_done() - 1);
        let first = Moment { step: run.world().steps(), at: step.at };
        match run.last_move() {
            Some((planned, 1)) => {
                let caption = planned.caption.clone();
                let Command { parsed, text } = Command::of_move(run.world(), planned);
                let ParsedCommand::Move(made) = parsed else { return };
                let has_request = has_request(run.world(), &planned.steps);
                self.0.push(MadeMove {
                    first,
                    last: Moment {
                        step: first.step - 1 + planned.steps.len() as u64,
                        at: planned.span().1,
                    },
                    command: text,
                    named: NamedNodes::of_move(run.world(), &made),
                    audience: planned.audience.clone(),
                    action: caption.action,
                    act: caption.act,
                    narration: Narration {
                        detail: caption.detail,
                        ..Narration::new(caption.summary, "")
                    },
                    key_step: caption.key_step,
                    kind: if has_request { MoveKind::Request } else { MoveKind::Other },
                    intervention,
                });
            }
            Some(_) => {}
            None => {
                let narration = interventions::narration(run, &[&step.choice]);
                let is_opening =
                    matches!(&step.choice, Choice::Fault(fault) if fault.is_change_of_mode());
                let command = command_text(run.world().config(), &step.choice);
                let named = NamedNodes::of_text(run.world(), &command);
                self.0.push(MadeMove {
                    first,
                    last: first,
                    command,
                    named,
                    audience: Audience { actors: named.actors, ..Audience::default() },
                    action: narration.headline.trim_end_matches('.').into(),
                    act: narration.headline.clone(),
                    narration,
                    key_step: None,
                    kind: if is_opening { MoveKind::Opening } else { MoveKind::Other },
                    intervention,
                });
            }
        }
    }

    /// The last one that has begun after this many steps.
    pub(crate) fn at(&self, steps: u64) -> Option<&MadeMove> {
        self.0.iter().rfind(|made| made.first.step <= steps)
    }

    pub(super) fn truncate(&mut self, steps: u64) {
        self.0.retain(|made| made.first.step <= steps);
    }
}

/// Whether one of these steps is a command for a client.
pub(crate) fn has_request(world: &World<Cluster>, steps: &[Step<Node>]) -> bool {
    let roster = &world.config().roster;
    steps
        .iter()
        .any(|step| matches!(step.choice, Choice::Command(node, _) if roster.is_client(node)))
}

impl MadeMove {
    /// Its caption after this many steps of the run.
    pub(crate) fn caption(&self, steps: u64) -> Narration {
        if steps < self.last.step {
            Narration::new(self.act.clone(), "")
        } else {
            self.narration.clone()
        }
    }
}
