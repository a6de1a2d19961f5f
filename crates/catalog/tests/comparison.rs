//! A run in another system has the same faults at the same times, and what that does not know is
//! named; two runs of one system part at one step.

#![expect(clippy::unwrap_used, reason = "a test fails by panicking")]

use lab::{PlanState, Simulation, Stop, Travel, Window, first_difference};
use sim::saved::{Expect, SavedRun, file, link, pair};
use synod_catalog::{Counterpart, SYSTEMS, comparisons, counterpart, find};

const UNTIL_US: u64 = 5_000_000;

fn scenario(system: &str, slug: &str) -> SavedRun {
    let scenarios = find(system).unwrap().scenarios;
    file::read(scenarios.iter().find(|scenario| scenario.slug == slug).unwrap().toml).unwrap()
}

fn open(saved: &SavedRun) -> Box<dyn Simulation> {
    (find(&saved.lab).unwrap().open)(saved).unwrap()
}

/// The faults and commands of the script that happened, with their times.
fn done(saved: &SavedRun) -> Vec<(u64, String)> {
    let mut run = open(saved);
    while !matches!(run.travel(Travel::To(UNTIL_US), 100_000).stop, Stop::Reached | Stop::Quiet) {}
    let plan = run.frame(Window::default()).plan.into_iter();
    let done = plan.filter_map(|plan| {
        let PlanState::Done(us) = plan.state else { return None };
        (!plan.words.is_empty()).then_some((us, plan.words))
    });
    done.collect()
}

#[test]
fn another_system_has_the_same_faults_at_the_same_times() {
    let raft = scenario("raft", "leader-crash");
    let Counterpart { run, left_out } = counterpart(&raft, find("multipaxos").unwrap()).unwrap();
    assert_eq!(left_out, Vec::<String>::new());
    assert!(!done(&raft).is_empty());
    assert_eq!(done(&run), done(&raft));
    assert_eq!((run.seed, run.network), (raft.seed, raft.network));
}

#[test]
fn what_another_system_cannot_do_is_named() {
    let raft = scenario("raft", "transfer");
    let Counterpart { run, left_out } = counterpart(&raft, find("pbft").unwrap()).unwrap();
    assert!(left_out.iter().any(|left| left.contains("transfer")), "{left_out:?}");
    assert!(open(&run).travel(Travel::To(UNTIL_US), 1_000_000).stop != Stop::Budget);
}

#[test]
fn every_scenario_has_a_counterpart_in_every_system() {
    for from in SYSTEMS {
        for scenario in from.scenarios {
            let saved = file::read(scenario.toml).unwrap();
            for to in SYSTEMS {
                let other = counterpart(&saved, to);
                assert!(other.is_ok(), "{} in {}: {other:?}", scenario.slug, to.title);
            }
        }
    }
}

#[test]
fn two_runs_part_at_the_first_step_that_differs() {
    let one = scenario("raft", "leader-crash");
    let mut other = one.clone();
    assert_eq!(first_difference([open(&one).as_mut(), open(&other).as_mut()], 3_000), None);
    other.seed += 1;
    let mut runs = [open(&one), open(&other)];
    let [first, second] = &mut runs;
    let difference = first_difference([first.as_mut(), second.as_mut()], 3_000).unwrap();
    let mut digests = |step| {
        runs.each_mut().map(|run| {
            run.travel(Travel::AfterStep(step), 100_000);
            run.position().digest
        })
    };
    let [one, other] = digests(difference.step - 1);
    assert_eq!(one, other);
    let [one, other] = digests(difference.step);
    assert_ne!(one, other);
    assert_ne!(difference.sentences[0], "");
}

#[test]
fn every_comparison_of_the_gallery_goes_as_it_says() {
    for card in comparisons() {
        let title = &card.title;
        let with = card.with.expect("a comparison has two runs");
        assert!((2..=4).contains(&card.run.questions.len()), "{title}");
        assert!(
            card.run.script.iter().any(|action| !action.ask.is_empty()),
            "{title} asks something"
        );
        assert!(pair::encode(&card.run, &with).len() <= 2 * link::LINK_MAX, "{title}");
        for saved in [&card.run, &with] {
            assert_eq!(saved.until_us, card.run.until_us, "{title}: both end together");
            let mut run = open(saved);
            while run.travel(Travel::To(saved.until_us), 100_000).stop != Stop::Reached {}
            let frame = run.frame(Window::default());
            for action in &frame.plan {
                assert!(matches!(action.state, PlanState::Done(_)), "{title}: {action:?}");
            }
            let violation = frame.violation.map(|violation| violation.invariant);
            let expected = match &saved.expect {
                Some(Expect::Breaks(invariant)) => Some(invariant.clone()),
                Some(Expect::Holds) | None => None,
            };
            assert_eq!(violation, expected, "{title}");
        }
    }
}
