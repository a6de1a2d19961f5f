//! The runs whose lanes are judged: workloads for every topic, under seeded random faults.

use playback::OpensAt;
use run_format::{Program, SavedRun};
use scene::{Actor, Group, Lifecycle};
use serde_json::Value;
use synod_catalog::user_node::{self, Workload};
use system_api::SystemEntry;
use verify::Rng;
use view_model::Lanes;

use super::requests::{Request, history};
use crate::harness::{Deployment, MS, Sim, trace};

/// A round has one or two faults, and lasts until a while after their repair.
const ROUNDS: u64 = 5;
/// How many of the first have a long pause as their fault.
const PAUSES: u64 = 2;

const REQUESTS: [&str; 2] = ["Requests:Served", "Requests:Stalled"];
const LEADER: [&str; 3] = ["Leader:Leader", "Leader:Nobody", "StaleLeaders:Nodes"];
const LOCK: [&str; 4] = ["Lock:Holder", "Lock:Nobody", "Lock:Conflict", "Queue:Queue"];
const ELECTION: [&str; 3] = ["Election:Holder", "Election:Nobody", "Election:Conflict"];
const EXPIRY: [&str; 1] = ["Sessions:expired"];
const WATCH: [&str; 1] = ["Queue:watches"];

/// A deployment with a workload.
pub(super) struct Case {
    pub(super) deployment: Deployment,
    /// What clients are told to do now and then.
    commands: &'static [&'static str],
    /// The topics and values that its runs must have between them.
    pub(super) expected: Vec<&'static str>,
}

/// A run at its end.
pub(super) struct Record {
    pub(super) sim: Sim,
    pub(super) trace: Vec<Value>,
    pub(super) history: Vec<Request>,
}

impl Record {
    pub(super) fn of(sim: Sim) -> Self {
        let saved = sim.0.save(OpensAt::Start);
        Self { trace: trace(&saved, sim.now()), history: history(&saved, sim.now()), sim }
    }
}

/// The workloads of each deployment of a system.
pub(super) fn cases(entry: &'static SystemEntry) -> Vec<Case> {
    let mut all = Deployment::variants(entry);
    let is_topology = |key: &str| ["think", "deployment", "backend", "roles"].contains(&key);
    all.retain(|it| it.run.config.iter().all(|setting| is_topology(&setting.key)));
    all.iter().flat_map(workloads).collect()
}

fn workloads(deployment: &Deployment) -> Vec<Case> {
    let case = |settings: &str, commands, expected: &[&[&'static str]]| {
        let settings = settings.split_whitespace().map(|it| it.split_once('=').unwrap());
        let deployment = settings.fold(deployment.clone(), |it, (key, value)| it.with(key, value));
        Case { deployment, commands, expected: expected.concat() }
    };
    let has = |value: &str| deployment.run.config.iter().any(|it| it.value == value);
    match deployment.entry.name {
        "raft" | "multipaxos" | "pbft" => vec![case("", &[], &[&LEADER, &REQUESTS])],
        "paxos" => vec![case("", &[], &[&["Chosen:Nobody", "Chosen:Chosen", "Learned:Nodes"]])],
        "zookeeper" => {
            let locks = &["lock /lock", "lock /lock", "release"];
            let shared = &["read-lock /rw", "read-lock /rw", "write-lock /rw", "release"];
            vec![
                case("session=1s", &["elect /e"], &[&ELECTION, &WATCH, &EXPIRY, &LEADER[..2]]),
                case("session=1200ms", locks, &[&LOCK, &WATCH, &EXPIRY]),
                case("session=1400ms", shared, &[&["Lock:Nodes", "Lock:Holder"]]),
            ]
        }
        "etcd" => {
            let quick = "election-timeout=500ms session-ttl=1 recipe-delay=200ms timeout=1s";
            let lock = format!("{quick} recipe=lock work=1s");
            let election = format!("{quick} recipe=election");
            vec![
                case(&lock, &[], &[&LOCK, &WATCH, &EXPIRY, &LEADER, &REQUESTS]),
                case(&election, &[], &[&ELECTION, &WATCH, &EXPIRY]),
            ]
        }
        "redis" => {
            let quick = "clients=3 ttl=1s work=500ms think=200ms retry-delay=100ms timeout=200ms";
            let (failover, servers): (_, &[_]) = match has("sentinel") {
                true => ("down-after=1s failover-timeout=2s", &LEADER),
                false => ("", &["Masters:Nodes"]),
            };
            vec![case(&format!("{quick} {failover}"), &[], &[&LOCK, &EXPIRY, &REQUESTS, servers])]
        }
        "registry" => {
            let quick = "heartbeat=300ms ttl=1s poll-interval=500ms registry-timeout=500ms";
            let (backend, servers): (_, &[_]) = if has("consistent") {
                ("election-timeout=500ms", &LEADER[..2])
            } else if has("available") {
                ("eviction-interval=200ms response-cache=300ms self-preservation=off", &[])
            } else {
                ("eviction-interval=200ms", &[])
            };
            let lists = ["List:dead", "List:missing", "Requests:Served", "Requests:Failing"];
            vec![case(&format!("{quick} {backend}"), &[], &[&lists, servers])]
        }
        other => panic!("add a workload of {other} to {}", file!()),
    }
}

/// The solution of the last exercise on Raft, as a user's node.
pub(super) fn users_raft() -> Case {
    user_node::install_engine(javascript_engine::execute);
    let code = include_str!("../../../../javascript/exercises/content/raft-reads.js");
    let deployment = Deployment {
        entry: synod_catalog::find(user_node::NAME).unwrap(),
        run: user_node::run(Program::new(code), Workload::LinKv),
    };
    let expected = [&LEADER[..], &REQUESTS].concat();
    Case { deployment: deployment.with("requests", "100"), commands: &[], expected }
}

/// A fault and its repair. Leaders and holders are its victims more often than others. The first
/// two rounds pause them, because only that makes stale leaders and conflicts likely.
fn random_fault(sim: &mut Sim, rng: &mut Rng, round: u64) -> [String; 2] {
    let mut actors = sim.frame().scene.actors;
    actors.retain(|it| it.lifecycle == Lifecycle::Up);
    let lanes = sim.0.timeline().lanes();
    let main = lanes.main().map_or_default(|lane| lane.last().value.nodes());
    let is_main = |it: &&Actor| main.iter().any(|node| lanes.name(node) == it.name);
    let favoured: Vec<&Actor> = match if round < PAUSES { round } else { rng.below(3) } {
        0 => actors.iter().filter(is_main).collect(),
        1 => actors.iter().filter(|it| it.is_leader && it.group == Group::Server).collect(),
        _ => Vec::new(),
    };
    let any = rng.pick(&actors.iter().collect::<Vec<_>>()).expect("a node is up");
    let name = &rng.pick(&favoured).unwrap_or(any).name;
    match if round < PAUSES { 1 } else { rng.below(4) } {
        0 => [format!("crash {name}"), format!("restart {name}")],
        1 => [format!("pause {name}"), format!("resume {name}")],
        2 => [format!("isolate {name}"), "heal all".to_owned()],
        _ => {
            let side = actors.iter().filter(|it| it.name == *name || rng.permille(300));
            let side: Vec<&str> = side.map(|it| it.name.as_str()).collect();
            [format!("partition {}", side.join(" ")), "heal all".to_owned()]
        }
    }
}

impl Case {
    /// Plays a run. The lanes are those that it had on the way.
    pub(super) fn play(&self, seed: u64) -> (Record, Lanes) {
        let name = self.deployment.to_string();
        let rng = &mut Rng::new(name.bytes().map(u64::from).sum::<u64>() << 16 | seed);
        let mut sim = Sim::open(&SavedRun { seed, ..self.deployment.run.clone() });
        let mut halfway = Lanes::default();
        // A single value is chosen so early that only an early fault can disturb it.
        let first_ms = if self.expected.contains(&"Chosen:Chosen") { 50 } else { 1_000 };
        self.work(&mut sim, rng, first_ms);
        for round in 0..ROUNDS {
            let mut repairs = Vec::new();
            for _ in 0..if round < PAUSES { 1 } else { rng.between(1, 2) } {
                let [fault, repair] = random_fault(&mut sim, rng, round);
                // A partition with all nodes on one side is refused, as is its repair.
                drop(sim.0.intervene(&fault));
                repairs.push(repair);
                let ms = if round < PAUSES { 1_500 } else { rng.choose([20, 300, 1_500]) };
                self.work(&mut sim, rng, ms);
            }
            repairs.iter().for_each(|repair| drop(sim.0.intervene(repair)));
            self.work(&mut sim, rng, 400);
            if round == ROUNDS / 2 {
                halfway = sim.0.timeline().lanes();
                sim.run_for(MS);
            }
        }
        (Record::of(sim), halfway)
    }

    /// Plays for up to twice this time, while clients get commands.
    fn work(&self, sim: &mut Sim, rng: &mut Rng, ms: u64) {
        let end_us = sim.now() + rng.between(ms * MS, 2 * ms * MS);
        while sim.now() < end_us {
            sim.run_for(rng.between(MS, 600 * MS).min(end_us - sim.now()));
            if let Some(command) = rng.pick(self.commands).filter(|_| sim.now() < end_us) {
                // A client that is busy or down may refuse it.
                drop(sim.0.intervene(&format!("c{} {command}", rng.between(1, 3))));
            }
        }
    }
}
