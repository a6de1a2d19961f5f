//! Under a permanent fault, the step count grows linearly and requests do not accumulate.

use super::TestCluster;

#[test]
#[ignore = "slow: plays long runs"]
fn steps_grow_linearly_under_faults() {
    for fault in [
        "crash s2; crash s3",
        "pause s1",
        "isolate s1",
        "clog c1",
        "fsync s1 constant 10s",
        "flap s1 off 3s on 3s",
    ] {
        let mut test =
            TestCluster::new("think=1s workload=mixed recipe=lock work=1s storage=fenced");
        let short = test.act(fault).wait(30_000).run.world().steps();
        let world = test.wait(270_000).run.world();
        assert!(world.steps() <= 12 * short, "{fault}: {short}, {}", world.steps());
        assert!(test.member(1).pending().count() <= 50, "{fault}");
    }
}

/// The history is never compacted here, and a flapping member installs snapshots repeatedly.
#[test]
#[ignore = "slow: plays long runs"]
fn snapshots_allocate_linearly() {
    for action in ["c1 put a 1", "flap s3 off 2s on 1s"] {
        let allocated = |ms| {
            let run = || {
                let mut test = TestCluster::new("snapshot-count=20 think=50ms workload=writes");
                assert!(400 < test.act(action).wait(ms).member(1).raft().log().start());
            };
            allocation_counter::measure(run).bytes_total
        };
        let (short, long) = (allocated(15_000), allocated(150_000));
        assert!(long <= 12 * short, "{action}: {short} bytes, then {long}");
    }
}
