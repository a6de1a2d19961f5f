//! Every level can be won as written, and not with its rule.

mod goals;
mod search;
mod sentences;

use playback::{OpensAt, Simulation};
use run_format::deck::{Content, Deck};
use run_format::{SavedRun, link};
use synod_catalog::audience::{self, SpeakerNotes};
use synod_catalog::challenges::{self, Draft, Purpose, Search, SearchProgress, SearchRequest};
use synod_catalog::decks::{CHALLENGES, tasks};
use synod_catalog::{SYSTEMS, playground};
use view_model::TaskState;

/// Each level with its id. The last one cannot be won.
fn levels() -> Vec<(String, SavedRun)> {
    let run_of = |content| {
        if let Content::Run(runs) = content { runs.0 } else { panic!("a level is a run") }
    };
    CHALLENGES.deck().slides.into_iter().map(|slide| (slide.id, run_of(slide.content))).collect()
}

fn level(id: &str) -> SavedRun {
    levels().into_iter().find(|(own, _)| own == id).unwrap().1
}

fn attempt(run: &SavedRun, commands: &[impl AsRef<str>]) -> (Simulation, TaskState) {
    let mut simulation = synod_catalog::open(run).unwrap();
    let task = tasks::attempt(&mut simulation, commands)
        .unwrap_or_else(|reason| panic!("{}: {reason}", run.title));
    (simulation, task.state)
}

fn search(run: &SavedRun, purpose: Purpose) -> SearchProgress {
    Search::new(&SearchRequest::new(run, purpose)).unwrap().finish()
}

fn board(system: &str, settings: &[(&str, &str)], moves: &[&str]) -> Simulation {
    let mut run = playground::start_on_whiteboard(system).unwrap();
    for (key, value) in settings {
        synod_catalog::change_setting(&mut run, key, value).unwrap();
    }
    let mut simulation =
        synod_catalog::open(&playground::restart_on_whiteboard(run).unwrap()).unwrap();
    simulation.seek_through_violations(playback::Seek::SavedPosition);
    moves.iter().for_each(|command| simulation.intervene(command).unwrap());
    simulation.finish_move();
    simulation
}

#[test]
fn solution_wins_with_its_last_move_and_not_with_the_rule() {
    let mut levels = levels();
    assert!(tasks::solution(&levels.pop().unwrap().1).is_empty() && 20 <= levels.len());
    for (id, run) in levels {
        let solution = tasks::solution(&run);
        let (start, state) = attempt(&run, &solution[..0]);
        assert!(state == TaskState::Open && start.whiteboard().violated().is_empty(), "{id}");
        assert_eq!(attempt(&run, &solution[..solution.len() - 1]).1, TaskState::Open, "{id}");
        let (won, state) = attempt(&run, solution);
        assert_eq!(state, TaskState::Solved, "{id}");
        assert_eq!(won.setup().config().settings.bug().map(|bug| bug.name), Some(&*id));

        let replay = challenges::with_rule(&won).unwrap().run;
        let made: Vec<_> = replay.interventions.iter().map(|made| &made.command).collect();
        let (correct, state) = attempt(&tasks::unplayed(&replay), &made);
        assert!(state == TaskState::Open && correct.whiteboard().violated().is_empty(), "{id}");
        assert_eq!(challenges::from_start(&replay).config, won.save(OpensAt::Start).config, "{id}");
    }
}

#[test]
fn chapters_list_the_levels_in_order() {
    let chapters = challenges::levels::CHAPTERS.iter();
    let listed: Vec<_> = chapters.flat_map(|chapter| chapter.levels).map(|own| own.id).collect();
    assert_eq!(listed, CHALLENGES.deck().ids());
}

/// The record has each rescue below the move that is on screen with it, so that they can be compared.
#[test]
fn replay_ends_on_the_rescue() {
    let mut record = String::new();
    for (id, run) in levels().into_iter().filter(|(_, run)| run.has_solution()) {
        let (won, _) = attempt(&run, tasks::solution(&run));
        let replay = challenges::with_rule(&won).unwrap();
        let made: Vec<_> = replay.run.interventions.iter().map(|made| &made.command).collect();
        let (correct, _) = attempt(&tasks::unplayed(&replay.run), &made);
        let last = correct.whiteboard().moves().pop().unwrap();
        let told =
            format!("{} {} {}", last.summary, last.detail, replay.refusal.unwrap_or_default());
        let rescue = challenges::levels::find(&id).unwrap().1.rescue;
        record += &[&id, "\n    ", told.trim_end(), "\n    ", rescue, "\n"].concat();
    }
    expect_test::expect_file!["challenges/rescues.txt"].assert_eq(&record);
}

#[test]
fn hint_does_not_depend_on_slices() {
    for (id, moves) in [
        ("second-vote", &[][..]),
        ("longer-log-only", &[]),
        ("logs-not-compared", &["timeout s3 heard by nobody"]),
    ] {
        let (simulation, _) = attempt(&level(id), moves);
        let run = simulation.save(OpensAt::Start);
        let mut sliced = Search::new(&SearchRequest::new(&run, Purpose::Hint)).unwrap();
        let last = std::iter::repeat_with(|| sliced.advance(1)).find(|last| last.is_finished);
        assert_eq!(last, Some(search(&run, Purpose::Hint)), "{id}");
    }
}

#[test]
fn level_refuses_the_moves_that_it_does_not_offer() {
    let (mut simulation, _) = attempt(&level("logs-not-compared"), &[""; 0]);
    for trick in [
        "wipe s2",
        "live",
        "crash s1",
        "timeout s2 heard by s3 before fsync",
        "timeout s2 heard by all; wipe s3",
    ] {
        let reason = simulation.what_if(trick).unwrap_err().to_string();
        assert!(reason.contains("not one of the moves"), "{trick}: {reason}");
    }
    assert_eq!(simulation.interventions(), []);
}

#[test]
fn other_violation_is_only_progress() {
    let run = level("prepare-not-promised");
    let (simulation, state) = attempt(&run, &tasks::solution(&run)[..3]);
    assert_eq!(
        (simulation.whiteboard().violated(), state),
        (vec!["Kept promises"], TaskState::Open)
    );
}

#[test]
fn hint_goes_on_from_the_reader_or_takes_moves_back() {
    let hint = |id, moves: &[&str]| {
        let (simulation, _) = attempt(&level(id), moves);
        search(&simulation.save(OpensAt::Start), Purpose::Hint).advice.unwrap()
    };
    let onward = hint("second-vote", &["timeout s2 heard by s3"]);
    assert_eq!((onward.kept, onward.commands.len()), (1, 1));
    // Once its watch is set, no deletion escapes c2.
    assert_eq!(hint("list-then-watch", &["send c2", "send c2"]).kept, 1);
}

#[test]
fn played_moves_become_a_challenge() {
    let moves = [
        "timeout s1 heard by all",
        "c1 put x 7 to s1 heard by s2",
        "timeout s3 heard by s2",
        "crash s1",
    ];
    let played = board("raft", &[("servers", "3"), ("bug", "logs-not-compared")], &moves);
    let draft = Draft {
        start: 1,
        condition: "Leader Completeness violated".to_owned(),
        ..Draft::default()
    };
    let run = challenges::from_moves(&played, &draft).unwrap();
    assert_eq!(tasks::solution(&run), &moves[1..3]);
    assert!(!challenges::may_go_live(&run));
    assert_eq!(tasks::fault_of_solution(&link::decode(&link::encode(&run)).unwrap()), None);
    assert!(
        challenges::from_moves(&played, &Draft { start: 3, ..draft })
            .unwrap_err()
            .contains("at the start")
    );

    let deck = Deck { slides: vec![Content::Run(Box::new((run, None))).into()], ..Deck::default() };
    let has_solution = |deck: &Deck| run_format::deck::write(deck).contains("solution = ");
    assert!(has_solution(&deck) && !has_solution(&audience::copy(&deck, SpeakerNotes::Omitted)));
    assert!(has_solution(&audience::copy(&CHALLENGES.deck(), SpeakerNotes::Omitted)));
}

#[test]
#[ignore = "slow: goes through all bugs"]
fn every_bug_with_an_adversary_has_a_challenge() {
    let mut without = Vec::new();
    for (entry, bug) in
        SYSTEMS.iter().flat_map(|entry| entry.bugs.iter().map(move |bug| (entry, bug)))
    {
        if !challenges::exists(bug) {
            without.push(bug.name);
        } else if challenges::level(entry, bug).is_none() {
            let run = challenges::of_bug(entry, bug)
                .unwrap_or_else(|reason| panic!("{}: {reason}", bug.name));
            assert_eq!(run_format::validate(&run), Ok(()), "{}", bug.name);
            assert!(challenges::may_go_live(&run), "{}", bug.name);
            let task = tasks::seek_task(&mut synod_catalog::open(&run).unwrap()).unwrap();
            assert_eq!(task.state, TaskState::Open, "{}", bug.name);
        }
    }
    for name in ["fixed-timeout", "herd", "global-sequence", "keep-alive-once"] {
        assert!(without.contains(&name), "{name}");
    }
}

#[test]
fn lessons_link_to_the_first_level_of_their_system() {
    for entry in SYSTEMS {
        let first = levels().into_iter().find(|(_, run)| run.system == entry.name);
        let link = first.map(|(id, _)| format!("#deck=challenges&slide={id}"));
        assert_eq!(challenges::link_for_system(entry.name), link);
    }
}
