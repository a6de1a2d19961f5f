//! The panels of a scene, with what only the whole run knows: discarded log entries, and how many
//! rows a table of rounds needs.

use protocol::{NodeId, NodeSet};
use run_format::Detail;
use run_format::{Action, SavedRun};
use scene::{LogPanel, LogRow, Panel, Scene, Window};

use super::{Picture, hide, mechanism};
use crate::input::control::StopReason;
use crate::story::script::ScriptProgress;
use crate::story::scripted_stops::Navigator;
use crate::story::what_if::Stops;
use crate::timeline::Timeline;
use crate::timeline::discards::Discard;

/// How many steps may lie between two stops. More would delay the opening of the run.
const LOOK_AHEAD_STEPS: u32 = 3_000;
/// A table of rounds has room for at least this many, so that a fault can add one.
const ROWS_MIN: usize = 2;
/// A discarded entry is shown this long, and in any case at the next stop.
const DISCARD_US: u64 = 500_000;

/// The size of a run's tables.
#[derive(Clone, Copy, Default)]
pub(crate) struct Tables {
    /// The rows that the table of rounds needs, if [`Self::plan`] has found that out.
    rows: Option<usize>,
}

impl Tables {
    /// See [`crate::Simulation::plan_tables`]. It needs the discards of a history, so it plays a
    /// timeline of its own and no replay.
    pub(crate) fn plan(&mut self, timeline: &Timeline) -> Option<Vec<Panel>> {
        let script = &timeline.saved().script;
        if !script.iter().any(Action::is_stop) || script.iter().any(Action::is_task) {
            return None;
        }
        let scripted = SavedRun {
            interventions: Vec::new(),
            digests: Vec::new(),
            position: None,
            ..timeline.saved().clone()
        };
        let mut copy =
            Timeline::open(timeline.playhead().world().config().system, &scripted).ok()?;
        let (unplanned, window, spares) = (Self::default(), Window::default(), NodeSet::default());
        let mut panels = unplanned.scene(&copy, window, spares).panels;
        while ScriptProgress::of(&copy).has_scripted_stop_left() {
            let navigator = Navigator { timeline: &mut copy, stops: &Stops::default() };
            let stop = navigator.seek_next(LOOK_AHEAD_STEPS);
            if !matches!(stop, StopReason::ScriptedStop | StopReason::Violation) {
                return None;
            }
            panels.extend(unplanned.scene(&copy, window, spares).panels);
        }
        if let Some(Panel::Grid(grid)) = unplanned.panels(&copy, window, spares).first() {
            let rows = grid.rows.len().max(ROWS_MIN).min(grid.rows_max);
            self.rows = Some(rows);
            for panel in &mut panels {
                if let Panel::Grid(grid) = panel {
                    grid.rows_max = rows;
                }
            }
        }
        Some(panels)
    }

    /// The scene at the playhead, with tables of this size.
    pub(crate) fn scene(self, timeline: &Timeline, window: Window, spares: NodeSet) -> Scene {
        let playhead = timeline.playhead();
        let picture = Picture::new(&playhead.run, playhead.at, timeline.saved().clock);
        let panels = self.panels(timeline, window, spares);
        let mut scene = picture.scene(panels, spares);
        mechanism::mark(&mut scene, timeline, window);
        let script = ScriptProgress::of(timeline);
        let mut hidden: Vec<_> = script.hidden_details().collect();
        hidden.extend(window.hides_clients.then_some(&Detail::Clients));
        hide::hide(&hidden, &mut scene);
        let saved = timeline.saved();
        let mut later = saved.script.iter().filter_map(|action| action.presentation.hide.as_ref());
        let from_start = saved.presentation.hide.iter().flatten().any(|it| *it == Detail::Clients);
        scene.omits_clients = window.hides_clients
            || from_start
                && hidden.contains(&&Detail::Clients)
                && later.all(|details| details.contains(&Detail::Clients));
        if script.open_question().is_some_and(|action| !action.is_task()) {
            hide::what_no_node_knows(&mut scene);
        }
        scene
    }

    fn panels(self, timeline: &Timeline, window: Window, spares: NodeSet) -> Vec<Panel> {
        let run = &timeline.playhead().run;
        let mut panels = run.world().config().system.panels(run.world(), run.observed(), window);
        if let (Some(Panel::Grid(grid)), Some(rows)) = (panels.first_mut(), self.rows) {
            grid.rows_max = rows;
            grid.rows.drain(..grid.rows.len().saturating_sub(rows));
        }
        for panel in &mut panels {
            if let Panel::Log(log) = panel {
                if window.log_first.is_none() {
                    log.earlier = earlier_window(timeline, log, window, spares).map(Box::new);
                }
                shown_discards(timeline).for_each(|discard| strike_out(log, discard));
            }
        }
        panels
    }
}

/// The window in which the member that is furthest behind parts from the others, if that is before the
/// window of the newest entries.
fn earlier_window(
    timeline: &Timeline,
    newest: &LogPanel,
    window: Window,
    spares: NodeSet,
) -> Option<LogPanel> {
    // Logs agree on what is committed. A node that is down may not know how much that is.
    let agreed = |row: &LogRow| if row.commit == 0 { row.length } else { row.commit };
    let members = newest.rows.iter().filter(|row| !spares.contains(NodeId(row.actor)));
    let least = members.map(agreed).min()?;
    if newest.first == 1 || newest.first <= least {
        return None;
    }
    let run = &timeline.playhead().run;
    let log_first = Some(least.saturating_sub(LogPanel::COLUMNS_MAX / 2));
    let window = Window { log_first, ..window };
    let panels = run.world().config().system.panels(run.world(), run.observed(), window);
    let log_of = |panel| if let Panel::Log(log) = panel { Some(log) } else { None };
    panels.into_iter().find_map(log_of)
}

/// The discards that the audience should still see at the playhead, newest first.
fn shown_discards(timeline: &Timeline) -> impl Iterator<Item = &Discard> {
    let playhead = timeline.playhead();
    let script = ScriptProgress::of(timeline);
    let passed = playhead.run.scripted_stops().len();
    timeline.history().discards.recent(playhead.steps()).filter(move |it| {
        playhead.at.0 <= it.at.0 + DISCARD_US
            || (passed == it.scripted_stops + 1 && script.scripted_stop_here().is_some())
            || (passed == it.scripted_stops && script.has_scripted_stop_left())
    })
}

/// Adds discarded entries to the row of their node.
fn strike_out(panel: &mut LogPanel, discard: &Discard) {
    let window = panel.first..panel.first + LogPanel::COLUMNS_MAX;
    let Some(row) = panel.rows.iter_mut().find(|row| row.actor == discard.node.0) else { return };
    for old in discard.cells.iter().filter(|cell| window.contains(&cell.index)) {
        // A crash before the fsync brings the entry back.
        let is_back = row
            .cell(old.index)
            .is_some_and(|it| (it.term, &it.name, &it.text) == (old.term, &old.name, &old.text));
        if !is_back && row.discarded_cell(old.index).is_none() {
            row.discarded.push(old.clone());
        }
    }
}
