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

    /// The commands of one of the system's buttons. The error says why it would not work now.
    pub fn commands_of(&self, button: &ClusterButton) -> Result<Vec<String>, &'static str> {
        (button.commands)(self.world)
    }
}
