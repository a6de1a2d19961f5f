//! Experiments answer a question by running each combination of settings with many seeds. The
//! results have percentiles, assumptions and a conclusion.

use run_format::SavedRun;
use run_format::duration::{parse_us, show_us};
use system_api::SystemEntry;

use crate::batch::{Batch, Measurements, Spread, Unit, column_and_seed, parse_seeds};
use crate::settings::{defaults, is_size, set};
use crate::{metrics_at, open_valid};

mod csv;
mod servers;
mod timeouts;
mod topology;

pub use topology::{TOPOLOGIES, Topology};

/// A question that an experiment answers.
#[derive(Clone, Copy, Debug)]
pub struct Question {
    /// The name in requests: `servers`.
    pub name: &'static str,
    /// The question: `How many servers?`
    pub title: &'static str,
    /// Whether the experiment takes a pause length.
    pub has_pause: bool,
    /// The error is the feature that the system lacks.
    build: fn(&Setup) -> Result<Study, &'static str>,
}

/// All questions.
pub const QUESTIONS: [Question; 2] = [
    Question {
        name: "servers",
        title: "How many servers?",
        has_pause: false,
        build: servers::build,
    },
    Question {
        name: "timeouts",
        title: "Which timeouts?",
        has_pause: true,
        build: timeouts::build,
    },
];

/// The parameters that the user chose.
struct Setup {
    entry: &'static SystemEntry,
    topology: Topology,
    /// The length of a process pause or a disk stall.
    pause_us: u64,
}

/// An experiment with all its runs.
#[derive(Clone, Debug)]
pub struct Study {
    /// The independent variables: `Servers`.
    pub factors: &'static [Measure],
    /// The metrics of each run.
    pub measures: &'static [Measure],
    /// The conditions under which the results hold, and the rule for recommendations, as sentences.
    pub assumptions: Vec<String>,
    /// How many measures precede the column `recommended` in CSV. Columns never move.
    csv_measures: usize,
    variants: Vec<Variant>,
    seeds: usize,
    pause_us: u64,
    /// Adds the faults that depend on the seed.
    add_faults: fn(&mut SavedRun, &[u64]),
    measure_run: fn(&SavedRun) -> Measurements,
    /// Marks the recommended rows, and returns the conclusion.
    recommend: fn(&Self, &mut [Row]) -> Option<String>,
}

/// One combination of settings.
#[derive(Clone, Debug)]
struct Variant {
    /// The value of each factor.
    values: Vec<u64>,
    run: SavedRun,
    tolerated: u64,
    annotation: Option<Annotation>,
}

/// An independent variable or a metric.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Measure {
    /// The column heading: `Time with a leader`.
    pub label: &'static str,
    /// The column name in CSV: `with_leader_percent`.
    pub name: &'static str,
    /// The unit of the values.
    pub unit: Unit,
}

/// A comment on a combination of settings that does not depend on its results.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Annotation {
    /// These are the default settings of etcd.
    EtcdDefaults,
    /// The settings violate this tuning rule of etcd, and are never recommended.
    Violates(&'static str),
}

/// The results of one combination of settings.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Row {
    /// The value of each factor.
    pub values: Vec<u64>,
    /// How many servers may fail at once.
    pub tolerated: u64,
    /// A comment on the settings.
    pub annotation: Option<Annotation>,
    /// The number of finished runs.
    pub runs: usize,
    /// The percentiles of each metric over these runs.
    pub spreads: Vec<Option<Spread>>,
    /// Whether these settings are recommended.
    pub is_recommended: bool,
}

/// The results of an experiment so far.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Results {
    /// One row for each combination.
    pub rows: Vec<Row>,
    /// The answer to the question in one sentence, once every row has a run.
    pub conclusion: Option<String>,
}

const SEEDS: usize = 20;
const PAUSE_US: u64 = 500_000;
const PAUSES_US: std::ops::RangeInclusive<u64> = 1_000..=5_000_000;

impl Question {
    /// What the experiment needs and this system lacks, if anything.
    pub fn missing_feature(&self, entry: &'static SystemEntry) -> Option<&'static str> {
        let [topology, ..] = TOPOLOGIES;
        (self.build)(&Setup { entry, topology, pause_us: PAUSE_US }).err()
    }
}

/// The options of an experiment, as the user typed them. An empty optional field has its default.
#[derive(Clone, Debug, Default, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct ExperimentRequest {
    /// The name of a [`Question`].
    pub question: String,
    /// The name of the system.
    pub system: String,
    /// The name of a predefined network, or `own` for a custom one.
    pub network: String,
    /// The latency of a custom network.
    pub delay: String,
    /// The fsync latency of a custom network.
    pub fsync: String,
    /// The number of seeds.
    pub seeds: String,
    /// The length of a process pause.
    pub pause: String,
}

impl Study {
    /// Validates a request. The error is a message for the user.
    pub fn new(request: &ExperimentRequest) -> Result<Self, String> {
        let ExperimentRequest { question, system, network, delay, fsync, seeds, pause } = request;
        let question = QUESTIONS.iter().find(|known| known.name == *question).ok_or_else(|| {
            format!("Unknown experiment “{question}” (choose from servers, timeouts)")
        })?;
        let entry = crate::find(system).ok_or_else(|| format!("Unknown system “{system}”"))?;
        let topology = Topology::read(network, delay, fsync)?;
        let seeds = if seeds.is_empty() { SEEDS } else { parse_seeds(seeds)? };
        let pause_us = match pause.as_str() {
            "" => PAUSE_US,
            _ if !question.has_pause => {
                return Err(format!("The experiment “{}” has no pause length", question.name));
            }
            _ => (parse_us(pause).ok().filter(|us| PAUSES_US.contains(us)))
                .ok_or("Enter a pause length from 1 ms to 5 s")?,
        };
        let unsupported = |feature| {
            format!("This experiment needs {feature}, which {} does not have", entry.title)
        };
        let experiment = (question.build)(&Setup { entry, topology, pause_us });
        Ok(Self { seeds, ..experiment.map_err(unsupported)? })
    }

    /// The run with this index. Every combination of settings uses the same seeds.
    pub fn run(&self, index: usize) -> SavedRun {
        let (variant, seed) = column_and_seed(index, self.variants.len());
        let Variant { values, run, .. } = &self.variants[variant];
        let label =
            |(it, value): (&Measure, &u64)| format!("{}: {}", it.label, it.unit.format(*value));
        let title = self.factors.iter().zip(values).map(label).collect::<Vec<_>>().join(", ");
        let mut run = SavedRun { title, seed, ..run.clone() };
        (self.add_faults)(&mut run, values);
        run
    }

    /// Aggregates the outcomes of the finished runs, each given with its index.
    pub fn results(&self, outcomes: &[(usize, Measurements)]) -> Results {
        let row = |(index, variant): (usize, &Variant)| {
            let in_row = outcomes.iter().filter(|(run, _)| run % self.variants.len() == index);
            let row_outcomes: Vec<_> = in_row.collect();
            let spread = |measure| Spread::of(row_outcomes.iter().copied(), measure);
            Row {
                values: variant.values.clone(),
                tolerated: variant.tolerated,
                annotation: variant.annotation,
                runs: row_outcomes.len(),
                spreads: (0..self.measures.len()).map(spread).collect(),
                is_recommended: false,
            }
        };
        let mut rows: Vec<Row> = self.variants.iter().enumerate().map(row).collect();
        let is_ready = rows.iter().all(|row| 0 < row.runs);
        let conclusion = is_ready.then(|| (self.recommend)(self, &mut rows)).flatten();
        Results { rows, conclusion }
    }

    /// The name of the system under test.
    pub fn system(&self) -> &str {
        &self.variants[0].run.system
    }

    /// Whether the rows differ in how many failures they tolerate.
    pub fn varies_tolerance(&self) -> bool {
        self.variants.windows(2).any(|pair| pair[0].tolerated != pair[1].tolerated)
    }
}

impl Batch for Study {
    fn runs(&self) -> usize {
        self.variants.len() * self.seeds
    }

    fn play(&self, index: usize) -> Measurements {
        (self.measure_run)(&self.run(index))
    }
}

impl Row {
    /// The recommendation and the annotation as text: `recommended; etcd's defaults`.
    pub fn annotations(&self) -> String {
        let annotation = self.annotation.map(|annotation| match annotation {
            Annotation::EtcdDefaults => "etcd's defaults",
            Annotation::Violates(rule) => rule,
        });
        let annotations =
            self.is_recommended.then_some("recommended").into_iter().chain(annotation);
        annotations.collect::<Vec<_>>().join("; ")
    }
}

impl Variant {
    /// The variant with these factor values; `None` if the system rejects its settings.
    fn new(values: Vec<u64>, run: SavedRun, annotation: Option<Annotation>) -> Option<Self> {
        let mut sim = crate::open(&run).ok()?;
        metrics_at(&mut sim, 0);
        Some(Self { values, run, tolerated: sim.metrics().failures_tolerated()?, annotation })
    }
}

impl Setup {
    /// A run with two busy clients and this many servers, or the feature that the system lacks.
    fn cluster(&self, servers: u8) -> Result<SavedRun, &'static str> {
        let forms = defaults(self.entry);
        let mut run = SavedRun::new(self.entry.name);
        let mut sim = open_valid(&run);
        let has_leader = metrics_at(&mut sim, 0).leader.is_some();
        let size = forms.iter().find(|form| is_size(form));
        let size = size.filter(|_| has_leader && sim.metrics().failures_tolerated().is_some());
        let size = size.ok_or("a cluster whose leader needs a quorum")?;
        let think = forms.iter().find(|form| form.key == "think");
        think.ok_or("clients that send requests continuously")?;
        set(&mut run, &size.key, &servers.to_string());
        set(&mut run, "clients", "2");
        set(&mut run, "think", "200ms");
        self.topology.apply(&mut run, servers);
        Ok(run)
    }

    /// The assumptions of every experiment.
    fn assumptions(&self) -> Vec<String> {
        let clients = "Two clients near every server each wait 200 to 400 ms between requests.";
        vec![self.topology.describe(), clients.to_owned()]
    }
}

/// The commands that begin and end a process pause of this server.
fn pause(server: u64) -> [String; 2] {
    [format!("pause s{server}"), format!("resume s{server}")]
}

/// The commands that begin and end a disk stall of this server, which blocks it at its next write.
fn disk_stall(server: u64, us: u64) -> [String; 2] {
    [format!("stall s{server} constant {}", show_us(us)), format!("stall s{server} normal")]
}
