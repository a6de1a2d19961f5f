//! The explanation of a waiting node ("Why not?") names the fault that blocks its request, and the
//! diagnosis names the fault that stalls a cluster.

use playback::RunEdit;
use scene::{Actor, Group};

use crate::harness::{
    Deployment, MS, SECOND, Sim, assert_all_deployments, assert_all_systems, scenario, scripted,
};

/// A server fault, and the text that its explanation must contain.
const BLOCKING_FAULTS: [(&str, &str); 4] = [
    ("crash {}", " down."),
    ("pause {}", " paused."),
    ("isolate {}", " partition."),
    ("slow {} 50", " slow link."),
];

fn explanation(sim: &mut Sim, node: u8) -> String {
    let Some(waiting) = sim.0.waiting(node) else { return String::new() };
    let needs = waiting.needs.iter().map(|it| format!("{}. {}", it.text, it.details.join(" ")));
    format!("{} {}", waiting.question, needs.collect::<Vec<_>>().join(" "))
}

/// Plays in short slices until a condition holds. The client is given commands meanwhile.
fn eventually(sim: &mut Sim, client: &Actor, holds: &dyn Fn(&mut Sim) -> bool) -> bool {
    let command = sim.commands(client).into_iter().next();
    (0..600).any(|slice| {
        if slice % 20 == 0 {
            // A busy client may refuse it.
            command.iter().for_each(|command| drop(sim.0.intervene(command)));
        }
        sim.run_for(if slice < 100 { 5 * MS } else { 100 * MS });
        holds(sim)
    })
}

fn check_blocking_fault(deployment: &Deployment, fault: &str, expected: &str) -> Option<String> {
    let mut sim = deployment.warm_up();
    let client = sim.nodes(Group::Client).into_iter().next()?;
    let mut servers = sim.nodes(Group::Server);
    servers.retain(|it| !it.lifecycle.is_down());
    servers.iter().for_each(|it| sim.intervene(&fault.replace("{}", &it.name)));
    if !eventually(&mut sim, &client, &|sim| explanation(sim, client.id).contains(expected)) {
        let explanation = explanation(&mut sim, client.id);
        return Some(format!("{deployment}: after “{fault}” the explanation is “{explanation}”"));
    }

    let before = sim.frame().metrics.requests.succeeded;
    sim.0.change(RunEdit::HealAll).expect("there are faults");

    let has_reply = |sim: &mut Sim| before < sim.frame().metrics.requests.succeeded;
    (!eventually(&mut sim, &client, &has_reply))
        .then(|| format!("{deployment}: no reply once “{fault}” is healed"))
}

#[test]
#[ignore = "slow: plays many runs"]
fn blocked_client_names_fault() {
    assert_all_systems(|entry| {
        let baseline = Deployment::baseline(entry);
        let check = |(fault, expected)| check_blocking_fault(&baseline, fault, expected);
        BLOCKING_FAULTS.into_iter().filter_map(check).collect()
    });
}

#[test]
fn leader_explains_missing_acknowledgements() {
    let mut sim =
        Sim::open(&scripted("system = 'raft'\n[config]\nservers = 5\nthink = 'off'", &[]));
    sim.run_for(MS);
    sim.intervene("timeout s1 election");
    sim.run_for(SECOND);
    for command in ["crash s3", "partition s1 s2 c1 | s3 s4 s5", "c1 put x 1 to s1"] {
        sim.intervene(command);
    }
    sim.run_for(80 * MS);
    assert_eq!(
        explanation(&mut sim, 0),
        "Why has s1 not committed entry 2? Acknowledged copies of entry 2: 2 of 3. s3 is down. \
         The AppendEntries to s4 and s5 were lost in the partition."
    );
    sim.intervene("heal partition");
    sim.run_for(SECOND);
    assert_eq!(sim.0.waiting(0), None);
}

#[test]
fn diagnoses_only_unhealthy_clusters() {
    assert_all_deployments(|deployment| {
        let mut sim = deployment.open();
        for _ in 0..40 {
            if let Some(text) = sim.0.inspector().diagnosis() {
                return vec![format!("{deployment}: “{text}” in a healthy run")];
            }
            sim.run_for(25 * MS);
        }
        for server in sim.nodes(Group::Server).iter().filter(|it| !it.lifecycle.is_down()) {
            sim.intervene(&format!("crash {}", server.name));
        }
        let text = sim.0.inspector().diagnosis();
        let is_short = text.as_ref().is_some_and(|it| it.chars().count() <= 70);
        Vec::from_iter((!is_short).then(|| format!("{deployment}: {text:?} without servers")))
    });
}

#[test]
fn diagnoses_stalled_election() {
    let cases: [(&[&str], _); 5] = [
        (&["crash s1", "crash s2"], None),
        (&["crash s1", "crash s2", "crash s3"], Some("No quorum: 2 of 5 servers are up")),
        (
            &["partition s1 s2 | s3 s4 | s5"],
            Some("No quorum: no side of the partition has 3 of 5 servers"),
        ),
        (
            &["fsync s1 constant 1s", "fsync s2 constant 1s", "fsync s3 constant 1s"],
            Some("Votes wait 1 s for fsync, longer than the election timeout"),
        ),
        (
            &["delay all constant 1s"],
            Some("A round trip takes 2 s, longer than the election timeout"),
        ),
    ];
    for (faults, expected) in cases {
        let script: Vec<_> = faults.iter().map(|command| (1, *command)).collect();
        let mut sim = Sim::open(&scripted("system = 'raft'\n[config]\nservers = 5", &script));
        sim.run_for(800 * MS);
        assert_eq!(sim.0.inspector().diagnosis().as_deref(), expected, "{faults:?}");
    }
}

#[test]
fn diagnosis_names_timeout_by_its_setting() {
    for (system, delay, label) in [
        ("raft", "1s", "Election timeout"),
        ("etcd", "2s", "Election timeout"),
        ("multipaxos", "1s", "Election timeout"),
        ("paxos", "1s", "Ballot timeout"),
        ("pbft", "400ms", "View-change timeout"),
        ("zookeeper", "10s", "syncLimit"),
    ] {
        let fields = format!("system = '{system}'\n[network]\ndelay = 'constant {delay}'");
        let mut sim = Sim::open(&scripted(&fields, &[]));
        assert!(sim.0.setup().settings().iter().any(|it| it.label == label), "{system}");
        let diagnosis = (0..200).find_map(|_| {
            sim.run_for(50 * MS);
            sim.0.inspector().diagnosis()
        });
        let diagnosis = diagnosis.unwrap_or_default().to_lowercase();
        assert!(diagnosis.contains(&label.to_lowercase()), "{system}: {diagnosis}");
    }
}

#[test]
fn leaderless_cluster_counts_current_voters() {
    let fields = "system = 'raft'\n[config]\nservers = 3\nspare = 2\nthink = 'off'";
    let cases: [(&str, &[&str], _); 6] = [
        ("member add s4", &["s1"], None),
        ("member add s4", &["s1", "s2"], Some("2 of 4 voters are up")),
        ("member add s4", &["s1", "s2", "s3", "s4"], Some("0 of 4 voters are up")),
        ("member add s4", &["s1", "s2", "s3", "s4", "s5"], Some("0 of 4 voters are up")),
        ("member learn s4", &["s1", "s2"], Some("1 of 3 voters is up")),
        // s3 never learns that it is removed, and campaigns among the three old voters.
        ("member remove s3", &["s1"], Some("1 of 2 voters is up")),
    ];
    for (change, crashed, expected) in cases {
        let mut sim = Sim::open(&scripted(fields, &[(50, "timeout s1 election"), (500, change)]));
        sim.run_for(600 * MS);
        for server in crashed {
            sim.intervene(&format!("crash {server}"));
        }
        for _ in 0..20 {
            let diagnosis = sim.0.inspector().diagnosis();
            let expected = expected.map(|it| format!("No quorum: {it}"));
            assert_eq!(diagnosis, expected, "{change}, {crashed:?} at {} us", sim.now());
            sim.run_for(25 * MS);
        }
    }
}

/// At 2,040 ms s1 has stepped down, and s4 knows the term but no configuration yet.
#[test]
fn joining_server_does_not_define_quorum() {
    let fields = "system = 'raft'\n[config]\nservers = 3\nspare = 2\ncheck-quorum = 'on'";
    let script = [(50, "timeout s1 election"), (1_000, "crash s2"), (2_000, "member add s4")];
    let mut sim = Sim::open(&scripted(fields, &script));
    sim.run_for(2_040 * MS);
    assert!(sim.leader().is_none());
    assert_eq!(sim.0.inspector().diagnosis(), None);
    let state = sim.frame().narration.rule;
    assert!(state.ends_with("There is no working leader, and s2 is down."), "{state}");
}

#[test]
fn multipaxos_diagnosis_counts_new_members() {
    let mut sim = Sim::played(&scenario("new-members"));
    sim.intervene("crash s4");
    sim.intervene("crash s3");
    let diagnosis = sim.0.inspector().diagnosis().unwrap();
    assert!(diagnosis.starts_with("No quorum: 1 of 3 "), "{diagnosis}");
}

#[test]
fn replica_explains_missing_prepares() {
    let mut sim = Sim::open(&scripted("system = 'pbft'", &[]));
    sim.run_for(MS);
    sim.intervene("crash s3");
    sim.intervene("lose prepare 1000 from s4 to s2");
    let client = sim.nodes(Group::Client).remove(0);
    let expected = "Matching PREPAREs: 1 of 2. s3 is down. The PREPARE from s4 was lost";
    assert!(eventually(&mut sim, &client, &|sim| explanation(sim, 1).contains(expected)));
    assert!(explanation(&mut sim, 1).starts_with("Why is s2 not prepared?"));
}

#[test]
#[ignore = "slow: plays many runs"]
fn unmet_conditions_are_explained() {
    assert_all_systems(|entry| {
        let outcome = (entry.fuzz.expect("every system has a fuzzer").run)(3, None);
        let (mut sim, mut failures) = (Sim::open(&outcome.run), Vec::new());
        let nodes = sim.frame().scene.actors;
        for steps in (50..=2_000).step_by(50) {
            sim.play(steps, outcome.duration.0);
            failures.extend(sim.0.inspector().diagnosis().filter(|it| 70 < it.chars().count()));
            for waiting in nodes.iter().filter_map(|node| sim.0.waiting(node.id)) {
                let names_nothing = waiting.needs.iter().all(|need| need.is_met);
                if names_nothing
                    || waiting.needs.iter().any(|it| it.is_met != it.details.is_empty())
                {
                    failures.push(format!("{} at step {steps}: {waiting:?}", entry.name));
                }
            }
        }
        failures
    });
}
