//! Experiments: many runs in a worker of their own.

use catalog::experiment::Experiment;
use yew::{Context, Html, html};

use super::{App, Msg};
use crate::dialogs::{ExperimentProgress, Experiments};
use crate::look::ByAddress;
use crate::ports::job::Job;

impl App {
    /// Starts an experiment, and ends a running one.
    pub(super) fn start_experiment(&mut self, ctx: &Context<Self>, request: &str) {
        self.experiment_job = None;
        let progress = Experiment::read(request).and_then(|experiment| {
            let on_progress = ctx.link().callback(Msg::ExperimentProgress);
            self.experiment_job = Some(Job::start(&format!("experiment\t{request}"), on_progress)?);
            Ok(ExperimentProgress::started(experiment))
        });
        self.experiment = Some(ByAddress::new(progress));
    }

    /// Adds the results in a progress line of the worker.
    pub(super) fn update_experiment(&mut self, line: &str) -> bool {
        let Some(Ok(progress)) =
            self.experiment.as_deref().filter(|_| self.experiment_job.is_some())
        else {
            return false;
        };
        let added = progress.after(line);
        if added.as_ref().is_ok_and(|progress| !progress.running) {
            self.experiment_job = None;
        }
        self.experiment = Some(ByAddress::new(added));
        true
    }

    /// The content of the dialog.
    pub(super) fn experiments(&self) -> Html {
        let system = self.pane.run.system;
        let is_of_system = |it: &ByAddress<Result<ExperimentProgress, String>>| {
            it.as_ref().map_or(true, |progress| progress.batch.system() == system.name)
        };
        let progress = self.experiment.clone().filter(is_of_system);
        html! { <Experiments {system} {progress} intent={self.intent.clone()} /> }
    }

    pub(super) fn stop_experiment(&mut self) {
        self.experiment_job = None;
        if let Some(Ok(progress)) = self.experiment.as_deref() {
            self.experiment = Some(ByAddress::new(Ok(progress.stopped())));
        }
    }
}
