//! How wide the logs of a scripted run become. It is known when the run opens, so the logs get only
//! the room that they need, and the picture keeps its size throughout.

use playback::Simulation;
use scene::{Panel, Window};

use crate::panels::full_log_width;

/// The possible widths in CSS pixels, as in `frame.css`.
const WIDTHS: [u16; 6] = [160, 230, 300, 370, 440, 520];
/// The width of logs that no script bounds. They show their newest entries.
const OPEN_ENDED: u16 = 440;

/// Plans the tables of a run, and returns the width that shows the whole logs at every pause point,
/// beside the cluster. `None` if the run has no logs, or if they are wider than any of [`WIDTHS`].
pub(super) fn plan_log_room(simulation: &mut Simulation) -> Option<u16> {
    let Some(panels) = simulation.plan_tables() else {
        return widest_log(&simulation.scene(Window::default()).panels).and(Some(OPEN_ENDED));
    };
    let widest = widest_log(&panels)?;
    WIDTHS.into_iter().find(|width| widest <= f64::from(*width))
}

fn widest_log(panels: &[Panel]) -> Option<f64> {
    let width =
        |it: &Panel| if let Panel::Log(log) = it { Some(full_log_width(log)) } else { None };
    panels.iter().filter_map(width).reduce(f64::max)
}

#[cfg(test)]
mod tests {
    use super::OPEN_ENDED;
    use crate::app::test_support::workspace;

    #[test]
    fn log_panel_width_follows_longest_log() {
        let room = |link| workspace(link).pane().log_room;
        let [election, partition] = ["#deck=raft&slide=3", "#deck=raft&slide=7"].map(room);
        assert!(election.unwrap() < partition.unwrap(), "{election:?} {partition:?}");
        assert_eq!(room(""), Some(OPEN_ENDED), "a run without a script");
        assert_eq!(room("#deck=raft&slide=8"), Some(OPEN_ENDED), "a task");
    }
}
