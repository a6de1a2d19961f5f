//! `synod model-check`, which explores every state within bounds, and `synod shrink`, which shortens a
//! run that violates an invariant.

#![expect(clippy::disallowed_types, reason = "here time is the machine's, not the simulation's")]

use std::ffi::{OsStr, OsString};
use std::io::{self, IsTerminal, Write};
use std::time::{Duration, Instant};

use lab::fuzz::{LINEARIZABILITY, PROGRESS};
use lab::search::{Bounds, Counterexample, Disks, End, ModelChecker, Progress, Timeouts};
use lab::{Flaw, SystemEntry};
use lexopt::{Parser, ValueExt};
use sim::saved::alias::{standard_key, stored_key};
use sim::saved::{ClockMode, SavedRun, Setting};

use crate::{Failure, source};

pub(crate) const USAGE: &str = "\
Usage: synod model-check SYSTEM [--servers NUMBER] [--bug NAME] [--invariant NAME] [BOUNDS]
       synod model-check SYSTEM --from FILE|LINK [--invariant NAME] [BOUNDS]

Checks the invariants in every state that is reachable within the bounds (docs/search.md). The model
is untimed: messages, timeouts and fsyncs happen in any order. The search is breadth-first, so a
counterexample is as short as possible. It is printed with its steps and a link.
Exit status: 0 if no invariant is violated, 1 if one is, 2 if the arguments are invalid.

  --servers NUMBER     cluster size (default: depends on the system and the bug, usually 3)
  --bug NAME           inject this bug (docs/flaws.md), and use its default bounds
  --set KEY=VALUE      any other setting (docs/scenario.md); repeatable
  --invariant NAME     check only this invariant, such as \"Election Safety\"
  --from FILE|LINK     start from the end of this run and use its settings; it must have a stopped
                       clock and no violation, and its steps do not count toward the bounds

The default bounds allow one election and one log entry, without faults (ZooKeeper: one election,
one session and one write; Paxos: three ballots). The result states the bounds that were used.

  --timeouts LIST      maximum number of timeouts: a total, or a list such as
                       election=2,heartbeat=1, in which case no other timer fires
  --crashes NUMBER     maximum number of server crashes or power losses; servers may restart
  --drops NUMBER       maximum number of lost messages
  --duplicates NUMBER  maximum number of duplicated messages
  --disks any|fast     any: an fsync completes at any time; fast: before any other event except a
                       crash of its server, which lets the check go much deeper
  --ask COMMAND        a client command, such as \"c1 put x 1 to leader\", or \"c1 create /a\" in
                       ZooKeeper; repeatable; - for none
  --max-states NUMBER  state limit (default: usually 10000000, which needs up to 400 MB)
  --max-depth NUMBER   maximum number of steps from the start
";

pub(crate) const USAGE_SHRINK: &str = "\
Usage: synod shrink FILE|LINK

Minimises a run that violates an invariant, and prints its steps and a link. The result violates
the same invariant first, and no one, two or three of its steps can be removed. Shrinking also tries
similar, shorter runs, and takes up to a minute.

The result has a stopped clock, so that every step is explicit. If the violation depends on timing,
shrinking instead removes interventions and tries other times and seeds. A run that makes no
progress, or whose history is not linearizable, is shrunk by the fuzzer (docs/sweep.md).
";

const OPTIONS: [&str; 15] = [
    "from",
    "servers",
    "bug",
    "flaw",
    "set",
    "invariant",
    "promise",
    "timeouts",
    "crashes",
    "drops",
    "duplicates",
    "disks",
    "ask",
    "max-states",
    "max-depth",
];

/// True if `synod model-check` has this option.
pub(crate) fn is_option(name: &str) -> bool {
    OPTIONS.contains(&name)
}

/// Options of `synod model-check`, as they were given.
#[derive(Clone, Default)]
pub(crate) struct ModelCheckOptions {
    from: Option<OsString>,
    flaw: Option<String>,
    invariant: Option<String>,
    settings: Vec<Setting>,
    timeouts: Option<Timeouts>,
    crashes: Option<u8>,
    drops: Option<u8>,
    duplicates: Option<u8>,
    disks: Option<Disks>,
    asked: Option<Vec<String>>,
    states: Option<u64>,
    depth: Option<u32>,
}

/// A search that is ready to begin.
pub(crate) struct ModelCheck {
    entry: &'static SystemEntry,
    flaw: Option<&'static Flaw>,
    checker: ModelChecker,
    run: SavedRun,
    bounds: Bounds,
}

impl ModelCheckOptions {
    /// Reads the value of this option.
    pub(crate) fn take(&mut self, option: &str, words: &mut Parser) -> Result<(), lexopt::Error> {
        let value = words.value()?;
        match option {
            "from" => self.from = Some(value),
            "servers" => self.settings.push(setting("servers", &value.string()?)),
            "bug" | "flaw" => self.flaw = Some(value.string()?),
            "set" => self.settings.push(value.parse_with(read_setting)?),
            "invariant" | "promise" => self.invariant = Some(value.string()?),
            "timeouts" => self.timeouts = Some(value.parse_with(read_timeouts)?),
            "crashes" => self.crashes = Some(value.parse_with(read_count)?),
            "drops" => self.drops = Some(value.parse_with(read_count)?),
            "duplicates" => self.duplicates = Some(value.parse_with(read_count)?),
            "disks" => self.disks = Some(value.parse_with(read_disks)?),
            "ask" => {
                let asked = self.asked.get_or_insert_default();
                asked.extend(Some(value.string()?).filter(|words| words != "-"));
            }
            "max-states" => self.states = Some(value.parse_with(read_states)?),
            "max-depth" => self.depth = Some(value.parse_with(read_depth)?),
            _ => unreachable!("every option is listed"),
        }
        Ok(())
    }

    /// Prepares the search of the system with this name.
    pub(crate) fn prepare(self, name: &str) -> Result<ModelCheck, Failure> {
        let wrong = |why: String| Failure::Words(why, USAGE);
        let known = catalog::find(name);
        let known = known.and_then(|entry| Some((entry, entry.search?)));
        let (entry, checker) = known.ok_or_else(|| wrong(source::unknown_system(name)))?;
        let start = self.from.as_deref().map(source::open).transpose()?;
        let flaw = match &start {
            None => self.flaw.as_deref(),
            Some(start) => self.check_start(entry, start).map_err(wrong)?,
        };
        let flaw = flaw.map(|name| find_flaw(entry, name)).transpose().map_err(wrong)?;
        let (usual_run, usual) = (checker.usual)(flaw.map(|flaw| flaw.name));
        let mut run = start.unwrap_or(usual_run);
        for mut setting in self.settings {
            if setting.key == "servers" {
                setting.key = catalog::size_key(entry);
            }
            match run.config.iter_mut().find(|there| there.key == setting.key) {
                Some(there) => *there = setting,
                None => run.config.push(setting),
            }
        }
        let bounds = Bounds {
            states: self.states.unwrap_or(usual.states),
            depth: self.depth.unwrap_or(usual.depth),
            crashes: self.crashes.unwrap_or(usual.crashes),
            drops: self.drops.unwrap_or(usual.drops),
            duplicates: self.duplicates.unwrap_or(usual.duplicates),
            timeouts: self.timeouts.unwrap_or(usual.timeouts),
            disks: self.disks.unwrap_or(usual.disks),
            workload: self.asked.unwrap_or(usual.workload),
            invariant: self.invariant,
        };
        // Reports everything that is wrong with the settings before the search begins.
        (checker.begin)(&run, &bounds).map_err(|why| wrong(why.to_string()))?;
        Ok(ModelCheck { entry, flaw, checker, run, bounds })
    }

    /// Checks that a search of this system can begin at the end of this run. Returns the bug that
    /// is injected in the run, if any.
    fn check_start<'a>(
        &self,
        entry: &SystemEntry,
        start: &'a SavedRun,
    ) -> Result<Option<&'a str>, String> {
        if start.lab != entry.name {
            return Err(format!("The --from run is for {}, not {}", start.lab, entry.name));
        }
        if !self.settings.is_empty() || self.flaw.is_some() {
            return Err("--from takes its settings from the run, so it cannot be combined with \
                 --servers, --set or --bug"
                .to_owned());
        }
        let flaw = start.config.iter().rev().find(|setting| setting.key == "flaw");
        Ok(flaw.map(|setting| &*setting.value).filter(|name| *name != "none"))
    }
}

/// The injected bug with this name, or an error that lists the system's bugs.
pub(crate) fn find_flaw(entry: &'static SystemEntry, name: &str) -> Result<&'static Flaw, String> {
    let names = || entry.flaws.iter().map(|flaw| flaw.name).collect::<Vec<_>>().join(", ");
    let known = entry.flaws.iter().find(|flaw| flaw.name == name);
    known.ok_or_else(|| format!("Unknown bug “{name}” (choose from {})", names()))
}

fn setting(key: &str, value: &str) -> Setting {
    Setting { key: key.to_owned(), value: value.to_owned() }
}

fn read_setting(text: &str) -> Result<Setting, String> {
    let parts = text.split_once('=').map(|(key, value)| setting(stored_key(key), value));
    parts.ok_or_else(|| "enter KEY=VALUE, such as noop=off".to_owned())
}

fn read_count(text: &str) -> Result<u8, String> {
    text.parse().map_err(|_| "enter a whole number from 0 to 255".to_owned())
}

fn read_disks(text: &str) -> Result<Disks, String> {
    match text.to_lowercase().as_str() {
        "any" => Ok(Disks::Any),
        "fast" => Ok(Disks::Fast),
        _ => Err("choose from any, fast".to_owned()),
    }
}

fn read_depth(text: &str) -> Result<u32, String> {
    let depth = text.parse().ok().filter(|depth| 0 < *depth);
    depth.ok_or_else(|| "enter a positive whole number".to_owned())
}

fn read_states(text: &str) -> Result<u64, String> {
    let states = text.parse().ok().filter(|states| (1..=Bounds::STATES_MAX).contains(states));
    states.ok_or_else(|| format!("enter a whole number from 1 to {}", Bounds::STATES_MAX))
}

fn read_timeouts(text: &str) -> Result<Timeouts, String> {
    if let Ok(any) = text.parse() {
        return Ok(Timeouts::Any(any));
    }
    let one = |part: &str| {
        let (name, most) = part.split_once('=')?;
        Some((name.to_owned(), most.parse().ok()?))
    };
    let list = text.split(',').map(one).collect::<Option<Vec<_>>>();
    list.map(Timeouts::Each).ok_or_else(|| {
        "enter a number, such as 2, or a list, such as election=2,heartbeat=1".to_owned()
    })
}

/// Number of states explored between two looks at the clock.
const SLICE: u64 = 20_000;
/// Shortest time between two progress messages.
const SILENCE: Duration = Duration::from_secs(2);

/// Searches and writes the result. Returns true if an invariant is violated.
pub(crate) fn check(job: &ModelCheck, out: &mut dyn Write) -> Result<bool, Failure> {
    let ModelCheck { entry, flaw, checker, run, bounds } = job;
    let begun = (checker.begin)(run, bounds);
    let mut search = begun.map_err(|why| Failure::Run(why.to_string()))?;
    let (began, mut said) = (Instant::now(), Instant::now());
    let progress = loop {
        let progress = search.advance(SLICE);
        if progress.end.is_some() {
            break progress;
        }
        if SILENCE <= said.elapsed() {
            said = Instant::now();
            say_progress(&progress, began.elapsed());
        }
    };
    let took = began.elapsed();
    match search.found() {
        None => {
            writeln!(out, "{}: {}", entry.title, nothing(&progress))?;
            if let Some(flaw) = flaw.filter(|flaw| !flaw.searched) {
                writeln!(
                    out,
                    "This bug needs a longer run than a model check usually reaches. Fuzzing \
                     finds it: synod fuzz {} --bug {} --seeds 0..20000",
                    entry.name, flaw.name
                )?;
            }
        }
        Some(found) => say_found(entry, *flaw, found, out)?,
    }
    if !run.script.is_empty() {
        writeln!(out, "The script of this run is ignored; only its settings apply.")?;
    }
    writeln!(out, "Bounds: {}.", said_bounds(run, bounds))?;
    let Progress { states, steps, depth, .. } = progress;
    let (ms, rate) = (took.as_millis(), rate(states, took));
    let (secs, ms) = (ms / 1_000, ms % 1_000);
    writeln!(out, "States {states}, steps {steps}, depth {depth}.")?;
    writeln!(out, "Time {secs}.{ms:03} s, {rate} states/s.")?;
    Ok(search.found().is_some())
}

/// The result of a search that found nothing. It claims no more than the bounds allow.
fn nothing(progress: &Progress) -> String {
    let Progress { states, depth, frontier, end, .. } = progress;
    match end {
        Some(End::Depth) => format!(
            "no violation in {states} states, up to the depth limit of {depth} steps; {frontier} \
             states were not expanded."
        ),
        Some(End::States) => format!(
            "no violation in {states} states, up to the state limit; {frontier} states were not \
             expanded."
        ),
        Some(End::Complete | End::Found) | None => format!(
            "no violation in {states} states, which are all reachable states within the bounds; \
             the maximum depth is {depth} steps."
        ),
    }
}

/// A number with its noun: `1 crash`, `2 crashes`.
fn count(number: u8, noun: &str, plural_suffix: &str) -> String {
    format!("{number} {noun}{}", if number == 1 { "" } else { plural_suffix })
}

fn said_bounds(run: &SavedRun, bounds: &Bounds) -> String {
    let settings =
        run.config.iter().map(|Setting { key, value }| format!("{} {value}", standard_key(key)));
    let mut parts: Vec<String> = settings.collect();
    let before = run.interventions.len();
    parts.extend((0 < before).then(|| format!("a prefix of {before} steps")));
    match &bounds.timeouts {
        Timeouts::Any(most) => parts.push(count(*most, "timeout", "s")),
        Timeouts::Each(list) => {
            parts.extend(
                list.iter().map(|(name, most)| count(*most, &format!("{name} timeout"), "s")),
            );
        }
    }
    let Bounds { crashes, drops, duplicates, workload, .. } = bounds;
    parts.push(count(*crashes, "crash", "es"));
    parts.push(count(*drops, "drop", "s"));
    parts.push(count(*duplicates, "duplicate", "s"));
    parts.extend((bounds.disks == Disks::Fast).then(|| "fast disks".to_owned()));
    parts.extend(workload.iter().map(|words| format!("“{words}”")));
    parts.extend(bounds.invariant.iter().map(|invariant| format!("only {invariant}")));
    parts.join(", ")
}

fn say_found(
    entry: &SystemEntry,
    flaw: Option<&Flaw>,
    found: &Counterexample,
    out: &mut dyn Write,
) -> io::Result<()> {
    let Counterexample { invariant, words, run } = found;
    let broken = flaw.map_or(entry.title, |flaw| flaw.label);
    let run = SavedRun { title: format!("{broken}: {invariant}"), ..run.clone() };
    let count = run.interventions.len();
    writeln!(out, "{invariant} is violated after {count} steps: {words}.")?;
    say_steps(&run, out)
}

/// The steps of a run, numbered, and its link.
fn say_steps(run: &SavedRun, out: &mut dyn Write) -> io::Result<()> {
    for (nth, intervention) in (1..).zip(&run.interventions) {
        writeln!(out, "{nth:>4}  {}", intervention.words)?;
    }
    match source::link(run) {
        Some(link) => writeln!(out, "\nLink\n  {link}\n"),
        None => writeln!(out, "\nThe run is too long for a link.\n"),
    }
}

/// Shrinks a run and writes the result.
pub(crate) fn shrink(name: &OsStr, out: &mut dyn Write) -> Result<(), Failure> {
    let run = source::open(name)?;
    let checker = catalog::find(&run.lab)
        .and_then(|system| system.search)
        .ok_or_else(|| Failure::Run(format!("Shrinking is not supported for {}", run.lab)))?;
    let Some(short) = (checker.shrink)(&run) else { return shrink_with_fuzzer(&run, out) };
    let (invariant, words, before) = (short.invariant, &short.words, short.steps_before);
    let count = short.run.interventions.len();
    match short.run.clock {
        ClockMode::Stopped => writeln!(out, "{invariant}: shrunk from {before} to {count} steps.")?,
        ClockMode::Runs => say_timed(invariant, &run, &short.run, out)?,
    }
    writeln!(out, "Violation: {words}.")?;
    say_steps(&short.run, out)?;
    Ok(())
}

/// Shrinks a run whose violation shows only at its end.
fn shrink_with_fuzzer(run: &SavedRun, out: &mut dyn Write) -> Result<(), Failure> {
    let fuzzer = catalog::find(&run.lab).and_then(|system| system.fuzz);
    let found = [PROGRESS, LINEARIZABILITY].iter().find_map(|invariant| {
        let (short, found) = (fuzzer?.shrink)(run, invariant);
        Some((short, found?))
    });
    let (short, found) =
        found.ok_or_else(|| Failure::Run("This run violates no invariant".to_owned()))?;
    say_timed(found.invariant, run, &short, out)?;
    writeln!(out, "Violation: {}.", found.words)?;
    say_steps(&short, out)?;
    Ok(())
}

fn say_timed(
    invariant: &str,
    before: &SavedRun,
    short: &SavedRun,
    out: &mut dyn Write,
) -> io::Result<()> {
    let [count, before] = [short, before].map(|run| run.interventions.len());
    writeln!(
        out,
        "{invariant}: shrunk from {before} to {count} interventions; the violation depends on \
         timing."
    )
}

fn rate(states: u64, took: Duration) -> u64 {
    let ms = u64::try_from(took.as_millis()).unwrap_or(u64::MAX).max(1);
    states * 1_000 / ms
}

/// Errors are ignored: if standard error is closed, nobody reads the progress.
fn say_progress(progress: &Progress, took: Duration) {
    let end = if io::stderr().is_terminal() { "\r" } else { "\n" };
    let Progress { states, depth, frontier, .. } = progress;
    let rate = rate(*states, took);
    let line = format!("{states} states, depth {depth}, {frontier} queued, {rate} states/s{end}");
    drop(io::stderr().lock().write_all(line.as_bytes()));
}
