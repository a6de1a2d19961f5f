//! Recognizes gestures on the stage: a click, a long press, and a lasso around nodes.

use render::shapes::number;
use scene::Point;
use view_model::Selection;

use super::effect::{Effect, Effects};
use super::pane::Pane;
use crate::stage::PointerInput;

/// A pointer that moves less than this many pixels counts as stationary.
const DRAG_THRESHOLD: f64 = 8.0;

/// A completed gesture.
#[derive(Debug, PartialEq)]
pub(crate) enum Gesture {
    Select(Option<Selection>),
    /// Asks for the context menu of a selection, at a position in the window.
    Menu(Option<Selection>, (f64, f64)),
    /// Asks to partition these nodes from the rest.
    Partition(Vec<String>),
}

/// The gesture in progress.
#[derive(Default)]
pub(crate) struct Pointer {
    pressed_at: Option<Point>,
    /// Empty unless the press was on the background.
    lasso: Vec<Point>,
    /// Whether the next click only ends a lasso or a long press.
    ignores_click: bool,
}

impl Pointer {
    pub(super) fn update(
        &mut self,
        event: &PointerInput,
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
                    pane.message_at(point).or_else(|| pane.link_at(point)),
                ));
            }
            PointerInput::Click(_) => {}
            PointerInput::Menu((x, y), position) => return menu(Point::new(x, y), position),
            PointerInput::Down((x, y), position, is_touch) => {
                let point = Point::new(x, y);
                let lasso =
                    if pane.message_or_actor_at(point).is_none() { vec![point] } else { vec![] };
                *self = Self { pressed_at: Some(point), lasso, ignores_click: false };
                let long_press = Effect::StartLongPress(pane.slot, point, position);
                fx.push(if is_touch { long_press } else { Effect::CancelLongPress });
            }
            PointerInput::LongPress(point, position) => {
                *self = Self { ignores_click: true, ..Self::default() };
                return menu(point, position);
            }
            PointerInput::Move((x, y)) => self.drag(Point::new(x, y), pane, fx),
            PointerInput::Up | PointerInput::Cancel => {
                let lasso = std::mem::take(self).lasso;
                fx.push(Effect::CancelLongPress);
                fx.push(Effect::DrawLasso(pane.slot, String::new()));
                self.ignores_click = matches!(event, PointerInput::Up) && 3 <= lasso.len();
                return self.ignores_click.then(|| Gesture::Partition(nodes_inside(&lasso, pane)));
            }
        }
        None
    }

    fn drag(&mut self, point: Point, pane: &Pane, fx: &mut Effects) {
        let Some(start) = self.pressed_at else { return };
        if start.distance(point) < DRAG_THRESHOLD && self.lasso.len() < 2 {
            return;
        }
        fx.push(Effect::CancelLongPress);
        if self.lasso.last().is_some_and(|last| 2.0 < last.distance(point)) {
            self.lasso.push(point);
            let points = self.lasso.iter().map(|it| format!("{},{} ", number(it.x), number(it.y)));
            fx.push(Effect::DrawLasso(pane.slot, points.collect()));
        }
    }
}

fn nodes_inside(polygon: &[Point], pane: &Pane) -> Vec<String> {
    let inside = pane.data.frame.scene.actors.iter().filter(|actor| {
        pane.data.layout.placement(actor.id).is_some_and(|node| contains(polygon, node.centre))
    });
    inside.map(|actor| actor.name.clone()).collect()
}

/// The even-odd rule: a point is inside if the ray to its right crosses an odd number of edges.
fn contains(polygon: &[Point], p: Point) -> bool {
    let edges = polygon.iter().zip(polygon.iter().cycle().skip(1));
    let crossings = edges.filter(|(a, b)| {
        (a.y <= p.y) != (b.y <= p.y) && p.x < a.x + (p.y - a.y) / (b.y - a.y) * (b.x - a.x)
    });
    crossings.count() % 2 == 1
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::app::test_support::workspace;

    #[test]
    fn lasso_partitions_enclosed_nodes() {
        let (workspace, mut pointer, fx) =
            (workspace(""), Pointer::default(), &mut Effects::default());
        let mut send = |event| pointer.update(&event, workspace.pane(), fx);
        let Point { x, y } = workspace.pane().data.layout.placements[0].centre;
        send(PointerInput::Down((-500.0, -500.0), (0.0, 0.0), false));
        send(PointerInput::Move((x + 9.0, y - 1.0)));
        send(PointerInput::Move((x - 1.0, y + 9.0)));
        assert_eq!(send(PointerInput::Up), Some(Gesture::Partition(vec!["s1".to_owned()])));
        assert_eq!(send(PointerInput::Click((-9.0, -9.0))), None, "the release also sends a click");
        assert_eq!(send(PointerInput::Click((-9.0, -9.0))), Some(Gesture::Select(None)));
    }
}
