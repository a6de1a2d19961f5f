//! The buttons that show a tree, add a candidate to it or make one resign, and the inspection of its
//! nodes.

use scene::{ActorId, Order, Scene, TreeCommand, TreePanel, TreeWatcher};
use view_model::{Fact, FactGroup, Inspection};
use yew::{Callback, Html, html};

use super::Pane;
use super::added_client::next_client_count;
use crate::ui::intent::{FaultIntent, Intent, MainView, ViewAction, ViewIntent, action_info};

/// A client, with the statement that it would run.
type Target<'a> = (ActorId, &'a String);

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

/// Chooses between the tree and the logs.
pub(crate) fn main_view_switch(current: MainView, intent: &Callback<Intent>) -> Html {
    let button = |view: MainView, label: &'static str| {
        html! {
            <button
                type="button"
                class="view"
                title={action_info(ViewAction::Tree).title()}
                onclick={intent.reform(move |_| Intent::View(ViewIntent::MainView(view)))}
                aria-pressed={(view == current).to_string()}
            >
                { label }
            </button>
        }
    };
    html! {
        <div class="views" role="group" aria-label="Main picture">
            { button(MainView::Tree, "Tree") }
            { button(MainView::Logs, "Logs") }
        </div>
    }
}

/// Each button acts on the selected client if it can, and otherwise on the one that [`targets`]
/// picks. If no client is free to join, one is added.
pub(crate) fn candidate_buttons(pane: &Pane, intent: &Callback<Intent>) -> Html {
    let scene = &pane.data.frame.scene;
    let Some(panel) = render::tree::panel(scene) else { return Html::default() };
    let [join, resign] = targets(panel, pane.selected_actor());
    html! {
        <div class="candidates" role="group" aria-label="Candidates">
            { add_button(pane, join, intent) }
            { resign.map_or_else(
                || disabled("Resign", "No client leads or holds a lock"),
                |target| resign_button(panel, target, scene, intent),
            ) }
        </div>
    }
}

/// The one of those buttons that fits the selection, if the tree has a queue: the way out for a
/// candidate, and the way in for another client or without a selection.
pub(crate) fn candidate_button(pane: &Pane, intent: &Callback<Intent>) -> Option<Html> {
    let (scene, selected) = (&pane.data.frame.scene, pane.selected_actor());
    let panel = render::tree::panel(scene)?;
    if !panel.watchers.iter().any(|it| matches!(it.command, Some(TreeCommand::Resign(_)))) {
        return None;
    }
    let is_selected = |(client, _): Target<'_>| Some(client) == selected;
    match targets(panel, selected) {
        [_, Some(resign)] if is_selected(resign) => {
            Some(resign_button(panel, resign, scene, intent))
        }
        [join, _] if selected.is_none() || join.is_some_and(is_selected) => {
            Some(add_button(pane, join, intent))
        }
        _ => None,
    }
}

/// Whether the selected node is in the queue of an election or a lock.
pub(crate) fn is_candidate(pane: &Pane) -> bool {
    let panel = render::tree::panel(&pane.data.frame.scene);
    panel.into_iter().flat_map(|panel| &panel.watchers).any(|watcher| {
        Some(watcher.actor) == pane.selected_actor()
            && matches!(watcher.command, Some(TreeCommand::Resign(_)))
    })
}

fn resign_button(
    panel: &TreePanel,
    target: Target<'_>,
    scene: &Scene,
    intent: &Callback<Intent>,
) -> Html {
    run(way_out(panel, target.0), target, scene, intent)
}

/// The verb with which a client leaves its queue.
pub(crate) fn way_out(panel: &TreePanel, client: ActorId) -> &'static str {
    if !holds(panel, client) {
        "Withdraw"
    } else if panel.watchers.iter().any(|watcher| watcher.actor == client && watcher.wants_lock) {
        "Unlock"
    } else {
        "Resign"
    }
}

/// Whether a client leads, or holds a lock.
fn holds(panel: &TreePanel, client: ActorId) -> bool {
    let held = panel.nodes.iter().filter(|node| node.highlighted);
    let mut holders = held.filter_map(|node| panel.watchers.get(node.owner? as usize));
    holders.any(|holder| holder.actor == client)
}

fn add_button(pane: &Pane, join: Option<Target<'_>>, intent: &Callback<Intent>) -> Html {
    match (join, next_client_count(&pane.data.settings)) {
        (Some(target), _) => run("Add candidate", target, &pane.data.frame.scene, intent),
        (None, Some(_)) => {
            let title = "Adds a client, which joins the queue".to_owned();
            button(
                "Add candidate".to_owned(),
                title,
                Intent::Fault(FaultIntent::AddCandidate),
                intent,
            )
        }
        (None, None) => {
            disabled("Add candidate", "No client is free, and the system allows no more")
        }
    }
}

fn run(
    verb: &str,
    (client, statement): Target<'_>,
    scene: &Scene,
    intent: &Callback<Intent>,
) -> Html {
    let label = format!("{verb} {}", scene.shown_name(client));
    let intervene = Intent::Fault(FaultIntent::Intervene(statement.clone()));
    button(label, format!("Runs {statement}"), intervene, intent)
}

fn button(label: String, title: String, on_click: Intent, intent: &Callback<Intent>) -> Html {
    let onclick = intent.reform(move |_| on_click.clone());
    html! { <button type="button" class="button small" {title} {onclick}>{ label }</button> }
}

fn disabled(label: &'static str, reason: &'static str) -> Html {
    html! {
        <button type="button" class="button small" aria-disabled="true" title={reason}>
            { label }
        </button>
    }
}

/// The statement with which the last client joins the queue, if it can.
pub(crate) fn join_command(scene: &Scene) -> Option<String> {
    match render::tree::panel(scene)?.watchers.last()?.command.as_ref()? {
        TreeCommand::Join(statement) => Some(statement.clone()),
        TreeCommand::Resign(_) => None,
    }
}

/// The client that would join and the one that would resign, each with its statement. An idle
/// client joins before one that watches something, and a candidate that only waits leaves
/// only if it is selected.
fn targets(panel: &TreePanel, selected: Option<ActorId>) -> [Option<Target<'_>>; 2] {
    let rank = |(index, watcher): &(u32, &TreeWatcher)| {
        let watches = panel.watches.iter().any(|watch| watch.watcher == *index);
        (Some(watcher.actor) != selected, !holds(panel, watcher.actor), watches)
    };
    let mut watchers: Vec<(u32, &TreeWatcher)> = (0..).zip(&panel.watchers).collect();
    watchers.order_by_key(rank);
    let (mut join, mut resign) = (None, None);
    for (_, watcher) in watchers.into_iter().rev() {
        match &watcher.command {
            Some(TreeCommand::Join(statement)) => join = Some((watcher.actor, statement)),
            Some(TreeCommand::Resign(statement))
                if Some(watcher.actor) == selected || holds(panel, watcher.actor) =>
            {
                resign = Some((watcher.actor, statement));
            }
            Some(TreeCommand::Resign(_)) | None => {}
        }
    }
    [join, resign]
}
