//! Adds a client for a new candidate, and removes it again when that is undone.

use run_format::Action;
use scene::Window;

use super::Session;
use crate::pane::run::{Origin, Run};
use crate::pane::tree::join_command;
use crate::ui::effect::{Derived, Effects};

impl Session {
    /// Adds a client to the active run and to one that mirrors it, and makes it a candidate.
    pub(crate) fn add_candidate(&mut self, fx: &mut Effects) {
        if has_recorded_stops(&self.runs.active.run) {
            return fx.notify(
                "Another client would change the earlier stops of this slide. Set their number under Details › Settings",
            );
        }
        let changes_both = self.activate_changed_run(fx) || self.runs.is_mirrored();
        let run = self.runs.active.run.with_added_client();
        let run = run.map_err(|error| format!("No client could be added. {error}"));
        let Some(run) = fx.report(run) else { return };
        let Some(command) = join_command(&run.simulation.scene(Window::default())) else {
            return fx.notify("A new client could not join yet. Play the run a little further");
        };
        self.record_change();
        self.runs.active.load_variant(run);
        if let Some(comparison) = self.runs.comparison.as_mut().filter(|_| changes_both)
            && let Ok(run) = comparison.other.run.with_added_client()
        {
            comparison.other.load_variant(run);
        }
        self.player.reset(self.at_us());
        self.inject(&command, fx);
    }

    /// Removes the added clients that no intervention needs.
    pub(super) fn remove_added_clients(&mut self, fx: &mut Effects) {
        for pane in self.runs.iter_mut() {
            if let Some(run) = pane.run.without_unused_clients() {
                pane.load_variant(run);
                fx.invalidate(Derived::Panels);
                fx.invalidate(Derived::AltText);
            }
        }
    }
}

/// Whether this is an edited slide with stops at the times of its events, which a new client shifts.
fn has_recorded_stops(run: &Run) -> bool {
    let is_recorded =
        |action: &Action| action.is_generated() && action.scripted_stop && action.at_us().is_some();
    run.origin == Origin::EditedSlide && run.saved.script.iter().any(is_recorded)
}

#[cfg(test)]
mod tests {
    use playback::{RunEdit, Seek};
    use scene::Window;

    use crate::test_support::{last_notice, workspace};
    use crate::ui::effect::Effects;
    use crate::workspace::Workspace;

    /// The scenario at its question, when its queue is complete.
    fn at_question(scenario: &str) -> Workspace {
        let mut workspace = workspace(&format!("#scenario={scenario}"));
        while workspace.stops().question().is_none() {
            workspace.session.seek(Seek::NextStop, &mut Effects::default());
        }
        workspace
    }

    /// The roles of the clients a second later.
    fn roles(workspace: &mut Workspace) -> String {
        let simulation = &mut workspace.session.runs.active.run.simulation;
        simulation.seek(Seek::To(simulation.position().at_us + 1_000_000), u32::MAX);
        let clients = simulation.scene(Window::default()).actors.split_off(3);
        clients.iter().map(|it| &*it.role).collect::<Vec<_>>().join(" ")
    }

    #[test]
    fn added_clients_join_the_queue_before_the_crash() {
        for scenario in ["election", "herd"] {
            let fx = &mut Effects::default();
            let mut workspace = at_question(scenario);
            for _ in 6..=9 {
                workspace.session.add_candidate(fx);
            }
            assert_eq!(last_notice(fx), None);
            assert_eq!(roles(&mut workspace), format!("Leading{}", " Waiting".repeat(8)));
            workspace.session.add_candidate(fx);
            assert!(last_notice(fx).unwrap().contains("the most clients"));
        }
    }

    #[test]
    fn added_client_keeps_earlier_faults() {
        let fx = &mut Effects::default();
        let mut workspace = at_question("election");
        workspace.session.inject("c1 release", fx);
        assert!(roles(&mut workspace).starts_with("Released Leading"));
        workspace.session.inject("c1 elect /election", fx);
        workspace.session.add_candidate(fx);
        assert_eq!(roles(&mut workspace), "Waiting Leading Waiting Waiting Waiting Waiting");
    }

    #[test]
    fn scenario_returns_with_its_own_digest() {
        let returns: [fn(&mut Workspace, &mut Effects); 2] =
            [Workspace::return_to_script, |it, fx| it.session.change(RunEdit::Undo, fx)];
        for go_back in returns {
            let fx = &mut Effects::default();
            let mut workspace = at_question("election");
            let digest = workspace.pane().position().digest;
            workspace.session.add_candidate(fx);
            assert_ne!(workspace.pane().position().digest, digest);
            go_back(&mut workspace, fx);
            assert_eq!(workspace.pane().position().digest, digest);
        }
    }
}
