//! Partitions by gesture or key: cutting the network, and moving a node to another side.

use scene::{ActorId, Scene};
use view_model::{MenuAction, Selection};

use crate::session::Session;
use crate::ui::effect::Effects;

pub(crate) const MISSED_CUT: &str = "To cut the network, draw a line that has nodes on both sides";

/// A change of the sides of the network.
pub(crate) enum PartitionEdit {
    /// Partitions the nodes with these names from the rest.
    Split(Vec<String>),
    /// Separates these nodes from the others. The walls of a partition stay.
    Cut(Vec<ActorId>),
    /// Moves a node to the side with this index.
    Move(ActorId, usize),
    /// Moves the selected node to the next side. Without a partition, it starts a new side.
    MoveSelection,
}

impl PartitionEdit {
    /// Injects the commands that make the change.
    pub(crate) fn apply(self, session: &mut Session, fx: &mut Effects) {
        let scene = scene(session);
        match self {
            Self::Split(names) if names.is_empty() || names.len() == scene.actors.len() => {
                fx.notify("A partition needs two sides: select at least one node, but not all");
            }
            Self::Split(names) => session.inject(&format!("partition {}", names.join(" ")), fx),
            Self::Cut(nodes) => match Sides::of(scene).cut(&nodes) {
                Some(sides) => session.inject(&sides.without_rest().command(scene), fx),
                None => fx.notify(MISSED_CUT),
            },
            Self::Move(id, side) => {
                if let Some(node_move) = NodeMove::new(vec![id], side, scene) {
                    node_move.apply(session, fx);
                }
            }
            Self::MoveSelection => {
                let Some(id) = session.runs.active.selected_actor() else {
                    return fx.notify("Select the node to move");
                };
                let next = scene.partition.side_of(id).map_or(0, |side| side + 1);
                let edit = match next.checked_rem(scene.partition.sides.len()) {
                    Some(side) => Self::Move(id, side),
                    None => Self::Cut(vec![id]),
                };
                edit.apply(session, fx);
            }
        }
    }
}

/// All nodes by side.
#[derive(Debug, PartialEq)]
struct Sides(Vec<Vec<ActorId>>);

impl Sides {
    /// A command cannot leave a node between sides, so those join the largest.
    fn of(scene: &Scene) -> Self {
        let mut sides: Vec<_> = scene.partition.sides.iter().map(|it| it.actors.clone()).collect();
        match sides.iter_mut().max_by_key(|side| side.len()) {
            Some(largest) => largest.extend(&scene.partition.between),
            None => sides.push(scene.actors.iter().map(|actor| actor.id).collect()),
        }
        Self(sides)
    }

    /// Divides each side into these nodes and the others. `None` if that divides none.
    fn cut(&self, nodes: &[ActorId]) -> Option<Self> {
        let halves = self.0.iter().flat_map(|side| {
            let (inside, outside) = side.iter().partition(|id| nodes.contains(id));
            [inside, outside]
        });
        let sides: Vec<Vec<ActorId>> = halves.filter(|half: &Vec<_>| !half.is_empty()).collect();
        (sides.len() != self.0.len()).then_some(Self(sides))
    }

    /// Of two sides only the smaller, so that the caption names whom the cut is about.
    fn without_rest(self) -> Self {
        if let [first, second] = &self.0[..] {
            let smaller = if second.len() < first.len() { second } else { first };
            return Self(vec![smaller.clone()]);
        }
        self
    }

    fn with_moved(mut self, ids: &[ActorId], side: usize) -> Self {
        self.0.iter_mut().for_each(|side| side.retain(|id| !ids.contains(id)));
        self.0[side].extend(ids);
        self.0.retain(|side| !side.is_empty());
        self
    }

    fn are_in(&self, scene: &Scene) -> bool {
        let is_connected =
            |side: &Vec<ActorId>| side.iter().all(|id| !scene.partition.separates(*id, side[0]));
        scene.partition.sides.len() == self.0.len() && self.0.iter().all(is_connected)
    }

    fn command(&self, scene: &Scene) -> String {
        let names = |side: &Vec<ActorId>| {
            let members = scene.actors.iter().filter(|actor| side.contains(&actor.id));
            members.map(|actor| actor.name.as_str()).collect::<Vec<_>>().join(" ")
        };
        format!("partition {}", self.0.iter().map(names).collect::<Vec<_>>().join(" | "))
    }
}

/// The move of nodes to another side, which also heals the cuts that would keep them apart.
struct NodeMove {
    ids: Vec<ActorId>,
    /// The nodes that they join.
    members: Vec<ActorId>,
    wanted: Sides,
}

impl NodeMove {
    /// `None` if there is no side with this index.
    fn new(ids: Vec<ActorId>, side: usize, scene: &Scene) -> Option<Self> {
        let members = scene.partition.sides.get(side)?.actors.clone();
        let wanted = Sides::of(scene).with_moved(&ids, side);
        Some(Self { ids, members, wanted })
    }

    fn apply(&self, session: &mut Session, fx: &mut Effects) {
        session.as_one_change(|session| self.inject(session, fx));
    }

    fn inject(&self, session: &mut Session, fx: &mut Effects) {
        let menu = session.runs.active.run.simulation.faults().menu(None);
        let heal = heal_command(menu.into_iter().flat_map(|group| group.actions), "partition");
        // Sides that no partition command has made come from isolations and cuts.
        if heal.is_none() {
            self.reconnect(session, fx);
        }
        let count = self.wanted.0.len();
        if 1 < count && !self.wanted.are_in(scene(session)) {
            session.inject(&self.wanted.command(scene(session)), fx);
        } else if let Some(heal) = heal.filter(|_| count == 1) {
            session.inject(&heal, fx);
        }
        self.reconnect(session, fx);
    }

    /// Heals the cuts of the nodes and of their new side, until they have joined that side.
    fn reconnect(&self, session: &mut Session, fx: &mut Effects) {
        for node in self.ids.iter().chain(&self.members) {
            let actions =
                session.runs.active.run.simulation.faults().actions(Some(&Selection::Actor(*node)));
            let partition = &scene(session).partition;
            let new_side = partition.side_of(self.members[0]);
            let is_apart = self.ids.iter().any(|id| partition.side_of(*id) != new_side);
            if let Some(command) = heal_command(actions, "cut").filter(|_| is_apart) {
                session.inject(&command, fx);
            }
        }
    }
}

fn scene(session: &Session) -> &Scene {
    &session.runs.active.data.frame.scene
}

/// The command that heals the fault with this verb, if the fault is active.
fn heal_command(actions: impl IntoIterator<Item = MenuAction>, verb: &str) -> Option<String> {
    actions.into_iter().find(|it| it.verb == verb && it.active).map(|it| it.command)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_support::workspace;

    fn headings(session: &Session) -> Vec<String> {
        let sides = scene(session).partition.sides.iter();
        sides.filter_map(|side| Some(side.quorum.as_ref()?.describe())).collect()
    }

    #[test]
    fn cut_keeps_walls_and_move_drops_empty_side() {
        let sides = Sides(vec![vec![0], vec![1, 2, 3]]);
        assert_eq!(sides.cut(&[0, 1]), Some(Sides(vec![vec![0], vec![1], vec![2, 3]])));
        assert_eq!(sides.cut(&[0]), None);
        assert_eq!(sides.with_moved(&[0], 1), Sides(vec![vec![1, 2, 3, 0]]));
    }

    #[test]
    fn cutting_and_moving_nodes_updates_partition() {
        let (mut session, fx) = (workspace("").session, &mut Effects::default());
        PartitionEdit::Cut(vec![0, 1]).apply(&mut session, fx);
        assert_eq!(headings(&session), ["2 of 5: no quorum", "3 of 5: quorum"]);
        PartitionEdit::Move(2, 0).apply(&mut session, fx);
        assert_eq!(headings(&session), ["3 of 5: quorum", "2 of 5: no quorum"]);
        PartitionEdit::Cut(vec![0]).apply(&mut session, fx);
        assert_eq!(headings(&session).len(), 3);
        for id in [0, 3, 4] {
            PartitionEdit::Move(id, scene(&session).partition.side_of(1).unwrap())
                .apply(&mut session, fx);
        }
        assert_eq!(headings(&session), ["5 of 5: quorum"], "the clients have not moved");
    }

    #[test]
    fn moving_isolated_node_reconnects_it() {
        let (mut session, fx) = (workspace("").session, &mut Effects::default());
        session.inject("isolate s3", fx);
        PartitionEdit::Move(2, 1).apply(&mut session, fx);
        assert!(session.runs.active.data.frame.faults.is_empty());
        session.inject("isolate s3", fx);
        PartitionEdit::Move(0, 0).apply(&mut session, fx);
        assert_eq!(headings(&session), ["2 of 5: no quorum", "3 of 5: quorum"]);
    }
}
