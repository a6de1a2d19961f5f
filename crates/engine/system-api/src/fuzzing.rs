//! The fuzzing hooks that a system implements, and the adapter that gives them to the fuzzer.

use std::fmt::Debug;

use protocol::{Micros, NodeId, NodeSet, Span};
use run_format::{SavedRun, Setting};
use sim::{Choice, Event, World};
use verify::Rng;
use verify::fuzz::{
    Diagnosis, FaultProfile, FaultWithRepair, FuzzParams, Fuzzable, StallCause, StallExcuse,
};
use view_model::MarkKind;

use super::roles;
use super::settings::setting;
use crate::{AnyState, Cluster, Config, Node, Note, SystemRef};

/// The constants of a system's fuzz runs.
#[derive(Clone, Copy, Debug)]
pub struct FuzzSpec {
    /// The settings of a run, each with the values to draw from.
    pub settings: &'static [(&'static str, &'static [&'static str])],
    /// The coverage goals: situations that some run should reach. Each is the code of a note
    /// ([`NoteData`](crate::NoteData)), unless the system overrides [`Fuzzing::cover_step`].
    pub coverage_goals: &'static [&'static str],
    /// The known causes of a stall, in which clients get no responses although a quorum is healthy.
    /// There must be at least one.
    pub stall_causes: &'static [StallCause],
    /// The commands from which client requests are drawn.
    pub requests: &'static [&'static str],
    /// The names of the faults that only this system has: see [`Fuzzing::fault`].
    pub faults: &'static [&'static str],
    /// The number of interventions at which no more faults are injected, so that a run fits into a
    /// link.
    pub faults_max: usize,
    /// Whether violations of an invariant depend on the clock, so that shrinking also tries other
    /// seeds and times.
    pub shrinks_timing: fn(invariant: &str) -> bool,
}

impl FuzzSpec {
    /// The defaults, for struct update syntax.
    pub const DEFAULT: Self = Self {
        settings: &[],
        coverage_goals: &[],
        stall_causes: &[],
        requests: &[],
        faults: &[],
        faults_max: 400,
        shrinks_timing: |_| false,
    };
}

/// The hooks that make a system fuzzable. The fuzzer draws settings, injects random faults and
/// requests, and heals the cluster. It checks the invariants, and that a healthy quorum progresses.
pub trait Fuzzing: Debug {
    /// The constants of the system's fuzz runs.
    fn fuzz_spec(&self) -> &'static FuzzSpec;
    /// The range of the election timeout. A healthy link takes at most a tenth of the minimum, and
    /// a healthy quorum must make progress within ten times the maximum.
    fn election_timeout(&self, config: &Config) -> Span;
    /// How long new work may take once everything is healed.
    fn recovery_limit(&self, config: &Config) -> Micros {
        Micros(20 * self.election_timeout(config).max.0)
    }
    /// Whether runs with these settings must have linearizable histories.
    fn guarantees_linearizability(&self, _: &Config) -> bool {
        false
    }

    /// Draws random settings for a run, by default from [`FuzzSpec::settings`].
    fn draw(&self, rng: &mut Rng, _: FaultProfile) -> Vec<Setting> {
        draw_settings(self.fuzz_spec().settings, rng)
    }
    /// Enables optional features at random. Only some runs call it.
    fn draw_optional(&self, _: &mut Rng, _: &mut SavedRun) {}
    /// The message kinds that a fault can drop by name.
    fn fuzzed_kinds(&self, config: &Config) -> &'static [&'static str] {
        config.message_kinds()
    }
    /// A predicate that tests whether a set of servers is a quorum in every active configuration.
    fn quorum_test(&self, world: &World<Cluster>) -> Box<dyn Fn(NodeSet) -> bool> {
        let sets = world.config().system.quorums(world);
        let has_quorum = move |nodes| {
            sets.iter().all(|(set, needed)| *needed <= set.intersection(nodes).count())
        };
        Box::new(has_quorum)
    }

    /// The command that makes this server start an election.
    fn campaign(&self, world: &World<Cluster>, server: NodeId) -> String;
    /// A random administrative command, such as a membership change, for the given server or else
    /// for a leader. Afterwards a quorum of the members must still have their disks.
    fn admin_command(&self, _: &World<Cluster>, _: &mut Rng, _: Option<NodeId>) -> Option<String> {
        None
    }
    /// A follower of the first server, and administrative commands that would give the two servers
    /// disjoint quorums if the protocol accepted both.
    fn conflicting_commands(
        &self,
        _: &World<Cluster>,
        _: &mut Rng,
        _: [NodeId; 2],
    ) -> Option<(NodeId, [String; 2])> {
        None
    }
    /// A random client request, addressed to `server` if there is one.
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
    /// The fault with this index in [`FuzzSpec::faults`], if it is possible now.
    fn fault(&self, _: &World<Cluster>, _: &mut Rng, _index: usize) -> Option<FaultWithRepair> {
        None
    }
    /// Whether the fuzzer should aim faults right after this note, such as an election or a commit.
    fn is_fault_trigger(&self, note: &Note) -> bool {
        note.system.mark(note).is_some()
    }

    /// Calls `on_goal` with the index of each coverage goal that the last step reached.
    fn cover_step(
        &self,
        _tracker: &mut AnyState,
        world: &World<Cluster>,
        events: &[Event<Node>],
        on_goal: &mut dyn FnMut(usize),
    ) {
        for event in events {
            let Event::Note { node, note } = event else { continue };
            let code = note.system.note(world, *node, note).code;
            if let Some(goal) = self.fuzz_spec().coverage_goals.iter().position(|it| *it == code) {
                on_goal(goal);
            }
        }
    }
    /// Reports the coverage goals that a choice reaches, before it is applied.
    fn cover_choice(&self, _: &World<Cluster>, _: &Choice<Node>, _: &mut dyn FnMut(usize)) {}

    /// Whether this step shows progress: it completed work that started after `_work` was created.
    /// By default any response to a client counts.
    fn makes_progress(
        &self,
        _work: &mut AnyState,
        _: &World<Cluster>,
        events: &[Event<Node>],
    ) -> bool {
        let is_response = |note: &Note| note.system.mark(note) == Some(MarkKind::Response);
        events.iter().any(|event| matches!(event, Event::Note { note, .. } if is_response(note)))
    }
    /// Records a step for [`Self::diagnose`], while the given majority is healthy.
    fn track_stall(&self, _: &mut AnyState, _: &World<Cluster>, _: NodeSet, _: &[Event<Node>]) {}
    /// Explains why the healthy majority completed no work in time: the cause of the stall, and
    /// whether it is excused as a known limit of the protocol. By default every stall fails the run.
    fn diagnose(&self, _: &AnyState, _: &World<Cluster>, _: NodeSet) -> Diagnosis {
        Diagnosis { stall: 0, excuse: StallExcuse::Never }
    }
}

/// Draws one of the values of each of these settings.
pub fn draw_settings<'a>(
    choices: impl IntoIterator<Item = &'a (&'a str, &'a [&'a str])>,
    rng: &mut Rng,
) -> Vec<Setting> {
    let draw = |(key, values): &(&str, &[&str])| {
        setting((key, rng.pick(values).expect("every setting has a value to draw")))
    };
    choices.into_iter().map(draw).collect()
}

/// The name of a random node of the set.
pub fn pick_node(world: &World<Cluster>, rng: &mut Rng, nodes: NodeSet) -> Option<String> {
    rng.pick(&nodes.iter().collect::<Vec<_>>()).map(|node| world.name(node))
}

/// The value of [`crate::Spec::fuzzing`] for a system that is part of the page. Unlike
/// `Some(hooks)`, it keeps their code out of the release page, which never fuzzes.
#[inline]
pub const fn fuzzing_hooks(hooks: &dyn Fuzzing) -> Option<&dyn Fuzzing> {
    if cfg!(feature = "split") { None } else { Some(hooks) }
}

fn hooks(system: SystemRef) -> &'static dyn Fuzzing {
    system.spec().fuzzing.expect("a system that lists a fuzzer implements `Fuzzing`")
}

/// The state that the hooks of [`Fuzzing`] keep between steps.
#[derive(Clone, Debug, Default)]
pub struct Tracker {
    coverage: AnyState,
    work: AnyState,
    stall: AnyState,
}

impl Fuzzable for Cluster {
    type Tracker = Tracker;

    fn params(config: &Config) -> FuzzParams {
        let hooks = hooks(config.system);
        let spec = hooks.fuzz_spec();
        FuzzParams {
            coverage_goals: spec.coverage_goals,
            stall_causes: spec.stall_causes,
            custom_faults: spec.faults,
            message_kinds: hooks.fuzzed_kinds(config),
            faults_max: spec.faults_max,
            election_timeout: hooks.election_timeout(config),
            recovery_limit: hooks.recovery_limit(config),
        }
    }

    fn shrinks_timing(system: SystemRef, invariant: &str) -> bool {
        (hooks(system).fuzz_spec().shrinks_timing)(invariant)
    }

    fn draw_run(system: SystemRef, rng: &mut Rng, profile: FaultProfile) -> SavedRun {
        SavedRun { config: hooks(system).draw(rng, profile), ..SavedRun::new(system.spec().name) }
    }

    fn draw_optional(system: SystemRef, rng: &mut Rng, run: &mut SavedRun) {
        hooks(system).draw_optional(rng, run);
    }

    fn leaders(world: &World<Self>) -> NodeSet {
        roles::leaders(world)
    }

    fn quorum_test(world: &World<Self>) -> Box<dyn Fn(NodeSet) -> bool> {
        hooks(world.config().system).quorum_test(world)
    }

    fn conflicting_commands(
        world: &World<Self>,
        rng: &mut Rng,
        servers: [NodeId; 2],
    ) -> Option<(NodeId, [String; 2])> {
        hooks(world.config().system).conflicting_commands(world, rng, servers)
    }

    fn admin_command(world: &World<Self>, rng: &mut Rng, server: Option<NodeId>) -> Option<String> {
        hooks(world.config().system).admin_command(world, rng, server)
    }

    fn custom_fault(world: &World<Self>, rng: &mut Rng, index: usize) -> Option<FaultWithRepair> {
        hooks(world.config().system).fault(world, rng, index)
    }

    fn campaign(world: &World<Self>, server: NodeId) -> String {
        hooks(world.config().system).campaign(world, server)
    }

    fn request(world: &World<Self>, rng: &mut Rng, server: Option<NodeId>) -> Option<String> {
        hooks(world.config().system).fuzz_request(world, rng, server)
    }

    fn is_fault_trigger(event: &Event<Node>) -> bool {
        matches!(event, Event::Note { note, .. } if hooks(note.system).is_fault_trigger(note))
    }

    fn cover_step(
        tracker: &mut Tracker,
        world: &World<Self>,
        events: &[Event<Node>],
        on_goal: &mut dyn FnMut(usize),
    ) {
        hooks(world.config().system).cover_step(&mut tracker.coverage, world, events, on_goal);
    }

    fn cover_choice(world: &World<Self>, choice: &Choice<Node>, on_goal: &mut dyn FnMut(usize)) {
        hooks(world.config().system).cover_choice(world, choice, on_goal);
    }

    fn track_progress(
        tracker: &mut Tracker,
        world: &World<Self>,
        majority: NodeSet,
        events: &[Event<Node>],
    ) -> bool {
        hooks(world.config().system).track_stall(&mut tracker.stall, world, majority, events);
        hooks(world.config().system).makes_progress(&mut tracker.work, world, events)
    }

    fn diagnose(tracker: &Tracker, world: &World<Self>, majority: NodeSet) -> Diagnosis {
        hooks(world.config().system).diagnose(&tracker.stall, world, majority)
    }
}
