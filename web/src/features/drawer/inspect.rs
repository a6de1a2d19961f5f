//! The inspector: everything about the selected server, client, link or message, and its actions.
//! Without a selection it lists everything that can be selected, so that no pointer is needed.

use scene::{Actor, Scene};
use view_model::{Fact, FactGroup, Selection};
use yew::{Callback, Html, classes, html};

use super::DrawerProps;
use super::client_form::client_input;
use crate::features::faults;
use crate::ui::intent::{DialogAction, Intent, ViewIntent};
use crate::ui::widgets::{Enabled, button_without_id, glossary_term};

/// The maximum number of messages listed.
const PACKETS_MAX: usize = 24;

pub(crate) fn inspect(drawer: &DrawerProps) -> Html {
    let scene = &drawer.frame.scene;
    let Some(inspection) = &drawer.inspection else { return choices(drawer) };
    let actor = match &drawer.selected {
        Some(Selection::Actor(id)) => scene.actor(*id),
        _ => None,
    };
    html! {
        <div class="inspect">
            <div class="inspect-head">
                <h2 class="inspect-title">
                    { inspection.title.clone() }
                    if let Some(actor) = actor.filter(|actor| actor.is_named()) {
                        { format!(" ({})", actor.name) }
                    }
                </h2>
                <p class="inspect-subtitle">{ inspection.subtitle.clone() }</p>
                if actor.is_some() {
                    { button_without_id(Enabled::Yes, DialogAction::Rename, &drawer.intent) }
                }
            </div>
            if let (Some(actor), Some(input)) = (actor, &inspection.command_input) {
                { client_input(actor, input, drawer) }
            }
            // A fragment is one child for any number of groups, so Yew keeps the input typed above
            // it.
            <>
                { for inspection.groups.iter().map(|it| group(it, &drawer.intent)) }
            </>
            if !inspection.actions.is_empty() {
                { faults::section("Actions", &inspection.actions, &drawer.intent) }
            }
            if let Some(actor) = actor {
                { links_of(actor, scene, &drawer.intent) }
            }
        </div>
    }
}

fn group(group: &FactGroup, intent: &Callback<Intent>) -> Html {
    html! {
        <section class="facts">
            <h3 class="panel-title">{ group.title.clone() }</h3>
            <dl>{ for group.facts.iter().map(|it| fact(it, intent)) }</dl>
        </section>
    }
}

fn fact(fact: &Fact, intent: &Callback<Intent>) -> Html {
    html! {
        <div class={classes!("fact", fact.changed.then_some("is-changed"))}>
            <dt>{ glossary_term(&fact.label, intent) }</dt>
            <dd>
                { fact.value.clone() }
                if fact.changed {
                    <span class="changed-sign" title="Changed by the last event">
                        { "● changed" }
                    </span>
                }
            </dd>
        </div>
    }
}

fn select(selection: Selection, label: String, intent: &Callback<Intent>) -> Html {
    let onclick = intent.reform(move |_| Intent::View(ViewIntent::Select(Some(selection.clone()))));
    html! { <li><button type="button" class="button small" {onclick}>{ label }</button></li> }
}

fn links_of(actor: &Actor, scene: &Scene, intent: &Callback<Intent>) -> Html {
    let mut others = scene.neighbours(actor).peekable();
    html! {
        if others.peek().is_some() {
            <section class="choices">
                <h3 class="panel-title">{ "Links" }</h3>
                <ul class="choice-list">
                    { for others.map(|other| {
                        let ends = (actor.id.min(other.id), actor.id.max(other.id));
                        select(
                            Selection::Link(ends.0, ends.1),
                            format!("{}–{}", actor.shown_name(), other.shown_name()),
                            intent,
                        )
                    }) }
                </ul>
            </section>
        }
    }
}

/// A list of everything that can be selected.
fn choices(drawer: &DrawerProps) -> Html {
    let scene = &drawer.frame.scene;
    let name = |id| scene.actor(id).map_or("?", |actor| actor.shown_name());
    html! {
        <div class="inspect">
            <p class="empty">{ "Select a node, link or message in the picture or below." }</p>
            <section class="choices">
                <h2 class="panel-title">{ "Nodes" }</h2>
                <ul class="choice-list">
                    { for scene.actors.iter().map(|it| {
                        select(Selection::Actor(it.id), it.shown_name().to_owned(), &drawer.intent)
                    }) }
                </ul>
            </section>
            <section class="choices">
                <h2 class="panel-title">
                    { format!("Messages in flight: {}", scene.message_count()) }
                </h2>
                <ul class="choice-list">
                    { for scene.packets.iter().take(PACKETS_MAX).map(|it| {
                        let text = if it.tag.is_empty() { &it.label } else { &it.tag };
                        let label = format!("{} → {}: {text}", name(it.from), name(it.to));
                        select(Selection::Packet(it.id.clone()), label, &drawer.intent)
                    }) }
                </ul>
            </section>
        </div>
    }
}
