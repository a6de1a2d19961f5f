//! Tests of the action table and of the key mapping.

use super::{
    Action, DialogAction, FaultAction, HelpSection, Intent, PageAction, PlaybackAction, SingleKeys,
    action_rows, from_key_press,
};
use crate::ports::keyboard::{Focus, KeyPress};

fn press(key: &str, focus: Focus) -> KeyPress {
    let key = key.to_owned();
    KeyPress {
        key,
        character: None,
        shift: false,
        control: false,
        alt: false,
        repeat: false,
        focus,
    }
}

#[test]
fn keys_and_ids_are_unique() {
    for (index, row) in action_rows().enumerate() {
        for other in action_rows().skip(index + 1) {
            assert_ne!(row.id, other.id);
            assert!(row.keys.iter().all(|key| !other.keys.contains(key)), "{}", row.id);
        }
    }
}

#[test]
fn every_action_is_documented() {
    let count = |(section, _)| action_rows().filter(|row| row.section == section).count();
    assert_eq!(HelpSection::ALL.into_iter().map(count).sum::<usize>(), action_rows().count());
    assert!(action_rows().all(|row| !row.help.is_empty() && !row.label.is_empty()));
}

#[test]
fn shortcuts_yield_to_focused_element() {
    for (key, focus, expected) in [
        (" ", Focus::Page, Some(Action::Playback(PlaybackAction::PlayPause))),
        (" ", Focus::Button, None),
        ("g", Focus::Button, Some(Action::Learn(super::LearnAction::Scenarios))),
        ("g", Focus::Field, None),
        ("F8", Focus::Field, Some(Action::Fault(FaultAction::Crash))),
        ("F9", Focus::Field, Some(Action::Fault(FaultAction::HealAll))),
        ("F5", Focus::Field, None),
        ("Escape", Focus::Field, Some(Action::Page(PageAction::Escape))),
        ("ArrowLeft", Focus::Tab, None),
        ("ArrowLeft", Focus::Select, None),
        ("PageDown", Focus::Select, Some(Action::Playback(PlaybackAction::NextStop))),
        ("ArrowLeft", Focus::Slider, None),
        ("PageDown", Focus::Slider, Some(Action::Playback(PlaybackAction::NextStop))),
        (" ", Focus::Slider, Some(Action::Playback(PlaybackAction::PlayPause))),
        ("ArrowLeft", Focus::Stage, Some(Action::Playback(PlaybackAction::StepBack))),
    ] {
        let intent = from_key_press(&press(key, focus), SingleKeys::On);
        assert_eq!(intent, expected.map(Intent::Do), "{key} {focus:?}");
    }
}

#[test]
fn single_keys_can_be_disabled() {
    for (key, expected) in [
        ("g", None),
        ("F8", Some(Action::Fault(FaultAction::Crash))),
        ("1", None),
        ("?", None),
        (" ", Some(Action::Playback(PlaybackAction::PlayPause))),
        ("ArrowLeft", Some(Action::Playback(PlaybackAction::StepBack))),
    ] {
        let intent = from_key_press(&press(key, Focus::Page), SingleKeys::Off);
        assert_eq!(intent, expected.map(Intent::Do), "{key}");
    }
}

#[test]
fn punctuation_ignores_shift() {
    let mut question = press("?", Focus::Page);
    question.shift = true;
    assert_eq!(from_key_press(&question, SingleKeys::On), Some(Intent::of(DialogAction::Help)));
}
