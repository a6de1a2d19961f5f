//! Puts buttons on the picture: the actions beside what is selected, and Heal on a wall.

use render::shapes::number;
use scene::{Point, Rect};
use view_model::Selection;
use yew::{Callback, Html, classes, html};

use crate::pane::Pane;
use crate::ui::intent::{FaultIntent, Intent};

/// The most height that buttons can take, in pixels.
const HEIGHT: f64 = 180.0;
/// The width and the usual height of each kind of content, with its margins.
const HEAL: (f64, f64) = (100.0, 40.0);
const BUTTONS: (f64, f64) = (520.0, 60.0);
const MESSAGE: (f64, f64) = (360.0, 130.0);

/// The layer above the stage. `buttons` are those of the selection, unless they are elsewhere.
pub(crate) fn view(pane: &Pane, buttons: Option<Html>, intent: &Callback<Intent>) -> Html {
    let wall = pane.data.layout.partition.walls.first().map(|wall| around(wall.pose(0.15).0));
    let heal = html! {
        <button
            type="button"
            id="heal-wall"
            class="button small"
            onclick={intent.reform(|_| Intent::Fault(FaultIntent::Intervene("heal all".to_owned())))}
        >
            { "Heal" }
        </button>
    };
    let selected = selected_area(pane).unwrap_or_else(|| around(Point::new(0.0, 0.0)));
    let size = if matches!(pane.selection, Some(Selection::Packet(_))) { MESSAGE } else { BUTTONS };
    // The page allows no inline style, so SVG does the positioning.
    html! {
        <svg class="stage-buttons" role="presentation">
            if let Some(wall) = wall { { beside(wall, HEAL, heal, pane) } }
            if let Some(buttons) = buttons { { beside(selected, size, buttons, pane) } }
        </svg>
    }
}

fn around(point: Point) -> Rect {
    Rect::new(point.x, point.y, 0.0, 0.0).inflated(12.0)
}

fn selected_area(pane: &Pane) -> Option<Rect> {
    let (layout, scene) = (&pane.data.layout, &pane.data.frame.scene);
    Some(match pane.selection.as_ref()? {
        Selection::Actor(id) => layout.placement(*id)?.frame,
        Selection::Link(one, other) => around(layout.route(*one, *other)?.pose(0.5).0),
        Selection::Packet(id) => {
            let packet = scene.packets.iter().find(|packet| packet.id == *id)?;
            around(layout.packet(packet, pane.position().at_us)?.point)
        }
    })
}

/// Places content on that side of an area of the layout where it covers least of the nodes.
fn beside(area: Rect, (width, height): (f64, f64), content: Html, pane: &Pane) -> Html {
    let layout = &pane.data.layout;
    let [zoom, ..] = layout.camera().matrix();
    let in_pixels =
        |it: Rect| Rect::new(it.x * zoom, it.y * zoom, it.width * zoom, it.height * zoom);
    let (area, width) = (in_pixels(area), width.min(layout.width));
    let row = |x: f64, y: f64| {
        let (x, y) = (x.min(layout.width - width), y.min(layout.height - height));
        Rect::new(x.max(0.0), y.max(0.0), width, height)
    };
    let centred = area.centre().offset(-width / 2.0, -height / 2.0);
    let sides = [
        row(centred.x, area.bottom()),
        row(centred.x, area.y - height),
        row(area.right(), centred.y),
        row(area.x - width, centred.y),
    ];
    let covered = |row: &Rect| -> f64 {
        let nodes = layout.placements.iter().map(|node| in_pixels(node.frame));
        // Any other node matters less than what the buttons are for.
        nodes.map(|node| shared_area(&node, row)).sum::<f64>() + 100.0 * shared_area(&area, row)
    };
    let best = sides.into_iter().min_by(|one, other| covered(one).total_cmp(&covered(other)));
    let best = best.expect("there are four sides");
    // Further rows grow away from the nearer edge of the stage.
    let is_above = layout.height < best.y + HEIGHT;
    let (x, y) = (best.x, if is_above { best.bottom() - HEIGHT } else { best.y });
    let side = if width / 6.0 < x - centred.x {
        Some("is-left")
    } else if width / 6.0 < centred.x - x {
        Some("is-right")
    } else {
        None
    };
    html! {
        <foreignObject x={number(x)} y={number(y)} width={number(width)} height={number(HEIGHT)}>
            <div
                xmlns="http://www.w3.org/1999/xhtml"
                class={classes!("beside", side, is_above.then_some("is-above"))}
            >
                { content }
            </div>
        </foreignObject>
    }
}

fn shared_area(one: &Rect, other: &Rect) -> f64 {
    let width = one.right().min(other.right()) - one.x.max(other.x);
    let height = one.bottom().min(other.bottom()) - one.y.max(other.y);
    width.max(0.0) * height.max(0.0)
}
