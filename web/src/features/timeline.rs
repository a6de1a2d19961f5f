//! The footer of all controls: playback buttons, the clock, the timeline, the speed and the common faults.

mod more;
mod node_bar;
mod scale;
mod track;

pub(crate) use scale::Scale;
use view_model::{Frame, MenuAction, Series, Timeline};
use yew::{AttrValue, Callback, Event, Html, NodeRef, Properties, function_component, html};

use super::deck::slide_counter;
use super::faults::buttons::fault_buttons;
use super::questions::view::Choices;
use crate::base::ByAddress;
use crate::ports::events;
use crate::session::player::SPEEDS;
use crate::ui::intent::{Action, Intent, PlaybackAction, PlaybackIntent, action_info};
use crate::ui::menu::use_menu;
use crate::ui::widgets::{forward, icon_button};

/// The id of the clock, whose text is painted in every frame.
pub(crate) const CLOCK_ID: &str = "clock";
/// The id of the playhead, which is moved in every frame.
pub(crate) const PLAYHEAD_ID: &str = "playhead";

/// The state of playback.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) struct Playback {
    pub(crate) playing: bool,
    /// The index into [`SPEEDS`].
    pub(crate) speed: usize,
    /// Whether playback waits at stops.
    pub(crate) pauses: bool,
    /// Whether this run replaced another one, to which the user can return.
    pub(crate) can_return: bool,
}

#[derive(Properties, PartialEq)]
pub(crate) struct FooterProps {
    pub(crate) frame: ByAddress<Frame>,
    pub(crate) timeline: ByAddress<Timeline>,
    /// The times of the stops that the run has reached.
    pub(crate) stop_times_us: ByAddress<Vec<u64>>,
    /// The metrics over time, for their alerts.
    pub(crate) series: ByAddress<Series>,
    /// The common faults for the selection, or for the leader.
    pub(crate) actions: ByAddress<Vec<MenuAction>>,
    /// The name of the selected node.
    pub(crate) node: Option<AttrValue>,
    pub(crate) playback: Playback,
    /// The choices of a question, which replace the timeline.
    pub(crate) choices: Option<Choices>,
    /// At a question, the time after which the timeline shows no events.
    pub(crate) horizon_us: Option<u64>,
    /// In a deck, the number of the slide: `3 of 7`.
    pub(crate) slide: Option<AttrValue>,
    /// The length of the timeline, in CSS pixels.
    pub(crate) width: f64,
    /// The element around the timeline.
    pub(crate) track: NodeRef,
    /// What stands in its corner.
    pub(crate) children: Html,
    pub(crate) intent: Callback<Intent>,
}

#[function_component]
pub(crate) fn Footer(props: &FooterProps) -> Html {
    let (intent, menu) = (&props.intent, use_menu());
    let button = |action, path| round(action, action_info(action).label, path, intent);
    html! {
        <footer class="footer">
            <div class="playing" role="group" aria-label="Playback">
                { button(
                    Action::Playback(PlaybackAction::StepBack),
                    "M14.6 6.4l1.4 1.4l-4.2 4.2l4.2 4.2l-1.4 1.4l-5.6 -5.6z",
                ) }
                { play_button(props) }
                { button(
                    Action::Playback(PlaybackAction::StepForward),
                    "M9.4 6.4l-1.4 1.4l4.2 4.2l-4.2 4.2l1.4 1.4l5.6 -5.6z",
                ) }
            </div>
            if let Some(name) = &props.node { { node_bar::node_bar(name, &props.actions, intent) } }
            if let Some(choices) = &props.choices { { choices.view(intent) } }
            <div class="track-room" ref={props.track.clone()}>{ track::track(props) }</div>
            <div class="clock"><span id={CLOCK_ID} /></div>
            if let Some(slide) = &props.slide { { slide_counter(slide, intent) } }
            { speeds(props.playback.speed, &props.intent) }
            { fault_buttons(&props.actions, "verb", intent) }
            { menu.view("more", "verb has-arrow", html! { "More" }, || more::more(props)) }
            { props.children.clone() }
        </footer>
    }
}

fn play_button(footer: &FooterProps) -> Html {
    let (label, path) = if footer.playback.playing {
        ("Pause", "M8 6h3v12h-3zM13 6h3v12h-3z")
    } else {
        ("Play", "M9 6l9 6l-9 6z")
    };
    round(Action::Playback(PlaybackAction::PlayPause), label, path, &footer.intent)
}

/// A round button with an icon.
fn round(action: Action, label: &'static str, d: &'static str, intent: &Callback<Intent>) -> Html {
    let class =
        if action == PlaybackAction::PlayPause.into() { "round primary play" } else { "round" };
    let icon = html! {
        <svg width="24" height="24" viewBox="0 0 24 24" aria-hidden="true" focusable="false">
            <path {d} />
        </svg>
    };
    icon_button(action, label, class, icon, intent)
}

/// The list of speeds, in which the one with this index is chosen.
pub(crate) fn speeds(chosen: usize, intent: &Callback<Intent>) -> Html {
    let onchange = forward(intent, |event: Event| {
        events::input_value(&event).parse().ok().map(PlaybackIntent::Speed).map(Intent::Playback)
    });
    html! {
        <select
            class="speeds"
            aria-label="Speed"
            title="Playback speed; Auto slows down for each event that matters"
            {onchange}
        >
            { for SPEEDS.iter().enumerate().map(|(index, (label, _))| html! {
                <option value={index.to_string()} selected={index == chosen}>
                    { *label }
                </option>
            }) }
        </select>
    }
}
