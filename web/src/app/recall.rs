//! What happened since the run last stood still, for those who listen or looked away.

use view_model::{Frame, Story};
use yew::AttrValue;

/// At most so many sentences, the last ones.
const SENTENCES_MAX: usize = 3;

/// A summary that is made each time the run stands still.
#[derive(Default)]
pub(super) struct Recall {
    /// The step at which the run last stood still.
    step: u64,
    /// Empty if nothing of meaning happened between the last two stops.
    pub(super) text: AttrValue,
}

impl Recall {
    /// The run stands still, at the step of this frame.
    pub(super) fn stand(&mut self, frame: &Frame, story: &Story) {
        let step = frame.position.step;
        if step == self.step {
            return;
        }
        let new = story.lines.iter().filter(|line| line.meaningful && self.step < line.step);
        let sentences = new.map(|line| format!("{} {}", line.who, line.text).trim().to_owned());
        // The headline says the last one already.
        let said = &frame.narration;
        let is_said =
            |text: &String| said.headline == text.as_str() || said.detail == text.as_str();
        let sentences: Vec<String> = sentences.filter(|text| !is_said(text)).collect();
        let last = &sentences[sentences.len().saturating_sub(SENTENCES_MAX)..];
        self.step = step;
        self.text = if last.is_empty() {
            AttrValue::default()
        } else {
            format!("Since the last pause: {}", last.join(" ")).into()
        };
    }
}
