//! Two servers that missed each other's votes must elect a leader, even while a third one, which
//! receives nothing, keeps resending its vote.

use playback::{Seek, Simulation, StopReason};
use scene::Window;
use sim::delay::Delay;
use synod_zookeeper_model::ENTRY;

use crate::support::saved_run;

#[test]
fn jitter_breaks_resend_lockstep() {
    let script = [
        (500, "cut s1 > s3"),
        (500, "cut s2 > s3"),
        (500, "cut s1 s2"),
        (20_000, "reconnect s1 s2"),
    ];
    let mut run = saved_run(&[], &script);
    // All messages take equally long, and all resend timers have the same maximum.
    run.network.delay = Delay::Constant { us: 2_000 };
    let mut simulation = Simulation::open(ENTRY.system, &run).unwrap();
    let mut leaders = |ms: u64| {
        while simulation.seek(Seek::To(ms * 1_000), 10_000).stop == StopReason::StepLimit {}
        let frame = simulation.frame(Window::default());
        assert!(frame.skipped.is_empty(), "{:?}", frame.skipped);
        frame.scene.actors.iter().filter(|actor| actor.role == "Leader").count()
    };
    assert_eq!(leaders(19_000), 0, "no two servers are connected");
    assert_eq!(leaders(50_000), 1);
}
