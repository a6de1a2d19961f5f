//! One script works in every system with a leader, because all use the same role names and
//! conditions.

use run_format::file;
use view_model::ActionStatus;

use crate::harness::Sim;

const SCRIPT: &str = r#"
action = [
    { when = "leader elected", do = "c1 put x 1 to leader" },
    { when = "immediately", do = "partition minority c1" },
    { at = "2s", do = "heal partition" },
    { at = "2100ms", do = "partition halves" },
    { at = "2110ms", do = "heal partition" },
    { at = "2120ms", do = "ring" },
    { at = "2130ms", do = "heal ring" },
    { at = "2140ms", do = "bridge follower" },
    { at = "2150ms", do = "heal bridge" },
    { at = "3s", do = "crash leader" },
    { when = "leader elected", do = "restart crashed" },
    { at = "8s", do = "crash follower" },
]
"#;

#[test]
fn role_names_work_across_systems() {
    for (name, servers) in [
        ("raft", "servers"),
        ("zookeeper", "servers"),
        ("multipaxos", "servers"),
        ("pbft", "replicas"),
    ] {
        let put = if name == "zookeeper" { "c1 set / 1" } else { "c1 put x 1" };
        // The clients of ZooKeeper and PBFT choose their server themselves.
        let target = if matches!(name, "zookeeper" | "pbft") { "" } else { " to leader" };
        let script = SCRIPT.replace("c1 put x 1 to leader", &format!("{put}{target}"));
        let text = format!("system = '{name}'\nuntil = '10s'{script}[config]\n{servers} = 5");
        for action in Sim::played(&file::read(&text).unwrap()).frame().script {
            assert!(matches!(action.state, ActionStatus::Done(_)), "{name}: {action:?}");
        }
    }
}
