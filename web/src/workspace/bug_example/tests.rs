//! Goes from the example of a bug to the rule and to the playground, and back.

use playback::Seek;

use crate::features::deck::{Cursor, enclosing_lesson};
use crate::test_support::{address, workspace};
use crate::ui::effect::Effects;
use crate::ui::intent::{Action, PlaybackAction, PlaygroundIntent, RunAction};
use crate::workspace::Workspace;

const EXAMPLE: &str = "#scenario=old-term-entry-broken";
const BUG: Option<&str> = Some("old-term-commit");

fn act(page: &mut Workspace, input: impl FnOnce(&mut Workspace, &mut Effects)) {
    let fx = &mut Effects::default();
    input(page, fx);
    page.session.finish_seek(fx);
    page.refresh(fx);
}

fn press(page: &mut Workspace, action: RunAction) {
    act(page, |page, fx| page.perform_run_action(action, fx));
}

fn go_to_last_stop(page: &mut Workspace) {
    act(page, |page, fx| page.session.pause(fx));
    while page.stops().progress().has_next() {
        act(page, |page, fx| page.session.seek(Seek::NextStop, fx));
    }
    if page.quiz().is_answer_next() {
        act(page, |page, fx| page.answers.show(&page.session, fx));
    }
}

/// The actions of the main button, and of those beside it.
fn buttons(page: &Workspace) -> (Action, Vec<Action>) {
    let navigation = page.paging().navigation();
    (navigation.main.unwrap().0, navigation.side_actions)
}

fn bug(page: &Workspace) -> Option<&'static str> {
    page.pane().data.frame.bug.map(|bug| bug.name)
}

#[test]
fn example_leads_to_the_rule_and_back() {
    let mut page = workspace(EXAMPLE);
    assert_ne!(buttons(&page).0, RunAction::WithRule.into());
    go_to_last_stop(&mut page);
    assert_eq!(buttons(&page), (RunAction::WithRule.into(), vec![RunAction::TryBug.into()]));

    press(&mut page, RunAction::WithRule);
    assert!(page.session.player.is_playing());
    act(&mut page, |page, fx| page.session.seek(Seek::NextStop, fx));
    let lines = &page.view.rules.content.as_ref().unwrap().rule.lines;
    assert!(lines.iter().any(|line| line.is_reported && line.changed_by.contains(&BUG.unwrap())));
    go_to_last_stop(&mut page);
    assert_eq!(bug(&page), None);

    // The run is an ordinary one, so its link has all of this too.
    let mut shared = workspace(&address(&page));
    act(&mut shared, |_, _| {});
    assert_eq!(buttons(&shared), (RunAction::TryBug.into(), vec![RunAction::BugExample.into()]));
    press(&mut shared, RunAction::BugExample);
    assert_eq!(shared.session.runs.scenario_name(), Some("old-term-entry-broken"));
}

#[test]
fn lecture_view_offers_the_rule_but_a_deck_goes_on() {
    let mut page = workspace("#scenario=three-replicas&lecture=on");
    go_to_last_stop(&mut page);
    assert_eq!(buttons(&page).0, RunAction::WithRule.into());

    let (lesson, slide) = enclosing_lesson(&page.session).unwrap();
    let cursor = Cursor::start_of(slide);
    act(&mut page, |page, fx| page.open_deck(lesson, Some(cursor), fx));
    go_to_last_stop(&mut page);
    assert_eq!(bug(&page), Some("too-few-replicas"));
    assert_eq!(buttons(&page), (PlaybackAction::NextStop.into(), vec![]));
}

fn playground_with_bug(example: &str) -> Workspace {
    let mut page = workspace(example);
    let bug = page.pane().bug_at_issue().unwrap();
    let start = catalog::playground::start_with_bug(page.pane().run.system, bug).unwrap();
    act(&mut page, |page, fx| page.enter_playground(start, fx).unwrap());
    page
}

#[test]
fn example_leads_to_a_level_or_else_to_a_challenge_in_its_playground() {
    for (example, level) in [("two-votes", Some("second-vote")), ("forgotten-term", None)] {
        let mut page = workspace(&format!("#scenario={example}&stop=99"));
        let injected = bug(&page);
        press(&mut page, RunAction::TryBug);
        assert_eq!(page.deck.as_ref().map(crate::features::deck::OpenDeck::slide_id), level);
        assert!(page.takes_moves() && page.stops().open_task().is_some(), "{example}");
        assert_eq!(bug(&page), injected);
    }
}

#[test]
fn playground_keeps_the_bug_until_the_rule_is_restored() {
    let mut page = playground_with_bug(EXAMPLE);
    assert!(page.playground().is_some());
    assert_eq!(bug(&page), BUG);
    for intent in [PlaygroundIntent::Setting("servers", "3".into()), PlaygroundIntent::StartOver] {
        act(&mut page, |page, fx| page.handle_playground(intent, fx));
        assert_eq!(bug(&page), BUG);
    }

    let mut shared = workspace(&address(&page));
    assert!(shared.playground().is_some());
    assert_eq!(bug(&shared), BUG);
    act(&mut shared, |page, fx| page.handle_playground(PlaygroundIntent::RestoreRule, fx));
    assert!(shared.playground().is_some());
    assert_eq!(bug(&shared), None);
    act(&mut shared, Workspace::undo);
    assert_eq!(bug(&shared), BUG);
}

#[test]
fn link_to_an_experiment_starts_without_an_earlier_bug() {
    let (mut page, fx) =
        (playground_with_bug("#scenario=two-votes&stop=99"), &mut Effects::default());
    page.open_text("#play=etcd", fx);
    page.open_text("#play=raft&try=split-vote", fx);
    assert_eq!(page.pane().data.frame.bug, None);
    assert_eq!(page.playgrounds.experiment(page.pane()).unwrap().data.id, "split-vote");
}
