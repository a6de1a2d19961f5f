//! Commands that wait for the replies to earlier ones, as the lines of a shell script do.

use super::context::{Context, Signal};
use super::{Action, App, ConsoleJob};

const QUEUE_MAX: usize = 32;

impl App {
    pub(super) fn queue_rejection(&self, action: &Action) -> Option<&'static str> {
        let is_full = self.queue.len() == QUEUE_MAX;
        is_full.then_some("cannot queue more than 32 commands").or_else(|| self.rejection(action))
    }

    /// Runs queued commands that are ready, until one produces a signal.
    pub(super) fn run_queued(&mut self, cx: &mut Context<'_>) -> Option<Signal> {
        loop {
            let next = self.queue.front()?;
            if self.console().any(ConsoleJob::awaits_reply) || self.rejection(next).is_some() {
                return None;
            }
            let action = Action::clone(&*self.queue.pop_front()?);
            self.execute(action, cx);
            if let Some(signal) = cx.next_signal() {
                return Some(signal);
            }
        }
    }
}
