//! The memory limit of a run, at which it stops with the result so far.

use std::fmt;
use std::str::FromStr;

/// The most memory that a run may take, in megabytes.
#[derive(Clone, Copy)]
pub(crate) struct MemoryLimit(usize);

impl MemoryLimit {
    /// Returns a test of whether the process has grown by more than the limit from now on. It
    /// never holds on a platform that reports no memory use.
    pub(crate) fn watch(self) -> impl Fn() -> bool {
        let taken_mb = || memory_stats::memory_stats().map_or(0, |it| it.physical_mem >> 20);
        let before = taken_mb();
        move || self.0 < taken_mb().saturating_sub(before)
    }
}

/// The same as in the page.
impl Default for MemoryLimit {
    fn default() -> Self {
        Self(2_048)
    }
}

impl FromStr for MemoryLimit {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, Self::Err> {
        let megabytes = text.parse().ok().filter(|megabytes| 0 < *megabytes);
        megabytes.map(Self).ok_or("enter a whole number of megabytes, such as 4096")
    }
}

impl fmt::Display for MemoryLimit {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} MB", self.0)
    }
}
