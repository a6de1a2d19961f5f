//! The message labels and vote counts that the UI shows.

use scene::Tally;

use crate::harness::TestRun;

/// The tags of the messages in flight just after a command.
fn tags_after(sim: &mut TestRun, command: &str) -> Vec<String> {
    assert_eq!(sim.0.intervene(command), Ok(()));
    let tags = sim.frame().scene.packets.into_iter().map(|packet| packet.tag).collect();
    sim.wait(10);
    tags
}

#[test]
fn command_labels_are_abbreviated() {
    let mut sim = TestRun::new("");
    assert_eq!(tags_after(&mut sim, "c1 acquire"), ["SET lock NX PX"]);
    assert_eq!(tags_after(&mut sim, "c1 release"), ["compare-and-delete"]);
    let long = tags_after(&mut sim, "c1 SET key 0123456789012345678901234567890");
    assert_eq!(long, ["SET key 012345678901234…"]);
}

#[test]
fn lone_sentinel_lacks_odown_quorum() {
    let mut sim = TestRun::new("deployment=sentinel");
    sim.inject("crash sen2; crash sen3; crash s1").wait(10_000);
    assert_eq!(sim.actor("sen1").tally, Some(Tally::new("agree", 1, 3, 2)));
}
