//! Two hashes of a world: the digest is of its history, the fingerprint of its present state.

use protocol::{Micros, NodeId};
use run_format::Network;
use sim::delay::Delay;
use sim::{Choice, Fault, PacketId, Setup, Step, World};
use synod_raft_model::ClusterConfig;
use system_api::{Cluster, Node};

use crate::common::s1_timeout;

fn world_with_candidate() -> World<Cluster> {
    let network = Network { delay: Delay::Constant { us: 10_000 }, loss_permille: 0 };
    let setup = Setup { network, fsync: Delay::Constant { us: 0 }, seed: 1 };
    let mut world = World::new(ClusterConfig::new(3, 0).to_run(), setup);
    (0..3).for_each(|node| apply(&mut world, Choice::Start(NodeId(node))));
    let timeout = s1_timeout(&world);
    apply(&mut world, timeout);
    apply(&mut world, Choice::Sync(NodeId(0)));
    world
}

fn apply(world: &mut World<Cluster>, choice: Choice<Node>) {
    let step = Step { at: Micros(world.now().0 + 1), choice };
    world.apply(&step, &mut Vec::new()).expect("the step is enabled");
}

fn request(to: u8) -> Choice<Node> {
    let (from, to) = (NodeId(0), NodeId(to));
    Choice::Deliver(PacketId::new(from, to, 1))
}

#[test]
fn commuting_steps_share_fingerprint() {
    let (mut one, mut other) = (world_with_candidate(), world_with_candidate());
    [1, 2].into_iter().for_each(|to| apply(&mut one, request(to)));
    [2, 1].into_iter().for_each(|to| apply(&mut other, request(to)));
    assert_eq!(one.fingerprint(), other.fingerprint());
    assert_ne!(one.digest(), other.digest());
}

#[test]
fn different_states_differ_in_fingerprint() {
    let (base, mut other) = (world_with_candidate(), world_with_candidate());
    apply(&mut other, request(1));
    assert_ne!(base.fingerprint(), other.fingerprint(), "a vote is given");
    for fault in [Fault::Crash(NodeId(1)), Fault::Pause(NodeId(1)), Fault::Isolate(NodeId(1))] {
        let mut other = world_with_candidate();
        apply(&mut other, Choice::Fault(Box::new(fault.clone())));
        assert_ne!(base.fingerprint(), other.fingerprint(), "{fault:?}");
    }
}

#[test]
fn fingerprint_includes_pending_sends() {
    let (mut once, mut twice) = (world_with_candidate(), world_with_candidate());
    let id = PacketId::new(NodeId(0), NodeId(1), 1);
    apply(&mut twice, Choice::Fault(Box::new(Fault::Duplicate(id))));
    apply(&mut twice, Choice::Deliver(id.with_copy(1)));
    apply(&mut twice, request(1));
    apply(&mut once, request(1));
    let pending_sends =
        |world: &World<Cluster>| world.host(NodeId(1)).map(sim::Host::pending_send_count);
    assert_eq!((pending_sends(&once), pending_sends(&twice)), (Some(1), Some(2)));
    let written = |world: &World<Cluster>| world.host(NodeId(1)).map(|host| host.written.len());
    assert_eq!(written(&once), written(&twice), "the second request changes nothing else");
    assert_ne!(once.fingerprint(), twice.fingerprint());
}

/// Hosts and messages cache their fingerprints until they change. Copies of a world share them.
#[test]
fn cached_fingerprint_equals_recomputed() {
    let id = |from, to, copy| {
        let (from, to) = (NodeId(from), NodeId(to));
        PacketId::new(from, to, 1).with_copy(copy)
    };
    let fault = |fault| Choice::Fault(Box::new(fault));
    let choices = [
        fault(Fault::Duplicate(id(0, 1, 0))),
        request(1),
        Choice::Sync(NodeId(1)),
        fault(Fault::Isolate(NodeId(2))),
        Choice::Deliver(id(0, 1, 1)),
        request(2),
        fault(Fault::HealAll),
        Choice::Deliver(id(1, 0, 0)),
        fault(Fault::Pause(NodeId(2))),
        fault(Fault::PowerLoss(NodeId(0))),
        fault(Fault::Restart(NodeId(0))),
    ];
    let (mut cached, mut copied) = (world_with_candidate(), world_with_candidate());
    for count in 1..=choices.len() {
        let before = cached.fingerprint();
        copied.clone_from(&cached);
        apply(&mut copied, choices[count - 1].clone());
        let mut fresh = world_with_candidate();
        choices[..count].iter().for_each(|choice| apply(&mut fresh, choice.clone()));
        assert_eq!(copied.fingerprint(), fresh.fingerprint(), "{:?}", choices[count - 1]);
        assert_eq!(copied.digest(), fresh.digest(), "{:?}", choices[count - 1]);
        assert_eq!(cached.fingerprint(), before, "changing a clone leaves the original intact");
        apply(&mut cached, choices[count - 1].clone());
        assert_eq!(cached.fingerprint(), fresh.fingerprint(), "{:?}", choices[count - 1]);
    }
}

#[test]
fn fingerprint_is_platform_independent() {
    assert_eq!(format!("{:016x}", world_with_candidate().fingerprint()), "c53a243994bb3b1f");
}
