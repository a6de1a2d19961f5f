//! Draws servers and clients. Outline, label and colour each show the role, so none is essential.

use render::layout::{Body, Inscription, Placement};
use render::shapes;
use render::shapes::{Outline, number};
use scene::{Actor, ActorId, Lifecycle, Point, Prominence, Rect, Scene, Shape, Subject};
use view_model::Selection;
use yew::{
    AttrValue, Callback, Classes, Html, MouseEvent, Properties, classes, function_component, html,
};

use super::label::NodeLabel;
use super::{Picture, actor_id, tile, timer_arc_id};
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
    placements
        .iter()
        .filter_map(|placement| {
            props.frame.scene.actor(placement.id).map(|actor| (actor, placement))
        })
        .map(|(actor, placement)| {
            let is_selected = selected == Some(actor.id);
            let look = Look::new(props, actor, placement);
            let key = actor.id.to_string();
            let alert = (!actor.alert.is_empty()).then_some("has-alert");
            let (lifecycle, shape) = (lifecycle_class(actor.lifecycle), shape_class(actor.shape));
            let (subject, prominence) =
                (Subject::Actor(actor.id), props.frame.scene.spotlight.of_actor(actor.id));
            let class = classes!(
                "actor",
                tone_class(actor.tone),
                lifecycle,
                shape,
                alert,
                prominence_class(prominence)
            );
            // A click on the text of a tile selects its node.
            let glossary =
                (!props.is_thumbnail && !props.frame.scene.has_tiers()).then(|| intent.clone());
            let thumbnail_us = props.is_thumbnail.then_some(props.frame.scene.at_us);
            html! {
                <g
                    {key}
                    {class}
                    opacity={props.layout.opacity(actor.id).map(number)}
                    data-subject={(!props.is_thumbnail).then(|| subject.to_string())}
                >
                    if prominence == Prominence::Highlighted { { halo(props, placement) } }
                    if props.is_thumbnail {
                        { body(&look) }
                    } else {
                        <Handle
                            slot={props.slot}
                            id={actor.id}
                            {look}
                            name={accessible_name(actor, &props.frame.scene)}
                            {is_selected}
                            is_tab_stop={tab_stop == Some(actor.id)}
                            intent={intent.clone()}
                        />
                    }
                    <g class="words" aria-hidden="true">
                        { for placement.inscription(actor).map(inscription) }
                        <NodeLabel
                            slot={props.slot}
                            id={actor.id}
                            label={placement.label.clone()}
                            {thumbnail_us}
                            intent={glossary}
                        />
                    </g>
                    if is_selected { { selection_ring(props, placement) } }
                </g>
            }
        })
        .collect()
}

fn halo(props: &Picture, placement: &Placement) -> Html {
    let (area, rounding) = render::spotlight::node_halo(&props.layout, placement);
    let tone = props.frame.scene.tone_of(&Subject::Actor(placement.id)).map(tone_class);
    tile::rounded(classes!("halo", tone), area, rounding, None)
}

/// All that the drawing of an actor's body depends on.
#[derive(PartialEq)]
struct Look {
    shape: Shape,
    body: Body,
    centre: Point,
    in_quorum: bool,
    /// The classes and the area of its frame, in a tier.
    tile: Option<(Classes, Rect)>,
    dial: Option<Dial>,
    /// The position and the size of the badge of a paused node.
    pause_badge: Option<(Point, f64)>,
}

/// The arc of a timer.
#[derive(PartialEq)]
enum Dial {
    /// Every frame paints its length, by this id.
    Live(String),
    /// In a thumbnail, it has these dashes.
    Still(String),
}

impl Look {
    fn new(props: &Picture, actor: &Actor, placement: &Placement) -> Self {
        let scene = &props.frame.scene;
        let dial = props.layout.timer(actor).map(|timer| {
            if props.is_thumbnail {
                Dial::Still(arc_dashes(shapes::remaining(timer, scene.at_us)))
            } else {
                Dial::Live(timer_arc_id(props.slot, actor.id))
            }
        });
        Self {
            shape: actor.shape,
            body: placement.body,
            centre: placement.centre,
            in_quorum: actor.in_quorum,
            tile: scene
                .has_tiers()
                .then(|| (tile::frame_classes(actor, placement), placement.frame)),
            dial,
            pause_badge: (actor.lifecycle == Lifecycle::Paused).then(|| placement.badge()),
        }
    }
}

fn body(look: &Look) -> Html {
    html! {
        <>
            if let Some((class, area)) = &look.tile {
                { tile::rounded(class.clone(), *area, 10.0, None) }
            }
            if let Body::Node { radius } = look.body { { node(look, radius) } }
            if let Some(badge) = look.pause_badge { { pause_bars(badge) } }
        </>
    }
}

#[derive(Properties, PartialEq)]
struct HandleProps {
    slot: Slot,
    id: ActorId,
    look: Look,
    /// Its accessible name.
    name: AttrValue,
    is_selected: bool,
    is_tab_stop: bool,
    intent: Callback<Intent>,
}

/// The clickable part of an actor. Its text is outside it, because its ARIA label repeats that
/// text. It is a component, so that a step renders only the nodes that it has changed.
#[function_component]
fn Handle(props: &HandleProps) -> Html {
    let (id, intent) = (props.id, props.intent.clone());
    let select = Intent::View(ViewIntent::Select(Some(Selection::Actor(id))));
    let onkeydown = on_enter(Intent::View(ViewIntent::Enter(id)), &intent);
    let onclick = move |event: MouseEvent| {
        event.stop_propagation();
        intent.emit(select.clone());
    };
    html! {
        <g
            id={actor_id(props.slot, id)}
            class="handle"
            role="button"
            tabindex={if props.is_tab_stop { "0" } else { "-1" }}
            {onclick}
            {onkeydown}
            aria-pressed={if props.is_selected { "true" } else { "false" }}
            aria-label={props.name.clone()}
        >
            // The tooltip has the lines that a small label omits.
            <title>{ props.name.clone() }</title>
            { body(&props.look) }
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

fn node(look: &Look, radius: f64) -> Html {
    let centre = look.centre;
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
            { for look.dial.iter().map(|dial| timer_arc(dial, centre, radius)) }
            { body }
        </>
    }
}

fn inscription(inscription: Inscription<'_>) -> Html {
    let text = |class: &'static str, (text, (at, size)): (&str, (Point, f64))| {
        html! {
            <text {class} x={number(at.x)} y={number(at.y)} font-size={number(size)}>
                { text.to_owned() }
            </text>
        }
    };
    html! {
        <>
            { text("name", inscription.main) }
            if let Some(mark) = inscription.mark { { text("term", mark) } }
        </>
    }
}

fn timer_arc(dial: &Dial, centre: Point, radius: f64) -> Html {
    let arc_radius = number(shapes::arc_radius(radius));
    let (x, y) = (number(centre.x), number(centre.y));
    let rotation = format!("rotate(-90 {x} {y})");
    let width = number(shapes::arc_width(radius));
    let (id, dashes) = match dial {
        Dial::Live(id) => (Some(id.clone()), None),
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

fn selection_ring(props: &Picture, placement: &Placement) -> Html {
    let (area, rounding) = if props.layout.tree.is_some() {
        render::spotlight::node_halo(&props.layout, placement)
    } else if placement.is_framed {
        (placement.frame.inflated(3.0), 13.0)
    } else {
        (placement.bounds().inflated(2.0), f64::MAX)
    };
    tile::rounded(classes!("chosen"), area, rounding, None)
}
