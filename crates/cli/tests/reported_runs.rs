//! Summaries and reasons for runs that follow public reports about real servers.

use crate::common::synod;

const NEEDS_A_REPLICA: &str = "system = 'redis'\nuntil = '60s'
config = { deployment = 'sentinel', min-replicas-to-write = 1, think = 'off' }\n";

const TRANSFER: &str = "system = 'raft'\nuntil = '2s'\nconfig = { servers = 3, clients = 0 }
action = [
    { at = '1ms', do = 'timeout s1 election' },
    { at = '500ms', do = 'transfer s2' },
    { when = 's2 campaigns', do = 'isolate s1' },
]";

const LEASE: &str = "system = 'etcd'\nuntil = '60s'\nconfig = { clients = 2 }
action = [
    { at = '3s', do = 'c1 lease grant 10' },
    { at = '4s', do = 'c1 put k v --lease=2' },
    { at = '5s', do = 'c2 watch k' },
    { at = '12s', do = 'crash leader' },
]";

fn summary(run: &str) -> String {
    let output = synod(&["run", "-"], run).assert_status(0);
    output.stdout.lines().nth(1).unwrap().to_owned()
}

#[test]
fn master_works_while_no_client_writes() {
    assert_eq!(summary(NEEDS_A_REPLICA), "s1 is the master.");
}

#[test]
fn outage_begins_when_the_replicas_crash() {
    let script =
        "action = [{ at = '5s', do = 'crash s2; crash s3' }, { at = '40s', do = 'c1 SET a 2' }]";
    let summary = summary(&format!("{NEEDS_A_REPLICA}{script}"));
    assert!(summary.starts_with("There has been no working master for 55 s."), "{summary}");
}

#[test]
fn transfer_succeeds_although_its_leader_never_hears() {
    assert_eq!(
        summary(TRANSFER),
        "s1 was the leader, and then s2 took over. \
         s2 won a majority, while s1 still believed that it led."
    );
    synod(&["why", "-", "--about", "leader"], TRANSFER)
        .assert_prints("1. 500 ms: s1 starts a leadership transfer to s2");
}

#[test]
fn new_leader_restarts_a_lease() {
    synod(&["why", "-", "--about", "leases"], LEASE)
        .assert_prints("which deletes k.\n  Its keys remain until the revocation is committed.")
        .assert_prints("s3 restarts the countdown of 1 lease, and adds 1 s.");
}

#[test]
fn last_decision_of_a_node_may_be_long_ago() {
    synod(&["why", "-", "--about", "c2"], LEASE)
        .assert_starts_with("At 24.479 s: c2 receives DELETE k");
}

#[test]
fn registration_is_not_passed_on() {
    let run = "system = 'registry'\nuntil = '2min'\naction = [{ at = '0s', do = 'cut r1 r3' }]
        config = { backend = 'available', instances = 1, callers = 3 }";
    synod(&["why", "-"], run)
        .assert_prints("The list of c3 has lacked i1")
        .assert_prints("never gets from r1 to r3, and no other server passes it on");
}

#[test]
fn extra_entry_of_an_earlier_epoch_lights_the_line_for_snap() {
    let run = "system = 'zookeeper'\nseed = 7\nuntil = '8s'
        action = [
            { when = 'all connected', do = 'c3 connect s3; c1 create /a' },
            { when = 'c1 answered', do = 'partition s3 c3 | s1 s2 c1 c2; c3 create /lost' },
            { when = 'epoch 2', do = 'c1 create /kept' },
            { when = 'exists /kept', do = 'heal all' },
        ]";
    synod(&["why", "-", "--at", "903ms", "--about", "s2"], run)
        .assert_prints("else if it is past the end of that history: send TRUNC")
        .assert_prints(">   else: send SNAP");
}

#[test]
fn jump_lights_the_line_about_the_wall_clock() {
    synod(&["why", "redlock-clock-jump"], "")
        .assert_prints("> a master measures each TTL by its wall clock, which can jump");
}
