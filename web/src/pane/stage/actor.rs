//! Draws servers and clients. Outline, label and colour each show the role, so none is essential.

use render::layout::{Body, Label, Placement};
use render::shapes;
use render::shapes::{Outline, number};
use scene::{Actor, ActorId, Lifecycle, Point, Rect, Scene, Shape, Subject, Tone};
use view_model::Selection;
use yew::{AttrValue, Callback, Classes, Html, Properties, classes, function_component, html};

use super::{Picture, actor_id, label, tile, timer_arc_id};
use crate::ports::gauges::arc_dashes;
use crate::ui::intent::{Intent, ViewIntent};
use crate::ui::slot::Slot;
use crate::ui::spotlight::prominence_class;
use crate::ui::widgets::{on_enter, tone_class};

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
    classes: [Option<&'static str>; 5],
    opacity: Option<f64>,
    halo: Option<(Rounded, Option<Tone>)>,
    shape: Shape,
    body: Body,
    centre: Point,
    in_quorum: bool,
    /// The classes and the area of its frame, in a tier.
    tile: Option<(Classes, Rect)>,
    dial: Option<Dial>,
    /// The position and the size of the badge of a paused node.
    pause_badge: Option<(Point, f64)>,
    /// The texts in its body, each with its baseline and its size.
    name: Option<(String, (Point, f64))>,
    mark: Option<(String, (Point, f64))>,
    label: Label,
    /// The time of a thumbnail. `None` on a live stage, where each frame updates the gauges.
    thumbnail_us: Option<u64>,
}

/// The arc of a timer.
#[derive(PartialEq)]
enum Dial {
    /// Every frame paints its length.
    Live,
    /// In a thumbnail, it has these dashes.
    Still(String),
}

impl Look {
    fn new(props: &Picture, actor: &Actor, placement: &Placement) -> Self {
        let scene = &props.frame.scene;
        let prominence = scene.spotlight.of_actor(actor.id);
        let halo = scene
            .halo_of(actor)
            .map(|tone| (render::spotlight::node_halo(&props.layout, placement), Some(tone)));
        let dial = props.layout.timer(actor).map(|timer| {
            if props.is_thumbnail {
                Dial::Still(arc_dashes(shapes::remaining(timer, scene.at_us)))
            } else {
                Dial::Live
            }
        });
        let inscription = placement.inscription(actor);
        let owned = |(text, position): (&str, _)| (text.to_owned(), position);
        // A client's box has its own colour or none. Its label says how it fares.
        let tone = match actor.shape {
            Shape::Card => scene.client_tone(actor.id).unwrap_or_default(),
            Shape::Circle | Shape::Hexagon | Shape::Diamond | Shape::Spiked | Shape::Box => {
                actor.tone
            }
        };
        Self {
            classes: [
                Some(tone_class(tone)),
                Some(lifecycle_class(actor.lifecycle)),
                shape_class(actor.shape),
                (!actor.alert.is_empty()).then_some("has-alert"),
                prominence_class(prominence),
            ],
            opacity: props.layout.opacity(actor.id),
            halo,
            shape: actor.shape,
            body: placement.body,
            centre: placement.centre,
            in_quorum: actor.in_quorum,
            tile: scene
                .has_tiers()
                .then(|| (tile::frame_classes(actor, placement), placement.frame)),
            dial,
            pause_badge: (actor.lifecycle == Lifecycle::Paused).then(|| placement.badge()),
            name: inscription.map(|inscription| owned(inscription.main)),
            mark: inscription.and_then(|inscription| inscription.mark).map(owned),
            label: placement.label.clone(),
            thumbnail_us: props.is_thumbnail.then_some(scene.at_us),
        }
    }
}

/// An actor. It is a component, so that a step renders only the nodes that it has changed.
#[function_component]
fn Node(props: &NodeProps) -> Html {
    let NodeProps { slot, id, look, handle, ring, .. } = props;
    // A tile has the tooltip of its node.
    let line =
        if handle.is_some() && look.tile.is_none() { label::explained_line } else { label::line };
    html! {
        <g
            class={classes!("actor", look.classes.as_slice())}
            opacity={look.opacity.map(number)}
            data-subject={handle.as_ref().map(|_| Subject::Actor(*id).to_string())}
        >
            if let Some(((area, rounding), tone)) = look.halo {
                { tile::rounded(classes!("halo", tone.map(tone_class)), area, rounding, None) }
            }
            if let Some(handle) = handle { { clickable(props, handle) } } else { { body(props) } }
            <g class="words" aria-hidden="true">
                if let Some(name) = &look.name { { inscription("name", name) } }
                if let Some(mark) = &look.mark { { inscription("term", mark) } }
                { label::view(&look.label, *slot, *id, look.thumbnail_us, line) }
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
            if let Some((class, area)) = &look.tile {
                { tile::rounded(class.clone(), *area, 10.0, None) }
            }
            if let Body::Node { radius } = look.body { { node(props, radius) } }
            if let Some(badge) = look.pause_badge { { pause_bars(badge) } }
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
    parts.extend(actor.in_quorum.then_some(Actor::IN_QUORUM));
    parts.retain(|part| !part.is_empty());
    parts.dedup();
    parts.join(", ")
}

fn lifecycle_class(lifecycle: Lifecycle) -> &'static str {
    match lifecycle {
        Lifecycle::Up => "is-up",
        Lifecycle::Crashed | Lifecycle::Wiped => "is-crashed",
        Lifecycle::Paused => "is-paused",
    }
}

/// The class that colours a node of this shape.
pub(crate) fn shape_class(shape: Shape) -> Option<&'static str> {
    match shape {
        Shape::Hexagon => Some("is-hexagon"),
        Shape::Spiked => Some("is-byzantine"),
        Shape::Card => Some("is-client"),
        Shape::Circle | Shape::Diamond | Shape::Box => None,
    }
}

fn node(props: &NodeProps, radius: f64) -> Html {
    let (look, centre) = (&props.look, props.look.centre);
    let (x, y) = (number(centre.x), number(centre.y));
    let body = match shapes::outline(look.shape, centre, radius) {
        Outline::Circle => {
            html! { <circle class="body" cx={x.clone()} cy={y.clone()} r={number(radius)} /> }
        }
        Outline::Polygon(points) => html! { <polygon class="body" {points} /> },
        Outline::Box(area) => tile::rounded(classes!("body"), area, 7.0, None),
    };
    html! {
        <>
            <circle
                class={classes!("touch", look.in_quorum.then_some("in-quorum"))}
                cx={x}
                cy={y}
                r={number(shapes::outer_radius(radius))}
            />
            { for look.dial.iter().map(|dial| timer_arc(props, dial, radius)) }
            { body }
        </>
    }
}

fn inscription(class: &'static str, (text, (at, size)): &(String, (Point, f64))) -> Html {
    html! {
        <text {class} x={number(at.x)} y={number(at.y)} font-size={number(*size)}>
            { text.clone() }
        </text>
    }
}

fn timer_arc(props: &NodeProps, dial: &Dial, radius: f64) -> Html {
    let centre = props.look.centre;
    let arc_radius = number(shapes::arc_radius(radius));
    let (x, y) = (number(centre.x), number(centre.y));
    let rotation = format!("rotate(-90 {x} {y})");
    let width = number(shapes::arc_width(radius));
    let (id, dashes) = match dial {
        Dial::Live => (Some(timer_arc_id(props.slot, props.id)), None),
        Dial::Still(dashes) => (None, Some(dashes.clone())),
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
                stroke-dasharray={dashes}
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

/// A badge with two bars for a paused node, which keeps its memory and does nothing.
fn pause_bars((at, size): (Point, f64)) -> Html {
    let bar = |offset: f64| {
        html! {
            <rect
                class="bar"
                x={number(at.x + offset)}
                y={number(at.y - size * 0.55)}
                width={number(size * 0.32)}
                height={number(size * 1.1)}
            />
        }
    };
    html! {
        <g class="paused-badge">
            <circle class="badge" cx={number(at.x)} cy={number(at.y)} r={number(size)} />
            { bar(-size * 0.46) }
            { bar(size * 0.14) }
        </g>
    }
}

fn selection_ring(props: &Picture, placement: &Placement) -> Rounded {
    if props.layout.tree.is_some() {
        render::spotlight::node_halo(&props.layout, placement)
    } else if placement.is_framed {
        (placement.frame.inflated(3.0), 13.0)
    } else {
        (placement.bounds().inflated(2.0), f64::MAX)
    }
}
