//! What the headlines say about the questions that students ask, and how they stay.

use playback::Seek;

use super::visitor::Visitor;
use crate::ui::intent::{FaultAction, PlaybackAction};

fn visit(system: &str) -> Visitor {
    Visitor::new(system, 1.0)
}

impl Visitor {
    pub(super) fn enter(&mut self, commands: &str) {
        self.act(|user| user.inject(commands));
    }

    /// Leaves s5 down, and three entries behind.
    fn write_without_s5(&mut self) {
        self.fault("s5", FaultAction::Crash);
        for value in 7..=9 {
            self.press("c1", "Write");
            self.reads(&format!("c1 has written x = {value}"));
        }
    }
}

#[test]
fn write_comes_to_rest_on_its_result() {
    let mut visitor = visit("raft");
    visitor.press("c1", "Write");
    visitor.reads(
        "c1 asks to write x = 7. / s1 commits entry 2 as soon as 3 of 5 servers have it on disk.",
    );
    visitor.ends_with("/ s1 leads term 1. All 5 logs agree, and x = 7.");
    visitor.ends_with("c1 has written x = 7");
}

#[test]
fn forced_timeout_is_named() {
    let mut visitor = visit("raft");
    visitor.press("s2", "Time out");
    visitor.reads("s2 is the leader");
    assert!(visitor.has_seen("forced") && !visitor.has_seen("from no leader"));
}

#[test]
fn entry_survives_its_leader() {
    let mut visitor = visit("raft");
    visitor.press("c1", "Write");
    for _ in 0..20 {
        if !visitor.user.0.captions().text().announcement().contains("s2 stores entry 2") {
            visitor.user.act(|page, fx| page.perform_playback(PlaybackAction::StepForward, fx));
        }
    }
    visitor.fault("s1", FaultAction::Crash);
    visitor.play_or_pause();
    visitor.ends_with("entry 2 has survived its leader");
    assert!(!visitor.screen().contains("entry 4"), "{}", visitor.screen());
}

#[test]
fn split_vote_is_named() {
    let mut visitor = visit("raft");
    visitor.enter("crash s1; timeout s5 election; timeout s2 election; timeout s3 election");
    visitor.reads("s2, s3 and s5 are forced to time out");
    visitor.reads("split the vote of term 2");
    visitor.ends_with("is the leader");
}

#[test]
fn repair_tells_the_rejection_and_the_step_back() {
    let mut visitor = visit("raft");
    visitor.write_without_s5();
    visitor.press("s2", "Time out");
    visitor.reads("s2 is the leader");
    visitor.fault("s5", FaultAction::Crash);
    visitor.reads("s5 catches up");
    visitor.reads("because it has no entry 4. / s2 lowers nextIndex for s5 to 4");
    visitor.ends_with("All 5 logs agree, and x = 9");
}

#[test]
fn stale_candidate_loses() {
    let mut visitor = visit("raft");
    visitor.write_without_s5();
    visitor.enter("restart s5; timeout s5 election");
    visitor.reads("refuse to vote for s5");
    visitor.reads("s5 loses the election of term 2");
    assert!(!visitor.has_seen("splits"));
}

#[test]
fn candidates_create_watch_and_write() {
    let mut visitor = visit("zookeeper");
    visitor.press("c2", "Write");
    visitor.ends_with("c2 cannot write /x, because it does not exist");
    visitor.press("c2", "Create");
    visitor.reads("c2 has created /x");
    visitor.press("c3", "Watch");
    visitor.reads("c3 reads and watches /x");
    visitor.press("c2", "Write");
    visitor.ends_with("c3 is notified that the data of /x changed. That uses up its watch");
}

#[test]
fn persistent_watch_is_not_used_up() {
    let mut visitor = visit("zookeeper");
    visitor.enter("c3 addWatch /x");
    visitor.press("c2", "Create");
    visitor.reads("c3 is notified");
    assert!(!visitor.has_seen("uses up"));
}

#[test]
fn own_znodes_keep_the_order_of_candidates() {
    let mut visitor = visit("zookeeper");
    visitor.enter("c2 create -s -e /n-");
    visitor.reads("c2 has created");
    visitor.enter("c1 create -s -e /n-");
    visitor.reads("c1 has created");
    let layout = &visitor.user.0.pane().data.layout;
    assert!([3, 4, 5].map(|client| layout.placement(client).unwrap().centre.x).is_sorted());
}

#[test]
fn isolated_registry_moves_no_node() {
    let mut visitor = visit("registry");
    let centres = |visitor: &Visitor| -> Vec<_> {
        let layout =
            render::layout::arrange(&visitor.user.0.pane().data.frame.scene, 1240.0, 400.0);
        layout.placements.iter().map(|node| node.centre).collect()
    };
    let before = centres(&visitor);
    visitor.fault("r1", FaultAction::Isolate);
    assert_eq!(centres(&visitor), before);
}

#[test]
fn endless_campaign_keeps_one_headline() {
    let mut visitor = visit("raft");
    visitor.fault("s5", FaultAction::Isolate);
    visitor.reads("asks for votes in term 2");
    visitor.ends_with("s1 leads term 1, and s5 is cut off");
    assert_eq!(visitor.user.0.pane().run.simulation.headlines(u64::MAX, 9).len(), 4);
}

#[test]
fn rewind_shows_the_wording_of_that_moment() {
    let mut visitor = visit("zookeeper");
    visitor.fault("s3", FaultAction::Crash);
    let mut screens = Vec::new();
    for _ in 0..50 {
        visitor.user.frame();
        let pane = visitor.user.0.pane();
        screens.push((pane.position().step, pane.run.simulation.captions().narration()));
    }
    assert!(format!("{screens:?}").contains("c1, c2 and c3"), "{screens:?}");
    for (step, wording) in screens {
        visitor.user.act(|page, fx| page.session.seek(Seek::AfterStep(step), fx));
        assert_eq!(visitor.user.0.pane().data.frame.narration.clone(), wording);
    }
}

#[test]
fn screen_reader_gets_each_headline_once() {
    let mut visitor = visit("raft");
    visitor.fault("s1", FaultAction::Crash);
    let mut announced = Vec::new();
    for frame in 0..80 {
        if frame == 70 {
            visitor.play_or_pause();
        }
        announced.push(visitor.user.0.announcer.text.to_string());
        visitor.user.frame();
    }
    announced.dedup();
    for words in ["s1 crashes", "for votes in term 2", "wins term 2", "is the leader"] {
        assert_eq!(announced.concat().matches(words).count(), 1, "{words}: {announced:#?}");
    }
}
