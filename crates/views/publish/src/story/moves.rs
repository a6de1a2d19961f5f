//! A move with the picture of its result, and the replay that makes those pictures off screen.

use playback::{ListedMove, Seek, Simulation, StopReason};
use render::cast::panel::{MovePanel, Parties};
use run_format::SavedRun;
use scene::Window;

/// The most steps of a run that are played for its story. A link can ask for any number.
const STEPS_MAX: u64 = 300_000;
const SLICE: u32 = 10_000;

/// A move that has ended.
#[derive(Debug, PartialEq)]
pub struct Move {
    /// Moves are numbered as they become known, and keep their numbers.
    pub id: u32,
    /// What it has done, and its steps.
    pub listed: ListedMove,
    /// The table that it leaves.
    pub panel: MovePanel,
    /// The invariants that are violated by then, in the order of time.
    pub violated: Vec<&'static str>,
}

impl Move {
    /// The move that has just ended at the playhead.
    pub(super) fn at_playhead(id: u32, listed: ListedMove, simulation: &Simulation) -> Self {
        let audience = &listed.audience;
        let parties = Parties {
            movers: audience.actors.iter().map(|node| node.0).collect(),
            hearers: audience.heard.iter().map(|node| node.0).collect(),
            refusers: audience.refusals.iter().map(|(node, _)| node.0).collect(),
        };
        Self {
            id,
            panel: MovePanel::new(&simulation.scene(Window::default()), parties),
            violated: simulation.whiteboard().violated(),
            listed,
        }
    }

    /// Whether the script has made it, and not the user.
    pub const fn is_scripted(&self) -> bool {
        self.listed.intervention.is_none()
    }

    /// Whether this is that move, given that the moves before them are the same.
    pub(super) fn is(&self, listed: &ListedMove) -> bool {
        (self.listed.first_step, self.listed.last_step) == (listed.first_step, listed.last_step)
            && self.listed.command == listed.command
    }
}

/// Opens a run, and plays it to the end of its last move. The error is a message for the user.
pub(super) fn play(run: &SavedRun) -> Result<Simulation, String> {
    let mut simulation = catalog::open(run)?;
    let last_us = run.interventions.last().map_or(0, |last| last.at_us);
    let end_us = if run.script.is_empty() { last_us } else { last_us.max(run.length_us()) };
    while matches!(
        simulation.seek(Seek::To(end_us), SLICE).stop,
        StopReason::StepLimit | StopReason::Violation
    ) {
        if simulation.position().step > STEPS_MAX {
            return Err(format!("The run has more than {STEPS_MAX} steps, too many for a story"));
        }
    }
    simulation.finish_move();
    Ok(simulation)
}
