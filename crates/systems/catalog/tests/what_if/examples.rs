//! The wording of stops and outcomes, by example. No other test of what-if mode fixes it.

use std::fmt::Write;

use expect_test::expect_file;

use super::claims::misleading;
use super::slide;
use crate::harness::Sim;

/// A deck, a slide, a stop, and the commands that are entered there. Those after a `;` are entered at
/// the same instant, and those after `, then` at the outcome of the earlier ones.
const EXAMPLES: &[(&str, &str, usize, &str)] = &[
    ("raft", "introduction", 11, "crash s3"),
    ("raft", "introduction", 9, "isolate s1"),
    ("raft", "tied-vote", 2, "crash s2"),
    ("raft", "introduction", 13, "crash s1, then restart s1"),
    ("raft", "old-leader", 4, "crash s2"),
    ("zookeeper", "election", 1, "crash c1; crash c2"),
    ("zookeeper", "election", 1, "crash s3"),
    ("zookeeper", "election", 1, "isolate c1"),
    ("zookeeper", "election", 1, "crash c1; restart c1"),
    ("zookeeper", "election", 1, "crash s1; crash s2"),
    ("zookeeper", "election", 4, "drop the Watch notification"),
    ("zookeeper", "herd", 1, "pause c1, then resume c1"),
    ("zookeeper", "candidates", 4, "slow c1 10"),
    ("etcd", "put-and-watch", 4, "crash s1"),
    ("etcd", "election-queue", 1, "partition s1 c1"),
    ("etcd", "mutex-with-fencing", 1, "pause c1, then resume c1"),
    ("paxos", "one-ballot", 5, "crash a1; crash a2"),
    ("paxos", "duel", 2, "crash p2"),
    ("paxos", "one-ballot", 5, "drop the Accept"),
    ("multipaxos", "lease-read", 2, "isolate s1"),
    ("multipaxos", "one-phase", 6, "fsync s2 constant 100ms"),
    ("pbft", "three-phases", 3, "s1 byzantine silent"),
    ("pbft", "three-phases", 6, "s3 byzantine wrong-reply"),
    ("pbft", "three-phases", 4, "crash s3; crash s4"),
    ("redis", "first-lock", 4, "jump s1 10s"),
    ("redis", "fenced-write", 3, "crash s1; restart s1"),
    ("redis", "clock-jump", 1, "crash s2"),
    ("registry", "register-and-discover", 6, "cut r1 i1"),
    ("operations", "write-latency", 1, "fsync s1 constant 100ms"),
    ("operations", "five-instead-of-three", 1, "crash s3"),
    ("atomic-commit", "two-phases", 3, "crash s1"),
    ("atomic-commit", "two-phases", 3, "isolate s3"),
    ("atomic-commit", "two-phases", 1, "crash s2"),
    ("time-and-order", "wall-clocks", 1, "skew s2 -1s"),
    ("time-and-order", "chandy-lamport", 1, "drop the Marker"),
    ("time-and-order", "causal-broadcast", 1, "crash s1"),
    ("replication", "asynchronous", 2, "crash s1"),
    ("replication", "write-back", 2, "crash s1"),
    ("replication", "choosing-r-and-w", 1, "crash s2"),
    ("gossip", "rumour", 1, "crash s1"),
    ("gossip", "indirect-ping", 1, "crash s3"),
    ("gossip", "or-set", 2, "isolate s2"),
    ("redis", "ttl", 1, "crash c2, then resume c1"),
    ("zookeeper", "election", 1, "c1 release, then c1 elect /election"),
    ("zookeeper", "election", 2, "crash s3"),
    ("etcd", "election-queue", 4, "crash s2; crash s3, then restart s2"),
    ("raft", "introduction", 12, "pause s1, then resume s1"),
    ("raft", "introduction", 12, "isolate s3, then reconnect s3"),
    ("raft", "introduction", 9, "drop s1>s2#5"),
    ("paxos", "one-ballot", 5, "crash p1"),
    ("paxos", "one-ballot", 7, "wipe a1"),
    ("pbft", "three-phases", 3, "s1 byzantine equivocate"),
    ("redis", "first-lock", 4, "crash c1"),
    ("redis", "clock-jump", 1, "jump s4 10s"),
    ("registry", "register-and-discover", 6, "crash r1"),
    ("time-and-order", "wall-clocks", 2, "skew s2 1s"),
    ("time-and-order", "chandy-lamport", 1, "drop the Transfer"),
];

impl Sim {
    /// Turns `drop the LABEL` into the command for the first such message in flight.
    fn with_message_id(&mut self, command: &str) -> String {
        let Some(label) = command.strip_prefix("drop the ") else { return command.to_owned() };
        let packets = self.frame().scene.packets;
        let packet = packets.iter().find(|packet| packet.label.starts_with(label)).unwrap();
        format!("drop {}", packet.id)
    }
}

#[test]
#[ignore = "slow: replays runs to test their causes"]
fn examples() {
    let mut table = String::new();
    for (deck, id, stop, steps) in EXAMPLES {
        writeln!(table, "# {deck}, {id}, stop {stop}: {steps}").unwrap();
        let mut sim = slide(deck, id, *stop);
        for step in steps.split(", then ") {
            for command in step.split("; ") {
                let command = sim.with_message_id(command);
                sim.what_if(&command);
            }
            let stops = sim.page_down();
            let [run, _] = sim.replayed();
            assert_eq!(misleading(&stops, sim.0.outcome().unwrap(), &run), None, "{id}: {step}");
            let (outcome, earlier) = stops.split_last().unwrap();
            for stop in earlier {
                writeln!(table, "- {}", stop.caption).unwrap();
            }
            writeln!(table, "= {}", [&*outcome.caption, &outcome.detail].join(" ").trim_end())
                .unwrap();
        }
        table.push('\n');
    }
    expect_file!["examples.txt"].assert_eq(&table);
}
