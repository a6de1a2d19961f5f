//! Runs of any system, driven through the interface that the page uses.

use std::collections::BTreeSet;
use std::fmt;

use lab::{
    Asks, Frame, Goal, Selection, SettingKind, Simulation, Stop, SystemEntry, Travel, Window,
};
use run_format::{Action, SavedRun, Setting, Trigger, file};
use scene::{Actor, Group};
use synod_catalog::{SYSTEMS, find};

pub(super) const MS: u64 = 1_000;
pub(super) const SECOND: u64 = 1_000 * MS;

/// A system with some settings.
#[derive(Clone)]
pub(super) struct Deployment {
    pub(super) system: &'static SystemEntry,
    pub(super) run: SavedRun,
}

/// A run in progress.
pub(super) struct Lab(pub(super) Box<dyn Simulation>);

/// Checks every system on a thread of its own, and lists all breaches of the contract.
pub(super) fn assert_all_systems(breaches: fn(&'static SystemEntry) -> Vec<String>) {
    let only = std::env::var("SYNOD_SYSTEM").ok();
    let only = only.map(|name| find(&name).expect("SYNOD_SYSTEM names a system").name);
    let systems = SYSTEMS.iter().filter(|system| only.is_none_or(|only| only == system.name));
    let all: Vec<String> = std::thread::scope(|scope| {
        let threads: Vec<_> = systems.map(|system| scope.spawn(move || breaches(system))).collect();
        threads.into_iter().flat_map(|thread| thread.join().expect("no run panics")).collect()
    });
    assert!(all.is_empty(), "\n{}\n", all.join("\n"));
}

/// A run from the fields of a scenario file, with commands at times in milliseconds.
pub(super) fn scripted(fields: &str, commands: &[(u64, &str)]) -> SavedRun {
    let action = |(ms, words): &(u64, &str)| Action::new(Trigger::At(ms * MS), words, "");
    let run = file::read(fields).expect("the fields are valid");
    SavedRun { script: commands.iter().map(action).collect(), ..run }
}

/// The built-in scenario of this name.
pub(super) fn scenario(slug: &str) -> SavedRun {
    let mut all = SYSTEMS.iter().flat_map(|system| system.scenarios);
    file::read(all.find(|it| it.slug == slug).expect("it is listed").toml).expect("it is valid")
}

/// The prefix that the names of a node group share: `s` for `s1`.
pub(super) fn group_of(actor: &Actor) -> &str {
    actor.name.trim_end_matches(|letter: char| letter.is_ascii_digit())
}

impl Deployment {
    /// The default settings, but with clients that act by themselves where they can.
    pub(super) fn usual(system: &'static SystemEntry) -> Self {
        let plain = Self { system, run: SavedRun::new(system.name) };
        let settings = plain.open().0.settings();
        let is_idle = settings.iter().any(|it| it.key == "think" && it.value == "off");
        if is_idle { plain.with("think", "200ms") } else { plain }
    }

    /// The usual one, and one for each other value of a setting that is a choice, except bugs.
    pub(super) fn variants(system: &'static SystemEntry) -> Vec<Self> {
        let usual = Self::usual(system);
        let mut all = vec![usual.clone()];
        for setting in usual.open().0.settings().into_iter().filter(|it| it.key != "flaw") {
            let SettingKind::Choice(choices) = setting.kind else { continue };
            let others = choices.iter().filter(|(value, _)| *value != setting.value);
            all.extend(others.map(|(value, _)| usual.with(&setting.key, value)));
        }
        // Some values are valid only together with other settings.
        all.retain(|it| (system.open)(&it.run).is_ok());
        all
    }

    /// The first variant for each set of node groups.
    pub(super) fn all(system: &'static SystemEntry) -> Vec<Self> {
        let mut seen = BTreeSet::new();
        let mut all = Self::variants(system);
        all.retain(|it| {
            let actors = it.open().frame().scene.actors;
            let size = |one| actors.iter().filter(|it| group_of(it) == group_of(one)).count();
            seen.insert(
                actors.iter().map(|it| (group_of(it).to_owned(), size(it))).collect::<Vec<_>>(),
            )
        });
        all
    }

    pub(super) fn with(&self, key: &str, value: &str) -> Self {
        let mut run = self.run.clone();
        run.config.retain(|setting| setting.key != key);
        run.config.push(Setting { key: key.to_owned(), value: value.to_owned() });
        Self { run, ..*self }
    }

    pub(super) fn open(&self) -> Lab {
        Lab::open(&self.run)
    }

    /// A run in which every node has started, and the first leader has led for a moment.
    pub(super) fn warm(&self) -> Lab {
        let mut lab = self.open();
        lab.wait(MS);
        if lab.frame().metrics.leader.is_some() && lab.leader().is_none() {
            lab.go(Travel::Until(Goal::Leader, 60 * SECOND));
        }
        let moment = if lab.leader().is_some() { 500 * MS } else { MS };
        lab.wait(moment);
        lab
    }
}

impl fmt::Display for Deployment {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.system.name)?;
        self.run.config.iter().try_for_each(|it| write!(f, " {}={}", it.key, it.value))
    }
}

impl Lab {
    pub(super) fn open(run: &SavedRun) -> Self {
        let opened = (find(&run.lab).expect("it is listed").open)(run);
        Self(opened.unwrap_or_else(|why| panic!("{} “{}”: {why}", run.lab, run.title)))
    }

    /// The run at its end.
    pub(super) fn played(run: &SavedRun) -> Self {
        let mut lab = Self::open(run);
        lab.go(Travel::To(run.until_us));
        lab
    }

    pub(super) fn go(&mut self, travel: Travel) {
        while self.0.travel(travel, u32::MAX).stop == Stop::Violation {}
    }

    pub(super) fn wait(&mut self, us: u64) {
        self.go(Travel::To(self.now() + us));
    }

    /// Plays this many steps in all, but not beyond this time.
    pub(super) fn play(&mut self, steps: u64, until_us: u64) {
        while let Some(left) = steps.checked_sub(self.steps()).filter(|left| 0 < *left) {
            let left = u32::try_from(left).expect("tests are short");
            if self.0.travel(Travel::To(until_us), left).stop != Stop::Violation {
                return;
            }
        }
    }

    pub(super) fn act(&mut self, words: &str) {
        self.0.intervene(words).unwrap_or_else(|why| panic!("{words}: {why}"));
    }

    pub(super) fn now(&self) -> u64 {
        self.0.position().at_us
    }

    pub(super) fn steps(&self) -> u64 {
        self.0.position().step
    }

    pub(super) fn frame(&mut self) -> Frame {
        self.0.frame(Window::default())
    }

    pub(super) fn leader(&mut self) -> Option<Actor> {
        self.frame().scene.actors.into_iter().find(|actor| actor.is_leader)
    }

    pub(super) fn nodes(&mut self, group: Group) -> Vec<Actor> {
        self.frame().scene.actors.into_iter().filter(|actor| actor.group == group).collect()
    }

    /// The commands that the page suggests for a client, the simplest first.
    pub(super) fn commands(&mut self, client: &Actor) -> Vec<String> {
        let texts = match self.0.inspect(&Selection::Actor(client.id)).asks {
            Some(Asks::Line(examples)) => examples.iter().map(|(text, _)| *text).collect(),
            Some(Asks::Store(_)) => vec!["put x 1", "get x"],
            None => Vec::new(),
        };
        texts.into_iter().map(|text| format!("{} {text}", client.name)).collect()
    }

    /// The sentences of the event log, each with its time in milliseconds.
    pub(super) fn story(&mut self) -> Vec<(u64, String)> {
        let lines = self.0.story(10_000).lines.into_iter();
        lines
            .map(|it| (it.at_us / MS, format!("{} {}", it.who, it.text).trim().to_owned()))
            .collect()
    }

    /// The sentences of the event log that contain this text.
    pub(super) fn said(&mut self, text: &str) -> Vec<(u64, String)> {
        self.story().into_iter().filter(|(_, line)| line.contains(text)).collect()
    }
}
