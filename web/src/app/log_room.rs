//! How wide the logs of a scripted run become. It is known when the run opens, so the logs get only
//! the room that they need, and the picture keeps its size throughout.

use catalog::decks::{pause_points_reached, seek_pause_point};
use playback::{NextPausePoint, Simulation};
use run_format::Action;
use scene::{Panel, Scene, Window};

use super::run::Run;
use crate::panels::full_log_width;

/// The possible widths in CSS pixels, as in `frame.css`.
const WIDTHS: [u16; 6] = [160, 230, 300, 370, 440, 520];
/// The width of logs that no script bounds. They show their newest entries.
const OPEN_ENDED: u16 = 440;
/// How many steps may lie between two pause points. More would delay the opening of the run.
const LOOKAHEAD_STEPS: u32 = 3_000;

/// The width that shows the whole logs at every pause point, beside the cluster. `None` if the run
/// has no logs, or if they are wider than any of [`WIDTHS`].
pub(super) fn log_room(run: &mut Run) -> Option<u16> {
    let frame = run.simulation.frame(Window::default());
    let (mut widest, (_, count)) = (log_width(&frame.scene), pause_points_reached(&frame));
    // A lesson may hide the logs at first.
    if widest.is_none() && run.saved.script.iter().all(|it| it.presentation.hide.is_none()) {
        return None;
    }
    if count == 0 || run.saved.script.iter().any(Action::is_task) {
        return widest.and(Some(OPEN_ENDED));
    }
    let mut copy = Simulation::open(run.system.system, &run.without_interventions()).ok()?;
    for number in 1..=count {
        match copy.next_pause_point(LOOKAHEAD_STEPS) {
            NextPausePoint::At(_) => seek_pause_point(&mut copy, number),
            NextPausePoint::NoneLeft => break,
            NextPausePoint::Never | NextPausePoint::BeyondLimit => {
                return widest.and(Some(OPEN_ENDED));
            }
        }
        let width = log_width(&copy.scene(Window::default()));
        widest = width.into_iter().chain(widest).reduce(f64::max);
    }
    let widest = widest?;
    WIDTHS.into_iter().find(|width| widest <= f64::from(*width))
}

fn log_width(scene: &Scene) -> Option<f64> {
    let mut panels = scene.panels.iter();
    panels.find_map(|it| if let Panel::Log(log) = it { Some(full_log_width(log)) } else { None })
}

#[cfg(test)]
mod tests {
    use super::OPEN_ENDED;
    use crate::app::test_support::workspace;

    #[test]
    fn room_follows_longest_log() {
        let room = |link| workspace(link).pane().log_room;
        let [election, partition] = ["#deck=raft&slide=3", "#deck=raft&slide=7"].map(room);
        assert!(election.unwrap() < partition.unwrap(), "{election:?} {partition:?}");
        assert_eq!(room(""), Some(OPEN_ENDED), "a run without a script");
        assert_eq!(room("#deck=raft&slide=8"), Some(OPEN_ENDED), "a task");
    }
}
