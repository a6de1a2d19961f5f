//! Ends the process when a command exceeds a limit that it cannot check by itself.
//!
//! The engine counts the work of a user's code, but one call of a built-in function can take any
//! amount of time or memory, and nothing can interrupt it. So the watchdog of `memory.rs` also
//! looks at which node's code is running.

use std::collections::BTreeMap;
use std::io::{self, IsTerminal, Write};
use std::sync::Arc;
use std::sync::atomic::{AtomicBool, Ordering};
use std::time::Duration;

use serde_json::json;

use crate::engine::{self, Step};
use crate::memory::MemoryLimit;
use crate::output;

/// The real time that one step of a node's code may take, unless `--max-step-time` changes it.
pub(crate) const STEP_US_DEFAULT: u64 = 10_000_000;

/// Whether standard output still lacks the result that `--json` promises.
static OWES_JSON: AtomicBool = AtomicBool::new(false);

/// Makes [`Stop::exit`] print its cause as JSON.
pub(crate) fn promise_json() {
    OWES_JSON.store(true, Ordering::Relaxed);
}

/// Notes that the command prints its own JSON. The caller holds the lock of standard output.
pub(crate) fn settle_json() {
    OWES_JSON.store(false, Ordering::Relaxed);
}

/// Samples the steps that the JavaScript engine is executing.
#[derive(Default)]
pub(crate) struct CodeSampler {
    /// The current step of each thread, and the time that it has been watched for. Unlike the time
    /// since its start, that does not include a suspension of the process.
    steps: Vec<Option<(Step, Duration)>>,
    /// By how many megabytes the process has grown while each node's code was running.
    growth_mb: BTreeMap<Arc<str>, usize>,
}

impl CodeSampler {
    /// Takes a sample. The arguments are the changes since the previous one.
    pub(crate) fn sample(&mut self, elapsed: Duration, growth_mb: usize) {
        let mut earlier = std::mem::take(&mut self.steps).into_iter();
        let watch = |step: Option<Step>| match (step, earlier.next().flatten()) {
            (Some(step), Some((same, watched))) if step == same => Some((step, watched + elapsed)),
            (step, _) => step.map(|step| (step, Duration::ZERO)),
        };
        self.steps = engine::current_steps().into_iter().map(watch).collect();
        if let Some(node) = self.oldest().map(|(step, _)| Arc::clone(&step.node)) {
            *self.growth_mb.entry(node).or_default() += growth_mb;
        }
    }

    fn oldest(&self) -> Option<&(Step, Duration)> {
        self.steps.iter().flatten().max_by_key(|(_, watched)| *watched)
    }

    /// The node whose current step has taken longer than this.
    pub(crate) fn slower_than(&self, limit: Duration) -> Option<&str> {
        self.oldest().filter(|(_, watched)| limit < *watched).map(|(step, _)| &*step.node)
    }

    /// The node during whose steps the process has grown the most.
    pub(crate) fn largest(&self) -> Option<&str> {
        self.growth_mb.iter().max_by_key(|(_, mb)| **mb).map(|(node, _)| &**node)
    }
}

/// Why the process ends.
#[derive(Clone, Copy)]
pub(crate) enum Stop<'a> {
    /// The memory limit, and the node whose code allocated the most, if code has run.
    Memory(MemoryLimit, Option<&'a str>),
    /// The limit on one step in microseconds, and the node that exceeded it.
    Time(u64, &'a str),
}

impl Stop<'_> {
    /// Reports the cause, and exits. The status is 2, because another machine may decide otherwise.
    pub(crate) fn exit(self) -> ! {
        let message = self.message();
        let (limit, node) = match self {
            Self::Memory(_, node) => ("memory", node),
            Self::Time(_, node) => ("time", Some(node)),
        };
        // A command that writes to a full pipe holds the lock, and must be stopped all the same.
        if OWES_JSON.load(Ordering::Relaxed) {
            let mut stdout = io::stdout().lock();
            if OWES_JSON.load(Ordering::Relaxed) {
                let stopped = json!({ "limit": limit, "node": node, "message": message });
                let report = json!({ "complete": false, "passed": false, "stopped": stopped });
                drop(output::json(&report, &mut stdout));
            }
            // The lock is kept, so that the command cannot print a second result.
            std::mem::forget(stdout);
        }
        let mut stderr = io::stderr().lock();
        // A terminal may show a progress bar.
        let erase = if stderr.is_terminal() { "\r\x1b[2K" } else { "" };
        drop(writeln!(stderr, "{erase}synod: {message}"));
        std::process::exit(2)
    }

    fn message(self) -> String {
        match self {
            Self::Memory(limit, None) => format!(
                "Stopped at the {limit} memory limit, so any output is incomplete. Raise the limit \
                 with --max-memory"
            ),
            Self::Memory(limit, Some(node)) => format!(
                "Stopped at the {limit} memory limit; the code of {node} allocated the most. Look \
                 for a value that keeps growing, or raise the limit with --max-memory"
            ),
            Self::Time(us, node) => format!(
                "Stopped because one step of the code of {node} took more than {} of real time. \
                 Look for a slow call, such as a regular expression, or raise the limit with \
                 --max-step-time",
                run_format::duration::show_us(us)
            ),
        }
    }
}
