//! Reads what the user has typed or pasted, once. The timeline gets typed commands.

use protocol::Micros;
use run_format::check::{ACTIONS_MAX, validate_intervention};
use run_format::verbs::{AllowedMoves, Verb};
use sim::{Step, World};
use system_api::whiteboard::{Position, plan_text, stored_text};
use system_api::{
    Cluster, Node, ParsedCommand, command_text, is_move, plain_choice, read_commands,
};
use verify::{ActionError, PlannedMove, Run, SystemUnderTest};

use crate::input::error::Refused;

/// The time between two commands on the whiteboard. Each has an instant of its own, with room for a
/// stop between them, so a run becomes a slide as any other does.
const GAP_US: u64 = 10;

/// The time of a command that is entered while the playhead is at this time.
pub(crate) fn next_time(world: &World<Cluster>, at: Micros) -> Micros {
    if world.is_whiteboard() { at.max(Micros(world.now().0 + GAP_US)) } else { at }
}

/// A command of the user that is possible at the playhead.
pub(crate) struct Command {
    pub(crate) parsed: ParsedCommand,
    /// The text that links and files hold, with node names in place of roles.
    pub(crate) text: String,
}

impl Command {
    /// The command that makes a planned move.
    pub(crate) fn of_move(world: &World<Cluster>, planned: &PlannedMove<Cluster>) -> Self {
        let ParsedCommand::Move(made) = &planned.command else {
            unreachable!("a planned move has been parsed")
        };
        Self { parsed: planned.command.clone(), text: stored_text(world.config(), made) }
    }

    /// Whether a task with these moves lets the reader enter it.
    pub(crate) fn is_allowed(&self, allowed: &AllowedMoves) -> bool {
        if let ParsedCommand::Move(made) = &self.parsed {
            return made.verbs().all(|verb| allowed.allows(&verb));
        }
        allowed.allows(&Verb::of_command(&self.text))
    }

    /// The commands in a text, if all of them are possible one after the other from this time on.
    pub(crate) fn read_all(
        run: &Run<Cluster>,
        mut at: Micros,
        text: &str,
    ) -> Result<Vec<Self>, Refused> {
        let lines = read_commands(run.world(), text).map_err(|it| Refused(it.into_reason()))?;
        if ACTIONS_MAX < run.interventions_done() + lines.len() {
            let reason = "This run has reached the maximum number of interventions";
            return Err(Refused(reason.to_owned()));
        }
        if let [line] = &lines[..] {
            let (command, _) = Self::read(Position::of(run), at, line).map_err(Refused)?;
            return Ok(vec![command]);
        }
        // Each command changes what the next one means, so they are tried on a copy.
        let mut world = run.world().clone();
        let mut try_line = |line| -> Result<Self, String> {
            let position = Position { world: &world, observed: run.observed() };
            let (command, steps) = Self::read(position, at, line)?;
            for step in steps {
                world.apply(&step, &mut Vec::new()).map_err(|error| error.to_string())?;
            }
            at = next_time(&world, world.now());
            Ok(command)
        };
        let refusal = |line, reason| Refused(format!("In “{line}”: {reason}"));
        lines.iter().map(|line| try_line(line).map_err(|reason| refusal(line, reason))).collect()
    }

    /// Parses one plain command, if it is possible at this time and a link can hold it. Returns it
    /// with its steps.
    pub(crate) fn read(
        position: Position<'_>,
        at: Micros,
        line: &str,
    ) -> Result<(Self, Vec<Step<Node>>), String> {
        let world = position.world;
        let (command, steps) = if is_move(world, line) {
            let planned = plan_text(position, at, line).map_err(ActionError::into_reason)?;
            (Self::of_move(world, &planned), planned.steps)
        } else {
            let choice = plain_choice(world, line).map_err(ActionError::into_reason)?;
            world.check_at(at, &choice).map_err(|error| error.to_string())?;
            let printed = command_text(world.config(), &choice);
            // The user's quotes may be all that keeps some data from being read as a move.
            let text = if is_move(world, &printed) { line.to_owned() } else { printed };
            // The timeline plays the choice, and a link to the run plays the text.
            debug_assert_eq!(Cluster::choice(world, &text).as_ref(), Ok(&choice), "{text}");
            (
                Self { parsed: ParsedCommand::Choice(choice.clone()), text },
                vec![Step { at, choice }],
            )
        };
        validate_intervention(&command.text).map_err(|error| format!("The command {error}"))?;
        Ok((command, steps))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_support::timeline_at;

    fn read(text: &str) -> Result<Vec<String>, String> {
        let timeline = timeline_at(1, &[]);
        let playhead = timeline.playhead();
        let commands = Command::read_all(&playhead.run, playhead.at, text).map_err(|it| it.0)?;
        Ok(commands.into_iter().map(|command| command.text).collect())
    }

    #[test]
    fn later_command_sees_effect_of_earlier() {
        assert_eq!(read("$ Crash S2\nrestart crashed").unwrap(), ["crash s2", "restart s2"]);
    }

    #[test]
    fn one_impossible_command_refuses_all() {
        let reason = read("crash s2\ncrash s2").unwrap_err();
        assert!(reason.starts_with("In “crash s2”: "), "{reason}");
    }
}
