//! Tests of choices, answers and the verdict on a task.

use playback::Seek;
use run_format::{file, link};

use crate::app::test_support::workspace;
use crate::app::{Effects, Workspace};
use crate::caption::Outcome;
use crate::intent::Action;
use crate::ports::frames::AnimationFrame;

const RUN: &str = r#"system = "raft"
until = "3s"

[[action]]
at = "10ms"
ask = "How many will lead?"
choices = ["One", "All"]
correct = "One"
answer = "Each server votes once."

[[action]]
at = "1s"
say = "The election is over."
pause = true

[[action]]
at = "2s"
ask = "Task: Cause an election."
hint = "Followers wait for heartbeats."
answer = "Crash the leader."

[[action]]
when = "leader elected"
say = "Another server leads."
pause = true
"#;

/// [`RUN`] at this pause point, counted from 1.
fn at_pause_point(number: usize) -> (Workspace, Effects) {
    let mut workspace = workspace(&format!("#{}", link::encode(&file::read(RUN).unwrap())));
    let mut fx = Effects::default();
    (0..number).for_each(|_| workspace.session.seek(Seek::NextPausePoint, &mut fx));
    (workspace, fx)
}

fn outcome(workspace: &mut Workspace) -> Option<Outcome> {
    workspace.refresh(&mut Effects::default());
    workspace.verdict().map(|verdict| verdict.outcome)
}

#[test]
fn choice_is_judged_after_outcome() {
    for (pick, expected) in
        [(Some(0), Outcome::Correct), (Some(1), Outcome::Incorrect), (None, Outcome::Answer)]
    {
        let (mut workspace, mut fx) = at_pause_point(1);
        assert!(workspace.choices().unwrap().is_open());
        assert!(!workspace.handle_in_question(Action::NextPausePoint, &mut fx));
        pick.into_iter().for_each(|choice| workspace.pick(choice, &mut fx));
        assert_eq!(workspace.session.player.is_playing(), pick.is_some());
        workspace.session.seek(Seek::NextPausePoint, &mut fx);
        assert_eq!((outcome(&mut workspace), workspace.choices()), (None, None));
        assert!(workspace.handle_in_question(Action::NextPausePoint, &mut fx));
        assert_eq!(outcome(&mut workspace), Some(expected));
        assert_eq!(workspace.choices().unwrap().correct, Some(0));
    }
}

#[test]
fn answer_ends_when_playhead_moves() {
    let (mut workspace, mut fx) = at_pause_point(2);
    workspace.show_answer(&mut fx);
    assert!(workspace.handle_in_question(Action::PreviousPausePoint, &mut fx));
    assert_eq!(outcome(&mut workspace), None);
    workspace.show_answer(&mut fx);
    for target in [Seek::NextPausePoint, Seek::PreviousPausePoint] {
        workspace.session.seek(target, &mut fx);
        assert_eq!(outcome(&mut workspace), None);
    }
}

#[test]
fn failed_task_can_be_retried() {
    let (mut workspace, mut fx) = at_pause_point(3);
    let start = workspace.pane().position().digest;
    workspace.session.inject("crash follower", &mut fx);
    workspace.check_task(&mut fx);
    assert_eq!(workspace.verdict().unwrap().hint.unwrap(), "Followers wait for heartbeats.");
    assert_eq!(workspace.question_action(), Some(Action::RetryTask));
    workspace.retry_task(&mut fx);
    assert_eq!((outcome(&mut workspace), workspace.pane().position().digest), (None, start));
    workspace.session.inject("crash leader", &mut fx);
    workspace.check_task(&mut fx);
    assert_eq!(outcome(&mut workspace), Some(Outcome::Solved));
}

#[test]
fn playback_stops_at_deadline() {
    let (mut workspace, mut fx) = at_pause_point(3);
    workspace.session.set_speed(9);
    workspace.session.play();
    for _ in 0..20 {
        let frame = AnimationFrame { elapsed_ms: 100.0, started_ms: 0.0, budget_ms: None };
        workspace.session.tick(frame, &mut fx);
    }
    assert_eq!(workspace.session.at_us(), 3_000_000);
    assert_eq!(outcome(&mut workspace), Some(Outcome::NotSolved));
}
