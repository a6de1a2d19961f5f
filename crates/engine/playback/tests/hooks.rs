//! Assumptions, counters, role aliases, node groups and faults that a system declares.

use run_format::SavedRun;
use scene::Window;
use synod_playback::{OpensAt, Seek, Simulation};
use verify::fuzz::{FuzzRun, Fuzzer, Report};
use verify::model_check::{Bounds, ModelChecker};
use view_model::Selection;

use crate::echo::Echo;

fn after(commands: &[&str]) -> Simulation {
    let mut simulation = Simulation::open(&Echo, &SavedRun::new("echo")).expect("it opens");
    for (second, command) in (1..).zip(commands) {
        simulation.seek(Seek::To(second * 1_000_000), u32::MAX);
        simulation.intervene(command).expect(command);
    }
    simulation
}

#[test]
fn expected_violation_does_not_mask_unexpected() {
    let frame = after(&["c1 late", "c1 hello"]).frame(Window::default());
    assert_eq!(frame.invariants[0].assumptions, ["Nothing is late"]);
    assert_eq!(frame.violation.unwrap().broken_assumption.unwrap(), "It was late.");
    assert!(frame.invariants[0].broken_assumption.is_some());
    for commands in [["c1 late", "c1 wrong"], ["c1 wrong", "c1 late"]] {
        let frame = after(&commands).frame(Window::default());
        assert_eq!(frame.violation.unwrap().evidence, "wrong");
        assert_eq!(frame.invariants[0].broken_assumption, None);
    }
}

#[test]
fn model_check_skips_expected_violation() {
    let found = |workload: &[&str]| {
        let workload = workload.iter().map(ToString::to_string).collect();
        let bounds = Bounds { workload, ..Bounds::default() };
        let mut check =
            (ModelChecker::of::<Echo>().start)(&SavedRun::new("echo"), &bounds).unwrap();
        check.advance(u64::MAX);
        check.counterexample().map(|found| found.message.clone())
    };
    assert_eq!(found(&["c1 late"]), None);
    assert_eq!(found(&["c1 late", "c1 wrong"]).unwrap(), "wrong");
}

#[test]
#[ignore = "slow: shrinks runs, or replays their variants"]
fn fuzzer_shrinks_to_unexpected_violation() {
    let fuzzer = Fuzzer::of::<Echo>(&[], &[]);
    let outcomes: Vec<FuzzRun> = (0..40).map(|seed| (fuzzer.run)(seed, None)).collect();
    let has = |it: &FuzzRun, command| it.run.interventions.iter().any(|it| it.command == command);
    let runs = |command| outcomes.iter().filter(|it| has(it, command)).count() as u64;
    let mut report = Report::new(&[], &[]);
    outcomes.iter().for_each(|outcome| report.add(outcome));
    assert_eq!((report.expected["Validity"], report.failed), (runs("c1 late"), runs("c1 wrong")));
    assert_eq!(report.faults.iter().find(|it| it.name == "late").unwrap().runs, runs("c1 late"));
    assert!(outcomes.iter().any(|it| it.failure.is_none() && has(it, "c1 repaired")));

    let both = outcomes.iter().find(|it| it.failure.is_some() && !it.excuses.is_empty()).unwrap();
    let (timed, _) = (fuzzer.shrink)(&both.run, "Validity");
    let untimed = (ModelChecker::of::<Echo>().shrink)(&both.run).unwrap().run;
    for run in [timed, untimed] {
        let commands: Vec<_> = run.interventions.iter().map(|it| &it.command).collect();
        assert_eq!(commands, ["c1 wrong"]);
    }
}

#[test]
fn seeking_back_restores_custom_counter() {
    let mut simulation = after(&["c1 a", "c1 b"]);
    for (at_us, total) in [(3_000_000, "2"), (1_500_000, "1")] {
        simulation.seek(Seek::To(at_us), u32::MAX);
        let row = simulation.frame(Window::default()).metrics.rows().remove(0);
        assert_eq!((&*row.label, &*row.value), ("Outputs", total));
    }
    let signal =
        simulation.metrics().series().signals.into_iter().find(|it| it.label == "Outputs").unwrap();
    assert_eq!((&*signal.name, signal.help), ("echo_outputs_total", Some("Commands echoed")));
    assert_eq!([0, 15, 25].map(|index| signal.values[index]), [0, 1, 2].map(Some));
}

#[test]
fn role_alias_is_not_replaced_in_arguments() {
    let saved = after(&["holder send it to leader", "pause holder"]).save(OpensAt::Start);
    let commands: Vec<_> = saved.interventions.iter().map(|it| &it.command).collect();
    assert_eq!(commands, ["c1 send it to leader", "pause c1"]);
}

#[test]
fn disk_faults_require_disk() {
    let mut simulation = after(&["c1 hello"]);
    let disk_faults = [0, 1, 2].map(|node| {
        let menu = simulation.faults().menu(Some(&Selection::Actor(node)));
        let actions = menu.into_iter().flat_map(|it| it.actions);
        actions.filter(|it| matches!(&*it.verb, "power" | "fsync" | "stall" | "wipe")).count()
    });
    assert_eq!(disk_faults, [4, 0, 0]);
    assert!(simulation.intervene("wipe cache1").is_err());
}
