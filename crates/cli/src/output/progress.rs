//! Progress on standard error: a bar in a terminal, and an occasional line in a log.
#![expect(clippy::disallowed_types, reason = "progress is paced by real time")]

use std::io::{self, IsTerminal, Write};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

use indicatif::{ProgressBar, ProgressStyle};

/// The time between two lines in a log.
const LOG_INTERVAL: Duration = Duration::from_secs(2);
/// The time without any progress after which [`remind`] prints a line.
const SILENCE_MAX: Duration = Duration::from_secs(5);

static HAS_REMINDERS: AtomicBool = AtomicBool::new(true);

/// For a command whose caller shows the progress.
pub(crate) fn stop_reminders() {
    HAS_REMINDERS.store(false, Ordering::Relaxed);
}

/// Prints a line, unless the command has shown progress recently.
pub(crate) fn remind(line: impl FnOnce() -> String) {
    if !HAS_REMINDERS.load(Ordering::Relaxed) {
        return;
    }
    let mut last = last_progress();
    if SILENCE_MAX <= last.get_or_insert_with(Instant::now).elapsed() {
        *last = Some(Instant::now());
        interject(&line());
    }
}

/// Prints a line from another thread, in place of a bar that a terminal may show.
pub(crate) fn interject(line: &str) {
    let mut stderr = io::stderr().lock();
    let erase = if stderr.is_terminal() { "\r\x1b[2K" } else { "" };
    drop(writeln!(stderr, "{erase}{line}"));
}

fn last_progress() -> MutexGuard<'static, Option<Instant>> {
    static LAST: Mutex<Option<Instant>> = Mutex::new(None);
    LAST.lock().unwrap_or_else(PoisonError::into_inner)
}

/// The progress of a long command. It disappears from a terminal when it is dropped.
pub(crate) struct Progress {
    bar: ProgressBar,
    last_logged: Duration,
}

impl Progress {
    /// Progress towards this total, if one is known.
    pub(crate) fn new(total: Option<u64>) -> Self {
        let (bar, template) = match total {
            Some(total) => (ProgressBar::new(total), "{bar:30} {msg}, {eta} left"),
            None => (ProgressBar::no_length(), "{spinner} {msg}"),
        };
        bar.set_style(ProgressStyle::with_template(template).expect("the templates are valid"));
        Self { bar, last_logged: Duration::ZERO }
    }

    /// Shows how much is done, with a text.
    pub(crate) fn set(&mut self, done: u64, text: String) {
        *last_progress() = Some(Instant::now());
        if self.bar.is_hidden() && self.last_logged + LOG_INTERVAL <= self.elapsed() {
            self.last_logged = self.elapsed();
            self.print(&text);
        }
        self.bar.set_position(done);
        self.bar.set_message(text);
    }

    /// Prints a permanent line. A closed standard error is ignored.
    pub(crate) fn print(&self, line: &str) {
        drop(self.suspend(|| writeln!(io::stderr().lock(), "{line}")));
    }

    /// Hides the bar while other output is written.
    pub(crate) fn suspend<T>(&self, write: impl FnOnce() -> T) -> T {
        self.bar.suspend(write)
    }

    /// The time since the start.
    pub(crate) fn elapsed(&self) -> Duration {
        self.bar.elapsed()
    }

    /// This count per second since the start.
    pub(crate) fn rate(&self, count: u64) -> u128 {
        u128::from(count) * 1_000 / self.elapsed().as_millis().max(1)
    }
}

impl Drop for Progress {
    fn drop(&mut self) {
        self.bar.finish_and_clear();
    }
}
