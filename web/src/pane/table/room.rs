//! How large the table of a scripted run becomes. It is known when the run opens, so the table gets
//! only the room that it needs, and the picture keeps its size throughout.

use playback::Simulation;
use scene::{GridPanel, Panel, Window};

use super::logs::full_log_width;

/// The possible widths in CSS pixels, as in `frame.css`.
const WIDTHS: [u16; 6] = [160, 230, 300, 370, 440, 520];
/// The width of logs that no script bounds. They show their newest entries.
const OPEN_ENDED: u16 = 440;

/// The room of the key table throughout a run.
pub(crate) struct TableRoom {
    /// The width that shows the whole logs at every pause point, beside the cluster. `None` if the
    /// run has no logs, or if they are wider than any of [`WIDTHS`].
    pub(crate) log_width: Option<u16>,
    /// In a run without logs, the table of rounds as the script leaves it.
    pub(crate) grid: Option<GridPanel>,
}

impl TableRoom {
    /// Plans the tables of a run.
    pub(crate) fn plan(simulation: &mut Simulation) -> Self {
        let Some(panels) = simulation.plan_tables() else {
            let widest = widest_log(&simulation.scene(Window::default()).panels);
            return Self { log_width: widest.and(Some(OPEN_ENDED)), grid: None };
        };
        if let Some(widest) = widest_log(&panels) {
            let log_width = WIDTHS.into_iter().find(|width| widest <= f64::from(*width));
            return Self { log_width, grid: None };
        }
        let grid = |panel| if let Panel::Grid(grid) = panel { Some(grid) } else { None };
        Self { log_width: None, grid: panels.into_iter().rev().find_map(grid) }
    }
}

fn widest_log(panels: &[Panel]) -> Option<f64> {
    let width =
        |it: &Panel| if let Panel::Log(log) = it { Some(full_log_width(log)) } else { None };
    panels.iter().filter_map(width).reduce(f64::max)
}

#[cfg(test)]
mod tests {
    use super::OPEN_ENDED;
    use crate::test_support::workspace;

    #[test]
    fn log_panel_width_follows_longest_log() {
        let room = |link| workspace(link).pane().table_room.log_width;
        let [election, partition] = ["#deck=raft&slide=3", "#deck=raft&slide=7"].map(room);
        assert!(election.unwrap() < partition.unwrap(), "{election:?} {partition:?}");
        assert_eq!(room(""), Some(OPEN_ENDED), "a run without a script");
        assert_eq!(room("#deck=raft&slide=8"), Some(OPEN_ENDED), "a task");
    }
}
