//! Draws servers and clients, and makes them buttons.

use render::cast::{self, NodeDrawing, Paint};
use render::layout::{EntryBar, GaugeBar, Placement};
use render::shapes::{self, number};
use scene::{Actor, ActorId, Lifecycle, Point, Rect, Scene, Subject};
use view_model::Selection;
use yew::{AttrValue, Callback, Html, Properties, classes, function_component, html};

use super::pieces::{keyed, pieces};
use super::{Picture, actor_id, bar_id, gauge_ids, label, tile, timer_arc_id};
use crate::ports::gauges::arc_dashes;
use crate::ui::intent::{Intent, ViewIntent};
use crate::ui::slot::Slot;
use crate::ui::spotlight::prominence_class;
use crate::ui::widgets::on_enter;

/// Draws every placed actor, in reading order.
pub(super) fn actors(props: &Picture, intent: &Callback<Intent>) -> Vec<Html> {
    let placements = &props.layout.placements;
    let selected = match props.selection {
        Some(Selection::Actor(id)) => Some(id),
        _ => None,
    };
    // The stage is a single tab stop: the selected actor, or the first.
    let tab_stop = selected.or_else(|| placements.first().map(|placement| placement.id));
    let draw = |placement: &Placement| {
        let actor = props.frame.scene.actor(placement.id)?;
        let handle = (!props.is_thumbnail).then(|| Handle {
            name: accessible_name(actor, &props.frame.scene).into(),
            is_tab_stop: tab_stop == Some(actor.id),
        });
        let ring = (selected == Some(actor.id)).then(|| selection_ring(props, placement));
        Some(html! {
            <Node
                key={actor.id}
                slot={props.slot}
                id={actor.id}
                look={Look::new(props, actor, placement)}
                {handle}
                {ring}
                intent={intent.clone()}
            />
        })
    };
    placements.iter().filter_map(draw).collect()
}

/// An area, and the radius of its corners.
type Rounded = (Rect, f64);

#[derive(Properties, PartialEq)]
struct NodeProps {
    slot: Slot,
    id: ActorId,
    look: Look,
    /// A thumbnail has none.
    handle: Option<Handle>,
    /// The ring around it, if it is selected.
    ring: Option<Rounded>,
    intent: Callback<Intent>,
}

/// What the clickable part of an actor needs.
#[derive(PartialEq)]
struct Handle {
    /// Its accessible name.
    name: AttrValue,
    is_tab_stop: bool,
}

/// All that the drawing of an actor depends on.
#[derive(PartialEq)]
struct Look {
    classes: [Option<&'static str>; 4],
    opacity: Option<f64>,
    centre: Point,
    radius: f64,
    drawing: NodeDrawing,
    dial: Option<Dial>,
    gauge: Option<GaugeBar>,
    bars: Vec<EntryBar>,
    /// The time of a thumbnail. `None` on a live stage, where each frame updates the gauges.
    thumbnail_us: Option<u64>,
}

/// The arc of a timer.
#[derive(PartialEq)]
enum Dial {
    /// Every frame paints its length.
    Live,
    /// In a thumbnail, it has this part left.
    Still(f64),
}

impl Look {
    fn new(props: &Picture, actor: &Actor, placement: &Placement) -> Self {
        let scene = &props.frame.scene;
        let dial = props.layout.timer(actor).map(|timer| match props.is_thumbnail {
            true => Dial::Still(shapes::remaining(timer, scene.at_us)),
            false => Dial::Live,
        });
        Self {
            classes: [
                actor.lifecycle.is_down().then_some("is-crashed"),
                (actor.shape == scene::Shape::Client).then_some("is-client"),
                actor.in_quorum.then_some("in-quorum"),
                prominence_class(scene.spotlight.of_actor(actor.id)),
            ],
            opacity: props.layout.opacity(actor.id),
            centre: placement.centre,
            radius: placement.radius,
            drawing: NodeDrawing::new(scene, &props.layout, actor, placement),
            dial,
            gauge: placement.label.gauge.clone(),
            bars: placement.label.bars.clone(),
            thumbnail_us: props.is_thumbnail.then_some(scene.at_us),
        }
    }
}

/// An actor. It is a component, so that a step renders only the nodes that it has changed.
#[function_component]
fn Node(props: &NodeProps) -> Html {
    let NodeProps { slot, id, look, handle, ring, .. } = props;
    let words = match handle {
        Some(_) => keyed(&look.drawing.words, label::explained),
        None => pieces(&look.drawing.words),
    };
    let bar = |(index, bar)| label::entry_bar(bar, bar_id(*slot, *id, index), look.thumbnail_us);
    html! {
        <g
            class={classes!("actor", look.classes.as_slice())}
            opacity={look.opacity.map(number)}
            data-subject={handle.as_ref().map(|_| Subject::Actor(*id).to_string())}
        >
            { pieces(&look.drawing.ground) }
            if let Some(handle) = handle { { clickable(props, handle) } } else { { body(props) } }
            <g class="words" aria-hidden="true">
                { words }
                <>{ for look.bars.iter().enumerate().map(bar) }</>
                if let Some(bar) = &look.gauge {
                    { label::gauge(bar, gauge_ids(*slot, *id), look.thumbnail_us) }
                }
            </g>
            if let Some((area, rounding)) = *ring {
                { tile::rounded(classes!("chosen"), area, rounding, None) }
            }
        </g>
    }
}

fn body(props: &NodeProps) -> Html {
    let look = &props.look;
    html! {
        <>
            <circle
                class="touch"
                cx={number(look.centre.x)}
                cy={number(look.centre.y)}
                r={number(shapes::outer_radius(look.radius))}
            />
            if let Some(dial) = &look.dial { { timer_arc(props, dial) } }
            { pieces(&look.drawing.body) }
        </>
    }
}

/// The body as a button. The actor's text is outside it, because its ARIA label repeats that text.
fn clickable(props: &NodeProps, handle: &Handle) -> Html {
    let (id, intent) = (props.id, props.intent.clone());
    let select = Intent::View(ViewIntent::Select(Some(Selection::Actor(id))));
    let onkeydown = on_enter(Intent::View(ViewIntent::Enter(id)), &intent);
    // Only a screen reader's click arrives here. `Pointer` handles those of the pointer.
    let onclick = intent.reform(move |_| select.clone());
    html! {
        <g
            id={actor_id(props.slot, id)}
            class="handle"
            role="button"
            tabindex={if handle.is_tab_stop { "0" } else { "-1" }}
            {onclick}
            {onkeydown}
            aria-pressed={if props.ring.is_some() { "true" } else { "false" }}
            aria-label={handle.name.clone()}
        >
            // The tooltip has the lines that a small label omits.
            <title>{ handle.name.clone() }</title>
            { body(props) }
        </g>
    }
}

fn accessible_name(actor: &Actor, scene: &Scene) -> String {
    let directory = actor.describe_directory(scene);
    let tally = actor.tally.map(|tally| tally.describe());
    let mut parts = vec![actor.shown_name(), &actor.mark, &actor.role];
    match actor.lifecycle {
        Lifecycle::Up => {}
        Lifecycle::Crashed => parts.push("crashed"),
        Lifecycle::Wiped => parts.push("disk lost"),
        Lifecycle::Paused => parts.push("paused"),
    }
    parts.push(&actor.value);
    parts.push(&actor.headline);
    parts.extend(directory.iter().map(String::as_str));
    parts.extend(actor.state_texts());
    parts.extend(tally.as_deref());
    parts.push(&actor.alert);
    parts.extend((actor.standing == scene::Standing::Deposed).then_some("deposed"));
    parts.extend(actor.in_quorum.then_some(Actor::IN_QUORUM));
    parts.retain(|part| !part.is_empty());
    parts.dedup();
    parts.join(", ")
}

fn timer_arc(props: &NodeProps, dial: &Dial) -> Html {
    let radius = props.look.radius;
    let centre = props.look.centre;
    let arc_radius = number(shapes::arc_radius(radius));
    let (x, y) = (number(centre.x), number(centre.y));
    let rotation = format!("rotate(-90 {x} {y})");
    let width = number(shapes::arc_width(radius));
    let (id, remaining) = match dial {
        Dial::Live => (Some(timer_arc_id(props.slot, props.id)), None),
        Dial::Still(remaining) => (None, Some(*remaining)),
    };
    html! {
        <>
            <circle
                class="dial-ground"
                cx={x.clone()}
                cy={y.clone()}
                r={arc_radius.clone()}
                stroke-width={width.clone()}
            />
            <circle
                class="dial"
                {id}
                stroke={remaining.map(|it| Paint::from(cast::timer_colour(it)).css())}
                stroke-dasharray={remaining.map(arc_dashes)}
                cx={x}
                cy={y}
                r={arc_radius}
                stroke-width={width}
                pathLength="100"
                transform={rotation}
            />
        </>
    }
}

fn selection_ring(props: &Picture, placement: &Placement) -> Rounded {
    if props.layout.tree.is_some() {
        render::spotlight::node_halo(&props.layout, placement)
    } else {
        (placement.bounds().inflated(2.0), f64::MAX)
    }
}
