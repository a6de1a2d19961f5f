//! The fates agree with an exhaustive search, and both futures of an entry at risk can be played.

use std::collections::BTreeSet;

use playback::{Seek, Simulation};
use scene::{Panel, Window};
use system_api::{Config, EntryFuture, Fate};
use verify::Rng;

use super::{STATES_MAX, entries, given_logs, scenario};
use crate::RaftKv;
use crate::reach::tests::{forked_logs, run_with};

/// Nobody can win the next election without entry 1, and yet it is at risk.
const TWO_ELECTIONS: &str = "1 6 7 7, 1 6 7, 2 2, 1, 1 1 3";
const FIGURE_8_C: &str = "1 2 4, 1 2, 1 2, 1, 1 3";
const FIGURE_8_E: &str = "1 2 4, 1 2 4, 1 2 4, 1, 1 3";

fn figure_7() -> String {
    crate::given::GIVEN.examples[0].1.join(", ")
}

fn config(logs: &str) -> Config {
    Config::read(&RaftKv, &run_with(logs)).unwrap()
}

/// The index and the term of the entries with a fate.
fn with_fate(logs: &str, fate: Fate) -> Vec<(u64, u64)> {
    let entries = entries(&config(logs), STATES_MAX).into_iter();
    entries.filter(|entry| entry.fate == fate).map(|entry| (entry.index, entry.term)).collect()
}

/// The logs of all later leaders, by Figure 2 alone and without any code of the planner. A leader
/// appends up to one entry, while `new_entries` last, and sends any follower any prefix of its log.
fn logs_of_leaders(given: &[Vec<u64>], new_entries: u64) -> BTreeSet<Vec<u64>> {
    let first_new_term = 100;
    let up_to_date = |log: &[u64]| (log.last().copied(), log.len());
    let mut leaders = BTreeSet::new();
    let mut seen = BTreeSet::new();
    // Each state has the log of the server that leads, if one does, and the number of new entries.
    let mut open = vec![(given.to_vec(), None::<Vec<u64>>, 0)];
    while let Some((mut logs, leader, added)) = open.pop() {
        logs.sort();
        if !seen.insert((logs.clone(), leader.clone(), added)) {
            continue;
        }
        if let Some(own) = leader {
            for follower in 0..logs.len() {
                for length in 1..=own.len() {
                    if !logs[follower].starts_with(&own[..length]) {
                        let mut after = logs.clone();
                        after[follower] = own[..length].to_vec();
                        open.push((after, Some(own.clone()), added));
                    }
                }
            }
            open.push((logs, None, added));
            continue;
        }
        for (candidate, own) in logs.iter().enumerate() {
            let votes = logs.iter().filter(|log| up_to_date(log) <= up_to_date(own)).count();
            if 2 * votes <= logs.len() {
                continue;
            }
            leaders.insert(own.clone());
            open.push((logs.clone(), Some(own.clone()), added));
            if added < new_entries {
                let mut after = logs.clone();
                after[candidate].push(first_new_term + added);
                open.push((after.clone(), Some(after[candidate].clone()), added + 1));
            }
        }
    }
    leaders
}

#[track_caller]
fn assert_agrees(logs: &str, new_entries: u64) {
    let config = config(logs);
    let given = given_logs(&config);
    let leaders = logs_of_leaders(&given, new_entries);
    let all = given.iter().flat_map(|log| (1..).zip(log.iter().copied()));
    let expected = all.collect::<BTreeSet<(usize, u64)>>().into_iter().map(|(index, term)| {
        let fate = match leaders.iter().filter(|log| log.get(index - 1) == Some(&term)).count() {
            0 => Fate::Lost,
            count if count == leaders.len() => Fate::Safe,
            _ => Fate::AtRisk,
        };
        (index as u64, term, fate)
    });
    let found = entries(&config, STATES_MAX).into_iter();
    let found: Vec<_> = found.map(|entry| (entry.index, entry.term, entry.fate)).collect();
    assert_eq!(found, expected.collect::<Vec<_>>(), "{logs}");
}

#[test]
fn figures_have_the_fates_of_the_paper() {
    assert_eq!(with_fate(FIGURE_8_C, Fate::AtRisk), [(2, 2), (2, 3), (3, 4)]);
    assert_eq!(with_fate(FIGURE_8_E, Fate::Safe), [(1, 1), (2, 2), (3, 4)]);
    assert_eq!(with_fate(FIGURE_8_E, Fate::Lost), [(2, 3)]);
    assert_eq!(with_fate(&figure_7(), Fate::Safe).last(), Some(&(9, 6)));
    assert_eq!(with_fate(&figure_7(), Fate::AtRisk), [(10, 6), (11, 6), (11, 7), (12, 7)]);
    assert_eq!(with_fate(TWO_ELECTIONS, Fate::Safe), []);
}

#[test]
fn figures_agree_with_an_exhaustive_search() {
    for logs in [FIGURE_8_C, FIGURE_8_E] {
        assert_agrees(logs, 1);
    }
    for logs in [TWO_ELECTIONS, &figure_7()] {
        assert_agrees(logs, test_tier::pick(0, 1));
    }
}

#[test]
fn seeded_states_agree_with_an_exhaustive_search() {
    for seed in 0..test_tier::pick(40, 2_000) {
        let mut rng = Rng::new(seed);
        let (servers, new_entries) = rng.choose([(3, 2), (4, 1), (5, 0), (5, 0)]);
        assert_agrees(&forked_logs(&mut rng, servers, 3 + seed % 4), new_entries);
    }
}

/// Few random states need a second election, so these are chosen from many.
#[test]
fn states_that_need_two_elections_agree_with_an_exhaustive_search() {
    let needs_two = |logs: &String| {
        let given = given_logs(&config(logs));
        let search = super::Search::run(&given, STATES_MAX);
        search.prefixes.iter().any(|entry| {
            let winners =
                [true, false].map(|has| search.winner(&|log| log.starts_with(entry) == has));
            winners.into_iter().flatten().any(|winner| 1 < search.plan(winner, 0).0.len())
        })
    };
    let states = (0..).map(|seed| forked_logs(&mut Rng::new(seed), 5, 5));
    for logs in states.filter(needs_two).take(test_tier::pick(3, 100)) {
        assert_agrees(&logs, 0);
        assert_futures_play(&logs);
    }
}

#[test]
fn reasons_name_the_servers() {
    let reason = |logs, number: usize| entries(&config(logs), STATES_MAX).remove(number).reason;
    assert_eq!(reason(FIGURE_8_E, 0), "Entry 1 of term 1 is safe: every server has it.");
    assert_eq!(
        reason(FIGURE_8_E, 1),
        "Entry 2 of term 2 is safe: s1, s2 and s3 have it, and no server without it can ever get 3 of 5 votes."
    );
    assert_eq!(
        reason(FIGURE_8_E, 2),
        "Entry 2 of term 3 is lost: only s5 has it, and no server with it can ever get 3 of 5 votes."
    );
    assert_eq!(
        reason(TWO_ELECTIONS, 0),
        "Entry 1 of term 1 is at risk: s3 can win and overwrite it, once s5 has led and replaced entries of s1. Or s1 can win and commit it."
    );
}

#[test]
fn search_at_its_limit_calls_nothing_safe_or_lost() {
    let fates: Vec<Fate> =
        entries(&config(TWO_ELECTIONS), 1).iter().map(|entry| entry.fate).collect();
    assert_eq!(fates[0], Fate::Unknown);
    assert!(fates.contains(&Fate::AtRisk));
    assert!(fates.iter().all(|fate| matches!(fate, Fate::Unknown | Fate::AtRisk)));
}

#[test]
fn nine_servers_rarely_reach_the_limit() {
    let seeds = test_tier::pick(10, 1_000);
    let is_unknown =
        |seed: &u64| !with_fate(&forked_logs(&mut Rng::new(*seed), 9, 7), Fate::Unknown).is_empty();
    let unknown = (0..seeds).filter(is_unknown).count() as u64;
    assert!(unknown <= seeds / 50, "{unknown} states have an unknown fate");
}

#[track_caller]
fn assert_futures_play(logs: &str) {
    let config = config(logs);
    for entry in entries(&config, STATES_MAX).iter().filter(|entry| entry.fate == Fate::AtRisk) {
        for future in [EntryFuture::Overwritten, EntryFuture::Committed] {
            let played = scenario(&config, entry, future).expect(logs);
            let mut sim = Simulation::open(&RaftKv, &played).unwrap();
            for _ in played.script.iter().filter(|action| action.scripted_stop) {
                sim.seek(Seek::NextStop, u32::MAX);
            }
            let scene = sim.scene(Window::default());
            let Panel::Log(panel) = &scene.panels[0] else { panic!("the logs come first") };
            let cells = panel.rows.iter().filter_map(|row| row.cell(entry.index));
            let mut copies = cells.filter(|cell| cell.term == entry.term);
            match future {
                EntryFuture::Overwritten => assert_eq!(copies.count(), 0, "{logs}: {entry:?}"),
                EntryFuture::Committed => {
                    assert!(copies.any(|cell| cell.committed), "{logs}: {entry:?}");
                }
            }
        }
    }
}

#[test]
fn entry_at_risk_is_overwritten_or_committed() {
    for logs in [TWO_ELECTIONS, FIGURE_8_C, &figure_7(), "1, -, -"] {
        assert_futures_play(logs);
    }
}
