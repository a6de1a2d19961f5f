//! Draws the move that is being composed: an arrow to each hearer, and a tick beside each node that
//! could be one.

use render::layout::Placement;
use render::shapes::number;
use scene::{Point, Rect};
use system_api::whiteboard::NodeId;
use yew::{Callback, Html, classes, html};

use super::Whiteboard;
use crate::pane::Pane;
use crate::ui::intent::{Intent, WhiteboardIntent};

/// The space between an arrow and a node, and the length of its head.
const GAP: f64 = 6.0;
const HEAD: f64 = 11.0;

impl Whiteboard {
    /// The layer above the stage. The row has the same ticks, for the keyboard and for screen readers.
    pub(crate) fn overlay(&self, pane: &Pane, intent: &Callback<Intent>) -> Html {
        let Some(draft) = &self.draft else { return Html::default() };
        let layout = &pane.data.layout;
        let nodes = |set: system_api::whiteboard::NodeSet| {
            layout.placements.iter().filter(move |node| set.contains(NodeId(node.id)))
        };
        // Where the servers agree by themselves, the ticks say who takes part and not who is sent to.
        let is_timed = pane.run.system.system.spec().whiteboard.is_timed;
        let senders = nodes(draft.offer.actors).filter(|_| !is_timed);
        let arrows = senders.flat_map(|from| nodes(draft.hearers).map(move |to| arrow(from, to)));
        let tick = |node: &Placement| {
            let (id, area) = (node.id, node.bounds());
            let is_on = draft.hearers.contains(NodeId(id));
            let onclick = intent.reform(move |_| Intent::Whiteboard(WhiteboardIntent::Toggle(id)));
            let place =
                format!("translate({} {})", number(area.right() - 4.0), number(area.y + 4.0));
            html! {
                <g
                    class={classes!("hearer", is_on.then_some("is-on"))}
                    transform={place}
                    {onclick}
                >
                    <circle r="11" />
                    <path d="M-5 0 l3.5 3.5 l6.5 -7" />
                </g>
            }
        };
        html! {
            <svg class="stage-buttons" aria-hidden="true">
                <g class="planned-move" transform={format!("scale({})", layout.zoom)}>
                    { for arrows }
                    { for nodes(draft.offer.audience).map(tick) }
                </g>
            </svg>
        }
    }
}

fn arrow(from: &Placement, to: &Placement) -> Html {
    let (dx, dy) = (to.centre.x - from.centre.x, to.centre.y - from.centre.y);
    let length = dx.hypot(dy).max(1.0);
    let direction = Point::new(dx / length, dy / length);
    let reach = |area: Rect| area.width.max(area.height) / 2.0 + GAP;
    let start = from.centre.advanced(direction, reach(from.bounds()));
    let tip = to.centre.advanced(direction, -reach(to.bounds()));
    let base = tip.advanced(direction, -HEAD);
    let [left, right] =
        [-0.5, 0.5].map(|side| base.advanced(direction.perpendicular(), side * HEAD));
    let [start, base, left, tip, right] = [start, base, left, tip, right]
        .map(|point| format!("{} {}", number(point.x), number(point.y)));
    html! { <path class="arrow" d={format!("M{start} L{base} M{left} L{tip} L{right} Z")} /> }
}
