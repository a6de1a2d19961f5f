//! Whole-cluster tests: restarts, rejoining servers, redirects, and client outcomes.

use kv_server::{ClientCommand, ClientNote, Note, Operation, Output, ServerNote, ShortString};
use playback::Simulation;
use protocol::{Micros, NodeId, NodeSet, Span};
use raft::{AppendResult, Index, Message, Raft, Role, Term};
use run_format::{Action, Network, SavedRun, Trigger};
use scene::Window;
use sim::delay::Delay;
use sim::{Choice, Event, Fault, PacketId, Setup, World};
use synod_raft_model::{ClusterConfig, RaftKv};
use system_api::Cluster;

use crate::common::{TestCluster, open, s1_timeout, seek, settings};

const S1: NodeId = NodeId(0);
const SECOND: u64 = 1_000_000;

fn setup(seed: u64) -> Setup {
    let delay = Delay::Uniform { min_us: 2_000, max_us: 8_000 };
    let fsync = Delay::Uniform { min_us: 500, max_us: 2_000 };
    Setup { network: Network { delay, loss_permille: 0 }, fsync, seed }
}

/// A cluster with one client, which acts only on commands.
fn idle_cluster(servers: u8) -> ClusterConfig {
    ClusterConfig::new(servers, 1).with_workload(|workload| workload.think = None)
}

fn raft(world: &World<Cluster>, node: NodeId) -> Option<&Raft<kv_server::Request>> {
    raft_view::server::<RaftKv>(world, node)
}

fn leader(world: &World<Cluster>) -> Option<NodeId> {
    raft_view::leader::<RaftKv>(world).map(|(node, _)| node)
}

fn put(number: u32, server: Option<NodeId>) -> ClientCommand {
    let key = "x".parse().expect("x is a valid key");
    ClientCommand { operation: Operation::Put { key, value: ShortString::number(number) }, server }
}

/// Plays until the condition holds after a step; false if it does not hold in time.
fn run_until(
    cluster: &mut TestCluster,
    us: u64,
    mut holds: impl FnMut(&TestCluster) -> bool,
) -> bool {
    let end = Micros(cluster.now().0 + us);
    while cluster.step(end) {
        if holds(cluster) {
            return true;
        }
    }
    false
}

fn elect(cluster: &mut TestCluster) -> NodeId {
    let has_leader = |cluster: &TestCluster| {
        leader(cluster.world()).is_some_and(|node| {
            raft(cluster.world(), node).is_some_and(|raft| raft.commit().0 == raft.log().len())
        })
    };
    assert!(run_until(cluster, 5 * SECOND, has_leader), "a leader is elected");
    leader(cluster.world()).expect("a leader was elected")
}

/// Makes the client write this number, and waits for the reply.
fn write(cluster: &mut TestCluster, number: u32) {
    let client = NodeId(ClusterConfig::of(cluster.world().config()).servers);
    let command = put(number, leader(cluster.world()));
    cluster.command(client, command);
    let answered = run_until(cluster, 5 * SECOND, |cluster| {
        cluster.outputs().any(|output| matches!(output, Output::Answered { .. }))
    });
    assert!(answered, "the client receives a reply");
}

fn apply_fault(cluster: &mut TestCluster, fault: Fault) {
    cluster.force(cluster.now(), Choice::Fault(Box::new(fault)));
}

fn caught_up(world: &World<Cluster>, node: NodeId) -> bool {
    let Some(leader_raft) = leader(world).and_then(|leader| raft(world, leader)) else {
        return false;
    };
    let same = |raft: &Raft<kv_server::Request>| {
        raft.log() == leader_raft.log() && raft.commit() == leader_raft.commit()
    };
    leader_raft.commit().0 == leader_raft.log().len() && raft(world, node).is_some_and(same)
}

#[test]
fn restarted_server_catches_up() {
    for (seed, fault) in [(1, Fault::Crash as fn(NodeId) -> Fault), (2, Fault::PowerLoss)] {
        for restarts_leader in [true, false] {
            let mut cluster = TestCluster::new(&idle_cluster(3), setup(seed));
            let leader = elect(&mut cluster);
            (0..5).for_each(|number| write(&mut cluster, number));
            let node = if restarts_leader { leader } else { NodeId((leader.0 + 1) % 3) };
            apply_fault(&mut cluster, fault(node));
            apply_fault(&mut cluster, Fault::Restart(node));
            let process = cluster.world().process(node).unwrap();
            let server = process.get::<kv_server::Node>().server().unwrap();
            assert_eq!(server.raft().commit(), Index(0));
            assert_eq!((server.applied(), server.machine().contents().count()), (Index(0), 0));
            assert!(server.raft().log().len() >= 4, "its log is on disk");
            assert!(run_until(&mut cluster, 5 * SECOND, |it| caught_up(it.world(), node)));
        }
    }
}

#[test]
fn rejoining_server_catches_up() {
    for commits in 1..=50 {
        let batch = [1, 2, 8][commits as usize % 3];
        let config = idle_cluster(3).with_raft(|raft| raft.batch = batch);
        let mut cluster = TestCluster::new(&config, setup(u64::from(commits)));
        let absent = NodeId((elect(&mut cluster).0 + 1) % 3);
        let fault = [Fault::Crash, Fault::PowerLoss, Fault::Pause, Fault::Isolate];
        apply_fault(&mut cluster, fault[commits as usize % 4](absent));
        (0..commits).for_each(|number| write(&mut cluster, number));
        let repair = [Fault::Restart, Fault::Restart, Fault::Resume, Fault::Heal];
        apply_fault(&mut cluster, repair[commits as usize % 4](absent));
        let has_caught_up = run_until(&mut cluster, 5 * SECOND, |it| caught_up(it.world(), absent));
        assert!(has_caught_up, "after {commits} commits");
    }
}

/// Runs a script on three servers and an idle client.
fn run_script(script: &[(u64, &str)], until_us: u64) -> Simulation {
    let config = settings(&[("servers", "3"), ("clients", "1"), ("think", "off")]);
    let mut run = SavedRun { seed: 3, config, ..SavedRun::new("raft") };
    let action = |(ms, command): &(u64, &str)| Action::new(Trigger::At(ms * 1_000), command, "");
    run.script = script.iter().map(action).collect();
    let mut sim = open(&run);
    seek(&mut sim, until_us);
    sim
}

/// The surviving server has the whole log.
#[test]
fn force_new_cluster_restores_availability() {
    let mut script = vec![
        (10, "timeout s1 election"),
        (200, "c1 put x 1 to s1"),
        (400, "wipe s2"),
        (400, "wipe s3"),
        (1_000, "c1 get x to s1"),
    ];
    for forced in [false, true] {
        if forced {
            script.insert(4, (500, "force-new-cluster s1"));
        }
        let mut sim = run_script(&script, 1_500_000);
        let frame = sim.frame(Window::default());
        assert!(frame.violation.is_none(), "{:?}", frame.violation);
        let lines = sim.event_log(100).lines;
        let has_reply = lines.iter().any(|line| line.text.contains("reply: get x returned 1"));
        assert_eq!(has_reply, forced);
    }
}

/// s2 rejoins without its disk and elects s3, which lacks entries that s1 and s2 had committed. At
/// the end s1 is leader, with a log that is shorter than its old commit index.
#[test]
fn wiped_rejoin_reports_broken_assumption() {
    let script = [
        (10, "timeout s1 election"),
        (200, "isolate s3"),
        (210, "c1 put x 1 to s1"),
        (210, "c1 put x 2 to s1"),
        (210, "c1 put x 3 to s1"),
        (210, "c1 put x 4 to s1"),
        (800, "wipe s2"),
        (900, "isolate s1"),
        (900, "reconnect s3"),
        (910, "return s2"),
        (920, "timeout s3 election"),
        (2_000, "heal"),
        (2_300, "timeout s1 election"),
    ];
    let sim = run_script(&script, 2_400_000);
    let frame = sim.frame(Window::default());
    assert_eq!(frame.scene.log_rows().next().unwrap().commit, 5);
    let violation = frame.violation.expect("an invariant is violated");
    assert!(violation.broken_assumption.expect("there is a reason").contains("s2 rejoined"));
}

#[test]
fn timely_heartbeat_prevents_election() {
    // A heartbeat every 5 ms, an election timeout of 6 ms: one millisecond between the two.
    let config = ClusterConfig::new(2, 0).with_raft(|raft| {
        raft.election = Span::exactly(Micros::from_millis(6));
        raft.heartbeat = Micros::from_millis(5);
    });
    let delay = Delay::Constant { us: 500 };
    let fsync = Delay::Constant { us: 10 };
    let network = Network { delay, loss_permille: 0 };
    let mut digests = Vec::new();
    for slice in [100, 1_000, 5_999, 16_667, 33_333, 3 * SECOND] {
        let mut cluster = TestCluster::new(&config, Setup { network, fsync, seed: 1 });
        while cluster.step(Micros(0)) {}
        cluster.force(Micros(100), s1_timeout(cluster.world()));
        let mut campaigns = 0;
        let mut end = 0;
        while end < 3 * SECOND {
            end = (end + slice).min(3 * SECOND);
            while cluster.step(Micros(end)) {
                let is_campaign =
                    |note: &Note| matches!(note, Note::Raft(raft::Note::Campaigned { .. }));
                campaigns += cluster.notes().filter(|(_, note)| is_campaign(note)).count();
            }
        }
        let world = cluster.world();
        assert_eq!((leader(world), campaigns), (Some(S1), 0), "in slices of {slice} us");
        assert_eq!(raft(world, NodeId(1)).map(Raft::role), Some(&Role::Follower));
        digests.push((world.steps(), world.digest()));
    }
    assert!(digests.windows(2).all(|pair| pair[0] == pair[1]), "{digests:?}");
    assert!(digests[0].0 > 1_800, "a heartbeat and its reply every 5 ms");
}

#[test]
fn single_node_commits_after_fsync() {
    let slow = Delay::Constant { us: 50_000 };
    let mut cluster = TestCluster::new(&idle_cluster(1), Setup { fsync: slow, ..setup(1) });
    elect(&mut cluster);
    let before = raft(cluster.world(), S1).map(Raft::commit);
    cluster.command(NodeId(1), put(1, None));
    let appended = |cluster: &TestCluster| {
        raft(cluster.world(), S1).is_some_and(|raft| Some(Index(raft.log().len())) > before)
    };
    assert!(run_until(&mut cluster, SECOND, appended));
    let mut synced = false;
    let committed = run_until(&mut cluster, SECOND, |cluster| {
        synced |= cluster.events.iter().any(|event| matches!(event, Event::Synced { .. }));
        let disk = raft_view::disk::<RaftKv>(cluster.world(), S1);
        let commit = raft(cluster.world(), S1).map(Raft::commit);
        assert!(commit.unwrap().0 <= disk.log.len());
        assert!(synced || commit == before, "committed before it was durable");
        commit > before
    });
    assert!(committed && synced);
}

#[test]
fn acknowledgements_wait_for_fsync() {
    let mut acks = 0;
    for seed in 0..20 {
        let config = ClusterConfig::new(5, 2);
        let fsync = Delay::Exponential { min_us: 1_000, mean_us: 30_000 };
        let mut cluster = TestCluster::new(&config, Setup { fsync, ..setup(seed) });
        run_until(&mut cluster, 3 * SECOND, |cluster| {
            for event in &cluster.events {
                if let Event::Sent(id) = event {
                    acks += u32::from(is_durable_ack(cluster.world(), *id));
                }
            }
            false
        });
    }
    assert!(acks > 1_000, "{acks}");
}

/// Whether a packet is a vote or an acknowledgement. Asserts that its sender's disk backs it.
fn is_durable_ack(world: &World<Cluster>, id: PacketId) -> bool {
    let Some(packet) = world.packet(id) else { return false };
    let disk = raft_view::disk::<RaftKv>(world, id.from());
    let kv_server::Message::Raft(message) = packet.message.get() else { return false };
    if let Message::VoteReply(reply) = message
        && reply.granted
    {
        assert_eq!((disk.term, disk.voted_for), (reply.term, Some(id.to())), "{id:?}");
        return true;
    }
    let Message::AppendReply(reply) = message else { return false };
    assert!(disk.term >= reply.term, "{id:?}");
    let AppendResult::Matched(index) = reply.result else { return false };
    assert!(disk.log.len() >= index.0, "{id:?}");
    true
}

#[test]
fn follower_redirects_to_leader() {
    let mut cluster = TestCluster::new(&idle_cluster(3), setup(3));
    let leader = elect(&mut cluster);
    let follower = NodeId((leader.0 + 1) % 3);
    let client = NodeId(3);
    cluster.command(client, put(1, Some(follower)));
    let mut redirected = None;
    let mut client_redirect = None;
    let answered = run_until(&mut cluster, SECOND, |cluster| {
        for (_, note) in cluster.notes() {
            if let Note::Server(ServerNote::Redirected { leader, .. }) = note {
                redirected = *leader;
            }
            if let Note::Client(ClientNote::Redirected { by, to }) = note {
                client_redirect = Some((*by, *to));
            }
        }
        cluster.outputs().any(|output| matches!(output, Output::Answered { .. }))
    });
    assert!(answered);
    assert_eq!((redirected, client_redirect), (Some(leader), Some((follower, leader))));
}

/// A leader that is partitioned with its client appends an entry that it can never commit. The
/// request must not be reported as failed, because another leader might have the entry.
#[test]
fn deposed_leader_reports_unknown_outcome() {
    let config = idle_cluster(5).with_workload(|workload| workload.timeout = Micros(60 * SECOND));
    let mut cluster = TestCluster::new(&config, setup(4));
    let old = elect(&mut cluster);
    let client = NodeId(5);
    let minority: NodeSet = [old, client].into_iter().collect();
    apply_fault(&mut cluster, Fault::Partition(vec![minority]));
    cluster.command(client, put(1, Some(old)));
    let other = |cluster: &TestCluster| leader(cluster.world()).is_some_and(|node| node != old);
    assert!(run_until(&mut cluster, 5 * SECOND, other), "the others elect a leader");
    let stale = raft(cluster.world(), old).map(|raft| (raft.is_leader(), raft.term()));
    assert!(stale.is_some_and(|(leads, term)| leads && term > Term(0)), "it has not stepped down");
    apply_fault(&mut cluster, Fault::EndPartition);
    let mut gave_up = false;
    let unknown = run_until(&mut cluster, 5 * SECOND, |cluster| {
        gave_up |= cluster.notes().any(|(node, note)| {
            node == old && matches!(note, Note::Server(ServerNote::GaveUp { .. }))
        });
        cluster.outputs().any(|output| {
            assert!(!matches!(output, Output::Failed { .. } | Output::Answered { .. }));
            matches!(output, Output::Unknown { .. })
        })
    });
    assert!(unknown && gave_up);
}

#[test]
fn rejected_request_is_not_appended() {
    let long_timeout = Span::exactly(Micros(20 * SECOND));
    let config = idle_cluster(3)
        .with_raft(|raft| raft.election = long_timeout)
        .with_workload(|workload| workload.attempts = 3);
    let mut cluster = TestCluster::new(&config, setup(5));
    while cluster.step(Micros(0)) {}
    cluster.command(NodeId(3), put(1, None));
    let failed = run_until(&mut cluster, SECOND, |cluster| {
        cluster.outputs().any(|output| matches!(output, Output::Failed { .. }))
    });
    assert!(failed);
    let lengths =
        (0..3).map(|node| raft(cluster.world(), NodeId(node)).map(|raft| raft.log().len()));
    assert!(lengths.into_iter().all(|length| length == Some(0)));
}
