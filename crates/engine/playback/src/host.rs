//! How the page restricts runs that carry a user's program: whether they play, and for how long
//! at a time. Without a [`Host`], as on the command line, there is no restriction.

use std::cell::Cell;

use run_format::{Program, SavedRun};

/// This much real time in a program counts as one step against a limit on steps.
const STEP_US: u64 = 50;

thread_local! {
    static HOST: Cell<Option<Host>> = const { Cell::new(None) };
}

/// The environment that executes programs.
#[derive(Clone, Copy, Debug)]
pub struct Host {
    /// Whether the user has allowed a program to run. If not, its run is
    /// [held](crate::Simulation::is_held).
    pub allows: fn(&Program) -> bool,
    /// The real time that all programs have taken so far.
    pub program_time_us: fn() -> u64,
}

impl Host {
    /// Applies to all runs that this thread opens from now on.
    pub fn install(self) {
        HOST.set(Some(self));
    }
}

/// Whether a run has a program that the user has not allowed.
pub(crate) fn must_hold(saved: &SavedRun) -> bool {
    saved.program.as_ref().is_some_and(|it| HOST.get().is_some_and(|host| !(host.allows)(it)))
}

/// The real time that a program may take for a number of steps.
#[derive(Clone, Copy)]
pub(crate) struct Deadline(Option<(Host, u64)>);

impl Deadline {
    /// The deadline for this many steps of a run, from now on.
    pub(crate) fn new(saved: &SavedRun, steps: u64) -> Self {
        let allowed_us = steps.saturating_mul(STEP_US);
        let host = saved.program.as_ref().and_then(|_| HOST.get());
        Self(host.map(|host| (host, (host.program_time_us)().saturating_add(allowed_us))))
    }

    pub(crate) fn has_passed(self) -> bool {
        self.0.is_some_and(|(host, end_us)| end_us < (host.program_time_us)())
    }
}

/// Counts to `steps_max`, but ends early if the run's program is slow. Callers limit their steps
/// to stay responsive, and one step of a program can take as long as thousands of others.
pub(crate) fn steps(saved: &SavedRun, steps_max: u32) -> impl Iterator<Item = u32> + use<> {
    let deadline = Deadline::new(saved, steps_max.into());
    (0..steps_max).take_while(move |_| !deadline.has_passed())
}
