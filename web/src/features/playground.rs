//! The playground: the player on a free run. This file has what goes on there by itself:
//! chaos, and a change of the membership that takes several commands.

pub(crate) mod experiment;
pub(crate) mod overlay;
pub(crate) mod setup;
pub(crate) mod show;
pub(crate) mod sizes;
mod state;

use std::cmp::Ordering;

use catalog::playground::Chaos;
use playback::MemberChange;
use run_format::SavedRun;

pub(crate) use self::state::Playgrounds;
use crate::base::ByAddress;
use crate::session::Session;
use crate::session::intervention::Intervention;
use crate::ui::effect::{Effect, Effects};

/// The real time between two actions of chaos. Within these limits it waits for their consequences.
const GAP_MS_MIN: f64 = 3_000.0;
const GAP_MS_MAX: f64 = 15_000.0;

/// The state of the playground beside its run.
#[derive(Default)]
pub(crate) struct Autopilot {
    /// The run that this is about, and its step when it was last seen.
    run: Option<ByAddress<SavedRun>>,
    step: u64,
    chaos: Option<Chaos>,
    /// When chaos last acted, on the player's clock.
    acted_ms: f64,
    /// The step of each fault of chaos.
    fault_steps: Vec<u64>,
    /// The number of members that the user has asked for. The leader takes one change at a time.
    pub(crate) wanted_members: Option<u64>,
}

impl Autopilot {
    pub(crate) const fn has_chaos(&self) -> bool {
        self.chaos.is_some()
    }

    /// How many faults chaos has injected up to the playhead.
    pub(crate) fn fault_count(&self) -> usize {
        self.fault_steps.partition_point(|step| *step <= self.step)
    }

    /// Stops after Undo, a rewind or an unexpected violation, and on the whiteboard. It also forgets a run that has been replaced.
    pub(crate) fn follow(&mut self, session: &Session) {
        let pane = &session.runs.active;
        if self.run.as_ref() != Some(&pane.run.saved) {
            *self = Self { run: Some(pane.run.saved.clone()), ..Self::default() };
        }
        let frame = &pane.data.frame;
        let has_new_violation = frame
            .reported
            .as_ref()
            .is_some_and(|report| self.step < report.step && report.broken_assumption.is_none());
        if frame.position.step < self.step || has_new_violation || pane.run.takes_moves() {
            (self.chaos, self.wanted_members) = (None, None);
        }
        self.step = frame.position.step;
        self.fault_steps.retain(|step| *step <= frame.position.tip_step);
    }

    /// Switches chaos on, or switches it off and repairs its faults.
    pub(crate) fn toggle_chaos(&mut self, session: &mut Session, fx: &mut Effects) {
        if let Some(mut chaos) = self.chaos.take() {
            session.as_one_change(|session| {
                while let Some(repair) = chaos.repair(&session.runs.active.run.simulation) {
                    session.inject(&repair, fx);
                }
            });
        } else {
            self.chaos = Some(Chaos::new(session.at_us()));
            self.acted_ms = f64::NEG_INFINITY;
            session.play();
        }
    }

    /// Makes the intervention that is due, and returns whether there was one.
    pub(crate) fn tick(&mut self, session: &mut Session, fx: &mut Effects) -> bool {
        session.player.is_playing()
            && !session.holds_message()
            && (self.change_members(session, fx) || self.continue_chaos(session, fx))
    }

    /// Comes one member closer to the wanted number, if the leader accepts that now.
    pub(crate) fn change_members(&mut self, session: &mut Session, fx: &mut Effects) -> bool {
        let Some(wanted) = self.wanted_members else { return false };
        let faults = session.runs.active.run.simulation.faults();
        let change = match faults.membership().map(|(members, _)| members.cmp(&wanted)) {
            Some(Ordering::Less) => MemberChange::Add,
            Some(Ordering::Greater) => MemberChange::Remove,
            Some(Ordering::Equal) | None => {
                self.wanted_members = None;
                return false;
            }
        };
        let Some(command) = faults.member_command(change) else { return false };
        // The notice that the change waits is no longer true.
        fx.push(Effect::Notify(None));
        self.act(&command, session, fx)
    }

    fn continue_chaos(&mut self, session: &mut Session, fx: &mut Effects) -> bool {
        let is_exhausted = Chaos::FAULTS_MAX <= self.fault_count();
        let Some(chaos) = &mut self.chaos else { return false };
        let now_ms = (session.player.clock)();
        let gap_ms = if session.player.has_settled() { GAP_MS_MIN } else { GAP_MS_MAX };
        if now_ms - self.acted_ms < gap_ms {
            return false;
        }
        self.acted_ms = now_ms;
        let simulation = &session.runs.active.run.simulation;
        if is_exhausted {
            self.toggle_chaos(session, fx);
            fx.notify(format!(
                "Chaos ends after {} faults, so that the run still fits a link",
                Chaos::FAULTS_MAX
            ));
        } else if let Some(fault) = chaos.fault(simulation) {
            if self.act(&fault, session, fx) {
                self.fault_steps.truncate(self.fault_count());
                self.fault_steps.push(session.runs.active.position().step);
            }
        } else if let Some(repair) = chaos.repair(simulation) {
            self.act(&repair, session, fx);
        }
        true
    }

    /// Returns whether the run has taken the command. If not, it says why, and tries no other.
    fn act(&mut self, command: &str, session: &mut Session, fx: &mut Effects) -> bool {
        let result = session.intervene(&Intervention::what_if(command), fx);
        if result.is_err() {
            (self.chaos, self.wanted_members) = (None, None);
        }
        fx.report(result).is_some()
    }
}

/// Computes the status of a free run that is at rest.
pub(crate) fn refresh_status(session: &mut Session) {
    let simulation = &session.runs.active.run.simulation;
    session.runs.active.status =
        if session.is_free() { session.player.rest(simulation) } else { None };
}
