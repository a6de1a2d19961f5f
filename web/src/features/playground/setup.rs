//! **Set up**, which has what one does once: the sizes, the network, the names and a new start.

use system_api::Playground;
use view_model::{SettingForm, SettingKind};
use yew::{
    Callback, Event, Html, InputEvent, Properties, classes, function_component, html, use_state,
};

use super::sizes::Size;
use crate::base::ByAddress;
use crate::pane::Pane;
use crate::ports::events;
use crate::ui::intent::{DialogAction, Intent, PlaygroundIntent, RunAction, action_info};
use crate::ui::widgets::{forward, never_empty, on_action, with_icon};

/// The values of the two sliders.
const LATENCIES_MS: &[u64] = &[1, 2, 5, 10, 20, 30, 50, 75, 100, 200, 500];
const LOSSES_PERCENT: &[u64] = &[0, 1, 5, 10, 20, 30, 40, 50, 75, 100];

#[derive(Properties, PartialEq)]
pub(crate) struct SetUpProps {
    pub(crate) playground: &'static Playground,
    /// What a run can be given to start from: `logs`.
    pub(crate) given_noun: Option<&'static str>,
    pub(crate) sizes: Vec<Size>,
    pub(crate) settings: ByAddress<Vec<SettingForm>>,
    /// `None` on the whiteboard, where the network decides nothing.
    pub(crate) network: Option<run_format::Network>,
    pub(crate) intent: Callback<Intent>,
}

#[function_component]
pub(crate) fn SetUp(props: &SetUpProps) -> Html {
    let SetUpProps { playground, sizes, settings, network, intent, .. } = props;
    let send = intent.reform(Intent::Playground);
    let setting = |key: &str| settings.iter().find(|form| form.key == key);
    let deployed = playground.deployment.and_then(setting).map(|form| form.value.as_str());
    let switches =
        playground.switches.iter().filter(|switch| network.is_some() || !switch.is_traffic()).map(
            |switch| {
                let is_on = setting(switch.key).is_some_and(|form| form.value != "off");
                let value = if is_on { "off" } else { switch.on };
                let is_possible = switch.not_with.is_none() || switch.not_with != deployed;
                let toggle =
                    is_possible.then(|| PlaygroundIntent::Setting(switch.key, value.to_owned()));
                let title = format!("{}. A change starts the run again", switch.help);
                Switch { label: switch.label, title, is_on, toggle }.view(&send)
            },
        );
    let deployment = playground.deployment.and_then(|key| Some(choice(key, setting(key)?, &send)));
    let content = html! {
        <>
            { deployment }
            { for sizes.iter().map(|size| stepper(size, &send)) }
            if let Some(network) = network { { sliders(*network, intent) } }
            { for switches }
            <div class="set-up-buttons">
                if let Some(noun) = props.given_noun {
                    <button
                        type="button"
                        id="do-given"
                        class="button"
                        onclick={on_action(DialogAction::GivenState, intent)}
                    >
                        { format!("Set {noun}…") }
                    </button>
                }
                { names_button(intent) }
                // The whiteboard has this button in its bar.
                if network.is_some() { { start_over("", intent) } }
            </div>
        </>
    };
    never_empty(panel(content))
}

/// What [`opener`] opens.
pub(crate) fn panel(content: Html) -> Html {
    html! {
        <div id="set-up" class="popover set-up" popover="auto" role="group" aria-label="Set up">
            { content }
        </div>
    }
}

pub(crate) fn start_over(class: &'static str, intent: &Callback<Intent>) -> Html {
    let onclick = intent.reform(|_| Intent::Playground(PlaygroundIntent::StartOver));
    html! {
        <button type="button" id="start-over" class={classes!("button", class)} {onclick}>
            { "Start over" }
        </button>
    }
}

/// Live and Whiteboard, of which one is pressed.
pub(crate) fn mode_switch(pane: &Pane, intent: &Callback<Intent>) -> Html {
    let is_on_whiteboard = pane.run.simulation.is_on_whiteboard();
    let modes = [
        ("mode-live", "Live", !is_on_whiteboard),
        ("mode-whiteboard", "Whiteboard", is_on_whiteboard),
    ];
    let buttons = modes.map(|(id, label, is_current)| {
        let onclick =
            forward(intent, move |_| (!is_current).then(|| Intent::of(RunAction::Whiteboard)));
        html! {
            <button
                type="button"
                {id}
                aria-pressed={is_current.to_string()}
                {onclick}
            >
                { label }
            </button>
        }
    });
    html! {
        <div
            class="segments modes"
            role="group"
            aria-label="Who decides what happens next"
            title={action_info(RunAction::Whiteboard).title()}
        >
            { for buttons }
        </div>
    }
}

/// The button that opens the [`panel`].
pub(crate) fn opener(class: &'static str) -> Html {
    html! {
        <button type="button" id="set-up-button" {class} popovertarget="set-up">
            { with_icon("sliders-horizontal", "Set up") }
        </button>
    }
}

/// The sliders for the latency and the loss of the whole network.
pub(crate) fn sliders(network: run_format::Network, intent: &Callback<Intent>) -> Html {
    let inject = intent.reform(|command| Intent::Playground(PlaygroundIntent::Network(command)));
    let set_latency = inject.reform(|ms: u64| format!("delay all uniform {ms}ms {}us", ms * 1_500));
    let set_loss = inject.reform(|percent: u64| format!("loss {}", percent * 10));
    let (latency_ms, loss) = (network.delay.draw(0) / 1_000, u64::from(network.loss_permille / 10));
    html! {
        <>
            <Slider
                label="Latency"
                unit="ms"
                values={LATENCIES_MS}
                value={latency_ms}
                on_set={set_latency}
            />
            <Slider label="Loss" unit="%" values={LOSSES_PERCENT} value={loss} on_set={set_loss} />
        </>
    }
}

pub(crate) fn names_button(intent: &Callback<Intent>) -> Html {
    html! {
        <button
            type="button"
            id="cluster-names"
            class="button"
            title="Name the nodes after data centres, regions or services (F2)"
            onclick={on_action(DialogAction::Rename, intent)}
        >
            { "Names…" }
        </button>
    }
}

fn stepper(
    Size { noun, label, steps: [fewer, more] }: &Size,
    send: &Callback<PlaygroundIntent>,
) -> Html {
    let step = |sign: &'static str, change: &str, pressed: Option<PlaygroundIntent>| {
        let title = match pressed {
            Some(PlaygroundIntent::Members(_) | PlaygroundIntent::AddCandidate) => {
                format!("One {noun} {change}, while the run goes on")
            }
            Some(_) => format!("Start again with one {noun} {change}"),
            None => format!("This system allows no {change} {noun}s"),
        };
        let is_disabled = pressed.is_none();
        html! {
            <button
                type="button"
                id={format!("{change}-{noun}s")}
                data-repeats=""
                aria-label={title.clone()}
                aria-disabled={is_disabled.then_some("true")}
                {title}
                onclick={forward(send, move |_| pressed.clone())}
            >
                { sign }
            </button>
        }
    };
    html! {
        <div class="stepper">
            { step("−", "fewer", fewer.clone()) }
            <span>{ label.clone() }</span>
            { step("+", "more", more.clone()) }
        </div>
    }
}

fn choice(key: &'static str, form: &SettingForm, send: &Callback<PlaygroundIntent>) -> Html {
    let SettingKind::Choice(choices) = &form.kind else { return Html::default() };
    let onchange = send
        .reform(move |event: Event| PlaygroundIntent::Setting(key, events::input_value(&event)));
    // Once the user has chosen an option, only a new element follows what is rendered, as after Undo.
    let option = |(value, label): &(String, String)| {
        let selected = *value == form.value;
        html! {
            <option key={format!("{value} {selected}")} value={value.clone()} {selected}>
                { label.clone() }
            </option>
        }
    };
    html! {
        <select id="deployment" class="field" aria-label={form.label.clone()} {onchange}>
            { for choices.iter().map(option) }
        </select>
    }
}

struct Switch {
    label: &'static str,
    title: String,
    is_on: bool,
    /// `None` while it cannot be switched.
    toggle: Option<PlaygroundIntent>,
}

impl Switch {
    fn view(self, send: &Callback<PlaygroundIntent>) -> Html {
        let Self { label, title, is_on, toggle } = self;
        html! {
            <button
                type="button"
                id={label.to_lowercase()}
                class="cluster-switch"
                role="switch"
                aria-checked={is_on.to_string()}
                aria-disabled={toggle.is_none().then_some("true")}
                {title}
                onclick={forward(send, move |_| toggle.clone())}
            >
                <i />
                { label }
            </button>
        }
    }
}

#[derive(Properties, PartialEq)]
struct SliderProps {
    label: &'static str,
    unit: &'static str,
    values: &'static [u64],
    value: u64,
    on_set: Callback<u64>,
}

/// A slider that changes the run when it is let go, so that one drag is one step of Undo.
#[function_component]
fn Slider(SliderProps { label, unit, values, value, on_set }: &SliderProps) -> Html {
    let dragged = use_state(|| None);
    let (values, current, shown) = (*values, *value, dragged.unwrap_or(*value));
    let read =
        move |event: &Event| values.get(events::input_value(event).parse::<usize>().ok()?).copied();
    let oninput = {
        let dragged = dragged.clone();
        move |event: InputEvent| dragged.set(read(&event).filter(|value| *value != current))
    };
    let onchange = forward(on_set, move |event: Event| {
        let value = read(&event);
        dragged.set(None);
        value
    });
    html! {
        <label class="cluster-slider">
            <span>{ format!("{label} {shown}\u{a0}{unit}") }</span>
            <input
                type="range"
                id={format!("cluster-{}", label.to_lowercase())}
                max={(values.len() - 1).to_string()}
                value={values.partition_point(|value| *value < shown).to_string()}
                aria-valuetext={format!("{shown} {unit}")}
                {oninput}
                {onchange}
            />
        </label>
    }
}
