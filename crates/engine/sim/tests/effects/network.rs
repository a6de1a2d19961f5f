//! Bridges, rings, flapping, clogs, losses by kind, duplicates, swapped messages and lost disks.

use synod_sim::{Bridge, FaultTarget, FlapPeriod, SelectiveLoss};

use super::*;

const MS: u64 = 1_000;

fn selective_loss(kind: &str, from: Option<NodeId>, to: Option<NodeId>, permille: u16) -> Fault {
    Fault::SelectiveLoss(SelectiveLoss { kind: kind.to_owned(), from, to, permille })
}

impl Observed {
    /// How many calls sent after `T` arrive on a link. Calls leave at multiples of 10 ms, replies
    /// do not.
    fn calls(&self, a: NodeId, b: NodeId) -> usize {
        let late = self.between(a, b).filter(|x| x.sent > FAULT_US);
        late.filter(|x| x.sent.is_multiple_of(10 * MS)).count()
    }

    fn replies(&self, a: NodeId, b: NodeId) -> usize {
        self.between(a, b).filter(|x| x.sent > FAULT_US).count() - self.calls(a, b)
    }
}

#[test]
fn bridge_reaches_both_sides() {
    let bridge: TimedFault =
        (FAULT_US, |_| Fault::Bridge(Bridge { sides: [set(&[A]), set(&[B, D])], via: C }));
    let apart = [(A, B), (B, A), (A, D), (D, A)];
    let joined = [(A, C), (C, A), (B, C), (C, D), (B, D), (D, B)];
    assert_effect(&[bridge], "C reaches both sides", |run| {
        apart.iter().all(|(a, b)| !run.receives(*a, *b, FAULT_US))
            && joined.iter().all(|(a, b)| run.receives(*a, *b, LATER))
            && run.has_loss(LossReason::Cut)
    });
    let connected = |run: &Observed| apart.iter().all(|(a, b)| run.receives(*a, *b, LATER));
    assert_effect(&[bridge, (LATER, |_| Fault::EndBridge)], "the bridge ends", connected);
    assert_effect(&[bridge, (LATER, |_| Fault::HealAll)], "everything is healed", connected);
    let halves = Bridge::between_halves(&[A, B, C, D], B);
    assert_eq!(halves, Bridge { sides: [set(&[A]), set(&[C, D])], via: B });
}

#[test]
fn ring_connects_only_neighbours() {
    let ring: TimedFault = (FAULT_US, |_| Fault::Ring(vec![A, C, B, D]));
    assert_effect(&[ring], "A and B are opposite, C and D too", |run| {
        let apart = [(A, B), (B, A), (C, D), (D, C)];
        let near = [(A, C), (C, B), (B, D), (D, A)];
        apart.iter().all(|(a, b)| !run.receives(*a, *b, FAULT_US))
            && near.iter().all(|(a, b)| run.receives(*a, *b, LATER) && run.receives(*b, *a, LATER))
    });
    assert_effect(&[ring, (LATER, |_| Fault::EndRing)], "all nodes are connected again", |run| {
        run.receives(A, B, LATER) && run.receives(C, D, LATER)
    });
}

#[test]
fn flapping_link_alternates() {
    const PERIOD: FlapPeriod = FlapPeriod { off: Micros(30 * MS), on: Micros(50 * MS) };
    let off = |at: u64| (at - FAULT_US) % (80 * MS) < 30 * MS;
    let node: TimedFault = (FAULT_US, |_| Fault::Flap(FaultTarget::Node(B), PERIOD));
    assert_effect(&[node], "B receives only while it is up", |run| {
        let late: Vec<Arrival> = run.between(A, B).filter(|x| x.at >= FAULT_US).collect();
        late.iter().all(|x| !off(x.at))
            && late.len() > 20
            && run.between(C, B).filter(|x| x.at >= FAULT_US).all(|x| !off(x.at))
            && run.between(A, C).any(|x| x.at >= FAULT_US && off(x.at))
    });
    let link: TimedFault = (FAULT_US, |_| Fault::Flap(FaultTarget::Link(B, A), PERIOD));
    assert_effect(&[link], "only this link", |run| {
        run.between(A, B).filter(|x| x.at >= FAULT_US).all(|x| !off(x.at))
            && run.between(B, A).filter(|x| x.at >= FAULT_US).all(|x| !off(x.at))
            && run.between(C, B).any(|x| x.at >= FAULT_US && off(x.at))
    });
    let stays_up = |run: &Observed| run.between(A, B).any(|x| x.at >= LATER && off(x.at));
    assert_effect(&[node, (LATER, |_| Fault::Heal(B))], "the flapping ends", stays_up);
    assert_effect(&[link, (LATER, |_| Fault::HealLink(A, B))], "the flapping ends", stays_up);
    assert_effect(&[link, (LATER, |_| Fault::HealAll)], "the flapping ends", stays_up);
}

#[test]
fn unclog_releases_messages_in_order() {
    let node: TimedFault = (FAULT_US, |_| Fault::Clog(FaultTarget::Node(B)));
    assert_effect(&[node], "B receives nothing, and nothing is lost", |run| {
        !run.receives(B, A, FAULT_US)
            && !run.receives(A, B, FAULT_US)
            && run.receives(A, C, LATER)
            && run.lost.is_empty()
    });
    let burst = |run: &Observed, a: NodeId, b: NodeId| {
        let held: Vec<Arrival> =
            run.between(a, b).filter(|x| x.sent < LATER - LATENCY_US && x.at > FAULT_US).collect();
        held.len() >= 10
            && held.iter().all(|x| (LATER..LATER + 200).contains(&x.at))
            && held
                .windows(2)
                .all(|pair| pair[0].id.nth() < pair[1].id.nth() && pair[0].at < pair[1].at)
    };
    let unclog: TimedFault = (LATER, |_| Fault::Unclog(FaultTarget::Node(B)));
    assert_effect(&[node, unclog], "the messages arrive in a burst", |run| {
        burst(run, A, B) && burst(run, C, B) && run.lost.is_empty()
    });
    let link: TimedFault = (FAULT_US, |_| Fault::Clog(FaultTarget::Link(B, A)));
    assert_effect(&[link, (LATER, |_| Fault::HealLink(A, B))], "one link is unclogged", |run| {
        burst(run, A, B) && run.receives(C, B, FAULT_US) && run.lost.is_empty()
    });
    let released = |run: &Observed| burst(run, A, B);
    assert_effect(&[node, link, (LATER, |_| Fault::Heal(B))], "both clogs end", released);
    assert_effect(&[node, link, (LATER, |_| Fault::HealAll)], "both clogs end", released);
    assert_effect(&[node, (LATER, |w| Fault::DeliverNow(call(w)))], "one is delivered", |run| {
        run.between(A, B).filter(|x| x.at >= LATER).count() == 1
    });
}

#[test]
fn unclog_keeps_in_flight_arrival_times() {
    let clog: TimedFault = (FAULT_US, |_| Fault::Clog(FaultTarget::Node(B)));
    let unclogged = simulate(&[clog, (FAULT_US + 500, |_| Fault::Unclog(FaultTarget::Node(B)))]);
    assert_eq!(unclogged.between(A, B).filter(|x| x.at == 53_000).count(), 1);
    let held =
        simulate(&[clog, (FAULT_US + 500, |w| Fault::Hold(call(w))), (LATER, |_| Fault::HealAll)]);
    assert_eq!(held.between(A, B).filter(|x| x.sent == 50_000).count(), 0, "it was held in flight");
}

#[test]
fn loss_filters_by_kind_and_endpoint() {
    assert_effect(
        &[(FAULT_US, |_| selective_loss("reply", None, None, 1_000))],
        "all replies",
        |run| {
            run.replies(A, B) + run.replies(C, D) == 0
                && run.calls(A, B) > 20
                && run.has_loss(LossReason::Random)
        },
    );
    assert_effect(
        &[(FAULT_US, |_| selective_loss("call", Some(A), None, 1_000))],
        "the calls of A",
        |run| run.calls(A, B) == 0 && run.calls(B, A) > 20,
    );
    assert_effect(
        &[(FAULT_US, |_| selective_loss("call", None, Some(B), 1_000))],
        "the calls to B",
        |run| run.calls(A, B) == 0 && run.calls(A, C) > 20,
    );
    assert_effect(
        &[(FAULT_US, |_| selective_loss("call", None, None, 500))],
        "about half of the calls",
        |run| (40..260).contains(&run.lost.len()) && run.calls(A, B) > 5,
    );
    let lost: TimedFault = (FAULT_US, |_| selective_loss("call", Some(A), Some(B), 1_000));
    assert_effect(
        &[lost, (LATER, |_| selective_loss("call", Some(A), Some(B), 0))],
        "calls again",
        |run| run.receives(B, A, LATER) && run.between(A, B).filter(|x| x.at > LATER).count() > 20,
    );
}

#[test]
fn duplicates_arrive_later() {
    let twice: TimedFault = (FAULT_US, |_| Fault::Duplication(500, Delay::Constant { us: 5 * MS }));
    assert_effect(&[twice], "about half, 5 ms after", |run| {
        let copies: Vec<Arrival> =
            run.arrivals.iter().copied().filter(|x| x.id.copy() == 1).collect();
        let sent = run.arrivals.iter().filter(|x| x.id.copy() == 0 && x.sent > FAULT_US).count();
        (sent / 3..sent * 2 / 3).contains(&copies.len())
            && copies.iter().all(|x| x.at - x.sent == LATENCY_US + 5 * MS)
    });
    let none: TimedFault = (LATER, |_| Fault::Duplication(0, Delay::Constant { us: 0 }));
    assert_effect(&[twice, none], "no more duplicates", |run| {
        run.arrivals.iter().filter(|x| x.sent > LATER).all(|x| x.id.copy() == 0)
    });
}

#[test]
fn replay_delivers_late_copy() {
    assert_effect(
        &[(FAULT_US, |w| Fault::Replay(call(w), Micros(70 * MS)))],
        "70 ms later",
        |run| {
            let copies: Vec<Arrival> = run.between(A, B).filter(|x| x.id.copy() == 1).collect();
            let original = run.between(A, B).any(|x| x.at == 53_000 && x.id.copy() == 0);
            matches!(copies[..], [Arrival { at, .. }] if at == FAULT_US + 70 * MS) && original
        },
    );
}

/// The two calls from A to B that are in flight, the older one first.
fn calls(world: &World<Echo>) -> [PacketId; 2] {
    let all = world.packets_on_link(A, B).filter(|(_, x)| x.sent.0 % (10 * MS) == 0);
    let calls: Vec<PacketId> = all.map(|(id, _)| id).collect();
    calls.try_into().expect("two calls are in flight")
}

#[test]
fn swap_reorders_two_messages() {
    let slow: TimedFault = (35_000, |_| Fault::Delay(None, Delay::Constant { us: 12 * MS }));
    let swap: TimedFault = (FAULT_US, |w| {
        let [one, other] = calls(w);
        Fault::Swap(one, other)
    });
    assert_effect(&[slow, swap], "the newer call is first", |run| {
        let late: Vec<Arrival> =
            run.between(A, B).filter(|x| x.sent == 40_000 || x.sent == 50_000).collect();
        matches!(late[..], [first, second] if second.id.nth() < first.id.nth())
    });
}

#[test]
fn disk_loss_keeps_host_down() {
    let wipe: TimedFault = (MID_WRITE_US, |_| Fault::LoseDisk(B));
    assert_effect(&[wipe], "B is down and its disk is empty", |run| {
        run.writes(B) == 0
            && run.lost_disks[1] == Some(12)
            && !run.receives(B, A, MID_WRITE_US)
            && !run.receives(A, B, LATER)
            && run.has_loss(LossReason::Down)
    });
    let crash: TimedFault = (MID_WRITE_US, |_| Fault::Crash(B));
    assert_effect(&[crash, (LATER, |_| Fault::LoseDisk(B))], "B is already down", |run| {
        run.writes(B) == 0 && run.lost_disks[1] == Some(15)
    });
}

#[test]
fn rejoined_server_starts_empty() {
    let wipe: TimedFault = (MID_WRITE_US, |_| Fault::LoseDisk(B));
    assert_effect(&[wipe, (LATER, |_| Fault::Rejoin(B))], "B starts with an empty disk", |run| {
        run.lost_disks[1].is_none()
            && run.recovered[1] == Some(0)
            && run.receives(B, A, LATER)
            && run.expiries(B, LATER, END.0)
    });
}
