//! Captions and statuses stay true in unusual states.

use super::visitor::Visitor;
use crate::workspace::Restart;

impl Visitor {
    fn with_bug(system: &str, name: &str) -> Self {
        let mut visitor = Self::new(system, 0.0);
        let bugs = visitor.user.0.pane().run.system.bugs;
        let bug = bugs.iter().find(|bug| bug.name == name).unwrap();
        visitor.user.act(|page, fx| page.restart(&Restart::Bug(Some(bug)), fx));
        visitor
    }

    #[track_caller]
    fn assert_count(&self, text: &str, count: usize) {
        assert_eq!(self.screen().matches(text).count(), count, "{}", self.transcript());
    }
}

#[test]
fn acceptors_without_a_disk_have_still_accepted() {
    let mut visitor = Visitor::with_bug("paxos", "acceptor-forgets");
    visitor.enter("c1 propose pizza");
    visitor.watch(15.0);
    visitor.assert_count("pizza is chosen", 1);
    visitor.assert_count("No acceptor has accepted", 0);
}

#[test]
fn discarded_write_is_told_as_sent_again() {
    let mut experiments = super::experiments::all();
    let (system, split) =
        experiments.find(|(system, it)| (*system, it.id) == ("raft", "minority")).unwrap();
    let mut visitor = Visitor::new(system, 0.0);
    visitor.perform(split);
    visitor.watch(30.0);
    for text in ["conflicting entries", "from c1 as a new write, because it lacks the first try"] {
        assert!(visitor.has_seen(text), "{text}: {}", visitor.transcript());
    }
}

#[test]
fn election_without_candidates_has_no_leader() {
    let mut visitor = Visitor::new("zookeeper", 0.0);
    visitor.enter("crash c1; crash c2; crash c3");
    visitor.watch(40.0);
    visitor.assert_count("No candidate is left", 1);
}

#[test]
fn crashed_server_is_named_once() {
    for system in ["redis", "pbft"] {
        let mut visitor = Visitor::new(system, 0.0);
        visitor.enter("crash s1");
        visitor.watch(10.0);
        visitor.assert_count("s1 is down", 1);
    }
}
