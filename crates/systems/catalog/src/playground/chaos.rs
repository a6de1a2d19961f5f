//! Chooses random faults and their repairs, as a user would.
//!
//! Invariant: it only names commands. The run stores them, so its choices can change without
//! changing a link.

use playback::Simulation;
use scene::ActorId;
use system_api::Playground;
use verify::Rng;
use view_model::{MenuAction, Selection};

/// The most faults that are active at a time.
const ACTIVE_MAX: usize = 2;

/// The source of random faults for one run.
pub struct Chaos {
    rng: Rng,
    /// The node and the verb of each fault that it has yet to repair, oldest first.
    active: Vec<(ActorId, &'static str)>,
}

impl Chaos {
    /// After this many faults a run still fits a link, with their repairs.
    pub const FAULTS_MAX: usize = 200;

    /// A source without active faults.
    pub const fn new(seed: u64) -> Self {
        Self { rng: Rng::new(seed), active: Vec::new() }
    }

    /// The command for a new fault. `None` if a repair is due instead.
    pub fn fault(&mut self, simulation: &Simulation) -> Option<String> {
        let is_repair_due = !self.active.is_empty() && self.rng.permille(600);
        if is_repair_due || self.active.len() == ACTIVE_MAX {
            return None;
        }
        let faults = simulation.faults();
        let mut choices = Vec::new();
        for server in faults.active_servers() {
            choices.extend(["crash", "cut", "pause"].map(|verb| (server, verb)));
        }
        if simulation.playground().is_some_and(Playground::has_only_candidates) {
            choices.extend(faults.clients().into_iter().map(|client| (client, "crash")));
        }
        // A second fault of a node would hide the first, and its repair could end one of the user's.
        choices.retain(|(node, _)| actions(simulation, *node).all(|action| !action.active));
        let (node, verb) = self.rng.pick(&choices)?;
        let action = actions(simulation, node).find(|action| action.verb == verb)?;
        self.active.push((node, verb));
        Some(action.command)
    }

    /// The command that repairs its oldest fault which is still active, if there is one.
    pub fn repair(&mut self, simulation: &Simulation) -> Option<String> {
        while !self.active.is_empty() {
            let (node, verb) = self.active.remove(0);
            let is_repair = |action: &MenuAction| action.verb == verb && action.active;
            if let Some(repair) = actions(simulation, node).find(is_repair) {
                return Some(repair.command);
            }
        }
        None
    }
}

/// The actions on a node that are possible.
fn actions(simulation: &Simulation, node: ActorId) -> impl Iterator<Item = MenuAction> {
    let actions = simulation.faults().actions(Some(&Selection::Actor(node)));
    actions.into_iter().filter(|action| action.disabled.is_none())
}
