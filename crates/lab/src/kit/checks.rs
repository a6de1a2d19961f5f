//! Fuzz runs and model checks of a described system.

use protocol::{Micros, NodeId, NodeSet, Process, Span, majority};
use scene::Group;
use sim::saved::{SavedRun, Setting};
use sim::{Choice, Event, World};
use verify::Dice;
use verify::fuzz::{Diagnosis, Expected, FaultProfile, Fuzzed, StallCause};
use verify::linear::{Heard, Judged, Model};
use verify::search::{Bounds, Disks, Searched, Timeouts};

use super::{Cluster, Config, Description, Memo, Message, Node, Timer, Which, roles, script};
use crate::contract::MarkKind;

/// A described system that can be fuzzed and model checked.
pub trait Checked: Description {
    /// Its name in saved runs: `raft`.
    const NAME: &'static str;
    /// The settings of a fuzz run, each with the values to draw from.
    const DRAWN: &'static [(&'static str, &'static [&'static str])] = &[];
    /// The states that fuzz runs must reach: the "sometimes" assertions beside the invariants. They
    /// are codes of notes, unless [`Self::look`] looks for others.
    const GOALS: &'static [&'static str];
    /// The known causes of a stall: clients get no answers, though a majority is healthy.
    const STALLS: &'static [StallCause];
    /// When a stall is no violation, because the protocol promises no progress.
    const STALL_EXPECTED: Expected = Expected::Never;
    /// The order by which a server tries to lead or to get a value chosen.
    const CAMPAIGN: &'static str = "";
    /// The commands that clients are given in fuzz runs.
    const REQUESTS: &'static [&'static str] = &[];
    /// The usual model checks: first that of the correct system, then one for each flaw that a
    /// search finds.
    const SEARCHES: &'static [Search];
    /// See [`Fuzzed::faults_max`].
    const FAULTS_MAX: usize = 400;
    /// See [`Fuzzed::varies`]: for all properties or for none.
    const VARIES: bool = false;

    /// How long a server waits before it tries again.
    fn patience(config: &Self::Config) -> Span;
    /// How long new work may take once everything is repaired.
    fn limit(config: &Self::Config) -> Micros {
        Micros(20 * Self::patience(config).max.0)
    }
    /// How long a server waits for its leader at least, before it wants another one.
    fn waits(config: &Self::Config) -> Micros {
        Self::patience(config).min
    }
    /// See [`Searched::needs_clock`].
    fn needs_clock(_: &Self::Config) -> Option<&'static str> {
        None
    }
    /// What a client of a key-value store reports in this output, for histories.
    fn heard(_: &<Self::Node as Process>::Output) -> Option<Heard> {
        None
    }
    /// Whether this server leads, or is about to get a value chosen.
    fn leads(node: &Self::Node) -> bool;
    /// Whether `follower` can mean this server.
    fn follows(node: &Self::Node) -> bool {
        !Self::leads(node)
    }
    /// The sets of nodes that decide now, and how many of each are enough: more than half of all
    /// servers, unless a system says otherwise.
    fn deciding(world: &World<Cluster>) -> Vec<(NodeSet, u64)> {
        let servers: NodeSet = world.config().roster.of(Group::Server).collect();
        vec![(servers, majority(servers.count()))]
    }
    /// The servers that `majority`, a bridge and a ring are made of.
    fn parts(world: &World<Cluster>) -> NodeSet {
        world.config().roster.of(Group::Server).collect()
    }
    /// The command that has this server try to lead.
    fn campaign(world: &World<Cluster>, server: NodeId) -> String {
        format!("{} {}", world.name(server), Self::CAMPAIGN)
    }
    /// A command that changes who decides, for this server or else for a leader.
    fn order(_: &World<Cluster>, _: &mut Dice, _: Option<NodeId>) -> Option<String> {
        None
    }
    /// The command for a request of a client, to this server if one is named.
    fn fuzz_request(
        world: &World<Cluster>,
        dice: &mut Dice,
        server: Option<NodeId>,
    ) -> Option<String> {
        request(world, dice, server)
    }
    /// Draws the settings of a fuzz run.
    fn draw(dice: &mut Dice, _: FaultProfile) -> Vec<Setting> {
        draw(dice, Self::DRAWN)
    }
    /// See [`Fuzzed::draw_more`].
    fn draw_more(_: &mut Dice, _: &mut SavedRun) {}
    /// Whether this note is about something decisive, such as an election.
    fn is_decisive(note: &<Self::Node as Process>::Note) -> bool {
        Self::mark(note).is_some()
    }
    /// Calls `see` with the index of each of [`Self::GOALS`] that a step has reached.
    fn look(world: &World<Cluster>, events: &[Event<Node>], see: &mut dyn FnMut(usize)) {
        look(world, events, see);
    }
    /// The same for the state before a step.
    fn look_before(_: &World<Cluster>, _: &mut dyn FnMut(usize)) {}
    /// Whether this step completed work that began after `work` did.
    fn works(_work: &mut Memo, events: &[Event<Node>]) -> bool {
        events.iter().any(|event| mark(event) == Some(MarkKind::Answer))
    }
    /// See [`Fuzzed::attend`].
    fn attend(_: &mut Memo, _: &World<Cluster>, _: NodeSet, _: &[Event<Node>]) {}
    /// See [`Fuzzed::diagnose`].
    fn diagnose(_: &Memo, _: &World<Cluster>, _: NodeSet) -> Diagnosis {
        Diagnosis { stall: 0, expected: Self::STALL_EXPECTED }
    }
}

/// A usual model check.
#[derive(Clone, Copy, Debug)]
pub struct Search {
    /// The rule that is switched off; empty for none.
    pub flaw: &'static str,
    /// The settings, key and value.
    pub settings: &'static [(&'static str, &'static str)],
    /// The timers that may expire, and how often.
    pub timeouts: &'static [(&'static str, u8)],
    /// How often a server may crash.
    pub crashes: u8,
    /// How many messages may arrive twice.
    pub duplicates: u8,
    /// When disks finish writing.
    pub disks: Disks,
    /// The commands for clients.
    pub workload: &'static [&'static str],
    /// The most states.
    pub states: u64,
}

impl Search {
    /// The correct system with its default settings, without timeouts, faults and commands.
    pub const PLAIN: Self = Self {
        flaw: "",
        settings: &[],
        timeouts: &[],
        crashes: 0,
        duplicates: 0,
        disks: Disks::Any,
        workload: &[],
        states: Bounds::STATES_USUAL,
    };
}

fn setting((key, value): (&str, &str)) -> Setting {
    Setting { key: key.to_owned(), value: value.to_owned() }
}

impl Judged for Cluster {
    const MODEL: Model = Model::Kv;

    fn promises_linearizability(_: &Config) -> bool {
        false
    }

    fn clients(config: &Config) -> u64 {
        config.roster.of(Group::Client).count() as u64
    }

    fn client(config: &Config, node: NodeId) -> Option<u64> {
        let place = config.roster.of(Group::Client).position(|client| client == node);
        place.map(|place| place as u64)
    }

    fn heard(output: &Message) -> Option<Heard> {
        output.of.heard(output)
    }
}

impl Fuzzed for Cluster {
    /// The entry of a system with such commands sets [`Fuzzer::orders`](verify::fuzz::Fuzzer::orders).
    const ORDERS: bool = false;
    type CoverageTracker = ();
    type Work = Memo;
    type ProgressTracker = Memo;

    fn faults_max(config: &Config) -> usize {
        config.which.table().faults_max
    }

    fn varies(which: Which, _: &str) -> bool {
        which.table().varies
    }

    fn lab(which: Which) -> &'static str {
        which.table().name
    }

    fn coverage_goals(config: &Config) -> &'static [&'static str] {
        config.which.table().goals
    }

    fn stall_causes(config: &Config) -> &'static [StallCause] {
        config.which.table().stalls
    }

    fn draw(which: Which, dice: &mut Dice, profile: FaultProfile) -> Vec<Setting> {
        which.draw(dice, profile)
    }

    fn draw_more(which: Which, dice: &mut Dice, run: &mut SavedRun) {
        which.draw_more(dice, run);
    }

    fn kinds(config: &Config) -> &'static [&'static str] {
        config.which.table().kinds
    }

    fn servers(config: &Config) -> u8 {
        u8::try_from(config.roster.of(Group::Server).count()).expect("nodes have small numbers")
    }

    fn election(config: &Config) -> Span {
        config.which.patience(config)
    }

    fn patience(config: &Config) -> Micros {
        config.which.limit(config)
    }

    fn leaders(world: &World<Self>) -> NodeSet {
        roles::leaders(world)
    }

    fn deciding(world: &World<Self>) -> Box<dyn Fn(NodeSet) -> bool> {
        let sets = world.config().which.deciding(world);
        let has_quorum = move |nodes| {
            sets.iter().all(|(set, needed)| *needed <= set.intersection(nodes).count())
        };
        Box::new(has_quorum)
    }

    fn order(world: &World<Self>, dice: &mut Dice, server: Option<NodeId>) -> Option<String> {
        world.config().which.order(world, dice, server)
    }

    fn campaign(world: &World<Self>, server: NodeId) -> String {
        world.config().which.campaign(world, server)
    }

    fn request(world: &World<Self>, dice: &mut Dice, server: Option<NodeId>) -> Option<String> {
        world.config().which.fuzz_request(world, dice, server)
    }

    fn is_decisive(event: &Event<Node>) -> bool {
        if let Event::Note { note, .. } = event { note.of.is_decisive(note) } else { false }
    }

    fn look((): &mut (), world: &World<Self>, events: &[Event<Node>], see: &mut dyn FnMut(usize)) {
        world.config().which.look(world, events, see);
    }

    fn look_before(world: &World<Self>, _: &Choice<Node>, see: &mut dyn FnMut(usize)) {
        world.config().which.look_before(world, see);
    }

    fn works(world: &World<Self>, work: &mut Memo, events: &[Event<Node>]) -> bool {
        world.config().which.works(work, events)
    }

    fn attend(progress: &mut Memo, world: &World<Self>, core: NodeSet, events: &[Event<Node>]) {
        world.config().which.attend(progress, world, core, events);
    }

    fn diagnose(progress: &Memo, world: &World<Self>, core: NodeSet) -> Diagnosis {
        world.config().which.diagnose(progress, world, core)
    }
}

/// Draws a value for each of these settings.
fn draw(dice: &mut Dice, drawn: &[(&str, &[&str])]) -> Vec<Setting> {
    let draw = |(key, values): &(&str, &[&str])| {
        setting((key, dice.pick(values).expect("it has a value")))
    };
    drawn.iter().map(draw).collect()
}

/// Draws a request.
fn request(world: &World<Cluster>, dice: &mut Dice, server: Option<NodeId>) -> Option<String> {
    let clients: Vec<NodeId> = world.config().roster.of(Group::Client).collect();
    let client = world.name(dice.pick(&clients)?);
    let to = server.map_or(String::new(), |server| format!(" to {}", world.name(server)));
    Some(format!("{client} {}{to}", dice.pick(world.config().which.table().requests)?))
}

/// Looks for notes whose codes are goals.
fn look(world: &World<Cluster>, events: &[Event<Node>], see: &mut dyn FnMut(usize)) {
    for event in events {
        let Event::Note { note, .. } = event else { continue };
        let code = note.of.note(world.config(), note).code;
        let goals = note.of.table().goals;
        goals.iter().position(|goal| *goal == code).into_iter().for_each(&mut *see);
    }
}

/// The mark of an event on the timeline.
fn mark(event: &Event<Node>) -> Option<MarkKind> {
    if let Event::Note { note, .. } = event { note.of.mark(note) } else { None }
}

impl Searched for Cluster {
    fn said(world: &World<Self>, choice: &Choice<Node>) -> String {
        script::words(world.config(), choice)
    }

    fn timer_name(timer: Timer) -> &'static str {
        timer.name
    }

    fn timer_names(config: &Config) -> Vec<&'static str> {
        config.which.timers().iter().map(|timer| timer.name).collect()
    }

    fn needs_clock(config: &Config) -> Option<&'static str> {
        config.which.needs_clock(config)
    }

    fn usual(which: Which, flaw: Option<&str>) -> (Vec<Setting>, Bounds) {
        let searches = which.table().searches;
        let known = searches.iter().find(|search| Some(search.flaw) == flaw);
        let search = known.unwrap_or(&searches[0]);
        let timeouts = search.timeouts.iter().map(|(name, most)| ((*name).to_owned(), *most));
        let bounds = Bounds {
            states: search.states,
            crashes: search.crashes,
            duplicates: search.duplicates,
            disks: search.disks,
            timeouts: Timeouts::Each(timeouts.collect()),
            workload: search.workload.iter().map(|words| (*words).to_owned()).collect(),
            ..Bounds::default()
        };
        let named = flaw.map(|flaw| ("flaw", flaw));
        (search.settings.iter().copied().chain(named).map(setting).collect(), bounds)
    }
}
