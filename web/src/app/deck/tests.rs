//! Tests of the navigation in a deck.

use crate::app::test_support::workspace;
use crate::app::{Effects, Workspace};
use crate::intent::Action;

/// The position in the deck, as the address shows it.
fn position(workspace: &mut Workspace) -> String {
    workspace.address_fragment().split_once('&').unwrap().1.to_owned()
}

fn press(workspace: &mut Workspace, action: Action) -> String {
    assert!(workspace.handle_in_deck(action, &mut Effects::default()), "{action:?}");
    position(workspace)
}

#[test]
fn paging_crosses_slide_boundaries() {
    let workspace = &mut workspace("#deck=raft");
    assert_eq!(press(workspace, Action::PreviousPausePoint), "slide=1&pause=0");
    assert_eq!(press(workspace, Action::NextPausePoint), "slide=2&pause=0");
    assert_eq!(press(workspace, Action::PreviousPausePoint), "slide=1&pause=0");
}

#[test]
fn back_to_script_reverts_interventions() {
    let workspace = &mut workspace("#deck=raft&slide=3&pause=2");
    workspace.session.inject("crash s1", &mut Effects::default());
    assert!(workspace.is_off_script());
    assert_eq!(press(workspace, Action::BackToScript), "slide=3&pause=2");
    assert!(!workspace.is_off_script());
}
