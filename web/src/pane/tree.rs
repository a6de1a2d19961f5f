//! The buttons that add a candidate to a tree or make one resign, and the inspection of its nodes.

use scene::{ActorId, Order, Scene, TreeCommand, TreePanel, TreeWatcher};
use view_model::{Fact, FactGroup, Inspection};
use yew::{Callback, Html, classes, html};

use crate::ui::intent::Intent;

/// The details of a node of the tree, if it still exists.
pub(crate) fn inspect_tree_node(scene: &Scene, id: u64) -> Option<Inspection> {
    let panel = render::tree::panel(scene)?;
    let node = render::tree::inspect(scene, panel, id)?;
    let fact = |(label, value)| Fact { label, value, changed: false };
    let facts = node.facts.into_iter().map(fact).collect();
    let groups = vec![FactGroup { title: panel.title.clone(), facts }];
    Some(Inspection {
        title: node.path,
        subtitle: node.description,
        groups,
        ..Inspection::default()
    })
}

/// Each button acts on the selected client if it can, and otherwise on the one that [`targets`] picks.
pub(crate) fn candidate_buttons(
    scene: &Scene,
    selected: Option<ActorId>,
    intent: &Callback<Intent>,
) -> Html {
    let Some(panel) = render::tree::panel(scene) else { return Html::default() };
    let [join, resign] = targets(panel, selected);
    let button = |target: Option<(ActorId, &String)>, verb: &str, reason: &str| {
        let Some((client, statement)) = target else {
            return html! { <button type="button" class="button small" aria-disabled="true" title={reason.to_owned()}>{ verb.to_owned() }</button> };
        };
        let (title, statement) = (format!("Runs {statement}"), statement.clone());
        let onclick = intent.reform(move |_| Intent::Intervene(statement.clone()));
        html! { <button type="button" class="button small" {title} {onclick}>{ format!("{verb} {}", scene.actor_name(client)) }</button> }
    };
    html! {
        <div class={classes!("candidates", resign.is_none().then_some("is-empty"))} role="group" aria-label="Candidates">
            { button(join, "Add candidate", "No client is free. Restart a crashed one, or add clients in Settings") }
            { button(resign, "Resign", "No client is a candidate") }
        </div>
    }
}

/// The client that would join and the one that would resign, each with its statement. An idle
/// client joins before one that watches something, and the holder resigns first.
fn targets(panel: &TreePanel, selected: Option<ActorId>) -> [Option<(ActorId, &String)>; 2] {
    let rank = |(index, watcher): &(u32, &TreeWatcher)| {
        let holds = panel.nodes.iter().any(|node| node.highlighted && node.owner == Some(*index));
        let watches = panel.watches.iter().any(|watch| watch.watcher == *index);
        (Some(watcher.actor) != selected, !holds, watches)
    };
    let mut watchers: Vec<(u32, &TreeWatcher)> = (0..).zip(&panel.watchers).collect();
    watchers.order_by_key(rank);
    let (mut join, mut resign) = (None, None);
    for (_, watcher) in watchers.into_iter().rev() {
        match &watcher.command {
            Some(TreeCommand::Join(statement)) => join = Some((watcher.actor, statement)),
            Some(TreeCommand::Resign(statement)) => resign = Some((watcher.actor, statement)),
            None => {}
        }
    }
    [join, resign]
}
