//! A run as it was written: its settings, and the parts of it that do not do what they seem to.

use std::collections::BTreeSet;

use protocol::NodeId;
use run_format::{Action, Detail, Focus, Presentation, SavedRun, Trigger};
use sim::{Fault, World};
use system_api::{
    Cluster, action_warning, condition_obstacle, condition_warning, read_commands, surprises,
    unknown_move,
};
use view_model::{SettingForm, SettingKind, Warning, WarningKind};

use crate::timeline::Timeline;

/// A run as it was opened.
pub struct RunSetup<'a> {
    saved: &'a SavedRun,
    /// The world before the first step.
    start: &'a World<Cluster>,
}

impl<'a> RunSetup<'a> {
    pub(crate) fn of(timeline: &'a Timeline) -> Self {
        Self { saved: timeline.saved(), start: timeline.history().checkpoint(0).run.world() }
    }

    /// The settings of this run and its nodes.
    pub fn config(&self) -> &'a system_api::Config {
        self.start.config()
    }

    /// The settings of this run, as a form.
    pub fn settings(&self) -> Vec<SettingForm> {
        let mut all = self.start.config().settings.form();
        all.extend(common_settings(self.saved));
        all
    }

    /// The warnings about the settings, and then those about the commands.
    pub fn warnings(&self) -> Vec<Warning> {
        let config = self.start.config();
        let mut warnings = Vec::new();
        for message in config.settings.unused() {
            warnings.push(Warning { kind: WarningKind::UnusedSetting, message });
        }
        for message in config.settings.changed() {
            warnings.push(Warning { kind: WarningKind::ChangedValue, message });
        }
        let nodes = config.roster.names((0..config.roster.count()).map(NodeId));
        for (location, (kind, reason)) in self.doubtful_actions() {
            let message = match kind {
                WarningKind::UnknownNode => {
                    format!("{location}: {reason}. The nodes of this run are {nodes}")
                }
                WarningKind::RefusedAction => {
                    format!("{location} is refused: {}", reason.trim_end_matches('.'))
                }
                WarningKind::UnusedSetting
                | WarningKind::ChangedValue
                | WarningKind::ImpossibleState
                | WarningKind::CutOffClients
                | WarningKind::ImpossibleCondition => {
                    format!("{location} {reason}")
                }
            };
            warnings.push(Warning { kind, message });
        }
        warnings
    }

    /// A warning about typed text, if one of its commands takes effect with another value than it
    /// seems to ask for. [`Self::warnings`] covers only the run as it was opened.
    pub fn changed_value(&self, text: &str) -> Option<String> {
        let commands = read_commands(self.start, text).ok()?;
        let commands: Vec<&str> = commands.iter().map(String::as_str).collect();
        let mut found = surprises(self.start, &commands).into_iter().flatten();
        let (_, clause) = found.find(|(kind, _)| *kind == WarningKind::ChangedValue)?;
        Some(format!("This command {clause}"))
    }

    fn unknown_node(&self, presentation: &Presentation) -> Option<(WarningKind, String)> {
        let focused = presentation.focus.iter().flatten().flat_map(Focus::nodes);
        let hidden = presentation.hide.iter().flatten().filter_map(Detail::node);
        let mut names = focused.map(|it| (it, "focus")).chain(hidden.map(|it| (it, "hide")));
        let (name, field) =
            names.find(|(name, _)| self.start.config().roster.node(name).is_none())?;
        Some((WarningKind::UnknownNode, format!("Unknown node “{name}” in `{field}`")))
    }

    fn doubtful_condition(&self, condition: &str) -> Option<(WarningKind, String)> {
        let config = self.start.config();
        if let Some(reason) = condition_warning(config, condition) {
            return Some((WarningKind::UnknownNode, reason));
        }
        let obstacle = condition_obstacle(config, condition)?;
        Some((WarningKind::ImpossibleCondition, format!("waits for “{condition}”, but {obstacle}")))
    }

    /// Each distinct reason, with the first action to which it applies.
    fn doubtful_actions(&self) -> Vec<(String, (WarningKind, String))> {
        let world = self.start;
        let scripted = self.saved.script.iter().map(Action::command);
        let entered = self.saved.interventions.iter().map(|it| it.command.as_str());
        let mut surprises =
            surprises(world, &scripted.chain(entered).collect::<Vec<_>>()).into_iter();
        let mut in_command = |text| action_warning(world, text).or(surprises.next().flatten());
        let mut found = Vec::new();
        for (action, number) in self.saved.script.iter().zip(1..) {
            let in_condition = match &action.trigger {
                Trigger::When(condition) => self.doubtful_condition(condition),
                Trigger::At(_) => None,
            };
            let reasons = in_condition.into_iter().chain(in_command(action.command()));
            let reasons = reasons.chain(self.unknown_node(&action.presentation));
            let in_moves =
                action.solution.moves.iter().filter_map(|word| unknown_move(world, word));
            let reasons =
                reasons.chain(in_moves.map(|reason| (WarningKind::RefusedAction, reason)));
            found.extend(reasons.map(|reason| (format!("Action {number}"), reason)));
        }
        let in_run = self.unknown_node(&self.saved.presentation);
        found.extend(in_run.map(|reason| ("Scenario".to_owned(), reason)));
        for (id, _) in self.saved.names.iter() {
            if world.config().roster.node(id).is_none() {
                let reason = format!("Unknown node “{id}” in `names`");
                found.push(("Scenario".to_owned(), (WarningKind::UnknownNode, reason)));
            }
        }
        for (intervention, number) in self.saved.interventions.iter().zip(1..) {
            let reason = in_command(&intervention.command);
            found.extend(reason.map(|reason| (format!("Intervention {number}"), reason)));
        }
        let mut reported = BTreeSet::new();
        found.retain(|(_, (_, reason))| reported.insert(reason.clone()));
        found
    }
}

/// The settings that every run has.
fn common_settings(saved: &SavedRun) -> [SettingForm; 4] {
    let form = |key: &str, label: &str, value: String, help: &str, kind| SettingForm {
        key: key.to_owned(),
        label: label.to_owned(),
        effective: value.clone(),
        value,
        help: help.to_owned(),
        kind,
    };
    let network = saved.network;
    let seed = saved.seed.to_string();
    let loss = network.loss_permille.to_string();
    [
        form(
            "delay",
            "Network latency",
            network.delay.to_string(),
            "One-way delay of a message, such as constant 10ms, uniform 10ms 15ms or exponential \
             5ms 10ms",
            SettingKind::Text,
        ),
        form(
            "loss",
            "Message loss (per 1000)",
            loss,
            "How many of every 1000 messages are dropped at random",
            SettingKind::Number(0, u64::from(Fault::LOSS_PERMILLE_MAX)),
        ),
        form(
            "fsync",
            "fsync latency",
            saved.fsync.to_string(),
            "Time for a write to become durable, such as constant 2ms or uniform 1ms 2ms",
            SettingKind::Text,
        ),
        form(
            "seed",
            "Seed",
            seed,
            "Seed of the random number generator: the same seed always gives the same run",
            SettingKind::Number(0, u64::MAX),
        ),
    ]
}
