//! The script of a run, which is its planned actions with their triggers, and the trait of systems
//! that can be scripted and checked.

use std::fmt;

use protocol::{Micros, NodeId};
use run_format::check::RunField;
use run_format::{Action, ClockMode, Intervention, SavedRun, Suspension, Trigger};
use sim::fault_syntax::ParseFaultError;
use sim::{Choice, CommandOf, Event, Step, System, World};

use crate::change_set::ChangeSet;
use crate::monitor::Monitor;
use crate::run::{PlannedMove, Run};
use crate::wait::Awaited;

/// A system whose runs can be scripted and checked.
pub trait SystemUnderTest: System {
    /// Selects one of the systems that this type can run; `()` if there is only one.
    type SystemRef: Copy + 'static;
    /// A parsed condition of a script.
    type Condition: Clone + fmt::Debug;
    /// A command of a script or of the user, after its text has been read.
    type ParsedCommand: Clone + fmt::Debug;

    /// Reads the settings of a saved run. An error names the setting and explains what is wrong.
    fn read(system: Self::SystemRef, run: &SavedRun) -> Result<Self::Config, String>;

    /// The number of servers. They are the first nodes, and the clients follow.
    fn servers(config: &Self::Config) -> u8;

    /// Whether a node is a client, whose commands are requests.
    fn is_client(config: &Self::Config, node: NodeId) -> bool {
        Self::servers(config) <= node.0
    }

    /// Parses a condition: `leader elected`.
    fn condition(config: &Self::Config, text: &str) -> Result<Self::Condition, String>;
    /// Whether the condition holds after a step with these events.
    fn holds(
        condition: &Self::Condition,
        world: &World<Self>,
        events: &[Event<Self::Node>],
    ) -> bool;
    /// Reads the text of a command: `crash leader`. The result holds for every state of this world's
    /// run, and an error is kept for [`Self::resolve`] to report.
    fn read_command(world: &World<Self>, text: &str) -> Self::ParsedCommand;
    /// The choice that a command stands for in this state.
    fn resolve(
        world: &World<Self>,
        command: &Self::ParsedCommand,
    ) -> Result<Choice<Self::Node>, ActionError>;
    /// The steps of a command that is a move of the whiteboard, if it were made at this time. `None`
    /// for any other command. [`Self::resolve`] only tells whether the text of a move is valid.
    fn plan_move(
        _: &Run<Self>,
        _at: Micros,
        _: &Self::ParsedCommand,
    ) -> Option<Result<PlannedMove<Self>, ActionError>> {
        None
    }
    /// Reads and resolves a command that is needed only once.
    fn choice(world: &World<Self>, text: &str) -> Result<Choice<Self::Node>, ActionError> {
        Self::resolve(world, &Self::read_command(world, text))
    }
    /// Whether a role that an action [waits for](Awaited::Role), such as `leader`, names a node now.
    fn has_role(_: &World<Self>, _role: &str) -> bool {
        true
    }
    /// Why a node would ignore this command or forced timeout, as a sentence without its full stop:
    /// `c1 holds no lock`. It is needed where the node itself logs no reason.
    fn ignore_reason(_: &World<Self>, _: &Step<Self::Node>) -> Option<String> {
        None
    }
    /// One monitor for each property.
    fn monitors(config: &Self::Config) -> Vec<Box<dyn Monitor<Self>>>;
    /// Like [`Monitor::broken_assumption`], for the assumptions that all properties share.
    fn broken_assumption(_: &World<Self>) -> Option<String> {
        None
    }
    /// A harmless substitute for a command that can break an assumption, such as one that makes a
    /// node Byzantine. A replay with the substitute tests whether that node caused a violation.
    fn harmless_substitute(_: &Self::Config, _: &CommandOf<Self>) -> Option<Box<CommandOf<Self>>> {
        None
    }

    /// State that a run keeps beside its world: the baseline for [`SystemUnderTest::changes`], and the
    /// recent history that views display.
    type ObservedState: Clone + Default;
    /// The parts of the system that this step changed, among those that monitors read. It compares
    /// the world itself, not what nodes report. When in doubt it returns all parts.
    fn changes(
        observed: &mut Self::ObservedState,
        world: &World<Self>,
        events: &[Event<Self::Node>],
    ) -> ChangeSet;
}

/// A marker type for one system, for functions that must be chosen at compile time.
pub trait NamedSystem: 'static {
    /// The type that runs the system.
    type Runtime: SystemUnderTest;
    /// The value that selects this system.
    const SYSTEM: <Self::Runtime as SystemUnderTest>::SystemRef;
}

/// Why an action cannot be applied now.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ActionError {
    /// The action may become possible, and is retried. For example, there is no leader yet.
    NotYet {
        /// Until this happens, the action would fail again with the same reason.
        awaited: Awaited,
        /// The reason, in a sentence.
        reason: String,
    },
    /// The action names a node that does not exist with these settings.
    UnknownNode(String),
    /// The text is ambiguous or would be misread, but a stored run may contain it. The run opens,
    /// and only this action is rejected.
    Ambiguous(String),
    /// The action is invalid.
    Invalid(String),
}

impl ActionError {
    /// The error for an action that has to wait.
    pub const fn not_yet(awaited: Awaited, reason: String) -> Self {
        Self::NotYet { awaited, reason }
    }

    /// Converts the error of a fault that cannot be parsed. An unknown node name is reported as
    /// such, not as an unknown command.
    pub fn from_parse_error(error: &ParseFaultError) -> Self {
        match error {
            ParseFaultError::Verb(name) if is_node_name(name) => Self::unknown_node(name),
            ParseFaultError::Node(name) => Self::unknown_node(name),
            ParseFaultError::Packet(_) => Self::Ambiguous(error.to_string()),
            ParseFaultError::Verb(_)
            | ParseFaultError::Number(_)
            | ParseFaultError::Duration(_)
            | ParseFaultError::Delay(_)
            | ParseFaultError::Usage(_) => Self::Invalid(error.to_string()),
        }
    }

    /// The error for a node name that does not exist in this run.
    pub fn unknown_node(name: &str) -> Self {
        Self::UnknownNode(ParseFaultError::Node(name.to_owned()).to_string())
    }

    /// The reason, in a sentence.
    pub fn into_reason(self) -> String {
        match self {
            Self::NotYet { reason, .. }
            | Self::UnknownNode(reason)
            | Self::Ambiguous(reason)
            | Self::Invalid(reason) => reason,
        }
    }
}

/// Replaces each role in a command by the name of the first node.
fn substitute_roles<S: SystemUnderTest>(world: &World<S>, command: &str) -> String {
    let resolved = command.split_whitespace().map(|token| match token {
        "leader" | "follower" | "candidate" | "crashed" => world.name(NodeId(0)),
        other => other.to_owned(),
    });
    resolved.collect::<Vec<_>>().join(" ")
}

/// The invariant that a condition such as `agreement violated` names.
fn violated_invariant<S: SystemUnderTest>(
    config: &S::Config,
    condition: &str,
) -> Result<&'static str, String> {
    let names: Vec<_> = S::monitors(config).iter().map(|monitor| monitor.property().name).collect();
    let is_named = |name: &&str| Trigger::violation_of(name).eq_ignore_ascii_case(condition);
    let found = names.iter().copied().find(is_named);
    found.ok_or_else(|| {
        format!("Unknown invariant in “{condition}” (choose from {})", names.join(", "))
    })
}

/// Whether the token looks like a node name: a letter and a number.
fn is_node_name(token: &str) -> bool {
    let mut chars = token.chars();
    chars.next().is_some_and(|first| first.is_ascii_lowercase())
        && token.len() > 1
        && chars.all(|digit| digit.is_ascii_digit())
}

/// The error for an action whose condition cannot be parsed.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("Action {}: {reason}", .action + 1)]
pub struct ScriptError {
    /// The index of the action.
    pub action: usize,
    /// The reason.
    pub reason: String,
}

/// The parsed actions and the interventions of a run, shared by all its checkpoints. Their texts
/// are read here, so that playing a run repairs no pasted text.
#[derive(Clone, Debug)]
pub struct Script<S: SystemUnderTest> {
    pub(crate) clock: ClockMode,
    pub(crate) actions: Vec<ParsedAction<S>>,
    /// Counts the changes of the actions' times, so that a run notices them.
    pub(crate) revision: u32,
    /// The interventions, in order.
    pub interventions: Vec<ParsedIntervention<S>>,
    /// The point from which only the requests among the actions go on.
    pub suspension: Option<Suspension>,
}

/// An intervention with its command.
#[derive(Clone, Debug)]
pub struct ParsedIntervention<S: SystemUnderTest> {
    /// Its position and its text, as links and files hold them.
    pub saved: Intervention,
    /// What the text means.
    pub command: S::ParsedCommand,
}

impl<S: SystemUnderTest> ParsedIntervention<S> {
    /// Reads the command of an intervention in the run of this world.
    pub fn read(world: &World<S>, saved: Intervention) -> Self {
        Self { command: S::read_command(world, &saved.command), saved }
    }
}

#[derive(Clone, Debug)]
pub(crate) struct ParsedAction<S: SystemUnderTest> {
    pub(crate) trigger: ParsedTrigger<S>,
    /// None if the action only shows a caption or asks a question.
    pub(crate) command: Option<S::ParsedCommand>,
    pub(crate) is_stop: bool,
}

#[derive(Clone, Debug)]
pub(crate) enum ParsedTrigger<S: SystemUnderTest> {
    At(Micros),
    /// Right after the previous action, at the same time. Every system has this trigger.
    Immediately,
    /// The invariant with this name is violated, or any. Every system has this trigger.
    InvariantViolated(Option<&'static str>),
    When(S::Condition),
    /// The condition comes to hold, after it has not held while its action was next.
    Newly(S::Condition),
}

impl<S: SystemUnderTest> Script<S> {
    /// Parses the script of a saved run, which has this world.
    pub fn read(run: &SavedRun, world: &World<S>) -> Result<Self, ScriptError> {
        let read = |(i, action): (usize, &Action)| {
            let trigger = match &action.trigger {
                Trigger::At(us) => ParsedTrigger::At(Micros(*us)),
                Trigger::When(text) if text == Trigger::IMMEDIATELY => ParsedTrigger::Immediately,
                Trigger::When(text) if text == Trigger::VIOLATION => {
                    ParsedTrigger::InvariantViolated(None)
                }
                Trigger::When(text) if text.ends_with(" violated") => {
                    let name = violated_invariant::<S>(world.config(), text);
                    ParsedTrigger::InvariantViolated(Some(
                        name.map_err(|reason| ScriptError { action: i, reason })?,
                    ))
                }
                Trigger::When(text) if let Some(text) = text.strip_prefix(Trigger::NEWLY) => {
                    ParsedTrigger::Newly(
                        S::condition(world.config(), text)
                            .map_err(|reason| ScriptError { action: i, reason })?,
                    )
                }
                Trigger::When(text) => ParsedTrigger::When(
                    S::condition(world.config(), text)
                        .map_err(|reason| ScriptError { action: i, reason })?,
                ),
            };
            let text = Some(action.command()).filter(|text| !text.is_empty());
            Ok(ParsedAction {
                trigger,
                command: text.map(|text| S::read_command(world, text)),
                is_stop: action.is_stop(),
            })
        };
        let actions = run.script.iter().enumerate().map(read).collect::<Result<_, _>>()?;
        let interventions = run.interventions.iter().cloned();
        let interventions = interventions.map(|it| ParsedIntervention::read(world, it)).collect();
        let suspension = run.suspension.clone();
        Ok(Self { clock: run.clock, actions, revision: 0, interventions, suspension })
    }

    /// Makes the action with this index due at this time, in place of its trigger.
    pub fn schedule(&mut self, action: usize, at: Micros) {
        self.actions[action].trigger = ParsedTrigger::At(at);
        self.revision += 1;
    }

    /// The interventions, as links and files hold them.
    pub fn saved_interventions(&self) -> Vec<Intervention> {
        self.interventions.iter().map(|it| it.saved.clone()).collect()
    }

    /// Finds the first command that is invalid in every state, and returns its place with an error
    /// message. The script was read from `run`, which starts in `world`. It passes over the texts
    /// that a stored run may contain.
    pub fn find_invalid(
        &self,
        run: &SavedRun,
        world: &World<S>,
        may_be_stored: fn(&World<S>, &str) -> bool,
    ) -> Option<(RunField, String)> {
        let reason_of = |command, text| invalid_reason(world, command, text, may_be_stored);
        let mut actions = self.actions.iter().zip(&run.script).enumerate();
        let in_action = actions.find_map(|(index, (action, written))| {
            let reason = reason_of(action.command.as_ref()?, written.command())?;
            Some((RunField::Action(index), format!("Action {}: {reason}", index + 1)))
        });
        in_action.or_else(|| {
            self.interventions.iter().enumerate().find_map(|(index, it)| {
                let reason = reason_of(&it.command, &it.saved.command)?;
                let message = format!("Intervention {}: {reason}", index + 1);
                Some((RunField::Intervention(index), message))
            })
        })
    }
}

/// Why the command with this text is invalid in every state.
fn invalid_reason<S: SystemUnderTest>(
    start: &World<S>,
    command: &S::ParsedCommand,
    text: &str,
    may_be_stored: fn(&World<S>, &str) -> bool,
) -> Option<String> {
    let mut text = text.to_owned();
    let mut choice = S::resolve(start, command);
    if matches!(choice, Err(ActionError::NotYet { .. })) {
        // No node has a role yet, so try it with a node name.
        text = substitute_roles(start, &text);
        choice = S::choice(start, &text);
    }
    match choice {
        Err(ActionError::Invalid(reason)) if !may_be_stored(start, &text) => Some(reason),
        Ok(_) | Err(_) => None,
    }
}
