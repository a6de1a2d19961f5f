//! The panels of a scene, with what only the whole run knows: discarded log entries, and how many
//! rows a table of rounds needs.

use scene::{GridPanel, Panel, Window};
use system_api::Cluster;
use verify::Run;

use super::Simulation;

/// A run whose last pause point is further away than this gets a table of the full size.
const LOOK_AHEAD_STEPS: u32 = 3_000;
/// A table of rounds has room for at least this many, so that a fault can add one.
const ROWS_MIN: usize = 2;

impl Simulation {
    /// Plays a copy of the run to its last pause point, and from now on gives the table of rounds
    /// only the rows that it has there. The playhead does not move.
    pub fn plan_tables(&mut self) {
        let pause_points = self.saved.script.iter().filter(|it| it.is_pause_point()).count();
        let can_shrink = self.main_grid(&self.run).is_some_and(|it| it.rows.len() < it.rows_max);
        if pause_points == 0 || !can_shrink {
            return;
        }
        let (mut run, end, mut events) = (self.run.clone(), self.look_ahead_end(), Vec::new());
        for _ in 0..LOOK_AHEAD_STEPS {
            events.clear();
            if pause_points <= run.pause_points().len() {
                self.planned_rows = self.main_grid(&run).map(|it| it.rows.len().max(ROWS_MIN));
                return;
            }
            if run.advance(&self.script, end, &mut events).is_none() {
                return;
            }
        }
    }

    /// The first panel, if it is a table of rounds.
    fn main_grid(&self, run: &Run<Cluster>) -> Option<GridPanel> {
        let panels = self.system.panels(run.world(), run.observed(), Window::default());
        if let Panel::Grid(grid) = panels.into_iter().next()? { Some(grid) } else { None }
    }

    /// The panels at the playhead.
    pub(super) fn panels(&self, window: Window) -> Vec<Panel> {
        let mut panels = self.system.panels(self.world(), self.run.observed(), window);
        if let (Some(Panel::Grid(grid)), Some(rows)) = (panels.first_mut(), self.planned_rows) {
            grid.rows_max = rows;
            grid.rows.drain(..grid.rows.len().saturating_sub(rows));
        }
        for panel in &mut panels {
            if let Panel::Log(log) = panel {
                self.strike_out(log);
            }
        }
        panels
    }
}
