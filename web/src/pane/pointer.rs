//! Recognizes gestures on the stage: a click, a long press, a cut across the stage, a lasso around
//! nodes, a node dragged to another side of a partition, and a speaker's pointing.

mod stroke;

use std::f64::consts::TAU;

use render::layout::Placement;
use render::shapes;
use scene::geometry::{to_f64, unit_vector};
use scene::{ActorId, Point};
use stroke::{Stroke, contains};
use view_model::Selection;

use super::Pane;
use super::stage::{PointerInput, Press};
use crate::ui::effect::{Effect, Effects};

/// A pointer that moves less than this many pixels counts as stationary.
const DRAG_THRESHOLD: f64 = 8.0;
/// The radius of the ring that stands for a dragged node.
const OUTLINE_RADIUS: f64 = 24.0;
/// The length of a trail: a few seconds of movement.
const TRAIL_POINTS_MAX: usize = 200;

/// A completed gesture.
#[derive(Debug, PartialEq)]
pub(crate) enum Gesture {
    Select(Option<Selection>),
    /// Asks for the context menu of a selection, at a position in the window.
    Menu(Option<Selection>, (f64, f64)),
    /// Asks to partition these nodes from the rest.
    Partition(Vec<String>),
    /// Asks for a further wall, with these nodes on one side of it.
    Cut(Vec<ActorId>),
    /// Asks to move a node to the side of the partition that has this index.
    Move(ActorId, usize),
}

/// What dragging does.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Drag {
    /// It changes the network.
    #[default]
    Cuts,
    /// It draws a trail that fades, and changes nothing.
    Points,
}

impl Drag {
    pub(crate) const fn other(self) -> Self {
        match self {
            Self::Cuts => Self::Points,
            Self::Points => Self::Cuts,
        }
    }
}

/// The gesture in progress.
#[derive(Default)]
pub(crate) struct Pointer {
    /// The positions since the press. There is more than one once the pointer is dragged.
    path: Vec<Point>,
    drag: Drag,
    /// The node that was pressed, if any.
    actor: Option<ActorId>,
    /// The message that was pressed, which has flown on by the time of the click.
    message: Option<Selection>,
    /// Whether the next click only ends a drag or a long press.
    ignores_click: bool,
}

impl Pointer {
    /// `drag` is what dragging does without Shift, which gives it the other meaning.
    pub(crate) fn update(
        &mut self,
        event: &PointerInput,
        drag: Drag,
        pane: &Pane,
        fx: &mut Effects,
    ) -> Option<Gesture> {
        let menu = |point, position| {
            let selection = pane.message_or_actor_at(point).or_else(|| pane.link_at(point));
            Some(Gesture::Menu(selection, position))
        };
        match *event {
            PointerInput::Click((x, y)) if !std::mem::take(&mut self.ignores_click) => {
                let point = Point::new(x, y);
                return Some(Gesture::Select(
                    self.message
                        .take()
                        .or_else(|| pane.message_at(point))
                        .or_else(|| pane.link_at(point)),
                ));
            }
            PointerInput::Click(_) => {}
            PointerInput::Menu((x, y), position) => return menu(Point::new(x, y), position),
            PointerInput::Down((x, y), position, press) => {
                let point = Point::new(x, y);
                let actor = pane.data.layout.placements.iter().find(|node| node.contains(point));
                *self = Self {
                    path: vec![point],
                    drag: if press == Press::MouseWithShift { drag.other() } else { drag },
                    actor: actor.map(|it| it.id),
                    message: pane.message_at(point),
                    ignores_click: false,
                };
                let long_press = Effect::StartLongPress(pane.slot, point, position);
                fx.push(if press == Press::Touch { long_press } else { Effect::CancelLongPress });
            }
            PointerInput::LongPress(point, position) => {
                *self = Self { ignores_click: true, ..Self::default() };
                return menu(point, position);
            }
            PointerInput::Move((x, y)) => self.drag(Point::new(x, y), pane, fx),
            PointerInput::Up | PointerInput::Cancel => {
                let Self { path, drag, actor, message, .. } = std::mem::take(self);
                self.message = message;
                fx.push(Effect::CancelLongPress);
                fx.push(Effect::DrawLasso(pane.slot, String::new()));
                fx.push(Effect::PreviewCut(pane.slot, String::new()));
                self.ignores_click = matches!(event, PointerInput::Up) && 1 < path.len();
                match drag {
                    Drag::Points => fx.push(Effect::FadeTrail(pane.slot)),
                    Drag::Cuts if self.ignores_click => return dragged(&path, actor, pane),
                    Drag::Cuts => {}
                }
            }
        }
        None
    }

    fn drag(&mut self, point: Point, pane: &Pane, fx: &mut Effects) {
        let step_min = if self.path.len() < 2 { DRAG_THRESHOLD } else { 2.0 };
        if self.path.last().is_none_or(|last| last.distance(point) < step_min) {
            return;
        }
        self.path.push(point);
        fx.push(Effect::CancelLongPress);
        if self.drag == Drag::Points {
            let tail = &self.path[self.path.len().saturating_sub(TRAIL_POINTS_MAX)..];
            return fx.push(Effect::DrawTrail(pane.slot, shapes::points(tail)));
        }
        let points = match self.actor {
            None => {
                fx.push(Effect::PreviewCut(pane.slot, preview(&self.path, pane)));
                shapes::points(&self.path)
            }
            Some(_) if pane.data.layout.partition.is_divided() => drag_outline(self.path[0], point),
            Some(_) => return,
        };
        fx.push(Effect::DrawLasso(pane.slot, points));
    }
}

/// The gesture of a completed drag, which began on a node or on the background.
fn dragged(path: &[Point], actor: Option<ActorId>, pane: &Pane) -> Option<Gesture> {
    if let Some(id) = actor {
        let home = pane.data.frame.scene.partition.side_of(id);
        let side = pane.data.layout.partition.side_at(*path.last()?).filter(|it| Some(*it) != home);
        let select = Gesture::Select(Some(Selection::Actor(id)));
        return Some(side.map_or(select, |side| Gesture::Move(id, side)));
    }
    let stroke = Stroke::new(path.to_vec())?;
    let nodes = set_apart(&stroke, path, pane);
    let name = |id: &ActorId| pane.data.frame.scene.actor_name(*id).to_owned();
    Some(match stroke {
        Stroke::Lasso(_) => Gesture::Partition(nodes.iter().map(name).collect()),
        Stroke::Cut(_) => Gesture::Cut(nodes),
    })
}

/// The nodes on one side of a stroke along this path.
fn set_apart(stroke: &Stroke, path: &[Point], pane: &Pane) -> Vec<ActorId> {
    let layout = &pane.data.layout;
    let (Stroke::Lasso(polygon) | Stroke::Cut(polygon)) = stroke;
    if let (Stroke::Cut(_), Some(tree)) = (stroke, &layout.tree) {
        return tree.cut_off_by(layout, path, |at| contains(polygon, at));
    }
    let is_inside =
        |id: &ActorId| layout.placement(*id).is_some_and(|node| contains(polygon, node.centre));
    pane.data.frame.scene.actors.iter().map(|actor| actor.id).filter(is_inside).collect()
}

/// The SVG path of a frame around each node that the line would cut off from the greater part.
fn preview(path: &[Point], pane: &Pane) -> String {
    let Some(stroke) = Stroke::new(path.to_vec()) else { return String::new() };
    let nodes = set_apart(&stroke, path, pane);
    let layout = &pane.data.layout;
    let (inside, outside): (Vec<&Placement>, Vec<&Placement>) =
        layout.placements.iter().partition(|node| nodes.contains(&node.id));
    let is_across_cluster = matches!(stroke, Stroke::Cut(_)) && layout.tree.is_none();
    let cut_off = if is_across_cluster && outside.len() < inside.len() { outside } else { inside };
    let frame = |node: &Placement| {
        let (area, corner) = render::spotlight::node_halo(layout, node);
        shapes::box_path(area, corner)
    };
    cut_off.into_iter().map(frame).collect()
}

/// The SVG points of a line from a dragged node to a ring around the pointer.
fn drag_outline(from: Point, at: Point) -> String {
    let back = at.direction_to(from);
    let ring = (0..=16).map(|step| {
        let turn = unit_vector(TAU * to_f64(step) / 16.0);
        at.advanced(back, OUTLINE_RADIUS * turn.x)
            .advanced(back.perpendicular(), OUTLINE_RADIUS * turn.y)
    });
    shapes::points(&std::iter::once(from).chain(ring).collect::<Vec<_>>())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::test_support::workspace;

    fn drag(pointer: &mut Pointer, pane: &Pane, path: &[(f64, f64)]) -> Option<Gesture> {
        drag_as(Drag::Cuts, Press::Mouse, pointer, pane, path)
    }

    fn drag_as(
        drag: Drag,
        press: Press,
        pointer: &mut Pointer,
        pane: &Pane,
        path: &[(f64, f64)],
    ) -> Option<Gesture> {
        let mut send = |event| pointer.update(&event, drag, pane, &mut Effects::default());
        send(PointerInput::Down(path[0], (0.0, 0.0), press));
        for at in &path[1..] {
            send(PointerInput::Move(*at));
        }
        send(PointerInput::Up)
    }

    #[test]
    fn lasso_partitions_enclosed_nodes() {
        let (workspace, mut pointer) = (workspace(""), Pointer::default());
        let pane = workspace.pane();
        let Point { x, y } = pane.data.layout.placements[0].centre;
        let path = [(x - 45.0, y - 45.0), (x + 45.0, y), (x, y + 45.0), (x - 45.0, y - 30.0)];
        assert_eq!(
            drag(&mut pointer, pane, &path),
            Some(Gesture::Partition(vec!["s1".to_owned()]))
        );
        let beside = PointerInput::Click((-9.0, -9.0));
        let mut click = || pointer.update(&beside, Drag::Cuts, pane, &mut Effects::default());
        assert_eq!(click(), None, "the release also sends a click");
        assert_eq!(click(), Some(Gesture::Select(None)));
    }

    #[test]
    fn shift_swaps_pointing_and_cutting() {
        let (workspace, mut pointer) = (workspace(""), Pointer::default());
        let path = [(300.0, -90.0), (300.0, -10.0)];
        for (drag, press, cuts) in [
            (Drag::Points, Press::Mouse, false),
            (Drag::Points, Press::Touch, false),
            (Drag::Points, Press::MouseWithShift, true),
            (Drag::Cuts, Press::MouseWithShift, false),
        ] {
            let gesture = drag_as(drag, press, &mut pointer, workspace.pane(), &path);
            assert_eq!(gesture.is_some(), cuts, "{drag:?}");
        }
    }

    #[test]
    fn straight_drag_partitions_in_either_direction() {
        let (workspace, mut pointer) = (workspace(""), Pointer::default());
        let pane = workspace.pane();
        let nodes = &pane.data.layout.placements;
        let x = nodes[0].centre.x + 5.0;
        let left: Vec<_> = nodes.iter().filter(|it| it.centre.x < x).map(|it| it.id).collect();
        for path in [[(x, -90.0), (x, -10.0)], [(x, -10.0), (x, -90.0)]] {
            assert_eq!(drag(&mut pointer, pane, &path), Some(Gesture::Cut(left.clone())));
        }
        assert_eq!(drag(&mut pointer, pane, &[(x, -30.0), (x, -10.0)]), None, "a slip");
    }
}
