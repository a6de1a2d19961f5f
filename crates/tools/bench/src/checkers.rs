//! The two model checkers that are compared, and their memory use.

use std::process::Command;

use synod_bench::model_check::{self, CheckResult, LARGE, Scope};

use crate::clock::{peak_bytes, resident_megabytes};

/// A model checker under comparison.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Checker {
    Synod,
    Stateright,
}

impl Checker {
    /// Checks the model within this scope.
    pub(crate) fn check(self, scope: Scope) -> CheckResult {
        match self {
            Self::Synod => model_check::check_on_synod(scope),
            Self::Stateright => model_check::check_on_stateright(scope),
        }
    }

    /// The option of this program that measures the memory of this checker.
    pub(crate) const fn option(self) -> &'static str {
        match self {
            Self::Synod => "--memory-of-synod",
            Self::Stateright => "--memory-of-stateright",
        }
    }

    /// The peak memory per state of a large model check, in bytes; `None` if the operating system
    /// does not report it.
    pub(crate) fn bytes_per_state(self) -> Option<u64> {
        #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "bytes")]
        let before = (resident_megabytes()? * 1e6) as u64;
        let states = self.check(LARGE).states;
        Some(peak_bytes()?.saturating_sub(before) / states)
    }

    /// Measures in a new process, which has no free memory left over from other work.
    pub(crate) fn bytes_per_state_in_subprocess(self) -> Option<u64> {
        let program = std::env::current_exe().ok()?;
        let output = Command::new(program).arg(self.option()).output().ok()?;
        String::from_utf8(output.stdout).ok()?.trim().parse().ok()
    }
}
