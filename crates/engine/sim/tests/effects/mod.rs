//! Every fault has its documented effect: it changes the digest, and a named observation.

#![expect(clippy::wildcard_enum_match_arm, reason = "the tests match only a few choices")]

mod clocks;
mod network;

use protocol::{Micros, NodeId};
use synod_sim::delay::Delay;
use synod_sim::{Choice, Event, Fault, LossReason, PacketId, Step, System, World};

use crate::echo::{
    A, B, C, Caller, D, Echo, FAULT_US, LATENCY_US, MID_WRITE_US, call, fault_step, new_world, set,
};

const END: Micros = Micros::from_millis(300);
const LATER: u64 = 151_000;

#[derive(Debug, Default)]
struct Observed {
    digest: u64,
    arrivals: Vec<Arrival>,
    lost: Vec<(PacketId, LossReason)>,
    expiries: Vec<(NodeId, u64)>,
    synced: Vec<(NodeId, u64)>,
    disks: Vec<u64>,
    recovered: Vec<Option<u64>>,
    lost_disks: Vec<Option<u64>>,
}

#[derive(Clone, Copy, Debug)]
struct Arrival {
    id: PacketId,
    at: u64,
    sent: u64,
}

impl Observed {
    fn between(&self, a: NodeId, b: NodeId) -> impl Iterator<Item = Arrival> {
        self.arrivals.iter().copied().filter(move |x| (x.id.from(), x.id.to()) == (a, b))
    }

    fn receives(&self, to: NodeId, from: NodeId, after: u64) -> bool {
        self.between(from, to).any(|arrival| arrival.at > after)
    }

    /// Whether the latency of every message sent on this link after `T` satisfies the predicate.
    fn latencies_match(&self, a: NodeId, b: NodeId, predicate: impl Fn(u64) -> bool) -> bool {
        let mut late = self.between(a, b).filter(|arrival| arrival.sent > FAULT_US).peekable();
        late.peek().is_some() && late.all(|arrival| predicate(arrival.at - arrival.sent))
    }

    /// Whether messages from A to B that are sent after `LATER` have the default latency.
    fn recovers_latency(&self) -> bool {
        self.between(A, B).filter(|x| x.sent > LATER).all(|x| x.at - x.sent == LATENCY_US)
    }

    fn has_loss(&self, reason: LossReason) -> bool {
        self.lost.iter().any(|(_, loss)| *loss == reason)
    }

    fn writes(&self, node: NodeId) -> u64 {
        self.disks[usize::from(node.0)]
    }

    fn synced(&self, node: NodeId, from: u64, to: u64) -> bool {
        self.synced.iter().any(|(owner, at)| *owner == node && (from..to).contains(at))
    }

    fn expiries(&self, node: NodeId, from: u64, to: u64) -> bool {
        self.expiries.iter().any(|(owner, at)| *owner == node && (from..to).contains(at))
    }
}

/// A fault and its time. It is a function, so that it can target a message in flight.
type TimedFault = (u64, fn(&World<Echo>) -> Fault);

/// The next step until `END`: the first of the remaining faults, unless another step is due earlier.
fn next_step<S: System, F>(
    world: &mut World<S>,
    faults: &mut &[(u64, F)],
    build: impl Fn(&F, &World<S>) -> Fault,
) -> Option<Step<S::Node>> {
    let due = world.next_due().filter(|step| step.at <= END);
    let next_at = due.as_ref().map_or(END, |step| step.at);
    let Some((at, fault)) = faults.first().filter(|(at, _)| *at <= next_at.0) else { return due };
    *faults = &faults[1..];
    Some(fault_step(*at, build(fault, world)))
}

fn simulate(faults: &[TimedFault]) -> Observed {
    let mut world = new_world();
    let mut run = Observed::default();
    let (mut events, mut faults) = (Vec::new(), faults);
    while let Some(step) = next_step(&mut world, &mut faults, |fault, world| fault(world)) {
        events.clear();
        let sent = delivered_packet(&step).and_then(|id| Some(world.packet(id)?.sent.0));
        world.apply(&step, &mut events).unwrap_or_else(|error| panic!("{step:?}: {error}"));
        record(&mut run, &step, sent, &events);
    }
    run.digest = world.digest().value();
    run.disks = world.hosts().map(|(_, host)| host.disk).collect();
    run.lost_disks = world.hosts().map(|(_, host)| host.lost_disk).collect();
    run.recovered = world.hosts().map(|(_, host)| Some(host.process.as_ref()?.recovered)).collect();
    run
}

fn delivered_packet(step: &Step<Caller>) -> Option<PacketId> {
    match &step.choice {
        Choice::Deliver(id) => Some(*id),
        Choice::Fault(fault) => match **fault {
            Fault::DeliverNow(id) => Some(id),
            _ => None,
        },
        _ => None,
    }
}

fn record(run: &mut Observed, step: &Step<Caller>, sent: Option<u64>, events: &[Event<Caller>]) {
    let at = step.at.0;
    let lost = |event: &Event<Caller>| match event {
        Event::Lost { packet, reason } => Some((*packet, *reason)),
        _ => None,
    };
    let before = run.lost.len();
    run.lost.extend(events.iter().filter_map(lost));
    if let (Some(id), Some(sent)) = (delivered_packet(step), sent)
        && run.lost.len() == before
    {
        run.arrivals.push(Arrival { id, at, sent });
    }
    match step.choice {
        Choice::Expire(node, ()) => run.expiries.push((node, at)),
        Choice::Sync(node) => run.synced.push((node, at)),
        _ => {}
    }
}

/// Tests the last fault; those before it only prepare the run. It must change the digest, and
/// `holds` must be true with it and false without it.
fn assert_effect(faults: &[TimedFault], label: &str, holds: impl Fn(&Observed) -> bool) {
    let with = simulate(faults);
    let without = simulate(&faults[..faults.len() - 1]);
    assert_ne!(with.digest, without.digest, "{label}: the digest is the same");
    assert!(!holds(&without), "without the fault: {label}");
    assert!(holds(&with), "with the fault: {label}");
}

const SLOW: Delay = Delay::Constant { us: 20_000 };

#[test]
fn delay_changes_latency() {
    assert_effect(&[(FAULT_US, |_| Fault::Delay(None, SLOW))], "20 ms", |run| {
        run.latencies_match(A, B, |us| us == 20_000) && run.latencies_match(C, D, |us| us == 20_000)
    });
    let uniform =
        |_: &World<Echo>| Fault::Delay(None, Delay::Uniform { min_us: 20_000, max_us: 30_000 });
    assert_effect(&[(FAULT_US, uniform)], "from 20 to 30 ms, not always the same", |run| {
        run.latencies_match(A, B, |us| (20_000..=30_000).contains(&us))
            && !run.latencies_match(A, B, |us| us < 25_000)
            && !run.latencies_match(A, B, |us| us > 25_000)
    });
    let exponential = |_: &World<Echo>| {
        Fault::Delay(None, Delay::Exponential { min_us: 20_000, mean_us: 10_000 })
    };
    assert_effect(&[(FAULT_US, exponential)], "at least 20 ms, with a long tail", |run| {
        run.latencies_match(A, B, |us| us >= 20_000)
            && !run.latencies_match(A, B, |us| us < 30_000)
            && !run.latencies_match(A, B, |us| us > 30_000)
    });
    assert_effect(
        &[(FAULT_US, |_| Fault::Delay(Some((A, B)), SLOW))],
        "20 ms on one link",
        |run| {
            let slow = run.latencies_match(A, B, |us| us == 20_000)
                && run.latencies_match(B, A, |us| us == 20_000);
            slow && run.latencies_match(A, C, |us| us == LATENCY_US)
        },
    );
    let slow: TimedFault = (FAULT_US, |_| Fault::Delay(Some((A, B)), SLOW));
    let reset: TimedFault = (LATER, |_| Fault::ResetDelay(B, A));
    assert_effect(&[slow, reset], "3 ms again", Observed::recovers_latency);
}

#[test]
fn loss_drops_messages_at_its_rate() {
    assert_effect(&[(FAULT_US, |_| Fault::Loss(500))], "about half are lost", |run| {
        let sent = run.arrivals.iter().filter(|arrival| arrival.sent > FAULT_US).count();
        (sent / 2..sent * 2).contains(&run.lost.len()) && run.has_loss(LossReason::Random)
    });
    assert_effect(&[(FAULT_US, |_| Fault::Loss(1_000))], "all are lost", |run| {
        run.arrivals.iter().all(|arrival| arrival.sent < FAULT_US)
    });
}

#[test]
fn partition_separates_groups() {
    let halves = |_: &World<Echo>| Fault::Partition(vec![set(&[A, B]), set(&[C, D])]);
    assert_effect(&[(FAULT_US, halves)], "two halves", |run| {
        let across = [(A, C), (A, D), (B, C), (C, A), (D, B)];
        across.iter().all(|(a, b)| !run.receives(*a, *b, FAULT_US))
            && run.receives(A, B, LATER)
            && run.receives(C, D, LATER)
            && run.has_loss(LossReason::Cut)
    });
    let groups = |_: &World<Echo>| Fault::Partition(vec![set(&[A]), set(&[B, C])]);
    assert_effect(&[(FAULT_US, groups)], "ungrouped nodes form a third group", |run| {
        let apart = [(A, B), (A, D), (B, D), (D, C)];
        apart.iter().all(|(a, b)| !run.receives(*a, *b, FAULT_US)) && run.receives(B, C, LATER)
    });
}

#[test]
fn cuts_affect_only_their_links() {
    assert_effect(&[(FAULT_US, |_| Fault::Isolate(C))], "C is isolated", |run| {
        let is_isolated = [A, B, D]
            .iter()
            .all(|x| !run.receives(C, *x, FAULT_US) && !run.receives(*x, C, FAULT_US));
        is_isolated && run.receives(A, B, LATER)
    });
    assert_effect(&[(FAULT_US, |_| Fault::Cut(A, B))], "the link is cut", |run| {
        !run.receives(A, B, FAULT_US) && !run.receives(B, A, FAULT_US) && run.receives(A, C, LATER)
    });
    assert_effect(
        &[(FAULT_US, |_| Fault::CutOneWay(A, B))],
        "B no longer receives from A",
        |run| !run.receives(B, A, FAULT_US) && run.receives(A, B, LATER),
    );
}

#[test]
fn heal_repairs_only_its_target() {
    let cuts: [TimedFault; 3] = [
        (FAULT_US, |_| Fault::Cut(A, B)),
        (FAULT_US, |_| Fault::Isolate(C)),
        (FAULT_US, |_| Fault::Cut(A, D)),
    ];
    let partitioned: TimedFault = (FAULT_US, |_| Fault::Partition(vec![set(&[A, B])]));
    let then = |prepared: &[TimedFault], heal: TimedFault| [prepared, &[heal]].concat();
    assert_effect(&[partitioned, (LATER, |_| Fault::EndPartition)], "the partition ends", |run| {
        run.receives(A, C, LATER) && run.receives(D, B, LATER)
    });
    assert_effect(&then(&cuts, (LATER, |_| Fault::HealLink(A, B))), "the link is healed", |run| {
        run.receives(A, B, LATER) && !run.receives(A, D, LATER) && !run.receives(A, C, LATER)
    });
    assert_effect(&then(&cuts, (LATER, |_| Fault::Heal(A))), "A is healed", |run| {
        run.receives(A, B, LATER) && run.receives(D, A, LATER) && !run.receives(A, C, LATER)
    });
    assert_effect(&then(&cuts, (LATER, |_| Fault::Heal(C))), "C is healed", |run| {
        run.receives(A, C, LATER) && !run.receives(A, B, LATER)
    });
    assert_effect(&then(&cuts, (LATER, |_| Fault::HealAll)), "everything is healed", |run| {
        run.receives(A, B, LATER) && run.receives(A, C, LATER) && run.receives(A, D, LATER)
    });
}

#[test]
fn crash_keeps_writes_and_drops_sends() {
    let replied = |run: &Observed| run.between(B, A).any(|x| (54_000..58_000).contains(&x.at));
    assert_effect(&[(MID_WRITE_US, |_| Fault::Crash(B))], "15 calls written, no reply", |run| {
        run.writes(B) == 15 && !replied(run) && !run.receives(B, A, MID_WRITE_US)
    });
    assert!(simulate(&[(MID_WRITE_US, |_| Fault::Crash(B))]).has_loss(LossReason::Down));
}

#[test]
fn power_loss_drops_unsynced_writes() {
    assert_effect(&[(MID_WRITE_US, |_| Fault::PowerLoss(B))], "the last 3 calls are lost", |run| {
        run.writes(B) == 12 && !run.receives(B, A, MID_WRITE_US)
    });
    let durable: TimedFault = (56_000, |_| Fault::PowerLoss(B));
    assert_eq!(simulate(&[durable]).writes(B), 15, "durable writes survive");
}

#[test]
fn restart_recovers_from_disk() {
    let crash: TimedFault = (MID_WRITE_US, |_| Fault::Crash(B));
    let restart: TimedFault = (LATER, |_| Fault::Restart(B));
    assert_effect(&[crash, restart], "B recovers 15 calls and receives again", |run| {
        run.recovered[1] == Some(15) && run.receives(B, A, LATER) && run.expiries(B, LATER, END.0)
    });
}

#[test]
fn pause_defers_inputs_in_order() {
    let pause: TimedFault = (FAULT_US, |_| Fault::Pause(B));
    assert_effect(&[pause], "B handles nothing", |run| {
        !run.expiries(B, FAULT_US, END.0) && !run.receives(B, A, FAULT_US) && run.lost.is_empty()
    });
    assert_effect(&[pause, (LATER, |_| Fault::Resume(B))], "B resumes in order", |run| {
        let late: Vec<Arrival> =
            run.between(A, B).filter(|x| x.at > FAULT_US && x.sent < LATER).collect();
        run.expiries(B, LATER, LATER + 1_000)
            && late.len() >= 10
            && late.windows(2).all(|pair| pair[0].sent <= pair[1].sent)
    });
}

#[test]
fn resume_delivers_nothing_early() {
    let faults: [TimedFault; 8] = [
        (FAULT_US, |_| Fault::Pause(A)),
        (FAULT_US, |_| Fault::Pause(B)),
        (FAULT_US, |_| Fault::Pause(C)),
        (FAULT_US, |_| Fault::Pause(D)),
        (FAULT_US + 10, |_| Fault::Resume(A)),
        (FAULT_US + 10, |_| Fault::Resume(B)),
        (FAULT_US + 10, |_| Fault::Resume(C)),
        (FAULT_US + 10, |_| Fault::Resume(D)),
    ];
    // While all nodes are paused, the world looks far ahead for the next step.
    let (stopped, baseline) = (simulate(&faults), simulate(&[]));
    let times = |run: &Observed| run.arrivals.iter().map(|x| (x.id, x.at)).collect::<Vec<_>>();
    assert_eq!(times(&stopped), times(&baseline), "messages");
    assert_eq!(stopped.expiries, baseline.expiries, "timers");
    assert_eq!(stopped.synced, baseline.synced, "disks");
}

#[test]
fn slow_node_slows_its_links() {
    let slow: TimedFault = (FAULT_US, |_| Fault::Slow(B, 10));
    assert_effect(&[slow], "ten times as long", |run| {
        let links = run.latencies_match(A, B, |us| us == 30_000)
            && run.latencies_match(B, C, |us| us == 30_000);
        links && run.latencies_match(A, C, |us| us == LATENCY_US)
    });
    let normal: TimedFault = (LATER, |_| Fault::NormalSpeed(B));
    assert_effect(&[slow, normal], "the latency is restored", Observed::recovers_latency);
}

#[test]
fn slow_disk_delays_syncs() {
    let slow: TimedFault = (FAULT_US, |_| Fault::Fsync(B, Some(Delay::Constant { us: 40_000 })));
    assert_effect(&[slow], "40 ms", |run| {
        !run.synced(B, FAULT_US, 93_000)
            && run.synced(B, 93_000, 93_001)
            && run.synced(A, FAULT_US, 93_000)
    });
    assert_effect(&[slow, (LATER, |_| Fault::Fsync(B, None))], "1 ms again", |run| {
        run.synced.iter().filter(|(node, at)| *node == B && *at > LATER).count() > 10
    });
}

#[test]
fn single_message_faults_take_effect() {
    let arrives = |run: &Observed, at: u64| run.between(A, B).filter(|x| x.at == at).count();
    assert_effect(&[(FAULT_US, |w| Fault::Drop(call(w)))], "it is lost", |run| {
        arrives(run, 53_000) == 0 && run.has_loss(LossReason::Dropped)
    });
    assert_effect(&[(FAULT_US, |w| Fault::Duplicate(call(w)))], "it arrives twice", |run| {
        let copies = run.between(A, B).filter(|x| x.id.copy() == 1).count();
        (arrives(run, 53_000), arrives(run, FAULT_US + LATENCY_US), copies) == (1, 1, 1)
    });
    let hold: TimedFault = (FAULT_US, |w| Fault::Hold(call(w)));
    assert_effect(&[hold], "it does not arrive", |run| {
        arrives(run, 53_000) == 0 && run.between(A, B).all(|x| x.sent != 50_000)
    });
    let release: TimedFault = (71_500, |w| Fault::Release(call(w)));
    assert_effect(&[hold, release], "2 ms of its delay remain", |run| arrives(run, 73_500) == 1);
    assert_effect(&[(FAULT_US, |w| Fault::DeliverNow(call(w)))], "it arrives at once", |run| {
        arrives(run, FAULT_US) == 1 && arrives(run, 53_000) == 0
    });
    assert_effect(
        &[hold, (71_500, |w| Fault::DeliverNow(call(w)))],
        "a held message arrives",
        |run| arrives(run, 71_500) == 1,
    );
}
