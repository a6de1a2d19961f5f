//! The shortest scripts by hand that show the effect of each flaw. A run that fuzzing finds and
//! shrinks (`docs/results/bugs/zookeeper.md`) has at most a fifth more interventions. Scripts
//! without a clock are in `model_check.rs`.

use lab::{Stop, Travel};
use run_format::{Intervention, SavedRun, Setting, link};
use synod_zookeeper_model::ENTRY;

/// A run by hand, with default settings, network and disks. Of the three servers, s3 is elected
/// first, because the votes differ only in the server id. It leads from 134 ms on, and creates the
/// transactions that open the clients' sessions from 215 ms on.
struct MinimalScript {
    bug: &'static str,
    invariant: &'static str,
    clients: &'static str,
    /// Times in milliseconds, each with its intervention.
    script: &'static [(u64, &'static str)],
}

const SCRIPTS: &[MinimalScript] = &[
    MinimalScript {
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
    MinimalScript {
        bug: "counter-only",
        invariant: "Primary integrity",
        clients: "3",
        script: &[
            // Three sessions are transactions of epoch 1. The client that was at s3 opens a session
            // at another server: the first transaction of epoch 2, which s2 leads.
            (255, "partition s3 | s1 s2 c1 c2 c3"),
            // Now s1 and s3 hear each other. s3 has counted to three, s1 to one, so s3 leads.
            (1_000, "partition s2 | s1 s3 c1 c2 c3"),
        ],
    },
    MinimalScript {
        bug: "no-trunc",
        invariant: "Total order",
        clients: "3",
        script: &[
            // s3 has just made a transaction of the third session, which nobody else has got.
            (230, "isolate s3"),
            // The others elect s2, which tells s3 to truncate the third session. s3 keeps it, and
            // delivers it at the place of the first transaction of epoch 2.
            (400, "heal s3"),
        ],
    },
    MinimalScript {
        bug: "serve-without-quorum",
        invariant: "Live quorum",
        clients: "3",
        // s3 leads, and continues to lead alone.
        script: &[(500, "isolate s3")],
    },
    MinimalScript {
        bug: "global-sequence",
        invariant: "Sequence numbers",
        clients: "1",
        script: &[
            // The root has had a child, which was not sequential.
            (500, "c1 create /a"),
            // So this is its second child, but is numbered as the first sequential node.
            (600, "c1 create -s /n-"),
        ],
    },
    MinimalScript {
        bug: "list-then-watch",
        invariant: "No lost wakeup",
        clients: "2",
        script: &[
            // The client that c2 has to wait for.
            (500, "c1 lock /lock"),
            // At 977 ms c2 hears that c1's node is before its own, and asks for a watch on that.
            (800, "c2 lock /lock"),
            // c2's server has listed both, and deletes that of c1 before it is asked for the watch.
            (920, "c1 release"),
        ],
    },
    MinimalScript {
        bug: "ignore-owner",
        invariant: "Session ownership",
        clients: "1",
        script: &[
            // The node of c1 is being created.
            (500, "c1 elect /election"),
            // Before the answer arrives, c1 begins another session, in which it finds that node.
            (550, "c1 renew"),
        ],
    },
    MinimalScript {
        bug: "act-while-suspended",
        invariant: "Step down on disconnect",
        clients: "1",
        script: &[
            // At 900 ms c1 leads.
            (500, "c1 elect /election"),
            (900, "isolate c1"),
        ],
    },
    MinimalScript {
        bug: "serve-ahead-client",
        invariant: "Single system image",
        clients: "1",
        script: &[
            // s2 leads epoch 2, and c1 connects to it with its old session.
            (540, "crash s3"),
            // With the answer c1 has seen the beginning of epoch 2, which only a leader applies.
            (1_500, "c1 get /"),
            // s1 has applied nothing of epoch 2.
            (1_600, "c1 connect s1"),
        ],
    },
    MinimalScript {
        bug: "follower-expiry",
        invariant: "No early expiry",
        clients: "3",
        // c2 has been at s2, and has pinged there. s2 hears nothing more of it.
        script: &[(1_000, "c2 connect s1")],
    },
];

impl MinimalScript {
    fn run(&self) -> SavedRun {
        let setting = |(key, value): (&str, &str)| Setting { key: key.into(), value: value.into() };
        let intervention = |(ms, command): &(u64, &str)| Intervention {
            at_us: ms * 1_000,
            nth: 0,
            words: (*command).to_owned(),
        };
        SavedRun {
            config: [("clients", self.clients), ("flaw", self.bug)].map(setting).to_vec(),
            interventions: self.script.iter().map(intervention).collect(),
            until_us: 6_000_000,
            ..SavedRun::new("zookeeper")
        }
    }
}

/// The first violated invariant, if any, and the number of interventions that could not be made.
fn play(run: &SavedRun) -> (Option<String>, usize) {
    let mut simulation = (ENTRY.open)(run).expect("the run is valid");
    let stop = loop {
        match simulation.travel(Travel::To(run.until_us), 1_000_000).stop {
            Stop::Budget | Stop::PausePoint => {}
            stop @ (Stop::Violation | Stop::Reached | Stop::Quiet | Stop::TimedOut) => break stop,
        }
    };
    let frame = simulation.frame(lab::Window::default());
    assert_eq!(frame.violation.is_some(), stop == Stop::Violation);
    (frame.violation.map(|violation| violation.invariant), frame.skipped.len())
}

#[test]
fn every_injected_bug_has_a_script_that_violates_one_of_its_invariants() {
    assert!(SCRIPTS.iter().map(|script| script.bug).eq(ENTRY.flaws.iter().map(|bug| bug.name)));
    for (script, bug) in SCRIPTS.iter().zip(ENTRY.flaws) {
        assert!(bug.breaks.contains(&script.invariant), "{}", bug.name);
        let expected = (Some(script.invariant.to_owned()), 0);
        assert_eq!(play(&script.run()), expected, "{}", bug.name);
    }
}

#[test]
fn the_same_scripts_violate_nothing_without_the_bug() {
    for script in SCRIPTS {
        let mut correct = script.run();
        correct.config.retain(|setting| setting.key != "flaw");
        assert_eq!(play(&correct), (None, 0), "{}", script.bug);
    }
}

#[test]
fn nothing_of_a_script_can_be_left_out() {
    for script in SCRIPTS {
        for (index, (_, command)) in script.script.iter().enumerate() {
            let mut without = script.run();
            without.interventions.remove(index);
            let (violated, _) = play(&without);
            assert_ne!(
                violated.as_deref(),
                Some(script.invariant),
                "{} without {command}",
                script.bug
            );
        }
    }
}

#[test]
fn a_shrunk_fuzz_run_is_about_as_short_as_the_script() {
    let document = include_str!("../../../../../docs/results/bugs/zookeeper.md");
    for script in SCRIPTS {
        let (_, section) =
            document.split_once(&format!("\n## {}\n", script.bug)).expect("it is there");
        let text = section.lines().find(|line| line.starts_with("#s=")).expect("it has a link");
        let run = link::decode(text).expect("it can be read");
        assert_eq!(play(&run).0.as_deref(), Some(script.invariant), "{}", script.bug);
        let (shrunk, minimal) = (run.interventions.len(), script.script.len());
        assert!(5 * shrunk <= 6 * minimal, "{}: {shrunk}, and {minimal} by hand", script.bug);
    }
}
