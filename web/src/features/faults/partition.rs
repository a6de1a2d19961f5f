//! Partitions by gesture or key: cutting the network, and moving a node to another side.

use scene::{ActorId, Scene};
use view_model::{MenuAction, Selection};

use crate::session::Session;
use crate::ui::effect::Effects;

impl Session {
    /// Partitions these nodes from the rest.
    pub(crate) fn partition(&mut self, names: &[String], fx: &mut Effects) {
        if names.is_empty() || names.len() == self.scene().actors.len() {
            fx.notify("A partition needs two sides: select at least one node, but not all");
        } else {
            self.inject(&format!("partition {}", names.join(" ")), fx);
        }
    }

    /// Separates these nodes from the others. The walls of a partition stay.
    pub(crate) fn cut(&mut self, nodes: &[ActorId], fx: &mut Effects) {
        let before = groups(self.scene());
        let halves = before.iter().flat_map(|group| {
            let (inside, outside) = group.iter().partition(|id| nodes.contains(id));
            [inside, outside]
        });
        let after: Vec<Vec<ActorId>> = halves.filter(|half: &Vec<_>| !half.is_empty()).collect();
        if after.len() == before.len() {
            fx.notify("To cut the network, draw a line that has nodes on both sides");
        } else {
            self.inject(&command(self.scene(), &after), fx);
        }
    }

    /// Moves the selected node to the next side. Without a partition, it starts a new side.
    pub(crate) fn move_selection(&mut self, fx: &mut Effects) {
        let Some(id) = self.runs.active.selected_actor() else {
            return fx.notify("Select the node to move");
        };
        let partition = &self.scene().partition;
        let next = partition.side_of(id).map_or(0, |side| side + 1);
        match next.checked_rem(partition.sides.len()) {
            Some(side) => self.move_to_side(id, side, fx),
            None => self.cut(&[id], fx),
        }
    }

    /// Moves a node to the side with this index, and heals the cuts that would keep it apart.
    pub(crate) fn move_to_side(&mut self, id: ActorId, side: usize, fx: &mut Effects) {
        let partition = &self.scene().partition;
        let Some(members) = partition.sides.get(side).map(|side| side.actors.clone()) else {
            return;
        };
        let mut wanted = groups(self.scene());
        wanted.iter_mut().for_each(|group| group.retain(|other| *other != id));
        wanted[side].push(id);
        wanted.retain(|group| !group.is_empty());
        let is_apart =
            |scene: &Scene| scene.partition.side_of(id) != scene.partition.side_of(members[0]);
        // Sides that no partition command has made come from isolations and cuts.
        let heal = self.heal_partition_command();
        if heal.is_none() {
            self.reconnect_while(id, &members, is_apart, fx);
        }
        if 1 < wanted.len() && !has_groups(self.scene(), &wanted) {
            self.inject(&command(self.scene(), &wanted), fx);
        } else if let Some(heal) = heal.filter(|_| wanted.len() == 1) {
            self.inject(&heal, fx);
        }
        self.reconnect_while(id, &members, is_apart, fx);
    }

    fn reconnect_while(
        &mut self,
        id: ActorId,
        members: &[ActorId],
        is_apart: impl Fn(&Scene) -> bool,
        fx: &mut Effects,
    ) {
        for node in std::iter::once(&id).chain(members) {
            let actions = self.runs.active.run.simulation.actions(Some(&Selection::Actor(*node)));
            if let Some(command) = heal_command(actions, "cut").filter(|_| is_apart(self.scene())) {
                self.inject(&command, fx);
            }
        }
    }

    /// The command that ends the partition, if a command has made one.
    fn heal_partition_command(&self) -> Option<String> {
        let menu = self.runs.active.run.simulation.fault_menu(None);
        heal_command(menu.into_iter().flat_map(|group| group.actions), "partition")
    }

    fn scene(&self) -> &Scene {
        &self.runs.active.data.frame.scene
    }
}

/// The command that heals the fault with this verb, if the fault is active.
fn heal_command(actions: impl IntoIterator<Item = MenuAction>, verb: &str) -> Option<String> {
    actions.into_iter().find(|it| it.verb == verb && it.active).map(|it| it.command)
}

/// All nodes by side. A command cannot leave a node between sides, so those join the largest.
fn groups(scene: &Scene) -> Vec<Vec<ActorId>> {
    let mut groups: Vec<_> = scene.partition.sides.iter().map(|it| it.actors.clone()).collect();
    match groups.iter_mut().max_by_key(|group| group.len()) {
        Some(largest) => largest.extend(&scene.partition.between),
        None => groups.push(scene.actors.iter().map(|actor| actor.id).collect()),
    }
    groups
}

fn has_groups(scene: &Scene, wanted: &[Vec<ActorId>]) -> bool {
    let is_side =
        |group: &Vec<ActorId>| group.iter().all(|id| !scene.partition.separates(*id, group[0]));
    scene.partition.sides.len() == wanted.len() && wanted.iter().all(is_side)
}

fn command(scene: &Scene, groups: &[Vec<ActorId>]) -> String {
    let names = |group: &Vec<ActorId>| {
        let members = scene.actors.iter().filter(|actor| group.contains(&actor.id));
        members.map(|actor| actor.name.as_str()).collect::<Vec<_>>().join(" ")
    };
    format!("partition {}", groups.iter().map(names).collect::<Vec<_>>().join(" | "))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_support::workspace;

    fn headings(session: &Session) -> Vec<String> {
        let sides = session.scene().partition.sides.iter();
        sides.filter_map(|side| Some(side.quorum.as_ref()?.describe())).collect()
    }

    #[test]
    fn cutting_and_moving_nodes_updates_partition() {
        let (mut session, fx) = (workspace("").session, &mut Effects::default());
        session.cut(&[0, 1], fx);
        assert_eq!(headings(&session), ["2 of 5: no quorum", "3 of 5: quorum"]);
        session.move_to_side(2, 0, fx);
        assert_eq!(headings(&session), ["3 of 5: quorum", "2 of 5: no quorum"]);
        session.cut(&[0], fx);
        assert_eq!(headings(&session).len(), 3);
        for id in [0, 3, 4] {
            session.move_to_side(id, session.scene().partition.side_of(1).unwrap(), fx);
        }
        assert_eq!(headings(&session), ["5 of 5: quorum"], "the clients have not moved");
    }

    #[test]
    fn moving_isolated_node_reconnects_it() {
        let (mut session, fx) = (workspace("").session, &mut Effects::default());
        session.inject("isolate s3", fx);
        session.move_to_side(2, 1, fx);
        assert!(session.runs.active.data.frame.faults.is_empty());
        session.inject("isolate s3", fx);
        session.move_to_side(0, 0, fx);
        assert_eq!(headings(&session), ["2 of 5: no quorum", "3 of 5: quorum"]);
    }
}
