//! Under a lasting fault, steps grow linearly and messages do not pile up.

use crate::harness::TestRun;

#[test]
#[ignore = "slow: plays long runs"]
fn steps_grow_linearly_under_faults() {
    let common = ["pause s1", "crash s1", "clog c1", "pause db1", "flap s1 off 5s on 5s"];
    let single = common.map(|fault| ("single", fault));
    let redlock = common.map(|fault| ("redlock", fault));
    let sentinel = common.into_iter().chain(["pause s2", "pause sen1", "clog s1 s2"]);
    let cases = sentinel.map(|fault| ("sentinel", fault)).chain(single).chain(redlock);
    // This stride reaches each deployment, with another fault in each.
    for (deployment, fault) in test_tier::share(cases, 7, 2) {
        let mut sim = TestRun::new(&format!("deployment={deployment} think=1s work=1s"));
        let short = sim.inject(fault).wait(100_000).frame();
        let long = sim.wait(900_000).frame();
        assert!(long.position.step <= 12 * short.position.step, "{deployment}: {fault}");
        assert!(long.scene.packets.len() <= 150, "{deployment}: {fault}");
    }
}
