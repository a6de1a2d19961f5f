//! The model check: the search in its worker, and the violating run that it finds.

use catalog::ModelCheck;
use yew::Context;

use super::run::{Origin, Run};
use super::{App, Msg, Notice};
use crate::dialogs::ModelCheckProgress;
use crate::ports::document;
use crate::ports::job::Job;

impl App {
    /// Starts a model check, and ends a running one.
    pub(super) fn start_model_check(&mut self, ctx: &Context<Self>, request: &str) {
        self.model_check_job = None;
        let on_progress = ctx.link().callback(Msg::ModelCheckProgress);
        let started = ModelCheck::bounds(request)
            .and_then(|bounds| Ok((bounds, Job::start(request, on_progress)?)));
        self.model_check = Some(match started {
            Ok((bounds, job)) => {
                self.model_check_job = Some(job);
                ModelCheckProgress::started(bounds)
            }
            Err(why) => ModelCheckProgress::failed(why),
        });
    }

    /// Handles a progress line of the search.
    pub(super) fn update_model_check(&mut self, line: &str) -> bool {
        if self.model_check_job.is_none() {
            return false;
        }
        let progress = self.model_check.take().unwrap_or_default().read(line);
        if !progress.running {
            self.model_check_job = None;
        }
        self.model_check = Some(progress);
        true
    }

    pub(super) fn stop_model_check(&mut self) {
        self.model_check_job = None;
        if let Some(progress) = &mut self.model_check {
            progress.running = false;
        }
    }

    /// Opens the run that was found, as a scenario with captions.
    pub(super) fn open_counterexample(&mut self) {
        let Some(progress) = &self.model_check else { return };
        let system = self.pane.run.system;
        let found = Run::open(system, progress.run(system.name), Origin::Page);
        let story = found.and_then(|found| found.lab.narrated().map_err(|why| why.to_string()));
        let opened = story.and_then(|story| self.open(story, Origin::Scenario));
        match opened {
            Ok(()) => document::close_dialog(),
            Err(why) => self.notice = Some(Notice::Text(why.into())),
        }
    }
}
