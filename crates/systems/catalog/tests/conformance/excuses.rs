//! An *excuse* marks a violation or stall as expected, because the run broke a stated assumption.
//! The broken assumption must be the real cause, and few fuzz runs may need an excuse.

use run_format::{Intervention, SavedRun};
use system_api::SystemEntry;
use test_tier::pick;
use verify::fuzz::{Excuse, FuzzRun, Report};
use view_model::{InvariantState, ViolationReport};

use crate::harness::{Sim, assert_all_systems, scenario, scripted};

/// Faults that break an assumption of some system, each with its repair. `NODE` is any node.
const REPAIRED_FAULTS: [&[&str]; 6] = [
    &["wipe NODE", "return NODE"],
    &["power off NODE", "restart NODE"],
    &["drift NODE 100000", "drift NODE normal"],
    &["jump NODE 60s", "jump NODE -60s"],
    &["pause NODE", "resume NODE"],
    &["isolate NODE", "reconnect NODE"],
];

/// The worst violation of a run: an unexpected one, if there is one.
fn violation(run: &SavedRun) -> Option<ViolationReport> {
    Sim::played(run).frame().violation
}

/// The invariant that a run violates, and the broken assumption or else `bug`.
fn verdict(run: &SavedRun) -> Option<String> {
    let ViolationReport { invariant, broken_assumption, .. } = violation(run)?;
    Some(format!("{invariant}: {}", broken_assumption.as_deref().unwrap_or("bug")))
}

fn without_bug(run: &SavedRun) -> SavedRun {
    let mut run = run.clone();
    run.config.retain(|setting| setting.key != run_format::BUG_KEY);
    run
}

/// The same run with more faults, at times in microseconds.
fn with_faults(run: &SavedRun, faults: impl IntoIterator<Item = (u64, String)>) -> SavedRun {
    let interventions =
        faults.into_iter().map(|(at_us, command)| Intervention { at_us, nth: 0, command });
    SavedRun { interventions: interventions.collect(), ..run.clone() }
}

/// The excuse of a violation that disappears without the run's injected bug.
fn hidden_bug(run: &SavedRun) -> Option<String> {
    let excuse = violation(run)?.broken_assumption?;
    violation(&without_bug(run)).is_none().then_some(excuse)
}

#[test]
#[ignore = "slow: plays many runs"]
fn repaired_fault_does_not_hide_bug() {
    assert_all_systems(|entry| {
        let runs = entry.scenarios.iter().map(|it| (it.slug, scenario(it.slug)));
        let mut problems = Vec::new();
        for (slug, run) in runs.filter(|(_, run)| *run != without_bug(run)) {
            let nodes = Sim::open(&run).frame().scene.actors;
            let nodes = nodes.iter().take(pick(1, 20));
            for (node, faults) in nodes.flat_map(|it| REPAIRED_FAULTS.map(|faults| (it, faults))) {
                let faults: Vec<String> =
                    faults.iter().map(|it| it.replace("NODE", &node.name)).collect();
                let excuse = hidden_bug(&with_faults(&run, (1..).zip(faults.clone())));
                problems.extend(excuse.map(|excuse| format!("{slug} after {faults:?}: {excuse}")));
            }
        }
        problems
    });
}

/// The maximum percentage of a system's fuzz runs with any excuse, and with an excused stall. Locks
/// and leases legitimately fail under the injected faults.
fn percentage_limits(entry: &SystemEntry) -> (u64, u64) {
    match entry.name {
        "paxos" | "pbft" => (0, 0),
        "etcd" | "zookeeper" => (4, 2),
        "raft" => (7, 7),
        "multipaxos" => (11, 6),
        "redis" => (36, 5),
        "registry" => (42, 1),
        other => {
            panic!("add a limit for {other} to `percentage_limits` in {}, such as (0, 0)", file!())
        }
    }
}

/// The faults that an excuse blames, by a phrase in its text. Lost and late messages have too many
/// causes to be listed.
const BLAMED_FAULTS: [(&str, &[&str]); 8] = [
    ("was paused beyond", &["pause"]),
    ("clock jumped", &["jump", "skew"]),
    ("clock was ahead", &["jump", "skew"]),
    ("clock ran", &["drift"]),
    ("ran fast", &["drift"]),
    ("in a restart", &["crash", "power", "wipe"]),
    ("restarted", &["crash", "power", "wipe"]),
    ("was down", &["crash", "power", "wipe"]),
];

/// Replays a run up to an expected violation, without the faults that its excuse blames. The same
/// invariant may then fail at the same moment only for another reason.
fn false_excuse(run: &SavedRun, excuse: &Excuse) -> Option<String> {
    let (_, verbs) = BLAMED_FAULTS.iter().find(|(phrase, _)| excuse.reason.contains(phrase))?;
    let mut run = SavedRun { until_us: excuse.at.0, ..run.clone() };
    run.interventions.retain(|it| !verbs.iter().any(|verb| it.command.starts_with(verb)));
    let invariants = Sim::played(&run).frame().invariants;
    let replayed = invariants.into_iter().find(|it| it.name == excuse.invariant)?;
    let is_same = replayed.broken_assumption.is_none_or(|reason| reason == excuse.reason);
    (replayed.state == InvariantState::Violated && is_same)
        .then(|| format!("{} without {verbs:?}: {}", run.title, excuse.reason))
}

/// Checks that the expected violations of a system's fuzz runs are rare, and blame the real cause.
pub(super) struct ExcusedRuns {
    entry: &'static SystemEntry,
    report: Report,
    /// The number of runs with an excused stall.
    stalled: u64,
    false_excuses: Vec<String>,
}

impl ExcusedRuns {
    pub(super) fn new(entry: &'static SystemEntry) -> Self {
        let fuzzer = entry.fuzz.expect("every system is fuzzed");
        let report = Report::new(fuzzer.coverage_goals, fuzzer.stall_causes);
        Self { entry, report, stalled: 0, false_excuses: Vec::new() }
    }

    pub(super) fn add(&mut self, outcome: &FuzzRun) {
        self.report.add(outcome);
        self.stalled += u64::from(outcome.excuses.iter().any(|excuse| excuse.stall.is_some()));
        for excuse in &outcome.excuses {
            self.false_excuses.extend(false_excuse(&outcome.run, excuse));
        }
    }

    pub(super) fn problems(self) -> Vec<String> {
        let Self { entry, report, stalled, false_excuses: mut problems } = self;
        let Report { runs, excused, histories, .. } = report;
        let (cap, stall_cap) = percentage_limits(entry);
        if cap * runs < 100 * excused || stall_cap * runs < 100 * stalled {
            problems
                .push(format!("{}: {excused} of {runs} excused, {stalled} stalled", entry.name));
        }
        if entry.has_history && histories < runs / 5 {
            problems.push(format!("{}: {histories} of {runs} histories checked", entry.name));
        }
        problems
    }
}

#[test]
fn detects_wrongly_blamed_fault() {
    let excuse = |reason: &str| Excuse {
        invariant: "Mutual Exclusion",
        stall: None,
        reason: reason.to_owned(),
        at: protocol::Micros(scenario("expiry-ignored").until_us),
    };
    assert!(false_excuse(&scenario("expiry-ignored"), &excuse("s1's clock jumped")).is_some());
}

/// One Byzantine replica and the bug cause the violation. Further ones exceed f, but are harmless.
#[test]
fn harmless_byzantine_replicas_do_not_hide_bug() {
    for (replicas, mode) in [("s2", "replay"), ("s2 s4", "replay"), ("s2", "silent")] {
        let faults = replicas.split(' ').map(|name| (1, format!("{name} byzantine {mode}")));
        let run = with_faults(&scenario("first-reply"), faults);
        assert_eq!(verdict(&run).unwrap(), "Reply correctness: bug", "{replicas} {mode}");
    }
}

#[test]
fn collusion_beyond_f_explains_wrong_reply() {
    let actions = [
        (10, "s2 byzantine wrong-reply"),
        (10, "s3 byzantine wrong-reply"),
        (10, "delay s1 c1 constant 100ms"),
        (10, "delay s4 c1 constant 100ms"),
        (20, "c1 get x"),
    ];
    let run = scripted("system = 'pbft'\nuntil = '1s'\nconfig = { think = 'off' }", &actions);
    assert!(verdict(&run).unwrap().contains("More than f replicas are Byzantine: s2 and s3"));
}

#[test]
fn disk_loss_does_not_hide_unrelated_bug() {
    let run = scenario("returned-server");
    assert!(verdict(&run).unwrap().contains("s2 rejoined under its old name"));
    let faults = ["wipe s4", "return s4"].map(str::to_owned);
    let run = with_faults(&scenario("first-reply"), (1..).zip(faults));
    assert_eq!(verdict(&run).unwrap(), "Reply correctness: bug");
}

#[test]
fn byzantine_faults_do_not_hide_watermark_bug() {
    let faults = ["s2 byzantine wrong-reply", "s3 byzantine wrong-reply"].map(str::to_owned);
    let run = with_faults(&scenario("no-watermarks"), (1..).zip(faults));
    let invariants = Sim::played(&run).frame().invariants;
    let logs = invariants.into_iter().find(|it| it.name == "Bounded logs").unwrap();
    assert_eq!((logs.state, logs.broken_assumption), (InvariantState::Violated, None));
}

#[test]
fn past_drift_does_not_mask_lease_bug() {
    let drift = [
        (10, "drift s1 -100000"),
        (10, "drift s2 100000"),
        (900, "drift s1 normal"),
        (900, "drift s2 normal"),
    ];
    let split = [
        (5_000, "s1 prepare"),
        (5_500, "partition s1 c1"),
        (5_510, "s2 prepare"),
        (5_530, "c2 put x 2 to s2"),
        (5_560, "c1 get x to s1"),
    ];
    let fields = "system = 'multipaxos'\nuntil = '6s'\nnetwork = { delay = 'constant 1ms' }\nconfig = { \
        think = 'off', reads = 'lease', clock-drift = 0, election-timeout = '300ms', bug = 'lease-broken' }";
    let run = scripted(fields, &[&drift[..], &split].concat());
    assert_eq!(verdict(&run).unwrap(), "Linearizability: bug");
}

#[test]
fn earlier_restart_does_not_hide_stale_reply_bug() {
    let run = scripted(
        "system = 'registry'\nuntil = '80s'\nnetwork = { delay = 'constant 10ms' }\n\
         config = { callers = 1, poll-interval = '10min', drain = '1s', heartbeat = '1s', ttl = '3s', \
         request-interval = 'off', bug = 'late-reply' }",
        &[
            (100, "crash r1"),
            (200, "restart r1"),
            (60_000, "timeout c1 poll"),
            (60_015, "hold r1>c1#4"),
            (63_000, "i3 deregister"),
            (65_000, "timeout c1 poll"),
            (65_015, "duplicate r1>c1#5"),
            (65_015, "drop r1>c1#5"),
            (70_000, "release r1>c1#4"),
        ],
    );
    assert_eq!(verdict(&run).unwrap(), "Monotonic Reads: bug");
    assert_eq!(verdict(&without_bug(&run)), None);
}

#[test]
#[ignore = "slow: plays many runs"]
fn isolated_caller_does_not_hide_bug() {
    let run = scripted(
        "system = 'registry'\nuntil = '150s'\nconfig = { bug = 'merge-lists' }",
        &[(5_000, "isolate c1"), (6_000, "i1 deregister")],
    );
    let completeness = |run| Sim::played(run).frame().invariants.remove(0);
    let (buggy, correct) = (completeness(&run), without_bug(&run));
    assert_eq!((buggy.state, buggy.broken_assumption), (InvariantState::Violated, None));
    assert_eq!(completeness(&correct).broken_assumption.unwrap(), "c1 could not reach r1.");
}

#[test]
#[ignore = "slow: plays many runs"]
fn uncommitted_revocation_is_no_violation() {
    let play_on_etcd = |actions: &[(u64, &str)]| {
        let fields =
            "system = 'registry'\nuntil = '120s'\nconfig = { backend = 'consistent', spares = 1 }";
        Sim::played(&scripted(fields, actions))
    };
    let mut deposed =
        play_on_etcd(&[(20_000, "fsync leader constant 60s"), (21_000, "i4 register")]);
    assert_ne!(deposed.grep_log("proposes to revoke it"), []);
    assert_eq!(deposed.frame().violation, None);
    let violation = play_on_etcd(&[(20_000, "isolate i2")]).frame().violation.unwrap();
    assert_eq!(violation.invariant, "Accuracy");
    assert!(violation.broken_assumption.unwrap().contains("no heartbeat from i2"));
}

#[test]
fn crash_orphans_lock_without_ttl() {
    let after = |actions: &[(u64, &str)]| {
        violation(&scripted("system = 'redis'\nuntil = '60s'\nconfig = { clients = 3 }", actions))
    };
    let (set, crash) = ((1_000, "c1 SETNX lock 1"), (1_100, "crash c1"));
    for actions in [&[set, crash][..], &[set, crash, (1_101, "restart c1")]] {
        let orphan = after(actions).unwrap();
        assert_eq!(orphan.invariant, "No Orphaned Lock");
        let evidence = "c1 has crashed, and its key “lock” on s1 has no TTL, so it never expires";
        assert_eq!(orphan.evidence, evidence);
        assert!(orphan.broken_assumption.unwrap().contains("c1 left it without one"));
    }
    assert_eq!(after(&[set]), None);
    assert_eq!(after(&[set, (1_050, "c1 EXPIRE lock 10"), crash]), None);
}

#[test]
fn slow_lock_holder_does_not_hide_expiry_bug() {
    let config = "ttl = '5s', work = '8s', think = '1s', bug = 'expiry-ignored'";
    let run = scripted(&format!("system = 'redis'\nuntil = '60s'\nconfig = {{ {config} }}"), &[]);
    assert_eq!(verdict(&run).unwrap(), "Mutual Exclusion: bug");
    assert_eq!(verdict(&without_bug(&run)), None);
}

#[test]
#[ignore = "slow: plays many runs"]
fn instance_must_reregister_after_lease_loss() {
    for backend in ["single", "consistent", "available"] {
        let fields = format!(
            "system = 'registry'\nuntil = '240s'\nconfig = {{ backend = '{backend}', deregister-after = '10s', \
             self-preservation = 'off', bug = 'no-reregistration' }}"
        );
        let run = scripted(&fields, &[(20_000, "isolate i2"), (80_000, "heal")]);
        assert_eq!(verdict(&run).unwrap(), "Re-registration: bug", "{backend}");
        assert!(verdict(&without_bug(&run)).unwrap().starts_with("Accuracy: r"), "{backend}");
    }
}
