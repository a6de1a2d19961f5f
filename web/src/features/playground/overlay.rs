//! Puts the button Heal on each wall of the picture, and draws the cut that **Show me** makes.

use render::layout::tree::Repair;
use render::layout::{Layout, Placement};
use render::shapes::number;
use scene::{Point, Rect};
use system_api::Act;
use yew::{Callback, Html, html};

use crate::pane::Pane;
use crate::ui::intent::{FaultIntent, Intent};

/// Half the size of the button Heal, with its margins.
const HEAL: Point = Point::new(40.0, 20.0);

/// The layer above the stage.
pub(crate) fn view(pane: &Pane, intent: &Callback<Intent>) -> Html {
    // The page allows no inline style, so SVG does the positioning.
    html! {
        <svg class="stage-buttons" role="presentation">
            { for heal_buttons(pane, intent) }
            if let Some(Act::Cut(names)) = pane.lit { { cut(names, pane) } }
        </svg>
    }
}

/// One button for the walls of a cluster, or one for each cut of a tree.
/// A frame around each node that will be cut off, and a line that would do that.
fn cut(names: &[&str], pane: &Pane) -> Html {
    let layout = &pane.data.layout;
    let ids = super::show::ids(names, pane);
    let (inside, outside): (Vec<_>, Vec<_>) =
        layout.placements.iter().partition(|node| ids.contains(&node.id));
    let frame = |node: &&Placement| {
        let area = node.bounds();
        let [x, y, width, height] = [area.x, area.y, area.width, area.height].map(number);
        html! { <rect {x} {y} {width} {height} rx="12" /> }
    };
    let line = dividing_line(&inside, &outside, layout.stage()).map(|[from, to]| {
        let [x1, y1, x2, y2] = [from.x, from.y, to.x, to.y].map(number);
        html! { <line {x1} {y1} {x2} {y2} pathLength="1" /> }
    });
    html! {
        <g class="shown-cut" transform={format!("scale({})", layout.zoom)}>
            { for inside.iter().map(frame) }
            { line }
        </g>
    }
}

/// The straight line with the widest gap between two groups of nodes, if any divides them.
fn dividing_line(inside: &[&Placement], outside: &[&Placement], stage: Rect) -> Option<[Point; 2]> {
    let centre = stage.centre();
    let candidates = (0..72).map(|step| {
        let normal = scene::geometry::unit_vector(f64::from(5 * step).to_radians());
        let offset = |node: &&Placement| {
            (node.centre.x - centre.x) * normal.x + (node.centre.y - centre.y) * normal.y
        };
        let near = inside.iter().map(offset).fold(f64::MIN, f64::max);
        let far = outside.iter().map(offset).fold(f64::MAX, f64::min);
        (far - near, normal, near.midpoint(far))
    });
    let (gap, normal, offset) = candidates.max_by(|one, other| one.0.total_cmp(&other.0))?;
    let middle = centre.advanced(normal, offset);
    (0.0 < gap).then(|| {
        [-0.5, 0.5].map(|side| middle.advanced(normal.perpendicular(), side * stage.width))
    })
}

fn heal_buttons(pane: &Pane, intent: &Callback<Intent>) -> Vec<Html> {
    let layout = &pane.data.layout;
    let repairs = match &layout.tree {
        Some(tree) => tree.repairs.clone(),
        None => {
            free_place_on_wall(layout).map(|at| Repair { at, client: None }).into_iter().collect()
        }
    };
    let button = |Repair { at, client }| {
        let onclick = intent.reform(move |_| Intent::Fault(FaultIntent::HealWall(client)));
        let area = Rect::around(Point::new(at.x * layout.zoom, at.y * layout.zoom), HEAL);
        let [x, y, width, height] = [area.x, area.y, area.width, area.height].map(number);
        html! {
            <foreignObject {x} {y} {width} {height}>
                <div xmlns="http://www.w3.org/1999/xhtml" class="on-wall">
                    <button type="button" class="button small heal-wall" {onclick}>
                        { "Heal" }
                    </button>
                </div>
            </foreignObject>
        }
    };
    repairs.into_iter().map(button).collect()
}

/// The point of a cluster's first wall at which a button covers least of the nodes and headings.
fn free_place_on_wall(layout: &Layout) -> Option<Point> {
    let wall = layout.partition.walls.first()?;
    // The button keeps its size while the picture shrinks.
    let half = Point::new(HEAL.x / layout.zoom, HEAL.y / layout.zoom);
    let covered = |at: &Point| -> f64 {
        let button = Rect::around(*at, half);
        let headings = layout.partition.headings().map(|line| line.area);
        let areas = layout.placements.iter().map(occupied).chain(headings);
        areas.map(|area| shared_area(&area, &button)).sum()
    };
    let places = (3..=17).map(|step| wall.pose(f64::from(step) / 20.0).0);
    places.min_by(|one, other| covered(one).total_cmp(&covered(other)))
}

/// What is drawn of a node. Its frame may reserve far more room.
fn occupied(node: &Placement) -> Rect {
    if node.is_framed || node.label.lines.is_empty() {
        node.frame
    } else {
        node.bounds().union(&node.label.bounds)
    }
}

fn shared_area(one: &Rect, other: &Rect) -> f64 {
    let width = one.right().min(other.right()) - one.x.max(other.x);
    let height = one.bottom().min(other.bottom()) - one.y.max(other.y);
    width.max(0.0) * height.max(0.0)
}
