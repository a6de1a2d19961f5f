//! The runs on screen: the active one, and in a comparison a second one.

use playback::{OpensAt, Simulation};
use publish::run_label;
use run_format::SavedRun;
use run_format::deck::Table;
use system_api::Scenario;
use view_model::MetricTable;

use super::comparison::{Comparison, ComparisonResults};
use super::scenario;
use crate::pane::Pane;
use crate::pane::run::Run;
use crate::ui::effect::Effects;
use crate::ui::intent::MainView;
use crate::ui::slot::Slot;

/// One or two panes.
pub(crate) struct OpenRuns {
    /// The pane that the drawer, the keys and the timeline act on.
    pub(crate) active: Pane,
    pub(crate) comparison: Option<Comparison>,
    /// The built-in scenario that is open.
    pub(crate) scenario: Option<&'static Scenario>,
    /// Whether faults and commands apply to both runs of a comparison.
    pub(crate) mirrors_interventions: bool,
}

impl OpenRuns {
    pub(crate) fn new(active: Pane) -> Self {
        let scenario = scenario::find(&active.run);
        Self { active, comparison: None, scenario, mirrors_interventions: true }
    }

    /// Replaces the active run.
    pub(super) fn load(&mut self, run: Run) {
        self.scenario = scenario::find(&run);
        self.active.load(run);
        if let Some(comparison) = &mut self.comparison {
            comparison.divergence = None;
        }
    }

    pub(crate) fn other(&self) -> Option<&Pane> {
        self.comparison.as_ref().map(|comparison| &comparison.other)
    }

    /// The panes, starting with the active one.
    pub(crate) fn iter_mut(&mut self) -> impl Iterator<Item = &mut Pane> {
        let other = self.comparison.as_mut().map(|comparison| &mut comparison.other);
        std::iter::once(&mut self.active).chain(other)
    }

    pub(crate) fn get_mut(&mut self, slot: Slot) -> Option<&mut Pane> {
        self.iter_mut().find(|pane| pane.slot == slot)
    }

    /// The panes from left to right.
    pub(crate) fn in_order(&self) -> Vec<&Pane> {
        let mut panes: Vec<&Pane> = std::iter::once(&self.active).chain(self.other()).collect();
        if self.active.slot == Slot::Second {
            panes.reverse();
        }
        panes
    }

    /// The active simulation and the other one.
    pub(super) fn simulations(&mut self) -> (&mut Simulation, Option<&mut Simulation>) {
        let other = self.comparison.as_mut().map(|it| &mut it.other.run.simulation);
        (&mut self.active.run.simulation, other)
    }

    /// Makes the pane in this slot active, and returns whether that is a change.
    pub(crate) fn activate(&mut self, slot: Slot) -> bool {
        let Some(comparison) = self.comparison.as_mut().filter(|it| it.other.slot == slot) else {
            return false;
        };
        std::mem::swap(&mut self.active, &mut comparison.other);
        self.active.command_error = None;
        true
    }

    /// Whether the other run is at a different time than the active one, and can catch up.
    pub(crate) fn is_out_of_sync(&self) -> bool {
        self.other().filter(|other| !other.run.simulation.is_held()).is_some_and(|other| {
            other.is_restoring || other.position().at_us != self.active.position().at_us
        })
    }

    pub(crate) fn set_main_view(&mut self, view: Option<MainView>) {
        self.iter_mut().for_each(|pane| pane.main_view = view);
    }

    /// Sets the main view for a new run. A system without a tree has no choice to make, so the
    /// user's choice is kept for the next system.
    pub(crate) fn suggest_main_view(&mut self, view: Option<MainView>) {
        if self.active.run.system.has_tree {
            self.set_main_view(view);
        }
    }

    pub(crate) fn dismiss_violations(&mut self) {
        for pane in self.iter_mut() {
            pane.dismissed_violation = pane.data.frame.reported.as_ref().map(|it| it.step);
        }
    }

    /// The name of the built-in scenario that the runs started as.
    pub(crate) fn scenario_name(&self) -> Option<&'static str> {
        let mut runs = self.in_order().into_iter().map(|pane| pane.run.without_interventions());
        scenario::find_exact(&runs.next()?, runs.next().as_ref()).map(|scenario| scenario.slug)
    }

    /// Names a compared run by what distinguishes it: its system, else its settings, else the
    /// first scripted command that the other run lacks. Beside a baseline, that is the intervention.
    pub(crate) fn label(&self, pane: &Pane) -> String {
        if let Some(slot) = self.comparison.as_ref().and_then(|it| it.replay) {
            return if slot == pane.slot { pane.run.title() } else { "As it happened" }.to_owned();
        }
        if let Some(changed) = self.changed_run()
            && let Some(cause) = changed.run.simulation.consequences().interventions_text()
        {
            return format!(
                "{} {cause}",
                if changed.slot == pane.slot { "With" } else { "Without" }
            );
        }
        let other = self.other().filter(|it| it.slot != pane.slot).unwrap_or(&self.active);
        let [this, other] = [pane, other].map(|it| (&*it.run.saved, &it.data.settings[..]));
        run_label(&pane.run.simulation, this, other)
    }

    /// The metrics of both runs of a comparison.
    pub(crate) fn metric_table(&self) -> Option<MetricTable> {
        let panes: [&Pane; 2] = self.in_order().try_into().ok()?;
        let labels = panes.map(|pane| self.label(pane));
        Some(MetricTable::new(labels, panes.map(|pane| &pane.data.panel_frame.metrics)))
    }

    /// What the Metrics tab shows of a comparison.
    pub(crate) fn comparison_results(&self) -> Option<ComparisonResults> {
        Some(self.comparison.as_ref()?.results(self.metric_table()?))
    }

    /// The main view of a system with a tree, unless the user chooses another.
    pub(crate) fn default_main_view(&self) -> MainView {
        self.scenario.map_or(MainView::Tree, |scenario| scenario.thumbnail.into())
    }

    /// The main view that a pane shows. `None` if its system has no tree.
    pub(crate) fn main_view(&self, pane: &Pane) -> Option<MainView> {
        pane.run.system.has_tree.then(|| pane.main_view.unwrap_or_else(|| self.default_main_view()))
    }

    pub(crate) fn toggle_main_view(&mut self, fx: &mut Effects) {
        let is_hidden = render::tree::panel(&self.active.data.frame.scene).is_none();
        match self.main_view(&self.active) {
            Some(_) if is_hidden => fx.notify("The lesson hides the tree at this point"),
            Some(MainView::Tree) => self.set_main_view(Some(MainView::Logs)),
            Some(MainView::Logs) => self.set_main_view(Some(MainView::Tree)),
            None => fx.notify("This system has no tree"),
        }
    }

    /// Whether the nodes of a run are on their way to new positions, which also needs frames.
    pub(crate) fn has_moving_nodes(&self) -> bool {
        self.in_order().iter().any(|pane| pane.data.is_moving())
    }

    /// Moves those nodes on, and returns whether there were any.
    pub(crate) fn move_nodes(&mut self, elapsed_ms: f64) -> bool {
        self.iter_mut().fold(false, |any, pane| pane.data.move_nodes(elapsed_ms) | any)
    }

    pub(super) fn find_divergence(&mut self) {
        if let Some(comparison) = &mut self.comparison {
            comparison.find_divergence(&mut self.active);
        }
    }

    /// In a comparison of a run with its baseline, the run that has the interventions.
    pub(crate) fn changed_run(&self) -> Option<&Pane> {
        let (active, other) = (&self.active, self.other()?);
        let mut orders = [(active, other), (other, active)].into_iter();
        orders
            .find(|(a, b)| {
                a.run.simulation.consequences().has_baseline(b.run.simulation.timeline())
            })
            .map(|(pane, _)| pane)
    }

    /// Whether the user's faults and commands apply to both runs. A baseline never gets them.
    pub(crate) fn is_mirrored(&self) -> bool {
        self.mirrors_interventions && self.changed_run().is_none()
    }

    /// Applies each pane's choice of the main picture, and returns whether any has changed.
    pub(super) fn choose_main_pictures(&mut self) -> bool {
        let default = self.default_main_view();
        self.iter_mut().fold(false, |any, pane| pane.choose_main_picture(default) | any)
    }

    /// Lists the differences between the runs of a comparison.
    pub(crate) fn analyse_comparison(&mut self) {
        let Ok(panes) = <[&Pane; 2]>::try_from(self.in_order()) else { return };
        let runs = panes.map(|pane| pane.run.save(OpensAt::Start));
        if let Some(comparison) = &mut self.comparison {
            comparison.analyse(runs);
        }
    }

    /// The slot of the run that a replay or a baseline was opened for.
    pub(super) fn original_slot(&self) -> Option<Slot> {
        let replay = self.comparison.as_ref().and_then(|it| it.replay);
        replay.map(Slot::other).or_else(|| self.changed_run().map(|pane| pane.slot))
    }

    /// The user's own second run, which comes back when a replay or a baseline closes.
    pub(super) fn own_second_run(&self) -> Option<SavedRun> {
        let comparison = self.comparison.as_ref()?;
        if comparison.replay == Some(comparison.other.slot) || self.changed_run().is_some() {
            comparison.displaced.clone()
        } else {
            Some(comparison.other.run.simulation.save(OpensAt::Start))
        }
    }

    pub(super) fn take_displaced(&mut self) -> Option<SavedRun> {
        self.comparison.as_mut()?.displaced.take()
    }

    /// The key table on screen, in a system that has two.
    pub(crate) fn shown_table(&self) -> Option<Table> {
        self.main_view(&self.active).map(|view| match view {
            MainView::Tree => Table::Tree,
            MainView::Logs => Table::Logs,
        })
    }
}
