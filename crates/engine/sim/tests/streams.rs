//! Streams deliver in order and once, or break. Each endpoint detects a break before it receives
//! more.
//! The effect of a step never depends on how far the simulator has looked ahead before it.

use std::collections::BTreeMap;

use protocol::{Canonical, Digest, Effects, Input, Micros, NodeId, NodeSet, Now, Process, Span};
use synod_sim::delay::Delay;
use synod_sim::{
    Choice, Event, Fault, FaultTarget, Link, LossReason, Network, PacketId, PacketState,
    SelectiveLoss, Setup, Step, StepError, System, World,
};

use crate::echo::{A, B, fault_step};

const NODES: u8 = 3;
const INTERVAL: Micros = Micros::from_millis(10);

/// Three nodes that send increasing numbers to each other.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Counters;

/// A node. It sends the next number to all others every ten milliseconds.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
struct Counter {
    id: NodeId,
    last_sent: u64,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum Report {
    Received(NodeId, u64),
    Closed(NodeId),
}

impl Canonical for Report {
    fn canonical(&self, digest: &mut Digest) {
        match self {
            Self::Received(from, number) => (from, number).canonical(digest),
            Self::Closed(peer) => peer.canonical(digest),
        }
    }
}

impl Process for Counter {
    type Message = u64;
    type Timer = ();
    type Command = ();
    type Record = u64;
    type Disk = u64;
    type Output = Report;
    type Note = ();

    fn step(&mut self, _: Now, input: Input<Self>, out: &mut impl Effects<Self>) {
        match input {
            Input::Start => out.set_timer((), Span::exactly(INTERVAL)),
            Input::Timer(()) => {
                self.last_sent += 1;
                out.set_timer((), Span::exactly(INTERVAL));
                out.persist(self.last_sent);
                for peer in (0..NODES).map(NodeId).filter(|peer| *peer != self.id) {
                    // Messages of A wait for the disk, so that some streams break meanwhile.
                    if self.id == A {
                        out.send(peer, self.last_sent);
                    } else {
                        out.send_immediately(peer, self.last_sent);
                    }
                }
            }
            Input::Message { from, message } => out.output(Report::Received(from, message)),
            Input::Closed { peer } => out.output(Report::Closed(peer)),
            Input::Command(()) | Input::Synced(_) => {}
        }
    }

    fn write(disk: &mut u64, record: u64) {
        *disk = record;
    }
}

impl System for Counters {
    type Config = ();
    type Node = Counter;

    fn nodes((): &()) -> u8 {
        NODES
    }

    fn name((): &(), node: NodeId) -> String {
        format!("n{}", node.0 + 1)
    }

    fn link((): &(), _: NodeId, _: NodeId) -> Link {
        Link::Stream
    }

    fn boot((): &(), id: NodeId, disk: &u64, _: u32) -> Counter {
        // Skips numbers that may have been sent but not written, so that none is sent twice.
        Counter { id, last_sent: disk + 1_000 }
    }
}

fn world(seed: u64, loss_permille: u16) -> World<Counters> {
    let delay = Delay::Uniform { min_us: 1_000, max_us: 40_000 };
    let fsync = Delay::Uniform { min_us: 1_000, max_us: 8_000 };
    let setup = Setup { network: Network { delay, loss_permille }, fsync, seed };
    World::new((), setup)
}

/// Whether the run is free of faults that could break a stream.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum FaultFree {
    Yes,
    No,
}

#[derive(Default)]
struct Observed {
    reports: Vec<(NodeId, Report)>,
    lost: Vec<LossReason>,
    started: Vec<NodeId>,
    /// For each endpoint and peer: the last number received, and whether a gap may follow it.
    received: BTreeMap<(NodeId, NodeId), (u64, bool)>,
    skips: u64,
}

impl Observed {
    /// Numbers must increase, with gaps only after a detected break or a restart.
    #[expect(clippy::wildcard_enum_match_arm, reason = "other events do not affect streams")]
    fn record(&mut self, events: &[Event<Counter>], fault_free: FaultFree) {
        for event in events {
            match event {
                Event::Output { node, output: Report::Received(from, number) } => {
                    let before = self.received.insert((*node, *from), (*number, false));
                    let (last, may_skip) = before.unwrap_or((0, true));
                    let skipped = *number != last + 1;
                    assert!(last < *number, "{from:?} to {node:?}: {number} after {last}");
                    assert!(!skipped || may_skip, "{node:?}: gap from {last} to {number}");
                    self.skips += u64::from(skipped);
                    self.reports.push((*node, Report::Received(*from, *number)));
                }
                Event::Output { node, output: Report::Closed(peer) } => {
                    assert_eq!(fault_free, FaultFree::No, "nothing broke");
                    self.reports.push((*node, Report::Closed(*peer)));
                    if let Some((_, may_skip)) = self.received.get_mut(&(*node, *peer)) {
                        *may_skip = true;
                    }
                }
                Event::Lost { reason, .. } => self.lost.push(*reason),
                Event::Started(node) => {
                    self.started.push(*node);
                    self.received.retain(|(endpoint, _), _| endpoint != node);
                }
                _ => {}
            }
        }
    }

    fn closed(&self, endpoint: NodeId, peer: NodeId) -> usize {
        let closed = (endpoint, Report::Closed(peer));
        self.reports.iter().filter(|report| **report == closed).count()
    }
}

fn run(world: &mut World<Counters>, until_ms: u64, observed: &mut Observed, fault_free: FaultFree) {
    while let Some(step) = world.next_due().filter(|step| step.at <= Micros::from_millis(until_ms))
    {
        let mut events = Vec::new();
        world.apply(&step, &mut events).expect("a due step is possible");
        observed.record(&events, fault_free);
    }
}

fn apply_fault(world: &mut World<Counters>, at_ms: u64, fault: Fault, observed: &mut Observed) {
    let step = fault_step(1_000 * at_ms, fault);
    let mut events = Vec::new();
    world.apply(&step, &mut events).expect("the fault is possible");
    observed.record(&events, FaultFree::No);
}

fn from_a_to_b(world: &World<Counters>) -> Vec<PacketId> {
    world.packets_on_link(A, B).map(|(id, _)| id).collect()
}

#[test]
fn delivers_in_order_exactly_once() {
    let (mut world, mut observed) = (world(7, 0), Observed::default());
    run(&mut world, 5_000, &mut observed, FaultFree::Yes);
    assert_eq!((observed.lost.len(), observed.skips), (0, 6), "one initial gap per link");
    assert!(2_500 < observed.reports.len());
}

#[test]
fn loss_breaks_stream_at_both_endpoints() {
    let (mut world, mut observed) = (world(7, 20), Observed::default());
    run(&mut world, 20_000, &mut observed, FaultFree::No);
    assert!(100 < observed.skips, "{}", observed.skips);
    assert!([LossReason::Random, LossReason::Broken].iter().all(|it| observed.lost.contains(it)));
    assert!(20 < observed.closed(A, B) && 20 < observed.closed(B, A));
}

#[test]
fn stream_reopens_after_cut_heals() {
    let (mut world, mut observed) = (world(3, 0), Observed::default());
    run(&mut world, 1_000, &mut observed, FaultFree::Yes);
    apply_fault(&mut world, 1_000, Fault::Cut(A, B), &mut observed);
    run(&mut world, 3_000, &mut observed, FaultFree::No);
    let (at_a, at_b) = (observed.closed(A, B), observed.closed(B, A));
    assert!(1 < at_a && 1 < at_b, "every new stream breaks again");
    assert_eq!(observed.closed(A, NodeId(2)), 0, "other streams are unaffected");
    let received = |observed: &Observed| observed.received[&(B, A)].0;
    let before = received(&observed);
    apply_fault(&mut world, 3_000, Fault::HealAll, &mut observed);
    run(&mut world, 4_000, &mut observed, FaultFree::No);
    assert!(before + 50 < received(&observed));
}

#[test]
fn peer_detects_crash() {
    let (mut world, mut observed) = (world(5, 0), Observed::default());
    run(&mut world, 1_000, &mut observed, FaultFree::Yes);
    apply_fault(&mut world, 1_000, Fault::Crash(B), &mut observed);
    run(&mut world, 2_000, &mut observed, FaultFree::No);
    assert!(0 < observed.closed(A, B) && observed.closed(A, NodeId(2)) == 0);
    apply_fault(&mut world, 2_000, Fault::Restart(B), &mut observed);
    run(&mut world, 3_000, &mut observed, FaultFree::No);
    assert_eq!(observed.started.iter().filter(|node| **node == B).count(), 2);
    assert!(observed.received.contains_key(&(B, A)) && observed.received.contains_key(&(A, B)));
}

#[test]
fn held_message_blocks_stream() {
    let (mut world, mut observed) = (world(9, 0), Observed::default());
    run(&mut world, 1_000, &mut observed, FaultFree::Yes);
    let first = from_a_to_b(&world)[0];
    apply_fault(&mut world, 1_000, Fault::Hold(first), &mut observed);
    let before = observed.received[&(B, A)].0;
    run(&mut world, 2_000, &mut observed, FaultFree::Yes);
    assert_eq!(observed.received[&(B, A)].0, before, "all wait behind it");
    apply_fault(&mut world, 2_000, Fault::Release(first), &mut observed);
    run(&mut world, 3_000, &mut observed, FaultFree::Yes);
    assert!(before + 150 < observed.received[&(B, A)].0);
}

#[test]
fn only_first_message_is_deliverable() {
    let (mut world, mut observed) = (world(9, 0), Observed::default());
    run(&mut world, 1_000, &mut observed, FaultFree::Yes);
    let ids = from_a_to_b(&world);
    assert!(1 < ids.len(), "several messages are in flight");
    let enabled = world.enabled();
    let is_enabled = |id: &&PacketId| enabled.contains(&Choice::Deliver(**id));
    assert_eq!(ids.iter().filter(is_enabled).collect::<Vec<_>>(), [&ids[0]]);
    assert_eq!(world.check(&Choice::Deliver(ids[1])), Err(StepError::OutOfOrder));
    let now = Choice::Fault(Box::new(Fault::DeliverNow(ids[1])));
    assert_eq!(world.check(&now), Err(StepError::OutOfOrder));
    assert_eq!(world.check(&Choice::DetectDisconnect(A, B)), Err(StepError::StillConnected));
}

#[test]
fn message_faults_break_stream() {
    type MakeFault = fn(PacketId, PacketId) -> Fault;
    let constructors: [MakeFault; 4] = [
        |one, _| Fault::Drop(one),
        |one, _| Fault::Duplicate(one),
        |one, _| Fault::Replay(one, Micros(1_000)),
        Fault::Swap,
    ];
    for make_fault in constructors {
        let (mut world, mut observed) = (world(9, 0), Observed::default());
        let due = |world: &World<Counters>, id| world.packet(id).map(|packet| packet.due);
        let (at_ms, one, other) = (1_000..)
            .find_map(|at_ms| {
                run(&mut world, at_ms, &mut observed, FaultFree::Yes);
                let ids = from_a_to_b(&world);
                let (one, other) = (*ids.first()?, *ids.last()?);
                (due(&world, one) != due(&world, other)).then_some((at_ms, one, other))
            })
            .expect("two messages arrive at different times");
        apply_fault(&mut world, at_ms, make_fault(one, other), &mut observed);
        assert!(from_a_to_b(&world).is_empty(), "the whole stream is lost");
        run(&mut world, 2_000, &mut observed, FaultFree::No);
        assert_eq!((observed.closed(A, B), observed.closed(B, A)), (1, 1));
    }
}

#[test]
fn endpoints_detect_break_independently() {
    let (mut world, mut observed) = (world(9, 0), Observed::default());
    run(&mut world, 1_000, &mut observed, FaultFree::Yes);
    let first = from_a_to_b(&world)[0];
    apply_fault(&mut world, 1_000, Fault::Drop(first), &mut observed);
    let step = Step { at: world.now(), choice: Choice::DetectDisconnect(B, A) };
    let mut events = Vec::new();
    world.apply(&step, &mut events).expect("the stream is broken");
    observed.record(&events, FaultFree::No);
    assert_eq!((observed.closed(B, A), observed.closed(A, B)), (1, 0), "only B has detected it");
    run(&mut world, 2_000, &mut observed, FaultFree::No);
    assert_eq!((observed.closed(B, A), observed.closed(A, B)), (1, 1));
}

#[test]
#[ignore = "slow: plays many seeds"]
fn mixed_faults_keep_order_and_determinism() {
    let faults = |seed: u64| {
        [
            Fault::Crash(B),
            Fault::Pause(A),
            Fault::Clog(FaultTarget::Link(A, B)),
            Fault::Cpu(B, Some(100)),
            Fault::Duplication(50, Delay::Constant { us: 1_000 }),
            Fault::SelectiveLoss(SelectiveLoss {
                kind: "message".into(),
                from: None,
                to: None,
                permille: 30,
            }),
            Fault::CutOneWay(A, B),
            Fault::Slow(A, 20),
            Fault::Drift(A, i32::try_from(seed).expect("a small seed") * 1_000),
        ]
    };
    let repairs: [Fault; 5] = [
        Fault::Restart(B),
        Fault::Resume(A),
        Fault::HealAll,
        Fault::Cpu(B, None),
        Fault::NormalSpeed(A),
    ];
    let simulate = |seed: u64| {
        let (mut world, mut observed) = (world(seed, 5), Observed::default());
        let faults = faults(seed).into_iter().cycle().skip(usize::try_from(seed).unwrap() % 9);
        for (nth, fault) in (0..12).zip(faults) {
            let at_ms = 500 * (nth + 1);
            run(&mut world, at_ms, &mut observed, FaultFree::No);
            for fault in repairs.iter().cloned().chain([fault]) {
                if world.check(&Choice::Fault(Box::new(fault.clone()))).is_ok() {
                    apply_fault(&mut world, at_ms, fault, &mut observed);
                }
            }
        }
        run(&mut world, 8_000, &mut observed, FaultFree::No);
        (world.digest(), world.fingerprint(), observed.skips)
    };
    let mut skips = 0;
    // Nine seeds begin with each of the faults once.
    let seeds = test_tier::pick(9, 40);
    for seed in 0..seeds {
        let first = simulate(seed);
        assert_eq!(first, simulate(seed), "seed {seed}");
        skips += first.2;
    }
    assert!(25 * seeds < skips, "{skips}");
}

#[test]
fn peeking_at_next_step_does_not_change_digest() {
    for seed in 0..test_tier::pick(40, 200) {
        let digests = [false, true].map(|looks_ahead| {
            let (mut world, mut observed) = (world(seed, 0), Observed::default());
            let mut at_us = 100_000 + seed * 7;
            for fault in [
                Fault::Pause(B),
                Fault::Cpu(NodeId(2), Some(100)),
                Fault::Clog(FaultTarget::Link(A, NodeId(2))),
                Fault::Resume(B),
                Fault::HealAll,
            ] {
                let endpoint = Micros(at_us);
                while let Some(step) = world.clone().next_due().filter(|step| step.at <= endpoint) {
                    world.next_due();
                    world.apply_due(&step, &mut Vec::new());
                }
                // Peeking at the next due step already moves messages into the queues at which they
                // will wait.
                if looks_ahead {
                    world.next_due();
                }
                let in_flight = world.packets().map(|(id, _)| id).find(|id| id.to() == B);
                for choice in
                    [fault].into_iter().chain(in_flight.map(Fault::Hold)).map(Choice::from)
                {
                    let mut events = Vec::new();
                    let result = world.apply(&Step { at: endpoint, choice }, &mut events);
                    assert!(result.is_ok() || result == Err(StepError::NotInFlight), "{result:?}");
                    observed.record(&events, FaultFree::No);
                }
                at_us += 30_000;
            }
            run(&mut world, 500, &mut observed, FaultFree::No);
            world.digest()
        });
        assert_eq!(digests[0], digests[1], "seed {seed}");
    }
}

#[test]
fn peeked_message_can_still_be_held() {
    let mut cases = [0, 0];
    for seed in 0..200 {
        for (nth, pauses) in [false, true].into_iter().enumerate() {
            let (mut world, mut observed) = (world(seed, 0), Observed::default());
            run(&mut world, 100, &mut observed, FaultFree::Yes);
            // The other messages wait behind a held one, or at the paused node.
            let Some(first) = from_a_to_b(&world).first().copied() else { continue };
            let fault = if pauses { Fault::Pause(B) } else { Fault::Hold(first) };
            apply_fault(&mut world, 100, fault, &mut observed);
            world.next_due();
            let waits = |id: &PacketId| {
                let packet = world.packet(*id).expect("the message is in flight");
                packet.state == PacketState::Waiting && world.now() < packet.due
            };
            if let Some(id) = from_a_to_b(&world).into_iter().find(waits) {
                cases[nth] += 1;
                apply_fault(&mut world, 100, Fault::Hold(id), &mut observed);
            }
        }
    }
    assert!(5 < cases[0] && 5 < cases[1], "{cases:?}");
}

#[test]
fn streams_are_empty_at_predicted_drain_time() {
    let (mut world, mut observed) = (world(7, 0), Observed::default());
    run(&mut world, 1_000, &mut observed, FaultFree::Yes);
    let all: NodeSet = (0..NODES).map(NodeId).collect();
    let in_flight: Vec<PacketId> = world.packets().map(|(id, _)| id).collect();
    let drained_at = world.streams_drained_at(all).expect("something is in flight");
    let last = |world: &World<Counters>| {
        let packets = in_flight.iter().filter_map(|id| world.packet(*id));
        packets.map(|packet| packet.due).max()
    };
    assert_eq!(last(&world), Some(drained_at));
    assert_eq!(world.streams_drained_at([A].into_iter().collect()), None, "not between others");
    while let Some(step) = world.next_due().filter(|step| step.at <= drained_at) {
        world.apply_due(&step, &mut Vec::new());
    }
    assert_eq!(last(&world), None, "every message has arrived");
    let cut = fault_step(drained_at.0, Fault::Drop(from_a_to_b(&world)[0]));
    world.apply(&cut, &mut Vec::new()).expect("the message is in flight");
    let closed_at =
        world.streams_drained_at([A, B].into_iter().collect()).expect("the break is undetected");
    assert!(drained_at < closed_at);
}
