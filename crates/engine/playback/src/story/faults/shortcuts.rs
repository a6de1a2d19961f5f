//! The buttons that a system adds to its playground.

use protocol::{NodeId, NodeSet};
use scene::ActorId;
use system_api::{ClusterButton, Role, menu_action, outage};
use view_model::{MenuAction, Verbs};

use super::Faults;

impl Faults<'_> {
    /// The system's request at this node if it leads, by a client that reaches it, and if possible an idle one.
    /// If none reaches it, there is only an obstacle.
    pub fn request_at(&self, node: ActorId) -> Option<Verbs> {
        let (world, leader) = (self.world, NodeId(node));
        let system = world.config().system;
        let playground = system.spec().playground?;
        let button = playground.leader_button?;
        world.process(leader).filter(|_| system.status(world, leader).role == Role::Leader)?;
        let only_leader: NodeSet = [leader].into_iter().collect();
        let clients =
            self.roster().clients().filter(|client| outage(world, *client, only_leader).is_none());
        let Some(client) = clients.min_by_key(|client| system.wait(world, *client).is_some())
        else {
            let obstacle = format!("No client reaches {}.", world.display_name(leader));
            return Some(Verbs { obstacle: Some(obstacle), ..Verbs::default() });
        };
        let command = format!(
            "{} {}",
            world.name(client),
            button.command.replace("{node}", &world.name(leader))
        );
        let example = self.example(playground);
        let action = menu_action(
            world,
            button.verb(),
            Verbs::fill(&command, example).ok()?,
            button.label.to_owned(),
            "",
        );
        action.disabled.is_none().then(|| Verbs {
            actions: vec![MenuAction { command, ..action }],
            example: Some(example),
            obstacle: None,
        })
    }

    /// A node that offers the button with this verb, and that button alone. Idle clients take turns,
    /// so that two presses compete.
    pub fn offer_of(&self, verb: &str) -> Option<(ActorId, Verbs)> {
        let offer = |node: NodeId| {
            let mut verbs = self.verbs(node.0);
            verbs.actions.retain(|action| action.verb == verb);
            (!verbs.actions.is_empty()).then_some((node, verbs))
        };
        let shown = self.nodes().map(|(node, _)| node).filter(|node| !self.hidden.contains(*node));
        let mut offers: Vec<(NodeId, Verbs)> = shown.filter_map(offer).collect();
        if self.roster().is_client(offers.first()?.0) {
            let turn = self.requests_entered() % offers.len();
            offers.rotate_left(turn);
        }
        let system = self.world.config().system;
        let is_busy =
            |node| self.roster().is_client(node) && system.wait(self.world, node).is_some();
        let (node, verbs) = offers.into_iter().min_by_key(|(node, _)| is_busy(*node))?;
        Some((node.0, verbs))
    }

    /// The node that a fault hits if the user names none.
    pub fn default_target(&self) -> ActorId {
        self.world.config().system.default_target(self.world).0
    }

    /// This node with those that a partition cuts off together with it: as many of the servers before
    /// it as stay a minority, and where clients choose their server, one of them.
    pub fn minority_around(&self, node: ActorId) -> Vec<ActorId> {
        let servers = self.active_servers();
        let Some(place) = servers.iter().position(|server| *server == node) else {
            return vec![node];
        };
        let count = servers.len();
        let size = ((count - 1) / 2).max(1);
        let mut nodes: Vec<_> =
            (0..size).map(|back| servers[(place + count - back) % count]).collect();
        let playground = self.world.config().system.spec().playground;
        if playground.is_some_and(|playground| playground.leader_button.is_some())
            && let [first, _, ..] = self.clients()[..]
        {
            nodes.push(first);
        }
        nodes
    }

    /// The commands of one of the system's buttons. The error says why it would not work now.
    pub fn commands_of(&self, button: &ClusterButton) -> Result<Vec<String>, &'static str> {
        (button.commands)(self.world)
    }
}
