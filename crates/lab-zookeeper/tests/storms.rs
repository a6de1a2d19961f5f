//! Random faults in ensembles whose clients write, read, watch and contend: no invariant is
//! violated, and work continues afterwards. Each flaw is found by its invariant.

#![expect(clippy::wildcard_enum_match_arm, reason = "a few of many notes are looked for")]

use std::collections::BTreeSet;

use lab::kit::{Cluster, Node, Value};
use protocol::{Micros, NodeId};
use saved::{Network, SavedRun};
use sim::delay::Delay;
use sim::{Choice, Event, Fault, Setup, Step, World};
use verify::{Plan, RandomFaults, Run, Subject};
use zab::GaveUp;
use zab::plan::Plan as SyncPlan;
use zookeeper::{ClientNote, Config, Note, ServerNote, SessionState, Stage};

const CLIENTS: u8 = 3;
const ROUNDS: u64 = 3;
/// A condition after each phase of random faults, besides that all clients are served.
const SOMEBODY_LEADS: &str = "Somebody leads";
/// Events that the random faults must have caused.
const WANTED: [&str; 19] = [
    "DIFF",
    "TRUNC",
    "SNAP",
    "epoch already accepted",
    "transactions dropped",
    "no quorum in time",
    "lost quorum",
    "silence",
    "leader closed",
    "not listened",
    "server behind its client",
    "session moved",
    "session expired",
    "session found over",
    "own node found",
    "node of an old session",
    "watched again",
    "leads",
    "lost with its stream",
];

struct Watched {
    run: Run<Cluster>,
    plan: Plan<Cluster>,
    events: Vec<Event<Node>>,
    rng: RandomFaults,
    told: u64,
    /// The time up to which the run has been played, even if nothing happened then.
    now: Micros,
    goals: BTreeSet<&'static str>,
}

impl Watched {
    fn new(seed: u64, change: fn(Config) -> Config) -> Self {
        let mut rng = RandomFaults::new(seed ^ 0xd1ce, 1);
        let servers = if rng.below(3) == 0 { 5 } else { 3 };
        let config = synod_lab_zookeeper::ensemble(change(ensemble(servers)));
        let delay = Delay::Uniform { min_us: 200, max_us: 400 + rng.below(8_000) };
        let loss_permille = u16::try_from(rng.below(2) * rng.below(4)).expect("it is small");
        let fsync = Delay::Uniform { min_us: 100, max_us: 200 + rng.below(8_000) };
        let setup = Setup { network: Network { delay, loss_permille }, fsync, seed };
        let plan = Plan::read(&SavedRun::new("zookeeper"), &config).expect("nothing is planned");
        let run = Run::new(World::new(config, setup), &plan);
        Self { run, plan, events: Vec::new(), rng, told: 0, now: Micros(0), goals: BTreeSet::new() }
    }

    fn servers(&self) -> u8 {
        u8::try_from(self.run.world().config().nodes::<Config>().zab.servers().count())
            .expect("few servers")
    }

    /// Plays until this time, or until a violation.
    fn until(&mut self, end: Micros) {
        while self.run.violations().is_empty()
            && self.run.step(&self.plan, end, &mut self.events).is_some()
        {
            self.goals.extend(self.events.iter().filter_map(goal));
        }
        self.now = end;
    }

    fn force(&mut self, choice: Choice<Node>) {
        let step = Step { at: self.now, choice };
        if self.run.world().check(&step.choice).is_ok() {
            let made = self.run.force(&self.plan, step, &mut self.events);
            made.expect("it was just checked");
        }
    }

    fn tell(&mut self, words: &str) {
        let choice = Cluster::choice(self.run.world(), words).expect("a client's words");
        self.force(choice);
    }

    /// Gives a random command to a random client.
    fn work(&mut self) {
        self.told += 1;
        let client = 1 + self.rng.below(u64::from(CLIENTS));
        let told = self.told;
        let words = match self.rng.below(12) {
            0 => "create /a".to_owned(),
            1 | 2 => format!("set /a {told}"),
            3 => "get -w /a".to_owned(),
            4 => "delete /a".to_owned(),
            5 => "create -s /a/n-".to_owned(),
            6 => "create -s -e /m-".to_owned(),
            7 => "ls -w /".to_owned(),
            8 => "elect /election".to_owned(),
            9 => "release".to_owned(),
            10 => "multi create /b; set /b x; delete /b".to_owned(),
            _ => "renew".to_owned(),
        };
        self.tell(&format!("c{client} {words}"));
    }

    fn fault_phase(&mut self, random_faults: &mut RandomFaults, ms: u64) {
        let end = Micros(self.now.0 + ms * 1_000);
        while self.now < end && self.run.violations().is_empty() {
            let pause = 1 + self.rng.below(60_000);
            self.until(Micros(self.now.0 + pause).min(end));
            if self.now < end && self.rng.below(2) == 0 {
                self.work();
            }
            if self.rng.below(4) == 0
                && let Some(fault) = random_faults.fault(self.run.world())
            {
                self.force(Choice::Fault(Box::new(fault)));
            }
            if self.run.is_quiet(&self.plan) {
                return;
            }
        }
    }

    fn heal(&mut self) {
        let usual = Delay::Uniform { min_us: 500, max_us: 5_000 };
        let nodes: Vec<NodeId> = (0..self.servers()).map(NodeId).collect();
        for node in nodes {
            for fault in [
                Fault::Resume(node),
                Fault::Restart(node),
                Fault::Normal(node),
                Fault::Fsync(node, None),
            ] {
                self.force(Choice::Fault(Box::new(fault)));
            }
        }
        for fault in [Fault::HealAll, Fault::Loss(0), Fault::Delay(None, usual)] {
            self.force(Choice::Fault(Box::new(fault)));
        }
    }

    fn violation(&self) -> Option<&'static str> {
        self.run.violations().first().map(|violation| violation.invariant.name)
    }

    /// True if a client leads, or if none wants to.
    fn somebody_leads(&self) -> bool {
        let world = self.run.world();
        let stages: Vec<&Stage> = world
            .hosts()
            .filter_map(|(node, _)| process(world, node)?.client()?.recipe()?.contender())
            .map(|contender| &contender.stage)
            .filter(|stage| **stage != Stage::Released)
            .collect();
        stages.is_empty() || stages.contains(&&Stage::Acting)
    }

    /// True if all servers serve and all clients are connected.
    fn all_well(&self) -> bool {
        let world = self.run.world();
        let well = |node: &zookeeper::Node| match node {
            zookeeper::Node::Server(server) => server.zab().established().is_some(),
            zookeeper::Node::Client(client) => client.state() == SessionState::Connected,
        };
        world.hosts().all(|(node, _)| process(world, node).is_some_and(well))
    }
}

fn process(world: &World<Cluster>, node: NodeId) -> Option<&zookeeper::Node> {
    world.process(node).map(Value::get)
}

/// The name of an event that shows how far the random faults reached; see [`WANTED`].
fn goal(event: &Event<Node>) -> Option<&'static str> {
    let note = match event {
        Event::Lost { why: sim::Loss::Broken, .. } => return Some("lost with its stream"),
        Event::Note { note, .. } => note.get(),
        _ => return None,
    };
    match note {
        Note::Zab(zab::Note::Synchronised { plan, .. }) => Some(match plan {
            SyncPlan::Diff { .. } => "DIFF",
            SyncPlan::Trunc { .. } => "TRUNC",
            SyncPlan::Snap => "SNAP",
        }),
        Note::Zab(zab::Note::AcceptedBefore { .. }) => Some("epoch already accepted"),
        Note::Zab(zab::Note::Truncated { dropped: 1.., .. }) => Some("transactions dropped"),
        Note::Zab(zab::Note::GaveUp { why }) => Some(match why {
            GaveUp::NoQuorumInTime => "no quorum in time",
            GaveUp::LostQuorum => "lost quorum",
            GaveUp::Silence => "silence",
            GaveUp::Closed => "leader closed",
            GaveUp::OldEpoch => "old epoch",
            GaveUp::NotListened => "not listened",
            GaveUp::CounterUsedUp => "counter used up",
        }),
        Note::Server(ServerNote::Behind { .. }) => Some("server behind its client"),
        Note::Server(ServerNote::Moved { .. }) => Some("session moved"),
        Note::Server(ServerNote::SessionMoved { .. }) => Some("asked where it is no more"),
        Note::Server(ServerNote::Expired { .. }) => Some("session expired"),
        Note::Server(ServerNote::Over { .. }) => Some("session found over"),
        Note::Client(ClientNote::FoundOwn { .. }) => Some("own node found"),
        Note::Client(ClientNote::NotItsOwn { .. }) => Some("node of an old session"),
        Note::Client(ClientNote::WatchedAgain { .. }) => Some("watched again"),
        Note::Client(ClientNote::Acts { .. }) => Some("leads"),
        _ => None,
    }
}

fn ensemble(servers: u8) -> Config {
    let zab = zab::Config {
        tick: Micros::from_millis(100),
        init_limit: 10,
        sync_limit: 5,
        finalize_wait: Micros::from_millis(40),
        notification_min: Micros::from_millis(40),
        notification_max: Micros::from_millis(800),
        connect_again: Micros::from_millis(50),
        committed_log: 6,
        disk_log: 6,
        ..zab::Config::usual((0..servers).map(NodeId))
    };
    let mut config = Config::usual(zab, CLIENTS);
    let service = zookeeper::Service { snapshot_count: Some(9), ..(*config.service).clone() };
    let client = zookeeper::ClientConfig {
        reconnect_max: Micros::from_millis(80),
        ..(*config.client).clone()
    };
    (config.service, config.client) = (service.into(), client.into());
    config
}

/// Plays phases of random faults, with a repair after each. Returns the digest or the violation.
fn random_faults(seed: u64, change: fn(Config) -> Config) -> Result<u64, &'static str> {
    watch(&mut Watched::new(seed, change), seed)
}

fn watch(watched: &mut Watched, seed: u64) -> Result<u64, &'static str> {
    let servers = watched.servers();
    let mut random_faults = RandomFaults::new(seed, servers);
    for _ in 0..ROUNDS {
        let ms = 500 + watched.rng.below(4_000);
        watched.fault_phase(&mut random_faults, ms);
        watched.heal();
        let deadline = Micros(watched.now.0 + 20_000_000);
        let done = |watched: &Watched| watched.all_well() && watched.somebody_leads();
        while watched.violation().is_none() && !done(watched) && watched.now < deadline {
            watched.until(Micros(watched.now.0 + 200_000));
        }
        if let Some(invariant) = watched.violation() {
            return Err(invariant);
        }
        assert!(watched.all_well(), "seed {seed}: the ensemble is stuck");
        if !watched.somebody_leads() {
            return Err(SOMEBODY_LEADS);
        }
    }
    Ok(watched.run.world().digest().value())
}

#[test]
fn storms_violate_no_invariant_and_work_goes_on_after_each() {
    let mut goals = BTreeSet::new();
    let seeds = std::env::var("SEEDS").ok().and_then(|text| text.parse().ok()).unwrap_or(150);
    for seed in 0..seeds {
        let mut watched = Watched::new(seed, |config| config);
        let ended = watch(&mut watched, seed);
        assert!(ended.is_ok(), "seed {seed}: {ended:?}");
        goals.extend(watched.goals);
    }
    for wanted in WANTED {
        assert!(goals.contains(wanted), "no storm brought {wanted:?} about: {goals:?}");
    }
}

#[test]
fn a_storm_plays_the_same_again() {
    for seed in 0..5 {
        assert_eq!(random_faults(seed, |config| config), random_faults(seed, |config| config));
    }
}

fn without(flaw: zab::Flaw, config: Config) -> Config {
    let zab = zab::Config { flaw: Some(flaw), ..(*config.zab).clone() };
    Config { zab: zab.into(), ..config }
}

#[test]
fn each_injected_bug_is_found_by_its_invariant() {
    type Change = fn(Config) -> Config;
    let flaws: [(&str, Change, &[&str]); 9] = [
        (
            "list, then watch",
            |config| config.without(zookeeper::Flaw::ListThenWatch),
            &[SOMEBODY_LEADS, "No vain wait"],
        ),
        (
            "serve without a quorum",
            |config| without(zab::Flaw::ServeWithoutQuorum, config),
            &["Live quorum"],
        ),
        (
            "expiry by a follower's clock",
            |config| config.without(zookeeper::Flaw::FollowerExpiry),
            &["Never early"],
        ),
        (
            "compare counters only",
            |config| without(zab::Flaw::CounterOnly, config),
            &["Total order", "Primary order", "Primary integrity"],
        ),
        (
            "acknowledge before the disk",
            |config| without(zab::Flaw::AckBeforeDisk, config),
            &["Durable on a quorum"],
        ),
        (
            "no TRUNC",
            |config| without(zab::Flaw::NoTrunc, config),
            &["Total order", "Primary order", "Integrity", "Equal trees", "Primary integrity"],
        ),
        (
            "a global counter",
            |config| config.without(zookeeper::Flaw::GlobalSequence),
            &["Sequence numbers"],
        ),
        (
            "serve who is ahead",
            |config| config.without(zookeeper::Flaw::ServeAheadClient),
            &["Single system image"],
        ),
        (
            "ignore the owner",
            |config| config.without(zookeeper::Flaw::IgnoreOwner),
            &["Own session"],
        ),
    ];
    for (name, change, invariants) in flaws {
        let found = (0..2_000).any(|seed| {
            random_faults(seed, change).is_err_and(|invariant| invariants.contains(&invariant))
        });
        assert!(found, "{name}: none of {invariants:?} is broken");
    }
}
