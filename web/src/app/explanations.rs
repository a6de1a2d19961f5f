//! Renders what explains a run beside its picture: the "Why?" card and the sequence diagram.

use run_format::Arrangement;
use sequence_diagram::Target;
use yew::{Callback, Html, html};

use super::callbacks::Callbacks;
use crate::features::rules::view::Rules;
use crate::features::why::Why;
use crate::pane::Pane;
use crate::pane::diagram::view::Sequence;
use crate::session::player::Player;
use crate::ui::intent::Intent;
use crate::workspace::Workspace;

/// The "Why?" card, if it is open. It shares a column with the table of a single run, and in a
/// comparison takes the place of the other run.
pub(super) fn why(workspace: &Workspace, callbacks: &Callbacks) -> Html {
    html! {
        if let Some(content) = workspace.view.explanation.content.clone() {
            <Why
                {content}
                frame={workspace.pane().data.panel_frame.clone()}
                has_diagram={workspace.arrangement() != Arrangement::Cluster}
                intent={callbacks.intent.clone()}
            />
        }
    }
}

pub(super) fn sequence(pane: &Pane, player: &Player, intent: &Callback<Intent>) -> Html {
    let Pane { slot, diagram, data, .. } = pane;
    // A screen reader cannot follow a list that changes in every frame.
    let events = if player.is_playing() { Vec::new() } else { diagram.recent_events() };
    let selected = match (diagram.target(), pane.selected_actor()) {
        (Some(target @ Target::Arrow(_)), _) => Some((diagram.describe(target), true)),
        (Some(target), node) => Some((diagram.describe(target), node.is_some())),
        (None, Some(node)) => Some((diagram.diagram.name(node).to_owned(), true)),
        (None, None) => None,
    };
    html! {
        <Sequence
            slot={*slot}
            container={diagram.container.node.clone()}
            canvas={diagram.canvas_node.clone()}
            halos={crate::ui::spotlight::Layer::Sequence.view(*slot, &data.frame.scene)}
            {events}
            selected={selected}
            options={diagram.options.clone()}
            intent={intent.clone()}
        />
    }
}

/// The algorithm beside the picture.
pub(super) fn rules(workspace: &Workspace, callbacks: &Callbacks) -> Html {
    let Some(content) = workspace.view.rules.content.clone() else { return Html::default() };
    html! {
        <Rules
            {content}
            is_withheld={workspace.pane().run.simulation.script().hides_bug()}
            offers_examples={!workspace.environment.is_embedded()}
            intent={callbacks.intent.clone()}
        />
    }
}
