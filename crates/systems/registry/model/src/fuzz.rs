//! Fuzz runs: all three backends, with timers short enough for faults to outlast a lease.

use protocol::{Micros, NodeId, NodeSet, Span};
use registry::{Backend, Behaviour, CallerNote, InstancePhase, Note, Server};
use run_format::Setting;
use sim::{ActiveFaults, World};
use system_api::{AnyState, Cluster, Events, FuzzSpec, Fuzzing};
use verify::Rng;
use verify::fuzz::{Diagnosis, FaultProfile, FaultWithRepair, StallCause, StallExcuse};

use crate::nodes::{self, Nodes};
use crate::system::Registry;

type Choices = &'static [(&'static str, &'static [&'static str])];

const SINGLE: Choices = &[
    ("ttl", &["400ms", "700ms"]),
    ("eviction-interval", &["100ms", "250ms"]),
    ("deregister-after", &["600ms", "2s"]),
    ("check-interval", &["off", "200ms"]),
    ("check-timeout", &["100ms"]),
    ("check-failures", &["1", "3"]),
    ("check-successes", &["1", "2"]),
];
const AVAILABLE: Choices = &[
    ("backend", &["available"]),
    ("servers", &["1", "2", "3", "3"]),
    ("ttl", &["400ms", "700ms"]),
    ("eviction-interval", &["100ms", "400ms"]),
    ("response-cache", &["off", "200ms"]),
    ("self-preservation", &["on", "off"]),
    ("renewal-percent", &["40", "85"]),
    ("doubled-lease", &["off", "off", "on"]),
];
const CONSISTENT: Choices = &[
    ("backend", &["consistent"]),
    ("servers", &["1", "3", "3", "3"]),
    ("ttl", &["1s"]),
    ("election-timeout", &["200ms", "300ms"]),
    ("stale-reads", &["off", "on"]),
];

pub(crate) const FUZZ: FuzzSpec = FuzzSpec {
    settings: &[
        ("instances", &["2", "3", "4"]),
        ("spares", &["0", "1"]),
        ("callers", &["1", "2"]),
        ("services", &["orders", "orders", "orders,stock"]),
        ("heartbeat", &["150ms", "300ms"]),
        ("startup", &["off", "off", "300ms"]),
        ("register-delay", &["off", "off", "200ms"]),
        ("drain", &["off", "100ms", "800ms"]),
        ("slow-latency", &["80ms", "400ms"]),
        ("registry-timeout", &["200ms", "400ms"]),
        ("read-guard", &["on", "off"]),
        ("discovery", &["poll", "watch"]),
        ("poll-interval", &["200ms", "500ms"]),
        ("balancer-cache", &["off", "off", "200ms"]),
        ("balancing", &["round-robin", "random", "two-choices"]),
        ("request-interval", &["100ms", "300ms"]),
        ("request-timeout", &["200ms"]),
        ("retries", &["0", "1", "2"]),
        ("eject-after", &["off", "2"]),
        ("ejection-time", &["500ms"]),
    ],
    coverage_goals: &[
        "health",
        "removed",
        "rejected",
        "preserved",
        "eviction-limited",
        "cache-refreshed",
        "notified",
        "read-refused",
        "synced",
        "lease-expired",
        "leases-extended",
        "forgotten",
        "deregistered",
        "index-went-back",
        "balanced",
        "no-instance",
        "ejected",
    ],
    stall_causes: &[
        StallCause {
            name: "stale lists",
            description: "callers receive no list, or their lists do not converge on the running instances",
            source: "Chandra and Toueg, Unreliable Failure Detectors",
        },
        StallCause {
            name: "slow leader",
            description: "it follows an outside etcd leader that answers too late for the callers' timeout",
            source: "etcd documentation, Tuning",
        },
    ],
    requests: &["request", "discover"],
    faults: &[
        "instance crash without restart",
        "graceful stop",
        "instance start",
        "gray failure",
        "caller pause",
        "operator command",
    ],
    faults_max: 300,
    shrinks_timing: |_| true,
};

impl Fuzzing for Registry {
    fn fuzz_spec(&self) -> &'static FuzzSpec {
        &FUZZ
    }

    fn election_timeout(&self, config: &system_api::Config) -> Span {
        let config = nodes::core_config(config);
        let min = config.registry_timeout.min(config.heartbeat);
        Span { min, max: config.lease().max(Micros::from_millis(500)) }
    }

    fn draw(&self, rng: &mut Rng, _: FaultProfile) -> Vec<Setting> {
        let backend = rng.choose([SINGLE, AVAILABLE, CONSISTENT]);
        system_api::draw_settings(backend.iter().chain(FUZZ.settings), rng)
    }

    fn campaign(&self, world: &World<Cluster>, server: NodeId) -> String {
        let has_leader = world.registry().backend == Backend::Consistent;
        let timer = if has_leader { "election" } else { "eviction" };
        format!("timeout {} {timer}", world.name(server))
    }

    fn fuzz_request(
        &self,
        world: &World<Cluster>,
        rng: &mut Rng,
        _: Option<NodeId>,
    ) -> Option<String> {
        let caller = system_api::pick_node(world, rng, world.registry().caller_ids())?;
        Some(format!("{caller} {}", rng.pick(FUZZ.requests)?))
    }

    fn fault(
        &self,
        world: &World<Cluster>,
        rng: &mut Rng,
        index: usize,
    ) -> Option<FaultWithRepair> {
        let config = world.registry();
        let [server, instance, caller] =
            [config.server_ids(), config.instance_ids(), config.caller_ids()]
                .map(|nodes| system_api::pick_node(world, rng, nodes));
        let (server, instance, caller) = (server?, instance?, caller?);
        let (now, repair) = match FUZZ.faults[index] {
            "instance crash without restart" => (vec![format!("crash {instance}")], None),
            // The deregistration may overtake the heartbeat.
            "graceful stop" => {
                (vec![format!("{instance} heartbeat"), format!("{instance} deregister")], None)
            }
            "instance start" => {
                (vec![format!("{instance} register version={}", rng.below(3))], None)
            }
            "gray failure" => {
                let fault = format!("{instance} {}", rng.choose(["fail", "hang", "slow"]));
                (vec![fault], Some(format!("{instance} recover")))
            }
            "caller pause" => (vec![format!("pause {caller}")], Some(format!("resume {caller}"))),
            _ => {
                let commands = [
                    format!("{server} evict {instance}"),
                    format!("{server} self-preservation {}", rng.choose(["on", "off"])),
                    format!("{caller} watch"),
                ];
                (commands.into_iter().filter(|_| rng.permille(400)).collect(), None)
            }
        };
        let us = rng.between(1_000, 3 * config.ttl.0);
        Some(FaultWithRepair { now, later: repair.map(|it| (us, it)).into_iter().collect() })
    }

    /// The liveness check: every caller receives a new list, and without faults the lists converge.
    fn makes_progress(&self, work: &mut AnyState, world: &World<Cluster>, events: &Events) -> bool {
        let served = work.get_mut::<NodeSet>();
        for (caller, note) in system_api::notes(events) {
            if matches!(note, Note::Caller(CallerNote::ListReceived { .. })) {
                served.insert(caller);
            }
        }
        *served == world.registry().caller_ids() && (!is_healed(world) || has_converged(world))
    }

    /// Heartbeats can sustain a leader whose reads take longer than the callers' timeout.
    fn diagnose(&self, _: &AnyState, world: &World<Cluster>, majority: NodeSet) -> Diagnosis {
        let mut members = majority.iter().filter_map(|id| world.member(id));
        let is_slow =
            members.any(|it| it.etcd().raft().leader().is_some_and(|id| !majority.contains(id)));
        let excuse = if is_slow { StallExcuse::DisruptiveServer } else { StallExcuse::Never };
        Diagnosis { stall: usize::from(is_slow), excuse }
    }
}

fn is_healed(world: &World<Cluster>) -> bool {
    *world.active_faults() == ActiveFaults::default()
        && world.hosts().all(|(_, host)| !host.paused && (host.is_up() || host.lost_disk.is_some()))
}

/// Whether callers use every healthy instance, and no stopped one unless self-preservation keeps it.
fn has_converged(world: &World<Cluster>) -> bool {
    let config = world.registry();
    let is_preserving =
        config.server_ids().iter().filter_map(|id| world.server(id)).any(Server::is_preserving);
    let is_accurate = |caller: NodeId, id: NodeId| {
        let is_used = world.caller(caller).is_some_and(|it| it.targets().contains(id));
        match world.instance(id).map(|it| (it.phase(), it.behaviour())) {
            Some((InstancePhase::Serving, Behaviour::Healthy)) => is_used,
            Some((InstancePhase::Serving, _)) => true,
            Some((InstancePhase::Stopped, _)) | None => !is_used || is_preserving,
            Some((InstancePhase::Starting | InstancePhase::Draining, _)) => false,
        }
    };
    config.caller_ids().iter().all(|caller| {
        let is_same_service = |id: &NodeId| config.service_of(*id) == config.service_of(caller);
        config.instance_ids().iter().filter(is_same_service).all(|id| is_accurate(caller, id))
    })
}
