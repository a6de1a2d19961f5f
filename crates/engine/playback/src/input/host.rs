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

/// Tells how much real time programs have taken. It stands still for a run without a program.
#[derive(Clone, Copy)]
pub(crate) struct ProgramClock(Option<Host>);

impl ProgramClock {
    /// The clock for this run.
    pub(crate) fn of(saved: &SavedRun) -> Self {
        Self(saved.program.as_ref().and_then(|_| HOST.get()))
    }

    fn now_us(self) -> u64 {
        self.0.map_or(0, |host| (host.program_time_us)())
    }

    /// A budget of this many steps, from now on.
    pub(crate) fn budget(self, steps: impl Into<u64>) -> Budget {
        let steps = steps.into();
        let end_us = self.now_us().saturating_add(steps.saturating_mul(STEP_US));
        Budget { steps, clock: self, end_us }
    }
}

/// The work that one call may do, so that the page stays responsive. It ends early if the run's
/// program is slow, since one step of a program can take as long as thousands of others.
pub(crate) struct Budget {
    steps: u64,
    clock: ProgramClock,
    end_us: u64,
}

impl Budget {
    /// Takes one step from it. Returns false if it is used up.
    pub(crate) fn take_step(&mut self) -> bool {
        let is_left = 0 < self.steps && self.clock.now_us() <= self.end_us;
        self.steps -= u64::from(is_left);
        is_left
    }
}
