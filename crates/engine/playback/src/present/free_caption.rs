//! What the caption of a free run says at the speed Auto, and for how long.
//!
//! The run never waits for a reader. Of the headlines that arrive while one is read, the most
//! important is shown next, and those before it are only listed.
//!
//! Invariant: only an action of the user or a violation replaces a text before [`HOLD_MS`] are over.

use sim::Sentence;
use view_model::RunStatus;

use crate::simulation::Simulation;
use crate::timeline::headlines::Headline;

/// For how long a text stays at least.
const HOLD_MS: f64 = 1_500.0;
/// For how long the last headline stays before the status follows.
const LAST_HEADLINE_MS: f64 = 2_000.0;
/// The status is too costly to compute in every frame.
const STATUS_INTERVAL_MS: f64 = 250.0;
/// How many of the newest headlines compete for the next turn.
const CANDIDATES_MAX: usize = 32;

/// The two lines of a free run that is at rest.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Rest {
    /// Where things stand.
    pub status: RunStatus,
    /// What has come of the user's last action.
    pub result: Option<Sentence>,
}

/// What the caption of a free run says.
pub enum FreeCaption {
    /// A headline, in the words that it had when its turn came.
    Headline(Box<Headline>),
    /// Nothing decisive moves.
    Rest(Rest),
}

/// Keeps each caption until it can have been read.
pub(super) struct Hold {
    pub(super) caption: FreeCaption,
    /// How often it has changed.
    pub(super) changes: u64,
    shown_ms: f64,
    /// What `shown_ms` will be when the status is next compared with the run.
    check_ms: f64,
    /// The headlines up to this number have had their turn, or have missed it.
    number: usize,
}

impl Rest {
    /// The lines at the playhead.
    pub fn of(simulation: &Simulation) -> Self {
        Self { status: simulation.status(), result: simulation.last_result() }
    }
}

impl Hold {
    /// Begins with what the playhead shows.
    pub(super) fn new(simulation: &Simulation) -> Self {
        let recent = recent_headlines(simulation);
        let caption = match recent.last() {
            Some(&newest) if !simulation.is_quiet() => {
                FreeCaption::Headline(Box::new(newest.clone()))
            }
            Some(_) | None => FreeCaption::Rest(Rest::of(simulation)),
        };
        Self { caption, changes: 0, shown_ms: 0.0, check_ms: 0.0, number: highest_number(&recent) }
    }

    /// Follows a frame that has played for `passed_ms`. The next decision is `next_ms` away.
    pub(super) fn follow(&mut self, simulation: &Simulation, passed_ms: f64, next_ms: f64) {
        let is_read = self.pass(passed_ms);
        let mut waiting = recent_headlines(simulation);
        // A new wording keeps its number, so like events are told once.
        waiting.retain(|headline| self.number < headline.number && !headline.is_retry());

        let urgent = waiting.iter().rfind(|headline| headline.is_urgent());
        if urgent.is_none() && !is_read {
            return;
        }
        if let Some(&next) = urgent.or(waiting.iter().max_by_key(|headline| headline.priority())) {
            // What has followed it can still have a turn: it is often what the user waits for.
            waiting.retain(|headline| headline.step <= next.step);
            self.number = highest_number(&waiting);
            return self.show(FreeCaption::Headline(Box::new(next.clone())));
        }

        let is_status_due = match self.caption {
            FreeCaption::Headline(_) if self.shown_ms < LAST_HEADLINE_MS => false,
            // The status would delay the next headline. But in a stalled cluster, that decides nothing.
            FreeCaption::Headline(_) => {
                HOLD_MS <= next_ms || simulation.inspector().diagnosis().is_some()
            }
            FreeCaption::Rest(_) => self.check_ms <= self.shown_ms,
        };
        if is_status_due {
            self.check_ms = self.shown_ms + STATUS_INTERVAL_MS;
            let rest = Rest::of(simulation);
            if !matches!(&self.caption, FreeCaption::Rest(shown) if *shown == rest) {
                self.show(FreeCaption::Rest(rest));
            }
        }
    }

    /// Counts real time, and returns whether the caption can have been read.
    pub(super) fn pass(&mut self, passed_ms: f64) -> bool {
        self.shown_ms += passed_ms;
        HOLD_MS <= self.shown_ms
    }

    fn show(&mut self, caption: FreeCaption) {
        self.caption = caption;
        self.changes += 1;
        self.shown_ms = 0.0;
        self.check_ms = 0.0;
    }
}

fn recent_headlines(simulation: &Simulation) -> Vec<&Headline> {
    simulation.headlines(simulation.timeline().playhead().steps(), CANDIDATES_MAX)
}

fn highest_number(headlines: &[&Headline]) -> usize {
    headlines.iter().map(|headline| headline.number).max().unwrap_or(0)
}
