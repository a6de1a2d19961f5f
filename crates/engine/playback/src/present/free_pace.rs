//! The automatic speed of a free run. It follows what moves, and never waits for a reader.
//!
//! A *decision* is the first key note of its kind since the user's last action, or the reply to one
//! of their requests. The message that leads to a decision is shown slowly. The time between two
//! decisions passes at one speed, so that timers and leases run down evenly.
//!
//! Invariant: the pace decides when a step is shown, never which step it is.

use protocol::NodeSet;
use system_api::Playground;
use view_model::Health;

use super::free_caption::{FreeCaption, Hold};
use super::pace::{to_float, to_integer};
use crate::input::control::StopReason;
use crate::observe::replay::{Observation, Replay};
use crate::observe::request::RequestFollower;
use crate::simulation::Simulation;
use crate::timeline::headlines::notes::{Identity, NoteEvent};
use crate::views::mechanism::QUORUM_HOPS;

/// How long a deciding message is shown in flight. One network latency is a *hop*.
const HOP_MS: f64 = 650.0;
/// How long the way from one decision to the next takes at most, apart from a wait.
const GAP_MS: f64 = 550.0;
/// A wait for a timeout is shown this many times slower than real time.
const WAIT_SLOWDOWN: f64 = 4.0;
/// How many steps the search for the next decision stays ahead of the playhead.
const STEPS_AHEAD: u64 = 8_000;

/// Plays a free run. Times that end in `_us` are simulated, those that end in `_ms` are real.
pub struct FreePace {
    at_us: f64,
    hop_us: f64,
    /// The speed while no decision lies ahead, in simulated microseconds per real millisecond.
    idle_speed: f64,
    /// Up to here, the messages of an action or a timeout are in flight.
    slow_until_us: f64,
    /// See [`Playground::waits_ms`], and what is left of that.
    waits_ms: f64,
    waits_left_ms: f64,
    next: Option<Decision>,
    /// The speed until the message that leads to that decision is sent.
    gap_speed: f64,
    search: Search,
    hold: Hold,
}

#[derive(Clone, Copy)]
struct Decision {
    at_us: f64,
    follows_message: bool,
}

/// A copy of the run that plays ahead, from one decision to the next.
struct Search {
    replay: Replay,
    requests: RequestFollower,
    seen: Vec<Identity>,
}

impl FreePace {
    /// Starts at the playhead.
    pub fn new(simulation: &Simulation, playground: &Playground) -> Self {
        let timeline = simulation.timeline();
        let playhead = timeline.playhead();
        let at_us = to_float(playhead.at.0);
        // Without a minimum, time would seem to stand still on a fast network.
        let hop_us = to_float(simulation.faults().network().delay.draw(u64::MAX / 2)).max(500.0);
        let requests = timeline.history().requests.after(playhead.steps()).cloned();
        Self {
            at_us,
            hop_us,
            idle_speed: (1_000.0 / f64::from(playground.slowdown)).max(hop_us / HOP_MS),
            slow_until_us: at_us + hop_us,
            waits_ms: playground.waits_ms.into(),
            waits_left_ms: playground.waits_ms.into(),
            next: None,
            gap_speed: 0.0,
            hold: Hold::new(simulation),
            search: Search {
                replay: timeline.replay_ahead(),
                requests: requests.unwrap_or_default(),
                seen: Vec::new(),
            },
        }
    }

    /// Whether no decision lies ahead.
    pub const fn has_settled(&self) -> bool {
        self.next.is_none()
    }

    /// What the caption says now.
    pub const fn caption(&self) -> &FreeCaption {
        &self.hold.caption
    }

    /// How often that has changed.
    pub const fn caption_changes(&self) -> u64 {
        self.hold.changes
    }

    /// Counts `passed_ms` in which the run has stood still. Returns whether the caption has had its
    /// time.
    pub fn stand_still(&mut self, passed_ms: f64) -> bool {
        self.hold.pass(passed_ms)
    }

    /// Plays for `passed_ms`, but not beyond `limit_us`, or until `has_time` returns false. Returns
    /// why the run stopped, if that matters.
    pub fn advance(
        &mut self,
        simulation: &mut Simulation,
        passed_ms: f64,
        limit_us: u64,
        has_time: &mut dyn FnMut() -> bool,
    ) -> Option<StopReason> {
        let stop = self.play(simulation, passed_ms, limit_us, has_time);
        let next_ms = match self.next {
            Some(next) => (self.approach_us(next) - self.at_us) / self.gap_speed,
            None => f64::INFINITY,
        };
        self.hold.follow(simulation, passed_ms, next_ms);
        stop
    }

    fn play(
        &mut self,
        simulation: &mut Simulation,
        passed_ms: f64,
        limit_us: u64,
        has_time: &mut dyn FnMut() -> bool,
    ) -> Option<StopReason> {
        let mut left_ms = passed_ms;
        loop {
            self.look_ahead(simulation, has_time);
            let (speed, end_us) = self.stretch();
            let frame_end_us = (self.at_us + speed * left_ms).min(to_float(limit_us));
            let target_us = frame_end_us.min(end_us).max(self.at_us);
            let played = simulation.advance(to_integer(target_us), simulation.steps_per_slice());
            let has_arrived = matches!(played.stop, StopReason::Reached | StopReason::Idle);
            let reached_us =
                if has_arrived { target_us } else { to_float(played.at_us).max(self.at_us) };
            left_ms -= (reached_us - self.at_us) / speed;
            self.at_us = reached_us;
            if has_arrived {
                self.pass_decision(simulation);
            } else if played.stop != StopReason::StepLimit {
                return Some(played.stop);
            }
            if has_arrived && frame_end_us <= end_us || !has_time() {
                return None;
            }
        }
    }

    /// The speed at the playhead, and the time up to which it holds.
    fn stretch(&self) -> (f64, f64) {
        let slow = self.hop_us / HOP_MS;
        match self.next {
            Some(next) if self.at_us >= self.approach_us(next) => (slow, next.at_us),
            Some(next) if self.at_us < self.slow_until_us => {
                (slow, self.slow_until_us.min(next.at_us))
            }
            Some(next) => (self.gap_speed, self.approach_us(next)),
            None if self.at_us < self.slow_until_us => (slow, self.slow_until_us),
            None => (self.idle_speed, f64::INFINITY),
        }
    }

    /// When the picture begins to lead up to a decision.
    fn approach_us(&self, decision: Decision) -> f64 {
        if decision.follows_message { decision.at_us - self.hop_us } else { decision.at_us }
    }

    fn pass_decision(&mut self, simulation: &Simulation) {
        let Some(passed) = self.next.take_if(|next| next.at_us <= self.at_us) else { return };
        let timeline = simulation.timeline();
        let finding = timeline.history().evidence.recent(timeline.playhead().steps()).next();
        if finding.is_some_and(|finding| to_float(finding.moment.at.0) >= passed.at_us) {
            // The picture marks what was counted or compared, which takes a moment to see.
            self.slow_until_us = self.at_us + f64::from(QUORUM_HOPS) * self.hop_us;
        } else if !passed.follows_message {
            self.slow_until_us = self.at_us + self.hop_us;
        }
        let newest = simulation.headlines(simulation.timeline().playhead().steps(), 1);
        match newest.first().and_then(|headline| headline.health()) {
            // The user may want to act on a new holder of a lock, and to look at two of them.
            Some(Health::Normal) => self.waits_left_ms = self.waits_ms,
            Some(Health::Unsafe) => self.waits_left_ms = self.waits_ms / 2.0,
            _ => {}
        }
    }

    /// Searches for the next decision: at least one slice, and more while the frame has time.
    fn look_ahead(&mut self, simulation: &Simulation, has_time: &mut dyn FnMut() -> bool) {
        let horizon = simulation.timeline().playhead().steps() + STEPS_AHEAD;
        while self.next.is_none() && self.search.replay.world().steps() < horizon {
            match self.search.resume(simulation) {
                Ok(decision) => self.head_for(decision, simulation),
                Err(StopReason::StepLimit) if has_time() => {}
                Err(_) => return,
            }
        }
    }

    fn head_for(&mut self, decision: Decision, simulation: &Simulation) {
        let world = simulation.timeline().playhead().world();
        let slowdown = match simulation.last_open_request() {
            None => WAIT_SLOWDOWN,
            // The user has to heal the network before the client gives up.
            Some(request) if request.is_cut_off(world) => 2.0 * WAIT_SLOWDOWN,
            // Whoever waits for a reply does not want to watch the retries.
            Some(_) => 1.0,
        };
        let gap_us = (self.approach_us(decision) - self.at_us.max(self.slow_until_us)).max(0.0);
        let wait_ms = (slowdown * gap_us / 1_000.0).min(self.waits_left_ms);
        self.waits_left_ms -= wait_ms;
        self.gap_speed = (gap_us / (GAP_MS + wait_ms)).max(self.hop_us / HOP_MS);
        self.next = Some(decision);
    }
}

impl Search {
    /// Plays one slice. The error says why it has ended without a decision.
    fn resume(&mut self, simulation: &Simulation) -> Result<Decision, StopReason> {
        let Self { replay, requests, seen: seen_notes } = self;
        let mut found = None;
        let mut interventions = replay.run().interventions_done();
        let mut observer = |seen: Observation<'_>| {
            let step = seen.step()?;
            requests.observe(seen.run, &step.choice, seen.events);
            // After a rewind, the user's actions lie ahead.
            let is_action = seen.run.is_intervention(interventions);
            interventions = seen.run.interventions_done();
            if is_action {
                seen_notes.clear();
            }

            let mut is_decision = is_action || requests.reply_in(seen.moment().step).is_some();
            for mut event in NoteEvent::all(seen.run, seen.events) {
                // One client that reconnects shows how all of them do.
                if event.note.plural.is_some() {
                    event.identity.clients = NodeSet::default();
                }
                if event.is_told(requests.pending()) && !event.identity.is_repeat(seen_notes.iter())
                {
                    seen_notes.push(event.identity);
                    is_decision = true;
                }
            }
            if is_decision {
                found = Some(Decision {
                    at_us: to_float(step.at.0),
                    follows_message: seen.follows_message(),
                });
            }
            is_decision.then_some(StopReason::Reached)
        };
        let mut budget = simulation.timeline().budget(simulation.steps_per_slice());
        let reason = replay.play(&mut budget, &mut observer);
        found.ok_or(reason)
    }
}
