//! Test harness: drives a run of any system through the interface that the page uses.

use std::collections::BTreeSet;
use std::fmt;
use std::path::{Path, PathBuf};

use playback::trace::{RunEnd, TraceOptions};
use playback::{Seek, Simulation, StopReason, TargetEvent};
use run_format::{Action, SavedRun, Setting, Trigger, file};
use scene::{Actor, Group, Window};
use serde_json::Value;
use synod_catalog::decks::{BuiltIn, COURSE, Runs};
use synod_catalog::{SYSTEMS, find};
use system_api::SystemEntry;
use view_model::{CommandInput, Frame, Leadership, Selection, SettingKind};

pub(crate) const MS: u64 = 1_000;
pub(crate) const SECOND: u64 = 1_000 * MS;

/// A system with some settings.
#[derive(Clone)]
pub(crate) struct Deployment {
    pub(crate) entry: &'static SystemEntry,
    pub(crate) run: SavedRun,
}

/// A run in progress.
pub(crate) struct Sim(pub(crate) Simulation);

/// The built-in decks. Those with code need the engine, which this installs.
pub(crate) fn course() -> &'static [BuiltIn] {
    synod_catalog::user_node::install_engine(javascript_engine::execute);
    COURSE
}

/// The runs of the decks that have code.
pub(crate) fn lesson_runs() -> impl Iterator<Item = SavedRun> {
    let slides = course().iter().filter(|it| it.has_code()).flat_map(|it| it.deck().slides);
    let runs = slides.filter_map(|slide| Runs::of(&slide).unwrap());
    runs.flat_map(|runs| std::iter::once(runs.first).chain(runs.second))
}

/// Checks a contract for every system, each on its own thread, and reports all failures.
pub(crate) fn assert_all_systems(check: impl Fn(&'static SystemEntry) -> Vec<String> + Sync) {
    let selected = std::env::var("SYNOD_SYSTEM").ok();
    let selected = selected.map(|name| find(&name).expect("SYNOD_SYSTEM names a system").name);
    let systems =
        SYSTEMS.iter().filter(|entry| selected.is_none_or(|selected| selected == entry.name));
    let all: Vec<String> = std::thread::scope(|scope| {
        let threads: Vec<_> = systems.map(|entry| scope.spawn(|| check(entry))).collect();
        let results = threads.into_iter().map(std::thread::ScopedJoinHandle::join);
        results.flat_map(|failures| failures.expect("a check panicked; see above")).collect()
    });
    assert!(all.is_empty(), "\n{}\n", all.join("\n"));
}

/// Checks a contract for every deployment of every system.
pub(crate) fn assert_all_deployments(check: impl Fn(&Deployment) -> Vec<String> + Sync) {
    assert_all_systems(|entry| Deployment::all(entry).iter().flat_map(&check).collect());
}

/// A system's share of the cases of a contract: see [`test_tier::share`].
pub(crate) fn share<T>(
    entry: &SystemEntry,
    cases: impl IntoIterator<Item = T>,
    stride: usize,
) -> Vec<T> {
    let turn = SYSTEMS.iter().position(|other| other.name == entry.name);
    test_tier::share(cases, stride, turn.expect("the system is in the catalog"))
}

/// A run from the fields of a scenario file, with commands at times in milliseconds.
pub(crate) fn scripted(fields: &str, commands: &[(u64, &str)]) -> SavedRun {
    let action = |(ms, command): &(u64, &str)| Action::new(Trigger::At(ms * MS), command, "");
    let run = file::read(fields).expect("the fields are valid");
    SavedRun { script: commands.iter().map(action).collect(), ..run }
}

/// The lines of a run's trace up to this time.
pub(crate) fn trace(run: &SavedRun, until_us: u64) -> Vec<Value> {
    let options = TraceOptions { end: RunEnd::Time(until_us), build: "", link: None };
    let mut bytes = Vec::new();
    playback::trace::write(find(&run.system).unwrap(), run, &options, &mut bytes).unwrap();
    serde_json::Deserializer::from_slice(&bytes).into_iter().map(Result::unwrap).collect()
}

/// The built-in scenario of this name.
pub(crate) fn scenario(slug: &str) -> SavedRun {
    file::read(synod_catalog::scenario(slug).expect(slug).toml).expect("the scenario is valid")
}

/// The folder of a system's model crate.
pub(crate) fn model_folder(system: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("../{system}/model"))
}

/// The prefix that the names of a node group share: `s` for `s1`.
pub(crate) fn group_of(actor: &Actor) -> &str {
    actor.name.trim_end_matches(|ch: char| ch.is_ascii_digit())
}

impl Deployment {
    /// The default settings, but with clients that send requests automatically where supported.
    pub(crate) fn baseline(entry: &'static SystemEntry) -> Self {
        let plain = Self { entry, run: SavedRun::new(entry.name) };
        let settings = plain.open().0.setup().settings();
        let is_idle = settings.iter().any(|it| it.key == "think" && it.value == "off");
        if is_idle { plain.with("think", "200ms") } else { plain }
    }

    /// The baseline, and one variant for each other value of each choice setting, except bugs.
    pub(crate) fn variants(entry: &'static SystemEntry) -> Vec<Self> {
        let baseline = Self::baseline(entry);
        let mut all = vec![baseline.clone()];
        for setting in baseline
            .open()
            .0
            .setup()
            .settings()
            .into_iter()
            .filter(|it| it.key != run_format::BUG_KEY)
        {
            let SettingKind::Choice(choices) = setting.kind else { continue };
            let others = choices.iter().filter(|(value, _)| *value != setting.value);
            all.extend(others.map(|(value, _)| baseline.with(&setting.key, value)));
        }
        // Some values are valid only together with other settings.
        all.retain(|it| synod_catalog::open(&it.run).is_ok());
        all
    }

    /// The first variant for each set of node groups.
    pub(crate) fn all(entry: &'static SystemEntry) -> Vec<Self> {
        let mut topologies = BTreeSet::new();
        let mut all = Self::variants(entry);
        all.retain(|it| {
            let actors = it.open().frame().scene.actors;
            let size = |one| actors.iter().filter(|it| group_of(it) == group_of(one)).count();
            let groups = actors.iter().map(|it| (group_of(it).to_owned(), size(it)));
            topologies.insert(groups.collect::<Vec<_>>())
        });
        all
    }

    pub(crate) fn with(&self, key: &str, value: &str) -> Self {
        let mut run = self.run.clone();
        run.config.retain(|setting| setting.key != key);
        run.config.push(Setting { key: key.to_owned(), value: value.to_owned() });
        Self { run, ..*self }
    }

    pub(crate) fn open(&self) -> Sim {
        Sim::open(&self.run)
    }

    /// A run in which every node has started, and the first leader is established.
    pub(crate) fn warm_up(&self) -> Sim {
        let mut sim = self.open();
        sim.run_for(MS);
        if sim.frame().metrics.leader.is_some() && sim.leader().is_none() {
            sim.seek(Seek::Until(TargetEvent::Leader, 60 * SECOND));
        }
        let settle_us = if sim.leader().is_some() { 500 * MS } else { MS };
        sim.run_for(settle_us);
        sim
    }
}

impl fmt::Display for Deployment {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.entry.name)?;
        self.run.config.iter().try_for_each(|it| write!(f, " {}={}", it.key, it.value))
    }
}

impl Sim {
    pub(crate) fn open(run: &SavedRun) -> Self {
        let opened = synod_catalog::open(run);
        Self(opened.unwrap_or_else(|reason| panic!("{} “{}”: {reason}", run.system, run.title)))
    }

    /// The run at its end.
    pub(crate) fn played(run: &SavedRun) -> Self {
        let mut sim = Self::open(run);
        sim.seek(Seek::To(run.until_us));
        sim
    }

    pub(crate) fn seek(&mut self, target: Seek) {
        while self.0.seek(target, u32::MAX).stop == StopReason::Violation {}
    }

    pub(crate) fn run_for(&mut self, us: u64) {
        self.seek(Seek::To(self.now() + us));
    }

    /// Plays until the run has this many steps in total, but not beyond this time.
    pub(crate) fn play(&mut self, steps: u64, until_us: u64) {
        while self.steps() < steps {
            let remaining = u32::try_from(steps - self.steps()).expect("tests are short");
            if self.0.seek(Seek::To(until_us), remaining).stop != StopReason::Violation {
                return;
            }
        }
    }

    pub(crate) fn intervene(&mut self, command: &str) {
        self.0.intervene(command).unwrap_or_else(|reason| panic!("{command}: {reason}"));
    }

    pub(crate) fn now(&self) -> u64 {
        self.0.position().at_us
    }

    pub(crate) fn steps(&self) -> u64 {
        self.0.position().step
    }

    pub(crate) fn frame(&mut self) -> Frame {
        self.0.frame(Window::default())
    }

    pub(crate) fn leader(&mut self) -> Option<Actor> {
        self.frame().scene.actors.into_iter().find(|actor| actor.is_leader)
    }

    pub(crate) fn leadership(&mut self) -> Leadership {
        self.frame().metrics.leader.unwrap_or_default()
    }

    pub(crate) fn nodes(&mut self, group: Group) -> Vec<Actor> {
        self.frame().scene.actors.into_iter().filter(|actor| actor.group == group).collect()
    }

    /// The commands that the page suggests for a client, the simplest first.
    pub(crate) fn commands(&mut self, client: &Actor) -> Vec<String> {
        let texts = match self.0.inspector().inspect(&Selection::Actor(client.id)).command_input {
            Some(CommandInput::CommandLine(examples)) => {
                examples.iter().map(|(text, _)| *text).collect()
            }
            Some(CommandInput::KeyValueForm(_)) => vec!["put x 1", "get x"],
            None => Vec::new(),
        };
        texts.into_iter().map(|text| format!("{} {text}", client.name)).collect()
    }

    /// The sentences of the event log, each with its time in milliseconds.
    pub(crate) fn event_log(&mut self) -> Vec<(u64, String)> {
        let lines = self.0.event_log(10_000).lines.into_iter();
        lines.map(|it| (it.at_us / MS, format!("{} {}", it.node, it.text).trim().into())).collect()
    }

    /// The sentences of the event log that contain this text.
    pub(crate) fn grep_log(&mut self, text: &str) -> Vec<(u64, String)> {
        self.event_log().into_iter().filter(|(_, line)| line.contains(text)).collect()
    }
}
