//! Puts the whiteboard into the page. Its code is in the part `tools`.

use view_model::Sentence;
use yew::{Html, html};

use super::App;
use crate::features::playground::row::{Row, mode_switch};
use crate::features::playground::sizes;
use crate::pane::diagram::view::switch;
use crate::tools::whiteboard::Whiteboard;
use crate::ui::effect::Effects;
use crate::ui::intent::{Intent, ToolAction, WhiteboardIntent};
use crate::ui::widgets::button;
use crate::workspace::Workspace;

/// A direct call of one of these functions would move its code out of that part.
pub(super) struct Entries {
    pub(super) refresh: fn(&mut Whiteboard, &Workspace),
    pub(super) meaning_of: fn(&App, Intent) -> Option<Intent>,
    pub(super) handle: fn(&mut Whiteboard, WhiteboardIntent, &mut Workspace, &mut Effects),
    pub(super) question: fn(&App) -> Option<Sentence>,
    pub(super) overlay: fn(&App) -> Html,
    pub(super) side: fn(&App) -> Html,
    pub(super) row: fn(&App) -> Html,
    pub(super) bar: fn(&App) -> Html,
}

/// `None` until that part has loaded.
fn entries() -> Option<&'static Entries> {
    system_api::in_part!(
        tools,
        fn whiteboard_entries() -> &'static Entries {
            &Entries {
                refresh: |board, workspace| board.refresh(workspace.pane()),
                meaning_of: |app, intent| app.whiteboard.meaning_of(intent, app.workspace.pane()),
                handle: Whiteboard::handle,
                question: |app| app.whiteboard.question(app.workspace.pane()),
                overlay: |app| app.whiteboard.overlay(app.workspace.pane(), &app.callbacks.intent),
                side: |app| app.whiteboard.move_list(app.workspace.pane(), &app.callbacks.intent),
                row: App::move_row,
                bar: App::whiteboard_bar,
            }
        }
    )
}

impl App {
    /// `None` unless the whiteboard is on screen.
    pub(super) fn whiteboard_part(&self) -> Option<&'static Entries> {
        if !self.workspace.takes_moves() {
            return None;
        }
        entries()
    }

    fn move_row(&self) -> Html {
        // Every other frame has this button in its own bar.
        let rules = if self.workspace.playground().is_some() {
            self.rules_button()
        } else {
            Html::default()
        };
        self.whiteboard.row(self.workspace.pane(), rules, &self.callbacks.intent)
    }

    /// The bar of a playground that is on the whiteboard. It has nothing that needs a running clock.
    fn whiteboard_bar(&self) -> Html {
        let (workspace, intent) = (&self.workspace, &self.callbacks.intent);
        let (Some(playground), pane) = (workspace.playground(), workspace.pane()) else {
            return Html::default();
        };
        html! {
            <footer class="playground-bar is-whiteboard">
                { mode_switch(pane, intent) }
                { switch(workspace.arrangement(), intent) }
                if workspace.playgrounds.is_making_talk() {
                    { button(ToolAction::AddToDeck, "", intent) }
                }
                <Row
                    {playground}
                    given_noun={pane.run.system.system.spec().given_state.map(|given| given.noun)}
                    sizes={sizes::of(pane, None)}
                    settings={pane.data.settings.clone()}
                    network={None}
                    has_chaos=false
                    is_folded=false
                    intent={intent.clone()}
                />
                { self.way_to_header() }
            </footer>
        }
    }
}
