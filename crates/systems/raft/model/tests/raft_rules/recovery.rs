//! A new cluster of one server, as with etcd's `--force-new-cluster`.

use std::rc::Rc;

use protocol::{Input, NodeId, WriteId};
use raft::{Activation, Configuration, Disk, Entry, Note, Raft, Term};

use crate::raft_rules::test_server::{Op, Server, TestServer, append, at, notes, sends, write_to};

#[test]
fn force_new_cluster_commits_whole_log() {
    for activation in [Activation::OnAppend, Activation::OnApply] {
        let mut disk = Disk::<Op> { term: Term(1), ..Disk::default() };
        (0..2).for_each(|_| disk.log.push(Entry::noop(Term(1))));
        let mut survivor = TestServer::with(3, 1, &[1, 1], |config| config.activation = activation);
        survivor.receive(1, append(1, at(1, 2), &[], 1));
        let ((), effects) = survivor.call(Server::force_new_cluster);
        assert!(notes(&effects).contains(&Note::ForcedNewCluster { at: at(2, 3) }));
        assert!(sends(&effects).is_empty());
        assert!(!survivor.server.is_leader(), "its vote is not on disk yet");
        write_to(&mut disk, effects);
        survivor.sync();
        survivor.sync();
        assert!(survivor.server.is_leader());
        assert_eq!((survivor.commit(), survivor.terms()), (4, vec![1, 1, 2, 2]), "{activation:?}");
        let config = Rc::new(survivor.server.config().clone());
        let restarted = Raft::boot(config, NodeId(0), &disk);
        let mut restarted =
            TestServer { server: restarted, now: survivor.now, last_write: WriteId(0) };
        restarted.step(Input::Start);
        assert_eq!(*restarted.server.configuration(), Configuration::from_voters([NodeId(0)]));
        restarted.time_out();
        restarted.sync();
        assert!(restarted.server.is_leader() && restarted.server.is_forced(), "{activation:?}");
    }
}
