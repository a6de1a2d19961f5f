//! Tests of opening, saving and viewing a workspace.

use playback::Seek;
use view_model::Selection;

use crate::test_support::workspace;
use crate::ui::effect::{Effect, Effects};
use crate::ui::intent::{NewPausePoint, Tab};
use crate::ui::notice::Notice;

#[test]
fn history_entry_restores_interventions() {
    for fragment in ["", "#deck=raft&slide=3&pause=2"] {
        let (mut original, mut restored, fx) =
            (workspace(fragment), workspace(""), &mut Effects::default());
        original.session.pause(fx);
        original.session.inject("crash s1", fx);
        original.session.seek(Seek::Step, fx);
        restored.restore(&original.history_entry().parse(|| None), fx);
        assert_eq!(restored.pane().position().digest, original.pane().position().digest);
        assert_eq!(restored.address_fragment(), original.address_fragment());
    }
}

#[test]
fn suspension_keeps_added_pause_point() {
    let (mut workspace, fx) = (workspace("#deck=raft&slide=3&pause=9"), &mut Effects::default());
    let (question, answer) = ("Who wins?".to_owned(), "Mine".to_owned());
    let (caption, choices, correct, goal, hint) = Default::default();
    let answer_after = "5ms".to_owned();
    let pause =
        NewPausePoint { caption, question, answer, answer_after, choices, correct, goal, hint };
    workspace.add_pause(&pause, fx);
    workspace.session.inject("crash s1", fx);
    workspace.session.seek(Seek::NextPausePoint, fx);
    assert!(workspace.caption().announcement().contains("Mine"));
}

#[test]
fn invalid_setting_is_reported_at_field() {
    let (mut workspace, mut fx) = (workspace(""), Effects::default());
    workspace.apply_settings(&[("servers".to_owned(), "99".to_owned())], &mut fx);
    assert!(
        matches!(fx.queue.last(), Some(Effect::Notify(Some(Notice::InvalidSetting(key, _)))) if key == "servers")
    );
    assert!(workspace.session.previous_runs.is_empty());
}

#[test]
fn escape_clears_selection_before_drawer() {
    let (mut workspace, fx) = (workspace(""), &mut Effects::default());
    workspace.select(Some(Selection::Link(0, 1)), fx);
    workspace.escape(fx);
    assert!(workspace.pane().selection.is_none() && workspace.view.shows(Tab::Inspect));
    workspace.escape(fx);
    assert!(!workspace.view.shows_drawer());
}
