//! Performs each system's things to try through the offered actions, as a hasty and as a slow user.
//! The outcome is read from the run, and a headline must have told it.

use view_model::{LaneValue, Lanes, RequestTally, Selection, Topic};

use super::{FRAME_MS, User};
use crate::features::caption::CaptionText;
use crate::features::faults::partition::PartitionEdit;
use crate::ui::intent::{FaultAction, PlaybackAction, PlaygroundIntent};

/// How long a user takes from one action to the next, in seconds.
const WAITS_S: [f64; 2] = [1.0, 7.0];
/// The longest that anybody would watch for a result.
const PATIENCE_S: f64 = 75.0;
/// How long a result must stay after it was told, if it is the last one.
const AFTERWARDS_S: f64 = 20.0;

/// A user who takes their time, and remembers the captions.
struct Visitor {
    user: User,
    wait_s: f64,
    earlier_requests: u32,
    /// Each headline with the line below it.
    seen: Vec<(String, String)>,
}

/// Performs one experiment of a system with each wait. `words` are some of its sentence, so that a
/// reworded experiment is performed anew.
fn try_out(system: &str, number: usize, words: &str, experiment: fn(&mut Visitor)) {
    for wait_s in WAITS_S {
        let mut visitor =
            Visitor { user: User::play(system), wait_s, earlier_requests: 0, seen: Vec::new() };
        (visitor.earlier_requests, _) = visitor.all_requests();
        let experiments = visitor.user.0.playground().unwrap().experiments;
        assert_eq!(experiments.len(), 3);
        assert!(experiments[number - 1].contains(words), "{}", experiments[number - 1]);
        visitor.watch(wait_s);
        experiment(&mut visitor);
        for (headline, detail) in &visitor.seen {
            let is_raw = |word: &&str| headline.contains(*word) || detail.contains(*word);
            assert_eq!(
                ["0x", "zxid", "fsync"].into_iter().find(is_raw),
                None,
                "{headline} {detail}"
            );
        }
    }
}

impl Visitor {
    fn look(&mut self) {
        let CaptionText::Outcome(caption) = self.user.0.caption() else { return };
        let caption = (caption.headline.to_string(), caption.detail.to_string());
        if self.seen.last() != Some(&caption) {
            self.seen.push(caption);
        }
    }

    fn watch(&mut self, seconds: f64) {
        let mut left_ms = seconds * 1_000.0;
        while 0.0 < left_ms {
            self.look();
            self.user.frame();
            left_ms -= FRAME_MS;
        }
    }

    fn transcript(&self) -> String {
        self.seen.iter().flat_map(|(first, second)| ["\n  ", first, " | ", second]).collect()
    }

    fn has_seen(&self, text: &str) -> bool {
        self.seen.iter().any(|(first, second)| first.contains(text) || second.contains(text))
    }

    /// Watches until a caption has had this text.
    fn reads(&mut self, text: &str) {
        let mut waited_s = 0.0;
        self.look();
        while !self.has_seen(text) {
            assert!(waited_s < PATIENCE_S, "no caption has “{text}”: {}", self.transcript());
            self.watch(1.0);
            waited_s += 1.0;
        }
    }

    /// Like [`Self::reads`], and that is the last thing on screen.
    fn ends_with(&mut self, text: &str) {
        self.reads(text);
        self.watch(AFTERWARDS_S);
        let (first, second) = self.seen.last().unwrap();
        assert!(first.contains(text) || second.contains(text), "“{text}”: {}", self.transcript());
    }

    fn press(&mut self, node: &str, label: &str) {
        self.user.press(node, label);
        self.watch(self.wait_s);
    }

    /// Selects a node, and presses the button of a common fault, or of its repair.
    fn fault(&mut self, node: &str, action: FaultAction) {
        self.user.select(Selection::Actor(self.id(node)));
        assert_eq!(self.user.act(|page, fx| action.apply(&mut page.session, fx)), None);
        self.watch(self.wait_s);
    }

    /// Draws a line around these nodes.
    fn cut_off(&mut self, nodes: &[&str]) {
        let cut = PartitionEdit::Cut(nodes.iter().map(|node| self.id(node)).collect());
        assert_eq!(self.user.act(|page, fx| cut.apply(&mut page.session, fx)), None);
        self.watch(self.wait_s);
    }

    fn set(&mut self, key: &'static str, value: &str) {
        self.user.row(PlaygroundIntent::Setting(key, value.to_owned()));
        self.watch(self.wait_s);
    }

    fn play_or_pause(&mut self) {
        self.user.act(|page, fx| page.perform_playback(PlaybackAction::PlayPause, fx));
    }

    fn id(&self, node: &str) -> scene::ActorId {
        let actors = &self.user.0.pane().data.frame.scene.actors;
        actors.iter().find(|actor| actor.name == node).expect(node).id
    }

    fn lanes(&self) -> Lanes {
        self.user.0.pane().run.simulation.timeline().lanes()
    }

    /// The nodes that the first such lane has now.
    fn now(&self, is_topic: fn(&Topic) -> bool) -> String {
        let lanes = self.lanes();
        let lane = lanes.lanes.iter().find(|lane| is_topic(&lane.topic)).unwrap();
        lanes.list(lane.last().value.nodes()).into()
    }

    fn leader(&self) -> String {
        self.now(|topic| *topic == Topic::Leader)
    }

    fn holders(&self) -> String {
        self.now(|topic| matches!(topic, Topic::Holder(_)))
    }

    fn follower(&self) -> &'static str {
        if self.leader() == "s4" { "s3" } else { "s4" }
    }

    fn chosen(&self) -> Vec<String> {
        let lanes = self.lanes();
        let last = lanes.get(&Topic::Chosen).unwrap().last();
        if let LaneValue::Chosen(values) = &last.value { values.to_vec() } else { Vec::new() }
    }

    /// How many requests have succeeded since the playground opened, and how many have failed.
    fn requests(&self) -> (u32, u32) {
        let (succeeded, failed) = self.all_requests();
        (succeeded - self.earlier_requests, failed)
    }

    fn all_requests(&self) -> (u32, u32) {
        let lanes = self.lanes();
        let intervals = lanes.get(&Topic::Requests(None)).map_or(&[][..], |lane| &lane.intervals);
        let all = intervals.iter().map(|interval| interval.requests).reduce(RequestTally::plus);
        all.map_or((0, 0), |all| (all.succeeded, all.failed()))
    }

    /// For how long the first caller has had a dead instance in its list.
    fn stale_us(&self) -> u64 {
        let lanes = self.lanes();
        lanes.lanes[0].outages().iter().skip(1).map(|outage| outage.end - outage.start).sum()
    }

    fn is_violated(&self) -> bool {
        self.user.0.pane().data.frame.violation.is_some()
    }
}

fn write_across_a_crash(visitor: &mut Visitor) {
    visitor.press("c1", "Write");
    visitor.reads("c1 has written x = 7");
    let old = visitor.leader();
    visitor.fault(&old, FaultAction::Crash);
    visitor.press("c1", "Write");
    visitor.ends_with("c1 has written x = 8");
    assert_ne!(visitor.leader(), old);
    visitor.reads(&format!("{} is the leader", visitor.leader()));
    assert_eq!(visitor.requests(), (2, 0));
}

#[test]
#[ignore = "slow: plays minutes of a playground"]
fn raft_write_succeeds_after_a_crash() {
    try_out("raft", 1, "Crash the leader", write_across_a_crash);
}

#[test]
#[ignore = "slow: plays minutes of a playground"]
fn raft_minority_commits_nothing() {
    try_out("raft", 2, "Write on both sides", |visitor| {
        let old = visitor.leader();
        visitor.cut_off(&[&old, visitor.follower(), "c1"]);
        visitor.press("c1", "Write");
        visitor.press("c2", "Write");
        visitor.reads("c2 has written x = 8");
        visitor.reads("Its side of the partition has no quorum");
        assert_eq!(visitor.requests(), (1, 0));
        visitor.user.act(|page, fx| FaultAction::HealAll.apply(&mut page.session, fx));
        visitor.reads("drops its uncommitted entries");
        visitor.ends_with("c1 has written x = 7");
        assert_eq!((visitor.requests(), visitor.is_violated()), ((2, 0), false));
    });
}

#[test]
#[ignore = "slow: plays minutes of a playground"]
fn raft_follower_that_times_out_wins() {
    try_out("raft", 3, "Time out a follower", |visitor| {
        let follower = visitor.follower();
        visitor.press(follower, "Time out");
        visitor.reads(&format!("{follower} wins"));
        visitor.ends_with(&format!("{follower} is the leader"));
        assert_eq!(visitor.leader(), follower);
    });
}

#[test]
#[ignore = "slow: plays minutes of a playground"]
fn zookeeper_notifies_only_the_next_candidate() {
    try_out("zookeeper", 1, "Crash the leading candidate", |visitor| {
        visitor.fault("c1", FaultAction::Crash);
        visitor.reads("c2 is notified");
        visitor.ends_with("c2 leads");
        assert_eq!(visitor.holders(), "c2");
        assert!(!visitor.has_seen("c3"));
    });
}

#[test]
#[ignore = "slow: plays minutes of a playground"]
fn zookeeper_candidate_watches_its_new_predecessor() {
    try_out("zookeeper", 2, "Crash a waiting candidate", |visitor| {
        visitor.fault("c2", FaultAction::Crash);
        visitor.ends_with("c3 owns n-2, and now watches n-0");
        let lanes = visitor.lanes();
        let queue = lanes.lanes.iter().find(|lane| matches!(lane.topic, Topic::Queue(_))).unwrap();
        let [waiter] = queue.last().value.waiters() else { panic!("{queue:?}") };
        assert_eq!((visitor.holders().as_str(), waiter.watches.as_deref()), ("c1", Some("n-0")));
    });
}

#[test]
#[ignore = "slow: plays minutes of a playground"]
fn zookeeper_restarted_leader_waits_for_its_old_session() {
    try_out("zookeeper", 3, "restart it at once", |visitor| {
        visitor.fault("c1", FaultAction::Crash);
        visitor.fault("c1", FaultAction::Crash);
        assert_eq!(visitor.holders(), "nobody");
        visitor.reads("its old one still has to expire");
        visitor.ends_with("c2 leads");
        assert_eq!(visitor.now(|topic| matches!(topic, Topic::Queue(_))), "c1 and c3");
    });
}

#[test]
#[ignore = "slow: plays minutes of a playground"]
fn etcd_tells_the_watcher() {
    try_out("etcd", 1, "watch x", |visitor| {
        visitor.press("c2", "Watch");
        visitor.press("c1", "Write");
        visitor.reads("c1 has written x");
        visitor.reads("c2 is told");
        let transcript = visitor.user.0.pane().run.simulation.timeline().transcript();
        assert!(format!("{transcript:?}").contains("PUT"), "{transcript:?}");
    });
}

#[test]
#[ignore = "slow: plays minutes of a playground"]
fn etcd_paused_leader_is_not_alone() {
    try_out("etcd", 2, "campaign", |visitor| {
        visitor.press("c1", "Campaign");
        visitor.press("c2", "Campaign");
        visitor.reads(" leads.");
        visitor.fault(&visitor.holders(), FaultAction::PauseNode);
        visitor.ends_with("c1 and c2 both believe that they lead");
        assert_eq!(visitor.holders(), "c1 and c2");
    });
}

#[test]
#[ignore = "slow: plays minutes of a playground"]
fn etcd_writes_nothing_without_a_quorum() {
    try_out("etcd", 3, "Crash two servers", |visitor| {
        visitor.fault("s1", FaultAction::Crash);
        visitor.fault("s2", FaultAction::Crash);
        visitor.press("c1", "Write");
        visitor.reads("c1 does not know whether “put x 7” took effect");
        visitor.ends_with("No quorum");
        assert_eq!(visitor.requests(), (0, 1));
    });
}

#[test]
fn paxos_first_value_stays_chosen() {
    try_out("paxos", 1, "propose another", |visitor| {
        visitor.press("c1", "Propose");
        visitor.reads("pizza is chosen");
        visitor.press("c2", "Propose");
        visitor.ends_with("“pizza” is chosen instead of its own value “sushi”");
        assert_eq!(visitor.chosen(), ["pizza"]);
    });
}

#[test]
#[ignore = "slow: plays minutes of a playground"]
fn paxos_chooses_one_of_two_values() {
    try_out("paxos", 2, "both clients propose", |visitor| {
        visitor.play_or_pause();
        visitor.press("c1", "Propose");
        visitor.press("c2", "Propose");
        visitor.play_or_pause();
        visitor.reads("is chosen");
        let [winner] = &visitor.chosen()[..] else { panic!("{:?}", visitor.chosen()) };
        visitor.watch(AFTERWARDS_S);
        visitor.ends_with(winner);
        assert_eq!(visitor.requests(), (2, 0));
    });
}

#[test]
#[ignore = "slow: plays minutes of a playground"]
fn paxos_chooses_nothing_without_a_quorum() {
    try_out("paxos", 3, "Crash two acceptors", |visitor| {
        visitor.fault("a1", FaultAction::Crash);
        visitor.fault("a2", FaultAction::Crash);
        visitor.press("c1", "Propose");
        visitor.reads("gets nothing chosen");
        visitor.ends_with("No quorum");
        assert_eq!(visitor.chosen(), [""; 0]);
    });
}

#[test]
#[ignore = "slow: plays minutes of a playground"]
fn multipaxos_does_not_repeat_phase_1() {
    try_out("multipaxos", 1, "write twice", |visitor| {
        let before = visitor.lanes().get(&Topic::Leader).unwrap().last().value.clone();
        visitor.press("c1", "Write");
        visitor.press("c1", "Write");
        visitor.reads("c1 has written x = 8");
        visitor.ends_with("no phase 1 since its election");
        // The value has the ballot.
        assert_eq!(visitor.lanes().get(&Topic::Leader).unwrap().last().value, before);
        assert_eq!(visitor.requests(), (2, 0));
    });
}

#[test]
#[ignore = "slow: plays minutes of a playground"]
fn multipaxos_successor_takes_over_the_log() {
    try_out("multipaxos", 2, "Crash the leader", write_across_a_crash);
}

#[test]
#[ignore = "slow: plays minutes of a playground"]
fn multipaxos_old_leader_cannot_commit() {
    try_out("multipaxos", 3, "Cut off the leader", |visitor| {
        let old = visitor.leader();
        visitor.cut_off(&[&old, "c1"]);
        visitor.press("c1", "Write");
        visitor.reads(&format!("{old} can no longer work as the leader"));
        visitor.reads("c1 gives up");
        visitor.ends_with("Its side of the partition has no quorum");
        assert_ne!(visitor.leader(), old);
        assert_eq!(visitor.requests(), (0, 1));
    });
}

#[test]
#[ignore = "slow: plays minutes of a playground"]
fn pbft_outvotes_a_lying_backup() {
    try_out("pbft", 1, "one backup lie", |visitor| {
        visitor.press("s2", "Lie");
        visitor.press("c1", "Write");
        visitor.reads("c1 has written x = 7");
        visitor.ends_with("matching replies");
        assert_eq!((visitor.requests(), visitor.is_violated()), ((1, 0), false));
    });
}

#[test]
#[ignore = "slow: plays minutes of a playground"]
fn pbft_replaces_a_lying_primary() {
    try_out("pbft", 2, "primary lie", |visitor| {
        visitor.press("s1", "Lie");
        visitor.press("c1", "Write");
        visitor.reads("s2 is the primary");
        visitor.ends_with("c1 has written x = 7");
        assert_eq!((visitor.leader().as_str(), visitor.is_violated()), ("s2", false));
    });
}

#[test]
fn pbft_fails_with_two_liars() {
    try_out("pbft", 3, "two backups lie", |visitor| {
        visitor.press("s2", "Lie");
        visitor.press("s3", "Lie");
        // The liars have to be the first two that agree.
        for _ in 0..6 {
            if !visitor.is_violated() {
                visitor.press("c1", "Write");
                visitor.watch(15.0);
            }
        }
        visitor.ends_with("is violated");
        assert!(visitor.is_violated());
    });
}

fn pause_the_holder(visitor: &mut Visitor) {
    visitor.press("c1", "Acquire");
    visitor.reads("c1 holds the lock");
    visitor.watch(visitor.wait_s);
    visitor.fault("c1", FaultAction::PauseNode);
    visitor.press("c2", "Acquire");
    visitor.ends_with("c1 and c2 both believe that they hold the lock");
    assert_eq!(visitor.holders(), "c1 and c2");
}

#[test]
#[ignore = "slow: plays minutes of a playground"]
fn redis_paused_holder_is_not_alone() {
    try_out("redis", 1, "pause it", pause_the_holder);
}

#[test]
#[ignore = "slow: plays minutes of a playground"]
fn redis_fencing_refuses_the_stale_write() {
    try_out("redis", 2, "Fencing on", |visitor| {
        visitor.set("fencing", "on");
        pause_the_holder(visitor);
        visitor.play_or_pause();
        visitor.reads("db1 accepts the write of c2");
        visitor.watch(visitor.wait_s);
        visitor.fault("c1", FaultAction::PauseNode);
        visitor.reads("db1 rejects the write of c1");
        visitor.ends_with("its token 1");
        let invariants = &visitor.user.0.pane().data.frame.invariants;
        let stale = invariants.iter().find(|status| status.name == "No Stale Write").unwrap();
        assert_ne!(stale.state, view_model::InvariantState::Violated);
    });
}

#[test]
#[ignore = "slow: plays minutes of a playground"]
fn redis_failover_gives_the_lock_twice() {
    try_out("redis", 3, "Sentinel", |visitor| {
        visitor.set("deployment", "sentinel");
        visitor.cut_off(&["s1", "c1"]);
        visitor.reads("becomes the master");
        visitor.press("c1", "Acquire");
        visitor.press("c2", "Acquire");
        visitor.ends_with("c1 and c2 both believe that they hold the lock");
        assert_eq!(visitor.holders(), "c1 and c2");
    });
}

#[test]
#[ignore = "slow: plays minutes of a playground"]
fn registry_lists_a_crashed_instance_for_long() {
    try_out("registry", 1, "Crash an instance", |visitor| {
        visitor.fault("i1", FaultAction::Crash);
        visitor.reads("c1 kept listing i1");
        visitor.ends_with("kept listing i1");
        assert!(20_000_000 < visitor.stale_us(), "{}", visitor.stale_us());
    });
}

#[test]
#[ignore = "slow: plays minutes of a playground"]
fn registry_drops_a_deregistered_instance_sooner() {
    try_out("registry", 2, "Deregister", |visitor| {
        visitor.press("i1", "Deregister");
        visitor.reads("does not have to wait for a timeout");
        visitor.reads("c1 drops i1");
        visitor.ends_with("s after the last action");
        assert!(visitor.stale_us() < 10_000_000, "{}", visitor.stale_us());
    });
}

#[test]
#[ignore = "slow: plays minutes of a playground"]
fn registry_callers_go_on_with_their_old_lists() {
    try_out("registry", 3, "Isolate the registry", |visitor| {
        visitor.fault("r1", FaultAction::Isolate);
        let (succeeded, _) = visitor.requests();
        visitor.reads("goes on with what it has");
        assert!(succeeded < visitor.requests().0);
        assert_eq!(visitor.requests().1, 0);
    });
}
