//! Plays a run to its end, and writes its trace and its history.

use std::ffi::OsStr;
use std::fs::File;
use std::io::{self, BufWriter, Write};

use catalog::{MetricSpread, Seeds};
use lab::trace::{End, Task, TraceError};
use lab::{Alert, Frame, OpensAt, Simulation, Stop, Travel};
use sim::saved::SavedRun;

use crate::args::Wanted;
use crate::memory::MemoryLimit;
use crate::{BUILD, Failure, batch, source};

/// A run that was played.
pub(crate) struct Played {
    /// Its title.
    pub(crate) title: String,
    /// Title of the system.
    pub(crate) system: &'static str,
    /// The seed it was played with.
    pub(crate) seed: u64,
    /// The state at its end, as the page shows it.
    pub(crate) frame: Frame,
    /// The alerts that it raised.
    pub(crate) alerts: Vec<Alert>,
    /// The run as it was played.
    pub(crate) saved: SavedRun,
    /// A number of seeds and the metrics over them, if they are wanted.
    pub(crate) spreads: Option<(usize, Vec<MetricSpread>)>,
    /// The link that opens it there, if the run fits into one.
    pub(crate) link: Option<String>,
    /// The memory limit, if the run stopped there before its end.
    pub(crate) stopped_at: Option<MemoryLimit>,
}

impl Played {
    /// True if an invariant was violated.
    pub(crate) const fn has_violation(&self) -> bool {
        self.frame.violation.is_some()
    }
}

/// Length of a run that sets none: 10 s.
pub(crate) const UNTIL_US: u64 = 10_000_000;
/// Number of steps between two checks for the end and of the memory.
pub(crate) const STEPS: u32 = 10_000;

/// Plays a run, and writes its trace, its history and its metrics if they are wanted. The second run of
/// a comparison is played, too.
pub(crate) fn play(wanted: &Wanted) -> Result<(Played, Option<Played>), Failure> {
    let (saved, second) = source::open_both(&wanted.run)?;
    let played = play_one(saved, wanted)?;
    let alone = Wanted { trace: None, history: None, metrics: None, ..wanted.clone() };
    let second = second.map(|saved| play_one(saved, &alone)).transpose()?;
    Ok((played, second))
}

fn play_one(mut saved: SavedRun, wanted: &Wanted) -> Result<Played, Failure> {
    let end = settle(&mut saved, wanted);
    let entry = catalog::find(&saved.lab).expect("its system has opened the run");
    if wanted.history.is_some() && entry.history.is_none() {
        let why = "its client guarantees are checked as invariants during the run";
        return Err(Failure::Run(format!(
            "Histories are not supported for {}: {why}",
            entry.title
        )));
    }
    let trace = wanted.trace.as_deref().map(create).transpose()?;
    let history = wanted.history.as_deref().map(create).transpose()?;
    let metrics = match &wanted.metrics {
        Some((path, format)) => Some((create(path)?, *format)),
        None => None,
    };
    let mut lab = (entry.open)(&saved).map_err(|why| Failure::Run(why.to_string()))?;
    // The shared moment has a recorded digest, which tells whether this version plays the same run.
    let shared = saved.moment.filter(|it| matches!(end, End::Time(us) if it.at_us <= us));
    let (mut stages, is_exceeded) =
        (shared.map(End::Moment).into_iter().chain([end]), wanted.max_memory.watch());
    let is_complete = stages.all(|end| play_to(lab.as_mut(), end, &is_exceeded));
    let stopped_at = (!is_complete).then_some(wanted.max_memory);
    let ended = lab.saved(OpensAt::Moment);
    let until_us = lab.position().at_us;
    let end = stopped_at.and(ended.moment).map_or(end, End::Moment);
    let played = Played {
        title: saved.title.clone(),
        system: entry.title,
        seed: saved.seed,
        frame: lab.frame(lab::Window::default()),
        alerts: lab.series().alerts,
        spreads: wanted.seeds.map(|seeds| (seeds, spreads(&saved, until_us, seeds))),
        link: source::link(&ended),
        saved: ended,
        stopped_at,
    };
    if let Some((mut out, format)) = metrics {
        format.write(lab.as_ref(), &mut out)?;
        out.flush()?;
    }
    if let Some(out) = trace {
        write_trace(&saved, end, &played, out)?;
    }
    if let Some(out) = history {
        write_history(&saved, end, &played, out)?;
    }
    Ok(played)
}

/// The metrics of a run at this time, over this many seeds.
fn spreads(saved: &SavedRun, until_us: u64, seeds: usize) -> Vec<MetricSpread> {
    let seeds = Seeds::new(&SavedRun { until_us, ..saved.clone() }, None, seeds);
    seeds.spreads(&batch::play(&seeds, batch::processors())).remove(0)
}

/// Returns the end of the run, and stores the wanted end and seed in the run. With another seed,
/// recorded digests and the saved moment no longer apply.
fn settle(saved: &mut SavedRun, wanted: &Wanted) -> End {
    saved.until_us = wanted.until_us.unwrap_or(saved.until_us);
    let end = match (saved.until_us, saved.moment) {
        (0, Some(moment)) if wanted.until_us.is_none() => End::Moment(moment),
        (0, None) if wanted.until_us.is_none() => End::Time(UNTIL_US),
        (us, _) => End::Time(us),
    };
    let Some(seed) = wanted.seed.filter(|seed| *seed != saved.seed) else { return end };
    saved.seed = seed;
    saved.digests.clear();
    saved.moment = None;
    match end {
        End::Moment(moment) => End::Time(moment.at_us),
        End::Time(_) => end,
    }
}

/// Returns false if it gives up at the memory limit.
fn play_to(lab: &mut dyn Simulation, end: End, is_exceeded: &dyn Fn() -> bool) -> bool {
    loop {
        let progress = match end {
            End::Time(us) => lab.advance(us, STEPS),
            End::Moment(_) => lab.travel(Travel::Moment, STEPS),
        };
        match progress.stop {
            Stop::Reached | Stop::Quiet | Stop::TimedOut => return true,
            Stop::Budget if is_exceeded() => return false,
            Stop::Budget | Stop::Violation | Stop::PausePoint => {}
        }
    }
}

/// Creates an output file. This happens before the run is played, so that a wrong path costs no
/// time.
fn create(path: &OsStr) -> Result<Box<dyn Write>, Failure> {
    if source::is_dash(path) {
        return Ok(Box::new(BufWriter::new(io::stdout())));
    }
    let file = File::create(path).map_err(|why| unwritable(path, &why))?;
    Ok(Box::new(BufWriter::new(file)))
}

pub(crate) fn unwritable(path: &OsStr, why: &dyn std::fmt::Display) -> Failure {
    Failure::Run(format!("Cannot write {}: {why}", path.display()))
}

/// Plays the run again to write its trace. Both must have the same digest.
fn write_trace(
    saved: &SavedRun,
    end: End,
    played: &Played,
    mut out: Box<dyn Write>,
) -> Result<(), Failure> {
    let write = catalog::find(&saved.lab)
        .and_then(|system| system.trace)
        .ok_or_else(|| Failure::Run(format!("Traces are not supported for {}", played.system)))?;
    let task = Task { end, build: BUILD, link: played.link.as_deref() };
    let digest = write(saved, &task, &mut out)?;
    assert_eq!(digest, played.frame.position.digest, "a run played twice is the same run");
    Ok(())
}

/// Plays the run again to write the history of its clients.
fn write_history(
    saved: &SavedRun,
    end: End,
    played: &Played,
    mut out: Box<dyn Write>,
) -> Result<(), Failure> {
    let write = catalog::find(&saved.lab).and_then(|system| system.history);
    let write = write.expect("it was asked for before anything was played");
    let digest = write(saved, end, &mut out)?;
    assert_eq!(digest, played.frame.position.digest, "a run played twice is the same run");
    Ok(())
}

impl From<TraceError> for Failure {
    fn from(error: TraceError) -> Self {
        match error {
            TraceError::Open(why) => Self::Run(why.to_string()),
            TraceError::Write(why) => Self::Output(why),
        }
    }
}
