//! A run with one more client than it was opened with, for a candidate that no client is free for.
//!
//! The number of nodes is fixed when a run starts, so the run is played again with another setting.
//! The new client's messages shift the other events by a few milliseconds. So the moment and the
//! user's interventions are found again by their distance from a stop, not by their time.

use playback::{OpensAt, Seek, Simulation};
use run_format::{SavedRun, Setting};
use scene::Window;
use system_api::Playground;
use view_model::{ActionStatus, SettingForm, SettingKind};

use super::run::Run;
use crate::base::ByAddress;

/// The key of the setting that counts the clients.
pub(crate) const CLIENTS: &str = "clients";

/// The number of clients after one is added, or `None` if the system allows no more.
pub(crate) fn next_client_count(settings: &[SettingForm]) -> Option<u64> {
    let form = settings.iter().find(|form| form.key == CLIENTS)?;
    let SettingKind::Number(_, max) = form.kind else { return None };
    form.value.parse::<u64>().ok().map(|count| count + 1).filter(|count| *count <= max)
}

impl Run {
    /// This run at the same moment, with one more client. The error is a message for the user.
    pub(crate) fn with_added_client(&mut self) -> Result<Self, String> {
        let count = next_client_count(&self.simulation.setup().settings());
        let count = count.ok_or("This run has the most clients that its system allows")?;
        let mut saved = self.save(OpensAt::Start);
        catalog::change_setting(&mut saved, CLIENTS, &count.to_string())?;
        Ok(Self { added_clients: self.added_clients + 1, ..self.played_again(saved.config)? })
    }

    /// This run at the same moment, without the added clients that nothing needs any more. `None` if
    /// it has no such client.
    pub(crate) fn without_unused_clients(&mut self) -> Option<Self> {
        let (count, unused) = (self.simulation.faults().clients().len(), self.unused_clients());
        if unused == 0 {
            return None;
        }
        if unused == self.added_clients {
            return self.played_again(self.saved.config.clone()).ok();
        }
        let mut saved = self.without_interventions();
        catalog::change_setting(&mut saved, CLIENTS, &(count - unused).to_string()).ok()?;
        let mut run = self.played_again(saved.config.clone()).ok()?;
        match self.added_clients.checked_sub(unused) {
            Some(left) => run.added_clients = left,
            // They came with a link or a reload, and a restart must not bring them back.
            None => run.saved = ByAddress::new(saved),
        }
        Some(run)
    }

    /// How many of the last clients were added, and occur in no command.
    fn unused_clients(&self) -> usize {
        let names = self.simulation.faults().client_names();
        let is_scripted =
            |name: &String| self.saved.script.iter().any(|action| mentions(action.command(), name));
        // A saved run does not say which clients were added. But the script of a playground lets each
        // of its own stand as a candidate, except on the whiteboard, where it lets none.
        let scripts_all = self.simulation.playground().is_some_and(Playground::has_only_candidates)
            && names.first().is_some_and(is_scripted);
        let removable = if scripts_all { names.len() } else { self.added_clients };
        let interventions = self.simulation.interventions();
        let is_unused = |name: &&String| {
            !is_scripted(name) && !interventions.iter().any(|made| mentions(&made.command, name))
        };
        names.iter().rev().take(removable).take_while(is_unused).count()
    }

    /// Interventions after the playhead are left out, as by any other change of the past.
    fn played_again(&mut self, config: Vec<Setting>) -> Result<Self, String> {
        let SavedRun { mut interventions, suspension, .. } = self.save(OpensAt::Start);
        let now_us = self.simulation.position().at_us;
        interventions.retain(|it| it.at_us <= now_us);
        let first_us = interventions.first().map_or(now_us, |it| it.at_us);
        let mut passed = stop_times_us(&self.simulation);
        passed.retain(|at_us| *at_us <= first_us);

        let mut saved = SavedRun { config, ..self.without_interventions() };
        catalog::drop_unused_names(&mut saved);
        let mut run = Self::open(saved, self.origin)?;
        let simulation = &mut run.simulation;
        *simulation.added_stops_mut() = self.simulation.added_stops().to_vec();
        for _ in &passed {
            if stop_times_us(simulation).len() < passed.len() {
                simulation.seek_through_violations(Seek::NextStop);
            }
        }
        let old_us = passed.last().copied().unwrap_or(0);
        let new_us = simulation.position().at_us;
        let play_to = |simulation: &mut Simulation, at_us: u64| {
            let at_us = at_us - old_us + new_us;
            // A seek to the present time would also take the steps that follow a stop.
            if simulation.position().at_us < at_us {
                simulation.seek_through_violations(Seek::To(at_us));
            }
        };
        for intervention in &interventions {
            play_to(simulation, intervention.at_us);
            let suspends = suspension.as_ref().is_some_and(|it| it.precedes(intervention));
            let apply = if suspends { Simulation::what_if } else { Simulation::intervene };
            apply(simulation, &intervention.command).map_err(|error| error.to_string())?;
        }
        play_to(simulation, now_us);
        Ok(Self {
            saved: self.saved.clone(),
            changed_settings: self.changed_settings.clone(),
            ..run
        })
    }
}

fn mentions(command: &str, node: &str) -> bool {
    command.split(|character: char| !character.is_alphanumeric()).any(|word| word == node)
}

/// The times of the script's stops up to the playhead, in order.
fn stop_times_us(simulation: &Simulation) -> Vec<u64> {
    let script = simulation.frame(Window::default()).script;
    let reached = script.iter().filter(|action| action.scripted_stop).filter_map(|action| {
        if let ActionStatus::Done(at_us) = action.state { Some(at_us) } else { None }
    });
    reached.collect()
}
