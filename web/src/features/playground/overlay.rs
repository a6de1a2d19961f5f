//! Draws the cut that **Show me** is about to make.

use render::layout::Placement;
use render::shapes::number;
use scene::{Point, Rect};
use system_api::Act;
use yew::{Html, html};

use crate::pane::Pane;

/// The layer above the stage.
pub(crate) fn view(pane: &Pane) -> Html {
    html! {
        if let Some(Act::Cut(names)) = pane.lit {
            <svg class="stage-buttons" role="presentation">{ cut(names, pane) }</svg>
        }
    }
}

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
