//! Reads the command line: commands, options and their help, from one table.

use std::ffi::{OsStr, OsString};
use std::ops::Range;

use lab::linear::{Bound, Model};
use lexopt::{Arg, Parser, ValueExt};
use sim::saved::check::TIME_US_MAX;
use sim::saved::duration::parse_us;

use crate::Failure;
use crate::batch;
use crate::check_history::{self, Asked};
use crate::draw::{self, Drawing, theme};
use crate::experiment::{self, ExperimentOptions};
use crate::fuzz::Fuzz;
use crate::memory::MemoryLimit;
use crate::metrics::MetricsFormat;
use crate::model_check::{self, ModelCheck, ModelCheckOptions};
use crate::model_check_help;
use crate::replay::Replay;
use crate::serve::{self, Serve};
use crate::source::{self, is_dash};

/// A command with its arguments.
pub(crate) enum Command {
    /// Show the help, or that of one command.
    Help(Option<Topic>),
    /// Show the name of this build.
    Version,
    /// Play a run.
    Run(Wanted),
    /// Turn a run into a link.
    Link {
        /// The run.
        run: OsString,
        /// The address to put before it.
        base: Option<String>,
    },
    /// Write a run as a file.
    Show(OsString),
    /// Draw the stage of a run.
    Draw(Box<Drawing>),
    /// List the scenarios, or write one of them.
    Scenarios(Option<String>),
    /// Fuzz a system with many seeds.
    Fuzz(Fuzz),
    /// Check whether a history is linearizable.
    CheckHistory(Asked),
    /// Play a recording of a real server.
    Replay(Replay),
    /// Explore every state within bounds.
    ModelCheck(Box<ModelCheck>),
    /// Shrink a run that violates an invariant.
    Shrink(OsString),
    /// Answer a question with many runs.
    Experiment(Box<experiment::Wanted>),
    /// Serve the page on this machine.
    Serve(Serve),
}

/// Options of `synod run`.
#[derive(Clone)]
pub(crate) struct Wanted {
    /// The run.
    pub(crate) run: OsString,
    /// End of the run, in microseconds.
    pub(crate) until_us: Option<u64>,
    /// A seed instead of the run's own.
    pub(crate) seed: Option<u64>,
    /// How many seeds to compare the metrics with.
    pub(crate) seeds: Option<usize>,
    /// File for the trace.
    pub(crate) trace: Option<OsString>,
    /// File for the history of the clients.
    pub(crate) history: Option<OsString>,
    /// File for the metrics, and its format.
    pub(crate) metrics: Option<(OsString, MetricsFormat)>,
    /// The run stops early if it takes more.
    pub(crate) max_memory: MemoryLimit,
}

/// A command that has a help text.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Topic {
    Run,
    Link,
    Show,
    Draw,
    Scenarios,
    Fuzz,
    History,
    CheckHistory,
    Replay,
    ModelCheck,
    Shrink,
    Experiment,
    Serve,
}

const TOPICS: [(&str, Topic, &str); 13] = [
    ("run", Topic::Run, RUN),
    ("link", Topic::Link, LINK),
    ("show", Topic::Show, SHOW),
    ("draw", Topic::Draw, DRAW),
    ("scenarios", Topic::Scenarios, SCENARIOS),
    ("fuzz", Topic::Fuzz, FUZZ),
    ("history", Topic::History, check_history::USAGE_HISTORY),
    ("check-history", Topic::CheckHistory, check_history::USAGE),
    ("replay", Topic::Replay, REPLAY),
    ("model-check", Topic::ModelCheck, model_check::USAGE),
    ("shrink", Topic::Shrink, model_check::USAGE_SHRINK),
    ("experiment", Topic::Experiment, experiment::USAGE),
    ("serve", Topic::Serve, serve::USAGE),
];

/// Other names of commands, which the help does not list.
const ALIASES: [(&str, Topic); 2] = [("sweep", Topic::Fuzz), ("search", Topic::ModelCheck)];

const ALL: &str = "\
Usage: synod COMMAND

  run FILE|LINK       run a scenario and check its invariants
  link FILE           convert a run to a link
  show LINK           convert a link to a scenario file
  draw FILE|LINK      draw the cluster at a given time, as SVG
  scenarios [NAME]    list the built-in scenarios, or print one
  fuzz SYSTEM         check the invariants under random faults, for many seeds
  history FILE|LINK   run a scenario and write its client history
  check-history FILE.jsonl --model MODEL
                      check a client history for linearizability
  replay SYSTEM FILE.jsonl
                      replay a recording of a real server and report differences
  model-check SYSTEM  check the invariants in every reachable state, within bounds
  shrink FILE|LINK    minimise a run that violates an invariant
  experiment NAME     compare cluster sizes or timeouts over many runs
  serve PAGE          serve a built page on localhost
  help [COMMAND]      show this help, or the help of a command

A run is a scenario file (docs/scenario.md), a link, or the part of a link from #s= on. Use - to
read it from standard input.
Exit status: 0 on success, 1 if an invariant was violated, 2 if the arguments or input are invalid.
";

const RUN: &str = "\
Usage: synod run FILE|LINK [--until TIME] [--seed NUMBER] [--seeds NUMBER] [--trace OUT.jsonl]
                 [--history OUT.jsonl] [--metrics OUT.csv|OUT.prom] [--max-memory MB]

Runs a scenario and reports its digest, invariants, plan, alerts, metrics and link. For a comparison
it reports both runs and how they differ, but writes output files only for the first.

  --until TIME         simulated time to run, such as 30s, 500ms or 2min (default: the scenario's
                       `until`, else the shared moment, else 10s)
  --seed NUMBER        override the scenario's seed
  --seeds NUMBER       also run this many seeds, from 1 to 10000, and show the median and the 10th
                       to 90th percentile beside each metric
  --trace OUT.jsonl    write every step as a line of JSON (docs/trace.md)
  --history OUT.jsonl  write the client history (docs/history.md)
  --metrics OUT        write metrics over time, with etcd's names (docs/metrics.md): in the
                       Prometheus text format if OUT ends in .prom or .txt, otherwise as CSV
  --max-memory MB      stop early at this much memory, and report the run so far (default: 2048).
                       The exit status is then 2, unless an invariant was violated

One of the output files may be - for standard output. The report then goes to standard error.
";

const LINK: &str = "\
Usage: synod link FILE [--base URL]

Prints the run as a link: the fragment from #s= on, or with --base the full URL.
";

const SHOW: &str = "\
Usage: synod show LINK

Prints the run in a link as a scenario file (docs/scenario.md).
";

const DRAW: &str = "\
Usage: synod draw FILE|LINK [--at TIME] [-o OUT.svg] [--theme NAME] [--size WIDTHxHEIGHT] [--logs]
       synod draw FILE|LINK --view sequence [--format NAME] [--from TIME] [--to TIME] [-o OUT]

Draws the cluster or the sequence diagram as the page does, as a self-contained file.

  --at TIME            simulated time, such as 2s or 583ms (default: the shared moment, else the
                       end of the run)
  -o, --out OUT.svg    output file (default: standard output)
  --theme NAME         light, dark or projector, which is three times as large (default: light)
  --size WIDTHxHEIGHT  layout size, from 240x180 to 4000x3000 (default: 960x600, or 640x400 for
                       projector)
  --logs               include the table of logs, ballots or certificates
  --view NAME          cluster or sequence (default: cluster)
  --format NAME        svg, mermaid or shiviz, for a sequence diagram (default: svg)
  --from, --to TIME    the range of a sequence diagram (default: the whole run)
";

const SCENARIOS: &str = "\
Usage: synod scenarios [NAME]

Lists the built-in scenarios, or prints the file of one.
";

const FUZZ: &str = "\
Usage: synod fuzz SYSTEM [--seeds A..B] [--bug NAME] [--jobs NUMBER]
       synod fuzz SYSTEM --bugs [--write FILE] [--seeds A..B] [--jobs NUMBER]

Generates a cluster, settings, a network, clients and faults from each seed, runs it, and checks
every invariant (docs/sweep.md). Prints each violation with a link to its run, then how often each
fault was injected and each coverage goal was reached.

  --seeds A..B   seeds from A up to, but not including, B (default: 0..1000, or 0..20000 with --bugs)
  --bug NAME     inject this bug (docs/flaws.md)
  --jobs NUMBER  number of threads, which does not affect the results (default: one per CPU)
  --bugs         inject each bug in turn and fuzz until it violates an invariant; exit status 1
                 if a bug is not found
  --write FILE   write the report of --bugs to a file (default: standard output)
";

const REPLAY: &str = "\
Usage: synod replay SYSTEM FILE.jsonl

Replays a recording of a real server (docs/recording.md), compares every result and event with the
recording, and prints one line per difference.
Exit status: 0 if nothing differs, 1 if something does, 2 if the arguments or recording are invalid.
";

/// The help of a command, or of the whole program.
pub(crate) fn help(topic: Option<Topic>) -> &'static str {
    if topic == Some(Topic::ModelCheck) {
        return &model_check_help::MODEL_CHECK;
    }
    let of = |topic| TOPICS.iter().find(|(_, known, _)| *known == topic).map(|(.., text)| *text);
    topic.and_then(of).unwrap_or(ALL)
}

/// Reads a command line.
pub(crate) fn read(mut words: Parser) -> Result<Command, Failure> {
    let wrong = |why: String| Failure::Words(why, ALL);
    let Some(first) = words.next().map_err(|error| wrong(error.to_string()))? else {
        return Err(wrong("Missing command".to_owned()));
    };
    let name = match first {
        Arg::Long("help") | Arg::Short('h') => return nothing_more(words, Command::Help(None)),
        Arg::Long("version") | Arg::Short('V') => return nothing_more(words, Command::Version),
        Arg::Value(name) => name,
        Arg::Short(_) | Arg::Long(_) => return Err(wrong(first.unexpected().to_string())),
    };
    if name == "help" {
        let asked = Operands::read(words, None)?;
        return match asked.one()?.as_deref() {
            None => Ok(Command::Help(None)),
            Some(name) => Ok(Command::Help(Some(topic(name)?))),
        };
    }
    let topic = topic(&name)?;
    let operands = Operands::read(words, Some(topic))?;
    if operands.help { Ok(Command::Help(Some(topic))) } else { operands.command(topic) }
}

fn topic(name: &OsStr) -> Result<Topic, Failure> {
    let mut names = TOPICS.iter().map(|(known, topic, _)| (*known, *topic)).chain(ALIASES);
    names
        .find(|(known, _)| name == *known)
        .map(|(_, topic)| topic)
        .ok_or_else(|| Failure::Words(format!("Unknown command “{}”", name.display()), ALL))
}

fn nothing_more(mut words: Parser, command: Command) -> Result<Command, Failure> {
    match words.next() {
        Ok(None) => Ok(command),
        Ok(Some(further)) => Err(Failure::Words(further.unexpected().to_string(), ALL)),
        Err(error) => Err(Failure::Words(error.to_string(), ALL)),
    }
}

/// The arguments after the name of a command.
#[derive(Default)]
struct Operands {
    topic: Option<Topic>,
    help: bool,
    plain: Vec<OsString>,
    until_us: Option<u64>,
    seed: Option<u64>,
    trace: Option<OsString>,
    base: Option<String>,
    drawing: Drawing,
    seeds: Option<Range<u64>>,
    seed_count: Option<usize>,
    flaw: Option<String>,
    jobs: Option<usize>,
    all_flaws: bool,
    write: Option<OsString>,
    history: Option<OsString>,
    metrics: Option<OsString>,
    model: Option<Model>,
    max_memory: MemoryLimit,
    bound: Option<Bound>,
    search: ModelCheckOptions,
    port: Option<u16>,
    experiment: ExperimentOptions,
}

/// True if this command plays a run to its end.
fn plays(topic: Option<Topic>) -> bool {
    matches!(topic, Some(Topic::Run | Topic::History))
}

impl Operands {
    fn read(mut words: Parser, topic: Option<Topic>) -> Result<Self, Failure> {
        let mut operands = Self { topic, ..Self::default() };
        loop {
            match operands.take(&mut words) {
                Ok(true) => {}
                Ok(false) => return Ok(operands),
                Err(error) => return Err(operands.wrong(&error.to_string())),
            }
        }
    }

    /// Reads the next argument. Returns false if there is none.
    fn take(&mut self, words: &mut Parser) -> Result<bool, lexopt::Error> {
        let topic = self.topic;
        let Some(word) = words.next()? else { return Ok(false) };
        match word {
            Arg::Value(operand) => self.plain.push(operand),
            Arg::Long("help") | Arg::Short('h') => self.help = true,
            Arg::Long("until") if plays(topic) => {
                self.until_us = Some(words.value()?.parse_with(read_time)?);
            }
            Arg::Long("seed") if plays(topic) => {
                self.seed = Some(words.value()?.parse_with(read_seed)?);
            }
            Arg::Long("seeds") if topic == Some(Topic::Run) => {
                self.seed_count = Some(words.value()?.parse_with(catalog::batch::read_seeds)?);
            }
            Arg::Long("trace") if topic == Some(Topic::Run) => self.trace = Some(words.value()?),
            Arg::Long("history") if topic == Some(Topic::Run) => {
                self.history = Some(words.value()?);
            }
            Arg::Long("metrics") if topic == Some(Topic::Run) => {
                self.metrics = Some(words.value()?);
            }
            Arg::Long("out") | Arg::Short('o') if topic == Some(Topic::History) => {
                self.history = Some(words.value()?);
            }
            Arg::Long("model") if topic == Some(Topic::CheckHistory) => {
                self.model = Some(words.value()?.parse_with(read_model)?);
            }
            Arg::Long("max-memory") if matches!(topic, Some(Topic::Run | Topic::History)) => {
                self.max_memory = words.value()?.parse()?;
            }
            Arg::Long("max-states") if topic == Some(Topic::CheckHistory) => {
                self.bound = Some(words.value()?.parse_with(read_bound)?);
            }
            Arg::Long("at" | "to") if topic == Some(Topic::Draw) => {
                self.drawing.at_us = Some(words.value()?.parse_with(read_time)?);
            }
            Arg::Long("out") | Arg::Short('o') if topic == Some(Topic::Draw) => {
                self.drawing.out = Some(words.value()?);
            }
            Arg::Long("from") if topic == Some(Topic::Draw) => {
                self.drawing.from_us = Some(words.value()?.parse_with(read_time)?);
            }
            Arg::Long("view") if topic == Some(Topic::Draw) => {
                self.drawing.view = words.value()?.parse_with(draw::view)?;
            }
            Arg::Long("format") if topic == Some(Topic::Draw) => {
                self.drawing.format = words.value()?.parse_with(draw::format)?;
            }
            Arg::Long("theme") if topic == Some(Topic::Draw) => {
                self.drawing.theme = words.value()?.parse_with(theme)?;
            }
            Arg::Long("size") if topic == Some(Topic::Draw) => {
                self.drawing.size = Some(words.value()?.parse_with(read_size)?);
            }
            Arg::Long("logs") if topic == Some(Topic::Draw) => self.drawing.logs = true,
            Arg::Long("base") if topic == Some(Topic::Link) => {
                self.base = Some(words.value()?.string()?);
            }
            Arg::Long("seeds") if topic == Some(Topic::Fuzz) => {
                self.seeds = Some(words.value()?.parse_with(read_seeds)?);
            }
            Arg::Long("bug" | "flaw") if topic == Some(Topic::Fuzz) => {
                self.flaw = Some(words.value()?.string()?);
            }
            Arg::Long("bugs" | "flaws") if topic == Some(Topic::Fuzz) => self.all_flaws = true,
            Arg::Long("write") if topic == Some(Topic::Fuzz) => self.write = Some(words.value()?),
            Arg::Long("jobs") if matches!(topic, Some(Topic::Fuzz | Topic::Experiment)) => {
                self.jobs = Some(words.value()?.parse_with(read_jobs)?);
            }
            Arg::Long("port") if topic == Some(Topic::Serve) => {
                self.port = Some(words.value()?.parse_with(read_port)?);
            }
            Arg::Long(name) if topic == Some(Topic::ModelCheck) && model_check::is_option(name) => {
                let name = name.to_owned();
                self.search.take(&name, words)?;
            }
            Arg::Long(name) if topic == Some(Topic::Experiment) && experiment::is_option(name) => {
                let name = name.to_owned();
                self.experiment.take(&name, words)?;
            }
            Arg::Short(_) | Arg::Long(_) => return Err(word.unexpected()),
        }
        Ok(true)
    }

    fn command(self, topic: Topic) -> Result<Command, Failure> {
        if topic == Topic::Fuzz {
            return self.fuzz().map(Command::Fuzz);
        }
        if topic == Topic::ModelCheck {
            let name = self.one()?.ok_or_else(|| self.wrong("Missing system name"))?;
            let job = self.search.clone().prepare(&name.display().to_string());
            return job.map(|job| Command::ModelCheck(Box::new(job)));
        }
        if topic == Topic::Replay {
            return self.replay().map(Command::Replay);
        }
        if topic == Topic::Experiment {
            let wanted = self.experiment.wanted(&self.plain, self.jobs);
            return wanted.map(|wanted| Command::Experiment(Box::new(wanted)));
        }
        if topic == Topic::Serve {
            return self.serve().map(Command::Serve);
        }
        let run = self.one()?;
        let needed = || self.wrong("Missing file or link");
        match topic {
            Topic::Run => {
                let run = run.ok_or_else(needed)?;
                let dashes = [&self.trace, &self.history, &self.metrics].into_iter().flatten();
                if dashes.filter(|out| is_dash(out)).count() > 1 {
                    return Err(self.wrong(
                        "Only one of --trace, --history and --metrics can write to standard \
                         output",
                    ));
                }
                let Self {
                    until_us,
                    seed,
                    seed_count: seeds,
                    trace,
                    history,
                    metrics,
                    max_memory,
                    ..
                } = self;
                let format = MetricsFormat::of;
                let metrics = metrics.map(|out| (out.clone(), format(&out)));
                Ok(Command::Run(Wanted {
                    run,
                    until_us,
                    seed,
                    seeds,
                    trace,
                    history,
                    metrics,
                    max_memory,
                }))
            }
            Topic::History => {
                let (run, history) = (run.ok_or_else(needed)?, self.history);
                let history = Some(history.unwrap_or_else(|| "-".into()));
                let Self { until_us, seed, max_memory, .. } = self;
                Ok(Command::Run(Wanted {
                    run,
                    until_us,
                    seed,
                    seeds: None,
                    trace: None,
                    history,
                    metrics: None,
                    max_memory,
                }))
            }
            Topic::Link => Ok(Command::Link { run: run.ok_or_else(needed)?, base: self.base }),
            Topic::Draw => Ok(Command::Draw(Box::new(Drawing {
                run: run.ok_or_else(needed)?,
                ..self.drawing
            }))),
            Topic::Show => Ok(Command::Show(run.ok_or_else(needed)?)),
            Topic::Scenarios => {
                let name = run.map(|name| name.display().to_string());
                Ok(Command::Scenarios(name))
            }
            Topic::CheckHistory => {
                let file = run.ok_or_else(|| self.wrong("Missing file"))?;
                let model = self.model;
                let model = model.ok_or_else(|| self.wrong("Missing option --model"))?;
                let bound = self.bound.unwrap_or(Bound::USUAL);
                Ok(Command::CheckHistory(Asked { file, model, bound }))
            }
            Topic::Shrink => Ok(Command::Shrink(run.ok_or_else(needed)?)),
            Topic::Fuzz | Topic::ModelCheck | Topic::Replay | Topic::Experiment | Topic::Serve => {
                unreachable!("they have their own parsers")
            }
        }
    }

    fn fuzz(self) -> Result<Fuzz, Failure> {
        let name = self.one()?.ok_or_else(|| self.wrong("Missing system name"))?;
        let name = name.display();
        let known = catalog::find(&name.to_string());
        let known = known.and_then(|entry| Some((entry, entry.fuzz?)));
        let Some((entry, fuzzer)) = known else {
            return Err(self.wrong(&source::unknown_system(&name.to_string())));
        };
        if let Some(name) = &self.flaw {
            model_check::find_flaw(entry, name).map_err(|why| self.wrong(&why))?;
        }
        if self.all_flaws && self.flaw.is_some() {
            return Err(self.wrong("Use either --bug or --bugs, not both"));
        }
        if self.write.is_some() && !self.all_flaws {
            return Err(self.wrong("--write requires --bugs"));
        }
        let Self { seeds, flaw, jobs, all_flaws, write, .. } = self;
        let usual = if all_flaws { 0..20_000 } else { 0..1_000 };
        let (seeds, jobs) = (seeds.unwrap_or(usual), jobs.unwrap_or_else(batch::processors));
        Ok(Fuzz { entry, fuzzer, seeds, flaw, jobs, all_flaws, write })
    }

    fn replay(self) -> Result<Replay, Failure> {
        let (name, file) = match self.plain.as_slice() {
            [] => return Err(self.wrong("Missing system name")),
            [_] => return Err(self.wrong("Missing file")),
            [name, file] => (name.display().to_string(), file.clone()),
            [_, _, third, ..] => {
                let third = third.display();
                return Err(self.wrong(&format!("Unexpected argument “{third}”")));
            }
        };
        let play = catalog::find(&name).and_then(|system| system.replay);
        let play =
            play.ok_or_else(|| self.wrong(&format!("Replay is not supported for “{name}”")))?;
        Ok(Replay { play, file })
    }

    fn serve(self) -> Result<Serve, Failure> {
        let (page, run) = match self.plain.as_slice() {
            [] => return Err(self.wrong("Missing path to a built page")),
            [page] => (page, None),
            [page, run] => (page, Some(run.clone())),
            [_, _, third, ..] => {
                let third = third.display();
                return Err(self.wrong(&format!("Unexpected argument “{third}”")));
            }
        };
        Ok(Serve { page: page.into(), run, port: self.port })
    }

    /// The only argument that belongs to no option, if there is one.
    fn one(&self) -> Result<Option<OsString>, Failure> {
        match self.plain.as_slice() {
            [] => Ok(None),
            [only] => Ok(Some(only.clone())),
            [_, second, ..] => {
                Err(self.wrong(&format!("Unexpected argument “{}”", second.display())))
            }
        }
    }

    fn wrong(&self, why: &str) -> Failure {
        Failure::Words(why.to_owned(), help(self.topic))
    }
}

fn read_time(text: &str) -> Result<u64, String> {
    let us = parse_us(text).map_err(|why| why.to_string())?;
    if us <= TIME_US_MAX { Ok(us) } else { Err("enter a time of at most 24 hours".to_owned()) }
}

fn read_size(text: &str) -> Result<(u16, u16), String> {
    let sides = text.split_once('x').and_then(|(width, height)| {
        let (width, height) = (width.parse().ok()?, height.parse().ok()?);
        let fits = (240..=4_000).contains(&width) && (180..=3_000).contains(&height);
        fits.then_some((width, height))
    });
    sides.ok_or_else(|| "enter a size from 240x180 to 4000x3000".to_owned())
}

fn read_seed(text: &str) -> Result<u64, String> {
    text.parse().map_err(|_| format!("enter a whole number from 0 to {}", u64::MAX))
}

fn read_seeds(text: &str) -> Result<Range<u64>, String> {
    let bounds = text.split_once("..").and_then(|(from, to)| {
        let from = if from.is_empty() { 0 } else { from.parse().ok()? };
        Some(from..to.parse().ok()?)
    });
    let range = bounds.filter(|range| !range.is_empty());
    range.ok_or_else(|| "enter a non-empty range, such as 0..1000".to_owned())
}

fn read_model(name: &str) -> Result<Model, String> {
    let known = Model::ALL.into_iter().find(|model| model.name() == name);
    known.ok_or_else(|| "choose from register, kv, mutex".to_owned())
}

fn read_bound(text: &str) -> Result<Bound, String> {
    let bound = text.parse().ok().filter(|states| 0 < *states).map(Bound);
    bound.ok_or_else(|| "enter a positive whole number".to_owned())
}

fn read_port(text: &str) -> Result<u16, String> {
    text.parse().map_err(|_| "enter a port from 1 to 65535".to_owned())
}

fn read_jobs(text: &str) -> Result<usize, String> {
    let jobs = text.parse().ok().filter(|jobs| (1..=256).contains(jobs));
    jobs.ok_or_else(|| "enter a whole number from 1 to 256".to_owned())
}
