//! The way through a run: Back, Continue, and the buttons that belong to the current stop.
//!
//! [`Navigation`] decides what they do, for both levels of the player. [`Bar`] arranges them below
//! the picture of the simple player, and [`Guide`] beside the caption of all controls.

mod bar;
mod guide;

use catalog::decks::pause_points_reached;
use catalog::links::Link;
use view_model::{ActionStatus, Frame, Repair, WhatIf};
use yew::{Callback, Html, classes, html};

pub(crate) use self::bar::Bar;
pub(crate) use self::guide::Guide;
use crate::base::ByAddress;
use crate::pane::script::{open_task, question};
use crate::ui::intent::{
    Action, DialogAction, FaultIntent, Intent, PlaybackAction, QuestionAction, RunAction,
    RunIntent, action_info,
};
use crate::ui::widgets::on_action;

/// What the open run is a part of.
#[derive(Clone, PartialEq, Eq)]
pub(crate) enum Context {
    /// A title card of a deck.
    Card,
    Slide,
    Alone,
}

/// The state that determines which buttons are shown.
#[derive(Clone, PartialEq)]
pub(crate) struct Navigation {
    pub(crate) frame: ByAddress<Frame>,
    pub(crate) context: Context,
    pub(crate) is_playing: bool,
    /// How many stops of a slide are reached, and how many it has. Without it, the run's are counted.
    pub(crate) slide_progress: Option<(usize, usize)>,
    /// Whether the user has left the script by changing the run.
    pub(crate) is_off_script: bool,
    /// The action of the main button, if an answer or the end of a task comes next.
    pub(crate) question_action: Option<QuestionAction>,
    /// The action of the button beside the main one, if there is one.
    pub(crate) side_action: Option<Action>,
    /// At an outcome, a repair that the suspended script has left out.
    pub(crate) repair: Option<Repair>,
    /// The link that is suggested after the crash of the home page.
    pub(crate) sequel: Option<&'static str>,
    /// Whether the outcome of a fault comes with an offer to make a slide of it.
    pub(crate) offers_talk: bool,
    /// The action after the last stop.
    pub(crate) at_end: Action,
}

/// How far the stops are played.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Progress {
    NoStops,
    /// The consequences of a fault are still being planned.
    Unknown,
    At {
        reached: usize,
        count: usize,
    },
}

impl Navigation {
    /// What-if mode, while its stops lead the way.
    fn what_if(&self) -> Option<WhatIf> {
        let what_if = self.frame.what_if.filter(|what_if| what_if.is_suspended)?;
        // Without a story to return to, the run simply goes on after the outcome.
        let is_over = what_if.is_finished() && !what_if.is_at_stop && !self.has_story();
        (!is_over && self.context != Context::Card).then_some(what_if)
    }

    /// Whether the run is a slide, or has pause points that its author has set.
    fn has_story(&self) -> bool {
        self.context != Context::Alone || self.frame.script.iter().any(|action| action.pause_point)
    }

    /// Whether the outcome of a fault is reached, and no stop that the user has added is ahead.
    fn is_after_outcome(&self) -> bool {
        let mut pause_points = self.frame.script.iter().filter(|action| action.pause_point);
        self.what_if().is_some_and(|what_if| what_if.is_finished())
            && pause_points.all(|action| action.state != ActionStatus::Pending)
    }

    fn progress(&self) -> Progress {
        let (reached, count) = match (self.slide_progress, self.what_if()) {
            _ if self.context == Context::Card => (0, 0),
            (Some(progress), _) => progress,
            (None, Some(WhatIf { reached, count: Some(count), .. })) => (reached, count),
            // Earlier faults have stops too, so not even the current number is known.
            (None, Some(_)) => return Progress::Unknown,
            (None, None) => pause_points_reached(&self.frame),
        };
        if count == 0 { Progress::NoStops } else { Progress::At { reached, count } }
    }

    /// The action and the label of the main button. `None` in a run without stops.
    pub(crate) fn main_action(&self) -> Option<(Action, &'static str)> {
        let labelled = |action: Action| (action, action_info(action).label);
        let go_on = (
            PlaybackAction::Continue.into(),
            if self.is_playing { "Skip ahead" } else { "Continue" },
        );
        let at_end = if self.at_end == DialogAction::Lessons.into() {
            (self.at_end, "More lessons")
        } else if self.at_end == DialogAction::DeckEditor.into() {
            (self.at_end, "End the talk")
        } else if self.at_end == PlaybackAction::PlayPause.into() {
            (self.at_end, if self.is_playing { "Pause" } else { "Play on" })
        } else if self.at_end == RunAction::NextSlide.into() && self.context == Context::Card {
            (self.at_end, "Continue")
        } else {
            labelled(self.at_end)
        };
        if self.what_if().is_some() {
            return Some(if !self.is_after_outcome() {
                go_on
            } else if !self.has_story() {
                (PlaybackAction::PlayPause.into(), "Play on")
            } else if self.is_off_script {
                labelled(RunAction::BackToScript.into())
            } else {
                at_end
            });
        }
        let has_stop_left = match self.progress() {
            Progress::At { reached, count } => reached < count,
            Progress::NoStops | Progress::Unknown if self.context == Context::Alone => return None,
            Progress::NoStops | Progress::Unknown => return Some(at_end),
        };
        let has_task = open_task(&self.frame).is_some();
        let is_asking = question(&self.frame).is_some() && !self.is_playing;
        Some(if let Some(action) = self.question_action {
            labelled(action.into())
        } else if has_task && self.is_playing {
            (PlaybackAction::PlayPause.into(), "Pause")
        } else if has_task && is_asking && self.frame.what_if.is_none() {
            (PlaybackAction::Continue.into(), "Start")
        } else if has_stop_left || is_asking {
            go_on
        } else {
            at_end
        })
    }

    /// The main button. It stays one element while its action changes, so that it keeps the focus.
    fn main_button(
        &self,
        (action, label): (Action, &'static str),
        intent: &Callback<Intent>,
    ) -> Html {
        let sequel = self.sequel.filter(|_| self.is_after_outcome());
        let (label, title, onclick) = if let Some(link) = sequel {
            let open = intent.reform(move |_| Intent::Run(RunIntent::Open(Link::parse(link))));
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
        html! {
            <button type="button" id="do-continue" {class} {title} {onclick}>{ label }</button>
        }
    }

    /// Whether a task can be skipped, which a reader who has not solved it has no other way to do.
    fn can_skip_task(&self) -> bool {
        self.context == Context::Slide
            && self.what_if().is_none()
            && open_task(&self.frame).is_some()
            && self.at_end == RunAction::NextSlide.into()
    }
}

fn repair_button(label: String, title: String, command: String, intent: &Callback<Intent>) -> Html {
    let onclick = intent.reform(move |_| Intent::Fault(FaultIntent::Intervene(command.clone())));
    html! {
        <button type="button" id="do-repair" class="button" {title} {onclick}>{ label }</button>
    }
}
