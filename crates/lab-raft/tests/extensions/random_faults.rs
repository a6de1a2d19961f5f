//! Random faults in a cluster, with orders by an operator now and then.

use lab::kit::{Cluster, Node, notes};
use protocol::{Micros, NodeId, Span};
use raft::Note;
use saved::{Network, SavedRun};
use sim::delay::Delay;
use sim::{Choice, Event, Fault, Setup, Step, World};
use synod_lab_raft::ClusterConfig;
use verify::{Plan, RandomFaults, Run, Subject};

/// The next order of an operator, if any.
pub(crate) type Person = fn(&World<Cluster>, &mut RandomFaults) -> Option<String>;
/// True for the notes that reach a coverage goal.
pub(crate) type CoverageGoal = fn(&kv::Note) -> bool;

/// Runs with random faults in clusters of one kind.
pub(crate) struct RandomFaultRuns<'a> {
    pub(crate) config: &'a dyn Fn(&mut RandomFaults) -> ClusterConfig,
    pub(crate) person: Person,
}

/// The result of one run.
pub(crate) struct Past {
    /// The invariants that broke.
    pub(crate) broken: Vec<String>,
    /// How often each coverage goal was reached.
    pub(crate) seen: Vec<u64>,
    /// True if something new was committed after all faults were repaired.
    pub(crate) works: bool,
}

/// A person who gives no orders.
pub(crate) fn nobody(_: &World<Cluster>, _: &mut RandomFaults) -> Option<String> {
    None
}

impl RandomFaultRuns<'_> {
    /// Asserts that no run breaks an invariant or stops progress, and that each goal is reached.
    pub(crate) fn is_tolerated(&self, seeds: u64, goals: &[(&str, CoverageGoal)]) {
        let mut seen = vec![0; goals.len()];
        for seed in 0..seeds {
            let past = self.fault_phase(seed, goals);
            assert!(past.broken.is_empty(), "seed {seed}: {:?}", past.broken);
            assert!(past.works, "seed {seed}: the cluster is stuck");
            seen.iter_mut().zip(past.seen).for_each(|(all, one)| *all += one);
        }
        for ((name, _), count) in goals.iter().zip(seen) {
            assert!(count > 0, "{name} was never seen");
        }
    }

    /// The first seed whose run breaks one of these invariants before any other.
    pub(crate) fn first_to_break(&self, seeds: u64, invariants: &[&str]) -> Option<u64> {
        (0..seeds).find(|seed| {
            let broken = self.fault_phase(*seed, &[]).broken;
            broken.first().is_some_and(|first| invariants.contains(&first.as_str()))
        })
    }

    fn fault_phase(&self, seed: u64, goals: &[(&str, CoverageGoal)]) -> Past {
        let mut rng = RandomFaults::new(seed ^ 0xd1ce, 1);
        let config = (self.config)(&mut rng);
        let (servers, config) = (config.servers, config.to_run());
        let plan = Plan::read(&SavedRun::new("raft"), &config).expect("nothing is planned");
        let world = World::new(config, network(&mut rng, seed));
        let (run, seen) = (Run::new(world, &plan), vec![0; goals.len()]);
        let mut sky = Sky { at: Micros(0), run, plan, goals, seen };
        let mut random_faults = RandomFaults::new(seed, servers);
        let mut works = true;
        for _ in 0..3 {
            let end = Micros(sky.at.0 + 200_000 + rng.below(1_500_000));
            while sky.at < end && sky.run.violations().is_empty() {
                sky.play(random_faults.pause(sky.at));
                let fault = random_faults.fault(sky.run.world());
                fault.into_iter().for_each(|fault| sky.force(Choice::Fault(Box::new(fault))));
                sky.say(self.person, &mut rng);
            }
            sky.heal();
            works &= sky.works();
        }
        // If a configuration is in force only when applied, a leader that leaves may be the only
        // one with the knowledge that the others need: see `raft::Effective::Applied`.
        let raft = &ClusterConfig::of(sky.run.world().config()).store.raft;
        works |= raft.effective == raft::Effective::Applied;
        let broken =
            sky.run.violations().iter().map(|violation| violation.invariant.name.to_owned());
        Past { broken: broken.collect(), seen: sky.seen, works }
    }
}

struct Sky<'a> {
    at: Micros,
    run: Run<Cluster>,
    plan: Plan<Cluster>,
    goals: &'a [(&'a str, CoverageGoal)],
    seen: Vec<u64>,
}

impl Sky<'_> {
    fn play(&mut self, until: Micros) {
        while self.step(until, &mut Vec::new()) {}
        self.at = until;
    }

    fn step(&mut self, until: Micros, events: &mut Vec<Event<Node>>) -> bool {
        let open = self.run.violations().is_empty();
        let made = open && self.run.step(&self.plan, until, events).is_some();
        self.look(events);
        made
    }

    fn look(&mut self, events: &[Event<Node>]) {
        for event in events {
            let Event::Note { note, .. } = event else { continue };
            for ((_, is), seen) in self.goals.iter().zip(&mut self.seen) {
                *seen += u64::from(is(note.get()));
            }
        }
    }

    fn force(&mut self, choice: Choice<Node>) {
        let mut events = Vec::new();
        if self.run.violations().is_empty() && self.run.world().check(&choice).is_ok() {
            let step = Step { at: self.at, choice };
            self.run.force(&self.plan, step, &mut events).expect("it was checked");
            self.look(&events);
        }
    }

    fn say(&mut self, person: Person, rng: &mut RandomFaults) {
        let words = person(self.run.world(), rng);
        let choice = words.and_then(|words| Cluster::choice(self.run.world(), &words).ok());
        choice.into_iter().for_each(|choice| self.force(choice));
    }

    fn heal(&mut self) {
        let servers = (0..ClusterConfig::of(self.run.world().config()).servers).map(NodeId);
        let usual = Delay::Uniform { min_us: 500, max_us: 5_000 };
        let faults: Vec<Fault> = servers
            .flat_map(|node| {
                [
                    Fault::Resume(node),
                    Fault::Restart(node),
                    Fault::Normal(node),
                    Fault::Fsync(node, None),
                ]
            })
            .chain([Fault::HealAll, Fault::Loss(0), Fault::Delay(None, usual)])
            .collect();
        faults.into_iter().for_each(|fault| self.force(Choice::Fault(Box::new(fault))));
    }

    /// Plays on until an entry is committed that was appended after this call.
    fn works(&mut self) -> bool {
        let deadline = 20 * ClusterConfig::of(self.run.world().config()).store.raft.election.max.0;
        let until = Micros(self.at.0 + deadline);
        let mut fresh = Vec::new();
        let mut events = Vec::new();
        while self.step(until, &mut events) {
            self.at = self.run.world().now();
            for (_, note) in notes(&events) {
                let kv::Note::Raft(note) = note else { continue };
                match note {
                    Note::Appended { at, .. } => fresh.push(*at),
                    Note::Committed { at, .. }
                        if fresh.iter().any(|new| new.term == at.term && new.index <= at.index) =>
                    {
                        return true;
                    }
                    _ => {}
                }
            }
        }
        !self.run.violations().is_empty()
    }
}

fn network(rng: &mut RandomFaults, seed: u64) -> Setup {
    let min_us = rng.below(8_000);
    let delay = match rng.below(2) {
        0 => Delay::Uniform { min_us, max_us: min_us + rng.below(20_000) },
        _ => Delay::Exponential { min_us, mean_us: rng.below(20_000) },
    };
    let loss_permille = u16::try_from(rng.below(3) * rng.below(60)).expect("it is small");
    let fsync = Delay::Uniform { min_us: 0, max_us: rng.below(10_000) };
    Setup { network: Network { delay, loss_permille }, fsync, seed }
}

/// This many servers, and two clients with sessions that ask every few milliseconds. No-ops, batch
/// size and flow control are random.
pub(crate) fn busy(servers: u8, rng: &mut RandomFaults) -> ClusterConfig {
    let think = 5 + rng.below(40);
    let (noop, batch) = (rng.below(4) > 0, 1 + rng.below(4));
    let inflight = [None, None, Some(1), Some(3)][usize::try_from(rng.below(4)).expect("small")];
    ClusterConfig::new(servers, 2)
        .with_raft(|raft| {
            raft.noop = noop;
            raft.batch = batch;
            raft.inflight = inflight;
        })
        .with_workload(|workload| {
            let [min, max] = [think, 2 * think].map(Micros::from_millis);
            workload.think = Some(Span { min, max });
            workload.timeout = Micros::from_millis(60 + 10 * think);
            workload.sessions = true;
        })
}
