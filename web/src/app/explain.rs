//! "Why?" and "Why not?": the explanation of the playhead, and the highlight that it puts on the diagram.

use playback::Travel;
use run_format::Arrangement;
use view_model::Selection;
use yew::{Html, html};

use super::App;
use crate::look::ByAddress;
use crate::panels::{Explained, Why};

impl App {
    /// Opens or closes the explanation.
    pub(super) fn toggle_why(&mut self) {
        self.explained = self.explained.is_none().then(|| ByAddress::new(Explained::default()));
        if self.explained.is_some() {
            self.pause();
        }
        self.refresh_panels();
    }

    /// Goes to a step and explains it.
    pub(super) fn explain_step(&mut self, step: u64) {
        self.explained = Some(ByAddress::new(Explained::default()));
        self.go(Travel::AfterStep(step));
    }

    /// Updates the explanation. It is about a moment, so it is empty while the run plays.
    pub(super) fn refresh_why(&mut self) {
        for pane in self.panes() {
            pane.diagnosis = pane.run.lab.diagnosis();
            pane.diagram.view.highlight = None;
        }
        let Some(explained) = &mut self.explained else { return };
        if self.player.playing {
            *explained = ByAddress::new(Explained::default());
            return;
        }
        let pane = &mut self.pane;
        let selected =
            if let Some(Selection::Actor(node)) = pane.selection { Some(node) } else { None };
        let actors = pane.shown.frame.scene.actors.iter();
        let waiting =
            actors.filter_map(|it| Some((it.id, it.name.clone(), pane.run.lab.waiting(it.id)?)));
        let waiting: Vec<_> = waiting.collect();
        let shown = waiting.iter().position(|(node, ..)| Some(*node) == selected);
        pane.follow_diagram();
        let why = sequence_diagram::why(&pane.diagram.diagram, pane.run.lab.position().step);
        let steps = shown.map_or(&why.steps, |at| &waiting[at].2.steps);
        pane.diagram.view.highlight = (!steps.is_empty()).then(|| steps.clone());
        *explained = ByAddress::new(Explained { why: Some(why), waiting, shown });
    }

    pub(super) fn why_panel(&self) -> Html {
        let has_diagram = self.arrangement() != Arrangement::Cluster;
        html! {
            if let Some(explained) = self.explained.clone() { <Why {explained} {has_diagram} intent={self.intent.clone()} /> }
        }
    }
}
