//! The Legend tab: the meaning of the shapes and marks of the picture and the timeline. Its symbols
//! use the same outlines and classes as the picture.

use render::shapes::{Outline, outline};
use scene::{Actor, Point, Scene, Shape};
use view_model::MarkKind;
use yew::{Callback, Classes, Html, classes, html};

use crate::pane::stage::{rounded, shape_class};
use crate::pane::table::logs::has_logs;
use crate::ui::intent::Intent;
use crate::ui::widgets::{glossary_term, mark_symbol};

const CENTRE: Point = Point::new(18.0, 12.0);
const RADIUS: f64 = 9.0;

const MARKS: [MarkKind; 7] = [
    MarkKind::Violation,
    MarkKind::Fault,
    MarkKind::Healed,
    MarkKind::Role,
    MarkKind::Request,
    MarkKind::Commit,
    MarkKind::Response,
];

pub(crate) fn legend(scene: &Scene, intent: &Callback<Intent>) -> Html {
    html! {
        <div class="legend">
            { section("Nodes", nodes(scene, intent)) }
            if scene.is_directory() { { section("Lists", lists()) } }
            { section("Messages and links", messages()) }
            if has_logs(scene) { { section("Logs", logs(scene.epoch_name)) } }
            { section("Timeline", timeline()) }
        </div>
    }
}

fn section(title: &'static str, rows: Html) -> Html {
    html! { <><h2 class="panel-title">{ title }</h2><ul class="legend-list">{ rows }</ul></> }
}

/// A drawn symbol and its meaning.
fn row(class: impl Into<Classes>, symbol: Html, meaning: impl Into<Html>) -> Html {
    html! {
        <li>
            <svg class="legend-sign" width="36" height="24" aria-hidden="true" focusable="false">
                <g class={classes!("tone-1", class.into())}>{ symbol }</g>
            </svg>
            { meaning.into() }
        </li>
    }
}

/// A symbol that is a character, and its meaning.
fn text_row(symbol: &'static str, meaning: &str) -> Html {
    html! {
        <li>
            <span class="legend-sign" aria-hidden="true">{ symbol }</span>
            { meaning.to_owned() }
        </li>
    }
}

fn body(shape: Shape) -> Html {
    match outline(shape, CENTRE, RADIUS) {
        Outline::Circle => html! { <circle class="body" cx="18" cy="12" r="9" /> },
        Outline::Polygon(points) => html! { <polygon class="body" {points} /> },
        Outline::Box(area) => rounded(classes!("body"), area, 3.0, None),
    }
}

fn nodes(scene: &Scene, intent: &Callback<Intent>) -> Html {
    let any = |has: fn(&Actor) -> bool| scene.actors.iter().any(has);
    let role = |(shape, role): &(Shape, &str)| {
        row(classes!("actor", shape_class(*shape)), body(*shape), glossary_term(role, intent))
    };
    let pips = html! {
        <>
            <circle class="pip is-filled" cx="11" cy="12" r="5" />
            <circle class="pip" cx="25" cy="12" r="5" />
        </>
    };
    let timer = html! { <path class="dial" stroke-width="3" d="M18 3A9 9 0 1 1 9.4 14.8" /> };
    let gauge = html! {
        <>
            <rect class="gauge-track" y="9" width="36" height="6" rx="3" />
            <rect class="gauge-fill" y="9" width="22" height="6" rx="3" />
        </>
    };
    html! {
        <>
            { for scene.roles.iter().map(role) }
            { row("actor is-crashed", body(Shape::Circle), "Crashed: memory lost, disk kept") }
            { row("actor", timer, "Time left until a timer expires") }
            { row("", pips, "Progress toward a quorum") }
            if any(|actor| actor.in_quorum) {
                { row("quorum-shade", html! {
                    <circle cx="18" cy="12" r="11" />
                }, "In a quorum that chose a value") }
            }
            if scene.is_directory() || any(|actor| actor.gauge.is_some()) {
                { row("", gauge, "Time left on a TTL or lease") }
            }
            if any(|actor| !actor.mark.is_empty()) {
                { text_row("3", &format!("Below a name: the node's {}", scene.epoch_name)) }
            }
        </>
    }
}

fn link(class: &'static str) -> Html {
    html! { <path {class} d="M1 12H35" /> }
}

fn lists() -> Html {
    let chip = || html! { <rect x="5" y="4" width="26" height="16" rx="5" /> };
    html! {
        <>
            { row(
                "state-chip is-filled tone-bad",
                chip(),
                "Stale entry: listed as usable, but unable to serve",
            ) }
            { row("state-chip is-outlined tone-doubt", chip(), "Listed, but avoided for now") }
            { row("", link("link is-requests"), "The caller sends requests here") }
            { row("", link("link is-failures"), "The caller sends requests here, and they fail") }
            { row("", link("link is-control"), "Heartbeats, list updates or replication") }
        </>
    }
}

fn messages() -> Html {
    let pill = || html! { <rect x="2" y="5" width="32" height="14" rx="7" /> };
    let dot = |r: &'static str| html! { <circle cx="18" cy="12" {r} /> };
    html! {
        <>
            { row("packet is-request", pill(), "Request") }
            { row("packet is-reply", pill(), "Reply") }
            { row("packet is-refusal", pill(), "Rejection") }
            { row(
                "packet is-request",
                dot("6"),
                "A message without a label, such as another copy of a broadcast",
            ) }
            { row(
                "packet is-request is-faint",
                dot("3.5"),
                "Heartbeat or other background traffic",
            ) }
            { row("", link("link cut"), "Cut link") }
            { row("", html! {
                <>
                    { link("link cut one-way") }
                    <path class="link-sign" d="M12 7L20 12L12 17M24 5V19" />
                </>
            }, "Link cut in the direction of the arrow") }
            { row("", link("link slow"), "Slow link, with its one-way delay") }
            { row("", html! {
                <path class="wall" d="M15 2L21 9L15 15L21 22" />
            }, "Partition: no message passes the wall") }
        </>
    }
}

fn logs(epoch_name: &str) -> Html {
    let cell = |class: &'static str, meaning: String| {
        html! {
            <li><span class={classes!("legend-sign", "cell", "tone-1", class)} />{ meaning }</li>
        }
    };
    html! {
        <>
            { cell("is-committed", format!("Committed; number and colour show the {epoch_name}")) }
            { cell("is-open", "Not known by this node to be committed".to_owned()) }
            { cell("is-discarded", "Just overwritten or truncated".to_owned()) }
            { text_row("|", "Applied up to here") }
            { text_row("●", "Acknowledged to the leader up to here") }
            { text_row("▴", "The next entry that the leader sends") }
        </>
    }
}

fn timeline() -> Html {
    html! {
        <>
            { for MARKS.map(mark_symbol).map(|(symbol, meaning)| text_row(symbol, meaning)) }
            { text_row("○", "Stop") }
            { row("", html! {
                <rect class="timeline-alert" y="11" width="36" height="3" />
            }, "A metric is above its alert threshold") }
        </>
    }
}
