//! Plays a batch of runs on several threads.

use std::io::{self, IsTerminal, Write};
use std::num::NonZero;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::mpsc;
use std::thread;

use catalog::batch::{Batch, Outcome};

/// The default number of threads.
pub(crate) fn processors() -> usize {
    thread::available_parallelism().map_or(1, NonZero::get)
}

/// The outcomes of all runs in the order of their numbers, whichever thread ran them.
pub(crate) fn play(batch: &dyn Batch, jobs: usize) -> Vec<(usize, Outcome)> {
    let (runs, next) = (batch.runs(), AtomicUsize::new(0));
    let mut outcomes = thread::scope(|scope| {
        let (sender, done) = mpsc::channel();
        for _ in 0..jobs {
            let (sender, next) = (sender.clone(), &next);
            scope.spawn(move || {
                loop {
                    let nth = next.fetch_add(1, Ordering::Relaxed);
                    if runs <= nth || sender.send((nth, batch.play(nth))).is_err() {
                        return;
                    }
                }
            });
        }
        drop(sender);
        let mut outcomes = Vec::new();
        for outcome in done {
            outcomes.push(outcome);
            say_progress(outcomes.len(), runs);
        }
        outcomes
    });
    outcomes.sort_unstable_by_key(|(nth, _)| *nth);
    outcomes
}

/// Errors are ignored: if standard error is closed, nobody reads the progress.
fn say_progress(done: usize, runs: usize) {
    let end = if done == runs { "\n" } else { "" };
    if io::stderr().is_terminal() {
        drop(io::stderr().lock().write_all(format!("\r{done} of {runs} runs{end}").as_bytes()));
    }
}
