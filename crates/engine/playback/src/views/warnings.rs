//! Finds the parts of a run that have no effect: unknown nodes, refused actions and unused settings.

use std::collections::BTreeSet;

use protocol::NodeId;
use run_format::{Detail, Focus, Presentation, Trigger};
use system_api::{action_warning, condition_warning};
use view_model::{Warning, WarningKind};

use super::Simulation;

impl Simulation {
    /// The unknown nodes and unused settings in the run as it was opened.
    pub fn warnings(&self) -> Vec<Warning> {
        let config = self.config();
        let unused = config.settings.unused().into_iter();
        let unused = unused.map(|message| Warning { kind: WarningKind::UnusedSetting, message });
        let roster = &config.roster;
        let nodes = roster.names((0..roster.count()).map(NodeId));
        let ineffective =
            self.ineffective_actions().into_iter().map(|(location, (kind, reason))| {
                let message = if kind == WarningKind::UnknownNode {
                    format!("{location}: {reason}. The nodes of this run are {nodes}")
                } else {
                    format!("{location} is refused: {}", reason.trim_end_matches('.'))
                };
                Warning { kind, message }
            });
        unused.chain(ineffective).collect()
    }

    fn unknown_node(&self, presentation: &Presentation) -> Option<(WarningKind, String)> {
        let focused = presentation.focus.iter().flatten().flat_map(Focus::nodes);
        let hidden = presentation.hide.iter().flatten().filter_map(Detail::node);
        let mut names = focused.map(|it| (it, "focus")).chain(hidden.map(|it| (it, "hide")));
        let (name, field) = names.find(|(name, _)| self.config().roster.node(name).is_none())?;
        Some((WarningKind::UnknownNode, format!("Unknown node “{name}” in `{field}`")))
    }

    /// Each distinct reason, with the first action to which it applies.
    fn ineffective_actions(&self) -> Vec<(String, (WarningKind, String))> {
        let (_, (start, _)) = self.checkpoints.before(0).expect("the start is always kept");
        let world = start.world();
        let mut found = Vec::new();
        for (action, number) in self.saved.script.iter().zip(1..) {
            let in_condition = match &action.trigger {
                Trigger::When(condition) => condition_warning(world.config(), condition),
                Trigger::At(_) => None,
            };
            let in_condition = in_condition.map(|reason| (WarningKind::UnknownNode, reason));
            let reasons = in_condition.into_iter().chain(action_warning(world, action.command()));
            let reasons = reasons.chain(self.unknown_node(&action.presentation));
            found.extend(reasons.map(|reason| (format!("Action {number}"), reason)));
        }
        let in_run = self.unknown_node(&self.saved.presentation);
        found.extend(in_run.map(|reason| ("Scenario".to_owned(), reason)));
        for (intervention, number) in self.saved.interventions.iter().zip(1..) {
            let reason = action_warning(world, &intervention.command);
            found.extend(reason.map(|reason| (format!("Intervention {number}"), reason)));
        }
        let mut reported = BTreeSet::new();
        found.retain(|(_, (_, reason))| reported.insert(reason.clone()));
        found
    }
}
