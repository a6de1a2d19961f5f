//! From the example of every bug, a reader can go on to the same faults with the rule, and to the
//! playground with the bug.

use playback::{Seek, StopReason};
use run_format::{Action, SavedRun, file, link};
use synod_catalog::{acting_rule, bug_example, playground, remove_bug, removed_bug, with_rule};
use system_api::SystemEntry;
use view_model::{ActionStatus, Bug, InvariantState};

use crate::harness::{Sim, assert_all_systems, scenario, scripted};

/// What is wrong with the example of a bug on the correct protocol, as a link to it opens.
fn check(entry: &SystemEntry, bug: &Bug) -> Result<(), String> {
    let example = scenario(bug_example(entry, bug).ok_or("no example")?.slug);
    let written = file::write(&with_rule(&example)?);
    let read = file::read(&written).map_err(|error| error.to_string())?;
    let run = link::decode(&link::encode(&read)).map_err(|error| error.to_string())?;
    let is_cut_short = |action: &Action| action.caption.ends_with('…');
    if run.script.iter().any(|action| is_cut_short(action) || !action.question.is_empty()) {
        return Err("a caption is cut short, or a question is left".to_owned());
    }

    let mut sim = Sim::open(&run);
    while sim.0.seek(Seek::NextStop, u32::MAX).stop == StopReason::Violation {}
    let lines = acting_rule(entry, &run, &sim.0).ok_or("the rule acts at no stop")?.rule.lines;
    if !lines.iter().any(|line| line.is_reported && line.changed_by.contains(&bug.name)) {
        return Err("the changed line is not lit".to_owned());
    }

    sim.0.seek_through_violations(Seek::To(run.until_us));
    let end = sim.frame();
    if let Some(stuck) =
        end.script.iter().find(|action| !matches!(action.state, ActionStatus::Done(_)))
    {
        return Err(format!("{stuck:?} does not happen"));
    }
    for status in end.invariants.iter().filter(|status| status.state == InvariantState::Violated) {
        if status.broken_assumption.is_none() || bug.violates.contains(&&*status.name) {
            return Err(format!("{} is violated", status.name));
        }
    }
    Ok(())
}

#[test]
#[ignore = "slow: plays the example of every bug"]
fn every_example_stops_at_its_rule_and_ends_well() {
    assert_all_systems(|entry| {
        let failure = |bug: &Bug| Some(format!("{}: {}", bug.name, check(entry, bug).err()?));
        entry.bugs.iter().filter_map(failure).collect()
    });
}

fn captions(run: &SavedRun) -> Vec<&str> {
    let stops = run.script.iter().filter(|action| action.is_stop());
    stops.map(|action| action.caption.as_str()).collect()
}

#[test]
fn stops_tell_the_decision_and_the_end() {
    let run = with_rule(&scenario("fence-unchecked")).unwrap();
    let [decision, end] = captions(&run)[..] else { panic!("two stops") };
    assert_eq!(decision, "db1 rejects c1's write: token 33 is lower than 34.");
    // Fencing protects the data from a paused holder, but there are still two holders.
    assert!(end.contains("db1 has the write of c2") && end.contains("Mutual Exclusion"), "{end}");
}

#[test]
fn last_stop_names_the_invariant_and_lights_the_line_that_keeps_it() {
    let run = with_rule(&scenario("double-vote")).unwrap();
    let end = captions(&run)[1];
    assert!(end.starts_with("This time “Election Safety” holds. At most one leader"), "{end}");
    let mut sim = Sim::open(&run);
    for _ in 0..2 {
        sim.0.seek(Seek::NextStop, u32::MAX);
    }
    let lines = acting_rule(synod_catalog::find("raft").unwrap(), &run, &sim.0).unwrap().rule.lines;
    let lit: Vec<_> = lines.iter().filter(|line| line.is_reported).collect();
    assert!(matches!(lit[..], [line] if line.changed_by.contains(&"vote-not-durable")), "{lit:?}");
}

#[test]
fn removed_bug_survives_another_title() {
    let mut run = with_rule(&scenario("double-vote")).unwrap();
    "My example".clone_into(&mut run.title);
    let shared = link::decode(&link::encode(&run)).unwrap();
    let bug = removed_bug(synod_catalog::find("raft").unwrap(), &shared);
    assert_eq!(bug.map(|bug| bug.name), Some("vote-not-durable"));
}

#[test]
fn removed_bug_must_exist() {
    let run = file::read("system = 'raft'\nconfig = { removed-bug = 'typo' }").unwrap();
    assert!(synod_catalog::open(&run).is_err_and(|error| error.contains("no bug “typo”")));
}

#[test]
fn titles_of_1_6_name_their_bugs() {
    for line in include_str!("with_rule/labels-1.6.tsv").lines() {
        let [system, name, label] = line.split('\t').collect::<Vec<_>>()[..] else {
            panic!("{line}")
        };
        let run =
            SavedRun { title: format!("Without the bug “{label}”"), ..SavedRun::new(system) };
        let bug = removed_bug(synod_catalog::find(system).unwrap(), &run);
        assert_eq!(bug.map(|bug| bug.name), Some(name), "{system}");
    }
}

#[test]
fn actions_that_need_the_bug_block_no_others() {
    let mut example = scenario("fence-unchecked");
    let later = scripted("system = 'redis'", &[(13_200, "restart s1")]).script;
    // The storage never accepts this write, and a server that runs cannot restart.
    let last = example.script.last_mut().unwrap();
    "pause c2".clone_into(&mut last.statement);
    example.script.extend(later);
    let run = with_rule(&example).unwrap();
    let commands: Vec<&str> = run.script.iter().map(Action::command).collect();
    assert!(commands.contains(&"pause c2") && !commands.contains(&"restart s1"), "{commands:?}");
    assert!(run.about.contains("restart s1"), "{}", run.about);
}

#[test]
#[ignore = "slow: opens a playground for every bug"]
fn playground_opens_with_every_bug_and_keeps_it() {
    assert_all_systems(|entry| {
        let failure = |bug: &Bug| {
            let start = playground::start_with_bug(entry, bug).unwrap();
            let mut again = playground::start_like(&start).unwrap();
            playground::copy_bug(&start, &mut again).unwrap();
            let mut restored = start.clone();
            remove_bug(&mut restored, bug);
            let bugs = [&start, &again, &restored].map(|run| Sim::open(run).frame().bug);
            let warnings = Sim::open(&again).0.setup().warnings();
            let is_wrong = bugs != [Some(bug), Some(bug), None] || !warnings.is_empty();
            is_wrong.then(|| format!("{}: {bugs:?} {warnings:?}", bug.name))
        };
        entry.bugs.iter().filter_map(failure).collect()
    });
}

#[test]
fn rule_is_not_said_to_prevent_what_still_happens() {
    for name in ["same-timeout", "list-then-watch"] {
        let run = with_rule(&scenario(name)).unwrap();
        let caption = captions(&run)[0];
        assert!(caption.starts_with("With the rule, this does not happen now"), "{caption}");
    }
    let run = with_rule(&scenario("read-too-early")).unwrap();
    assert!(!captions(&run).concat().contains("s2 may serve the read of s2"));
}
