//! Tests of opening, saving and viewing a workspace.

use playback::{OpensAt, Seek};
use view_model::Selection;

use super::{Restart, Workspace};
use crate::test_support::{address, workspace};
use crate::ui::effect::{Effect, Effects};
use crate::ui::intent::{NewStop, Tab};
use crate::ui::notice::Notice;

#[test]
fn history_entry_restores_interventions() {
    for fragment in ["", "#deck=raft&slide=3&pause=2"] {
        let (mut original, mut restored, fx) =
            (workspace(fragment), workspace(""), &mut Effects::default());
        original.session.pause(fx);
        original.session.inject("crash s1", fx);
        original.session.seek(Seek::Step, fx);
        restored.restore(&original.history_entry().parse(), fx);
        assert_eq!(restored.pane().position().digest, original.pane().position().digest);
        assert_eq!(address(&restored), address(&original));
    }
}

#[test]
fn replaced_runs_can_be_restored() {
    let replacements: [fn(&mut Workspace, &mut Effects); 7] = [
        |it, fx| it.open_system("paxos", fx),
        |it, fx| it.open_text("#scenario=introduction", fx),
        |it, fx| it.open_built_in_deck("raft", fx),
        |it, fx| it.open_text("system = \"raft\"\n", fx),
        |it, fx| it.restart(&Restart::Settings(vec![("seed".to_owned(), "77".to_owned())]), fx),
        |it, fx| it.restart(&Restart::Same, fx),
        Workspace::reopen_previous,
    ];
    for (index, replace) in replacements.into_iter().enumerate() {
        let fx = &mut Effects::default();
        let mut workspace = workspace("#scenario=leader-failover");
        workspace.session.seek(Seek::To(100_000), fx);
        workspace.session.inject("crash s1", fx);
        let expected = workspace.session.save(OpensAt::Start);
        assert_eq!(expected.0.interventions.len(), 1);
        replace(&mut workspace, fx);
        assert_ne!(workspace.session.save(OpensAt::Start), expected, "{index}");
        let replaced = workspace.replaced.take().unwrap();
        workspace.restore(&replaced.parse(), fx);
        assert_eq!(workspace.session.save(OpensAt::Start), expected, "{index}");
    }
}

#[test]
fn slides_and_errors_replace_nothing() {
    let fx = &mut Effects::default();
    let mut workspace = workspace("#deck=raft");
    workspace.replaced = None;
    workspace.go_to_slide(2, fx);
    workspace.restart(&Restart::Settings(vec![("servers".to_owned(), "99".to_owned())]), fx);
    workspace.open_text("#scenario=unknown", fx);
    assert!(workspace.replaced.is_none());
}

#[test]
fn suspension_keeps_added_stop() {
    let (mut workspace, fx) = (workspace("#deck=raft&slide=3&pause=9"), &mut Effects::default());
    let pause = NewStop { caption: "Mine".to_owned(), ..NewStop::default() };
    let at_us = workspace.session.at_us();
    workspace.session.seek(Seek::To(at_us + 5_000), fx);
    pause.add_to(&mut workspace.session, fx);
    workspace.session.seek(Seek::To(at_us), fx);
    workspace.session.inject("crash s1", fx);
    workspace.session.seek(Seek::NextStop, fx);
    assert!(workspace.captions().text().announcement().contains("Mine"));
}

#[test]
fn invalid_setting_is_reported_at_field() {
    let (mut workspace, mut fx) = (workspace(""), Effects::default());
    workspace.restart(&Restart::Settings(vec![("servers".to_owned(), "99".to_owned())]), &mut fx);
    assert!(
        matches!(fx.queue.last(), Some(Effect::Notify(Some(Notice::InvalidSetting(key, _)))) if key == "servers")
    );
    assert!(workspace.previous_runs.is_empty());
}

#[test]
fn escape_clears_selection_before_drawer() {
    let (mut workspace, fx) = (workspace(""), &mut Effects::default());
    workspace.view.toggle_drawer(fx);
    workspace.view.select(Some(Selection::Link(0, 1)), &mut workspace.session.runs.active, fx);
    workspace.escape(fx);
    assert!(workspace.pane().selection.is_none() && workspace.view.shows(Tab::Inspect));
    workspace.escape(fx);
    assert!(!workspace.view.shows_drawer());
}
