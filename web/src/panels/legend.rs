//! The Legend tab: the meaning of the shapes and marks of the picture and the timeline.

use scene::shapes::{Outline, number, outline};
use scene::{Actor, Point, Scene, Shape};
use yew::{Callback, Html, classes, html};

use super::logs::has_logs;
use crate::intent::Intent;
use crate::look::word;

const LOGS_NOTE: &str = "Logs: a filled entry is committed, and a dashed one is not known to be. \
    A bar follows the last applied entry. ● marks the last entry that the leader knows to match, \
    and ▴ the next one that it sends.";

const NOTES: [&str; 3] = [
    "A broadcast is labelled once, and heartbeats are faint. Select a message to see its fields.",
    "Timeline: ! violation, ✕ fault, ↺ healed, ◆ role change, › request, ✓ commit, • reply to a client.",
    "A line below the timeline marks a metric above its alert threshold.",
];

/// The tab.
pub(super) fn legend(scene: &Scene, intent: &Callback<Intent>) -> Html {
    let epoch_name = scene.epoch_name;
    let notes = has_logs(scene).then_some(&LOGS_NOTE).into_iter().chain(&NOTES);
    let any = |has: fn(&Actor) -> bool| scene.actors.iter().any(has);
    let roles = scene.roles.iter().map(|(shape, role)| (node(*shape), *role));
    let present = [
        any(|actor| actor.in_quorum).then(|| (in_quorum(), "In a quorum that chose a value")),
        any(|actor| actor.gauge.is_some()).then(|| (gauge(), "Time left")),
        any(|actor| !actor.alert.is_empty()).then(|| (alert(), "Part of a violation")),
    ];
    let signs = roles.chain(present.into_iter().flatten()).chain(common_signs());
    html! {
        <div class="legend">
            <ul class="legend-list">
                { for signs.map(|(sign, words)| html! {
                    <li>
                        <svg class="legend-sign tone-1" width="24" height="24" viewBox="0 0 24 24" aria-hidden="true" focusable="false">{ sign }</svg>
                        { word(words, words.split(',').next().unwrap_or(words), intent) }
                    </li>
                }) }
                if any(|actor| actor.epoch.is_some()) {
                    <li class="legend-note">{ format!("The number below a node's name is its {epoch_name}.") }</li>
                }
                { for notes.map(|note| html! { <li class="legend-note">{ *note }</li> }) }
            </ul>
        </div>
    }
}

/// A node with the outline that it has in the picture.
fn node(shape: Shape) -> Html {
    let class = classes!("body", (shape == Shape::Faces).then_some("is-byzantine"));
    match outline(shape, Point::new(12.0, 12.0), 9.0) {
        Outline::Circle => html! { <circle {class} cx="12" cy="12" r="9" /> },
        Outline::Polygon(points) => html! { <polygon {class} {points} /> },
        Outline::Box(area) => html! {
            <rect class="outer" x={number(area.x)} y={number(area.y)} width={number(area.width)} height={number(area.height)} rx="3" />
        },
    }
}

fn in_quorum() -> Html {
    html! { <><circle class="in-quorum" cx="12" cy="12" r="11" /><circle class="body" cx="12" cy="12" r="6" /></> }
}

fn gauge() -> Html {
    html! {
        <><rect class="gauge-track" y="9" width="24" height="6" rx="3" /><rect class="gauge-fill" y="9" width="15" height="6" rx="3" /></>
    }
}

fn alert() -> Html {
    html! { <g class="alert-tag"><rect y="4" width="24" height="16" rx="8" /><text x="12" y="16">{ "✕" }</text></g> }
}

/// The signs of every system, with their meanings.
fn common_signs() -> [(Html, &'static str); 8] {
    let paused = html! {
        <>{ node(Shape::Circle) }<path class="bars" d="M9 8h2v8h-2zM13 8h2v8h-2z" /></>
    };
    let pips = html! {
        <>
            <circle class="pip is-filled" cx="4" cy="12" r="3" />
            <circle class="pip is-filled" cx="12" cy="12" r="3" />
            <circle class="pip" cx="20" cy="12" r="3" />
        </>
    };
    let cross = html! { <text class="cut-sign" x="12" y="16">{ "✕" }</text> };
    let message = |kind: &'static str| {
        html! { <g class={classes!("packet", kind)}><rect x="1" y="6" width="22" height="12" rx="6" /></g> }
    };
    [
        (html! { <circle class="body is-down" cx="12" cy="12" r="9" /> }, "Crashed, disk kept"),
        (paused, "Paused"),
        (html! { <path class="arc" d="M12 4A8 8 0 1 1 4.4 14.5" /> }, "Time until a timeout"),
        (pips, "Quorum, partly collected"),
        (message("is-request"), "Request"),
        (message("is-reply"), "Reply"),
        (html! { <>{ message("is-refusal") }{ cross.clone() }</> }, "Rejection"),
        (html! { <><path class="cut" d="M1 12H23" />{ cross }</> }, "Cut link"),
    ]
}
