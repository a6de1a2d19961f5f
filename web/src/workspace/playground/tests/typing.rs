//! A user who types without looking for a field.

use catalog::LISTINGS;
use playback::OpensAt;
use view_model::Selection;

use super::User;
use crate::ports::keyboard::{Focus, KeyPress};
use crate::ui::intent::{
    Action, Intent, SingleKeys, ToolAction, ViewIntent, from_key_press, in_deck,
};

/// Every character of a US keyboard, to which other layouts are mapped, and the keys that correct a
/// text. Each comes alone, with Shift, with Option and with `AltGr`.
fn typed_keys() -> Vec<KeyPress> {
    let characters = (' '..='~').map(String::from);
    let corrections = ["Backspace", "Delete", "Enter", "Dead"].map(String::from);
    let mut presses = Vec::new();
    for key in characters.chain(corrections) {
        for (shift, alt, control) in
            [(false, false, false), (true, false, false), (false, true, false), (false, true, true)]
        {
            let (key, character) = (key.clone(), key.parse().ok());
            let (repeat, focus) = (false, Focus::Stage);
            presses.push(KeyPress { key, character, shift, control, alt, repeat, focus });
        }
    }
    presses
}

impl User {
    /// Does what the page does for a key, as far as that involves the workspace.
    #[expect(clippy::wildcard_enum_match_arm, reason = "any other input fails the test")]
    fn handle(&mut self, intent: Intent) {
        self.act(|page, fx| match intent {
            Intent::View(intent) => page.handle_view(intent, fx),
            Intent::Do(Action::View(action)) => page.perform_view_action(action, fx),
            Intent::Do(Action::Playback(action)) => page.perform_playback(action, fx),
            Intent::Do(Action::Comparison(action)) => page.perform_comparison_action(action, fx),
            Intent::Do(Action::Fault(action)) => action.apply(&mut page.session, fx),
            Intent::Do(Action::Run(action)) => page.perform_run_action(action, fx),
            Intent::Do(Action::Learn(action)) => {
                page.open_learn(action.shelf(), fx);
                page.escape(fx);
            }
            // These open a dialog, or need a browser.
            Intent::Do(Action::Dialog(_) | Action::Page(_) | Action::Tool(ToolAction::Editor)) => {}
            other => panic!("typing leads to {other:?}"),
        });
    }
}

#[test]
#[ignore = "slow: types at every node of every playground"]
fn no_typed_key_changes_the_run() {
    let mut intents = Vec::new();
    for intent in typed_keys().iter().filter_map(|press| from_key_press(press, SingleKeys::On)) {
        for meaning in [intent.clone(), in_deck(intent)] {
            if !intents.contains(&meaning) {
                intents.push(meaning);
            }
        }
    }
    for listing in LISTINGS {
        let mut user = User::play(listing.name);
        // A node that is cut off or down has no field for requests.
        let actors = user.0.pane().data.frame.scene.actors.clone();
        user.inject(&format!("isolate {}", actors[0].name));
        user.inject(&format!("crash {}", actors[1].name));
        let run = |user: &User| {
            let pane = user.0.session.runs.changed_run().unwrap_or(user.0.pane());
            let saved = pane.run.save(OpensAt::Start);
            (saved.seed, saved.config, saved.script, saved.interventions)
        };
        let before = run(&user);
        let nodes = actors.iter().map(|actor| Some(Selection::Actor(actor.id)));
        for selection in nodes.chain([None]) {
            for intent in &intents {
                user.handle(Intent::View(ViewIntent::Select(selection.clone())));
                user.handle(intent.clone());
                assert_eq!(run(&user), before, "{}, {selection:?}, {intent:?}", listing.name);
            }
        }
    }
}
