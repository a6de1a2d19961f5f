//! The caption stays until it can have been read, and keeps still at rest.

use super::visitor::Visitor;
use super::{FRAME_MS, User};
use crate::ui::intent::FaultAction;

/// For how long a caption stays at least.
const HOLD_MS: f64 = 1_500.0;
/// How many frames of an experiment are watched at most.
const SHOW_FRAMES: usize = 130;

impl User {
    /// What may replace a caption at once: an action or a violation.
    fn interruptions(&self) -> (usize, Option<u64>) {
        let pane = self.0.pane();
        let violation = pane.data.frame.reported.as_ref().map(|report| report.step);
        (pane.run.simulation.interventions_made(), violation)
    }

    /// Watches, and returns each caption that has gone by itself, with how long it had stayed.
    fn replaced_captions(&mut self, frames: usize) -> Vec<(f64, String)> {
        let mut replaced = Vec::new();
        let mut shown = self.screen();
        let mut shown_ms = 0.0;
        for _ in 0..frames {
            let before = self.interruptions();
            self.frame();
            shown_ms += FRAME_MS;
            let screen = self.screen();
            if screen != shown {
                if before == self.interruptions() {
                    replaced.push((shown_ms, shown));
                }
                (shown, shown_ms) = (screen, 0.0);
            }
        }
        replaced
    }
}

#[test]
#[ignore = "slow: plays every experiment"]
fn captions_stay_until_read() {
    let mut count = 0;
    let mut hasty = Vec::new();
    for entry in catalog::loaded_systems() {
        for experiment in entry.system.spec().playground.unwrap().experiments {
            let link = format!("{}&try={}", catalog::playground::link(entry.name), experiment.id);
            let mut user = User::open(&link);
            user.show_me();
            for (shown_ms, caption) in user.replaced_captions(SHOW_FRAMES) {
                count += 1;
                if shown_ms < HOLD_MS {
                    hasty.push(format!("{link}, {shown_ms} ms: {caption}"));
                }
            }
        }
    }
    assert!(hasty.is_empty(), "{} of {count} went too soon: {hasty:#?}", hasty.len());
    assert!(41 < count, "only {count} captions were timed");
}

#[test]
fn round_of_promises_is_told_once() {
    let mut user = User::play("paxos");
    user.press("c1", "Propose");
    let captions = user.replaced_captions(40);
    let large_lines = captions.iter().filter_map(|(_, caption)| caption.split(" / ").nth(1));
    assert_eq!(large_lines.filter(|line| line.contains("promise")).count(), 1, "{captions:#?}");
}

#[test]
#[ignore = "slow: plays dozens of elections"]
fn endless_elections_leave_the_caption_still() {
    for command in ["delay all 500ms", "isolate s5"] {
        let mut user = User::play("raft");
        user.inject(command);
        user.replaced_captions(60);
        assert_eq!(user.replaced_captions(30), [], "{command}");
        let screen = user.screen();
        assert!(user.0.pane().status.is_some() && !screen.contains("asks for votes"), "{screen}");
    }
}

#[test]
fn action_replaces_a_headline_at_once() {
    let mut visitor = Visitor::new("raft", 0.25);
    visitor.fault("s4", FaultAction::Crash);
    visitor.fault("s5", FaultAction::Crash);
    assert!(visitor.screen().contains("/ s5 crashes"), "{}", visitor.screen());
}
