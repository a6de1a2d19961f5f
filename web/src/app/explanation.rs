//! The "Why?" panel: the causes of the last event, and what each waiting node needs.

use playback::Seek;

use super::effect::{Derived, Effects};
use super::session::Session;
use crate::panels::WhyContent;
use crate::widgets::ByAddress;

/// The state of the panel.
#[derive(Default)]
pub(crate) struct ExplanationPanel {
    /// `None` while the panel is closed.
    pub(super) content: Option<ByAddress<WhyContent>>,
}

impl ExplanationPanel {
    pub(super) fn toggle(&mut self, session: &mut Session, fx: &mut Effects) {
        if self.content.take().is_none() {
            self.content = Some(ByAddress::default());
            session.pause(fx);
        }
        fx.invalidate(Derived::Panels);
    }

    /// Opens the panel, and seeks to the step to explain.
    pub(super) fn explain(&mut self, step: u64, session: &mut Session, fx: &mut Effects) {
        self.content = Some(ByAddress::default());
        session.seek(Seek::AfterStep(step), fx);
    }

    /// Explains the playhead, and highlights the causes in the sequence diagram. The panel is empty
    /// during playback.
    pub(super) fn refresh(&mut self, session: &mut Session) {
        session.runs.iter_mut().for_each(|pane| pane.diagram.view.highlight = None);
        let Some(content) = &mut self.content else { return };
        if session.player.is_playing() {
            *content = ByAddress::default();
            return;
        }
        let pane = &mut session.runs.active;
        let (actors, simulation) = (pane.data.frame.scene.actors.iter(), &mut pane.run.simulation);
        let waiting =
            actors.filter_map(|it| Some((it.id, it.name.clone(), simulation.waiting(it.id)?)));
        let waiting: Vec<_> = waiting.collect();
        let selected = waiting.iter().position(|(node, ..)| Some(*node) == pane.selected_actor());
        pane.sync_diagram();
        let causes = sequence_diagram::why(&pane.diagram.diagram, pane.position().step, None)
            .with_rules(&pane.run.simulation);
        let steps = selected.map_or(&causes.steps, |index| &waiting[index].2.steps);
        pane.diagram.view.highlight = (!steps.is_empty()).then(|| steps.clone());
        *content = ByAddress::new(WhyContent { why: Some(causes), waiting, selected });
    }
}
