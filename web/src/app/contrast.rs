//! What the Metrics tab adds to a comparison: how its runs differ, and their metrics over many seeds.

use catalog::{Seeds, differences};
use playback::OpensAt;
use run_format::SavedRun;

use super::{App, Msg, Notice};
use crate::batch::BatchProgress;
use crate::look::ByAddress;
use crate::panels::{Compared, ManySeeds};
use crate::ports::job::Job;

/// How many seeds each run is played with.
const SEEDS: usize = 100;

/// What is known about two compared runs. It is dropped when either changes.
pub(super) struct Contrast {
    runs: [SavedRun; 2],
    differences: Vec<(String, [String; 2])>,
    seeds: Option<ByAddress<ManySeeds>>,
    job: Option<Job>,
}

impl App {
    /// Compares the shown runs, unless they are those that were compared last.
    pub(super) fn refresh_contrast(&mut self) {
        let (first, Some(second)) = self.saved(OpensAt::Start) else { return };
        // Playing records digests, which change nothing.
        let runs = [first, second].map(|run| SavedRun { digests: Vec::new(), ..run });
        if self.contrast.as_ref().is_none_or(|known| known.runs != runs) {
            let differences = differences(runs.each_ref());
            self.contrast = Some(Contrast { runs, differences, seeds: None, job: None });
        }
    }

    /// The results of the comparison, if there is one.
    pub(super) fn compared(&self) -> Option<Compared> {
        let (table, contrast) = (self.metric_table()?, self.contrast.as_ref());
        Some(Compared {
            table,
            difference: self.difference.clone(),
            differences: contrast.map(|it| it.differences.clone()),
            seeds: contrast.and_then(|it| it.seeds.clone()),
        })
    }

    /// Plays both runs up to the playhead with many seeds, in a worker.
    pub(super) fn start_seeds(&mut self) {
        self.pause();
        self.refresh_contrast();
        let until_us = self.pane.run.lab.position().at_us;
        let Some(contrast) = &mut self.contrast else { return };
        let [first, second] = contrast.runs.clone().map(|run| SavedRun { until_us, ..run });
        let seeds = Seeds::new(&first, Some(&second), SEEDS);
        let request = format!("seeds\t{}", seeds.request());
        match Job::start(&request, self.link.callback(Msg::SeedsProgress)) {
            Ok(job) => {
                let seeds = ManySeeds::new(until_us, BatchProgress::started(seeds));
                (contrast.job, contrast.seeds) = (Some(job), Some(ByAddress::new(seeds)));
            }
            Err(why) => self.notice = Some(Notice::Text(why.into())),
        }
    }

    /// Adds the results in a progress line of the worker.
    pub(super) fn update_seeds(&mut self, line: &str) -> bool {
        let Some(Contrast { seeds, job: job @ Some(_), .. }) = &mut self.contrast else {
            return false;
        };
        let Some(before) = seeds.take() else { return false };
        match before.progress.after(line) {
            Ok(progress) => {
                *seeds = Some(ByAddress::new(ManySeeds::new(before.until_us, progress)));
            }
            Err(why) => self.notice = Some(Notice::Text(why.into())),
        }
        job.take_if(|_| seeds.as_ref().is_none_or(|it| !it.progress.running));
        true
    }
}
