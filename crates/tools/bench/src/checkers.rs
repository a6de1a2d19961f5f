//! The two sides of the race of searches, and the memory that each takes.

use std::process::Command;

use synod_bench::race::{self, LARGE, Scope, Searched};

use crate::clock::{peak_bytes, resident_megabytes};

/// One of the two searches.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Side {
    Ours,
    Theirs,
}

impl Side {
    /// Searches this part of the model.
    pub(crate) fn search(self, scope: Scope) -> Searched {
        match self {
            Self::Ours => race::search_ours(scope),
            Self::Theirs => race::search_theirs(scope),
        }
    }

    /// The option of this program that measures the memory of this side.
    pub(crate) const fn option(self) -> &'static str {
        match self {
            Self::Ours => "--room-ours",
            Self::Theirs => "--room-theirs",
        }
    }

    /// The peak memory of this process for each state of a large search, in bytes; none if the
    /// system does not tell.
    pub(crate) fn room_here(self) -> Option<u64> {
        #[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "bytes")]
        let before = (resident_megabytes()? * 1e6) as u64;
        let states = self.search(LARGE).states;
        Some(peak_bytes()?.saturating_sub(before) / states)
    }

    /// The same in a new process, which has no free memory left over from other work.
    pub(crate) fn room(self) -> Option<u64> {
        let program = std::env::current_exe().ok()?;
        let output = Command::new(program).arg(self.option()).output().ok()?;
        String::from_utf8(output.stdout).ok()?.trim().parse().ok()
    }
}
