//! Checks of the lessons' protocols that use only traces and histories, and not their own problems.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;

use crate::common::{Folder, read_file};

/// A folder with a protocol as `node.js`, and a scenario with these fields as `run.toml`.
fn folder(test: &str, protocol: &str, fields: &str) -> Folder {
    let scenario = format!("system = 'javascript'\nuntil = '3s'\n{fields}");
    Folder::new(test, &[("node.js", &lesson_file(protocol)), ("run.toml", &scenario)])
}

fn lesson_file(path: &str) -> String {
    read_file(&format!("crates/systems/javascript/lessons/{path}"), "has the lesson moved?")
}

fn seeds() -> impl Iterator<Item = u32> {
    1..=test_tier::pick(2, 100)
}

/// The vector at the end of a step's label, such as `sends [1,0,2]`.
fn vector(line: &Value) -> Option<Vec<u32>> {
    let note = line["notes"].as_array()?.iter().find(|it| it["code"] == "labelled")?;
    let label = note["fields"]["text"].as_str()?;
    serde_json::from_str(&label[label.find('[')?..]).ok()
}

#[test]
#[ignore = "slow: starts the command, which runs JavaScript"]
fn vector_clocks_match_happened_before() {
    let fields = "network = { delay = 'uniform 5ms 400ms', loss = 100 }\n\
                  config = { workload = 'custom', clients = 0, servers = 4 }";
    let folder = folder("vector-clocks", "time-and-order/vector.js", fields);
    for seed in seeds() {
        let command = format!("run run.toml --node node.js --seed {seed} --trace -");
        let lines = folder.synod(&command).assert_status(0).json_lines();
        // Each event has its vector, and the events from which a chain of steps and messages leads to it.
        let mut events: Vec<(Vec<u32>, BTreeSet<usize>)> = Vec::new();
        let mut latest_of_node_or_packet: BTreeMap<&str, usize> = BTreeMap::new();
        for (line, vector) in lines.iter().filter_map(|line| Some((line, vector(line)?))) {
            let causes = [&line["node"], &line["packet"]].into_iter().filter_map(Value::as_str);
            let causes = causes.filter_map(|name| latest_of_node_or_packet.get(name));
            let past = causes.flat_map(|index| events[*index].1.clone()).chain([events.len()]);
            events.push((vector, past.collect()));
            let sent = line["sent"].as_array().into_iter().flatten().map(|it| &it["packet"]);
            let names = sent.chain([&line["node"]]).filter_map(Value::as_str);
            latest_of_node_or_packet.extend(names.map(|name| (name, events.len() - 1)));
        }
        assert!(40 < events.len());
        for (index, (vector, _)) in events.iter().enumerate() {
            for (other, past) in &events {
                let is_at_most = vector.iter().zip(other).all(|(own, other)| own <= other);
                assert_eq!(is_at_most, past.contains(&index), "seed {seed}: {vector:?} {other:?}");
            }
        }
    }
}

#[test]
#[ignore = "slow: starts the command, which runs JavaScript"]
fn snapshots_have_initial_total() {
    let fields = "network.delay = 'uniform 5ms 300ms'\n\
                  config = { workload = 'custom', channels = 'fifo', settle = '60s' }";
    let folder = folder("snapshots", "time-and-order/snapshot.js", fields);
    // The problem brings the payments.
    folder.write("problem.js", lesson_file("time-and-order/snapshot.problem.js"));
    let mut in_flight = 0;
    for seed in seeds() {
        let command =
            format!("run run.toml --node node.js --problem problem.js --seed {seed} --trace -");
        let lines = folder.synod(&command).json_lines();
        let parts: BTreeMap<&str, &Value> = lines
            .iter()
            .filter_map(|line| Some((line["node"].as_str()?, line["state"].get("snapshots")?)))
            .collect();
        for id in ["1", "2", "3"] {
            let balances = parts.values().map(|it| it[id]["balance"].as_i64().unwrap());
            let channels = parts.values().flat_map(|it| it[id]["channels"].as_object().unwrap());
            let amounts = channels.flat_map(|(_, amounts)| amounts.as_array().unwrap());
            let on_links: i64 = amounts.map(|it| it.as_i64().unwrap()).sum();
            assert_eq!(balances.sum::<i64>() + on_links, 300, "seed {seed}, snapshot {id}");
            in_flight += on_links;
        }
    }
    assert!(0 < in_flight);
}

#[test]
#[ignore = "slow: starts the command, which runs JavaScript"]
fn register_histories_agree_with_check_history() {
    for (parameters, has_stale_read) in [("r=2 w=2", false), ("r=1 w=1", true)] {
        let fields = format!(
            "network = {{ delay = 'uniform 1ms 60ms', loss = 50 }}\n\
             config = {{ workload = 'register', clients = 4, parameters = '{parameters}' }}"
        );
        let folder = folder("register", "replication/quorum.js", &fields);
        let statuses = seeds().map(|seed| {
            let command = format!("run run.toml --node node.js --seed {seed} --history out.jsonl");
            let status = folder.synod(&command).status;
            folder.synod("check-history --model kv out.jsonl").assert_status(status).status
        });
        assert_eq!(statuses.max(), Some(i32::from(has_stale_read)), "{parameters}");
    }
}
