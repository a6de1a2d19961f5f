//! Fuzz runs of a described system.

use protocol::{Micros, NodeId, NodeSet, Span};
use run_format::{SavedRun, Setting};
use sim::{Choice, Event, World};
use verify::Rng;
use verify::fuzz::{Diagnosis, Expected, FaultProfile, FaultWithRepair, Fuzzed, StallCause};

use super::settings::setting;
use super::{Cluster, Config, Memo, Node, Note, SystemRef, roles};
use crate::contract::MarkKind;

/// The constants of a system's fuzz runs.
#[derive(Clone, Copy, Debug)]
pub struct FuzzSpec {
    /// The settings of a run, each with the values to draw from.
    pub settings: &'static [(&'static str, &'static [&'static str])],
    /// The coverage goals. They are codes of notes, unless [`Fuzzing::cover_step`] looks for others.
    pub goals: &'static [&'static str],
    /// The known causes of a stall, at least one: clients get no answers, though a quorum is healthy.
    pub stalls: &'static [StallCause],
    /// The commands that clients are given.
    pub requests: &'static [&'static str],
    /// The names of the system's own faults: see [`Fuzzing::fault`].
    pub faults: &'static [&'static str],
    /// See [`Fuzzed::faults_max`].
    pub faults_max: usize,
    /// See [`Fuzzed::varies`].
    pub varies: fn(invariant: &str) -> bool,
}

impl FuzzSpec {
    /// The values of the fields that a system does not set.
    pub const DEFAULT: Self = Self {
        settings: &[],
        goals: &[],
        stalls: &[],
        requests: &[],
        faults: &[],
        faults_max: 400,
        varies: |_| false,
    };
}

/// The part of a system that can be fuzzed.
pub trait Fuzzing {
    /// Its constants.
    fn fuzz_spec(&self) -> &'static FuzzSpec;
    /// How long a server waits before it tries again. A healthy link takes at most a tenth of the
    /// minimum, and a healthy quorum must make progress within ten times the maximum.
    fn election_timeout(&self, config: &Config) -> Span;
    /// How long new work may take once everything is healed.
    fn recovery_limit(&self, config: &Config) -> Micros {
        Micros(20 * self.election_timeout(config).max.0)
    }

    /// Draws the settings of a run.
    fn draw(&self, rng: &mut Rng, _: FaultProfile) -> Vec<Setting> {
        draw_settings(self.fuzz_spec().settings, rng)
    }
    /// See [`Fuzzed::draw_optional`].
    fn draw_more(&self, _: &mut Rng, _: &mut SavedRun) {}
    /// See [`Fuzzed::kinds`].
    fn fuzzed_kinds(&self, config: &Config) -> &'static [&'static str] {
        config.which.spec().kinds
    }
    /// See [`Fuzzed::quorum_test`]: by default the sets that contain each of the system's quorums.
    fn deciding(&self, world: &World<Cluster>) -> Box<dyn Fn(NodeSet) -> bool> {
        let sets = world.config().which.quorums(world);
        let has_quorum = move |nodes| {
            sets.iter().all(|(set, needed)| *needed <= set.intersection(nodes).count())
        };
        Box::new(has_quorum)
    }

    /// The command that makes this server try to lead.
    fn campaign(&self, world: &World<Cluster>, server: NodeId) -> String;
    /// See [`Fuzzed::admin_command`].
    fn order(&self, _: &World<Cluster>, _: &mut Rng, _: Option<NodeId>) -> Option<String> {
        None
    }
    /// See [`Fuzzed::conflicting_commands`].
    fn rival_orders(
        &self,
        _: &World<Cluster>,
        _: &mut Rng,
        _: [NodeId; 2],
    ) -> Option<(NodeId, [String; 2])> {
        None
    }
    /// The command for a client request, to this server if one is named.
    fn fuzz_request(
        &self,
        world: &World<Cluster>,
        rng: &mut Rng,
        server: Option<NodeId>,
    ) -> Option<String> {
        let clients: Vec<NodeId> = world.config().roster.clients().collect();
        let client = world.name(rng.pick(&clients)?);
        let to = server.map_or(String::new(), |server| format!(" to {}", world.name(server)));
        Some(format!("{client} {}{to}", rng.pick(self.fuzz_spec().requests)?))
    }
    /// The fault with this index in [`FuzzSpec::faults`]: see [`Fuzzed::custom_fault`].
    fn fault(&self, _: &World<Cluster>, _: &mut Rng, _index: usize) -> Option<FaultWithRepair> {
        None
    }
    /// Whether this note is about something decisive, such as an election.
    fn is_decisive(&self, note: &Note) -> bool {
        note.of.mark(note).is_some()
    }

    /// Calls `see` with the index of each of [`FuzzSpec::goals`] that a step has reached.
    fn look(
        &self,
        _tracker: &mut Memo,
        world: &World<Cluster>,
        events: &[Event<Node>],
        on_goal: &mut dyn FnMut(usize),
    ) {
        for event in events {
            let Event::Note { note, .. } = event else { continue };
            let code = note.of.note(world.config(), note).code;
            if let Some(goal) = self.fuzz_spec().goals.iter().position(|goal| *goal == code) {
                on_goal(goal);
            }
        }
    }
    /// The same for the state before a step.
    fn look_before(&self, _: &World<Cluster>, _: &Choice<Node>, _: &mut dyn FnMut(usize)) {}

    /// Whether this step completed work that began after `work` did.
    fn works(&self, _work: &mut Memo, _: &World<Cluster>, events: &[Event<Node>]) -> bool {
        let is_answer = |note: &Note| note.of.mark(note) == Some(MarkKind::Answer);
        events.iter().any(|event| matches!(event, Event::Note { note, .. } if is_answer(note)))
    }
    /// See [`Fuzzed::attend`].
    fn attend(&self, _: &mut Memo, _: &World<Cluster>, _: NodeSet, _: &[Event<Node>]) {}
    /// See [`Fuzzed::diagnose`]. An excuse needs evidence, so by default no stall is expected.
    fn diagnose(&self, _: &Memo, _: &World<Cluster>, _: NodeSet) -> Diagnosis {
        Diagnosis { stall: 0, expected: Expected::Never }
    }
}

/// Draws one of the values of each of these settings.
pub fn draw_settings<'a>(
    choices: impl IntoIterator<Item = &'a (&'a str, &'a [&'a str])>,
    rng: &mut Rng,
) -> Vec<Setting> {
    let draw =
        |(key, values): &(&str, &[&str])| setting((key, rng.pick(values).expect("it has a value")));
    choices.into_iter().map(draw).collect()
}

/// The name of a random one of these nodes.
pub fn pick_node(world: &World<Cluster>, rng: &mut Rng, nodes: NodeSet) -> Option<String> {
    rng.pick(&nodes.iter().collect::<Vec<_>>()).map(|node| world.name(node))
}

fn hooks(system: SystemRef) -> &'static dyn Fuzzing {
    system.fuzzing().expect("only a system with this part lists a fuzzer in its entry")
}

impl Fuzzed for Cluster {
    /// The entry of a system with such commands sets [`Fuzzer::orders`](verify::fuzz::Fuzzer::orders).
    const ORDERS: bool = false;
    type CoverageTracker = Memo;
    type Work = Memo;
    type ProgressTracker = Memo;

    fn faults_max(config: &Config) -> usize {
        hooks(config.which).fuzz_spec().faults_max
    }

    fn varies(system: SystemRef, invariant: &str) -> bool {
        (hooks(system).fuzz_spec().varies)(invariant)
    }

    fn lab(system: SystemRef) -> &'static str {
        system.spec().name
    }

    fn coverage_goals(config: &Config) -> &'static [&'static str] {
        hooks(config.which).fuzz_spec().goals
    }

    fn stall_causes(config: &Config) -> &'static [StallCause] {
        hooks(config.which).fuzz_spec().stalls
    }

    fn draw(system: SystemRef, rng: &mut Rng, profile: FaultProfile) -> Vec<Setting> {
        hooks(system).draw(rng, profile)
    }

    fn draw_optional(system: SystemRef, rng: &mut Rng, run: &mut SavedRun) {
        hooks(system).draw_more(rng, run);
    }

    fn kinds(config: &Config) -> &'static [&'static str] {
        hooks(config.which).fuzzed_kinds(config)
    }

    fn servers(config: &Config) -> u8 {
        u8::try_from(config.roster.servers().count()).expect("nodes have small numbers")
    }

    fn election(config: &Config) -> Span {
        hooks(config.which).election_timeout(config)
    }

    fn progress_bound(config: &Config) -> Micros {
        hooks(config.which).recovery_limit(config)
    }

    fn leaders(world: &World<Self>) -> NodeSet {
        roles::leaders(world)
    }

    fn quorum_test(world: &World<Self>) -> Box<dyn Fn(NodeSet) -> bool> {
        hooks(world.config().which).deciding(world)
    }

    fn conflicting_commands(
        world: &World<Self>,
        rng: &mut Rng,
        servers: [NodeId; 2],
    ) -> Option<(NodeId, [String; 2])> {
        hooks(world.config().which).rival_orders(world, rng, servers)
    }

    fn admin_command(world: &World<Self>, rng: &mut Rng, server: Option<NodeId>) -> Option<String> {
        hooks(world.config().which).order(world, rng, server)
    }

    fn own_faults(config: &Config) -> &'static [&'static str] {
        hooks(config.which).fuzz_spec().faults
    }

    fn custom_fault(world: &World<Self>, rng: &mut Rng, index: usize) -> Option<FaultWithRepair> {
        hooks(world.config().which).fault(world, rng, index)
    }

    fn campaign(world: &World<Self>, server: NodeId) -> String {
        hooks(world.config().which).campaign(world, server)
    }

    fn request(world: &World<Self>, rng: &mut Rng, server: Option<NodeId>) -> Option<String> {
        hooks(world.config().which).fuzz_request(world, rng, server)
    }

    fn is_decisive(event: &Event<Node>) -> bool {
        if let Event::Note { note, .. } = event { hooks(note.of).is_decisive(note) } else { false }
    }

    fn cover_step(
        tracker: &mut Memo,
        world: &World<Self>,
        events: &[Event<Node>],
        on_goal: &mut dyn FnMut(usize),
    ) {
        hooks(world.config().which).look(tracker, world, events, on_goal);
    }

    fn cover_choice(world: &World<Self>, choice: &Choice<Node>, on_goal: &mut dyn FnMut(usize)) {
        hooks(world.config().which).look_before(world, choice, on_goal);
    }

    fn works(world: &World<Self>, work: &mut Memo, events: &[Event<Node>]) -> bool {
        hooks(world.config().which).works(work, world, events)
    }

    fn attend(progress: &mut Memo, world: &World<Self>, core: NodeSet, events: &[Event<Node>]) {
        hooks(world.config().which).attend(progress, world, core, events);
    }

    fn diagnose(progress: &Memo, world: &World<Self>, core: NodeSet) -> Diagnosis {
        hooks(world.config().which).diagnose(progress, world, core)
    }
}
