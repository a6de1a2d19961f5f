//! Servers and clients. Outline, label and colour each show the role, so none of them is needed alone.

use lab::Selection;
use scene::layout::{Body, Place};
use scene::shapes::{Outline, number};
use scene::{Actor, ActorId, Life, Point, Scene, Shape, shapes};
use yew::{AttrValue, Callback, Html, MouseEvent, classes, html};

use super::label::NodeLabel;
use super::{Picture, actor_id, dial_id, tile};
use crate::intent::Intent;
use crate::look::tone_class;
use crate::ports::gauges::arc_of as arc;

/// Every actor that has a place, in reading order.
pub(super) fn actors(props: &Picture, intent: &Callback<Intent>) -> Vec<Html> {
    let places = &props.layout.places;
    let selected = match props.selection {
        Some(Selection::Actor(id)) => Some(id),
        _ => None,
    };
    // The stage is one stop of the Tab key: the selected actor, or the first.
    let stop = selected.or_else(|| places.first().map(|place| place.id));
    places
        .iter()
        .filter_map(|place| props.frame.scene.actor(place.id).map(|actor| (actor, place)))
        .map(|(actor, place)| {
            let is_selected = selected == Some(actor.id);
            let body = body(props, actor, place);
            let key = actor.id.to_string();
            let alert = (!actor.alert.is_empty()).then_some("has-alert");
            let (life, shape) = (life_class(actor.life), shape_class(actor.shape));
            let class = classes!("actor", tone_class(actor.tone), life, shape, alert);
            // A click on the text of a tile selects its node.
            let glossary = (!props.still && !props.frame.scene.has_tiers()).then(|| intent.clone());
            let still_us = props.still.then_some(props.frame.scene.at_us);
            html! {
                <g {key} {class}>
                    if props.still { { body } } else { { handle(props, actor, stop, intent, body) } }
                    <g class="words" aria-hidden="true">
                        if let Body::Node { radius } = place.body { { name(actor, place, radius) } }
                        <NodeLabel slot={props.slot} id={actor.id} label={place.label.clone()} {still_us} intent={glossary} />
                    </g>
                    if is_selected { { selection_ring(props, place) } }
                </g>
            }
        })
        .collect()
}

fn body(props: &Picture, actor: &Actor, place: &Place) -> Html {
    html! {
        <>
            if props.frame.scene.has_tiers() { { tile::frame(actor, place) } }
            if let Body::Node { radius } = place.body { { node(props, actor, place.centre, radius) } }
            if actor.life == Life::Paused { { pause_bars(place.badge()) } }
        </>
    }
}

/// The part of an actor that is a button. Its texts are outside it, because its label has them
/// already.
fn handle(
    props: &Picture,
    actor: &Actor,
    stop: Option<ActorId>,
    intent: &Callback<Intent>,
    body: Html,
) -> Html {
    let (id, intent) = (actor.id, intent.clone());
    let spoken = AttrValue::from(spoken(actor, &props.frame.scene));
    let selected = props.selection == Some(Selection::Actor(id));
    let onclick = move |event: MouseEvent| {
        event.stop_propagation();
        intent.emit(Intent::Select(Some(Selection::Actor(id))));
    };
    html! {
        <g id={actor_id(props.slot, id)} class="handle" role="button" tabindex={if stop == Some(id) { "0" } else { "-1" }} {onclick}
            aria-pressed={if selected { "true" } else { "false" }} aria-label={spoken.clone()}>
            // A small label leaves out some lines.
            <title>{ spoken }</title>
            { body }
        </g>
    }
}

fn spoken(actor: &Actor, scene: &Scene) -> String {
    let directory = actor.directory_in_words(scene);
    let tally = actor.tally.map(|tally| tally.reading());
    let mut words = vec![actor.name.as_str(), actor.mark.as_str(), actor.role.as_str()];
    match actor.life {
        Life::Up => {}
        Life::Crashed => words.push("crashed"),
        Life::Gone => words.push("disk lost"),
        Life::Paused => words.push("paused"),
    }
    words.push(&actor.headline);
    words.extend(directory.iter().map(String::as_str));
    words.extend(actor.state_in_words());
    words.extend(tally.as_deref());
    words.push(&actor.alert);
    words.extend(actor.in_quorum.then_some(Actor::IN_QUORUM));
    words.retain(|word| !word.is_empty());
    words.dedup();
    words.join(", ")
}

fn life_class(life: Life) -> &'static str {
    match life {
        Life::Up => "is-up",
        Life::Crashed | Life::Gone => "is-crashed",
        Life::Paused => "is-paused",
    }
}

/// The class that colours a node of this shape.
pub(crate) fn shape_class(shape: Shape) -> Option<&'static str> {
    match shape {
        Shape::Hexagon => Some("is-hexagon"),
        Shape::Faces => Some("is-byzantine"),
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
            <circle class={classes!("touch", actor.in_quorum.then_some("in-quorum"))} cx={x} cy={y} r={number(shapes::reach(radius))} />
            { for dials(props, actor, centre, radius) }
            { body }
        </>
    }
}

fn name(actor: &Actor, place: &Place, radius: f64) -> Html {
    let text = |class: &'static str, (at, size): (Point, f64), text: &str| {
        html! { <text {class} x={number(at.x)} y={number(at.y)} font-size={number(size)}>{ text.to_owned() }</text> }
    };
    if place.has_lone_name(actor) {
        return text("name", shapes::lone_name(&actor.name, place.centre, radius), &actor.name);
    }
    let [name, mark] = shapes::name_and_mark(place.centre, radius);
    html! { <>{ text("name", name, &actor.name) }{ text("term", mark, &actor.mark) }</> }
}

/// The arc of each timer. Its length is painted in every frame, or here in a thumbnail.
fn dials(props: &Picture, actor: &Actor, centre: Point, radius: f64) -> Vec<Html> {
    let dial = |(index, dial)| {
        let reach = number(shapes::arc_radius(radius));
        let (x, y) = (number(centre.x), number(centre.y));
        let turned = format!("rotate(-90 {x} {y})");
        let width = number(shapes::arc_width(radius));
        let left = || arc(shapes::remaining(dial, props.frame.scene.at_us));
        let id = (!props.still).then(|| dial_id(props.slot, actor.id, index));
        html! {
            <>
                <circle class="dial-ground" cx={x.clone()} cy={y.clone()} r={reach.clone()} stroke-width={width.clone()} />
                <circle class="dial" {id} stroke-dasharray={props.still.then(left)} cx={x} cy={y} r={reach}
                    stroke-width={width} pathLength="100" transform={turned} />
            </>
        }
    };
    actor.dials.iter().enumerate().map(dial).collect()
}

/// A badge with two bars for a paused node, which keeps its memory and does nothing.
fn pause_bars((at, size): (Point, f64)) -> Html {
    let bar = |left: f64| {
        html! {
            <rect class="bar" x={number(at.x + left)} y={number(at.y - size * 0.55)}
                width={number(size * 0.32)} height={number(size * 1.1)} />
        }
    };
    html! {
        <g class="paused-badge">
            <circle class="badge" cx={number(at.x)} cy={number(at.y)} r={number(size)} />
            { bar(-size * 0.46) }{ bar(size * 0.14) }
        </g>
    }
}

fn selection_ring(props: &Picture, place: &Place) -> Html {
    let (area, rounding) = if props.frame.scene.has_tiers() {
        (place.frame.grown(3.0), 13.0)
    } else {
        (place.bounds().grown(2.0), f64::MAX)
    };
    tile::rounded(classes!("chosen"), area, rounding, None)
}
