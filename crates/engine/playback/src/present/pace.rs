//! The automatic playback speed.
//!
//! Playback accelerates while nothing new happens. It slows down while an important message is in
//! flight, and never replaces a new narration before the audience has had time to read it. A *hop* is
//! one network latency.
//!
//! The run goes on while a narration is read, so its numbers and the state beside it are kept up to
//! date with the picture.
//!
//! A free run slows down for the same events, but tells only its headlines. It shows every one of
//! them, and waits while one has yet to be shown.
//!
//! Invariant: the pace decides when a step is shown, never which step it is.

use view_model::{Narration, NarrationKind};

use crate::input::control::{NarratedAdvance, NextNarration, Novelty, StopReason};
use crate::simulation::Simulation;
use crate::story::narration::{Captions, LookAhead, News};

/// The minimum time for which a narration is shown.
const READ_MS_MIN: f64 = 1_500.0;
/// The reading speed: 15 characters per second.
const READ_MS_PER_CHARACTER: f64 = 1_000.0 / 15.0;
/// How long an important message is shown in flight.
const HOP_MS: f64 = 1_100.0;
/// While nothing happens, the time since the last event grows by a factor of e in this time.
const ACCELERATION_MS: f64 = 700.0;
/// The same in a playground, where the user may want to act before the next event.
const FREE_ACCELERATION_MS: f64 = 1_500.0;
/// How much faster than when idle a playground may run while a request of the user has no reply.
const WAITING_FACTOR: f64 = 15.0;
/// The real time between two repeated events.
const REPEAT_MS: f64 = 1_200.0;
/// The fastest pace: thirty simulated seconds in a second.
const FASTEST: f64 = 30_000.0;
/// A remainder of a frame shorter than this is ignored.
const SHORTEST_MS: f64 = 0.001;
/// The most steps that are played towards one target.
const STEPS_MAX: u32 = 200;

/// What a playing run does at a pause point.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AtPausePoints {
    /// It pauses.
    Pause,
    /// It continues.
    Continue,
}

/// The second run of a comparison, which plays on the same clock.
pub struct PairedRun<'a> {
    /// Its pace.
    pub pace: &'a mut Pace,
    /// The run.
    pub simulation: &'a mut Simulation,
}

/// Plays a run at the automatic speed.
///
/// Times that end in `_us` are simulated, those that end in `_ms` are real.
pub struct Pace {
    at_us: f64,
    /// The narration on screen, and the time at which it counts as read.
    narration: Narration,
    read_ms: f64,
    /// What that narration tells, apart from the state.
    news: News,
    /// Whether a repeated event has happened since, and waits to be shown.
    is_behind: bool,
    /// The time of the last new narration, and of the last one of any kind.
    new_us: f64,
    last_us: f64,
    /// The smoothed interval between repeated narrations.
    repeat_interval_us: f64,
    look_ahead: LookAhead,
    steps_ahead: u32,
    /// The fastest pace while nothing new lies ahead.
    idle_speed_max: f64,
    /// Whether a request of the user has no reply. Its retries are no narrated events.
    is_waiting: bool,
    acceleration_ms: f64,
}

impl Pace {
    /// How many steps to look ahead for the next narration.
    pub const STEPS_AHEAD: u32 = 4_000;
    /// The look-ahead for each run of a comparison, so that both fit into a frame.
    pub const STEPS_AHEAD_OF_TWO: u32 = 800;

    /// Starts at the playhead. The narration that is already shown counts as read.
    pub fn new(simulation: &mut Simulation, now_ms: f64, steps_ahead: u32) -> Self {
        simulation.start_narration();
        let at_us = to_float(simulation.position().at_us);
        let look_ahead = start_look_ahead(simulation, steps_ahead);
        // Start as if the last event were two hops ago, so that playback accelerates at once.
        let last_us = at_us - 2.0 * hop(look_ahead.next);
        let captions = simulation.captions();
        let news = captions.news();
        Self {
            at_us,
            narration: captions.with_state(news.clone()),
            read_ms: now_ms,
            news,
            is_behind: false,
            new_us: last_us,
            last_us,
            repeat_interval_us: 0.0,
            look_ahead,
            steps_ahead,
            // A playground waits for the user, who has to see its messages in order to catch one.
            idle_speed_max: simulation
                .playground()
                .map_or(FASTEST, |playground| 1_000.0 / f64::from(playground.slowdown)),
            is_waiting: simulation.playground().is_some()
                && simulation.last_open_request().is_some(),
            acceleration_ms: simulation
                .playground()
                .map_or(ACCELERATION_MS, |_| FREE_ACCELERATION_MS),
        }
    }

    /// Starts after an intervention, and leaves time to read its narration.
    pub fn after_change(simulation: &mut Simulation, now_ms: f64, steps_ahead: u32) -> Self {
        let mut pace = Self::new(simulation, now_ms, steps_ahead);
        pace.read_ms += reading_ms(&pace.narration);
        (pace.new_us, pace.last_us) = (pace.at_us, pace.at_us);
        pace
    }

    /// The narration to show. It stays until it counts as read.
    pub const fn narration(&self) -> &Narration {
        &self.narration
    }

    /// Whether the narration has been shown long enough.
    pub fn is_read(&self, now_ms: f64) -> bool {
        self.read_ms <= now_ms
    }

    /// Whether everything has been told and read, and nothing new lies ahead.
    pub fn has_settled(&self, now_ms: f64) -> bool {
        self.is_read(now_ms) && !self.is_behind && self.next().novelty == Novelty::None
    }

    /// Plays one event, for users who prefer reduced motion.
    pub fn step(&mut self, simulation: &mut Simulation, now_ms: f64) -> Option<StopReason> {
        // Nothing moves between two events, so the search needs no slices.
        self.look_ahead.resume(simulation.timeline(), self.steps_ahead, u64::MAX);
        let advanced = simulation.advance_narrated(u64::MAX, 1);
        self.at_us = to_float(advanced.at_us);
        self.on_narration(simulation, advanced.novelty, now_ms);
        (advanced.stop != StopReason::Reached && advanced.stop != StopReason::StepLimit)
            .then_some(advanced.stop)
    }

    /// The current speed, in simulated microseconds per real millisecond.
    pub fn speed(&self, now_ms: f64) -> f64 {
        if self.is_behind && matches!(self.news, News::Headline(_)) {
            return 0.0;
        }
        let slow = hop(self.next()) / HOP_MS;
        let awaited = self.next().novelty != Novelty::None;
        let just_after = self.at_us < self.new_us + 2.0 * hop(self.next());
        let just_before = awaited && to_float(self.next().from_us) <= self.at_us;
        let speed = if just_after || just_before {
            slow
        } else {
            // The user who waits for a reply does not want to watch each heartbeat or retry before it.
            let since_us = if awaited && self.is_waiting { self.new_us } else { self.last_us };
            let accelerated = (self.at_us - since_us) / self.acceleration_ms;
            let fastest = match (awaited, self.is_waiting) {
                (true, _) => FASTEST,
                (false, true) => (WAITING_FACTOR * self.idle_speed_max).min(FASTEST),
                (false, false) => self.idle_speed_max,
            };
            accelerated.max(self.repeat_interval_us / REPEAT_MS).clamp(slow, fastest.max(slow))
        };
        let (left_us, left_ms) = (to_float(self.next().at_us) - self.at_us, self.read_ms - now_ms);
        match awaited && 0.0 < left_ms {
            true if left_us < 1.0 => 0.0,
            true => speed.min(left_us / left_ms),
            false => speed,
        }
    }

    /// Plays for `passed_ms`, or until `has_time` returns false. Returns why the run stopped, if
    /// that matters. In a comparison the slower run sets the pace, so that both can be read.
    pub fn advance(
        &mut self,
        simulation: &mut Simulation,
        mut paired: Option<PairedRun<'_>>,
        (now_ms, passed_ms): (f64, f64),
        at_pause_points: AtPausePoints,
        has_time: &mut dyn FnMut() -> bool,
    ) -> Option<StopReason> {
        self.follow_headlines(&simulation.captions(), now_ms);
        self.look_further(simulation, has_time);
        if let Some(PairedRun { pace, simulation }) = &mut paired {
            pace.follow_headlines(&simulation.captions(), now_ms);
            pace.look_further(simulation, has_time);
        }
        let mut left_ms = passed_ms;
        while SHORTEST_MS < left_ms {
            let mut speed = self.speed(now_ms - left_ms);
            if let Some(paired) = &paired {
                speed = speed.min(paired.pace.speed(now_ms - left_ms));
            }
            if speed <= 0.0 {
                return None;
            }
            let mut target_us = self.clamp_target(self.at_us + speed * left_ms);
            if let Some(paired) = &paired {
                target_us = paired.pace.clamp_target(target_us);
            }
            let is_searching = self.look_ahead.is_searching()
                || paired.as_ref().is_some_and(|paired| paired.pace.look_ahead.is_searching());
            if is_searching && target_us <= self.at_us {
                return None;
            }
            left_ms -= (target_us - self.at_us) / speed;
            let advanced = advance_in_slices(simulation, to_integer(target_us), has_time);
            self.at_us =
                if advanced.stop == StopReason::Reached && advanced.novelty == Novelty::None {
                    target_us
                } else {
                    to_float(advanced.at_us)
                };
            self.on_narration(simulation, advanced.novelty, now_ms - left_ms.max(0.0));
            if let Some(PairedRun { pace, simulation }) = &mut paired
                && let Some(stop) = pace.catch_up(simulation, self.at_us, now_ms - left_ms.max(0.0))
            {
                return Some(stop);
            }
            if matches!(advanced.stop, StopReason::Violation | StopReason::PausePoint)
                && matches!(self.news, News::Headline(_))
            {
                // The run halts, so what it halts at cannot wait its turn.
                self.show(&simulation.captions(), now_ms);
            }
            match advanced.stop {
                StopReason::Reached => {}
                StopReason::PausePoint if at_pause_points == AtPausePoints::Continue => {}
                StopReason::StepLimit => {
                    if !has_time() {
                        return None;
                    }
                }
                StopReason::Violation
                | StopReason::Idle
                | StopReason::PausePoint
                | StopReason::TimedOut => {
                    return Some(advanced.stop);
                }
            }
        }
        None
    }

    /// Plays up to this time, whatever the pace. Returns why the run stopped earlier, if it did.
    pub fn catch_up(
        &mut self,
        simulation: &mut Simulation,
        until_us: f64,
        now_ms: f64,
    ) -> Option<StopReason> {
        loop {
            let advanced = simulation.advance_narrated(to_integer(until_us), STEPS_MAX);
            let has_arrived = advanced.novelty == Novelty::None
                && matches!(advanced.stop, StopReason::Reached | StopReason::Idle);
            self.at_us = if has_arrived { until_us } else { to_float(advanced.at_us) };
            self.on_narration(simulation, advanced.novelty, now_ms);
            if advanced.stop == StopReason::Violation {
                return Some(StopReason::Violation);
            }
            if has_arrived {
                return None;
            }
        }
    }

    const fn next(&self) -> NextNarration {
        self.look_ahead.next
    }

    /// Resumes the look-ahead: at least one slice, and more while the frame has time.
    fn look_further(&mut self, simulation: &Simulation, has_time: &mut dyn FnMut() -> bool) {
        while self.look_ahead.is_searching() {
            self.look_ahead.resume(simulation.timeline(), simulation.steps_per_slice(), u64::MAX);
            if !has_time() {
                return;
            }
        }
    }

    /// This time, or an earlier one at which the speed changes or may have to.
    fn clamp_target(&self, target_us: f64) -> f64 {
        let next = self.next();
        if self.look_ahead.is_searching() {
            // The very next step of the search may find an event, whose message must be seen.
            return target_us.min(to_float(next.at_us.saturating_sub(next.hop_us)));
        }
        let edges = [next.from_us, next.at_us].map(to_float);
        edges.into_iter().filter(|edge| self.at_us < *edge).fold(target_us, f64::min)
    }

    fn on_narration(&mut self, simulation: &Simulation, novelty: Novelty, now_ms: f64) {
        if novelty == Novelty::Repeated {
            let interval_us = self.at_us - self.last_us;
            self.repeat_interval_us = if self.repeat_interval_us == 0.0 {
                interval_us
            } else {
                self.repeat_interval_us.midpoint(interval_us)
            };
            self.last_us = self.at_us;
        }
        if Novelty::New <= novelty {
            (self.new_us, self.last_us, self.repeat_interval_us) = (self.at_us, self.at_us, 0.0);
        }
        if Novelty::New <= novelty || self.next().at_us <= to_integer(self.at_us) {
            self.look_ahead = start_look_ahead(simulation, self.steps_ahead);
        }
        let captions = simulation.captions();
        if matches!(self.news, News::Headline(_)) {
            self.is_waiting = simulation.last_open_request().is_some();
            return self.follow_headlines(&captions, now_ms);
        }
        match novelty {
            // A caption of the script about the same event takes precedence.
            Novelty::New if self.next().novelty == Novelty::Scripted && self.hops_left() <= 1.0 => {
                self.is_behind = false;
            }
            Novelty::New | Novelty::Scripted => return self.show(&captions, now_ms),
            Novelty::Repeated => self.on_repeat(&captions, now_ms),
            Novelty::None if self.is_behind && self.is_read(now_ms) => self.update(&captions),
            Novelty::None => {}
        }
        self.narration = captions.with_state(self.news.clone());
    }

    /// In a free run, shows the next headline once the present one is read.
    fn follow_headlines(&mut self, captions: &Captions<'_>, now_ms: f64) {
        let News::Headline(shown) = &self.news else { return };
        let mut next = captions.headline_after(shown.as_ref().map_or(0, |shown| shown.step));
        if let Some(headline) = next.filter(|_| self.is_read(now_ms)) {
            self.narration = headline.narration.clone();
            self.read_ms = now_ms + reading_ms(&self.narration);
            self.news = News::Headline(Some(headline.clone()));
            next = captions.headline_after(headline.step);
        }
        self.is_behind = next.is_some();
    }

    /// Shows a repeated event. It gets time to be read only if that does not delay the next new
    /// narration, and only then does it replace a caption of the script.
    fn on_repeat(&mut self, captions: &Captions<'_>, now_ms: f64) {
        let latest = captions.narration();
        let is_read = self.is_read(now_ms);
        let left_ms = (to_float(self.next().at_us) - self.at_us) / self.speed(now_ms);
        let is_quiet = self.next().novelty == Novelty::None && !self.look_ahead.is_searching();
        if is_read && (is_quiet || reading_ms(&latest) <= left_ms) {
            self.show(captions, now_ms);
        } else if self.narration.kind == NarrationKind::Script {
            self.is_behind = false;
        } else if is_read || reads_alike(&self.narration, &latest) {
            self.update(captions);
        } else {
            self.is_behind = true;
        }
    }

    fn hops_left(&self) -> f64 {
        (to_float(self.next().at_us) - self.at_us) / hop(self.next())
    }

    /// Takes the news at the playhead, without more time to read it.
    fn update(&mut self, captions: &Captions<'_>) {
        self.news = captions.news();
        self.is_behind = false;
    }

    /// Shows the narration at the playhead, and leaves time to read it.
    fn show(&mut self, captions: &Captions<'_>, now_ms: f64) {
        self.update(captions);
        let narration = captions.with_state(self.news.clone());
        if narration.headline != self.narration.headline {
            self.read_ms = now_ms + reading_ms(&narration);
        }
        self.narration = narration;
    }
}

/// Looks ahead from the playhead. A user's code is too slow to do all of that in one frame, so it
/// only covers the next hop, on which the present narration depends.
fn start_look_ahead(simulation: &Simulation, steps_max: u32) -> LookAhead {
    let mut look_ahead = simulation.look_ahead(steps_max);
    let until_us = if simulation.runs_program() {
        simulation.position().at_us.saturating_add(look_ahead.next.hop_us)
    } else {
        u64::MAX
    };
    look_ahead.resume(simulation.timeline(), steps_max, until_us);
    look_ahead
}

/// Plays up to this time or the next narrated event, but no longer than there is time.
fn advance_in_slices(
    simulation: &mut Simulation,
    until_us: u64,
    has_time: &mut dyn FnMut() -> bool,
) -> NarratedAdvance {
    let slice = simulation.steps_per_slice();
    let mut steps = 0;
    loop {
        let advanced = simulation.advance_narrated(until_us, slice);
        steps += slice;
        let is_cut_short =
            advanced.stop == StopReason::StepLimit && advanced.novelty == Novelty::None;
        if !is_cut_short || STEPS_MAX <= steps || !has_time() {
            return advanced;
        }
    }
}

/// Whether two headlines differ only in numbers, so that one can replace the other in mid-reading.
fn reads_alike(one: &Narration, other: &Narration) -> bool {
    let words = |it: &Narration| it.headline.replace(|letter: char| letter.is_ascii_digit(), "");
    words(one) == words(other)
}

/// How long a narration is shown.
fn reading_ms(narration: &Narration) -> f64 {
    let characters = u32::try_from(narration.headline.chars().count()).unwrap_or(u32::MAX);
    (f64::from(characters) * READ_MS_PER_CHARACTER).max(READ_MS_MIN)
}

/// The network latency, with a minimum so that time never seems to stand still.
fn hop(next: NextNarration) -> f64 {
    to_float(next.hop_us).max(500.0)
}

#[expect(clippy::cast_precision_loss, reason = "playback speed needs no exact time")]
const fn to_float(us: u64) -> f64 {
    us as f64
}

#[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "never below zero")]
const fn to_integer(us: f64) -> u64 {
    us as u64
}
