//! Comparisons: translating a run to another system, listing the differences, finding the first
//! divergent step, and the built-in comparisons.

use playback::{OpensAt, Seek, StopReason, first_difference};
use run_format::{Expect, SavedRun, Trigger, file, link, pair};
use synod_catalog::batch::Batch;
use synod_catalog::job::{Job, JobProgress, Request};
use synod_catalog::{Counterpart, SYSTEMS, Seeds, comparisons, counterpart, differences, find};
use view_model::{ActionStatus, Selection};

use crate::harness::{Sim, scenario};

const UNTIL_US: u64 = 5_000_000;

/// The faults and commands of the script that happened, with their times.
fn executed_actions(saved: &SavedRun, until_us: u64) -> Vec<(u64, String)> {
    let script = Sim::played(&SavedRun { until_us, ..saved.clone() }).frame().script.into_iter();
    let done = script.filter_map(|action| {
        let ActionStatus::Done(us) = action.state else { return None };
        (!action.command.is_empty()).then_some((us, action.command))
    });
    done.collect()
}

#[test]
fn translation_keeps_fault_times() {
    let raft = scenario("leader-crash");
    let Counterpart { run, omitted } = counterpart(&raft, find("multipaxos").unwrap()).unwrap();
    assert_eq!(omitted, Vec::<String>::new());
    assert!(!executed_actions(&raft, UNTIL_US).is_empty());
    assert_eq!(executed_actions(&run, UNTIL_US), executed_actions(&raft, UNTIL_US));
    assert_eq!((run.seed, run.network), (raft.seed, raft.network));
}

#[test]
fn translation_lists_unsupported_actions() {
    let raft = scenario("transfer");
    let Counterpart { run, omitted } = counterpart(&raft, find("pbft").unwrap()).unwrap();
    assert!(omitted.iter().any(|command| command.contains("transfer")), "{omitted:?}");
    assert_ne!(Sim::open(&run).0.seek(Seek::To(UNTIL_US), 1_000_000).stop, StopReason::StepLimit);
}

#[test]
#[ignore = "slow: plays long or many runs"]
fn scenarios_translate_to_every_system() {
    for from in SYSTEMS {
        // In the default tier each scenario has another of the systems, until all have had a turn.
        let count = test_tier::pick(SYSTEMS.len(), usize::MAX);
        for (index, scenario) in from.scenarios.iter().take(count).enumerate() {
            let saved = file::read(scenario.toml).unwrap();
            for to in test_tier::share(SYSTEMS, SYSTEMS.len(), index) {
                let other = counterpart(&saved, to);
                assert!(other.is_ok(), "{} in {}: {other:?}", scenario.slug, to.title);
            }
        }
    }
}

#[test]
fn finds_first_divergent_step() {
    let one = scenario("leader-crash");
    let mut other = one.clone();
    let open = |run: &SavedRun| Sim::open(run).0;
    assert_eq!(first_difference([&mut open(&one), &mut open(&other)], 3_000), None);
    other.seed += 1;
    let mut runs = [open(&one), open(&other)];
    let [first, second] = &mut runs;
    let difference = first_difference([first, second], 3_000).unwrap();
    let mut digests = |step| {
        runs.each_mut().map(|run| {
            run.seek(Seek::AfterStep(step), 100_000);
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
#[ignore = "slow: plays long or many runs"]
fn comparisons_match_their_scripts() {
    for card in comparisons() {
        let title = &card.title;
        let second = card.second_run.expect("a comparison has two runs");
        assert!((2..=4).contains(&card.run.questions.len()), "{title}");
        let has_question = card.run.script.iter().any(|it| !it.question.is_empty());
        assert!(has_question, "{title} has no question");
        let last = card.run.script.last().unwrap();
        assert!(last.is_stop() && !last.caption.is_empty(), "{title} concludes");
        assert_eq!(last.trigger, Trigger::At(card.run.until_us), "{title} concludes at its end");
        assert!(pair::encode(&card.run, &second).len() <= 2 * link::LINK_MAX, "{title}");
        for saved in [&card.run, &second] {
            assert_eq!(saved.until_us, card.run.until_us, "{title}: both end together");
            let frame = Sim::played(saved).frame();
            for action in &frame.script {
                assert!(matches!(action.state, ActionStatus::Done(_)), "{title}: {action:?}");
            }
            let violation = frame.violation.map(|violation| violation.invariant);
            let expected = match &saved.expect {
                Some(Expect::Violates(invariant)) => Some(invariant.clone()),
                Some(Expect::Holds) | None => None,
            };
            assert_eq!(violation, expected, "{title}");
        }
    }
}

/// The counterpart of a run in another system, and their differences as text.
fn translate(fields: &str, system: &str) -> (SavedRun, Vec<String>) {
    let one = file::read(fields).unwrap();
    let other = counterpart(&one, find(system).unwrap()).unwrap().run;
    let line = |(label, [one, other]): (String, [String; 2])| format!("{label}: {one}, {other}");
    let lines = differences([&one, &other]).into_iter().map(line).collect();
    (other, lines)
}

fn config(run: &SavedRun) -> Vec<String> {
    let mut all: Vec<String> =
        run.config.iter().map(|it| format!("{}={}", it.key, it.value)).collect();
    all.sort();
    all
}

#[test]
fn translates_presets_and_lists_differences() {
    let raft = "system = 'raft'\nconfig = { servers = 3, timers = 'etcd', sessions = 'on', \
                reads = 'lease', check-quorum = 'on' }";
    let (other, lines) = translate(raft, "multipaxos");
    let expected =
        ["election-timeout=1s", "heartbeat-interval=100ms", "reads=lease", "sessions=on"];
    assert_eq!(config(&other), expected);
    assert_eq!(lines, ["Leader stickiness: on, –", "Step down without a quorum: on, –"]);
    let (back, lines) = translate(&file::write(&other), "raft");
    assert!(expected.iter().all(|setting| config(&back).iter().any(|it| it == setting)));
    assert_eq!(lines, ["Leader stickiness: –, on"], "leases need stickiness");
}

#[test]
fn lists_incompatible_settings() {
    let (_, lines) =
        translate("system = 'raft'\nconfig = { servers = 9, reads = 'read-index' }", "multipaxos");
    assert_eq!(lines, ["Servers: 9, 7", "Read mode: read-index, log"]);
    let (pbft, lines) = translate("system = 'multipaxos'\nconfig = { window = 3 }", "pbft");
    assert_eq!(
        config(&pbft),
        ["clients=2", "think=200ms", "timeout=1s", "view-change-timeout=150ms"]
    );
    assert_eq!(lines, ["Servers: 3, 4", "Window (α): 3, –"]);
}

#[test]
#[ignore = "slow: plays long or many runs"]
fn faults_are_translated_or_listed() {
    let base = file::read("system = 'raft'\nuntil = '1s'\nconfig = { servers = 4 }").unwrap();
    let run = Sim::played(&SavedRun { until_us: 500_000, ..base.clone() }).0;
    let selections = [Some(Selection::Actor(1)), Some(Selection::Link(0, 1)), None];
    let actions =
        selections.iter().flat_map(|it| run.faults().menu(it.as_ref())).flat_map(|it| it.actions);
    let mut faults: Vec<String> =
        actions.filter(|it| it.disabled.is_none()).map(|it| it.command).collect();
    faults.push("cut s1 > s2".to_owned());
    assert!(20 < faults.len());
    for command in &faults {
        let script = vec![run_format::Action::new(Trigger::At(500_000), command, "")];
        let one = SavedRun { script, ..base.clone() };
        for system in ["multipaxos", "pbft", "zookeeper"] {
            let other = counterpart(&one, find(system).unwrap()).unwrap().run;
            let is_listed = differences([&one, &other]).iter().any(|(label, _)| label == command);
            let is_done = executed_actions(&other, 500_000) == [(500_000, command.clone())];
            assert_ne!(is_listed, is_done, "{command} in {system}");
            let is_raft_only = ["timeout", "lose", "member", "transfer", "force"]
                .iter()
                .any(|it| command.starts_with(it));
            assert!(is_done || is_raft_only, "{command} in {system}");
        }
    }
}

#[test]
fn translation_drops_only_message_faults() {
    let late = "system = 'raft'\nconfig = { servers = 3, think = 'off' }\n\
                action = [{ at = '2min', do = 'cut s1 > s2' }]";
    let (other, lines) = translate(late, "multipaxos");
    assert_eq!((other.script.len(), lines.len()), (1, 0));
    let mut sim = Sim::open(&file::read(late).unwrap());
    while sim.frame().scene.packets.is_empty() {
        sim.seek(Seek::Step);
    }
    let command = format!("drop {}", sim.frame().scene.packets[0].id);
    sim.intervene(&command);
    let other = counterpart(&sim.0.save(OpensAt::Start), find("multipaxos").unwrap()).unwrap();
    assert_eq!((other.omitted, other.run.interventions.len()), (vec![command], 0));
}

#[test]
#[ignore = "slow: plays long or many runs"]
fn comparison_with_outlier_seed_says_so() {
    for card in comparisons() {
        // The default tier has the cards that make a claim about other seeds.
        let has_claim =
            card.about.contains("not typical") || card.title.starts_with("Leader failover");
        if !has_claim && !test_tier::is_long() {
            continue;
        }
        let second = card.second_run.unwrap();
        let seeds = Seeds::new(&card.run, Some(&second), 30);
        let outcomes: Vec<_> = (0..seeds.runs()).map(|index| (index, seeds.play(index))).collect();
        let mut is_typical = true;
        for (saved, spreads) in [&card.run, &second].into_iter().zip(seeds.spreads(&outcomes)) {
            let rows = Sim::played(saved).frame().metrics.rows();
            let labels = ["Leader downtime", "Successful requests"];
            for it in spreads.iter().filter(|it| labels.contains(&&*it.label)) {
                let value = rows.iter().find(|row| row.label == it.label).unwrap().number.unwrap();
                is_typical &= (it.spread.low..=it.spread.high).contains(&value);
                if it.label == "Leader downtime" && card.title.starts_with("Leader failover") {
                    let median = it.spread.median;
                    assert!((170_000..250_000).contains(&median), "as the caption claims");
                }
            }
        }
        assert_ne!(is_typical, card.about.contains("not typical"), "{}", card.title);
    }
}

#[test]
fn failover_comparison_pauses_around_election() {
    let card = comparisons().remove(0);
    for (saved, names, downtime_ms) in
        [(&card.run, "s2 - s3", 208), (card.second_run.as_ref().unwrap(), "s2 - s1", 194)]
    {
        let mut sim = Sim::open(saved);
        let leaders = [990_000, 1_185_000, 1_210_000].map(|us| {
            sim.seek(Seek::To(us));
            sim.leader().map_or("-".to_owned(), |it| it.name)
        });
        assert_eq!(leaders.join(" "), names);
        let leader = sim.frame().metrics.leader.unwrap();
        assert_eq!((leader.elections, leader.downtime_us / 1_000), (2, downtime_ms));
    }
}

#[test]
fn worker_plays_requested_seeds() {
    let card = comparisons().remove(0);
    let seeds = Seeds::new(&card.run, card.second_run.as_ref(), 2);
    let progress = Job::new(&Request::Seeds(seeds.request())).unwrap().advance(u32::MAX, || 0);
    let expected: Vec<_> = (0..4).map(|index| (index, seeds.play(index))).collect();
    assert_eq!(progress, Some(JobProgress::Batch(expected.clone())));
    assert_ne!(expected[0].1, expected[2].1, "the seeds differ");
}
