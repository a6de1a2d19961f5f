//! Fuzz runs: all three deployments, with timeouts short enough for faults to outlast a lock.

use protocol::{Micros, NodeId, NodeSet, Span};
use run_format::Setting;
use sim::World;
use system_api::{AnyState, Cluster, Events, FuzzSpec, Fuzzing, pick_node};
use verify::Rng;
use verify::fuzz::{Diagnosis, FaultProfile, FaultWithRepair};

use crate::nodes::{self, Nodes};
use crate::stall::{self, Obstacles};
use crate::status;
use crate::system::Redis;

type Choices = &'static [(&'static str, &'static [&'static str])];

const SINGLE: Choices = &[("fencing", &["on", "off"])];
const REDLOCK: Choices = &[("deployment", &["redlock"]), ("servers", &["3", "4", "5"])];
const SENTINEL: Choices = &[
    ("deployment", &["sentinel"]),
    ("servers", &["2", "3", "3"]),
    ("quorum", &["1", "2", "2", "3"]),
    ("fencing", &["on", "off"]),
    ("down-after", &["100ms", "200ms"]),
    ("failover-timeout", &["200ms"]),
    ("min-replicas-to-write", &["0", "0", "1"]),
    ("min-replicas-max-lag", &["500ms"]),
    ("wait-replicas", &["0", "1"]),
];

pub(crate) const FUZZ: FuzzSpec = FuzzSpec {
    settings: &[
        ("clients", &["2", "2", "3"]),
        ("ttl", &["200ms", "400ms", "1s"]),
        ("work", &["20ms", "150ms", "800ms"]),
        ("think", &["20ms", "200ms"]),
        ("acquire-timeout", &["off", "500ms", "2s"]),
        ("retry-delay", &["50ms", "100ms"]),
        ("timeout", &["100ms", "300ms"]),
        ("watchdog", &["on", "off"]),
        ("max-renewals", &["off", "off", "2"]),
        ("persistence", &["off", "everysec", "always"]),
        ("restart-delay", &["off", "off", "450ms"]),
        ("expiry-clock", &["wall", "wall", "monotonic"]),
    ],
    coverage_goals: &[
        "expired",
        "token-mismatch",
        "extended",
        "not-extended",
        "write-rejected",
        "rejected",
        "waited",
        "delay-ended",
        "odown",
        "aborted",
        "promoted",
        "following",
        "redirected",
    ],
    stall_causes: stall::CAUSES,
    requests: &["acquire", "acquire", "try-acquire", "extend", "write", "release", "PTTL lock"],
    faults: &[
        "client pause",
        "client clock drift",
        "worker interrupt",
        "small clock jump",
        "master cut off with clients",
    ],
    faults_max: 300,
    shrinks_timing: |_| true,
};

impl Fuzzing for Redis {
    fn fuzz_spec(&self) -> &'static FuzzSpec {
        &FUZZ
    }

    /// Recovery may have to wait for a TTL, a restart delay and a repeated failover. Sentinels take
    /// over 30 s to replace a master that has become a replica, whatever their settings.
    fn election_timeout(&self, config: &system_api::Config) -> Span {
        let config = nodes::core_config(config);
        let min = config.timeout.min(config.ttl).min(config.down_after);
        let max_ms = if config.sentinels == 0 { 1_000 } else { 4_000 };
        Span { min, max: config.ttl.max(Micros::from_millis(max_ms)) }
    }

    fn draw(&self, rng: &mut Rng, _: FaultProfile) -> Vec<Setting> {
        let deployment = rng.choose([SINGLE, REDLOCK, SENTINEL]);
        let mut settings = system_api::draw_settings(deployment.iter().chain(FUZZ.settings), rng);
        // With a quorum of 1, one faulty Sentinel can replace the master faster than the old one
        // becomes a replica, also in Redis. Writes that need a replica then never succeed.
        let needs_replica = |it: &Setting| {
            ["min-replicas-to-write", "wait-replicas"].contains(&&*it.key) && it.value != "0"
        };
        if settings.iter().any(needs_replica)
            && let Some(quorum) =
                settings.iter_mut().find(|it| it.key == "quorum" && it.value == "1")
        {
            "2".clone_into(&mut quorum.value);
        }
        settings
    }

    /// Only a Sentinel has this timer; for other nodes the command is not possible.
    fn campaign(&self, world: &World<Cluster>, server: NodeId) -> String {
        format!("timeout {} down", world.name(server))
    }

    fn fuzz_request(
        &self,
        world: &World<Cluster>,
        rng: &mut Rng,
        _: Option<NodeId>,
    ) -> Option<String> {
        let client = pick_node(world, rng, world.redis().client_ids())?;
        Some(format!("{client} {}", rng.pick(FUZZ.requests)?))
    }

    fn fault(
        &self,
        world: &World<Cluster>,
        rng: &mut Rng,
        index: usize,
    ) -> Option<FaultWithRepair> {
        let config = world.redis();
        let client = pick_node(world, rng, config.client_ids())?;
        let us = rng.between(1_000, 3 * config.ttl.0);
        let (fault, repair) = match FUZZ.faults[index] {
            "client pause" => (format!("pause {client}"), Some(format!("resume {client}"))),
            "client clock drift" => {
                let ppm = rng.choose([-100_000, -10_000, 100_000]);
                (format!("drift {client} {ppm}"), Some(format!("drift {client} normal")))
            }
            "worker interrupt" => (format!("{client} interrupt"), None),
            "small clock jump" => {
                let server = pick_node(world, rng, config.server_ids())?;
                (format!("jump {server} {}ms", us / 1_000), None)
            }
            _ => {
                let master = world.name(status::master(world)?);
                (format!("partition {master} {client}"), Some("heal partition".to_owned()))
            }
        };
        let later = repair.map(|it| (us, it)).into_iter().collect();
        Some(FaultWithRepair { now: vec![fault], later })
    }

    fn track_stall(&self, state: &mut AnyState, world: &World<Cluster>, core: NodeSet, _: &Events) {
        state.get_mut::<Obstacles>().observe(world, core);
    }

    fn diagnose(&self, state: &AnyState, world: &World<Cluster>, _: NodeSet) -> Diagnosis {
        let recovery = Micros(3 * self.election_timeout(world.config()).max.0);
        state.get::<Obstacles>().copied().unwrap_or_default().diagnose(world.now(), recovery)
    }
}
