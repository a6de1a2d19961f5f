//! What a stop is about stands out: a wrong result, the consistency check, and logs without the cluster.

use playback::Seek;
use render::layout::{Traffic, arrange};
use render::svg::{Theme, paint_table_alone};
use render::table_alone::Fit;
use run_format::{Detail, SavedRun, file};
use scene::{LogVerdict, Scene, StateLine, Tone};

use crate::harness::{Sim, scenario};

/// s3 refuses its vote to s1, which wins with that of s2, and then sends its no-op.
const ELECTION: &str = r#"
system = "raft"
fsync = "constant 1ms"
network = { delay = "constant 10ms" }
config = { logs = ["1 2", "1", "1 2 3"], clients = 0, timers = "etcd" }
action = [
    { at = "1ms", do = "timeout s1 election" },
    { at = "18ms", say = "s3 refuses.", pause = true },
    { at = "28ms", say = "s1 sends AppendEntries.", pause = true },
    { at = "39ms", say = "s2 lacks entry 2.", pause = true },
    { at = "49ms", say = "s1 goes back by one entry.", pause = true },
]
"#;

fn at_stop(run: &SavedRun, stop: usize) -> Scene {
    let mut sim = Sim::open(run);
    for _ in 0..stop {
        sim.seek(Seek::NextPausePoint);
    }
    sim.frame().scene
}

fn election(hide: &[Detail]) -> SavedRun {
    let mut run = file::read(ELECTION).unwrap();
    run.presentation.hide = Some(hide.to_vec());
    run
}

#[test]
fn stale_read_is_red_until_the_next_request() {
    let red_lines = |sim: &mut Sim| -> Vec<(String, String)> {
        let is_red = |line: &StateLine| line.tone == Tone::Bad;
        let mut lines = Vec::new();
        for actor in sim.frame().scene.actors {
            lines.extend(
                actor.state.into_iter().filter(is_red).map(|line| (actor.name.clone(), line.text)),
            );
        }
        lines
    };
    let mut sim = Sim::open(&scenario("broken-lease"));
    while sim.frame().violation.is_none() {
        assert_eq!(red_lines(&mut sim), []);
        sim.seek(Seek::Step);
    }
    let [(client, text)] = &red_lines(&mut sim)[..] else { panic!("one result is wrong") };
    assert!(client == "c1" && text.ends_with("1 (stale)"), "{client}: {text}");
    sim.intervene("c1 get y");
    sim.run_for(1_000);
    assert_eq!(red_lines(&mut sim), []);
}

#[test]
fn verdict_lasts_for_its_own_stop() {
    let verdicts = |stop| -> Vec<LogVerdict> {
        at_stop(&election(&[]), stop)
            .comparisons
            .iter()
            .map(|comparison| comparison.verdict)
            .collect()
    };
    assert_eq!(verdicts(1), [LogVerdict::EarlierTerm(3, 2)]);
    assert_eq!(verdicts(2), []);
    assert_eq!(verdicts(3), [LogVerdict::Match, LogVerdict::Missing]);
    assert_eq!(verdicts(4), []);
}

#[test]
fn append_that_is_the_subject_names_the_previous_entry() {
    let labels = |scene: &Scene| -> Vec<String> {
        let traffic = Traffic::from_scene(scene, &arrange(scene, 950.0, 430.0));
        traffic.pills().iter().map(|pill| pill.text.clone()).collect()
    };
    let mut scene = at_stop(&election(&[]), 2);
    assert_eq!(labels(&scene), ["AppendEntries(no-op) · prev 2, term 2"]);
    scene.spotlight = scene::Spotlight::default();
    assert_eq!(labels(&scene), ["AppendEntries(no-op)"]);
    assert_eq!(labels(&at_stop(&election(&[Detail::Terms]), 2)), ["AppendEntries(no-op)"]);
}

#[test]
fn logs_take_the_room_of_a_hidden_cluster() {
    let scene = at_stop(&election(&[Detail::Cluster]), 2);
    let fit = |size| Fit::new(scene.table_alone().unwrap(), &[], &scene, size);
    assert_eq!(fit((950.0, 430.0)), Fit { percent: 240, has_states: true });
    assert_eq!(fit((360.0, 400.0)), Fit { percent: 150, has_states: false });
    let svg = paint_table_alone(&scene, (950.0, Some(430.0)), &[], &Theme::LIGHT).unwrap();
    assert!(svg.contains("Leader · t4") && !svg.contains("AppendEntries"), "{svg}");

    let without_logs = at_stop(&election(&[Detail::Cluster, Detail::Logs]), 2);
    assert_eq!(without_logs.table_alone(), None);
}

#[test]
fn terms_of_figure_7_differ_in_colour() {
    let mut colours: Vec<&str> = (1..=9).map(|term| Theme::LIGHT.fill(Tone::Term(term))).collect();
    colours.sort_unstable();
    colours.dedup();
    assert_eq!(colours.len(), 9);
}
