//! Routes the intents whose code is in the part `tools`.
//!
//! Each of them comes from a dialog of that part, or has waited for it in [`super::loading`].

use super::App;
use crate::tools::export;
use crate::ui::effect::Effects;
use crate::ui::intent::{Action, DeckIntent, Intent};

type Route = fn(&mut App, Intent, &mut Effects);

fn router() -> Option<Route> {
    system_api::in_part!(
        tools,
        fn tool_intents() -> Route {
            App::route_tool
        }
    )
}

impl App {
    pub(super) fn route_to_tools(&mut self, intent: Intent, fx: &mut Effects) {
        router().expect("the tools have loaded")(self, intent, fx);
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "`route_intent` handles all others")]
    fn route_tool(&mut self, intent: Intent, fx: &mut Effects) {
        let Self { workspace, dialogs, preferences, .. } = self;
        match intent {
            Intent::SaveDiagram(file) => {
                let title = dialogs.export_title(workspace);
                export::diagram(workspace, file, &title, preferences.export_theme(), fx);
            }
            Intent::SaveStrip(format) => {
                let title = dialogs.export_title(workspace);
                export::strip(workspace, format, &title, preferences.export_theme(), fx);
            }
            Intent::Scenario(index) => dialogs.open_scenario(index, workspace, fx),
            Intent::ModelCheck(request) => dialogs.model_check.start(*request, fx),
            Intent::Do(Action::OpenCounterexample) => {
                dialogs.model_check.open_counterexample(workspace, fx);
            }
            Intent::Experiment(request) => dialogs.experiment.start(*request, fx),

            Intent::Do(Action::Editor) => dialogs.open_editor(&mut workspace.session, fx),
            Intent::EditText(text) => dialogs.editor.edit(text, fx),
            Intent::DraftVersion(intent) => {
                dialogs.editor.handle_version(intent, &workspace.session, fx);
            }
            Intent::Do(Action::Apply) => dialogs.apply_editor_text(workspace, fx),
            Intent::Do(Action::Record) => dialogs.editor.load_recording(&mut workspace.session, fx),
            Intent::Do(Action::ResetDraft) => dialogs.editor.load_run(&workspace.session),

            Intent::Do(Action::AddToDeck) => dialogs.add_to_deck(workspace, fx),
            Intent::Do(Action::PresentDraft) => dialogs.deck.present(workspace, fx),
            Intent::Do(Action::DeckAsText) => dialogs.edit_deck_as_text(fx),
            Intent::Do(Action::EditOpenDeck) => dialogs.edit_open_deck(workspace, fx),
            Intent::Deck(DeckIntent::Edit(edit)) => {
                dialogs.deck.edit(edit, || workspace.current_slide(), fx);
            }
            Intent::Deck(DeckIntent::Version(intent)) => dialogs.handle_deck_version(intent, fx),
            Intent::Deck(DeckIntent::Expand(index)) => {
                // A playing run renders the page again, which would reset a time that is being typed.
                workspace.session.pause(fx);
                dialogs.deck.toggle_expanded(index);
            }
            Intent::Deck(DeckIntent::OpenRun(index)) => dialogs.deck.open_run(index, workspace, fx),
            Intent::Deck(DeckIntent::AddPause(pause)) => pause.add_to(workspace, fx),
            _ => unreachable!("only the intents of the tools are routed here"),
        }
    }
}
