//! Tests of the navigation in a deck.

use catalog::links::Link;
use playback::OpensAt;
use run_format::deck::{self, Content};

use crate::test_support::{address, last_notice, workspace};
use crate::ui::effect::Effects;
use crate::ui::intent::{Action, PlaybackAction, RunAction};
use crate::workspace::Workspace;

const DECK: &str = r#"deck = 1
[[slide]]
title = "Locks"
[[slide]]
id = "holder"
scenario = "paused-holder"
slider = { setting = "ttl", values = ["5s", "10s", "30s"] }
"#;

/// Opens [`DECK`] by a link with these parameters.
fn open(parameters: &str) -> Workspace {
    let link = deck::link::encode(&deck::read(DECK).unwrap()).unwrap();
    workspace(&format!("#{link}{parameters}"))
}

/// The position in the deck, as the address shows it.
fn position(workspace: &mut Workspace) -> String {
    format!("slide={}", address(workspace).split_once("&slide=").unwrap().1)
}

fn press(workspace: &mut Workspace, action: Action) -> String {
    let fx = &mut Effects::default();
    if let Action::Playback(action) = action {
        workspace.perform_playback(action, fx);
    } else if let Action::Run(action) = action {
        workspace.perform_run_action(action, fx);
    }
    position(workspace)
}

#[test]
fn paging_crosses_slide_boundaries() {
    let workspace = &mut open("");
    assert_eq!(press(workspace, PlaybackAction::PreviousStop.into()), "slide=locks&pause=0");
    assert_eq!(press(workspace, PlaybackAction::NextStop.into()), "slide=holder&pause=1");
    assert_eq!(press(workspace, PlaybackAction::PreviousStop.into()), "slide=locks&pause=0");
}

#[test]
fn address_has_the_number_on_the_counter() {
    let file = r#"deck = 1
[[slide]]
id = "late"
start = "150ms"
[slide.run]
system = "raft"
action = [
    { at = "100ms", say = "One.", pause = true },
    { at = "200ms", say = "Two.", pause = true },
    { at = "300ms", say = "Three.", pause = true },
]
"#;
    let link = deck::link::encode(&deck::read(file).unwrap()).unwrap();
    for (part, number, at_us) in [
        ("pause=1", 0, 150_000),
        ("pause=2", 1, 200_000),
        ("stop=1", 1, 200_000),
        ("stop=9", 2, 300_000),
    ] {
        let workspace = &mut workspace(&format!("#{link}&slide=late&{part}"));
        assert_eq!(workspace.session.at_us(), at_us, "{part}");
        assert_eq!(position(workspace), format!("slide=late&stop={number}"), "{part}");
    }
}

#[test]
fn back_to_script_reverts_interventions() {
    let workspace = &mut workspace("#deck=raft&slide=3&pause=2");
    workspace.session.inject("crash s1", &mut Effects::default());
    assert!(workspace.is_off_script());
    assert_eq!(press(workspace, RunAction::BackToScript.into()), "slide=introduction&pause=2");
    assert!(!workspace.is_off_script());
}

#[test]
fn slider_replays_without_captions() {
    let (workspace, fx) = (&mut open("&slide=holder&pause=2"), &mut Effects::default());
    workspace.move_slider(2, fx);
    assert!(workspace.session.player.is_playing());
    assert_eq!((workspace.session.at_us(), workspace.title()), (0, "Lock TTL: 30 s"));
    assert_eq!(position(workspace), "slide=holder&value=30s&pause=0");
    assert_eq!(press(workspace, RunAction::BackToScript.into()), "slide=holder&pause=0");
}

#[test]
fn link_and_reload_keep_slider_value() {
    let (mut linked, mut reloaded) = (open("&slide=holder&value=30s&pause=1"), workspace(""));
    reloaded.restore(&linked.history_entry().parse(), &mut Effects::default());
    for workspace in [&mut linked, &mut reloaded] {
        assert_eq!(position(workspace), "slide=holder&value=30s&pause=1");
        let caption = workspace.captions().text().announcement();
        assert!(caption.starts_with("Nobody held the lock for"), "{caption}");
    }
}

#[test]
fn unknown_slide_or_slider_value_is_reported() {
    for (link, notice) in [
        ("#deck=raft&slide=gone", "no slide “gone”"),
        ("#deck=raft&slide=summary&value=7s", "no slider with the value “7s”"),
    ] {
        let mut fx = Effects::default();
        workspace("").open_link(&Link::parse(link), &mut fx).unwrap();
        assert!(last_notice(&fx).unwrap().contains(notice), "{link}");
    }
}

#[test]
fn outcome_does_not_answer_question() {
    let (workspace, fx) = (&mut open("&slide=holder"), &mut Effects::default());
    for (index, is_shown) in [(2, true), (1, false)] {
        workspace.move_slider(index, fx);
        let slider = workspace.deck.as_ref().unwrap().slider.as_ref().unwrap();
        assert_eq!(slider.shown_outcome(&workspace.pane().data.frame).is_some(), is_shown);
    }
}

#[test]
fn stop_beyond_the_last_opens_the_outcome() {
    let mut page = workspace("#deck=raft&slide=old-leader&stop=1");
    let fx = &mut Effects::default();
    page.session.inject("crash s2", fx);
    let mut talk = deck::read(DECK).unwrap();
    talk.slides[0].content = Content::Run(Box::new(page.session.save(OpensAt::Start)));
    let link = deck::link::encode(&talk).unwrap();
    let page = workspace(&format!("#{link}&slide=1&stop=99"));
    assert!(page.pane().run.simulation.outcome().is_some());
}
