//! Bridges, rings, flapping, clogs, losses by kind, copies and exchanged messages; lost disks.

use synod_sim::{Bridge, KindLoss, Place, Rhythm};

use super::*;

const MS: u64 = 1_000;

fn lose(kind: &str, from: Option<NodeId>, to: Option<NodeId>, permille: u16) -> Fault {
    Fault::Lose(KindLoss { kind: kind.to_owned(), from, to, permille })
}

impl Observed {
    /// How many calls sent after `T` arrive on a link. Calls leave at multiples of 10 ms, answers
    /// do not.
    fn calls(&self, a: NodeId, b: NodeId) -> usize {
        let late = self.between(a, b).filter(|x| x.sent > T);
        late.filter(|x| x.sent.is_multiple_of(10 * MS)).count()
    }

    fn answers(&self, a: NodeId, b: NodeId) -> usize {
        self.between(a, b).filter(|x| x.sent > T).count() - self.calls(a, b)
    }
}

#[test]
fn a_bridge_hears_both_sides_and_they_do_not_hear_each_other() {
    let bridge: TimedFault =
        (T, |_| Fault::Bridge(Bridge { sides: [set(&[A]), set(&[B, D])], over: C }));
    let apart = [(A, B), (B, A), (A, D), (D, A)];
    let joined = [(A, C), (C, A), (B, C), (C, D), (B, D), (D, B)];
    assert_effect(&[bridge], "C hears both", |observed| {
        apart.iter().all(|(a, b)| !observed.receives(*a, *b, T))
            && joined.iter().all(|(a, b)| observed.receives(*a, *b, LATER))
            && observed.has_loss(Loss::Cut)
    });
    assert_effect(&[bridge, (LATER, |_| Fault::EndBridge)], "all hear all again", |observed| {
        apart.iter().all(|(a, b)| observed.receives(*a, *b, LATER))
    });
    assert_effect(&[bridge, (LATER, |_| Fault::HealAll)], "all hear all again", |observed| {
        apart.iter().all(|(a, b)| observed.receives(*a, *b, LATER))
    });
    let halves = Bridge::between_halves(&[A, B, C, D], B);
    assert_eq!(halves, Bridge { sides: [set(&[A]), set(&[C, D])], over: B });
}

#[test]
fn on_a_ring_only_neighbours_hear_each_other() {
    let ring: TimedFault = (T, |_| Fault::Ring(vec![A, C, B, D]));
    assert_effect(&[ring], "A and B are opposite, C and D too", |observed| {
        let apart = [(A, B), (B, A), (C, D), (D, C)];
        let near = [(A, C), (C, B), (B, D), (D, A)];
        apart.iter().all(|(a, b)| !observed.receives(*a, *b, T))
            && near
                .iter()
                .all(|(a, b)| observed.receives(*a, *b, LATER) && observed.receives(*b, *a, LATER))
    });
    assert_effect(&[ring, (LATER, |_| Fault::EndRing)], "all hear all again", |observed| {
        observed.receives(A, B, LATER) && observed.receives(C, D, LATER)
    });
}

#[test]
fn a_flapping_connection_is_off_and_on_by_turns() {
    const PERIOD: Rhythm = Rhythm { off: Micros(30 * MS), on: Micros(50 * MS) };
    let off = |at: u64| (at - T) % (80 * MS) < 30 * MS;
    let node: TimedFault = (T, |_| Fault::Flap(Place::Node(B), PERIOD));
    assert_effect(&[node], "B hears in its turns only", |observed| {
        let late: Vec<Arrival> = observed.between(A, B).filter(|x| x.at >= T).collect();
        late.iter().all(|x| !off(x.at))
            && late.len() > 20
            && observed.between(C, B).filter(|x| x.at >= T).all(|x| !off(x.at))
            && observed.between(A, C).any(|x| x.at >= T && off(x.at))
    });
    let link: TimedFault = (T, |_| Fault::Flap(Place::Link(B, A), PERIOD));
    assert_effect(&[link], "only this link", |observed| {
        observed.between(A, B).filter(|x| x.at >= T).all(|x| !off(x.at))
            && observed.between(B, A).filter(|x| x.at >= T).all(|x| !off(x.at))
            && observed.between(C, B).any(|x| x.at >= T && off(x.at))
    });
    let always = |observed: &Observed| observed.between(A, B).any(|x| x.at >= LATER && off(x.at));
    assert_effect(&[node, (LATER, |_| Fault::Heal(B))], "always again", always);
    assert_effect(&[link, (LATER, |_| Fault::HealLink(A, B))], "always again", always);
    assert_effect(&[link, (LATER, |_| Fault::HealAll)], "always again", always);
}

#[test]
fn a_clog_holds_messages_back_and_then_they_burst_out_in_order() {
    let node: TimedFault = (T, |_| Fault::Clog(Place::Node(B)));
    assert_effect(&[node], "B hears nobody, and nothing is lost", |observed| {
        !observed.receives(B, A, T)
            && !observed.receives(A, B, T)
            && observed.receives(A, C, LATER)
            && observed.lost.is_empty()
    });
    let burst = |observed: &Observed, a: NodeId, b: NodeId| {
        let held: Vec<Arrival> =
            observed.between(a, b).filter(|x| x.sent < LATER - TRAVEL_US && x.at > T).collect();
        held.len() >= 10
            && held.iter().all(|x| (LATER..LATER + 200).contains(&x.at))
            && held
                .windows(2)
                .all(|pair| pair[0].id.nth() < pair[1].id.nth() && pair[0].at < pair[1].at)
    };
    assert_effect(&[node, (LATER, |_| Fault::Unclog(Place::Node(B)))], "all at once", |observed| {
        burst(observed, A, B) && burst(observed, C, B) && observed.lost.is_empty()
    });
    let link: TimedFault = (T, |_| Fault::Clog(Place::Link(B, A)));
    assert_effect(&[link, (LATER, |_| Fault::HealLink(A, B))], "of one link", |observed| {
        burst(observed, A, B) && observed.receives(C, B, T) && observed.lost.is_empty()
    });
    let both = [node, link];
    assert_effect(&[both[0], both[1], (LATER, |_| Fault::Heal(B))], "both clogs", |observed| {
        burst(observed, A, B)
    });
    assert_effect(&[both[0], both[1], (LATER, |_| Fault::HealAll)], "both clogs", |observed| {
        burst(observed, A, B)
    });
    assert_effect(&[node, (LATER, |w| Fault::DeliverNow(call(w)))], "one by hand", |observed| {
        observed.between(A, B).filter(|x| x.at >= LATER).count() == 1
    });
}

#[test]
fn what_is_still_under_way_when_a_clog_ends_arrives_in_its_own_time() {
    let clog: TimedFault = (T, |_| Fault::Clog(Place::Node(B)));
    let unclogged = simulate(&[clog, (T + 500, |_| Fault::Unclog(Place::Node(B)))]);
    assert_eq!(unclogged.between(A, B).filter(|x| x.at == 53_000).count(), 1);
    let held = simulate(&[clog, (T + 500, |w| Fault::Hold(call(w))), (LATER, |_| Fault::HealAll)]);
    assert_eq!(held.between(A, B).filter(|x| x.sent == 50_000).count(), 0, "it was held in flight");
}

#[test]
fn messages_are_lost_by_their_kind_and_their_ends() {
    assert_effect(&[(T, |_| lose("answer", None, None, 1_000))], "all answers", |observed| {
        observed.answers(A, B) + observed.answers(C, D) == 0
            && observed.calls(A, B) > 20
            && observed.has_loss(Loss::Chance)
    });
    assert_effect(&[(T, |_| lose("call", Some(A), None, 1_000))], "the calls of A", |observed| {
        observed.calls(A, B) == 0 && observed.calls(B, A) > 20
    });
    assert_effect(&[(T, |_| lose("call", None, Some(B), 1_000))], "the calls to B", |observed| {
        observed.calls(A, B) == 0 && observed.calls(A, C) > 20
    });
    assert_effect(
        &[(T, |_| lose("call", None, None, 500))],
        "about half of the calls",
        |observed| (40..260).contains(&observed.lost.len()) && observed.calls(A, B) > 5,
    );
    let lost: TimedFault = (T, |_| lose("call", Some(A), Some(B), 1_000));
    assert_effect(
        &[lost, (LATER, |_| lose("call", Some(A), Some(B), 0))],
        "calls again",
        |observed| {
            observed.receives(B, A, LATER)
                && observed.between(A, B).filter(|x| x.at > LATER).count() > 20
        },
    );
}

#[test]
fn many_messages_arrive_twice_the_copy_later() {
    let twice: TimedFault = (T, |_| Fault::Duplicates(500, Delay::Constant { us: 5 * MS }));
    assert_effect(&[twice], "about half, 5 ms after", |observed| {
        let copies: Vec<Arrival> =
            observed.arrivals.iter().copied().filter(|x| x.id.copy() == 1).collect();
        let sent = observed.arrivals.iter().filter(|x| x.id.copy() == 0 && x.sent > T).count();
        (sent / 3..sent * 2 / 3).contains(&copies.len())
            && copies.iter().all(|x| x.at - x.sent == TRAVEL_US + 5 * MS)
    });
    let none: TimedFault = (LATER, |_| Fault::Duplicates(0, Delay::Constant { us: 0 }));
    assert_effect(&[twice, none], "once again", |observed| {
        observed.arrivals.iter().filter(|x| x.sent > LATER).all(|x| x.id.copy() == 0)
    });
}

#[test]
fn one_message_is_replayed_late() {
    assert_effect(
        &[(T, |w| Fault::Replay(call(w), Micros(70 * MS)))],
        "again 70 ms later",
        |observed| {
            let copies: Vec<Arrival> =
                observed.between(A, B).filter(|x| x.id.copy() == 1).collect();
            let original = observed.between(A, B).any(|x| x.at == 53_000 && x.id.copy() == 0);
            matches!(copies[..], [Arrival { at, .. }] if at == T + 70 * MS) && original
        },
    );
}

/// The two calls from A to B that are in flight, the older one first.
fn calls(world: &World<Echo>) -> [PacketId; 2] {
    let all = world
        .packets()
        .filter(|(id, x)| (id.from(), id.to()) == (A, B) && x.sent.0 % (10 * MS) == 0);
    let calls: Vec<PacketId> = all.map(|(id, _)| id).collect();
    calls.try_into().expect("there are two")
}

#[test]
fn two_messages_under_way_change_places() {
    let slow: TimedFault = (35_000, |_| Fault::Delay(None, Delay::Constant { us: 12 * MS }));
    let swap: TimedFault = (T, |w| {
        let [one, other] = calls(w);
        Fault::Swap(one, other)
    });
    assert_effect(&[slow, swap], "the newer call is first", |observed| {
        let late: Vec<Arrival> =
            observed.between(A, B).filter(|x| x.sent == 40_000 || x.sent == 50_000).collect();
        matches!(late[..], [first, second] if second.id.nth() < first.id.nth())
    });
}

#[test]
fn a_lost_disk_is_empty_and_its_machine_is_out_for_good() {
    let wipe: TimedFault = (WRITING, |_| Fault::LoseDisk(B));
    assert_effect(&[wipe], "B is down and its disk is empty", |observed| {
        observed.writes(B) == 0
            && observed.lost_disks[1] == Some(12)
            && !observed.receives(B, A, WRITING)
            && !observed.receives(A, B, LATER)
            && observed.has_loss(Loss::Down)
    });
    assert_effect(
        &[(WRITING, |_| Fault::Crash(B)), (LATER, |_| Fault::LoseDisk(B))],
        "when down",
        |observed| observed.writes(B) == 0 && observed.lost_disks[1] == Some(15),
    );
}

#[test]
fn a_server_that_returns_without_its_disk_remembers_nothing() {
    let wipe: TimedFault = (WRITING, |_| Fault::LoseDisk(B));
    assert_effect(
        &[wipe, (LATER, |_| Fault::Return(B))],
        "B begins with nothing and hears again",
        |observed| {
            observed.lost_disks[1].is_none()
                && observed.recovered[1] == Some(0)
                && observed.receives(B, A, LATER)
                && observed.expiries(B, LATER, END.0)
        },
    );
}
