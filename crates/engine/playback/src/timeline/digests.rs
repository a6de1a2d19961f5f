//! The digests that a saved run carries, so that a build which plays it differently can say where.

use run_format::{RecordedDigest, SavedRun};

/// How many digests a saved run carries at most.
const SAVED_MAX: usize = 8;

/// The digests of the current branch.
pub(super) struct Digests {
    /// The digest before each intervention, where it is known.
    pub(super) before_interventions: Vec<Option<u16>>,
    /// The first difference that was found, in a sentence.
    divergence: Option<String>,
}

impl Digests {
    pub(super) fn new(saved: &SavedRun) -> Self {
        let recorded = |index: usize| {
            saved.digests.iter().find(|it| usize::from(it.before) == index).map(|it| it.digest)
        };
        let before_interventions = (0..saved.interventions.len()).map(recorded).collect();
        Self { before_interventions, divergence: None }
    }

    pub(super) fn divergence(&self) -> Option<&str> {
        self.divergence.as_deref()
    }

    /// Compares the digest before an intervention with the recorded one, and keeps it.
    pub(super) fn compare_before_intervention(&mut self, index: usize, digest: u16) {
        let Some(known) = self.before_interventions.get_mut(index) else { return };
        if known.replace(digest).is_some_and(|recorded| recorded != digest) {
            match index {
                0 => self.diverge("before the first intervention"),
                _ => self.diverge(&format!("between interventions {index} and {}", index + 1)),
            }
        }
    }

    /// Compares the digest at the saved position with the recorded one.
    pub(super) fn compare_at_saved_position(&mut self, recorded: u16, digest: u16) {
        if recorded != digest {
            match self.before_interventions.len() {
                0 => self.diverge("before the shared moment"),
                _ => self.diverge("between the last intervention and the shared moment"),
            }
        }
    }

    fn diverge(&mut self, range: &str) {
        self.divergence
            .get_or_insert_with(|| format!("This build diverges from the recorded run {range}"));
    }

    /// Some of the known digests, evenly spread.
    pub(super) fn to_saved(&self) -> Vec<RecordedDigest> {
        let numbered = (0..).zip(&self.before_interventions);
        let known: Vec<RecordedDigest> = numbered
            .filter_map(|(before, digest)| Some(RecordedDigest { before, digest: (*digest)? }))
            .collect();
        let every = known.len().div_ceil(SAVED_MAX).max(1);
        known.into_iter().step_by(every).collect()
    }
}
