//! How large the table of a scripted run becomes. It is known when the run opens, so the table gets
//! only the room that it needs, and the picture keeps its size throughout.

use playback::Simulation;
use render::log_columns::{OPEN_ENDED_ROOM, room};
use scene::{GridPanel, Panel, Window};

/// The room of the key table throughout a run.
pub(crate) struct TableRoom {
    /// The width that shows the whole logs at every stop, beside the cluster. `None` if the
    /// run has no logs, or if they are too wide for that.
    pub(crate) log_width: Option<u16>,
    /// In a run without logs, the table of rounds as the script leaves it.
    pub(crate) grid: Option<GridPanel>,
    /// Whether it fits the stops of a script. Otherwise it has room for whatever may come.
    pub(crate) is_planned: bool,
    /// The tables at those stops.
    pub(crate) panels: Vec<Panel>,
}

impl TableRoom {
    /// Plans the tables of a run.
    pub(crate) fn plan(simulation: &mut Simulation) -> Self {
        let Some(panels) = simulation.plan_tables() else {
            let has_logs = super::logs::has_logs(&simulation.scene(Window::default()));
            let log_width = has_logs.then_some(OPEN_ENDED_ROOM);
            return Self { log_width, grid: None, is_planned: false, panels: Vec::new() };
        };
        if panels.iter().any(|panel| matches!(panel, Panel::Log(_))) {
            let log_width = room(&panels, &simulation.scene(Window::default()));
            return Self { log_width, grid: None, is_planned: true, panels };
        }
        let grid =
            |panel: &Panel| if let Panel::Grid(grid) = panel { Some(grid.clone()) } else { None };
        Self { log_width: None, grid: panels.iter().rev().find_map(grid), is_planned: true, panels }
    }
}

#[cfg(test)]
mod tests {
    use super::OPEN_ENDED_ROOM;
    use crate::test_support::workspace;

    #[test]
    fn log_panel_width_follows_longest_log() {
        let room = |link| workspace(link).pane().table_room.log_width;
        let [short, long] =
            ["#deck=raft&slide=introduction", "#deck=raft&slide=figure-7"].map(room);
        assert!(short.unwrap() < long.unwrap(), "{short:?} {long:?}");
        assert_eq!(room(""), Some(OPEN_ENDED_ROOM), "a run without a script");
        assert_eq!(room("#deck=raft&slide=task-leader-returns"), Some(OPEN_ENDED_ROOM), "a task");
    }
}
