//! The Legend tab: the meaning of the shapes and marks of the picture and the timeline.

use scene::{Actor, Scene, Shape};
use yew::{Callback, Html, html};

use super::logs::has_logs;
use crate::intent::Intent;
use crate::look::word;

const SIGNS: [(&str, &str); 7] = [
    ("dashed", "Crashed, disk kept"),
    ("paused", "Paused"),
    ("arc", "Timer running down"),
    ("request", "Request"),
    ("granted", "Reply: yes"),
    ("refused", "Reply: no"),
    ("cut", "Cut link"),
];

const LOGS_NOTE: &str =
    "Logs: ↦ applied up to, ● the leader knows of it up to here, ▴ it sends this next";

const NOTES: [&str; 3] = [
    "A letter is the kind of a message: select it to read the whole message",
    "Timeline: ! violation, ✕ fault, ↺ mended, ◆ change of role, › request, ✓ commit, • answer",
    "A line below the timeline: a slow disk or network, which an operator would be alerted to",
];

/// The tab.
pub(super) fn legend(scene: &Scene, intent: &Callback<Intent>) -> Html {
    let epoch_name = scene.epoch_name;
    let notes = has_logs(scene).then_some(&LOGS_NOTE).into_iter().chain(&NOTES);
    let any = |has: fn(&Actor) -> bool| scene.actors.iter().any(has);
    let role = |(shape, role): &(Shape, &'static str)| match shape {
        Shape::Hexagon => ("hexagon", *role),
        Shape::Diamond => ("diamond", *role),
        Shape::Faces => ("faces", *role),
        Shape::Card | Shape::Box => ("box", *role),
        Shape::Circle => ("circle", *role),
    };
    let present = [
        any(|actor| actor.in_quorum).then_some(("lit", "In a quorum that chose a value")),
        any(|actor| actor.gauge.is_some()).then_some(("gauge", "Time left")),
        any(|actor| !actor.alert.is_empty()).then_some(("alert", "Part of a violation")),
    ];
    let signs: Vec<(&str, &str)> =
        scene.roles.iter().map(role).chain(present.into_iter().flatten()).chain(SIGNS).collect();
    html! {
        <div class="legend">
            <ul class="legend-list">
                { for signs.iter().map(|(sign, words)| html! {
                    <li>{ drawn(sign) }{ word(words, words.split(',').next().unwrap_or(words), intent) }</li>
                }) }
                if any(|actor| actor.epoch.is_some()) {
                    <li class="legend-note">{ format!("The number below a name is the {epoch_name}; its colour repeats every six") }</li>
                }
                { for notes.map(|note| html! { <li class="legend-note">{ *note }</li> }) }
            </ul>
        </div>
    }
}

fn drawn(sign: &str) -> Html {
    let body = match sign {
        "hexagon" => html! {
            <><polygon class="outer" points="23,12 17.5,21.5 6.5,21.5 1,12 6.5,2.5 17.5,2.5" />
            <polygon class="body" points="20,12 16,19 8,19 4,12 8,5 16,5" /></>
        },
        "faces" => html! {
            <><circle class="outer" cx="9" cy="12" r="8" /><circle class="body" cx="14" cy="12" r="8" /></>
        },
        "circle" => html! { <circle class="body" cx="12" cy="12" r="8" /> },
        "diamond" => html! {
            <><polygon class="body" points="12,2 22,12 12,22 2,12" /><circle class="vote-dot" cx="12" cy="12" r="2.5" /></>
        },
        "lit" => html! {
            <><circle class="in-quorum" cx="12" cy="12" r="11" /><circle class="body" cx="12" cy="12" r="6" /></>
        },
        "box" => html! { <rect class="outer" x="2" y="5" width="20" height="14" rx="3" /> },
        "gauge" => html! {
            <><rect class="gauge-track" y="9" width="24" height="6" rx="3" /><rect class="gauge-fill" y="9" width="15" height="6" rx="3" /></>
        },
        "alert" => html! {
            <g class="alert-tag"><rect y="4" width="24" height="16" rx="8" /><text x="12" y="16">{ "✕" }</text></g>
        },
        "dashed" => html! { <circle class="body is-down" cx="12" cy="12" r="8" /> },
        "paused" => html! {
            <><circle class="body" cx="12" cy="12" r="8" /><path class="bars" d="M9 8h2v8h-2zM13 8h2v8h-2z" /></>
        },
        "arc" => html! { <path class="arc" d="M12 4A8 8 0 1 1 4.4 14.5" /> },
        "request" => {
            html! { <><circle class="body" cx="12" cy="12" r="8" /><text x="12" y="16">{ "A" }</text></> }
        }
        "granted" => {
            html! { <><circle class="hollow" cx="12" cy="12" r="7" /><text x="12" y="16">{ "+" }</text></> }
        }
        "refused" => {
            html! { <><circle class="hollow" cx="12" cy="12" r="7" /><text x="12" y="16">{ "−" }</text></> }
        }
        _ => {
            html! { <><path class="cut" d="M1 12H23" /><text class="cut-sign" x="12" y="16">{ "✕" }</text></> }
        }
    };
    html! {
        <svg class="legend-sign tone-1" width="24" height="24" viewBox="0 0 24 24" aria-hidden="true" focusable="false">{ body }</svg>
    }
}
