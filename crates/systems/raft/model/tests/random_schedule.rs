//! Random schedules: messages and timers in any order, with losses, duplicates and crashes. Stale,
//! reordered and repeated messages violate no invariant.

use protocol::{Micros, NodeId};
use run_format::Network;
use sim::delay::Delay;
use sim::{Choice, Fault, PacketId, Setup};
use synod_raft_model::ClusterConfig;
use synod_raft_model::coverage::CoverageGoal;
use system_api::Node;
use verify::RandomFaults;

use crate::common::TestCluster;
use crate::coverage::{CoverageCounts, Seed};

const STEPS: u64 = 2_000;

#[test]
#[ignore = "slow: plays many seeds"]
fn random_schedules_violate_nothing() {
    let mut goals = CoverageCounts::default();
    for seed in 0..test_tier::pick(100, 500) {
        goals.add(walk(seed));
    }
    goals.assert_reached(&[
        CoverageGoal::Elected,
        CoverageGoal::TwoCandidates,
        CoverageGoal::SplitVote,
        CoverageGoal::Deposed,
        CoverageGoal::AppendRefused,
        CoverageGoal::ConflictTruncated,
        CoverageGoal::DuplicateEntries,
        CoverageGoal::OldTermReply,
        CoverageGoal::ReorderedReply,
        CoverageGoal::Committed,
        CoverageGoal::OldTermUncommitted,
        CoverageGoal::LostUnsynced,
        CoverageGoal::Restarted,
    ]);
}

/// The probability of each kind of step, drawn for each walk.
struct FaultProfile {
    faults: u64,
    timers: u64,
    /// Percentage of messages that arrive in the order in which they were sent.
    in_order: u64,
}

fn walk(seed: u64) -> CoverageCounts {
    let _seed = Seed(seed);
    let mut rng = RandomFaults::new(seed, 1);
    let servers = 1 + u8::try_from(rng.below(5)).expect("the number is small");
    let (noop, batch) = (rng.below(2) == 0, 1 + rng.below(4));
    // Each extension of the paper is on in a quarter of the walks, drawn by a separate generator.
    let mut features = RandomFaults::new(!seed, 1);
    let mut on = || features.below(4) == 0;
    let (pre_vote, check_quorum, sessions, window) = (on(), on(), on(), on());
    let config = ClusterConfig::new(servers, 2)
        .with_raft(|raft| {
            (raft.noop, raft.batch) = (noop, batch);
            raft.pre_vote = pre_vote;
            (raft.ignore_candidates, raft.step_down) = (check_quorum, check_quorum);
            raft.inflight = window.then_some(1 + batch);
        })
        .with_workload(|workload| workload.sessions = sessions);
    let delay = Delay::Constant { us: 0 };
    let network = Network { delay, loss_permille: 0 };
    let mut cluster = TestCluster::new(&config, Setup { network, fsync: delay, seed });
    let profile = FaultProfile {
        faults: rng.below(100),
        timers: 1 + rng.below(200),
        in_order: rng.below(100),
    };
    let mut goals = CoverageCounts::default();
    for _ in 0..STEPS {
        let Some(choice) = pick(&cluster, &mut rng, &profile) else { continue };
        if let Choice::Fault(fault) = &choice {
            goals.before(cluster.world(), fault);
        }
        // The clock is stopped, so no event is due, but any of them can be chosen.
        cluster.force(cluster.now(), choice);
        goals.observe(cluster.world(), &cluster.events);
    }
    // Then the run continues in time order.
    while cluster.step(Micros::from_millis(100)) {
        goals.observe(cluster.world(), &cluster.events);
    }
    goals.steps(cluster.world().steps());
    goals
}

fn pick(
    cluster: &TestCluster,
    rng: &mut RandomFaults,
    profile: &FaultProfile,
) -> Option<Choice<Node>> {
    if rng.below(1_000) < profile.faults {
        let choice = Choice::Fault(Box::new(fault(cluster, rng)?));
        return cluster.world().check(&choice).is_ok().then_some(choice);
    }
    let enabled = cluster.world().enabled();
    let (timers, others): (Vec<_>, Vec<_>) =
        enabled.into_iter().partition(|choice| matches!(choice, Choice::Expire(..)));
    let pool = if others.is_empty() || rng.below(1_000) < profile.timers { timers } else { others };
    let in_order = rng.below(100) < profile.in_order;
    let nth = usize::try_from(rng.below(pool.len().max(1) as u64)).expect("the number is small");
    let choice = pool.get(nth)?.clone();
    if let Choice::Deliver(id) = choice
        && in_order
    {
        return Some(Choice::Deliver(first_on_link(cluster, id)));
    }
    Some(choice)
}

fn first_on_link(cluster: &TestCluster, id: PacketId) -> PacketId {
    let mut link = cluster.world().packets().map(|(other, _)| other);
    link.find(|other| other.from() == id.from() && other.to() == id.to()).unwrap_or(id)
}

fn fault(cluster: &TestCluster, rng: &mut RandomFaults) -> Option<Fault> {
    let world = cluster.world();
    let servers = u64::from(ClusterConfig::of(world.config()).servers);
    let server = NodeId(u8::try_from(rng.below(servers)).expect("the number is small"));
    let packets = world.packets().count().max(1) as u64;
    let nth = usize::try_from(rng.below(packets)).expect("the number is small");
    let packet = world.packets().nth(nth).map(|(id, _)| id);
    Some(match rng.below(6) {
        _ if !world.host(server)?.is_up() => Fault::Restart(server),
        0 | 1 => Fault::Drop(packet?),
        2 | 3 => Fault::Duplicate(packet?),
        4 => Fault::Crash(server),
        _ => Fault::PowerLoss(server),
    })
}
