//! Draws servers and clients. Outline, label and colour each show the role, so none is essential.

use render::layout::{Body, Inscription, Placement};
use render::shapes;
use render::shapes::{Outline, number};
use scene::{Actor, ActorId, Lifecycle, Point, Prominence, Scene, Shape, Subject};
use view_model::Selection;
use yew::{AttrValue, Callback, Html, MouseEvent, classes, html};

use super::label::NodeLabel;
use super::{Picture, actor_id, tile, timer_arc_id};
use crate::ports::gauges::arc_dashes;
use crate::ui::intent::{Intent, ViewIntent};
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
            let body = body(props, actor, placement);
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
                        { body }
                    } else {
                        { actor_button(props, actor, tab_stop, intent, body) }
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

fn body(props: &Picture, actor: &Actor, placement: &Placement) -> Html {
    html! {
        <>
            if props.frame.scene.has_tiers() { { tile::frame(actor, placement) } }
            if let Body::Node { radius } = placement.body {
                { node(props, actor, placement.centre, radius) }
            }
            if actor.lifecycle == Lifecycle::Paused {
                { pause_bars(placement.badge()) }
            }
        </>
    }
}

/// The clickable part of an actor. Its text is outside it, because its ARIA label repeats that
/// text.
fn actor_button(
    props: &Picture,
    actor: &Actor,
    tab_stop: Option<ActorId>,
    intent: &Callback<Intent>,
    body: Html,
) -> Html {
    let (id, intent) = (actor.id, intent.clone());
    let accessible_name = AttrValue::from(accessible_name(actor, &props.frame.scene));
    let selected = props.selection == Some(Selection::Actor(id));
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
            tabindex={if tab_stop == Some(id) { "0" } else { "-1" }}
            {onclick}
            {onkeydown}
            aria-pressed={if selected { "true" } else { "false" }}
            aria-label={accessible_name.clone()}
        >
            // The tooltip has the lines that a small label omits.
            <title>{ accessible_name }</title>
            { body }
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

fn node(props: &Picture, actor: &Actor, centre: Point, radius: f64) -> Html {
    let (x, y) = (number(centre.x), number(centre.y));
    let body = match shapes::outline(actor.shape, centre, radius) {
        Outline::Circle => {
            html! { <circle class="body" cx={x.clone()} cy={y.clone()} r={number(radius)} /> }
        }
        Outline::Polygon(points) => html! { <polygon class="body" {points} /> },
        Outline::Box(area) => tile::rounded(classes!("body"), area, 7.0, None),
    };
    html! {
        <>
            <circle
                class={classes!("touch", actor.in_quorum.then_some("in-quorum"))}
                cx={x}
                cy={y}
                r={number(shapes::outer_radius(radius))}
            />
            { for timer_arc(props, actor, centre, radius) }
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

/// The arc of the timer. Its length is painted in every frame, or here in a thumbnail.
fn timer_arc(props: &Picture, actor: &Actor, centre: Point, radius: f64) -> Option<Html> {
    let timer = props.layout.timer(actor)?;
    let arc_radius = number(shapes::arc_radius(radius));
    let (x, y) = (number(centre.x), number(centre.y));
    let rotation = format!("rotate(-90 {x} {y})");
    let width = number(shapes::arc_width(radius));
    let dashes = || arc_dashes(shapes::remaining(timer, props.frame.scene.at_us));
    let id = (!props.is_thumbnail).then(|| timer_arc_id(props.slot, actor.id));
    Some(html! {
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
                stroke-dasharray={props.is_thumbnail.then(dashes)}
                cx={x}
                cy={y}
                r={arc_radius}
                stroke-width={width}
                pathLength="100"
                transform={rotation}
            />
        </>
    })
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
