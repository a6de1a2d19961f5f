//! Executes the run of a seed: the fault phase, then the repair of a majority, then the repair of
//! the rest. After each repair, new work must complete, unless a broken assumption explains the
//! stall (an *excuse*).

use protocol::{Micros, NodeId, NodeSet};
use run_format::{Intervention, SavedRun, Setting};
use sim::delay::Delay;
use sim::{Event, PacketId, Setup, Step, World};

use super::count::Counts;
use super::fault_kind::FaultKind;
use super::fault_profile::{FaultRates, Start, TriggerEvent, draw_start};
use super::injector::{FaultInjector, FaultWithRepair, Target, after, choice, heal};
use super::liveness::{self, LivenessCheck, Requirement};
use super::{
    Diagnosis, Excuse, FuzzFailure, FuzzParams, FuzzRun, Fuzzable, PROGRESS, StallCause,
    StallExcuse, healthy, history_check,
};
use crate::fault_loop::{FaultLoop, Ties, Turn};
use crate::linearizability::HistoryRecorder;
use crate::rng::Rng;
use crate::run::Run;
use crate::script::Script;

/// A run with this many steps counts as a livelock. A correct run needs about a hundredth of it.
const STEPS_MAX: u64 = 200_000;
/// The longest message delay once everything is repaired, unless the timeouts need a shorter one.
const HEALED_DELAY: Micros = Micros(5_000);
/// The possible rates of each custom fault: its per-mille probability each time a fault is due.
const CUSTOM_FAULT_PERMILLE: [u64; 4] = [0, 0, 50, 300];

/// Executes the run of a seed, with an injected bug if one is named.
pub fn run<S: Fuzzable>(system: S::SystemRef, seed: u64, bug: Option<&str>) -> FuzzRun {
    run_with::<S>(system, seed, bug, &[]).expect("fuzzed settings are valid")
}

/// Like [`run`], with these settings in place of random ones. The error says which one is invalid.
pub fn run_with<S: Fuzzable>(
    system: S::SystemRef,
    seed: u64,
    bug: Option<&str>,
    settings: &[Setting],
) -> Result<FuzzRun, String> {
    let Start { saved, config, rates, mut rng } = draw_start::<S>(system, seed, bug, settings)?;
    let setup = Setup { network: saved.network, fsync: saved.fsync, seed };
    let default_delay = saved.network.delay.to_string();
    let params = S::params(&config);
    let (recorder, counts) = (HistoryRecorder::new::<S>(&config), Counts::new(&params));
    let custom_permille =
        params.custom_faults.iter().map(|_| rng.choose(CUSTOM_FAULT_PERMILLE)).collect();
    let world = World::new(config, setup);
    let script = Script::read(&saved, &world).expect("a fuzz run has no scripted actions");
    let mut driver = Driver::<S> {
        run: Run::new(world, &script),
        script,
        saved,
        params,
        faults: FaultLoop::new(Micros(rates.fault_phase_us), Ties::PlannedLast),
        rates,
        custom_permille,
        default_delay,
        rng,
        events: Vec::new(),
        tracker: S::Tracker::default(),
        recorder,
        counts,
        stalls: Vec::new(),
        checked_operations: 0,
    };
    let failure = driver.run_phases();
    let Driver { run, saved, counts, stalls, checked_operations, .. } = driver;
    let (steps, duration, digest) = (run.world().steps(), run.world().now(), run.world().digest());
    let violations = run.violations().iter().filter_map(|violation| {
        let reason = violation.broken_assumption.clone()?;
        Some(Excuse { invariant: violation.invariant.name, stall: None, reason, at: violation.at })
    });
    let excuses = violations.chain(stalls).collect();
    let run = SavedRun { until_us: saved.until_us.max(duration.0), ..saved };
    Ok(FuzzRun { seed, run, steps, duration, digest, excuses, checked_operations, failure, counts })
}

#[derive(Clone)]
struct Driver<S: Fuzzable> {
    run: Run<S>,
    script: Script<S>,
    saved: SavedRun,
    params: FuzzParams,
    rates: FaultRates,
    /// The rate of each of [`FuzzParams::custom_faults`] in this run.
    custom_permille: Vec<u64>,
    default_delay: String,
    rng: Rng,
    faults: FaultLoop<String>,
    events: Vec<Event<S::Node>>,
    tracker: S::Tracker,
    recorder: HistoryRecorder,
    counts: Counts,
    stalls: Vec<Excuse>,
    checked_operations: usize,
}

impl<S: Fuzzable> Driver<S> {
    fn run_phases(&mut self) -> Option<FuzzFailure> {
        self.fault_phase();
        if let Some(failure) = self.violation() {
            return Some(failure);
        }
        if self.exceeds_step_limit() {
            return Some(self.step_limit_failure());
        }
        let failure = self.majority_phase().or_else(|| self.recovery_phase());
        if failure.is_some() {
            return failure;
        }
        if S::guarantees_linearizability(self.run.world().config()) {
            self.checked_operations = self.recorder.history().calls().len();
        }
        history_check::check_linearizability(self.run.world(), &self.recorder)
    }

    fn has_failed(&self) -> bool {
        self.run.unexpected().is_some()
    }

    fn exceeds_step_limit(&self) -> bool {
        STEPS_MAX <= self.run.world().steps()
    }

    /// Phase 1: injects faults until its time is over or a property is violated.
    fn fault_phase(&mut self) {
        self.faults.next_fault = self.next_fault_time(Micros(0));
        while !self.has_failed() && !self.exceeds_step_limit() {
            let now = self.run.world().now();
            let step = |until| self.run.step(&self.script, until, &mut self.events).is_some();
            match self.faults.turn(now, step) {
                Turn::Step => {
                    self.observe();
                    self.fire_triggers();
                }
                Turn::Planned(at, command) => {
                    // No step comes between the repairs of one instant.
                    self.execute(at, &command);
                    while let Some(command) = self.faults.take_planned(at) {
                        self.execute(at, &command);
                    }
                }
                Turn::Fault(at) => {
                    if let Some(kind) = self.rng.pick(&self.rates.kinds) {
                        self.inject_kind(at, kind, Target::default());
                    }
                    self.inject_optional(at);
                    self.faults.next_fault = self.next_fault_time(at);
                }
                Turn::End => return,
            }
        }
    }

    /// Injects the additional faults that only some runs have.
    fn inject_optional(&mut self, at: Micros) {
        let admin = (self.rates.admin_permille, FaultKind::AdminCommand);
        let slow_clocks = (self.rates.slow_clocks_permille, FaultKind::SlowClock);
        let conflicts = (self.rates.conflict_permille, FaultKind::ConflictingCommands);
        for (permille, kind) in [admin, slow_clocks, conflicts] {
            if permille > 0 && self.rng.permille(permille) {
                self.inject_kind(at, kind, Target::default());
            }
        }
        for index in 0..self.custom_permille.len() {
            if self.can_add_fault()
                && self.rng.permille(self.custom_permille[index])
                && let Some(fault) = S::custom_fault(self.run.world(), &mut self.rng, index)
                && self.inject(at, fault)
            {
                self.counts.custom_faults[index].1 += 1;
            }
        }
    }

    fn next_fault_time(&mut self, at: Micros) -> Micros {
        after::<S>(at, 1 + self.rng.below(2 * self.rates.interval_us))
    }

    fn observe(&mut self) {
        self.recorder.observe(self.run.world(), &self.events);
        let goals = &mut self.counts.coverage_goals;
        S::cover_step(&mut self.tracker, self.run.world(), &self.events, &mut |goal| {
            goals[goal] += 1;
        });
    }

    fn fire_triggers(&mut self) {
        let at = self.run.world().now();
        for nth in 0..self.rates.triggers.len() {
            let trigger = self.rates.triggers[nth];
            let world = self.run.world();
            let mut targets =
                self.events.iter().filter_map(|it| target_of(trigger.event, it, world));
            if let Some(target) = targets.find(|_| self.rng.permille(trigger.permille)) {
                self.inject_kind(at, trigger.kind, target);
                return;
            }
        }
    }

    /// Whether the run still fits into a link with another fault.
    fn can_add_fault(&self) -> bool {
        self.saved.interventions.len() + self.faults.planned.len() < self.params.faults_max
    }

    fn inject_kind(&mut self, at: Micros, kind: FaultKind, target: Target) {
        if !self.can_add_fault() {
            return;
        }
        let (world, rng) = (self.run.world(), &mut self.rng);
        let mut injector =
            FaultInjector { world, rng, rates: &self.rates, default_delay: &self.default_delay };
        if let Some(fault) = injector.inject(kind, target)
            && self.inject(at, fault)
        {
            self.counts.faults[kind.index()] += 1;
        }
    }

    /// Runs the commands of a fault and schedules its repair. Returns whether any was possible.
    fn inject(&mut self, at: Micros, fault: FaultWithRepair) -> bool {
        let mut done = false;
        for command in fault.now {
            done |= self.execute(at, &command);
        }
        if done {
            let due = |(us, command)| (after::<S>(at, us), command);
            self.faults.planned.extend(fault.later.into_iter().map(due));
        }
        done
    }

    /// Runs a command and records it as an intervention, if it is possible and nothing is violated
    /// yet. Returns whether it did.
    fn execute(&mut self, at: Micros, command: &str) -> bool {
        let world = self.run.world();
        let Some(choice) = choice::<S>(world, command).filter(|_| !self.has_failed()) else {
            return false;
        };
        let goals = &mut self.counts.coverage_goals;
        S::cover_choice(world, &choice, &mut |goal| goals[goal] += 1);
        let nth = if world.now() == at { world.nth() } else { 0 };
        let command = command.to_owned();
        let step = Step { at, choice };
        if self.run.apply(&self.script, step, &mut self.events).is_err() {
            return false;
        }
        self.saved.interventions.push(Intervention { at_us: at.0, nth, command });
        self.observe();
        true
    }

    /// Phase 2: repairs a majority, leaves the rest as it is, and checks that new work completes in
    /// time.
    fn majority_phase(&mut self) -> Option<FuzzFailure> {
        let min_us = self.params.election_timeout.min.0 / 100;
        let max_us = self.rng.between(min_us, liveness::max_healthy_delay(&self.params).0);
        let delay = Delay::Uniform { min_us: max_us / 10, max_us };
        let majority = healthy::draw(self.run.world(), &mut self.rng);
        let mut commands = healthy::heal(self.run.world(), majority, delay);
        if self.rng.permille(150) {
            commands.extend(healthy::cut_to_leaders(self.run.world(), majority));
        }
        self.execute_all(&commands);
        self.drain_slow_operations(majority).or_else(|| self.await_progress(Requirement::Majority))
    }

    /// Phase 3: repairs everything, and checks that new work completes in time.
    fn recovery_phase(&mut self) -> Option<FuzzFailure> {
        let max_us = HEALED_DELAY.min(liveness::max_healthy_delay(&self.params)).0;
        let delay = Delay::Uniform { min_us: max_us / 10, max_us };
        self.execute_all(&heal(self.run.world(), &delay.to_string()));
        let with_disks = healthy::with_disks(self.run.world());
        self.drain_slow_operations(with_disks).or_else(|| self.await_progress(Requirement::All))
    }

    fn execute_all(&mut self, commands: &[String]) {
        let at = self.run.world().now().max(Micros(self.rates.fault_phase_us));
        self.faults.planned.clear();
        for command in commands {
            self.execute(at, command);
        }
    }

    /// Runs until the slow operations from before the repair are over: the disk writes of these
    /// servers, and the messages on streams between them or with clients. Later messages on a
    /// stream wait behind slow ones, however fast the network is by now.
    fn drain_slow_operations(&mut self, healthy: NodeSet) -> Option<FuzzFailure> {
        let world = self.run.world();
        let hosts = world.hosts().filter(|(node, _)| healthy.contains(*node));
        let written = hosts.filter_map(|(_, host)| Some(host.syncing?.due)).max();
        let clients = S::servers(world.config())..S::nodes(world.config());
        let drained = world.streams_drained_at(healthy.union(clients.map(NodeId).collect()));
        let due = written.max(drained)?;
        while !self.has_failed() && self.run.step(&self.script, due, &mut self.events).is_some() {
            self.observe();
            if self.exceeds_step_limit() {
                return Some(self.step_limit_failure());
            }
        }
        self.violation()
    }

    /// Runs until new work completes. It also issues client requests, in case the clients are idle.
    fn await_progress(&mut self, requirement: Requirement) -> Option<FuzzFailure> {
        if self.has_failed() {
            return self.violation();
        }
        let start = self.run.world().now();
        let Some(mut check) = LivenessCheck::start(self.run.world(), requirement) else {
            // After a late membership change, the healed servers may no longer be a quorum, and too
            // many disks may be lost to form one.
            let with_disks = healthy::with_disks(self.run.world());
            let is_healed = requirement == Requirement::All;
            let has_quorum = is_healed && S::quorum_test(self.run.world())(with_disks);
            assert!(!has_quorum, "healing ends every fault");
            return None;
        };
        let length_us = check.deadline.0 - start.0;
        for slice in 1..=20 {
            let at = after::<S>(start, length_us * (slice - 1) / 20);
            let server = self.request_target(requirement, check.majority());
            if let Some(command) = S::request(self.run.world(), &mut self.rng, server) {
                self.execute(at.max(self.run.world().now()), &command);
                check.observe(self.run.world(), &self.events);
            }
            let until = after::<S>(start, length_us * slice / 20);
            while self.run.step(&self.script, until, &mut self.events).is_some() {
                self.observe();
                check.observe(self.run.world(), &self.events);
                if self.exceeds_step_limit() {
                    return Some(self.step_limit_failure());
                }
                if self.has_failed() || check.has_progressed {
                    return self.violation();
                }
            }
        }
        self.handle_stall(&check)
    }

    /// Records an expected stall, or returns an unexpected one.
    fn handle_stall(&mut self, check: &LivenessCheck<S>) -> Option<FuzzFailure> {
        // Nobody has asked for work, so there is no stall to diagnose.
        let config = self.run.world().config();
        if S::nodes(config) == S::servers(config) {
            if self.stalls.is_empty() {
                let reason = "The run has no client that could send a request.".to_owned();
                let at = check.deadline;
                self.stalls.push(Excuse { invariant: PROGRESS, stall: None, reason, at });
            }
            return None;
        }
        let Some(Diagnosis { stall, excuse }) = check.excuse(self.run.world()) else {
            self.saved.until_us = check.deadline.0;
            return Some(check.failure(self.run.world()));
        };
        if excuse == StallExcuse::DisruptiveServer
            && let Some(failure) = self.test_in_isolation(check)
        {
            return Some(failure);
        }
        let StallCause { name, description, source } = self.params.stall_causes[stall];
        let reason = format!("A healthy majority made no progress: {description} ({source}).");
        let at = check.deadline;
        self.stalls.push(Excuse { invariant: PROGRESS, stall: Some(name), reason, at });
        self.counts.stalls[stall] += 1;
        None
    }

    /// Tests an excuse that blames the servers outside the healthy majority: a copy of the run
    /// isolates them, and waits again. The copy replaces the run only if it finds a violation.
    fn test_in_isolation(&mut self, check: &LivenessCheck<S>) -> Option<FuzzFailure> {
        let mut copy = self.clone();
        for server in check.outside(self.run.world()).iter() {
            copy.execute(check.deadline, &format!("isolate {}", self.run.world().name(server)));
        }
        let failure = copy.await_progress(Requirement::Majority)?;
        *self = copy;
        Some(failure)
    }

    /// The server for the next client request. While only a majority is healthy, this is one of its
    /// leaders, or else any of its servers. Otherwise the client chooses.
    fn request_target(&mut self, requirement: Requirement, majority: NodeSet) -> Option<NodeId> {
        let leaders = S::leaders(self.run.world());
        let in_majority = |node: &NodeId| majority.contains(*node);
        let leading: Vec<NodeId> = leaders.iter().filter(in_majority).collect();
        let all: Vec<NodeId> = majority.iter().collect();
        match requirement {
            Requirement::Majority => self.rng.pick(&leading).or_else(|| self.rng.pick(&all)),
            Requirement::All => None,
        }
    }

    fn violation(&self) -> Option<FuzzFailure> {
        self.run.unexpected().map(FuzzFailure::of)
    }

    fn step_limit_failure(&self) -> FuzzFailure {
        let (at, step) = (self.run.world().now(), self.run.world().steps());
        FuzzFailure::new(PROGRESS, "The run exceeded its step limit", at, step)
    }
}

/// The target of the fault that this event triggers, if it triggers one.
fn target_of<S: Fuzzable>(
    trigger: TriggerEvent,
    event: &Event<S::Node>,
    world: &World<S>,
) -> Option<Target> {
    let node = |node: &NodeId| Some(Target { node: Some(*node), packet: None });
    let message = |id: &PacketId| Some(Target { node: Some(id.from()), packet: Some(*id) });
    match (trigger, event) {
        (TriggerEvent::Wrote, Event::Wrote { node: id, .. })
        | (TriggerEvent::Synced, Event::Synced { node: id, .. }) => node(id),
        (TriggerEvent::Sent, Event::Sent(id)) => message(id),
        (TriggerEvent::SentToLeader, Event::Sent(id)) if S::leaders(world).contains(id.to()) => {
            message(id)
        }
        (TriggerEvent::Note, Event::Note { node: id, .. }) if S::is_fault_trigger(event) => {
            node(id)
        }
        _ => None,
    }
}
