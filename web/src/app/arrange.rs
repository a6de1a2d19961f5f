//! The choice between the cluster and the sequence diagram, and the reader's actions in the diagram.

use std::collections::BTreeSet;

use playback::Travel;
use run_format::Arrangement;
use sequence_diagram::{Heartbeats, Scale, SpanKind, Target};
use view_model::{PlanState, Selection, StepInput};
use yew::{Html, html};

use super::App;
use super::pane::Pane;
use crate::intent::{DiagramIntent, DiagramOption};
use crate::look::seconds;
use crate::ports::document;
use crate::sequence_view::{Choice, Sequence};

/// How many events the text equivalent lists, and how many requests the filter offers.
const EVENTS_MAX: usize = 40;
const REQUESTS_MAX: usize = 6;

/// An arrangement that the reader or a link has chosen.
#[derive(Clone, Copy)]
pub(super) struct Chosen {
    arrangement: Arrangement,
    /// It holds until the script has chosen another number of views. None holds for the whole run.
    views_done: Option<usize>,
}

const fn link_option(arrangement: Arrangement) -> &'static str {
    match arrangement {
        Arrangement::Cluster => "&show=cluster",
        Arrangement::Sequence => "&show=sequence",
        Arrangement::Both => "&show=both",
    }
}

/// The arrangement that this link asks for.
pub(super) fn of_link(link: &str) -> Option<Chosen> {
    let arrangement = Arrangement::ALL.into_iter().find(|it| link.contains(link_option(*it)))?;
    Some(Chosen::lasting(arrangement))
}

impl Chosen {
    /// A choice that the script does not override.
    pub(super) const fn lasting(arrangement: Arrangement) -> Self {
        Self { arrangement, views_done: None }
    }
}

impl App {
    /// The views that the script has chosen so far. One at the start counts before the first step.
    fn planned_views(&self) -> impl Iterator<Item = Arrangement> {
        let plan = self.pane.run.saved.script.iter().zip(&self.pane.shown.frame.plan);
        let done = plan.filter(|(action, plan)| {
            matches!(plan.state, PlanState::Done(_)) || action.trigger == run_format::Trigger::At(0)
        });
        done.filter_map(|(action, _)| action.view())
    }

    pub(super) fn arrangement(&self) -> Arrangement {
        let holds =
            |it: &Chosen| it.views_done.is_none_or(|done| done == self.planned_views().count());
        let chosen = self.arranged.filter(holds).map(|it| it.arrangement);
        chosen.or_else(|| self.planned_views().last()).unwrap_or(Arrangement::Cluster)
    }

    /// The option of a link, if the run does not choose this arrangement itself.
    pub(super) fn arrangement_option(&self) -> &'static str {
        let planned = self.planned_views().last().unwrap_or(Arrangement::Cluster);
        if self.arrangement() == planned { "" } else { link_option(self.arrangement()) }
    }

    pub(super) fn arrange(&mut self, arrangement: Arrangement) {
        self.arranged =
            Some(Chosen { arrangement, views_done: Some(self.planned_views().count()) });
        self.refresh_diagrams();
    }

    pub(super) fn next_arrangement(&mut self) {
        self.arrange(match self.arrangement() {
            Arrangement::Cluster => Arrangement::Sequence,
            Arrangement::Sequence => Arrangement::Both,
            Arrangement::Both => Arrangement::Cluster,
        });
    }

    pub(super) fn act_in_diagram(&mut self, intent: DiagramIntent) {
        let diagram = &mut self.pane.diagram;
        match intent {
            DiagramIntent::Click(at) => {
                diagram.pick_at(at);
                self.go_to_picked();
            }
            DiagramIntent::MenuAt(at, seen) => {
                diagram.pick_at(at);
                self.open_menu_of_picked(seen);
            }
            DiagramIntent::Menu => {
                let seen = document::middle_of(&self.pane.slot.id("sequence"));
                self.open_menu_of_picked(seen.unwrap_or_default());
            }
            DiagramIntent::Go => self.go_to_picked(),
            DiagramIntent::Neighbour(turn) => diagram.pick_neighbour(turn),
            DiagramIntent::Pan(by) => diagram.pan(by),
            DiagramIntent::Zoom(factor) => diagram.zoom(factor),
            DiagramIntent::Toggle(option) => {
                diagram.toggle(option);
                self.pane.refresh_choices();
            }
        }
    }

    /// Seeks to the selected event: for an arrow, to a moment at which its message is in flight.
    fn go_to_picked(&mut self) {
        let diagram = &self.pane.diagram.diagram;
        let travel = match self.pane.diagram.target() {
            None => return,
            Some(Target::Mark(at)) => Travel::AfterStep(diagram.marks[at].step),
            Some(Target::Arrow(at)) => match &diagram.arrows[at].end {
                None => return,
                Some(end) => {
                    let message = &diagram.arrows[at].message;
                    match message.sent_in.filter(|_| end.at_us < message.sent_us + 2) {
                        Some(step) => Travel::AfterStep(step),
                        None => Travel::To(message.sent_us.midpoint(end.at_us)),
                    }
                }
            },
        };
        self.pause();
        self.pane.diagram.reset_pan();
        self.go(travel);
    }

    /// Opens the menu of the selected message. A fault in the past opens a branch.
    fn open_menu_of_picked(&mut self, seen: (f64, f64)) {
        let diagram = &self.pane.diagram;
        let Some(Target::Arrow(at)) = diagram.target() else { return };
        let message = Selection::Packet(diagram.diagram.arrows[at].message.id.clone());
        self.go_to_picked();
        self.open_menu(Some(message), seen);
    }

    /// The diagram of a run, with its controls and its text equivalent.
    pub(super) fn sequence(&self, pane: &Pane) -> Html {
        let diagram = &pane.diagram;
        let shown = diagram.diagram.arrows.iter().enumerate().rev();
        let arrows = shown
            .filter(|(_, it)| diagram.view.filter.shows(it))
            .map(|(at, it)| (it.message.sent_us, Target::Arrow(at)));
        let marks = diagram
            .diagram
            .marks
            .iter()
            .enumerate()
            .rev()
            .map(|(at, it)| (it.at_us, Target::Mark(at)));
        // Nobody reads a list that changes in every frame.
        let count = if self.player.playing { 0 } else { EVENTS_MAX };
        let mut events: Vec<_> = marks.take(count).chain(arrows.take(count)).collect();
        events.reverse();
        events.sort_by_key(|(at_us, _)| *at_us);
        let events = events[events.len().saturating_sub(count)..].iter();
        let events: Vec<_> = events
            .map(|(at_us, it)| format!("{}: {}", seconds(*at_us), diagram.text(*it)))
            .collect();
        let picked = diagram.target().map(|it| (diagram.text(it), matches!(it, Target::Arrow(_))));
        html! {
            <Sequence slot={pane.slot} room={diagram.room.node.clone()} canvas={diagram.canvas.clone()}
                {events} {picked} choices={pane.choices.clone()} intent={pane.intent.clone()} />
        }
    }
}

impl Pane {
    /// Updates the options of its diagram's filter.
    pub(super) fn refresh_choices(&mut self) {
        let (diagram, view) = (&self.diagram.diagram, &self.diagram.view);
        let choice = |group, label: String, option, is_on| Choice { group, label, option, is_on };
        let general = [
            (
                "Heartbeats and retries",
                DiagramOption::Heartbeats,
                view.filter.heartbeats == Heartbeats::Shown,
            ),
            ("True time scale", DiagramOption::TrueScale, view.scale == Scale::True),
        ];
        let general =
            general.map(|(label, option, is_on)| choice("Show", label.to_owned(), option, is_on));
        let nodes = diagram.lanes.iter().map(|it| {
            choice(
                "Nodes",
                it.name.clone(),
                DiagramOption::Node(it.node),
                view.filter.has_lane(Some(it.node)),
            )
        });
        let kinds: BTreeSet<_> = diagram.arrows.iter().map(|it| it.message.kind).collect();
        let kinds = kinds.into_iter().filter(|it| !it.is_empty()).map(|it| {
            choice(
                "Messages",
                it.to_owned(),
                DiagramOption::Kind(it),
                !view.filter.hidden_kinds.contains(it),
            )
        });
        let requests =
            diagram.spans.iter().rev().filter(|it| matches!(it.kind, SpanKind::Request(_)));
        let requests = requests.take(REQUESTS_MAX).map(|it| {
            let input =
                diagram.steps.iter().find(|step| step.step == it.step).map(|step| &step.input);
            let what = if let Some(StepInput::Command(words)) = input {
                words
            } else {
                it.node.map_or("", |node| diagram.name(node))
            };
            let label = format!("{what} at {}", seconds(it.from_us));
            choice(
                "Only one request",
                label,
                DiagramOption::Request(it.step),
                self.diagram.request == Some(it.step),
            )
        });
        self.choices = general.into_iter().chain(nodes).chain(kinds).chain(requests).collect();
    }
}
