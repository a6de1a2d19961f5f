//! The last row of the page: the buttons that play and step, the time axis, and the speed.

mod more;
mod scale;
mod track;

pub(crate) use scale::Scale;
use view_model::{Frame, Series, Timeline};
use yew::{Callback, Event, Html, NodeRef, Properties, function_component, html};

use crate::base::ByAddress;
use crate::ports::events;
use crate::session::player::SPEEDS;
use crate::ui::intent::{Intent, PlaybackAction, PlaybackIntent};
use crate::ui::menu::use_menu;
use crate::ui::widgets::{forward, icon, icon_button, with_icon};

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
pub(crate) struct TimeRowProps {
    pub(crate) frame: ByAddress<Frame>,
    pub(crate) timeline: ByAddress<Timeline>,
    /// The times of the stops that the run has reached.
    pub(crate) stop_times_us: ByAddress<Vec<u64>>,
    /// The metrics over time, for their alerts.
    pub(crate) series: ByAddress<Series>,
    pub(crate) playback: Playback,
    /// At a question, the time after which the timeline shows no events.
    pub(crate) horizon_us: Option<u64>,
    /// The length of the timeline, in CSS pixels.
    pub(crate) width: f64,
    /// The element around the timeline.
    pub(crate) track: NodeRef,
    /// The strip of a playground, which takes the place of the track and the clock.
    pub(crate) strip: Option<Html>,
    /// Whether it has the More menu.
    pub(crate) has_menu: bool,
    /// What stands at its end.
    pub(crate) after: Html,
    pub(crate) intent: Callback<Intent>,
}

#[function_component]
pub(crate) fn TimeRow(props: &TimeRowProps) -> Html {
    let (intent, menu) = (&props.intent, use_menu());
    let step = |action, label, name| icon_button(action, label, "quiet step", icon(name), intent);
    let menu_label = with_icon("history", "More for the timeline");
    let (label, name) = if props.playback.playing { ("Pause", "pause") } else { ("Play", "play") };
    html! {
        <section class="time-row" aria-label="Playback">
            if props.strip.is_none() {
                { step(PlaybackAction::GoToStart, "Rewind to time zero", "rewind") }
            }
            { step(PlaybackAction::StepBack, "Previous event", "step-back") }
            { icon_button(PlaybackAction::PlayPause, label, "quiet play", icon(name), intent) }
            { step(PlaybackAction::StepForward, "Next event", "step-forward") }
            if let Some(strip) = &props.strip {
                { strip.clone() }
            } else {
                <div class="track-room" ref={props.track.clone()}>{ track::track(props) }</div>
                <div class="clock"><span id={CLOCK_ID} /></div>
            }
            { speeds(props.playback.speed, intent) }
            if props.has_menu {
                { menu.view("more", "quiet is-bare", menu_label, || more::more(props)) }
            }
            { props.after.clone() }
        </section>
    }
}

/// The list of speeds, as an item of a menu.
pub(crate) fn speed_item(chosen: usize, intent: &Callback<Intent>) -> Html {
    html! {
        <div class="menu-item narrow-only">
            <span aria-hidden="true">{ "Speed" }</span>
            { speeds(chosen, intent) }
        </div>
    }
}

/// The list of speeds, in which the one with this index is chosen.
fn speeds(chosen: usize, intent: &Callback<Intent>) -> Html {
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
