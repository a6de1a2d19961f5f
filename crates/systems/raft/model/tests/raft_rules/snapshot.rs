//! Snapshots and log compaction (Raft §7, figure 13; thesis §5.1).

use std::rc::Rc;

use protocol::{Effect, Input, NodeId, Process, WriteId};
use raft::{
    AppendResult, Bug, Disk, Flow, Index, InstallSnapshot, Message, Note, Output, Raft, Record,
    Role, Snapshot, State, Term, Timer,
};

use crate::raft_rules::test_server::{
    Op, Server, TestServer, append, at, entries, matched, notes, refused, reply, sends, write_to,
    writes,
};

fn state() -> State {
    State::new(Rc::<[u8]>::from(*b"the state"))
}

/// A snapshot of a log with entries of these terms.
fn snapshot(terms: &[u64]) -> Rc<Snapshot<Op>> {
    let mut follower = TestServer::with(3, 9, terms, |config| config.snapshot_count = Some(1));
    let last = at(*terms.last().expect("there are entries"), terms.len() as u64);
    follower.receive(1, append(9, last, &[], last.index.0));
    save(&mut follower, last.index.0);
    Rc::clone(follower.server.snapshot().expect("a snapshot was saved"))
}

/// Saves a snapshot when this many entries are applied.
fn save(node: &mut TestServer, applied: u64) -> Vec<Effect<Server>> {
    node.call(|server, out| server.save_snapshot(Index(applied), state(), out)).1
}

fn install(term: u64, terms: &[u64]) -> Message<Op> {
    Message::Snapshot(InstallSnapshot { term: Term(term), snapshot: snapshot(terms) })
}

fn only_reply(effects: &[Effect<Server>]) -> (Message<Op>, WriteId) {
    let [(_, message, after)] = &sends(effects)[..] else { panic!("{effects:?}") };
    (message.clone(), after.unwrap_or_default())
}

/// A leader of term 2 with entries of term 1 and a no-op, all committed and the first compacted.
fn compacted(inflight: Option<u64>) -> TestServer {
    let mut leader = TestServer::with(3, 1, &[1, 1, 1, 1], |config| {
        (config.snapshot_count, config.inflight) = (Some(2), inflight);
    });
    leader.elect();
    leader.receive(1, matched(2, 5));
    assert_eq!(leader.commit(), 5);
    save(&mut leader, 5);
    leader
}

fn flow(leader: &TestServer, peer: u8) -> (u64, u64, Flow) {
    let Role::Leader { progress, .. } = leader.server.role() else { panic!("expected a leader") };
    let follower = &progress[NodeId(peer)];
    (follower.next().0, follower.matched().0, follower.flow().clone())
}

#[test]
fn compaction_keeps_trailing_entries() {
    let mut server = TestServer::with(3, 1, &[1; 9], |config| config.snapshot_count = Some(4));
    server.receive(1, append(1, at(1, 9), &[], 9));
    assert!(!server.server.needs_snapshot(Index(3)) && server.server.needs_snapshot(Index(4)));
    let effects = save(&mut server, 7);
    let saved = Note::SavedSnapshot { last: at(1, 7), start: Index(5) };
    assert_eq!(notes(&effects), [saved]);
    assert_eq!((server.server.log().start(), server.terms().len()), (5, 4));
    assert_eq!(server.server.log().get(5), None, "it can no longer be read");
    assert!(!server.server.needs_snapshot(Index(10)) && server.server.needs_snapshot(Index(11)));
    let never = TestServer::with(3, 1, &[1; 9], |_| {});
    assert!(!never.server.needs_snapshot(Index(9)));
}

#[test]
fn consistency_check_uses_compacted_term() {
    let mut server = TestServer::with(3, 2, &[1, 1, 2], |config| config.snapshot_count = Some(1));
    server.receive(1, append(2, at(1, 2), &[], 2));
    save(&mut server, 2);
    let effects = server.receive(1, append(2, at(1, 2), &[2, 2], 2));
    assert_eq!(only_reply(&effects).0, matched(2, 4));
    let effects = server.receive(1, append(3, at(2, 2), &[3], 2));
    let rejection = AppendResult::Refused { probed: Index(2), hint: at(1, 2) };
    assert_eq!(only_reply(&effects).0, reply(3, rejection), "the compacted term is still checked");
}

#[test]
fn compacted_entries_count_as_matching() {
    for (previous, sent, match_index) in [
        (at(0, 0), &[1, 1][..], 3),
        (at(0, 0), &[1, 1, 1], 3),
        (at(0, 0), &[1, 1, 1, 1, 1], 5),
        (at(1, 2), &[], 3),
        (at(1, 3), &[1, 1], 5),
    ] {
        let mut server = TestServer::with(3, 1, &[1; 4], |config| config.snapshot_count = Some(1));
        server.receive(1, append(1, at(1, 4), &[], 3));
        save(&mut server, 3);
        let effects = server.receive(1, append(1, previous, sent, 5));
        assert_eq!(only_reply(&effects).0, matched(1, match_index), "{previous:?} {sent:?}");
        assert_eq!(server.commit(), match_index, "{previous:?} {sent:?}");
    }
}

#[test]
fn snapshot_survives_restart() {
    let mut server = TestServer::with(3, 1, &[1; 6], |config| config.snapshot_count = Some(4));
    server.receive(1, append(1, at(1, 6), &[], 5));
    let mut disk = Disk::<Op>::default();
    let entries = entries(&[1; 6]).into_iter().collect();
    Server::write(&mut disk, Record::Entries { kept: Index(0), entries });
    write_to(&mut disk, save(&mut server, 5));
    let restarted = Raft::boot(Rc::new(server.server.config().clone()), NodeId(0), &disk);
    assert_eq!((restarted.commit(), restarted.durable()), (Index(5), Index(6)));
    assert_eq!(restarted.log(), server.server.log());
    assert_eq!(restarted.snapshot(), server.server.snapshot());
    assert_eq!(restarted.configuration(), server.server.configuration());
}

#[test]
fn rejects_snapshot_from_stale_term() {
    let mut server = TestServer::with(3, 5, &[1], |_| {});
    let effects = server.receive(1, install(4, &[1, 1, 1]));
    let rejection = AppendResult::Refused { probed: Index(3), hint: at(1, 1) };
    assert_eq!(only_reply(&effects).0, reply(5, rejection));
    assert_eq!((server.commit(), server.server.leader()), (0, None));
}

#[test]
fn snapshot_replaces_conflicting_log() {
    for log in [&[][..], &[1], &[1, 2, 2, 2], &[2, 2, 2]] {
        let mut server = TestServer::with(3, 3, log, |_| {});
        let effects = server.receive(1, install(3, &[1, 1, 3]));
        let restored = effects.iter().any(|effect| {
            matches!(effect, Effect::Output(Output::Restored { snapshot }) if snapshot.state == state())
        });
        assert!(restored, "{log:?}");
        let (message, after) = only_reply(&effects);
        assert_eq!((message, Some(&after)), (matched(3, 3), writes(&effects).last()));
        assert_eq!((server.commit(), server.server.log().start()), (3, 3));
        assert_eq!(raft::log::last(server.server.log()), at(3, 3));
        let durable = server.server.durable();
        assert_eq!(durable, Index(0), "not on its disk yet");
        server.sync();
        assert_eq!(server.server.durable(), Index(3));
        let effects = server.receive(1, append(3, at(3, 3), &[3], 4));
        assert_eq!((only_reply(&effects).0, server.commit()), (matched(3, 4), 4));
    }
}

#[test]
fn matching_snapshot_keeps_log_suffix() {
    let [correct, buggy] = [None, Some(Bug::SuffixDropped)].map(|bug| {
        let mut server = TestServer::with(3, 3, &[1, 1, 3, 3, 3], |config| config.bug = bug);
        let effects = server.receive(1, install(3, &[1, 1, 3]));
        assert_eq!((only_reply(&effects).0, server.commit()), (matched(3, 3), 3));
        let committed = effects
            .iter()
            .filter(|effect| matches!(effect, Effect::Output(Output::Committed { .. })));
        (server.server.log().len(), server.server.log().start(), committed.count())
    });
    assert_eq!((correct, buggy), ((5, 0, 3), (3, 3, 0)));
}

#[test]
fn stale_snapshot_is_ignored() {
    let mut server = TestServer::with(3, 3, &[1, 1, 3, 3], |_| {});
    server.receive(1, append(3, at(3, 4), &[], 4));
    let effects = server.receive(1, install(3, &[1, 1, 3]));
    assert_eq!(only_reply(&effects).0, matched(3, 4), "the committed prefix matches");
    assert_eq!((server.commit(), server.server.log().start()), (4, 0));
}

#[test]
fn snapshot_resets_election_timer() {
    let mut server = TestServer::with(3, 3, &[], |_| {});
    let effects = server.receive(1, install(3, &[1]));
    let timer =
        |effect: &Effect<_>| matches!(effect, Effect::SetTimer { timer: Timer::Election, .. });
    assert!(effects.iter().any(timer));
    assert_eq!(server.server.leader(), Some(NodeId(1)));
}

/// etcd's `TestProvideSnap`: only a follower that needs compacted entries gets a snapshot.
#[test]
fn lagging_follower_gets_snapshot() {
    let mut leader = compacted(None);
    assert_eq!(leader.server.log().start(), 4);
    let effects = leader.receive(2, refused(2, 4, at(1, 3)));
    let [(to, Message::Snapshot(sent), None)] = &sends(&effects)[..] else { panic!("{effects:?}") };
    assert_eq!((*to, sent.snapshot.last), (NodeId(2), at(2, 5)));
    let effects = leader.step(Input::Timer(Timer::Heartbeat));
    let kinds: Vec<bool> = sends(&effects)
        .iter()
        .map(|(_, message, _)| matches!(message, Message::Snapshot(_)))
        .collect();
    assert_eq!(kinds, [false, true], "without pipelining, heartbeats resend the snapshot");
    leader.receive(2, matched(2, 5));
    assert_eq!(flow(&leader, 2), (6, 5, Flow::StopAndWait));
}

/// etcd's `TestPendingSnapshotPauseReplication` and `TestRestoreFromSnapMsg`.
#[test]
fn pending_snapshot_pauses_replication() {
    let mut leader = compacted(Some(4));
    let effects = leader.receive(2, refused(2, 4, at(1, 1)));
    assert!(matches!(&sends(&effects)[..], [(_, Message::Snapshot(_), _)]));
    let paused = Flow::Snapshot { last: Index(5) };
    assert_eq!(flow(&leader, 2), (6, 0, paused.clone()));
    let effects = leader.step(Input::Command(protocol::Micros(7)));
    assert!(sends(&effects).iter().all(|(to, ..)| *to != NodeId(2)), "{effects:?}");
    leader.receive(2, matched(2, 3));
    assert_eq!(flow(&leader, 2), (6, 3, paused), "a reply to an earlier message");
    let effects = leader.receive(2, matched(2, 5));
    assert!(notes(&effects).contains(&Note::Pipelined { follower: NodeId(2) }));
    assert_eq!(sends(&effects).len(), 1, "the pending entry is sent");
    assert_eq!(flow(&leader, 2).2, Flow::Replicate { in_flight: vec![Index(6)] });
}

#[test]
fn lost_snapshot_is_resent() {
    let mut leader = compacted(Some(4));
    leader.receive(2, refused(2, 4, at(1, 1)));
    let effects = leader.step(Input::Timer(Timer::Heartbeat));
    let heartbeat = sends(&effects).into_iter().find(|(to, ..)| *to == NodeId(2));
    assert_eq!(heartbeat.map(|(_, message, _)| message), Some(append(2, at(2, 5), &[], 5)));
    let effects = leader.receive(2, refused(2, 5, at(1, 1)));
    assert!(matches!(&sends(&effects)[..], [(_, Message::Snapshot(_), _)]), "{effects:?}");
}
