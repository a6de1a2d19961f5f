//! Which parts of the page are on screen: the lecture view, Details, the cluster or the sequence
//! diagram, and the explanation.

mod link;
mod selection;

use catalog::user_node::Workload;
use playback::Seek;
use run_format::Arrangement;
use sequence_diagram::Level as DiagramLevel;

use super::drawer::tab_id;
use super::rules::RulesPanel;
use super::why::ExplanationPanel;
use crate::pane::Pane;
use crate::pane::run::Run;
use crate::session::Session;
use crate::ui::effect::{Derived, Effect, Effects};
use crate::ui::intent::{Tab, WhyIntent};

/// The Details drawer, which is a bottom sheet on a phone.
#[derive(Clone, Copy)]
pub(crate) struct DrawerState {
    pub(crate) is_open: bool,
    pub(crate) tab: Tab,
}

/// An arrangement that overrides the script's.
#[derive(Clone, Copy)]
struct Override {
    arrangement: Arrangement,
    /// The override applies while the script has chosen this many arrangements, or always.
    scripted_count: Option<usize>,
}

/// The visible parts of the page.
pub(crate) struct ViewState {
    /// Whether the run has neither stops nor a playground to lead through it.
    pub(crate) needs_timeline: bool,
    /// Whether the lecture view is on: large type, and neither a header nor Details.
    pub(crate) is_lecture: bool,
    /// Whether a presentation remote started the lecture view. Its start button sends F5 and Escape
    /// alternately, so Escape must then not leave the lecture view.
    pub(crate) is_remote_controlled: bool,
    pub(crate) drawer: DrawerState,
    pub(crate) explanation: ExplanationPanel,
    pub(crate) rules: RulesPanel,
    /// Whether the page currently has the layout for phones.
    pub(crate) is_narrow: fn() -> bool,
    arrangement: Option<Override>,
}

impl ViewState {
    pub(crate) fn new(is_narrow: fn() -> bool) -> Self {
        Self {
            needs_timeline: false,
            is_lecture: false,
            is_remote_controlled: false,
            drawer: DrawerState { is_open: false, tab: Tab::Events },
            explanation: ExplanationPanel::default(),
            rules: RulesPanel::default(),
            is_narrow,
            arrangement: None,
        }
    }

    /// Adapts to a run that is being opened.
    pub(crate) fn adapt_to(&mut self, run: &Run) {
        if run.saved.script.iter().any(|action| action.view().is_some()) {
            self.arrangement = None;
        }
    }

    /// Whether the page has what Details adds besides the drawer: the timeline, the badges, and the
    /// finer marks of the picture.
    pub(crate) const fn is_detailed(&self) -> bool {
        !self.is_lecture && (self.drawer.is_open || self.needs_timeline)
    }

    pub(crate) const fn shows_drawer(&self) -> bool {
        self.drawer.is_open && !self.is_lecture
    }

    pub(crate) fn shows(&self, tab: Tab) -> bool {
        self.shows_drawer() && self.drawer.tab == tab
    }

    /// Opens the drawer on a tab, and leaves the lecture view.
    pub(crate) fn open_tab(&mut self, tab: Tab, fx: &mut Effects) {
        self.drawer = DrawerState { is_open: true, tab };
        self.is_lecture = false;
        fx.invalidate(Derived::Panels);
        fx.push(Effect::ScrollDrawerToTop);
    }

    pub(crate) fn focus_tab(&mut self, tab: Tab, fx: &mut Effects) {
        self.open_tab(tab, fx);
        fx.push(Effect::FocusAfterRender(tab_id(tab)));
    }

    pub(crate) fn toggle_drawer(&mut self, fx: &mut Effects) {
        if self.shows_drawer() {
            self.drawer.is_open = false;
            fx.invalidate(Derived::Panels);
            fx.push(Effect::BlurDrawer);
        } else {
            self.open_tab(self.drawer.tab, fx);
        }
    }

    pub(crate) fn toggle_lecture(&mut self, pane: &mut Pane, fx: &mut Effects) {
        self.is_lecture = !self.is_lecture;
        self.is_remote_controlled = false;
        fx.invalidate(Derived::Panels);
        if self.is_lecture {
            // A talk begins without the faults of a node on screen.
            self.select(None, pane, fx);
        }
    }

    /// Enters the lecture view for the start button of a presentation remote.
    pub(crate) fn start_remote_control(&mut self, pane: &mut Pane, fx: &mut Effects) {
        if !self.is_lecture {
            self.toggle_lecture(pane, fx);
        }
        self.is_remote_controlled = true;
    }

    /// Replaces the explanation by a replay without the finding with this index.
    pub(crate) fn replay_without(&mut self, index: usize, session: &mut Session, fx: &mut Effects) {
        // A phone shows only the active run.
        if self.explanation.open_replay(index, session, fx) && (self.is_narrow)() {
            let at_us = session.at_us();
            session.activate_other(fx);
            session.seek(Seek::To(at_us), fx);
        }
    }

    /// The user's arrangement, or else the script's.
    pub(crate) fn arrangement(&self, pane: &Pane) -> Arrangement {
        let applies = |it: &Override| {
            it.scripted_count.is_none_or(|count| count == pane.scripted_arrangements().count())
        };
        self.arrangement.filter(applies).map_or_else(|| scripted(pane), |it| it.arrangement)
    }

    /// The arrangement that the key for the next one chooses.
    pub(crate) fn next_arrangement(&self, pane: &Pane) -> Arrangement {
        match self.arrangement(pane) {
            Arrangement::Cluster => Arrangement::Sequence,
            Arrangement::Sequence => Arrangement::Both,
            Arrangement::Both => Arrangement::Cluster,
        }
    }

    /// The user's arrangement, wherever the playhead is.
    pub(crate) fn chosen_arrangement(&self) -> Option<Arrangement> {
        self.arrangement.map(|chosen| chosen.arrangement)
    }

    /// The arrangement, if it differs from the script's.
    pub(crate) fn custom_arrangement(&self, pane: &Pane) -> Option<Arrangement> {
        Some(self.arrangement(pane)).filter(|it| *it != scripted(pane))
    }

    /// Overrides the arrangement until the script next chooses one.
    pub(crate) fn choose_arrangement(&mut self, arrangement: Arrangement, pane: &Pane) {
        let scripted_count = Some(pane.scripted_arrangements().count());
        self.arrangement = Some(Override { arrangement, scripted_count });
        // Three views would leave none of them legible.
        if arrangement == Arrangement::Both {
            self.rules.is_open = false;
        }
    }

    pub(crate) fn toggle_rules(&mut self, pane: &Pane, fx: &mut Effects) {
        // "Why?" covers the rules, so the user then asks to see them.
        self.rules.is_open = !self.rules.is_open || self.explanation.content.is_some();
        self.explanation.content = None;
        if self.rules.is_open && self.arrangement(pane) == Arrangement::Both {
            self.choose_arrangement(Arrangement::Cluster, pane);
        }
        fx.invalidate(Derived::Panels);
    }

    /// Overrides the arrangement for the whole run, or with `None` follows the script.
    pub(crate) fn pin_arrangement(&mut self, arrangement: Option<Arrangement>) {
        self.arrangement =
            arrangement.map(|arrangement| Override { arrangement, scripted_count: None });
    }

    pub(crate) fn diagram_level(&self) -> DiagramLevel {
        if self.is_detailed() { DiagramLevel::Detailed } else { DiagramLevel::Figure }
    }

    /// Gives a playground the arrangement that it opens with.
    pub(crate) fn arrange_playground(&mut self, pane: &Pane) {
        let wants_figure =
            pane.run.simulation.playground().is_some_and(|own| own.opens_with_figure);
        let has_room = !(self.is_narrow)() && !self.rules.is_open;
        self.pin_arrangement((wants_figure && has_room).then_some(Arrangement::Both));
    }

    /// Adds the sequence diagram to the cluster, unless the logs need its room, or a phone has none.
    pub(crate) fn arrange_beside_code(&mut self, pane: &Pane) {
        let has_logs = Workload::from_name(pane.data.workload()) == Some(Workload::LinKv);
        let has_room = !has_logs && !(self.is_narrow)();
        self.pin_arrangement(has_room.then_some(Arrangement::Both));
    }

    pub(crate) fn handle_why(
        &mut self,
        intent: WhyIntent,
        session: &mut Session,
        fx: &mut Effects,
    ) {
        match intent {
            WhyIntent::Explain(step) => self.explanation.explain(step, session, fx),
            WhyIntent::ExplainInterval(topic, interval) => {
                self.explanation.explain_interval(topic, interval, session, fx);
            }
            WhyIntent::ExplainSubject(index) => self.explanation.choose(index, session, fx),
            WhyIntent::ReplayWithout(index) => self.replay_without(index, session, fx),
        }
    }

    /// Whether something lies over the run that Escape would close.
    pub(crate) fn has_overlay(&self, pane: &Pane) -> bool {
        pane.has_selection() || self.explanation.content.is_some() || self.shows_drawer()
    }
}

fn scripted(pane: &Pane) -> Arrangement {
    pane.scripted_arrangements().last().unwrap_or(Arrangement::Cluster)
}
