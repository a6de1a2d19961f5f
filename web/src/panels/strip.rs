//! The strip below the stage: active faults and their repair, buttons such as undo, and the legend.

use lab::{FaultLine, Frame, MenuAction, SettingForm};
use scene::{Actor, Scene, Shape};
use yew::{Callback, Html, Properties, function_component, html};

use super::logs::has_logs;
use crate::app::spoken;
use crate::intent::{Action, Intent};
use crate::look::{self, ByAddress, Usable, button, button_while, word};
use crate::stage::verbs;

/// See [`Strip`].
#[derive(Properties, PartialEq)]
pub(crate) struct StripProps {
    /// The frame that is shown.
    pub(crate) frame: ByAddress<Frame>,
    /// Was another run replaced by this one?
    pub(crate) can_return: bool,
    /// The settings that differ from the usual ones.
    pub(crate) unusual: ByAddress<Vec<SettingForm>>,
    /// Has the user left the script by changing the run?
    pub(crate) off_plan: bool,
    /// The actions on the selected thing, in a comparison: its stages have no buttons.
    pub(crate) verbs: Option<ByAddress<Vec<MenuAction>>>,
    /// Called with what the user asks for.
    pub(crate) intent: Callback<Intent>,
}

/// The strip.
#[function_component]
pub(crate) fn Strip(props: &StripProps) -> Html {
    let faults = &props.frame.faults;
    let unusual: Vec<String> = props.unusual.iter().map(spoken).collect();
    let intent = props.intent.clone();
    let onclick = move |_| intent.emit(Intent::Do(Action::Settings));
    html! {
        <div class="strip">
            if let Some(offers) = &props.verbs { { verbs(offers, &props.intent) } }
            <section class="faults" aria-label="Active faults">
                if !unusual.is_empty() {
                    <button type="button" class="unusual" title={format!("Not as usual. {}", unusual.join(". "))} {onclick}>
                        { unusual.join(" · ") }
                    </button>
                }
                if faults.is_empty() {
                    <p class="no-faults"><span>{ "No faults" }</span><span>{ ": everything runs, every link is open" }</span></p>
                } else {
                    <ul class="fault-list">{ for faults.iter().map(|it| fault(it, &props.intent)) }</ul>
                    { button(Action::HealAll, "small heal-all", &props.intent) }
                }
            </section>
            { run_buttons(props) }
            { legend(&props.frame.scene, &props.intent) }
        </div>
    }
}

fn run_buttons(strip: &StripProps) -> Html {
    let button = |action, usable: bool| {
        button_while(Usable::from(usable), action, "quiet small", &strip.intent)
    };
    html! {
        <div class="run-buttons" role="group" aria-label="This run">
            if strip.off_plan { { look::button(Action::BackToPlan, "small", &strip.intent) } }
            { button(Action::Undo, strip.frame.can_undo) }
            if strip.frame.can_redo { { button(Action::Redo, true) } }
            { button(Action::Reset, true) }
            { button(Action::NewSeed, true) }
            { button(Action::Compare, true) }
            if strip.can_return { { button(Action::EarlierRun, true) } }
        </div>
    }
}

fn fault(fault: &FaultLine, intent: &Callback<Intent>) -> Html {
    let (words, intent) = (fault.heal.clone(), intent.clone());
    let title = format!("{}: {}", fault.text, fault.heal);
    let onclick = move |_| intent.emit(Intent::Intervene(words.clone()));
    html! {
        <li class="fault">
            <span title={fault.text.clone()}>{ fault.text.clone() }</span>
            if !fault.heal.is_empty() {
                <button type="button" class="fault-heal" aria-label={title.clone()} {title} {onclick}>{ "↺" }</button>
            }
        </li>
    }
}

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

fn legend(scene: &Scene, intent: &Callback<Intent>) -> Html {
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
        <details class="legend">
            <summary>{ "Legend" }</summary>
            <ul class="legend-list">
                { for signs.iter().map(|(sign, words)| html! {
                    <li>{ drawn(sign) }{ word(words, words.split(',').next().unwrap_or(words), intent) }</li>
                }) }
                if any(|actor| actor.epoch.is_some()) {
                    <li class="legend-note">{ format!("The number below a name is the {epoch_name}; its colour repeats every six") }</li>
                }
                { for notes.map(|note| html! { <li class="legend-note">{ *note }</li> }) }
            </ul>
        </details>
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
