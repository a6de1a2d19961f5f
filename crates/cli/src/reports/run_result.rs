//! What the reports of a run are made from.

use catalog::MetricSpread;
use catalog::audience::SpeakerNotes;
use catalog::verdict::RunVerdict;
use playback::Reply;
use run_format::SavedRun;
use view_model::{Alert, Frame, Lanes, SourceLine, Transcript, Warning};

use crate::input::source;
use crate::limits::memory::MemoryLimit;
use crate::reports::code::Console;
use crate::reports::moves_text::MovesReport;

/// The result of playing a run.
pub(crate) struct RunResult {
    pub(crate) title: String,
    /// The title of the system.
    pub(crate) system: &'static str,
    /// The effective seed.
    pub(crate) seed: u64,
    /// Its settings and its nodes.
    pub(crate) config: system_api::Config,
    /// The final state, as the page shows it.
    pub(crate) frame: Frame,
    /// Whether it did what it was asked, and its invariants hold.
    pub(crate) verdict: RunVerdict,
    /// What the service did for its users.
    pub(crate) lanes: Lanes,
    /// Its outcome in words. Empty if a limit has stopped the run.
    pub(crate) summary: String,
    /// What has happened on its whiteboard, if anything has.
    pub(crate) moves: Option<MovesReport>,
    /// The alerts that fired.
    pub(crate) alerts: Vec<Alert>,
    /// The replies to the commands, if no console prints them and the report is text.
    pub(crate) replies: Vec<Reply>,
    /// Whether the report lists the invariants that hold.
    pub(crate) lists_invariants: bool,
    /// The warnings about its settings and its commands.
    pub(crate) warnings: Vec<Warning>,
    /// The output of the consoles.
    pub(crate) transcript: Transcript,
    /// Whether the report shows that output, in a run with code.
    pub(crate) console: Console,
    /// The line of code behind the first violation.
    pub(crate) source: Option<SourceLine>,
    /// The step of the code that led to the violation.
    pub(crate) misstep: Option<exercises::Misstep>,
    /// The run with all overrides applied.
    pub(crate) saved: SavedRun,
    /// With `--seeds`, the number of seeds and the percentiles of the metrics.
    pub(crate) spreads: Option<(usize, Vec<MetricSpread>)>,
    /// With `--seeds`, those that violate an invariant.
    pub(crate) seed_violations: Vec<SeedViolation>,
    /// The memory limit, if the run stopped there before its end.
    pub(crate) stopped_at: Option<MemoryLimit>,
}

/// A seed with which the run violates an invariant.
pub(crate) struct SeedViolation {
    pub(crate) seed: u64,
    /// The name of the invariant.
    pub(crate) invariant: String,
}

impl RunResult {
    /// The link to the end of this run and the one beside it, unless they are too long for a link.
    pub(crate) fn link(&self, second: Option<&Self>) -> Option<String> {
        let runs = (self.saved.clone(), second.map(|second| second.saved.clone()));
        source::comparison_link(&runs, SpeakerNotes::Omitted)
    }

    /// The exit status of `synod run`.
    pub(crate) const fn status(&self) -> u8 {
        match self.verdict {
            RunVerdict::Holds => 0,
            RunVerdict::Violated | RunVerdict::Unexpected => 1,
            RunVerdict::NoVerdict(_) => 2,
        }
    }
}
