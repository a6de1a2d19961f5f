//! Experiments: many runs in a worker of their own.

use yew::{Context, Html, html};

use super::{App, Msg};
use crate::dialogs::{Experiments, Tried};
use crate::look::ByAddress;
use crate::ports::model_check::Seeking;

impl App {
    /// Starts an experiment, and ends a running one.
    pub(super) fn try_out(&mut self, ctx: &Context<Self>, request: &str) {
        self.trying = None;
        let tried = Tried::begun(request).and_then(|tried| {
            let told = ctx.link().callback(Msg::Tried);
            self.trying = Some(Seeking::start(&format!("experiment\t{request}"), told)?);
            Ok(tried)
        });
        self.tried = Some(ByAddress::new(tried));
    }

    /// Adds the results in a progress line of the worker.
    pub(super) fn tried(&mut self, line: &str) -> bool {
        let Some(Ok(tried)) = self.tried.as_deref().filter(|_| self.trying.is_some()) else {
            return false;
        };
        let mut tried = tried.clone();
        let added = tried.add(line).map(|()| tried);
        if added.as_ref().is_ok_and(|tried| !tried.runs) {
            self.trying = None;
        }
        self.tried = Some(ByAddress::new(added));
        true
    }

    /// The content of the dialog.
    pub(super) fn experiments(&self) -> Html {
        let (system, tried) = (self.pane.run.system, self.tried.clone());
        html! { <Experiments {system} {tried} intent={self.intent.clone()} /> }
    }

    pub(super) fn stop_trying(&mut self) {
        self.trying = None;
        if let Some(Ok(tried)) = self.tried.as_deref() {
            self.tried = Some(ByAddress::new(Ok(tried.stopped())));
        }
    }
}
