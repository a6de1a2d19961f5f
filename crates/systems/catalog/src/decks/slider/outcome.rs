//! How a run ends with each value of a slider.

use playback::{Seek, Simulation, StopReason};
use scene::Window;
use view_model::{Frame, InvariantState, format_duration};

use crate::decks::{Runs, seek_time};
use crate::links::end_us;

/// The steps that all values of a slider share, so that moving it never freezes the page.
const STEPS_MAX: u64 = 60_000;
/// The most metrics in an outcome.
const METRICS_MAX: usize = 2;

/// The end of the run with one value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outcome {
    /// How far the run was played, in microseconds.
    pub end_us: u64,
    /// `After 3 s, no invariant is violated. Elections: 2. Time without a leader: 204 ms.`
    pub text: String,
}

/// The last frame of a run, and of the one that it is compared with.
struct End {
    at_us: u64,
    frames: Vec<Frame>,
}

/// Describes all runs by the same metrics: the first ones that tell any two of them apart.
pub(super) fn compare(all: &[&Runs], start_us: u64) -> Vec<Outcome> {
    let steps_max = STEPS_MAX / all.len() as u64;
    let ends: Vec<End> = all.iter().map(|runs| End::of(runs, start_us, steps_max)).collect();
    let mut labels: Vec<String> = Vec::new();
    for (label, _) in metrics(&ends[0].frames[0]) {
        let first = ends[0].metric(&label);
        let varies = ends.iter().any(|end| end.metric(&label) != first);
        if varies && labels.len() < METRICS_MAX && !labels.contains(&label) {
            labels.push(label);
        }
    }
    let outcome = |end: &End| {
        let mut sentences =
            vec![format!("After {}, {}.", format_duration(end.at_us), end.verdict())];
        sentences.extend(labels.iter().map(|label| format!("{label}: {}.", end.metric(label))));
        Outcome { end_us: end.at_us, text: sentences.join(" ") }
    };
    ends.iter().map(outcome).collect()
}

/// The label and value of each metric, with those of leadership first.
fn metrics(frame: &Frame) -> Vec<(String, String)> {
    let leadership = frame.metrics.leader.into_iter().flat_map(|leader| {
        [
            ("Elections".to_owned(), leader.elections.to_string()),
            ("Time without a leader".to_owned(), format_duration(leader.leaderless_us)),
        ]
    });
    let rows = frame.metrics.rows().into_iter();
    let rows = rows.map(|row| (row.label, row.number.map_or("none".to_owned(), |_| row.value)));
    leadership.chain(rows).collect()
}

impl End {
    fn of(runs: &Runs, start_us: u64, steps_max: u64) -> Self {
        let (mut first, mut second) = runs.open().expect("a scale has opened all of its runs");
        let until_us = Some(end_us(&runs.first)).filter(|until_us| start_us < *until_us);
        let mut at_us = until_us.unwrap_or(start_us + 1_000_000);
        for sim in std::iter::once(&mut first).chain(&mut second) {
            seek_time(sim, start_us);
            at_us = play(sim, at_us, sim.position().step + steps_max);
        }
        let frame = |mut sim: Simulation| {
            seek_time(&mut sim, at_us);
            sim.frame(Window::default())
        };
        Self { at_us, frames: std::iter::once(first).chain(second).map(frame).collect() }
    }

    fn metric(&self, label: &str) -> String {
        let value = |frame| {
            let found = metrics(frame).into_iter().find(|(known, _)| known == label);
            found.map_or("none".to_owned(), |(_, value)| value)
        };
        self.frames.iter().map(value).collect::<Vec<_>>().join(" and ")
    }

    fn verdict(&self) -> String {
        let places: &[&str] = if self.frames.len() == 1 {
            &[""]
        } else {
            &[" in the first run", " in the second run"]
        };
        let violation = |(frame, place): (&Frame, &&str)| {
            let mut violated =
                frame.invariants.iter().filter(|it| it.state == InvariantState::Violated);
            let name = &violated.next()?.name;
            Some(match violated.collect::<Vec<_>>()[..] {
                [] => format!("{name} is violated{place}"),
                [other] => format!("{name} and {} are violated{place}", other.name),
                ref others => {
                    format!("{name} and {} other invariants are violated{place}", others.len())
                }
            })
        };
        let violations: Vec<String> =
            self.frames.iter().zip(places).filter_map(violation).collect();
        if violations.is_empty() {
            "no invariant is violated".to_owned()
        } else {
            violations.join(", and ")
        }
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
