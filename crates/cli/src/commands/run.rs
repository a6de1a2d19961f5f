//! `synod run`: plays a run to its end, and writes its report and output files.

mod seeds;

use std::ffi::{OsStr, OsString};
use std::io::{self, Write};

use catalog::verdict::RunVerdict;
use playback::trace::{RunEnd, TraceError, TraceOptions};
use playback::{OpensAt, Seek, Simulation, StopReason};
use run_format::SavedRun;
use run_format::deck::Deck;
use system_api::{SystemEntry, Verdict};
use view_model::{Frame, Warning, WarningKind};

use crate::base::{BUILD, Failure, STEPS, is_dash};
use crate::input::source::{self, Input, Source};
use crate::input::{node, values};
use crate::limits::memory::MemoryLimit;
use crate::limits::watchdog::MemoryGuard;
use crate::output::{self, create};
use crate::reports::code::{Console, source_at};
use crate::reports::deck::DeckReport;
use crate::reports::metrics::MetricsFormat;
use crate::reports::moves_text::MovesReport;
use crate::reports::run_result::RunResult;
use crate::reports::{run_json, run_text};

/// The options that `run` and `history` share.
#[derive(Clone, clap::Args)]
pub(super) struct CommonOptions {
    #[command(flatten)]
    source: Source,
    /// Simulated time to run, such as 500ms, 2min or 1h [default: the scenario's `until`, else the shared moment, else 10s or the end of its moves]
    #[arg(long = "until", value_name = "TIME", value_parser = values::time)]
    until_us: Option<u64>,
    /// Override the scenario's seed
    #[arg(long, value_name = "NUMBER")]
    seed: Option<u64>,
}

/// Run a scenario and check its invariants
///
/// Reports what went wrong for its users, then its digest, invariants, replies, plan, alerts, metrics
/// and link. For a comparison it reports both runs and how they differ, but writes output files only
/// for the first.
///
/// A setting or an action that does not do what it seems to gets a warning. If a command of the
/// script is refused or does not happen, the run has no verdict, and the exit status is 2. It is 1 if the violation that
/// `expect` names does not happen. The `solution` of a task is played too, and has to reach its goal.
///
/// For a deck it plays every slide and lists its stops. The exit status is then 1 if a slide
/// does not go as planned.
///
/// One of the output files may be - for standard output. The report then goes to standard error.
#[derive(Clone, clap::Args)]
pub(crate) struct Run {
    #[command(flatten)]
    common: CommonOptions,
    /// Also run this many seeds, from 1 to 10000: name those that violate an invariant, and show the median and the 10th to 90th percentile beside each metric
    #[arg(long, value_name = "NUMBER", value_parser = catalog::batch::parse_seeds)]
    seeds: Option<usize>,
    /// Write every step as a line of JSON
    #[arg(long, value_name = "OUT.jsonl")]
    trace: Option<OsString>,
    /// Write the client history
    #[arg(long, value_name = "OUT.jsonl")]
    history: Option<OsString>,
    #[arg(long, value_name = "OUT", help = METRICS)]
    metrics: Option<OsString>,
    /// List the invariants that hold, too
    #[arg(long)]
    invariants: bool,
    /// Print the report as JSON
    #[arg(long)]
    json: bool,
    #[command(flatten)]
    console: Console,
}

const METRICS: &str = "Write metrics over time, with etcd's names: as CSV, or if OUT ends in .prom \
    or .txt as OpenMetrics with timestamps, which is for import (promtool tsdb create-blocks-from \
    openmetrics) and not for scraping";

impl Run {
    /// The options of `synod history`, which writes only the history, to this file.
    pub(super) fn for_history(common: CommonOptions, history: OsString) -> Self {
        Self {
            common: CommonOptions { source: common.source.for_one_run(), ..common },
            seeds: None,
            trace: None,
            history: Some(history),
            metrics: None,
            invariants: false,
            json: false,
            console: Console::default(),
        }
    }
}

/// Plays a run, writes its files and its report, and returns the exit status. The second run of a
/// comparison is played, too.
pub(crate) fn run(options: &Run, out: &mut dyn Write) -> Result<u8, Failure> {
    let outputs = [
        ("--trace", options.trace.as_deref()),
        ("--history", options.history.as_deref()),
        ("--metrics", options.metrics.as_deref()),
        ("--json", options.json.then_some(OsStr::new("-"))),
    ];
    options.common.source.check_outputs(&outputs)?;
    let (opened, divergence) = options.common.source.open_with_divergence()?;
    let (saved, second) = match opened {
        Input::Runs(runs) => *runs,
        Input::Deck(deck) => return run_deck(&deck, divergence.as_deref(), options, out),
    };
    let mut result = play_one(saved, options)?;
    result.frame.divergence = result.frame.divergence.take().or(divergence);
    let without_outputs = Run { trace: None, history: None, metrics: None, ..options.clone() };
    let second = second.map(|saved| play_one(saved, &without_outputs)).transpose()?;
    if options.json {
        output::json(&run_json::report(&result, second.as_ref()), out)?;
    } else if outputs.iter().any(|(_, path)| path.is_some_and(is_dash)) {
        run_text::write_all(&result, second.as_ref(), &mut io::stderr().lock())?;
    } else {
        run_text::write_all(&result, second.as_ref(), out)?;
    }
    Ok(second.iter().map(RunResult::status).fold(result.status(), u8::max))
}

fn run_deck(
    deck: &Deck,
    divergence: Option<&str>,
    options: &Run,
    out: &mut dyn Write,
) -> Result<u8, Failure> {
    let Run { common, seeds, trace, history, metrics, json, invariants, console } = options;
    let has_overrides = common.until_us.or(common.seed).is_some();
    let has_files = [trace, history, metrics].iter().any(|it| it.is_some());
    if has_overrides
        || has_files
        || seeds.is_some()
        || *invariants
        || *console != Console::default()
    {
        let error = "A deck is played as it is written, and has no output files: only --json and the limits apply. Choose one run with --slide";
        return Err(Failure::Input(error.to_owned()));
    }
    let deck_report = DeckReport::play(deck)?;
    let of_cards = publish::card::warnings(deck);
    for message in &of_cards {
        output::print_warning("", message);
    }
    if *json {
        let mut report = deck_report.json();
        let of_runs =
            catalog::decks::warnings(deck).into_iter().map(|warning| serde_json::json!(warning));
        let of_cards = of_cards
            .iter()
            .map(|message| serde_json::json!({ "kind": "card", "message": message }));
        report["warnings"] = of_runs.chain(of_cards).collect();
        report["diverges"] = divergence.into();
        output::json(&report, out)?;
    } else {
        output::write_printable(out, |out| deck_report.report(out))?;
    }
    Ok(u8::from(0 < deck_report.failed()))
}

fn require_history(entry: &SystemEntry, saved: &SavedRun) -> Result<(), Failure> {
    if !entry.has_history {
        let reason = "its client guarantees are checked as invariants during the run";
        let message = format!("Histories are not supported for {}: {reason}", entry.title);
        return Err(Failure::Input(message));
    }
    node::require_history(saved)
}

fn play_one(mut saved: SavedRun, options: &Run) -> Result<RunResult, Failure> {
    let written = saved.clone();
    let end = apply_overrides(&mut saved, &options.common);
    let format =
        options.metrics.as_deref().map(MetricsFormat::of).transpose().map_err(Failure::Input)?;
    let entry = catalog::find(&saved.system).expect("the run has been validated");
    if options.history.is_some() {
        require_history(entry, &saved)?;
    }
    let trace = options.trace.as_deref().map(create).transpose()?;
    let history = options.history.as_deref().map(create).transpose()?;
    let metrics = options.metrics.as_deref().map(create).transpose()?.zip(format);
    let mut sim = source::open_with_ids(&saved)?;
    let impossible = impossible_state(entry, &saved);
    impossible.iter().for_each(|warning| output::print_warning("", &warning.message));
    // The digest recorded at the saved position reveals whether this version diverges.
    let shared = saved.position.filter(|it| matches!(end, RunEnd::Time(us) if it.at_us <= us));
    let mut stages = shared.map(RunEnd::SavedPosition).into_iter().chain([end]);
    // A user's code can exhaust the memory within one step, so the watchdog must stay on.
    let guard = saved.program.is_none().then(MemoryGuard::start);
    let stopped_at = stages.find_map(|end| play_to(&mut sim, end, guard.as_ref()));
    drop(guard);
    // A replay would exceed the limit too.
    let replays = !options.json && stopped_at.is_none();
    let final_run = SavedRun { names: saved.names.clone(), ..sim.save(OpensAt::Playhead) };
    let end = stopped_at.and(final_run.position).map_or(end, RunEnd::SavedPosition);
    let frame = sim.frame(scene::Window::default());
    let mut result = RunResult {
        verdict: verdict(&sim, &written, &frame, stopped_at),
        title: saved.title.clone(),
        system: entry.title,
        seed: saved.seed,
        config: sim.setup().config().clone(),
        frame,
        lanes: sim.timeline().lanes(),
        summary: if stopped_at.is_none() { summary(&mut sim) } else { String::new() },
        moves: MovesReport::of(&sim),
        alerts: sim.metrics().series().alerts,
        replies: if replays { playback::replies(sim.timeline()) } else { Vec::new() },
        lists_invariants: options.invariants,
        warnings: sim.setup().warnings().into_iter().chain(impossible).collect(),
        transcript: sim.timeline().transcript(),
        console: options.console,
        source: None,
        misstep: None,
        spreads: None,
        seed_violations: Vec::new(),
        saved: final_run,
        stopped_at,
    };
    seeds::add_to(&mut result, &saved, &written, options.seeds);
    if let Some((mut out, format)) = metrics {
        format.write(&sim, &mut out)?;
        out.finish()?;
    }
    if let Some(violation) = result.frame.violation.as_ref().filter(|_| saved.program.is_some()) {
        result.source = source_at(&mut sim, Seek::AfterStep(violation.step));
        let starter = options.common.source.starter(&saved);
        result.misstep = exercises::Misstep::find(&result.saved, violation.step, &starter);
    }
    // The trace and the history replay the run, in the memory that this frees.
    drop(sim);
    let digest = &result.frame.position.digest;
    if let Some(mut out) = trace {
        // A trace shows the moves anyway, and is replayed from its link.
        let link = source::link(&result.saved.without_solutions());
        let trace_options = TraceOptions { end, build: BUILD, link: link.as_deref() };
        let replayed = playback::trace::write(entry, &saved, &trace_options, &mut out)?;
        assert_eq!(&replayed, digest, "a replay is deterministic");
        out.finish()?;
    }
    if let Some(mut out) = history {
        write_history(entry, &saved, end, digest, &mut out)?;
        out.finish()?;
    }
    Ok(result)
}

fn write_history(
    entry: &SystemEntry,
    saved: &SavedRun,
    end: RunEnd,
    digest: &str,
    out: &mut dyn Write,
) -> Result<(), Failure> {
    let history = playback::history::write(entry.system, saved, end, out)?;
    assert_eq!(history.digest, digest, "a replay is deterministic");
    for key in history.omitted_keys {
        let message =
            format!("The history leaves out “{key}”, because it cannot hold a write to that key");
        output::print_warning("", &message);
    }
    Ok(())
}

/// `written` is the run before `--until` has moved its end.
fn verdict(
    sim: &Simulation,
    written: &SavedRun,
    frame: &Frame,
    stopped_at: Option<MemoryLimit>,
) -> RunVerdict {
    let Some(violation) = &frame.violation else {
        return match stopped_at {
            Some(limit) => {
                RunVerdict::NoVerdict(format!("The run reached the {limit} memory limit"))
            }
            None => match catalog::decks::tasks::fault_of_solution(written) {
                Some(reason) => RunVerdict::NoVerdict(reason),
                None => RunVerdict::of(sim, written, frame),
            },
        };
    };
    // Code that needs something that Synod lacks has not failed, nor has code whose problem throws.
    let played = sim.save(OpensAt::Playhead);
    if played.program.is_some()
        && catalog::user_node::ends_without_verdict(&played, frame.position.at_us)
    {
        return RunVerdict::NoVerdict(violation.evidence.as_str().trim_end_matches('.').to_owned());
    }
    RunVerdict::Violated
}

/// The warning for a run that starts from a state which cannot occur.
fn impossible_state(entry: &SystemEntry, saved: &SavedRun) -> Option<Warning> {
    let Ok(Some(verdict @ Verdict::Impossible(_))) = Verdict::of(entry.system, saved) else {
        return None;
    };
    let message =
        format!("{} {}", verdict.headline(entry.system.spec().given_state?), verdict.detail());
    Some(Warning { kind: WarningKind::ImpossibleState, message })
}

/// Applies `--until` and `--seed` to the run, and returns its end. With another seed,
/// recorded digests and the saved position no longer apply.
fn apply_overrides(saved: &mut SavedRun, options: &CommonOptions) -> RunEnd {
    saved.until_us = options.until_us.unwrap_or(saved.until_us);
    let end = match (saved.until_us, saved.position) {
        (0, Some(position)) if options.until_us.is_none() => RunEnd::SavedPosition(position),
        (0, None) if options.until_us.is_none() => RunEnd::Time(catalog::length_us(saved)),
        (us, _) => RunEnd::Time(us),
    };
    let Some(seed) = options.seed.filter(|seed| *seed != saved.seed) else { return end };
    saved.seed = seed;
    saved.digests.clear();
    saved.position = None;
    match end {
        RunEnd::SavedPosition(position) => RunEnd::Time(position.at_us),
        RunEnd::Time(_) => end,
    }
}

/// Returns the memory limit if the run stops there before its end.
fn play_to(sim: &mut Simulation, end: RunEnd, guard: Option<&MemoryGuard>) -> Option<MemoryLimit> {
    loop {
        let progress = match end {
            RunEnd::Time(us) => sim.advance(us, STEPS),
            RunEnd::SavedPosition(_) => sim.seek(Seek::SavedPosition, STEPS),
        };
        match progress.stop {
            StopReason::Reached | StopReason::Idle | StopReason::TimedOut => return None,
            StopReason::StepLimit if let Some(limit) = guard.and_then(MemoryGuard::exceeded) => {
                return Some(limit);
            }
            StopReason::StepLimit | StopReason::Violation | StopReason::ScriptedStop => {}
        }
    }
}

impl From<TraceError> for Failure {
    fn from(error: TraceError) -> Self {
        match error {
            TraceError::Unsupported(_) | TraceError::Open(_) => Self::Input(error.to_string()),
            TraceError::Write(error) => Self::Output(error),
        }
    }
}

/// The outcome of the user's last fault, if the run has reached it. Otherwise that of the whole run.
fn summary(sim: &mut Simulation) -> String {
    while !sim.plan_consequences(STEPS) {}
    let whole = sim.summary();
    // That outcome covers only a part of the run, and the harm may lie outside it.
    let omits_harm = |outcome: &view_model::Outcome| {
        whole.violation().is_some() && outcome.violation().is_none()
            || whole.loss().is_some() && outcome.loss().is_none()
    };
    match sim.consequences().outcome() {
        Some(outcome) if outcome.lanes.end_us <= sim.position().at_us && !omits_harm(outcome) => {
            outcome.text().into()
        }
        Some(_) | None if whole.lanes.lanes.is_empty() && whole.violation().is_none() => {
            String::new()
        }
        Some(_) | None => whole.text().into(),
    }
}
