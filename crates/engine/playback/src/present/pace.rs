//! The automatic speed of a story. A free run has [`crate::FreePace`].
//!
//! Playback accelerates while nothing new happens. It slows down while an important message is in
//! flight, and never replaces a new narration before the audience has had time to read it. A *hop* is
//! one network latency.
//!
//! The run goes on while a narration is read, so its numbers and the state beside it are kept up to
//! date with the picture.
//!
//! A press for the next stop ends the reading time. If the way there would be long, all of it is
//! played faster by one factor, so that its important messages are still the slowest.
//!
//! Invariant: the pace decides when a step is shown, never which step it is.

mod tempo;

use scene::Order;
use view_model::{Narration, NarrationKind};

use self::tempo::Tempo;
use crate::input::control::{NarratedAdvance, NextNarration, Novelty, StopReason};
use crate::simulation::Simulation;
use crate::story::narration::{Captions, LookAhead, News};

/// The minimum time for which a narration is shown.
const READ_MS_MIN: f64 = 1_500.0;
/// The reading speed: 15 characters per second.
const READ_MS_PER_CHARACTER: f64 = 1_000.0 / 15.0;
/// The longest way from a press to the next stop.
const WAY_MS_MAX: f64 = 3_600.0;
/// If the way turns out longer than it looked, the speed doubles in this time.
const OVERRUN_MS: f64 = 150.0;
/// The most that a way is sped up.
const HASTE_MAX: f64 = 1_000.0;
/// A remainder of a frame shorter than this is ignored.
const SHORTEST_MS: f64 = 0.001;
/// The most steps that are played towards one target.
const STEPS_MAX: u32 = 200;

/// What a playing run does at a stop.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AtStops {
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
    tempo: Tempo,
    look_ahead: LookAhead,
    steps_ahead: u32,
    /// `None` unless the user has pressed for the next stop.
    way: Option<Way>,
}

/// Playback from a press to the next stop.
#[derive(Clone, Copy)]
struct Way {
    /// How many times faster than usual it plays.
    haste: f64,
    left_ms: f64,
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
            tempo: Tempo::after(last_us),
            look_ahead,
            steps_ahead,
            way: None,
        }
    }

    /// Starts after an intervention, and leaves time to read its narration.
    pub fn after_change(simulation: &mut Simulation, now_ms: f64, steps_ahead: u32) -> Self {
        let mut pace = Self::new(simulation, now_ms, steps_ahead);
        pace.read_ms += reading_ms(&pace.narration);
        pace.tempo = Tempo::after(pace.at_us);
        pace
    }

    /// Ends the reading time, and plans the way to the next stop, unless the run is on that already.
    pub fn head_for_stop(
        &mut self,
        simulation: &Simulation,
        paired: Option<&mut PairedRun<'_>>,
        now_ms: f64,
    ) {
        if self.way.is_some() {
            return;
        }
        let mut events = simulation.way_to_stop(u64::MAX, Self::STEPS_AHEAD);
        if let (Some(paired), Some(stop)) = (&paired, events.last()) {
            events.extend(paired.simulation.way_to_stop(stop.at_us, Self::STEPS_AHEAD));
            events.order_by(|one, other| one.at_us.cmp(&other.at_us));
        }
        let haste = (self.tempo.duration_ms(self.at_us, &events) / WAY_MS_MAX).max(1.0);
        for pace in std::iter::once(self).chain(paired.map(|paired| &mut *paired.pace)) {
            pace.way = Some(Way { haste, left_ms: WAY_MS_MAX });
            pace.read_ms = now_ms;
        }
    }

    /// Returns to the usual speed, at a stop or when the user pauses on the way.
    pub const fn end_way(&mut self) {
        self.way = None;
    }

    /// Counts the time on the way. A stop beyond the look-ahead makes that longer than planned.
    fn follow_way(&mut self, now_ms: f64, passed_ms: f64) {
        if self.is_read(now_ms)
            && let Some(way) = &mut self.way
        {
            if way.left_ms <= 0.0 {
                way.haste = (way.haste * (1.0 + passed_ms / OVERRUN_MS)).min(HASTE_MAX);
            }
            way.left_ms -= passed_ms;
        }
    }

    /// The narration to show. It stays until it counts as read.
    pub const fn narration(&self) -> &Narration {
        &self.narration
    }

    /// Whether the narration has been shown long enough.
    pub fn is_read(&self, now_ms: f64) -> bool {
        self.read_ms <= now_ms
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
        let awaited = self.next().novelty != Novelty::None;
        let haste = self.way.map_or(1.0, |way| way.haste);
        let speed = haste * self.tempo.speed(self.at_us, self.next());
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
        at_stops: AtStops,
        has_time: &mut dyn FnMut() -> bool,
    ) -> Option<StopReason> {
        self.follow_way(now_ms, passed_ms);
        self.look_further(simulation, has_time);
        if let Some(PairedRun { pace, simulation }) = &mut paired {
            pace.follow_way(now_ms, passed_ms);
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
            match advanced.stop {
                StopReason::Reached => {}
                StopReason::ScriptedStop if at_stops == AtStops::Continue => {}
                StopReason::StepLimit => {
                    if !has_time() {
                        return None;
                    }
                }
                StopReason::Violation
                | StopReason::Idle
                | StopReason::ScriptedStop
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
        self.tempo.record(novelty, self.at_us);
        if Novelty::New <= novelty || self.next().at_us <= to_integer(self.at_us) {
            self.look_ahead = start_look_ahead(simulation, self.steps_ahead);
        }
        let captions = simulation.captions();
        match novelty {
            // A free run is played here while it is compared, or heads for a stop.
            _ if simulation.playground().is_some() => self.update(&captions),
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
        // On the way to a stop, only what the author has written is worth waiting for.
        let is_for_reading = self.way.is_none() || narration.kind == NarrationKind::Script;
        if is_for_reading && narration.headline != self.narration.headline {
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
pub(super) const fn to_float(us: u64) -> f64 {
    us as f64
}

#[expect(clippy::cast_possible_truncation, clippy::cast_sign_loss, reason = "never below zero")]
pub(super) const fn to_integer(us: f64) -> u64 {
    us as u64
}
