//! Impossible steps are rejected instead of adjusted, and change nothing.

use protocol::{Micros, NodeId};
use synod_sim::delay::Delay;
use synod_sim::{
    Bridge, Choice, Event, Fault, FaultTarget, FlapPeriod, PacketId, SelectiveLoss, Step,
    StepError, World,
};

use crate::echo::{self, A, B, C, Echo, FAULT_US, MID_WRITE_US, call, fault_step, new_world, set};

fn world_at(us: u64) -> World<Echo> {
    let mut world = new_world();
    while let Some(step) = world.next_due().filter(|step| step.at.0 <= us) {
        world.apply(&step, &mut Vec::new()).expect("a due step is possible");
    }
    world
}

fn world_with(setup: &[Fault]) -> World<Echo> {
    let mut world = world_at(FAULT_US);
    for fault in setup {
        world
            .apply(&fault_step(FAULT_US, fault.clone()), &mut Vec::new())
            .expect("the fault is possible");
    }
    world
}

#[test]
fn impossible_steps_change_nothing() {
    let long = Delay::Constant { us: Delay::MAX_US + 1 };
    let (unknown, id) = (NodeId(9), call(&world_with(&[])));
    let none = PacketId::new(id.from(), id.to(), 999).with_copy(id.copy());
    let copies = vec![Fault::Duplicate(id); usize::from(PacketId::COPIES_MAX)];
    let groups = Fault::Partition(vec![set(&[A]); Fault::GROUPS_MAX + 1]);
    let cases: [(&[Fault], Fault, StepError); 26] = [
        (&[], Fault::Loss(1_001), StepError::OutOfRange),
        (&[], Fault::Slow(A, 1_001), StepError::OutOfRange),
        (&[], Fault::Slow(A, 1), StepError::OutOfRange),
        (&[], Fault::Delay(None, long), StepError::OutOfRange),
        (&[], Fault::Delay(Some((A, B)), long), StepError::OutOfRange),
        (&[], Fault::Fsync(A, Some(long)), StepError::OutOfRange),
        (&[], groups, StepError::OutOfRange),
        (&copies, Fault::Duplicate(id), StepError::TooManyCopies),
        (&[], Fault::Crash(unknown), StepError::NoNode),
        (&[], Fault::Partition(vec![set(&[unknown])]), StepError::NoNode),
        (&[], Fault::Cut(A, A), StepError::SameNode),
        (&[], Fault::Restart(A), StepError::AlreadyUp),
        (&[Fault::Crash(A)], Fault::Crash(A), StepError::Down),
        (&[Fault::Crash(A)], Fault::Pause(A), StepError::Down),
        (&[Fault::Pause(A)], Fault::Pause(A), StepError::Paused),
        (&[Fault::Pause(B)], Fault::DeliverNow(id), StepError::Paused),
        (&[], Fault::Resume(A), StepError::NotPaused),
        (&[Fault::Crash(A)], Fault::Resume(A), StepError::NeedsRestart),
        (&[Fault::Pause(A)], Fault::Restart(A), StepError::NeedsResume),
        (&[], Fault::EndPartition, StepError::NothingToHeal),
        (&[Fault::Cut(A, B)], Fault::HealLink(A, C), StepError::NothingToHeal),
        (&[], Fault::HealAll, StepError::NothingToHeal),
        (&[], Fault::NormalSpeed(A), StepError::NothingToHeal),
        (&[], Fault::Drop(none), StepError::NoPacket),
        (&[], Fault::Release(id), StepError::NotHeld),
        (&[Fault::Hold(id)], Fault::Hold(id), StepError::NotInFlight),
    ];
    for (setup, fault, error) in cases {
        assert_rejected(setup, &fault_step(FAULT_US, fault), error);
    }
    for (at, choice, error) in [
        (FAULT_US - 1_001, Choice::Expire(A, ()), StepError::Past),
        (World::<Echo>::TIME_MAX.0 + 1, Choice::Expire(A, ()), StepError::BeyondTimeLimit),
        (FAULT_US, Choice::Start(A), StepError::AlreadyUp),
        (FAULT_US, Choice::Sync(A), StepError::NoSync),
        (FAULT_US, Choice::Deliver(none), StepError::NoPacket),
    ] {
        assert_rejected(&[], &Step { at: Micros(at), choice }, error);
    }
}

#[test]
fn rejects_disk_loss_before_start() {
    let world = new_world::<Echo>();
    let lose = Choice::Fault(Box::new(Fault::LoseDisk(A)));
    assert_eq!(world.check(&lose), Err(StepError::NotStarted));
    assert_eq!(world_at(FAULT_US).check(&lose), Ok(()));
}

#[test]
fn rejects_invalid_network_faults() {
    let id = call(&world_with(&[]));
    let to_c = PacketId::new(id.from(), C, id.nth()).with_copy(id.copy());
    let lose = |kind: &str, from, permille| {
        Fault::SelectiveLoss(SelectiveLoss { kind: kind.to_owned(), from, to: None, permille })
    };
    let bridge = |sides, via| Fault::Bridge(Bridge { sides, via });
    let flap = |off, on| {
        Fault::Flap(FaultTarget::Node(A), FlapPeriod { off: Micros(off), on: Micros(on) })
    };
    let (none, unknown) = (Delay::Constant { us: 0 }, NodeId(9));
    let shortest = FlapPeriod { off: FlapPeriod::MIN, on: FlapPeriod::MIN };
    let disk_reason = "It would reply to the same call twice";
    let long = Delay::Constant { us: Delay::MAX_US + 1 };
    let copies = vec![Fault::Duplicate(id); usize::from(PacketId::COPIES_MAX)];
    let cases: [(&[Fault], Fault, StepError); 32] = [
        (&[], lose("shout", None, 10), StepError::UnknownKind(&["call", "reply"])),
        (&[], lose("call", None, 1_001), StepError::OutOfRange),
        (&[], lose("call", Some(unknown), 10), StepError::NoNode),
        (&[], Fault::Duplication(501, none), StepError::OutOfRange),
        (&[], Fault::Duplication(10, long), StepError::OutOfRange),
        (&[], Fault::Replay(id, Micros(0)), StepError::OutOfRange),
        (&[], Fault::Replay(id, Micros(Delay::MAX_US + 1)), StepError::OutOfRange),
        (&copies, Fault::Replay(id, Micros(1)), StepError::TooManyCopies),
        (&[], Fault::Swap(id, id), StepError::SameTime),
        (&[], Fault::Swap(id, to_c), StepError::SameTime),
        (&[Fault::Hold(id)], Fault::Swap(id, to_c), StepError::NotInFlight),
        (&[], bridge([set(&[A]), set(&[])], B), StepError::InvalidBridge),
        (&[], bridge([set(&[A]), set(&[A, B])], C), StepError::InvalidBridge),
        (&[], bridge([set(&[A]), set(&[B])], B), StepError::InvalidBridge),
        (&[], bridge([set(&[A]), set(&[unknown])], B), StepError::NoNode),
        (&[], Fault::EndBridge, StepError::NothingToHeal),
        (&[], Fault::Ring(vec![A, B, C]), StepError::InvalidRing),
        (&[], Fault::Ring(vec![A, B, C, A]), StepError::InvalidRing),
        (&[], Fault::EndRing, StepError::NothingToHeal),
        (&[], flap(9_999, 20_000), StepError::OutOfRange),
        (&[], flap(20_000, 60_000_001), StepError::OutOfRange),
        (&[], Fault::Flap(FaultTarget::Link(A, A), shortest), StepError::SameNode),
        (&[], Fault::Clog(FaultTarget::Node(unknown)), StepError::NoNode),
        (
            &[Fault::Clog(FaultTarget::Node(A))],
            Fault::Unclog(FaultTarget::Link(A, B)),
            StepError::NothingToHeal,
        ),
        (&[], Fault::HealLink(A, B), StepError::NothingToHeal),
        (&[], Fault::LoseDisk(NodeId(3)), StepError::NoDisk),
        (&[Fault::LoseDisk(A)], Fault::LoseDisk(A), StepError::DiskLost(disk_reason)),
        (&[Fault::LoseDisk(A)], Fault::Restart(A), StepError::DiskLost(disk_reason)),
        (&[Fault::LoseDisk(A)], Fault::Crash(A), StepError::Down),
        (&[Fault::Crash(A)], Fault::Rejoin(A), StepError::DiskIntact),
        (&[], Fault::Rejoin(unknown), StepError::NoNode),
        (&[], Fault::ResetDelay(A, B), StepError::NothingToHeal),
    ];
    for (setup, fault, error) in cases {
        assert_rejected(setup, &fault_step(FAULT_US, fault), error);
    }
    let clogged = [Fault::Clog(FaultTarget::Link(B, A))];
    let deliver = Step { at: Micros(FAULT_US), choice: Choice::Deliver(id) };
    assert_rejected(&clogged, &deliver, StepError::Clogged);
}

fn assert_rejected(setup: &[Fault], step: &Step<echo::Caller>, error: StepError) {
    let mut world = world_with(setup);
    let (before, mut events) = (format!("{world:?}"), Vec::new());
    assert_eq!(world.apply(step, &mut events), Err(error), "{step:?}");
    assert!(events.is_empty() && format!("{world:?}") == before, "{step:?} changed something");
}

#[test]
fn send_does_not_wait_for_lost_writes() {
    let mut world = world_at(MID_WRITE_US);
    let mut events = Vec::new();
    let reply = Choice::Command(B, Box::new(echo::Message::Reply(9)));
    for choice in [Fault::PowerLoss(B).into(), Fault::Restart(B).into(), reply] {
        events.clear();
        world
            .apply(&Step { at: Micros(MID_WRITE_US), choice }, &mut events)
            .expect("it is possible");
    }
    assert!(events.iter().any(|event| matches!(event, Event::Sent(_))), "nothing is being written");
}
