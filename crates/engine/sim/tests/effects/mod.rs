//! Every fault has its documented effect: the same seed without it reaches another digest, and
//! something that the test names has changed.

#![expect(clippy::wildcard_enum_match_arm, reason = "a few of many choices are looked for")]

mod clocks;
mod network;

use protocol::{Micros, NodeId, NodeSet};
use synod_sim::Network;
use synod_sim::delay::Delay;
use synod_sim::{Choice, Event, Fault, Loss, PacketId, Setup, Step, World};

use crate::echo::{self, Echo};

const A: NodeId = NodeId(0);
const B: NodeId = NodeId(1);
const C: NodeId = NodeId(2);
const D: NodeId = NodeId(3);
const TRAVEL_US: u64 = 3_000;
const FSYNC_US: u64 = 1_000;
const END: Micros = Micros::from_millis(300);
/// Calls leave every 10 ms and arrive 3 ms later: now some are in flight.
const T: u64 = 51_000;
/// Now they have arrived and are being written.
const WRITING: u64 = 53_500;
const LATER: u64 = 151_000;

fn world() -> World<Echo> {
    let network = Network { delay: Delay::Constant { us: TRAVEL_US }, loss_permille: 0 };
    World::new((), Setup { network, fsync: Delay::Constant { us: FSYNC_US }, seed: 7 })
}

/// The observations of a run from outside.
#[derive(Debug, Default)]
struct Observed {
    digest: u64,
    arrivals: Vec<Arrival>,
    lost: Vec<(PacketId, Loss)>,
    /// When each node's timer expired.
    expiries: Vec<(NodeId, u64)>,
    /// When each node's writes became durable.
    synced: Vec<(NodeId, u64)>,
    disks: Vec<u64>,
    recovered: Vec<Option<u64>>,
    /// The content of each lost disk.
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

    /// Do all messages between these two, sent after `T`, take as long as this says?
    fn takes(&self, a: NodeId, b: NodeId, within: impl Fn(u64) -> bool) -> bool {
        let mut late = self.between(a, b).filter(|arrival| arrival.sent > T).peekable();
        late.peek().is_some() && late.all(|arrival| within(arrival.at - arrival.sent))
    }

    fn has_loss(&self, reason: Loss) -> bool {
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

/// A fault at a moment; it may name a message that is in flight then.
type TimedFault = (u64, fn(&World<Echo>) -> Fault);

fn simulate(faults: &[TimedFault]) -> Observed {
    let mut world = world();
    let mut observed = Observed::default();
    let mut events = Vec::new();
    let mut faults = faults.iter().peekable();
    loop {
        let due = world.next_due().filter(|step| step.at <= END);
        let next_at = due.as_ref().map_or(END, |step| step.at);
        let step = match faults.next_if(|(at, _)| *at <= next_at.0) {
            Some((at, fault)) => {
                Step { at: Micros(*at), choice: Choice::Fault(Box::new(fault(&world))) }
            }
            None => match due {
                Some(step) => step,
                None => break,
            },
        };
        events.clear();
        let sent = delivered_packet(&step).and_then(|id| Some(world.packet(id)?.sent.0));
        world.apply(&step, &mut events).unwrap_or_else(|reason| panic!("{step:?}: {reason}"));
        record(&mut observed, &step, sent, &events);
    }
    observed.digest = world.digest().value();
    observed.disks = world.hosts().map(|(_, host)| host.disk).collect();
    observed.lost_disks = world.hosts().map(|(_, host)| host.lost).collect();
    observed.recovered =
        world.hosts().map(|(_, host)| Some(host.process.as_ref()?.recovered)).collect();
    observed
}

fn delivered_packet(step: &Step<echo::Caller>) -> Option<PacketId> {
    match &step.choice {
        Choice::Deliver(id) => Some(*id),
        Choice::Fault(fault) => match **fault {
            Fault::DeliverNow(id) => Some(id),
            _ => None,
        },
        _ => None,
    }
}

fn record(
    observed: &mut Observed,
    step: &Step<echo::Caller>,
    sent: Option<u64>,
    events: &[Event<echo::Caller>],
) {
    let at = step.at.0;
    let lost = |event: &Event<echo::Caller>| match event {
        Event::Lost { packet, why: reason } => Some((*packet, *reason)),
        _ => None,
    };
    let before = observed.lost.len();
    observed.lost.extend(events.iter().filter_map(lost));
    if let (Some(id), Some(sent)) = (delivered_packet(step), sent)
        && observed.lost.len() == before
    {
        observed.arrivals.push(Arrival { id, at, sent });
    }
    match step.choice {
        Choice::Expire(node, ()) => observed.expiries.push((node, at)),
        Choice::Sync(node) => observed.synced.push((node, at)),
        _ => {}
    }
}

/// The message in flight from A to B.
fn call(world: &World<Echo>) -> PacketId {
    let mut all = world.packets().map(|(id, _)| id);
    all.find(|id| (id.from(), id.to()) == (A, B)).expect("a call is in flight")
}

fn set(nodes: &[NodeId]) -> NodeSet {
    nodes.iter().copied().collect()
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
fn a_delay_changes_how_long_messages_travel() {
    assert_effect(&[(T, |_| Fault::Delay(None, SLOW))], "20 ms", |observed| {
        observed.takes(A, B, |us| us == 20_000) && observed.takes(C, D, |us| us == 20_000)
    });
    let uniform =
        |_: &World<Echo>| Fault::Delay(None, Delay::Uniform { min_us: 20_000, max_us: 30_000 });
    assert_effect(&[(T, uniform)], "from 20 to 30 ms, not always the same", |observed| {
        observed.takes(A, B, |us| (20_000..=30_000).contains(&us))
            && !observed.takes(A, B, |us| us < 25_000)
            && !observed.takes(A, B, |us| us > 25_000)
    });
    let exponential = |_: &World<Echo>| {
        Fault::Delay(None, Delay::Exponential { min_us: 20_000, mean_us: 10_000 })
    };
    assert_effect(&[(T, exponential)], "20 ms and more, at times much more", |observed| {
        observed.takes(A, B, |us| us >= 20_000)
            && !observed.takes(A, B, |us| us < 30_000)
            && !observed.takes(A, B, |us| us > 30_000)
    });
    assert_effect(&[(T, |_| Fault::Delay(Some((A, B)), SLOW))], "20 ms on one link", |observed| {
        let slow =
            observed.takes(A, B, |us| us == 20_000) && observed.takes(B, A, |us| us == 20_000);
        slow && observed.takes(A, C, |us| us == TRAVEL_US)
    });
    let slow: TimedFault = (T, |_| Fault::Delay(Some((A, B)), SLOW));
    assert_effect(&[slow, (LATER, |_| Fault::UsualDelay(B, A))], "3 ms again", |observed| {
        observed.between(A, B).filter(|x| x.sent > LATER).all(|x| x.at - x.sent == TRAVEL_US)
    });
}

#[test]
fn loss_takes_its_share_of_the_messages() {
    assert_effect(&[(T, |_| Fault::Loss(500))], "about half are lost", |observed| {
        let sent = observed.arrivals.iter().filter(|arrival| arrival.sent > T).count();
        (sent / 2..sent * 2).contains(&observed.lost.len()) && observed.has_loss(Loss::Chance)
    });
    assert_effect(&[(T, |_| Fault::Loss(1_000))], "all are lost", |observed| {
        observed.arrivals.iter().all(|arrival| arrival.sent < T)
    });
}

#[test]
fn a_partition_keeps_groups_apart_and_each_together() {
    let halves = |_: &World<Echo>| Fault::Partition(vec![set(&[A, B]), set(&[C, D])]);
    assert_effect(&[(T, halves)], "two halves", |observed| {
        let across = [(A, C), (A, D), (B, C), (C, A), (D, B)];
        across.iter().all(|(a, b)| !observed.receives(*a, *b, T))
            && observed.receives(A, B, LATER)
            && observed.receives(C, D, LATER)
            && observed.has_loss(Loss::Cut)
    });
    let groups = |_: &World<Echo>| Fault::Partition(vec![set(&[A]), set(&[B, C])]);
    assert_effect(&[(T, groups)], "three groups, one of the rest", |observed| {
        let apart = [(A, B), (A, D), (B, D), (D, C)];
        apart.iter().all(|(a, b)| !observed.receives(*a, *b, T)) && observed.receives(B, C, LATER)
    });
}

#[test]
fn isolation_and_cuts_act_on_their_links_only() {
    assert_effect(&[(T, |_| Fault::Isolate(C))], "C alone", |observed| {
        let is_isolated =
            [A, B, D].iter().all(|x| !observed.receives(C, *x, T) && !observed.receives(*x, C, T));
        is_isolated && observed.receives(A, B, LATER)
    });
    assert_effect(&[(T, |_| Fault::Cut(A, B))], "A and B apart", |observed| {
        !observed.receives(A, B, T) && !observed.receives(B, A, T) && observed.receives(A, C, LATER)
    });
    assert_effect(&[(T, |_| Fault::CutOneWay(A, B))], "B no longer hears A", |observed| {
        !observed.receives(B, A, T) && observed.receives(A, B, LATER)
    });
}

#[test]
fn healing_ends_what_it_names() {
    let cuts: [TimedFault; 3] =
        [(T, |_| Fault::Cut(A, B)), (T, |_| Fault::Isolate(C)), (T, |_| Fault::Cut(A, D))];
    let partitioned: TimedFault = (T, |_| Fault::Partition(vec![set(&[A, B])]));
    let then = |prepared: &[TimedFault], heal: TimedFault| [prepared, &[heal]].concat();
    assert_effect(
        &then(&[partitioned], (LATER, |_| Fault::EndPartition)),
        "the halves again",
        |observed| observed.receives(A, C, LATER) && observed.receives(D, B, LATER),
    );
    assert_effect(&then(&cuts, (LATER, |_| Fault::HealLink(A, B))), "A and B again", |observed| {
        observed.receives(A, B, LATER)
            && !observed.receives(A, D, LATER)
            && !observed.receives(A, C, LATER)
    });
    assert_effect(&then(&cuts, (LATER, |_| Fault::Heal(A))), "A again", |observed| {
        observed.receives(A, B, LATER)
            && observed.receives(D, A, LATER)
            && !observed.receives(A, C, LATER)
    });
    assert_effect(&then(&cuts, (LATER, |_| Fault::Heal(C))), "C again", |observed| {
        observed.receives(A, C, LATER) && !observed.receives(A, B, LATER)
    });
    assert_effect(&then(&cuts, (LATER, |_| Fault::HealAll)), "all again", |observed| {
        observed.receives(A, B, LATER)
            && observed.receives(A, C, LATER)
            && observed.receives(A, D, LATER)
    });
}

#[test]
fn a_crash_keeps_what_was_written_and_loses_the_sends_that_wait() {
    let answered =
        |observed: &Observed| observed.between(B, A).any(|x| (54_000..58_000).contains(&x.at));
    assert_effect(
        &[(WRITING, |_| Fault::Crash(B))],
        "15 calls written, none answered",
        |observed| {
            observed.writes(B) == 15 && !answered(observed) && !observed.receives(B, A, WRITING)
        },
    );
    assert!(simulate(&[(WRITING, |_| Fault::Crash(B))]).has_loss(Loss::Down));
}

#[test]
fn a_power_loss_loses_what_was_not_durable() {
    assert_effect(&[(WRITING, |_| Fault::PowerLoss(B))], "the last 3 calls are lost", |observed| {
        observed.writes(B) == 12 && !observed.receives(B, A, WRITING)
    });
    let durable: TimedFault = (56_000, |_| Fault::PowerLoss(B));
    assert_eq!(simulate(&[durable]).writes(B), 15, "what was durable is not");
}

#[test]
fn a_restarted_node_has_what_its_disk_held() {
    let crash: TimedFault = (WRITING, |_| Fault::Crash(B));
    let restart: TimedFault = (LATER, |_| Fault::Restart(B));
    assert_effect(&[crash, restart], "B remembers 15 calls and hears again", |observed| {
        observed.recovered[1] == Some(15)
            && observed.receives(B, A, LATER)
            && observed.expiries(B, LATER, END.0)
    });
}

#[test]
fn a_paused_node_is_late_and_its_messages_wait_in_order() {
    let pause: TimedFault = (T, |_| Fault::Pause(B));
    assert_effect(&[pause], "B stands still", |observed| {
        !observed.expiries(B, T, END.0) && !observed.receives(B, A, T) && observed.lost.is_empty()
    });
    assert_effect(&[pause, (LATER, |_| Fault::Resume(B))], "B goes on where it was", |observed| {
        let late: Vec<Arrival> =
            observed.between(A, B).filter(|x| x.at > T && x.sent < LATER).collect();
        observed.expiries(B, LATER, LATER + 1_000)
            && late.len() >= 10
            && late.windows(2).all(|pair| pair[0].sent <= pair[1].sent)
    });
}

#[test]
fn who_goes_on_hears_nothing_before_it_comes() {
    let stop = |at, node: NodeId| -> [TimedFault; 2] {
        match node {
            A => [(at, |_| Fault::Pause(A)), (at + 10, |_| Fault::Resume(A))],
            B => [(at, |_| Fault::Pause(B)), (at + 10, |_| Fault::Resume(B))],
            C => [(at, |_| Fault::Pause(C)), (at + 10, |_| Fault::Resume(C))],
            _ => [(at, |_| Fault::Pause(D)), (at + 10, |_| Fault::Resume(D))],
        }
    };
    // While all nodes are paused, the world looks far ahead for the next step.
    let mut faults: Vec<TimedFault> = [A, B, C, D].into_iter().flat_map(|n| stop(T, n)).collect();
    faults.sort_by_key(|(at, _)| *at);
    let (stopped, baseline) = (simulate(&faults), simulate(&[]));
    let times =
        |observed: &Observed| observed.arrivals.iter().map(|x| (x.id, x.at)).collect::<Vec<_>>();
    assert_eq!(times(&stopped), times(&baseline), "messages");
    assert_eq!(
        (stopped.expiries, stopped.synced),
        (baseline.expiries, baseline.synced),
        "timers and disks"
    );
}

#[test]
fn a_slow_node_makes_its_links_slow_until_it_is_normal() {
    let slow: TimedFault = (T, |_| Fault::Slow(B, 10));
    assert_effect(&[slow], "ten times as long", |observed| {
        let links =
            observed.takes(A, B, |us| us == 30_000) && observed.takes(B, C, |us| us == 30_000);
        links && observed.takes(A, C, |us| us == TRAVEL_US)
    });
    assert_effect(&[slow, (LATER, |_| Fault::Normal(B))], "as before", |observed| {
        observed.between(A, B).filter(|x| x.sent > LATER).all(|x| x.at - x.sent == TRAVEL_US)
    });
}

#[test]
fn a_slow_disk_takes_its_time_until_it_is_normal() {
    let slow: TimedFault = (T, |_| Fault::Fsync(B, Some(Delay::Constant { us: 40_000 })));
    assert_effect(&[slow], "40 ms", |observed| {
        !observed.synced(B, T, 93_000)
            && observed.synced(B, 93_000, 93_001)
            && observed.synced(A, T, 93_000)
    });
    assert_effect(&[slow, (LATER, |_| Fault::Fsync(B, None))], "1 ms again", |observed| {
        observed.synced.iter().filter(|(node, at)| *node == B && *at > LATER).count() > 10
    });
}

#[test]
fn a_message_can_be_dropped_repeated_held_released_and_hurried() {
    let arrives =
        |observed: &Observed, at: u64| observed.between(A, B).filter(|x| x.at == at).count();
    assert_effect(&[(T, |w| Fault::Drop(call(w)))], "it is lost", |observed| {
        arrives(observed, 53_000) == 0 && observed.has_loss(Loss::Dropped)
    });
    assert_effect(&[(T, |w| Fault::Duplicate(call(w)))], "it arrives twice", |observed| {
        let copies = observed.between(A, B).filter(|x| x.id.copy() == 1).count();
        (arrives(observed, 53_000), arrives(observed, T + TRAVEL_US), copies) == (1, 1, 1)
    });
    let hold: TimedFault = (T, |w| Fault::Hold(call(w)));
    assert_effect(&[hold], "it stays away", |observed| {
        arrives(observed, 53_000) == 0 && observed.between(A, B).all(|x| x.sent != 50_000)
    });
    assert_effect(
        &[hold, (71_500, |w| Fault::Release(call(w)))],
        "it has 2 ms to go",
        |observed| arrives(observed, 73_500) == 1,
    );
    assert_effect(&[(T, |w| Fault::DeliverNow(call(w)))], "it arrives at once", |observed| {
        arrives(observed, T) == 1 && arrives(observed, 53_000) == 0
    });
    assert_effect(
        &[hold, (71_500, |w| Fault::DeliverNow(call(w)))],
        "though it was held",
        |observed| arrives(observed, 71_500) == 1,
    );
}
