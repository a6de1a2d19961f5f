//! The way through a run: Back, Continue, and the buttons that belong to the current stop.
//!
//! [`Navigation`] says what they do, and [`Bar`] arranges them below the picture.

mod bar;

use view_model::{Frame, Repair, WhatIf};
use yew::{
    Callback, Classes, Html, MouseEvent, Properties, classes, function_component, html, use_mut_ref,
};

pub(crate) use self::bar::Bar;
use crate::base::ByAddress;
use crate::ports::frames::now_ms;
use crate::ui::intent::{Action, Intent, RunAction, RunIntent, action_info};
use crate::ui::widgets::{forward, on_action};

/// The state that determines which buttons are shown.
#[derive(Clone, PartialEq)]
pub(crate) struct Navigation {
    pub(crate) frame: ByAddress<Frame>,
    pub(crate) is_playing: bool,
    /// What-if mode, while its stops lead the way.
    pub(crate) what_if: Option<WhatIf>,
    pub(crate) progress: Progress,
    /// The action and the label of the main button. `None` in a run without stops.
    pub(crate) main: Option<(Action, &'static str)>,
    /// The actions of the buttons beside it.
    pub(crate) side_actions: Vec<Action>,
    /// At an outcome, a repair that the suspended script has left out.
    pub(crate) repair: Option<Repair>,
    /// The link that is suggested after the crash of the home page.
    pub(crate) sequel: Option<&'static str>,
    /// Whether the outcome of a fault comes with an offer to make a slide of it.
    pub(crate) offers_talk: bool,
}

/// How far the stops are played.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Progress {
    NoStops,
    /// The consequences of a fault are still being planned.
    Unknown,
    At {
        reached: usize,
        count: usize,
    },
}

impl Navigation {
    /// Whether the outcome of a fault is reached, and no stop that the user has added is ahead.
    fn is_after_outcome(&self) -> bool {
        self.what_if.is_some() && !self.frame.stops.has_next()
    }

    /// Whether this is the last stop of a bug's example, or of the same faults with the rule.
    fn ends_example(&self) -> bool {
        matches!(
            self.main,
            Some((Action::Run(RunAction::WithRule | RunAction::TryBug | RunAction::BugExample), _))
        )
    }

    /// The main button. It stays one element while its action changes, so that it keeps the focus.
    fn main_button(
        &self,
        (action, label): (Action, &'static str),
        intent: &Callback<Intent>,
    ) -> Html {
        let sequel = self.sequel.filter(|_| self.is_after_outcome());
        let (label, title, onclick) = if let Some(link) = sequel {
            let open = intent.reform(move |_| Intent::Run(RunIntent::Open(link.to_owned())));
            ("Next: cut the network", None, open)
        } else {
            (label, Some(action_info(action).title()), on_action(action, intent))
        };
        let class = classes!(
            "button",
            "large",
            "bar-main",
            (!self.is_playing).then_some("primary"),
            sequel.map(|_| "is-suggestion")
        );
        html! { <MainButton {label} {class} {title} is_playing={self.is_playing} {onclick} /> }
    }
}

#[derive(Properties, PartialEq)]
struct MainButtonProps {
    label: &'static str,
    class: Classes,
    title: Option<String>,
    is_playing: bool,
    onclick: Callback<MouseEvent>,
}

/// When a stop arrives, “Skip ahead” becomes “Continue”. A press that began before the user could
/// see that would skip the stop, and is ignored.
#[function_component]
fn MainButton(props: &MainButtonProps) -> Html {
    const REACTION_MS: f64 = 300.0;
    let MainButtonProps { label, class, title, is_playing, onclick } = props;
    let was_playing = use_mut_ref(|| false);
    let stopped_ms = use_mut_ref(|| f64::NEG_INFINITY);
    let pressed_ms = use_mut_ref(|| f64::INFINITY);
    if was_playing.replace(*is_playing) && !is_playing {
        stopped_ms.replace(now_ms());
    }
    let onpointerdown = {
        let pressed_ms = pressed_ms.clone();
        move |_| _ = pressed_ms.replace(now_ms())
    };
    let onclick = forward(onclick, move |click: MouseEvent| {
        let is_by_pointer = click.detail() > 0;
        let is_too_early = pressed_ms.replace(f64::INFINITY) < *stopped_ms.borrow() + REACTION_MS;
        if is_by_pointer && is_too_early { None } else { Some(click) }
    });
    html! {
        <button
            type="button"
            id="do-continue"
            class={class.clone()}
            title={title.clone()}
            {onpointerdown}
            {onclick}
        >
            { *label }
        </button>
    }
}
