//! A fault or command of the user, and what it means in each run of a comparison.

use catalog::without_target;
use playback::{Refused, Simulation};

use super::open_runs::OpenRuns;
use crate::pane::data::story_leader;
use crate::pane::run::Run;

/// A fault or command that is yet to be applied. Errors are messages for the user.
pub(crate) struct Intervention {
    intervene: fn(&mut Simulation, &str) -> Result<(), Refused>,
    command: String,
    /// The command for the other run, if it is a different one.
    mirrored: Option<String>,
}

impl Intervention {
    /// A command after which the script goes on.
    pub(crate) fn beside_script(command: &str) -> Self {
        Self { intervene: Simulation::intervene, command: command.to_owned(), mirrored: None }
    }

    /// A command from the page's controls. All but reads suspend the script.
    pub(crate) fn what_if(command: &str) -> Self {
        Self { intervene: Simulation::what_if, command: command.to_owned(), mirrored: None }
    }

    /// Like [`Self::what_if`], with another command for the other run.
    pub(crate) fn in_both_runs(command: &str, mirrored: String) -> Self {
        Self { mirrored: Some(mirrored), ..Self::what_if(command) }
    }

    /// The fault of a key, such as `crash`, for the selection or else for each run's leader.
    pub(crate) fn of_button(verb: &str, runs: &OpenRuns) -> Result<Self, String> {
        let action = runs.active.data.actions.iter().find(|action| action.verb == verb);
        let action = action.ok_or("This fault does not apply to the selection")?;
        if let Some(reason) = &action.disabled {
            return Err(reason.clone());
        }
        let other = runs.other().filter(|_| runs.active.selection.is_none());
        let mirrored = other.and_then(|other| {
            let simulation = &other.run.simulation;
            let leader = story_leader(simulation, &other.data.frame.scene);
            let actions = simulation.faults().actions(leader.as_ref());
            actions.into_iter().find(|action| action.verb == verb).map(|action| action.command)
        });
        Ok(Self { mirrored, ..Self::what_if(&action.command) })
    }

    pub(super) fn apply(&self, run: &mut Run) -> Result<(), String> {
        (self.intervene)(&mut run.simulation, &self.command).map_err(|error| error.to_string())
    }

    /// Repeats it in the other run of a comparison. A message exists in only one of the runs.
    pub(super) fn mirror(&self, run: &mut Run) -> Result<(), String> {
        if catalog::names_message(&self.command) {
            return Ok(());
        }
        let command = self.mirrored.as_ref().unwrap_or(&self.command);
        let result = (self.intervene)(&mut run.simulation, command).or_else(|error| {
            (self.intervene)(&mut run.simulation, &without_target(&self.command).ok_or(error)?)
        });
        result.map_err(|error| format!("Not applied to {}: {error}", run.system.title))
    }
}

#[cfg(test)]
mod tests {
    use run_format::SavedRun;

    use super::*;
    use crate::pane::run::Origin;

    #[test]
    fn refusal_in_other_run_names_its_system() {
        let mut run = Run::open(SavedRun::new("raft"), Origin::Page).unwrap();
        let intervention = Intervention::what_if("crash nobody");
        let refusal = intervention.apply(&mut run).unwrap_err();
        assert_eq!(intervention.mirror(&mut run), Err(format!("Not applied to Raft: {refusal}")));
    }
}
