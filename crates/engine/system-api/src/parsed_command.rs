//! A command of a script or of the user, after its text has been read.
//!
//! Text is repaired and parsed once. Only a command whose meaning depends on the state, such as
//! `crash leader`, is completed when it is due.

use std::rc::Rc;

use sim::{Choice, Fault, World};
use verify::{ActionError, Awaited};

use crate::{Cluster, Node, named_message, paste, roles, script, whiteboard};

/// A command, ready to be applied at any moment of its run.
#[derive(Clone, Debug)]
pub enum ParsedCommand {
    /// It means the same in every state: `crash s1`.
    Choice(Choice<Node>),
    /// It names a role, a type of message, a node's next timer, a timer of a user's program, or no
    /// receiver, so only the state completes it. The text is plain, and needs no more repair.
    Deferred(String),
    /// A move of the whiteboard. Only the state decides its steps.
    Move(Rc<whiteboard::Move>),
    /// A move as a script or a link has it. It may name a role, so it is parsed when it is due.
    DeferredMove(String),
    /// It can never be applied.
    Refused(ActionError),
}

impl ParsedCommand {
    /// What it does, unless that depends on the state.
    pub const fn choice(&self) -> Option<&Choice<Node>> {
        if let Self::Choice(choice) = self { Some(choice) } else { None }
    }

    /// Reads the text of one stored or typed command.
    pub(super) fn read(world: &World<Cluster>, text: &str) -> Self {
        if paste::is_move(world, text) {
            return Self::DeferredMove(text.to_owned());
        }
        let parsed = paste::read_plain(world, text).and_then(|lines| match &lines[..] {
            [line] if depends_on_state(world, line) => Ok(Self::Deferred(line.clone())),
            [line] => script::parse(world, line).map(Self::Choice),
            _ => {
                Err(ActionError::Ambiguous("These are several commands; enter one here".to_owned()))
            }
        });
        parsed.unwrap_or_else(Self::Refused)
    }

    /// The choice that it stands for in this state.
    pub(super) fn resolve(&self, world: &World<Cluster>) -> Result<Choice<Node>, ActionError> {
        match self {
            Self::Choice(choice) => require_ready(world, choice.clone()),
            Self::Deferred(line) => match plain_choice(world, line) {
                // A role can pass to another node in any step, and the command changes with it.
                Err(ActionError::NotYet { awaited, reason })
                    if names_other_role(world, line, &awaited) =>
                {
                    Err(ActionError::not_yet(Awaited::AnyStep, reason))
                }
                result => result,
            },
            // All that its steps have in common is that they are on the whiteboard.
            Self::Move(_) => Ok(Fault::Whiteboard.into()),
            Self::DeferredMove(text) => {
                (whiteboard::engine()?.check)(world, text).map(|()| Fault::Whiteboard.into())
            }
            Self::Refused(error) => Err(error.clone()),
        }
    }
}

/// The choice that a plain command stands for in this state. A command is plain if
/// [`read_commands`](crate::read_commands) has returned it, or if the program has written it.
pub fn plain_choice(world: &World<Cluster>, line: &str) -> Result<Choice<Node>, ActionError> {
    require_ready(world, script::parse(world, line)?)
}

/// Makes a command wait while its node cannot run it, and refuses one on an unsent message.
pub(crate) fn require_ready(
    world: &World<Cluster>,
    choice: Choice<Node>,
) -> Result<Choice<Node>, ActionError> {
    if let Choice::Command(node, command) = &choice
        && let Some(command_line) = world.config().system.spec().command_line
        && let Some(reason) = command_line.wait_reason(world, *node, command)
    {
        return Err(ActionError::not_yet(Awaited::Node(*node), reason));
    }
    if let Choice::Fault(fault) = &choice
        && let Fault::DeliverNow(id) | Fault::Drop(id) = **fault
        && let Some(reason) = named_message::obstacle(world, id)
    {
        return Err(ActionError::Invalid(reason));
    }
    Ok(choice)
}

/// Whether a plain command may stand for different choices in the course of a run.
fn depends_on_state(world: &World<Cluster>, line: &str) -> bool {
    let config = world.config();
    let command_line = config.system.spec().command_line;
    roles::names_role(config, line)
        || line.starts_with("wake ")
        || line == "resume paused"
        || (line.starts_with("deliver ") || line.starts_with("drop ")) && !line.contains('#')
        || config.system.spec().program.is_some() && line.starts_with("timeout ")
        || command_line.is_some_and(|it| it.action(world, line).is_some())
}

/// Whether a plain command names a role besides the one that it may be waiting for.
fn names_other_role(world: &World<Cluster>, line: &str, awaited: &Awaited) -> bool {
    let is_awaited = |word| matches!(awaited, Awaited::Role(role) if role == word);
    line.split_whitespace().any(|word| roles::is_role(world.config(), word) && !is_awaited(word))
}
