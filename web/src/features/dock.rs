//! The dock: the buttons that act on the run. This file decides what each of them does now.
//!
//! With a selection they act on that. Without one they act on the protagonist, which is whoever
//! leads or holds the lock.

#[cfg(test)]
mod tests;
mod verb;
pub(crate) mod view;

use std::cell::RefCell;

use run_format::SavedRun;
use scene::{Actor, ActorId, Lifecycle, Scene};
use system_api::{Act, ClusterButton, Job};
use view_model::{Inspection, MenuAction, Selection, Verbs};

use self::verb::{Press, Verb};
use crate::base::ByAddress;
use crate::pane::Pane;
use crate::pane::data::newest_leader;
use crate::pane::run::Origin;
use crate::pane::tree::{QueueButton, has_queue};
use crate::session::open_runs::OpenRuns;
use crate::ui::intent::{FaultIntent, Intent, PlaygroundIntent};

/// The most fields of a message that are named beside its actions.
const FIELDS_MAX: usize = 6;
/// The room for the verbs of a selected node, of which its field takes one place.
const PLACES: usize = 3;

/// What the dock offers.
#[derive(Default, PartialEq)]
pub(crate) struct Dock {
    /// What the selection is, if no node, or why it lacks its usual verb: a name and a remark.
    about: Option<(String, String)>,
    /// The first text of the field, if a verb takes one.
    example: Option<&'static str>,
    /// The verbs of the system or of the selection. Those after [`Self::shown`] are under More.
    own: Vec<Verb>,
    shown: usize,
    /// Crash, Restart and Partition, or what takes their places for a link or a message.
    faults: Vec<Verb>,
    basis: Basis,
}

/// While this stays the same, a button under the pointer keeps its node.
#[derive(Clone, Default, PartialEq)]
struct Basis {
    run: Option<ByAddress<SavedRun>>,
    selection: Option<Selection>,
    interventions: usize,
}

/// The dock for the latest panels. The page renders more often than it refreshes those.
#[derive(Default)]
pub(crate) struct DockCache(RefCell<(ByAddress<Vec<MenuAction>>, ByAddress<Dock>)>);

impl DockCache {
    pub(crate) fn get(&self, runs: &OpenRuns) -> ByAddress<Dock> {
        let (actions, dock) = &mut *self.0.borrow_mut();
        if *actions != runs.active.data.actions {
            *actions = runs.active.data.actions.clone();
            *dock = ByAddress::new(Dock::new(runs));
        }
        dock.clone()
    }
}

impl Dock {
    fn new(runs: &OpenRuns) -> Self {
        let pane = &runs.active;
        let mut dock = match &pane.selection {
            None => Self::of_cluster(pane),
            Some(Selection::Actor(node)) => Self::of_node(*node, pane),
            Some(Selection::Link(..)) => Self::of_traffic(&["cut", "slow"], pane),
            Some(Selection::Packet(_)) => Self::of_traffic(&["drop", "hold", "duplicate"], pane),
        };
        if let Some(facts) = tree_node_facts(pane) {
            (dock.about, dock.shown) = (Some(facts), 0);
        }
        // Each run of a comparison has its own protagonist.
        if let Some(other) = runs.other().filter(|_| runs.is_mirrored() && pane.selection.is_none())
        {
            for (verb, twin) in dock.faults.iter_mut().zip(node_faults(None, other)) {
                verb.mirror(twin);
            }
        }
        if let Some(act) = pane.lit {
            dock.light(act);
        }
        dock.basis = Basis {
            run: Some(pane.run.saved.clone()),
            selection: pane.selection.clone(),
            interventions: pane.run.simulation.interventions_made(),
        };
        dock
    }

    fn of_cluster(pane: &Pane) -> Self {
        let (scene, protagonist) = (&pane.data.frame.scene, protagonist(pane));
        let playground = pane.run.system.system.spec().playground;
        let is_free = pane.run.simulation.playground().is_some();
        // A lesson shows only what its story is about.
        let jobs: &[Job] = match playground {
            Some(playground) if is_free => &playground.jobs,
            _ if pane.data.layout.tree.is_some() && has_queue(scene) => &[Job::AddCandidate],
            _ => &[],
        };
        let mut own: Vec<Verb> = jobs.iter().map(|job| job_verb(*job, protagonist, pane)).collect();
        let shown = own.len();
        own.extend(QueueButton::leave(pane).map(|button| Verb::of_queue("leave", button)));
        if !jobs.contains(&Job::Pause) {
            own.push(pause(protagonist, pane));
        }
        own.extend(protagonist.iter().flat_map(|node| faults_on(*node, &["cut", "slow"], pane)));
        let buttons = playground.iter().flat_map(|playground| playground.buttons);
        own.extend(buttons.map(|button| cluster_verb(button, pane)));
        Self { own, shown, faults: node_faults(None, pane), ..Self::default() }
    }

    fn of_node(node: ActorId, pane: &Pane) -> Self {
        let Verbs { actions, example, obstacle } = &*pane.data.verbs;
        let leave = QueueButton::leave(pane).map(|button| Verb::of_queue("leave", button));
        // A lesson is about the place of a candidate in the queue, and not about its requests.
        let has_requests = leave.is_none()
            || pane.run.simulation.playground().is_some()
            || pane.run.origin == Origin::EditedSlide;
        let requests = actions.iter().filter(|_| has_requests);
        let mut own: Vec<Verb> = requests
            .map(|action| Verb::of_request(action, node, example.unwrap_or_default()))
            .collect();
        let join = QueueButton::join(pane).filter(|_| has_queue(&pane.data.frame.scene));
        if let Some(verb) = leave.or_else(|| Some(Verb::of_queue("join", join?))) {
            own.insert(own.len().min(1), verb);
        }
        own.extend(faults_on(node, &["jump", "pause", "cut", "slow"], pane));
        let example = example.filter(|_| has_requests);
        let shown = PLACES - usize::from(example.is_some()) - 2 * usize::from(obstacle.is_some());
        // Whatever is broken can be repaired at once.
        if let Some(repair) = own.iter().position(|verb| verb.is_repair).filter(|at| *at >= shown) {
            own[..=repair].rotate_right(1);
        }
        Self {
            about: obstacle.clone().map(|obstacle| (String::new(), obstacle)),
            example,
            shown: shown.min(own.len()),
            own,
            faults: node_faults(Some(node), pane),
            ..Self::default()
        }
    }

    /// For the selected link or message.
    fn of_traffic(verbs: &[&str], pane: &Pane) -> Self {
        let action = |verb: &&str| pane.data.actions.iter().find(|action| action.verb == *verb);
        let faults = verbs.iter().filter_map(action).map(|action| Verb::of_action(action, vec![]));
        let about = pane.data.inspection.as_deref().map(fields);
        Self { about, faults: faults.collect(), ..Self::default() }
    }

    /// Lights the button that **Show me** is about to press, and brings it out from under More.
    fn light(&mut self, act: Act) {
        let id = match act {
            Act::Press(_, id) | Act::Button(id) => id,
            Act::Crash(_) => "crash",
            Act::Restart(_) => "restart",
            Act::Pause(_) | Act::Resume(_) => "pause",
            Act::Isolate(_) => "cut",
            Act::Cut(_) | Act::HealAll => "partition",
        };
        if let Some(place) = self.own.iter().position(|verb| verb.id == id)
            && place >= self.shown.min(1)
        {
            self.own[..=place].rotate_right(1);
            self.shown = self.shown.max(1);
        }
        for verb in self.own.iter_mut().chain(&mut self.faults) {
            verb.is_lit = verb.id == id;
        }
    }
}

/// Whoever leads or holds the lock. Before anybody has, it is the node that the system names.
fn protagonist(pane: &Pane) -> Option<ActorId> {
    let simulation = &pane.run.simulation;
    let lanes = simulation.timeline().lanes();
    let mut bars = lanes.main().into_iter().flat_map(|lane| &lane.intervals);
    let has_had_leader = bars.any(|bar| !bar.value.nodes().is_empty());
    let node = match newest_leader(simulation) {
        Some(node) => node,
        // Any other target would be a guess, and a second press would take down a second node.
        None if has_had_leader => return None,
        None => simulation.faults().default_target(),
    };
    running(&pane.data.frame.scene).any(|actor| actor.id == node).then_some(node)
}

fn shown_nodes(scene: &Scene) -> impl Iterator<Item = &Actor> {
    scene.actors.iter().filter(|actor| !actor.is_hidden)
}

fn running(scene: &Scene) -> impl Iterator<Item = &Actor> {
    shown_nodes(scene).filter(|actor| !actor.lifecycle.is_down())
}

/// Those of a node's faults with these verbs that are possible now. An active one is its repair.
fn faults_on(node: ActorId, verbs: &[&str], pane: &Pane) -> Vec<Verb> {
    let actions = pane.run.simulation.faults().actions(Some(&Selection::Actor(node)));
    let action = |verb: &&str| actions.iter().find(|action| action.verb == *verb);
    let possible = verbs.iter().filter_map(action).filter(|action| action.disabled.is_none());
    possible.map(|action| Verb::of_action(action, vec![node])).collect()
}

/// Crash, Restart and Partition.
fn node_faults(selected: Option<ActorId>, pane: &Pane) -> Vec<Verb> {
    let scene = &pane.data.frame.scene;
    let toggle = |node| faults_on(node, &["crash"], pane).pop();
    let target = selected.or_else(|| protagonist(pane));
    let crash = match target {
        Some(node) => toggle(node)
            .filter(|verb| !verb.is_repair)
            .unwrap_or_else(|| Verb::refused("crash", "Crash", "It is down already")),
        None => choice("crash", "Crash…", toggle, scene),
    };
    let crashed = shown_nodes(scene).filter(|actor| actor.lifecycle == Lifecycle::Crashed);
    let restart = match crashed.min_by_key(|actor| Some(actor.id) != selected) {
        Some(actor) => toggle(actor.id).map(|verb| verb.with_id("restart")),
        None => None,
    };
    let restart = restart.unwrap_or_else(|| Verb::refused("restart", "Restart", "No node is down"));
    let partition = match target {
        _ if !scene.partition.sides.is_empty() => Verb::heal(),
        Some(node) => Verb { label: "Partition".to_owned(), ..cut_off(node, pane) },
        None => choice("partition", "Partition…", |node| Some(cut_off(node, pane)), scene),
    };
    vec![crash.with_icon("zap"), restart.with_icon("rotate-ccw"), partition.with_icon("scissors")]
}

fn cut_off(node: ActorId, pane: &Pane) -> Verb {
    let scene = &pane.data.frame.scene;
    let mut nodes = pane.run.simulation.faults().minority_around(node);
    nodes.retain(|node| shown_nodes(scene).any(|actor| actor.id == *node));
    let actors = || nodes.iter().filter_map(|node| scene.actor(*node));
    let names: Vec<&str> = actors().map(|actor| actor.name.as_str()).collect();
    let shown: Vec<&str> = actors().map(Actor::shown_name).collect();
    let label = format!("Cut off {}", shown.join(", "));
    let press = Press::Command(format!("partition {}", names.join(" ")));
    Verb { help: label.clone(), nodes: nodes.clone(), ..Verb::new("partition", label, press) }
}

/// A button that asks for one of the running nodes.
fn choice(id: &str, label: &str, of_node: impl Fn(ActorId) -> Option<Verb>, scene: &Scene) -> Verb {
    let verbs: Vec<Verb> = running(scene).filter_map(|actor| of_node(actor.id)).collect();
    if verbs.is_empty() {
        return Verb::refused(id, label, "No node is running");
    }
    Verb { help: "Choose a node".to_owned(), ..Verb::new(id, label, Press::Choose(verbs)) }
}

/// Resumes a paused node, or else pauses the protagonist.
fn pause(protagonist: Option<ActorId>, pane: &Pane) -> Verb {
    let scene = &pane.data.frame.scene;
    let toggle = |node| faults_on(node, &["pause"], pane).pop();
    let paused = shown_nodes(scene).find(|actor| actor.lifecycle == Lifecycle::Paused);
    let verb = paused.map(|actor| actor.id).or(protagonist).and_then(toggle);
    verb.unwrap_or_else(|| choice("pause", "Pause…", toggle, scene))
}

fn job_verb(job: Job, protagonist: Option<ActorId>, pane: &Pane) -> Verb {
    match job {
        Job::Press { verb, label } => pressing(verb, label, protagonist, pane),
        Job::Pause => pause(protagonist, pane).with_icon("circle-pause"),
        Job::AddCandidate => match QueueButton::join(pane) {
            Some(button) => Verb::of_queue("join", button),
            None => Verb::refused("join", "Add candidate", "This needs the tree"),
        }
        .with_icon("user-plus"),
    }
}

/// The job with this verb. A request goes to the leader, if a client can choose its server.
fn pressing(verb: &str, label: &str, protagonist: Option<ActorId>, pane: &Pane) -> Verb {
    let (faults, scene) = (pane.run.simulation.faults(), &pane.data.frame.scene);
    let at_leader = protagonist.and_then(|node| Some((node, faults.request_at(node)?)));
    let at_leader = at_leader.filter(|(_, verbs)| verbs.actions.iter().any(|own| own.verb == verb));
    let icon = if label.contains("{text}") { "pencil" } else { "hand" };
    let Some((node, verbs)) = at_leader.or_else(|| faults.offer_of(verb)) else {
        let label = label.replace(" {text}", "").replace("{node}", "a node");
        return Verb::refused(verb, &label, "No node can do this now").with_icon(icon);
    };
    let text = verbs.example.unwrap_or_default();
    let action = &verbs.actions[0];
    let request = FaultIntent::Verb { command: action.command.clone(), text: text.to_owned() };
    Verb {
        label: label.replace("{text}", text).replace("{node}", scene.shown_name(node)),
        press: Press::Send(Intent::Fault(request)),
        ..Verb::of_action(action, vec![node]).with_icon(icon)
    }
}

fn cluster_verb(button: &ClusterButton, pane: &Pane) -> Verb {
    match pane.run.simulation.faults().commands_of(button) {
        Ok(_) => {
            let press = Press::Send(Intent::Playground(PlaygroundIntent::Button(button.id)));
            Verb { help: button.help.to_owned(), ..Verb::new(button.id, button.label, press) }
        }
        Err(reason) => Verb::refused(button.id, button.label, reason),
    }
}

/// The name and the first fields of a message or a link.
fn fields(inspection: &Inspection) -> (String, String) {
    let contents = inspection.groups.iter().take(1).flat_map(|group| &group.facts);
    let facts = contents.filter(|fact| fact.label != "type").take(FIELDS_MAX);
    let fields: Vec<String> = facts.map(|fact| format!("{}: {}", fact.label, fact.value)).collect();
    (inspection.subtitle.clone(), fields.join(" · "))
}

/// The path and the metadata of the selected znode or key.
fn tree_node_facts(pane: &Pane) -> Option<(String, String)> {
    let id = pane.tree_node?;
    let panel = render::tree::panel(&pane.data.frame.scene)?;
    let node = panel.nodes.iter().find(|node| node.id == id)?;
    let facts: Vec<String> =
        node.facts.iter().map(|(label, value)| format!("{label}: {value}")).collect();
    Some((node.path.clone(), facts.join(" · ")))
}
