//! Progress messages for long steps: an estimate at the start, and then the elapsed time.

use std::process::Command;
use std::sync::mpsc::{RecvTimeoutError, channel};
use std::thread;
use std::time::{Duration, Instant};

use crate::shell::{TaskResult, run};

const INTERVAL: Duration = Duration::from_secs(9);

/// Runs a command to its end, with its output on the terminal.
pub(crate) fn run_with_progress(command: &mut Command, label: &str, estimate: &str) -> TaskResult {
    println!("{label} ({estimate}).");
    let start = Instant::now();
    thread::scope(|scope| {
        let (done, wait) = channel::<()>();
        scope.spawn(move || {
            while wait.recv_timeout(INTERVAL) == Err(RecvTimeoutError::Timeout) {
                println!("{label}: {} s elapsed.", start.elapsed().as_secs());
            }
        });
        let outcome = run(command);
        drop(done);
        outcome
    })
}
