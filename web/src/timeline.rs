//! The footer: playback buttons, the clock, the timeline, other branches of the run, the speed.

mod track;

use lab::{Branch, Series, Timeline};
use yew::{Callback, Event, Html, NodeRef, Properties, classes, function_component, html};

use crate::app::SPEEDS;
use crate::intent::{Action, Intent, row_of};
use crate::look::{self, ByAddress, seconds, sign_button};
use crate::ports::events;

/// The id of the clock, whose text is painted in every frame.
pub(crate) const CLOCK_ID: &str = "clock";
/// The id of the playhead, which is moved in every frame.
pub(crate) const PLAYHEAD_ID: &str = "playhead";

/// How the run is played.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) struct Playback {
    /// Is the run playing?
    pub(crate) playing: bool,
    /// The index of the speed in the list.
    pub(crate) speed: usize,
    /// The number of pause points, and how many of them the run has reached.
    pub(crate) pause_points: (usize, usize),
    /// Does it stop at pause points?
    pub(crate) pauses: bool,
    /// Has the user left the script by changing the run?
    pub(crate) off_plan: bool,
}

/// See [`Footer`].
#[derive(Properties, PartialEq)]
pub(crate) struct FooterProps {
    /// The timeline of the run.
    pub(crate) timeline: ByAddress<Timeline>,
    /// The metrics over time, for their alerts.
    pub(crate) series: ByAddress<Series>,
    /// How it is played.
    pub(crate) playback: Playback,
    /// Is this the lecture view, which has no other buttons?
    pub(crate) lecture: bool,
    /// The length of the timeline, in CSS pixels.
    pub(crate) width: f64,
    /// Where the playhead was at the last step.
    pub(crate) at_us: u64,
    /// The element around the timeline.
    pub(crate) track: NodeRef,
    /// Called with what the user asks for.
    pub(crate) intent: Callback<Intent>,
}

/// The footer.
#[function_component]
pub(crate) fn Footer(props: &FooterProps) -> Html {
    let intent = &props.intent;
    let button = |action, path| round(action, row_of(action).help, path, intent);
    html! {
        <footer class="footer">
            <div class="playing" role="group" aria-label="Playing">
                { button(Action::First, "M7 6h2v12h-2zM18 6v12l-8 -6z") }
                { button(Action::PreviousMeaningful, "M12 6v12l-7 -6zM19 6v12l-7 -6z") }
                { button(Action::Back, "M15.5 6v12l-8 -6z") }
                { play_button(props) }
                { button(Action::Forward, "M8.5 6l8 6l-8 6z") }
                { button(Action::NextMeaningful, "M5 6l7 6l-7 6zM12 6l7 6l-7 6z") }
            </div>
            <div class="clock"><span id={CLOCK_ID}></span></div>
            <div class="track-room" ref={props.track.clone()}>{ track::track(props) }</div>
            if props.playback.pause_points.0 != 0 { { pause_points(props.playback, intent) } }
            if props.lecture {
                <div class="lecture-buttons" role="group" aria-label="Lecture">
                    if props.playback.off_plan { { look::button(Action::BackToPlan, "primary", intent) } }
                    { sign_button(Action::Theme, "Light or dark", "small", html! { "☾" }, intent) }
                    { sign_button(Action::Lecture, "Leave the lecture view", "small", html! { "✕" }, intent) }
                </div>
            }
            <div class="run-buttons" role="group" aria-label="Line and speed">
                { branches(&props.timeline.branches, intent) }
                { speeds(props) }
                { sign_button(Action::Until, "Play until…", "small", html! { { row_of(Action::Until).label } }, intent) }
            </div>
        </footer>
    }
}

/// The controls for pause points.
fn pause_points(playback: Playback, intent: &Callback<Intent>) -> Html {
    let (count, here) = playback.pause_points;
    let to = intent.clone();
    let onchange = move |_| to.emit(Intent::Do(Action::PausePoints));
    let sign = |action, label, sign: &'static str| {
        sign_button(action, label, "small", html! { { sign } }, intent)
    };
    let here = if here == 0 { "–".to_owned() } else { here.to_string() };
    let place = format!("{here}/{count}");
    html! {
        <div class="beats" role="group" aria-label="Pause points of this scenario">
            { sign(Action::PreviousPausePoint, "Previous pause", "‹") }
            <span class="beat-number"><span class="unseen">{ "Pause point " }</span>{ place }</span>
            { sign(Action::NextPausePoint, "Next pause", "›") }
            <label class="tick"><input type="checkbox" id="beats" checked={playback.pauses} {onchange} />{ "Stop at pause points" }</label>
        </div>
    }
}

fn play_button(footer: &FooterProps) -> Html {
    let (label, path) = if footer.playback.playing {
        ("Pause", "M8 6h3v12h-3zM13 6h3v12h-3z")
    } else {
        ("Play", "M9 6l9 6l-9 6z")
    };
    round(Action::PlayPause, label, path, &footer.intent)
}

/// A round button with a drawn sign.
fn round(action: Action, label: &'static str, d: &'static str, intent: &Callback<Intent>) -> Html {
    let (row, intent) = (row_of(action), intent.clone());
    let onclick = move |_| intent.emit(Intent::Do(action));
    let main = (action == Action::PlayPause).then_some("primary play");
    html! {
        <button type="button" id={format!("do-{}", row.id)} class={classes!("button", "round", main)}
            aria-label={label} title={row.title()} {onclick}>
            <svg width="24" height="24" viewBox="0 0 24 24" aria-hidden="true" focusable="false"><path {d} /></svg>
        </button>
    }
}

fn speeds(footer: &FooterProps) -> Html {
    let intent = footer.intent.clone();
    let onchange = move |event: Event| {
        if let Ok(place) = events::chosen(&event).parse() {
            intent.emit(Intent::Speed(place));
        }
    };
    html! {
        <select class="speeds" aria-label="Speed" title="How fast time passes" {onchange}>
            { for SPEEDS.iter().enumerate().map(|(place, (label, _))| html! {
                <option value={place.to_string()} selected={place == footer.playback.speed}>{ *label }</option>
            }) }
        </select>
    }
}

/// Other branches as a list for the keyboard. A pointer can use the curves below the timeline.
fn branches(branches: &[Branch], intent: &Callback<Intent>) -> Html {
    if branches.is_empty() {
        return Html::default();
    }
    let intent = intent.clone();
    let onchange = move |event: Event| {
        if let Ok(number) = events::chosen_once(&event).parse() {
            intent.emit(Intent::Branch(number));
        }
    };
    let label = format!("Other branches ({})", branches.len());
    html! {
        <select class="speeds branches" aria-label="Other branches" title="Switches to another branch; this one is kept" {onchange}>
            <option value="" selected=true>{ label }</option>
            { for branches.iter().map(|branch| html! {
                <option value={branch.number.to_string()}>
                    { format!("{} (left at {})", branch.label, seconds(branch.from_us)) }
                </option>
            }) }
        </select>
    }
}
