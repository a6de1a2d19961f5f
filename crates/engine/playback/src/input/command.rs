//! Reads what the user has typed or pasted, once. The timeline gets typed commands.

use protocol::Micros;
use run_format::check::{ACTIONS_MAX, validate_intervention};
use sim::{Choice, Step, World};
use system_api::{Cluster, Node, command_text, plain_choice, read_commands};
use verify::{ActionError, Run, SystemUnderTest};

use crate::input::error::Refused;

/// A command of the user that is possible at the playhead.
pub(crate) struct Command {
    pub(crate) choice: Choice<Node>,
    /// The text that links and files hold, with node names in place of roles.
    pub(crate) text: String,
}

impl Command {
    /// The commands in a text, if all of them are possible one after the other at this time.
    pub(crate) fn read_all(
        run: &Run<Cluster>,
        at: Micros,
        text: &str,
    ) -> Result<Vec<Self>, Refused> {
        let lines = read_commands(run.world(), text).map_err(|it| Refused(it.into_reason()))?;
        if ACTIONS_MAX < run.interventions_done() + lines.len() {
            let reason = "This run has reached the maximum number of interventions";
            return Err(Refused(reason.to_owned()));
        }
        if let [line] = &lines[..] {
            return Ok(vec![Self::read(run.world(), at, line).map_err(Refused)?]);
        }
        // Each command changes what the next one means, so they are tried on a copy.
        let mut world = run.world().clone();
        let mut try_line = |line| -> Result<Self, String> {
            let command = Self::read(&world, at, line)?;
            let step = Step { at, choice: command.choice.clone() };
            world.apply(&step, &mut Vec::new()).map_err(|error| error.to_string())?;
            Ok(command)
        };
        let refusal = |line, reason| Refused(format!("In “{line}”: {reason}"));
        lines.iter().map(|line| try_line(line).map_err(|reason| refusal(line, reason))).collect()
    }

    /// Parses one plain command, if it is possible at this time and a link can hold it.
    fn read(world: &World<Cluster>, at: Micros, line: &str) -> Result<Self, String> {
        let choice = plain_choice(world, line).map_err(ActionError::into_reason)?;
        world.check_at(at, &choice).map_err(|error| error.to_string())?;
        let text = command_text(world.config(), &choice);
        validate_intervention(&text).map_err(|error| format!("The command {error}"))?;
        // The timeline plays the choice, and a link to the run plays the text.
        debug_assert_eq!(Cluster::choice(world, &text).as_ref(), Ok(&choice), "{text}");
        Ok(Self { choice, text })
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
