//! The panels of a scene, with what only the whole run knows: discarded log entries, and how many
//! rows a table of rounds needs.

use run_format::{Action, SavedRun};
use scene::{Panel, Window};

use super::Simulation;
use crate::{Seek, StopReason};

/// How many steps may lie between two pause points. More would delay the opening of the run.
const LOOK_AHEAD_STEPS: u32 = 3_000;
/// A table of rounds has room for at least this many, so that a fault can add one.
const ROWS_MIN: usize = 2;

impl Simulation {
    /// Looks ahead through the script, and from now on gives the table of rounds only the rows that
    /// it has at the last pause point. The playhead does not move.
    ///
    /// Returns the panels at the start and at every pause point, or `None` if the script does not
    /// bound them: it has no pause point, has a task, or is too long.
    pub fn plan_tables(&mut self) -> Option<Vec<Panel>> {
        let script = &self.saved.script;
        if !script.iter().any(Action::is_pause_point) || script.iter().any(Action::is_task) {
            return None;
        }
        let (interventions, digests, position) = Default::default();
        let scripted = SavedRun { interventions, digests, position, ..self.saved.clone() };
        let mut copy = Self::new(self.system, &scripted).ok()?;
        let mut panels = copy.scene(Window::default()).panels;
        while copy.has_pause_point_left() {
            let stop = copy.seek(Seek::NextPausePoint, LOOK_AHEAD_STEPS).stop;
            if !matches!(stop, StopReason::PausePoint | StopReason::Violation) {
                return None;
            }
            panels.extend(copy.scene(Window::default()).panels);
        }
        if let Some(Panel::Grid(grid)) = copy.panels(Window::default()).first() {
            let rows = grid.rows.len().max(ROWS_MIN).min(grid.rows_max);
            self.planned_rows = Some(rows);
            for panel in &mut panels {
                if let Panel::Grid(grid) = panel {
                    grid.rows_max = rows;
                }
            }
        }
        Some(panels)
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
