//! The user's edits of a run: interventions, undo, redo and branches.

use protocol::Micros;
use run_format::check::{ACTIONS_MAX, validate_intervention};
use run_format::{Intervention, Suspension};
use sim::{Choice, Step, World};
use system_api::{Cluster, Config, Node, command_text, read_commands};
use verify::SystemUnderTest;

use super::suspension::ScriptEffect;
use super::{SavedBranch, Simulation, StopCondition};
use crate::{Refused, RunEdit};

impl Simulation {
    const BRANCHES_MAX: usize = 16;

    /// Undoes or redoes interventions, switches to another branch, or heals all faults.
    pub fn change(&mut self, change: RunEdit) -> Result<(), Refused> {
        self.require_playable()?;
        match change {
            RunEdit::Undo => self.undo(),
            RunEdit::Redo => self.redo(),
            RunEdit::Branch(number) => self.switch_branch(number),
            RunEdit::HealAll => self.heal_all(),
        }
    }

    /// Runs a command at the playhead: `crash s1`, `c1 put x 7`, `drop s1>s2#3`. If the playhead is
    /// in the past, this starts a new branch, and the old one is kept.
    pub fn intervene(&mut self, text: &str) -> Result<(), Refused> {
        self.run_commands(text, ScriptEffect::Continue)
    }

    /// Like [`Self::intervene`], but a fault or a write also suspends the script: its remaining
    /// faults and captions are left out, and only its client requests go on.
    pub fn what_if(&mut self, text: &str) -> Result<(), Refused> {
        self.run_commands(text, ScriptEffect::Suspend)
    }

    fn require_playable(&self) -> Result<(), Refused> {
        if self.is_held() {
            return Err(Refused("The code has not run yet. Press Run first".to_owned()));
        }
        Ok(())
    }

    fn run_commands(&mut self, text: &str, effect: ScriptEffect) -> Result<(), Refused> {
        self.require_playable()?;
        let commands =
            read_commands(self.world(), text).map_err(|error| Refused(error.into_reason()))?;
        if ACTIONS_MAX < self.run.interventions_done() + commands.len() {
            let reason = "This run has reached the maximum number of interventions";
            return Err(Refused(reason.to_owned()));
        }
        if 1 < commands.len() {
            self.dry_run(&commands)?;
        }
        for command in &commands {
            let (choice, stored) = self.checked_choice(self.world(), command).map_err(Refused)?;
            let suspension =
                self.suspension_by(&choice).filter(|_| effect == ScriptEffect::Suspend);
            self.add_intervention(stored, suspension);
        }
        Ok(())
    }

    /// Tries commands one after the other on a copy of the world.
    fn dry_run(&self, commands: &[String]) -> Result<(), Refused> {
        let mut world = self.world().clone();
        commands.iter().try_for_each(|command| {
            let applied = self.checked_choice(&world, command).and_then(|(choice, _)| {
                let step = Step { at: self.at, choice };
                world.apply(&step, &mut Vec::new()).map_err(|refused| refused.to_string())
            });
            applied.map_err(|reason| Refused(format!("In “{command}”: {reason}")))
        })
    }

    /// The choice for a command and the text to store for it, if it is possible at the playhead and
    /// a link can hold it.
    fn checked_choice(
        &self,
        world: &World<Cluster>,
        command: &str,
    ) -> Result<(Choice<Node>, String), String> {
        let choice = Cluster::choice(world, command).map_err(verify::ActionError::into_reason)?;
        let Config { roster, system, .. } = world.config();
        let (name, arguments) = command.split_once(' ').unwrap_or((command, ""));
        if let Some(command_line) = system.command_line().filter(|_| roster.node(name).is_some()) {
            command_line.validate_user_input(arguments)?;
        }
        world.check_at(self.at, &choice).map_err(|refused| refused.to_string())?;
        let stored = command_text(self.config(), &choice);
        validate_intervention(&stored).map_err(|error| format!("The command {error}"))?;
        Ok((choice, stored))
    }

    fn add_intervention(&mut self, command: String, suspension: Option<Suspension>) {
        let earlier = self.script.suspension.clone().filter(|_| self.run.is_suspended());
        let (done, pause_points) = (self.run.interventions_done(), self.run.pause_points().len());
        self.undo_captions();
        self.fork(done, &command);
        self.script.suspension = earlier.or(suspension);
        let here = self.saved();
        self.script.interventions.push(Intervention { at_us: here.at_us, nth: here.nth, command });
        self.recorded_digests.push(Some(here.digest));
        self.redo.clear();
        self.apply_interventions();
        self.show_captions(pause_points);
    }

    /// Undoes the script actions that ran after the last step without causing a new one. On replay,
    /// an intervention added now runs before them.
    fn undo_captions(&mut self) {
        if self.run.has_idled() {
            let at = self.at;
            self.rewind(self.step_count());
            self.at = at;
        }
    }

    /// Makes the interventions that are due at the playhead.
    fn apply_interventions(&mut self) {
        let at = self.at;
        let all = self.script.interventions.len();
        while self.run.interventions_done() < all && self.step(at).is_some() {}
        self.move_playhead(at);
        self.version += 1;
    }

    /// Keeps everything after the playhead as a branch, and ends the run here. `done` is the
    /// number of interventions before the playhead.
    fn fork(&mut self, done: usize, reason: &str) {
        let steps = self.step_count();
        if steps < self.history.len() || done < self.script.interventions.len() {
            self.save_branch(format!("before {reason}"), self.at);
        }
        self.script.interventions.truncate(done);
        self.recorded_digests.truncate(done);
        self.truncate(steps, self.at);
    }

    fn save_branch(&mut self, label: String, from: Micros) {
        self.branches_opened += 1;
        if self.branches.len() == Self::BRANCHES_MAX {
            self.branches.remove(0);
        }
        self.branches.push(SavedBranch {
            number: self.branches_opened,
            interventions: self.script.interventions.clone(),
            suspension: self.script.suspension.clone(),
            recorded_digests: self.recorded_digests.clone(),
            from,
            tip: self.tip,
            label,
        });
    }

    pub(super) fn undo(&mut self) -> Result<(), Refused> {
        let last = self.script.interventions.pop();
        let last = last.ok_or_else(|| Refused("Nothing to undo".to_owned()))?;
        self.recorded_digests.pop();
        let suspension =
            self.script.suspension.take_if(|it| (last.at_us, last.nth) <= (it.at_us, it.nth));
        self.return_to(last.at_us, last.nth);
        self.show_captions(suspension.as_ref().map_or(usize::MAX, |it| it.pause_points.into()));
        self.redo.push((last, suspension));
        Ok(())
    }

    pub(super) fn redo(&mut self) -> Result<(), Refused> {
        let next = self.redo.pop();
        let (next, suspension) = next.ok_or_else(|| Refused("Nothing to redo".to_owned()))?;
        self.return_to(next.at_us, next.nth);
        self.script.suspension = suspension.or(self.script.suspension.take());
        self.script.interventions.push(next);
        self.recorded_digests.push(None);
        self.apply_interventions();
        Ok(())
    }

    /// Goes to this time and this step within it, and ends the current branch there.
    pub(super) fn return_to(&mut self, at_us: u64, nth: u32) {
        let at = Micros(at_us);
        let before = if at.0 == 0 { 0 } else { self.history.until(Micros(at.0 - 1)) };
        let steps = (before + u64::from(nth)).min(self.history.len());
        self.rewind(steps);
        self.truncate(steps, at);
        self.at = at;
        self.version += 1;
    }

    /// Switches to another branch. The current one is kept.
    pub(super) fn switch_branch(&mut self, number: u32) -> Result<(), Refused> {
        let index = self.branches.iter().position(|branch| branch.number == number);
        let index = index.ok_or_else(|| Refused("This branch has been discarded".to_owned()))?;
        let branch = self.branches.remove(index);
        let old = &self.script.interventions;
        let shared = old.iter().zip(&branch.interventions).take_while(|(a, b)| a == b).count();
        let diverging = [old.get(shared), branch.interventions.get(shared)];
        let suspensions = [&self.script.suspension, &branch.suspension];
        let suspensions =
            suspensions.into_iter().flatten().filter(|_| suspensions[0] != suspensions[1]);
        let times = diverging.into_iter().flatten().map(|intervention| intervention.at_us);
        let fork = times.chain(suspensions.map(|it| it.at_us)).min();
        let fork = Micros(fork.unwrap_or(self.tip.0.min(branch.tip.0)));
        let label = match self.script.interventions.get(shared) {
            Some(intervention) => format!("with {}", intervention.command),
            None => "without the intervention".to_owned(),
        };
        self.save_branch(label, fork);
        let before = if fork.0 == 0 { 0 } else { self.history.until(Micros(fork.0 - 1)) };
        self.rewind(before.min(self.history.len()));
        self.truncate(self.step_count(), fork);
        self.script.interventions = branch.interventions;
        self.script.suspension = branch.suspension;
        self.recorded_digests = branch.recorded_digests;
        self.redo.clear();
        self.at = self.world().now();
        let reported = std::mem::replace(&mut self.violation_reported, u64::MAX);
        self.play(branch.tip, u32::MAX, StopCondition::Time);
        self.violation_reported = reported.max(self.step_count());
        // Put the playhead at the fork, so that the user can watch the difference.
        self.seek_time(fork, u32::MAX);
        Ok(())
    }

    /// Heals all faults one after the other, because one intervention may end several.
    pub(super) fn heal_all(&mut self) -> Result<(), Refused> {
        let healable = |simulation: &Self| -> Vec<String> {
            let heals = simulation.faults().list().into_iter().map(|line| line.heal);
            heals.filter(|heal| !heal.is_empty()).collect()
        };
        let mut left = healable(self);
        if left.is_empty() {
            let nothing = self.faults().list().is_empty();
            let reason = if nothing {
                "There are no active faults"
            } else {
                "A wiped disk cannot be restored"
            };
            return Err(Refused(reason.to_owned()));
        }
        while let Some(heal) = left.first() {
            self.what_if(heal)?;
            let fewer = healable(self);
            assert!(fewer.len() < left.len(), "each heal action ends its fault");
            left = fewer;
        }
        Ok(())
    }
}
