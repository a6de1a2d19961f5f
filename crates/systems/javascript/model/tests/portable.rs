//! Records the native digests that `e2e/lib/user-node.mjs` expects of each browser.

use playback::{Seek, Simulation, StopReason};

#[test]
#[ignore = "slow: plays runs in JavaScript"]
fn digests_survive_rewind_and_branch() {
    synod_javascript_model::install_engine(javascript_engine::execute);
    let saved = run_format::read(include_str!("portable/run.toml")).unwrap();
    let mut run = Simulation::open(synod_javascript_model::ENTRY.system, &saved).unwrap();
    let digest_at = |run: &mut Simulation, at_us| {
        assert_eq!(run.seek(Seek::To(at_us), u32::MAX).stop, StopReason::Reached);
        run.position().digest
    };
    let played = digest_at(&mut run, 2_000_000);
    let rewound = digest_at(&mut run, 700_000);
    run.intervene("crash s2").unwrap();
    digest_at(&mut run, 1_200_000);
    run.intervene("restart s2").unwrap();
    let branched = digest_at(&mut run, 2_000_000);
    let digests = format!("played {played}\nrewound {rewound}\nbranched {branched}\n");
    assert_eq!(digests, include_str!("portable/digests.txt"));
}
