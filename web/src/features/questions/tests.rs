//! Tests of choices, answers and the verdict on a task.

use std::cell::Cell;

use playback::Seek;
use run_format::{Intervention, SavedRun, file, link};

use super::view::VerdictKind;
use crate::features::caption::CaptionText;
use crate::pane::run::{Origin, Run};
use crate::ports::frames::AnimationFrame;
use crate::test_support::workspace;
use crate::ui::effect::Effects;
use crate::ui::intent::{PlaybackAction, QuestionAction};
use crate::ui::notice::Notice;
use crate::workspace::{Next, Workspace};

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

/// [`RUN`] at this stop, counted from 1.
fn at_scripted_stop(number: usize) -> (Workspace, Effects) {
    let mut workspace = workspace(&format!("#{}", link::encode(&file::read(RUN).unwrap())));
    let mut fx = Effects::default();
    (0..number).for_each(|_| workspace.session.seek(Seek::NextStop, &mut fx));
    (workspace, fx)
}

fn verdict_kind(workspace: &mut Workspace) -> Option<VerdictKind> {
    workspace.refresh(&mut Effects::default());
    workspace.quiz().verdict().map(|verdict| verdict.kind)
}

#[test]
fn choice_is_judged_after_outcome() {
    for (pick, expected) in [
        (Some(0), VerdictKind::Correct),
        (Some(1), VerdictKind::Incorrect),
        (None, VerdictKind::Answer),
    ] {
        let (mut workspace, mut fx) = at_scripted_stop(1);
        assert!(workspace.quiz().choices().unwrap().is_open());
        assert_eq!(workspace.paging().next(), Next::Stop);
        if let Some(choice) = pick {
            workspace.answers.pick(choice, &mut workspace.session, None, &mut fx);
        }
        assert_eq!(workspace.session.player.is_playing(), pick.is_some());
        workspace.session.seek(Seek::NextStop, &mut fx);
        assert_eq!((verdict_kind(&mut workspace), workspace.quiz().choices()), (None, None));
        workspace.perform_playback(PlaybackAction::NextStop, &mut fx);
        assert_eq!(verdict_kind(&mut workspace), Some(expected));
        assert_eq!(workspace.quiz().choices().unwrap().correct, Some(0));
    }
}

#[test]
fn answer_ends_when_playhead_moves() {
    let (mut workspace, mut fx) = at_scripted_stop(2);
    workspace.perform_question_action(QuestionAction::ShowAnswer, &mut fx);
    workspace.perform_playback(PlaybackAction::PreviousStop, &mut fx);
    assert_eq!(verdict_kind(&mut workspace), None);
    workspace.perform_question_action(QuestionAction::ShowAnswer, &mut fx);
    for target in [Seek::NextStop, Seek::PreviousStop] {
        workspace.session.seek(target, &mut fx);
        assert_eq!(verdict_kind(&mut workspace), None);
    }
}

#[test]
fn question_asked_again_forgets_pick() {
    let (mut workspace, mut fx) = at_scripted_stop(1);
    workspace.answers.pick(0, &mut workspace.session, None, &mut fx);
    for target in [Seek::NextStop, Seek::PreviousStop, Seek::NextStop] {
        workspace.session.seek(target, &mut fx);
        workspace.refresh(&mut fx);
    }
    workspace.perform_question_action(QuestionAction::ShowAnswer, &mut fx);
    assert_eq!(verdict_kind(&mut workspace), Some(VerdictKind::Answer));
}

#[test]
fn reopened_run_forgets_pick() {
    let (mut workspace, mut fx) = at_scripted_stop(1);
    workspace.answers.pick(0, &mut workspace.session, None, &mut fx);
    workspace.open(file::read(RUN).unwrap(), Origin::Page, &mut fx).unwrap();
    (0..2).for_each(|_| workspace.session.seek(Seek::NextStop, &mut fx));
    workspace.refresh(&mut fx);
    workspace.perform_question_action(QuestionAction::ShowAnswer, &mut fx);
    assert_eq!(verdict_kind(&mut workspace), Some(VerdictKind::Answer));
}

#[test]
fn retry_keeps_earlier_interventions() {
    let mut run = file::read(RUN).unwrap();
    let command = "crash follower".to_owned();
    run.interventions.push(Intervention { at_us: 1_500_000, nth: 0, command });
    let (mut workspace, mut fx) =
        (workspace(&format!("#{}", link::encode(&run))), Effects::default());
    (0..3).for_each(|_| workspace.session.seek(Seek::NextStop, &mut fx));
    let start = workspace.pane().position().digest;
    assert_eq!(workspace.paging().next(), Next::Play);
    workspace.session.inject("slow leader", &mut fx);
    workspace.perform_question_action(QuestionAction::RetryTask, &mut fx);
    assert_eq!(
        (workspace.pane().position().digest, workspace.paging().next()),
        (start, Next::Play)
    );
    assert_eq!(workspace.pane().data.frame.scripted_stop, Some(2));
}

#[test]
fn failed_task_can_be_retried() {
    let (mut workspace, mut fx) = at_scripted_stop(3);
    let start = workspace.pane().position().digest;
    workspace.session.inject("crash follower", &mut fx);
    workspace.perform_question_action(QuestionAction::CheckTask, &mut fx);
    assert_eq!(workspace.quiz().verdict().unwrap().hint.unwrap(), "Followers wait for heartbeats.");
    assert_eq!(workspace.paging().navigation().main.unwrap().0, QuestionAction::RetryTask.into());
    workspace.perform_question_action(QuestionAction::RetryTask, &mut fx);
    assert_eq!((verdict_kind(&mut workspace), workspace.pane().position().digest), (None, start));
    workspace.session.inject("crash leader", &mut fx);
    workspace.perform_question_action(QuestionAction::CheckTask, &mut fx);
    assert_eq!(verdict_kind(&mut workspace), Some(VerdictKind::Solved));
}

#[test]
fn attempt_is_narrated_until_verdict() {
    for (command, expected) in
        [("crash follower", VerdictKind::NotSolved), ("crash leader", VerdictKind::Solved)]
    {
        let (mut workspace, mut fx) = at_scripted_stop(3);
        workspace.session.inject(command, &mut fx);
        let mut stops = 0;
        while verdict_kind(&mut workspace).is_none() {
            assert!(matches!(workspace.captions().text(), CaptionText::Attempt(..)), "{command}");
            workspace.perform_playback(PlaybackAction::NextStop, &mut fx);
            if workspace.session.player.is_playing() {
                workspace.session.seek(Seek::NextStop, &mut fx);
            }
            stops += 1;
            assert!(stops < 10, "{command}");
        }
        assert!(1 < stops, "{command}");
        assert_eq!(verdict_kind(&mut workspace), Some(expected));
    }
}

#[test]
fn author_note_omits_built_in_outcome() {
    let built_in = file::read(catalog::scenario("log-repair").unwrap().toml).unwrap();
    for (about, expected) in [(&*built_in.about, None), ("", None), ("For Ada", Some("For Ada"))] {
        let saved = SavedRun { about: about.to_owned(), ..built_in.clone() };
        let note = Run::open(saved, Origin::Link).unwrap().author_note();
        assert!(note == expected.map(|text| Notice::AuthorNote(text.into())), "{about}");
    }
}

#[test]
fn playback_stops_at_deadline() {
    let (mut workspace, mut fx) = at_scripted_stop(3);
    workspace.session.player.set_speed(9, workspace.session.at_us());
    workspace.session.play();
    for _ in 0..20 {
        let frame = AnimationFrame { elapsed_ms: 100.0, started_ms: 0.0, budget_ms: None };
        workspace.session.tick(frame, &mut fx);
    }
    assert_eq!(workspace.session.at_us(), 3_000_000);
    assert_eq!(verdict_kind(&mut workspace), Some(VerdictKind::NotSolved));
}

#[test]
fn second_press_does_not_interrupt_check() {
    thread_local!(static NOW_MS: Cell<f64> = const { Cell::new(0.0) });
    let mut workspace = workspace("#deck=raft&slide=task-leader-returns&pause=1");
    let fx = &mut Effects::default();
    // Every slice of the seek uses up the time of a frame.
    workspace.session.player.clock = || NOW_MS.replace(NOW_MS.get() + 1_000.0);
    workspace.perform_question_action(QuestionAction::CheckTask, fx);
    assert!(workspace.session.player.pending_seek.is_some());
    workspace.perform_playback(PlaybackAction::NextStop, fx);
    assert!(workspace.session.player.pending_seek.is_some());
}
