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
                title={action_info(ViewAction::Tree).title()}
                onclick={intent.reform(move |_| Intent::View(ViewIntent::MainView(view)))}
                aria-pressed={(view == current).to_string()}
            >
                { label }
            </button>
        }
    };
    html! {
        <div class="segments views" role="group" aria-label="Main picture">
            { button(MainView::Tree, "Tree") }
            { button(MainView::Logs, "Logs") }
        </div>
    }
}

/// A button that changes the queue of an election or a lock.
pub(crate) struct QueueButton {
    pub(crate) label: String,
    /// The client that it concerns, unless that has yet to be added.
    pub(crate) client: Option<ActorId>,
    /// The error says why it does nothing now.
    pub(crate) press: Result<FaultIntent, &'static str>,
}

impl QueueButton {
    /// Lets the selected client join, or without a selection an idle or a new one.
    pub(crate) fn join(pane: &Pane) -> Option<Self> {
        let (scene, selected) = (&pane.data.frame.scene, pane.selected_actor());
        let [join, _] = targets(render::tree::panel(scene)?, selected);
        if selected.is_some() && join.map(|(client, _)| client) != selected {
            return None;
        }
        let press = match (join, next_client_count(&pane.data.settings)) {
            (Some((_, statement)), _) => Ok(FaultIntent::Intervene(statement.clone())),
            (None, Some(_)) => Ok(FaultIntent::AddCandidate),
            (None, None) => Err("No client is free, and the system allows no more"),
        };
        let client = join.map(|(client, _)| client);
        Some(Self { label: "Add candidate".to_owned(), client, press })
    }

    /// Lets the selected candidate leave, or without a selection the one that leads.
    pub(crate) fn leave(pane: &Pane) -> Option<Self> {
        let (scene, selected) = (&pane.data.frame.scene, pane.selected_actor());
        let panel = render::tree::panel(scene)?;
        let [_, resign] = targets(panel, selected);
        let (client, statement) =
            resign.filter(|(client, _)| selected.is_none_or(|selected| selected == *client))?;
        Some(Self {
            label: format!("{} {}", way_out(panel, client), scene.shown_name(client)),
            client: Some(client),
            press: Ok(FaultIntent::Intervene(statement.clone())),
        })
    }
}

/// Whether a client is in the queue of an election or a lock.
pub(crate) fn has_queue(scene: &Scene) -> bool {
    let mut watchers = render::tree::panel(scene).into_iter().flat_map(|panel| &panel.watchers);
    watchers.any(|watcher| matches!(watcher.command, Some(TreeCommand::Resign(_))))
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
