//! Tests of playback, interventions and comparisons.

use std::cell::Cell;

use catalog::links::Link;
use playback::{OpensAt, RunEdit, Seek};

use super::Session;
use super::player::Mode;
use crate::ports::frames::AnimationFrame;
use crate::test_support::{last_notice, workspace};
use crate::ui::effect::{Derived, Effects};
use crate::ui::intent::{ComparisonIntent, Variation};

/// The first lesson, paused at its start.
fn lesson() -> (Session, Effects) {
    let (mut workspace, mut fx) = (workspace(""), Effects::default());
    workspace.open_link(&Link::parse("#scenario=introduction"), &mut fx).unwrap();
    workspace.session.pause(&mut fx);
    (workspace.session, fx)
}

/// The default run beside the same run with another seed.
fn comparison() -> (Session, Effects) {
    let (mut session, mut fx) = (workspace("").session, Effects::default());
    let settings = Variation::Settings(vec![("seed".to_owned(), "8".to_owned())]);
    session.handle_comparison(&ComparisonIntent::Compare(settings), &mut fx);
    (session, fx)
}

fn intervention_counts(session: &mut Session) -> [usize; 2] {
    let (first, second) = session.save(OpensAt::Start);
    [first, second.unwrap()].map(|run| run.interventions.len())
}

#[test]
fn speed_is_independent_of_frame_rate() {
    for (frames, elapsed_ms) in [(10, 50.0), (50, 10.0)] {
        let (mut session, fx) = (workspace("").session, &mut Effects::default());
        let start_us = session.at_us();
        session.player.set_speed(9, session.at_us());
        for _ in 0..frames {
            session.tick(AnimationFrame { elapsed_ms, started_ms: 0.0, budget_ms: None }, fx);
        }
        assert_eq!(session.at_us() - start_us, 500_000);
    }
}

#[test]
fn scrubbing_resumes_but_stepping_pauses() {
    let (mut session, fx) = (workspace("").session, &mut Effects::default());
    session.seek(Seek::To(400_000), fx);
    assert_eq!((session.at_us(), session.player.mode), (400_000, Mode::Playing));
    session.seek(Seek::Step, fx);
    assert_eq!(session.player.mode, Mode::Paused);
}

#[test]
fn long_seek_draws_only_where_it_ends() {
    /// A clock by which one slice uses up a frame.
    fn slow_clock() -> f64 {
        thread_local!(static NOW_MS: Cell<f64> = const { Cell::new(0.0) });
        NOW_MS.replace(NOW_MS.get() + 100.0)
    }
    let (mut page, fx) = (workspace(""), &mut Effects::default());
    page.session.player.clock = slow_clock;
    page.session.seek(Seek::To(10_000_000), fx);
    let drawn_step = page.pane().data.frame.position.step;
    let progress = page.session.seek_progress().unwrap();

    page.session.tick(AnimationFrame { elapsed_ms: 16.0, started_ms: 0.0, budget_ms: None }, fx);
    page.refresh(fx);
    assert_eq!(page.pane().data.frame.position.step, drawn_step);
    assert!(progress < page.session.seek_progress().unwrap());

    assert!(page.session.cancel_seek(fx));
    page.refresh(fx);
    assert!(!page.pane().is_frame_stale());

    page.session.seek(Seek::To(10_000_000), fx);
    page.session.finish_seek(fx);
    assert_eq!(page.pane().data.frame.position.at_us, 10_000_000);
}

#[test]
fn second_page_down_jumps_to_stop() {
    let (mut session, mut fx) = lesson();
    session.next_stop(&mut fx);
    assert_eq!(session.player.mode, Mode::ToStop);
    session.next_stop(&mut fx);
    assert_eq!(
        (session.player.mode, session.runs.stops().scripted_stops_passed()),
        (Mode::Paused, 1)
    );
}

#[test]
fn closing_dialog_resumes_unless_seeked() {
    let (mut session, mut fx) = lesson();
    session.next_stop(&mut fx);
    session.suspend(&mut fx);
    assert_eq!(session.player.mode, Mode::Paused);
    session.resume();
    assert_eq!(session.player.mode, Mode::ToStop);
    session.suspend(&mut fx);
    session.seek(Seek::Step, &mut fx);
    session.resume();
    assert_eq!(session.player.mode, Mode::Paused);
}

#[test]
fn pauses_at_memory_limit() {
    let (mut session, fx) = (workspace("").session, &mut Effects::default());
    assert!(!session.enforce_memory_limit(2_047, fx));
    assert!(session.enforce_memory_limit(2_048, fx) && !session.is_busy());
    assert!(last_notice(fx).unwrap().contains("memory limit"));
}

#[test]
fn interventions_are_mirrored_until_disabled() {
    let (mut session, mut fx) = comparison();
    session.inject("crash s1", &mut fx);
    assert_eq!(intervention_counts(&mut session), [1, 1]);
    session.change(RunEdit::Undo, &mut fx);
    assert_eq!(intervention_counts(&mut session), [0, 0]);
    session.handle_comparison(&ComparisonIntent::Mirror(false), &mut fx);
    session.activate_other(&mut fx);
    session.inject("crash s2", &mut fx);
    assert_eq!(intervention_counts(&mut session), [0, 1]);
}

/// The first lesson, in which s1 crashes at the third stop.
fn what_if() -> (Session, Effects) {
    let (mut session, mut fx) = lesson();
    (0..3).for_each(|_| session.seek(Seek::NextStop, &mut fx));
    session.inject("crash s1", &mut fx);
    (session, fx)
}

#[test]
fn baseline_gets_no_interventions() {
    let (mut session, mut fx) = what_if();
    session.toggle_baseline(&mut fx);
    session.activate_other(&mut fx);
    session.inject("crash s2", &mut fx);
    assert_eq!(intervention_counts(&mut session), [2, 0]);
    session.change(RunEdit::Undo, &mut fx);
    assert_eq!(intervention_counts(&mut session), [1, 0]);
    session.change(RunEdit::Undo, &mut fx);
    assert!(session.runs.comparison.is_none());
}

#[test]
fn closing_baseline_restores_previous_comparison() {
    let (mut session, mut fx) = what_if();
    let settings = Variation::Settings(vec![("seed".to_owned(), "77".to_owned())]);
    session.handle_comparison(&ComparisonIntent::Compare(settings), &mut fx);
    session.toggle_baseline(&mut fx);
    assert_eq!(intervention_counts(&mut session), [1, 0]);
    session.return_to_script(&mut fx);
    let (first, second) = session.save(OpensAt::Start);
    assert_eq!(
        (first.suspension, second.map(|it| (it.seed, it.suspension))),
        (None, Some((77, None)))
    );
    assert_eq!(session.runs.stops().scripted_stops_passed(), 3);
}

#[test]
fn ending_comparison_keeps_active_run() {
    let (mut session, mut fx) = comparison();
    session.activate_other(&mut fx);
    session.end_comparison(&mut fx);
    let (first, second) = session.save(OpensAt::Start);
    assert_eq!((first.seed, second), (8, None));
}

#[test]
fn run_without_stops_plays_up_to_the_outcome_of_a_fault() {
    let (mut session, fx) = (workspace("").session, &mut Effects::default());
    session.seek(Seek::To(1_000_000), fx);
    session.player.set_speed(9, session.at_us());
    session.play();
    session.inject("crash leader", fx);
    session.finish_planning(fx);
    for _ in 0..200 {
        session.tick(AnimationFrame { elapsed_ms: 50.0, started_ms: 0.0, budget_ms: None }, fx);
    }
    assert!(!session.player.is_playing());
    assert!(session.runs.active.run.simulation.outcome().is_some());
}

#[test]
fn many_seeds_keep_playhead_after_dialog() {
    let (mut session, mut fx) = comparison();
    session.play();
    session.suspend(&mut fx);
    session.handle_comparison(&ComparisonIntent::RunSeeds, &mut fx);
    session.resume();
    assert!(!session.player.is_playing());
}

/// Plays one frame that begins at this time, and returns whether it has invalidated the panels.
fn refreshes_panels(session: &mut Session, elapsed_ms: f64, started_ms: f64) -> bool {
    let fx = &mut Effects::default();
    session.tick(AnimationFrame { elapsed_ms, started_ms, budget_ms: None }, fx);
    fx.take_stale(Derived::Panels)
}

#[test]
fn panels_wait_for_a_frame_without_a_step() {
    let mut session = workspace("").session;
    session.seek(Seek::To(1_000_000), &mut Effects::default());
    // In real time, 100 ms always have a heartbeat, and no time has none.
    session.player.set_speed(9, session.at_us());
    assert!(!refreshes_panels(&mut session, 100.0, 200.0));
    assert!(refreshes_panels(&mut session, 0.0, 200.0));
    assert!(refreshes_panels(&mut session, 100.0, 400.0), "they do not wait for ever");
}

#[test]
fn step_of_one_run_leaves_the_frame_of_the_other() {
    let (mut session, fx) = (comparison().0, &mut Effects::default());
    session.seek(Seek::To(1_000_000), fx);
    session.sync_fully(fx);
    session.player.set_speed(9, session.at_us());
    session.play();
    let frames = |session: &Session| -> Vec<_> {
        session.runs.in_order().iter().map(|pane| pane.data.frame.clone()).collect()
    };
    let mut lone_steps = 0;
    for _ in 0..100 {
        let before = frames(&session);
        refreshes_panels(&mut session, 2.0, 0.0);
        assert!(session.runs.in_order().iter().all(|pane| !pane.is_frame_stale()));
        let after = frames(&session);
        lone_steps += usize::from((before[0] == after[0]) != (before[1] == after[1]));
    }
    assert!(0 < lone_steps);
}
