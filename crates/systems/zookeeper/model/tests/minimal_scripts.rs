//! A hand-written minimal script for each injected bug. A shrunk fuzz run
//! (`crates/cli/tests/bugs/zookeeper.md`) has at most a fifth more interventions. The scripts with a
//! stopped clock are in `model_check.rs`.

use playback::{Seek, Simulation, StopReason};
use run_format::{SavedRun, link};
use synod_zookeeper_model::ENTRY;

use crate::support::saved_run;

/// A script for the default settings, network and disks. Of the three servers, s3 is elected first,
/// because the votes differ only in the server id. It leads from 134 ms on, and proposes the
/// clients' sessions from 215 ms on.
struct Case {
    bug: &'static str,
    invariant: &'static str,
    clients: &'static str,
    /// Times in milliseconds, each with its intervention.
    script: &'static [(u64, &'static str)],
}

const SCRIPTS: &[Case] = &[
    Case {
        bug: "ack-before-disk",
        invariant: "Durable on a quorum",
        clients: "1",
        script: &[
            // c1 is about to ask s3 for a session. Both followers acknowledge it at once, but
            // neither has it on disk when s3 delivers it. One fast disk would make two of three.
            (200, "fsync s1 constant 500ms"),
            (200, "fsync s2 constant 500ms"),
        ],
    },
    Case {
        bug: "counter-only",
        invariant: "Primary integrity",
        clients: "3",
        script: &[
            // Three sessions are transactions of epoch 1. The client that was at s3 opens a session
            // at another server: the first transaction of epoch 2, which s2 leads.
            (255, "partition s3 | s1 s2 c1 c2 c3"),
            // Now s1 and s3 are connected. The zxid counter of s3 is 3 and that of s1 is 1, so s3
            // leads.
            (1_000, "partition s2 | s1 s3 c1 c2 c3"),
        ],
    },
    Case {
        bug: "no-trunc",
        invariant: "Total order",
        clients: "3",
        script: &[
            // s3 has just proposed the third session, which no other server has received.
            (230, "isolate s3"),
            // The others elect s2, which should make s3 truncate the third session. s3 keeps it,
            // and delivers it at the index of the first transaction of epoch 2.
            (400, "reconnect s3"),
        ],
    },
    Case {
        bug: "serve-without-quorum",
        invariant: "Live quorum",
        clients: "3",
        // s3 leads, and continues to lead alone.
        script: &[(500, "isolate s3")],
    },
    Case {
        bug: "global-sequence",
        invariant: "Sequence numbers",
        clients: "1",
        script: &[
            // The root has had a child, which was not sequential.
            (500, "c1 create /a"),
            // This is its second child, but is numbered as the first sequential znode.
            (600, "c1 create -s /n-"),
        ],
    },
    Case {
        bug: "list-then-watch",
        invariant: "No lost wakeup",
        clients: "2",
        script: &[
            // The client that c2 has to wait for.
            (500, "c1 lock /lock"),
            // At 977 ms c2 learns that c1's znode is its predecessor, and requests a watch on it.
            (800, "c2 lock /lock"),
            // c2's server has listed both, and deletes c1's znode before the watch request arrives.
            (920, "c1 release"),
        ],
    },
    Case {
        bug: "ignore-owner",
        invariant: "Session ownership",
        clients: "1",
        script: &[
            // The znode of c1 is being created.
            (500, "c1 elect /election"),
            // Before the reply arrives, c1 opens another session, in which it finds that znode.
            (550, "c1 renew"),
        ],
    },
    Case {
        bug: "act-while-suspended",
        invariant: "Step down on disconnect",
        clients: "1",
        script: &[
            // At 900 ms c1 leads.
            (500, "c1 elect /election"),
            (900, "isolate c1"),
        ],
    },
    Case {
        bug: "serve-ahead-client",
        invariant: "Single system image",
        clients: "1",
        script: &[
            // s2 leads epoch 2, and c1 connects to it with its old session.
            (540, "crash s3"),
            // The reply shows c1 the start of epoch 2, which only a leader applies.
            (1_500, "c1 get /"),
            // s1 has applied nothing of epoch 2.
            (1_600, "c1 connect s1"),
        ],
    },
    Case {
        bug: "follower-expiry",
        invariant: "No early expiry",
        clients: "3",
        // c2 has sent pings to s2, which receives no more of them after this.
        script: &[(1_000, "c2 connect s1")],
    },
];

impl Case {
    fn run(&self) -> SavedRun {
        let settings = [("clients", self.clients), (run_format::BUG_KEY, self.bug)];
        SavedRun { until_us: 6_000_000, ..saved_run(&settings, self.script) }
    }
}

/// The first violated invariant, if any, and the number of skipped interventions.
fn play(run: &SavedRun) -> (Option<String>, usize) {
    let mut simulation = Simulation::open(ENTRY.system, run).expect("the run is valid");
    let stop = loop {
        match simulation.seek(Seek::To(run.until_us), 1_000_000).stop {
            StopReason::StepLimit | StopReason::ScriptedStop => {}
            stop @ (StopReason::Violation
            | StopReason::Reached
            | StopReason::Idle
            | StopReason::TimedOut) => break stop,
        }
    };
    let frame = simulation.frame(scene::Window::default());
    assert_eq!(frame.violation.is_some(), stop == StopReason::Violation);
    (frame.violation.map(|violation| violation.invariant), frame.skipped.len())
}

#[test]
fn scripts_trigger_every_bug() {
    assert!(SCRIPTS.iter().map(|case| case.bug).eq(ENTRY.bugs.iter().map(|bug| bug.name)));
    for (case, bug) in SCRIPTS.iter().zip(ENTRY.bugs) {
        assert!(bug.violates.contains(&case.invariant), "{}", bug.name);
        let expected = (Some(case.invariant.to_owned()), 0);
        assert_eq!(play(&case.run()), expected, "{}", bug.name);
    }
}

#[test]
fn scripts_pass_without_bug() {
    for case in SCRIPTS {
        let mut correct = case.run();
        correct.config.retain(|setting| setting.key != run_format::BUG_KEY);
        assert_eq!(play(&correct), (None, 0), "{}", case.bug);
    }
}

#[test]
#[ignore = "slow: shrinks runs, or replays their variants"]
fn scripts_are_minimal() {
    for case in SCRIPTS {
        for (index, (_, command)) in case.script.iter().enumerate() {
            let mut without = case.run();
            without.interventions.remove(index);
            let (violated, _) = play(&without);
            assert_ne!(violated.as_deref(), Some(case.invariant), "{} without {command}", case.bug);
        }
    }
}

#[test]
fn shrunk_runs_are_nearly_minimal() {
    let document = include_str!("../../../../cli/tests/bugs/zookeeper.md");
    for case in SCRIPTS {
        let (_, section) =
            document.split_once(&format!("\n## {}\n", case.bug)).expect("the bug has a section");
        let text =
            section.lines().find(|line| line.starts_with("#s=")).expect("the section has a link");
        let run = link::decode(text).expect("the link is valid");
        assert_eq!(play(&run).0.as_deref(), Some(case.invariant), "{}", case.bug);
        let (shrunk, minimal) = (run.interventions.len(), case.script.len());
        assert!(5 * shrunk <= 6 * minimal, "{}: {shrunk} shrunk, {minimal} minimal", case.bug);
    }
}
