//! How a run ends with each value of a slider.

use std::ops::Range;

use playback::{Seek, Simulation, StopReason};
use scene::Window;
use view_model::{InvariantState, Topic, rounded_duration};

use crate::decks::{Runs, seek_time};

/// The steps that all values of a slider share, so that moving it never freezes the page.
const STEPS_MAX: u64 = 60_000;

/// The end of the run with one value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SliderEnding {
    /// How far the run was played, in microseconds.
    pub end_us: u64,
    /// The lane that the sentences are about, unless it is the main one.
    pub topic: Option<Topic>,
    /// `Nobody led for 2.1 s. Then c2 took over.`, and the invariants that are violated.
    pub sentences: Vec<String>,
}

impl SliderEnding {
    /// All sentences as one text.
    pub fn text(&self) -> String {
        self.sentences.join(" ")
    }
}

/// A run at its end, and the one that it is compared with.
struct End {
    at_us: u64,
    runs: Vec<Simulation>,
}

/// Describes all runs by the same lane: the given one, or else the main one. If only their
/// requests differ, it is that of the requests.
pub(super) fn compare(
    all: &[&Runs],
    range_us: &Range<u64>,
    topic: Option<&Topic>,
) -> Vec<SliderEnding> {
    let steps_max = STEPS_MAX / all.len() as u64;
    let ends: Vec<End> = all.iter().map(|runs| End::of(runs, range_us, steps_max)).collect();
    let summaries = |topic: Option<&Topic>| -> Vec<Vec<String>> {
        ends.iter().map(|end| end.summary(topic, range_us.start)).collect()
    };
    let differ = |summaries: &[Vec<String>]| summaries.iter().any(|other| *other != summaries[0]);
    let (mut topic, mut told) = (topic.cloned(), summaries(topic));
    if topic.is_none() && !differ(&told) {
        let requests = Topic::Requests(None);
        let of_requests = summaries(Some(&requests));
        if differ(&of_requests) {
            (topic, told) = (Some(requests), of_requests);
        }
    }
    let outcome = |(end, mut sentences): (&End, Vec<String>)| {
        sentences.extend(end.violations().map(|text| format!("{text}.")));
        if end.at_us < range_us.end {
            sentences.push(format!("The replay stops at {}.", rounded_duration(end.at_us)));
        }
        SliderEnding { end_us: end.at_us, topic: topic.clone(), sentences }
    };
    ends.iter().zip(told).map(outcome).collect()
}

impl End {
    fn of(runs: &Runs, range_us: &Range<u64>, steps_max: u64) -> Self {
        let (mut first, mut second) = runs.open().expect("every run of a slider has opened before");
        let mut at_us = range_us.end;
        for sim in std::iter::once(&mut first).chain(&mut second) {
            seek_time(sim, range_us.start);
            at_us = play(sim, at_us, sim.position().step + steps_max);
        }
        let mut runs: Vec<Simulation> = std::iter::once(first).chain(second).collect();
        for run in &mut runs {
            seek_time(run, at_us);
        }
        Self { at_us, runs }
    }

    /// The sentences about a lane, or about the main one. Each compared run gets one.
    fn summary(&self, topic: Option<&Topic>, from_us: u64) -> Vec<String> {
        // The reason is left out, because it is the same for nearly all values.
        let reading = |run: &Simulation| run.reading(from_us, topic).narration().headline;
        if let [only] = &self.runs[..] {
            return vec![reading(only).into()];
        }
        let runs = ["First", "Second"].into_iter().zip(&self.runs);
        runs.map(|(place, run)| format!("{place} run: {}", reading(run))).collect()
    }

    fn violations(&self) -> Option<String> {
        let places: &[&str] =
            if self.runs.len() == 1 { &[""] } else { &[" in the first run", " in the second run"] };
        let violation = |(run, place): (&Simulation, &&str)| {
            let frame = run.frame(Window::default());
            let mut violated =
                frame.invariants.iter().filter(|it| it.state == InvariantState::Violated);
            let name = &violated.next()?.name;
            Some(match violated.collect::<Vec<_>>()[..] {
                [] => format!("“{name}” is violated{place}"),
                [other] => format!("“{name}” and “{}” are violated{place}", other.name),
                ref others => {
                    format!("“{name}” and {} other invariants are violated{place}", others.len())
                }
            })
        };
        let violations: Vec<String> = self.runs.iter().zip(places).filter_map(violation).collect();
        (!violations.is_empty()).then(|| violations.join(", and "))
    }
}

/// Plays to a time or to about the last step, whichever is first, and returns the time reached.
fn play(sim: &mut Simulation, until_us: u64, last_step: u64) -> u64 {
    while matches!(
        sim.seek(Seek::To(until_us), 500).stop,
        StopReason::StepLimit | StopReason::Violation
    ) {
        if last_step <= sim.position().step {
            return sim.position().at_us;
        }
    }
    until_us
}
