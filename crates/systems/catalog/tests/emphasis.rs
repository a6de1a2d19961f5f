//! What a stop is about stands out: a wrong result, the consistency check, and logs without the cluster.

use playback::Seek;
use render::layout::{Marker, Traffic, arrange, tree};
use render::svg::{Theme, paint_table_alone};
use render::table_alone::Fit;
use run_format::{Detail, SavedRun, file};
use scene::{Delivery, LogVerdict, Scene, Standing, StateLine, Tone};
use synod_catalog::decks::Runs;
use synod_catalog::decks::stops::Walk;

use crate::harness::{Sim, course, scenario};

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
        sim.seek(Seek::NextStop);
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

/// The scene at the stop with this number of a slide of the course.
fn slide_stop(deck: &str, id: &str, number: usize) -> Scene {
    let deck = course().iter().find(|lesson| lesson.name == deck).unwrap().deck();
    let slide = deck.slides.iter().find(|slide| slide.id == id).unwrap();
    let mut walk = Walk::open(&Runs::of(slide).unwrap().unwrap()).unwrap();
    for _ in 0..number {
        walk.next_stop().expect("the slide has that stop");
    }
    walk.frame().scene
}

#[test]
fn wrong_result_says_why() {
    let scene = slide_stop("consensus", "split-brain", 4);
    let alice = scene.actors.iter().find(|actor| actor.name == "c1").unwrap();
    assert_eq!(alice.state.last(), Some(&StateLine::strong("ok (can be lost)", Tone::Bad)));
}

#[test]
fn cross_of_a_lost_request_is_on_its_own_link() {
    let scene = slide_stop("consensus", "two-generals", 1);
    let traffic = Traffic::from_scene(&scene, &arrange(&scene, 640.0, 430.0));
    let [cross] = traffic.crosses() else { panic!("one request is lost") };
    let distance = |marker: &&Marker| marker.pose.point.distance(cross.at);
    let nearest = traffic.markers().iter().min_by(|a, b| distance(a).total_cmp(&distance(b)));
    assert_eq!(scene.packets[nearest.unwrap().packet].delivery, Delivery::Lost);
}

/// The standing of each server, and the entries that are committed without their server knowing.
fn truth(sim: &mut Sim) -> (Vec<Standing>, Vec<(u8, u64)>) {
    let scene = sim.frame().scene;
    (scene.actors.iter().map(|actor| actor.standing).collect(), scene.unknown_commits)
}

/// s1 commits its no-op with s2, and is cut off before it can tell anybody.
const CUT_OFF: &str = r#"
system = "raft"
fsync = "constant 1ms"
network = { delay = "constant 10ms" }
config = { servers = 3, clients = 0 }
action = [
    { at = "1ms", do = "timeout s1 election" },
    { at = "2ms", do = "cut s1 s3" },
    { at = "47ms", do = "isolate s1" },
    { at = "48ms", say = "s1 has committed.", pause = true },
]
"#;

#[test]
fn entry_stays_committed_when_the_only_server_that_knew_has_crashed() {
    let mut sim = Sim::open(&file::read(CUT_OFF).unwrap());
    sim.run_for(40_000);
    assert_eq!(truth(&mut sim).1, [], "s2 has the entry, which s1 has yet to count");
    sim.seek(Seek::NextStop);
    assert_eq!(truth(&mut sim).1, [(1, 1)]);
    sim.intervene("crash s1");
    assert_eq!(truth(&mut sim).1, [(0, 1), (1, 1)]);
}

#[test]
fn crown_is_hollow_once_a_later_term_has_a_leader() {
    let mut sim = Sim::open(&file::read(CUT_OFF).unwrap());
    sim.seek(Seek::NextStop);
    assert_eq!(truth(&mut sim).0[0], Standing::Leader);
    sim.run_for(2_000_000);
    let standings = truth(&mut sim).0;
    assert!(standings[0] == Standing::Deposed && standings.contains(&Standing::Leader));
}

#[test]
fn open_question_shows_only_what_the_servers_believe() {
    let asks = r#"{ at = "48ms", ask = "Is it committed?" }, { at = "2s", ask = "Who leads?" },"#;
    let told = r#"{ at = "48ms", say = "s1 has committed.", pause = true },"#;
    let mut sim = Sim::open(&file::read(&CUT_OFF.replace(told, asks)).unwrap());
    sim.seek(Seek::NextStop);
    assert_eq!(truth(&mut sim).1, []);
    sim.seek(Seek::NextStop);
    assert_eq!(truth(&mut sim).0[0], Standing::Leader);
}

#[test]
fn notified_client_does_not_show_its_previous_event() {
    let scene = slide_stop("etcd", "watch-resume", 4);
    let placements = tree::arrange(&scene, 948.0, 430.0).placements;
    let client = placements.iter().find(|node| scene.actor_name(node.id) == "c2").unwrap();
    let texts: Vec<&str> = client.label.lines.iter().map(|line| line.text.as_str()).collect();
    assert_eq!(texts, ["Being notified", "on s3"]);
}
