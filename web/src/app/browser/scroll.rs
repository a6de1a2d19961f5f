//! Keeps the current line of the event log and of the script in view.

use crate::features::drawer::{EVENT_LOG_ID, NOW_ID, PANEL_ID};
use crate::ports::document;
use crate::ui::intent::Tab;
use crate::workspace::Workspace;

/// The lines that the drawer was last scrolled to.
#[derive(Default)]
pub(crate) struct ScrollSync {
    event_step: Option<u64>,
    /// The scroll position of the event log at that time.
    event_log_top: Option<i32>,
    script_line: Option<usize>,
}

impl ScrollSync {
    pub(super) const fn reset_event_log(&mut self) {
        (self.event_step, self.event_log_top) = (None, None);
    }

    /// Scrolls the event log to its end when it has new lines, or when its tab is reopened.
    pub(crate) fn follow_event_log(&mut self, workspace: &Workspace) {
        if !workspace.view.shows(Tab::Events) {
            return self.reset_event_log();
        }
        let last_step = workspace.pane().data.event_log.lines.last().map(|line| line.step);
        if std::mem::replace(&mut self.event_step, last_step) != last_step {
            self.event_log_top = document::scroll_to_end(EVENT_LOG_ID, self.event_log_top);
        }
    }

    /// Scrolls the script to the current stop, once for each.
    pub(super) fn follow_script(&mut self, workspace: &Workspace) {
        let scripted_stop = workspace.pane().data.panel_frame.scripted_stop;
        let line = scripted_stop.filter(|_| workspace.view.shows(Tab::Script));
        if std::mem::replace(&mut self.script_line, line) != line {
            document::scroll_into_view(PANEL_ID, NOW_ID);
        }
    }
}
