//! A comparison: two runs on one clock.

use catalog::{Counterpart, counterpart, to_anybody};
use playback::{Change, OpensAt, Simulation, Stop, Travel, first_difference};
use run_format::{SavedRun, pair};

use super::pane::Pane;
use super::player::TRAVEL_MS;
use super::run::{self, Origin, Run};
use super::trees::Trees;
use super::{App, Notice};
use crate::intent::{PairIntent, Rival};
use crate::ports::document;
use crate::ports::frames::now_ms;
use crate::stage::Slot;

/// So many steps are searched at most for the first difference.
const STEPS_COMPARED: u64 = 20_000;
/// How many steps the engine does between two looks at the time budget.
const STEPS_A_SLICE: u32 = 200;

impl App {
    /// The shown runs, the active one first.
    pub(super) fn panes(&mut self) -> impl Iterator<Item = &mut Pane> {
        std::iter::once(&mut self.pane).chain(&mut self.beside)
    }

    /// The run on this stage.
    pub(super) fn pane_at(&mut self, slot: Slot) -> Option<&mut Pane> {
        self.panes().find(|pane| pane.slot == slot)
    }

    /// Lets panels, keys and timeline act on the run on this stage. Returns whether they did not
    /// before.
    pub(super) fn turn_to(&mut self, slot: Slot) -> bool {
        let Some(beside) = self.beside.as_mut().filter(|beside| beside.slot == slot) else {
            return false;
        };
        std::mem::swap(&mut self.pane, beside);
        self.player.swap();
        self.refused = None;
        self.name_page();
        self.refresh_panels();
        true
    }

    /// Lets them act on the other run, if there is one.
    pub(super) fn turn_over(&mut self) {
        if let Some(slot) = self.beside.as_ref().map(|beside| beside.slot) {
            self.turn_to(slot);
        }
    }

    pub(super) fn act_on_pair(&mut self, intent: &PairIntent) {
        match intent {
            PairIntent::Compare(rival) => self.compare(rival),
            PairIntent::Seeds => self.start_seeds(),
            PairIntent::ToBoth(to_both) => self.to_both = *to_both,
            PairIntent::TurnTo(slot) => {
                self.turn_to(*slot);
            }
        }
    }

    /// Puts another run beside this one.
    fn compare(&mut self, rival: &Rival) {
        let saved = self.pane.run.lab.saved(OpensAt::Start);
        let saved = SavedRun { digests: Vec::new(), moment: None, ..saved };
        let other = match rival {
            Rival::System(name) => run::find_system(name)
                .and_then(|system| counterpart(&saved, system).map_err(|error| error.to_string())),
            Rival::Settings(values) => with_settings(saved, values),
        };
        let stands = other.and_then(|Counterpart { run, left_out }| {
            self.stand_beside(run)?;
            Ok(left_out)
        });
        match stands {
            Ok(left_out) => {
                document::close_dialog();
                self.notice = self.unknown_words(&left_out);
            }
            Err(why) => self.notice = Some(Notice::Text(why.into())),
        }
    }

    /// Says which faults and commands the other system cannot carry out.
    fn unknown_words(&self, left_out: &[String]) -> Option<Notice> {
        let system = self.beside.as_ref()?.run.system.title;
        let all = left_out.join(", ");
        let words =
            format!("{system} does not support: {all}. All other actions apply to both runs");
        (!left_out.is_empty()).then(|| Notice::Text(words.into()))
    }

    /// Opens a run beside the active one, at the same time.
    pub(super) fn stand_beside(&mut self, saved: SavedRun) -> Result<(), String> {
        let system = run::find_system(&saved.lab)?;
        let seeks_moment = saved.moment.is_some();
        let run = Run::open(system, saved, Origin::Page)?;
        let slot = match self.pane.slot {
            Slot::First => Slot::Second,
            Slot::Second => Slot::First,
        };
        let (width, height) = self.pane.stage.size;
        let trees = Trees::new(self.pane.trees.view);
        let pane = Pane::new(slot, run, trees, (width / 2.0, height), &self.link);
        self.beside = Some(Pane { seeks_moment, ..pane });
        if seeks_moment && self.player.pending_seek.is_none() {
            self.catch_up();
        }
        self.player.restart(self.pane.run.lab.position().at_us);
        self.difference = None;
        self.redraw();
        self.refresh_panels();
        self.run_changed();
        Ok(())
    }

    /// Opens the second run of a link or a file, if there is one.
    pub(super) fn open_second(&mut self, text: &str) {
        let Some(second) = pair::second(text) else { return };
        let opened = second.and_then(|saved| self.stand_beside(saved));
        if let Err(why) = opened {
            let words = format!("The second run could not be opened. {why}");
            self.notice = Some(Notice::Text(words.into()));
        }
    }

    /// The shown runs in their saved form, in the order of their stages.
    pub(super) fn saved(&mut self, opens_at: OpensAt) -> (SavedRun, Option<SavedRun>) {
        let is_first = self.pane.slot == Slot::First;
        let seek = self.player.pending_seek.as_ref();
        let is_opening = seek.is_some_and(|seek| seek.travel == Travel::Moment);
        let save = |pane: &mut Pane| {
            let mut saved = pane.run.lab.saved(opens_at);
            // Until a run has reached the moment of its link, that moment stays.
            if opens_at == OpensAt::Moment && (is_opening || pane.seeks_moment) {
                saved.moment = pane.run.saved.moment;
            }
            saved
        };
        let active = save(&mut self.pane);
        match self.beside.as_mut().map(save) {
            Some(other) if is_first => (active, Some(other)),
            Some(other) => (other, Some(active)),
            None => (active, None),
        }
    }

    /// Restarts the shown runs with this change, and without the user's interventions.
    pub(super) fn restart(&mut self, change: fn(&mut SavedRun)) {
        let fresh = |pane: &Pane| {
            let mut saved = pane.run.fresh();
            change(&mut saved);
            saved
        };
        let other = self.beside.as_ref().map(fresh);
        self.replace(fresh(&self.pane));
        if let Some(Err(why)) = other.map(|other| self.stand_beside(other)) {
            self.notice = Some(Notice::Text(why.into()));
        }
    }

    /// Finds where two runs of one system part, unless that is known.
    pub(super) fn find_difference(&mut self) {
        let Some(beside) = &mut self.beside else { return };
        if beside.run.system.name != self.pane.run.system.name || self.difference.is_some() {
            return;
        }
        let played = |pane: &Pane| pane.run.lab.position().tip_step;
        let steps = played(&self.pane).min(played(beside)).min(STEPS_COMPARED);
        let mut panes = [&mut self.pane, beside];
        panes.sort_by_key(|pane| pane.slot == Slot::Second);
        let mut copies = panes.map(|pane| {
            let saved = pane.run.lab.saved(OpensAt::Start);
            Simulation::open(pane.run.system.system, &saved).expect("an open run opens again")
        });
        let [one, other] = &mut copies;
        self.difference = first_difference([one, other], steps);
    }

    /// Shows the active run alone.
    pub(super) fn end_comparison(&mut self) {
        if self.beside.take().is_none() {
            return;
        }
        self.contrast = None;
        self.pane.move_to(Slot::First, &self.link);
        self.player.restart(self.pane.run.lab.position().at_us);
        self.redraw();
        self.run_changed();
    }

    /// Is the other run at another time than the active one?
    pub(super) fn lags(&self) -> bool {
        let at_us = |pane: &Pane| pane.run.lab.position().at_us;
        self.beside.as_ref().is_some_and(|it| it.seeks_moment || at_us(it) != at_us(&self.pane))
    }

    /// Does the page need animation frames for its runs?
    pub(super) fn is_busy(&self) -> bool {
        self.player.is_busy() || self.lags()
    }

    /// Brings the other run to the time of the active one, as far as a frame allows. Returns whether
    /// the page must be redrawn.
    pub(super) fn catch_up(&mut self) -> bool {
        let at_us = self.pane.run.lab.position().at_us;
        let Some(beside) = &mut self.beside else { return false };
        let began_ms = now_ms();
        while beside.seeks_moment || beside.run.lab.position().at_us != at_us {
            // A time alone does not say how many steps of that instant have happened.
            let travel = if beside.seeks_moment { Travel::Moment } else { Travel::To(at_us) };
            let progress = beside.run.lab.travel(travel, STEPS_A_SLICE);
            beside.seeks_moment &= progress.stop == Stop::Budget;
            if progress.stop == Stop::Budget && TRAVEL_MS <= now_ms() - began_ms {
                return false;
            }
        }
        if !self.player.playing {
            self.find_difference();
            self.redraw();
            self.refresh_panels();
        }
        true
    }

    /// Does to the other run what was done to the active one, unless the user wants one side only.
    /// `twin` is what the same button would do there.
    pub(super) fn mirror(&mut self, words: &str, twin: Option<&str>) {
        // A message has no counterpart: the other run has others under the same names.
        // The frame is still the one from before the intervention.
        // A backlog lists only a few of its messages, so any name on the same link counts.
        let link = |name: &str| name.split_once('#').map(|(link, _)| link.to_ascii_lowercase());
        let packets = &self.pane.shown.frame.scene.packets;
        let is_message = |word| packets.iter().any(|packet| link(&packet.id) == link(word));
        let is_of_message = words.split_whitespace().any(is_message);
        while self.to_both && self.lags() {
            self.catch_up();
        }
        let Some(beside) = self.beside.as_mut().filter(|_| self.to_both && !is_of_message) else {
            return;
        };
        let lab = &mut beside.run.lab;
        let done = lab.intervene(twin.unwrap_or(words));
        let done = done.or_else(|why| lab.intervene(&to_anybody(words).ok_or(why)?));
        if let Err(why) = done {
            let why = format!("Not applied to {}: {why}", beside.run.system.title);
            self.notice = Some(Notice::Text(why.into()));
        }
    }

    /// What this button does to the other run if nothing is selected there: it acts on the leader.
    pub(super) fn twin_of(&self, verb: &str) -> Option<String> {
        let beside = self.beside.as_ref().filter(|_| self.pane.selection.is_none())?;
        let offers = beside.run.lab.offers(None);
        offers.into_iter().find(|offer| offer.verb == verb).map(|offer| offer.words)
    }

    /// Repeats a change of the interventions in the other run, if it concerns that too.
    pub(super) fn mirror_change(&mut self, change: Change, undone_us: Option<u64>) {
        let Some(beside) = self.beside.as_mut().filter(|_| self.to_both) else { return };
        let is_meant = match change {
            Change::Undo => undone_us == last_intervention_us(beside),
            Change::Redo => beside.shown.frame.can_redo,
            Change::HealAll => true,
            Change::Branch(_) => false,
        };
        if is_meant {
            // Nothing may be wrong there.
            let _changed = beside.run.lab.change(change);
        }
    }
}

/// When a person last did something to this run.
pub(super) fn last_intervention_us(pane: &mut Pane) -> Option<u64> {
    pane.run.lab.saved(OpensAt::Start).interventions.last().map(|last| last.at_us)
}

/// The same run with other settings.
fn with_settings(mut saved: SavedRun, values: &[(String, String)]) -> Result<Counterpart, String> {
    for (key, value) in values {
        run::set(&mut saved, key, value)?;
    }
    Ok(Counterpart { run: saved, left_out: Vec::new() })
}
