//! A summary of the events between two pauses, for screen readers.

use view_model::{EventLog, Frame};

const SENTENCES_MAX: usize = 3;

/// The last key events before the latest pause.
#[derive(Default)]
pub(crate) struct PauseSummary {
    /// The step of the latest pause.
    step: u64,
    /// Empty if no key event happened between the last two pauses.
    pub(crate) text: String,
}

impl PauseSummary {
    /// Records a pause at the step of this frame.
    pub(crate) fn record_pause(&mut self, frame: &Frame, event_log: &EventLog) {
        let previous = std::mem::replace(&mut self.step, frame.position.step);
        if previous == self.step {
            return;
        }
        let lines = event_log.lines.iter().filter(|line| line.is_key_event && previous < line.step);
        let sentences =
            lines.map(|line| format!("{} {}", line.display_name, line.text).trim().to_owned());
        let caption = [frame.narration.headline.as_str(), frame.narration.detail.as_str()];
        let sentences: Vec<String> =
            sentences.filter(|text| !caption.contains(&text.as_str())).collect();
        self.text = match &sentences[sentences.len().saturating_sub(SENTENCES_MAX)..] {
            [] => String::new(),
            last => format!("Since the last pause: {}", last.join(" ")),
        };
    }
}
