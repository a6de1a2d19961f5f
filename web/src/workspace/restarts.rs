//! The restarts that Undo takes back.

use playback::OpensAt;
use run_format::SavedRun;

use super::edited_slide::unplayed;
use crate::session::Session;

const RESTARTS_MAX: usize = 20;

type SavedRuns = (SavedRun, Option<SavedRun>);

/// Oldest first.
#[derive(Default)]
pub(super) struct Restarts(Vec<Restarted>);

/// A restart that can be undone while the runs are still as it has left them.
struct Restarted {
    before: SavedRuns,
    after: SavedRuns,
    /// Whether **Show me** has made it. Its actions are then undone with it.
    is_show: bool,
}

impl Restarts {
    /// Notes that the open runs have just replaced these.
    pub(super) fn record(&mut self, before: SavedRuns, session: &Session) {
        if self.0.len() == RESTARTS_MAX {
            self.0.remove(0);
        }
        self.0.push(Restarted { before, after: open_runs(session), is_show: false });
    }

    /// Makes one step of Undo of the last restart and all that **Show me** has done since.
    pub(super) fn join_show(&mut self, session: &Session) {
        if let Some(restart) = self.0.last_mut() {
            (restart.after, restart.is_show) = (open_runs(session), true);
        }
    }

    /// Whether the last change is a restart that can be undone.
    pub(super) fn is_last_change(&self, session: &Session) -> bool {
        self.0.last().is_some_and(|restart| restart.after == open_runs(session))
    }

    /// Whether the run is as **Show me** has left it.
    pub(super) fn has_just_shown(&self, session: &Session) -> bool {
        self.is_last_change(session) && self.0.last().is_some_and(|restart| restart.is_show)
    }

    /// The runs before the last change, if that is a restart.
    pub(super) fn take_back(&mut self, session: &Session) -> Option<SavedRuns> {
        if self.is_last_change(session) { Some(self.0.pop()?.before) } else { None }
    }

    pub(super) fn runs_mut(&mut self) -> impl Iterator<Item = &mut SavedRun> {
        let pairs = self.0.iter_mut().flat_map(|restart| [&mut restart.before, &mut restart.after]);
        pairs.flat_map(|(first, second)| std::iter::once(first).chain(second))
    }
}

fn open_runs(session: &Session) -> SavedRuns {
    unplayed(session.save(OpensAt::Start))
}
