//! The caption in what-if mode.

use view_model::Sentence;

use super::Workspace;
use crate::features::caption::CaptionText;
use crate::pane::Pane;
use crate::pane::script::{open_task, question};

impl Workspace {
    /// The consequence at the playhead, or else the latest event. `None` outside what-if mode, and
    /// where the user's own pause point or the events of two runs are shown instead.
    pub(crate) fn what_if_caption(&self) -> Option<CaptionText> {
        let runs = &self.session.runs;
        let is_at_stop = |pane: &&Pane| pane.data.frame.what_if.is_some_and(|it| it.is_at_stop);
        let stopped: Vec<&Pane> = runs.in_order().into_iter().filter(is_at_stop).collect();
        let (pane, label) = match (runs.changed_run(), runs.other(), &stopped[..]) {
            (Some(pane), ..) => (pane, None),
            (None, None, _) => (&runs.active, None),
            (None, Some(_), [pane]) => (*pane, Some(runs.label(pane))),
            (None, Some(_), _) => return None,
        };
        let frame = &pane.data.frame;
        let task = if frame.what_if?.is_suspended { None } else { open_task(frame) };
        if task.is_none() && (frame.narration.is_caption || question(frame).is_some()) {
            return None;
        }
        let mut narration = frame.narration.clone();
        if let Some(label) = label {
            narration.headline = Sentence::join([label.into(), narration.headline], ": ");
        }
        Some(match task {
            Some(task) => CaptionText::Attempt(task.to_owned().into(), narration),
            None => CaptionText::Event(narration),
        })
    }
}
