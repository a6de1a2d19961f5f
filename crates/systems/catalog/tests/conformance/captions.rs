//! Every role, epoch and log index that a sentence attributes to a node matches the scene at that
//! step, and the sentence does not change afterwards.

use playback::{Seek, StopReason};
use run_format::SavedRun;
use scene::{Actor, Group, LogRow, Panel, Scene, Standing};
use view_model::{ActionStatus, Frame, Selection};

use super::faults::sampled_faults;
use crate::harness::{
    Deployment, MS, SECOND, Sim, assert_all_systems, scenario, scripted, share, trace,
};

/// What must be true of a node, given the words that matched a claim.
type Predicate = fn(&Scene, &Actor, &[&str]) -> bool;

/// The claims that sentences make about the node `@`. `*` is any word, and `#` a number.
const CLAIMS: &[(&str, Predicate)] = &[
    ("@ is the leader", leads),
    ("@ is the primary", leads),
    ("@ is still the primary", leads),
    ("@ becomes the leader", leads),
    ("@ becomes leader", leads),
    ("@ leads", leads),
    ("the new leader @", leads),
    ("the new primary @", leads),
    ("@ wins term", leads),
    ("@ starts view", leads),
    ("@ steps down", |scene, node, words| !leads(scene, node, words)),
    ("@ has stepped down", |scene, node, words| !leads(scene, node, words)),
    ("@ is a follower", |scene, node, words| !leads(scene, node, words)),
    ("@ is the leader in * #", has_epoch),
    ("@ is the leader of * #", has_epoch),
    ("@ becomes the leader in * #", has_epoch),
    ("@ becomes leader of * #", has_epoch),
    ("@ leads * #", has_epoch),
    ("@ wins term #", has_epoch),
    ("@ starts view #", has_epoch),
    ("@ enters view #", has_epoch),
    ("@ commits entry #", |scene, node, words| {
        log_reaches_claimed_index(scene, node, words, |row| row.commit)
    }),
    ("@ learns that entries up to #", |scene, node, words| {
        log_reaches_claimed_index(scene, node, words, |row| row.commit)
    }),
    ("@ applies entry #", |scene, node, words| {
        log_reaches_claimed_index(scene, node, words, |row| row.applied)
    }),
    ("@ executes slot #", |scene, node, words| {
        log_reaches_claimed_index(scene, node, words, |row| row.applied)
    }),
    ("@ has executed slot #", |scene, node, words| {
        log_reaches_claimed_index(scene, node, words, |row| row.applied)
    }),
    ("@ sends Accept for * in slot #", |scene, node, words| {
        // With one server a slot is executed in the step that proposes it.
        scene.actors.iter().filter(|it| it.group == node.group).count() == 1
            || !log_reaches_claimed_index(scene, node, words, |row| row.applied)
    }),
];

fn leads(_: &Scene, node: &Actor, _: &[&str]) -> bool {
    node.is_leader || node.standing.believed() == Standing::Leader
}

fn has_epoch(_: &Scene, node: &Actor, words: &[&str]) -> bool {
    node.epoch.as_deref().is_none_or(|epoch| words.last() == Some(&epoch))
}

fn log_reaches_claimed_index(
    scene: &Scene,
    node: &Actor,
    words: &[&str],
    index: fn(&LogRow) -> u64,
) -> bool {
    let panels = scene.panels.iter();
    let logs = panels.filter_map(|it| if let Panel::Log(log) = it { Some(log) } else { None });
    let row = logs.flat_map(|log| &log.rows).find(|row| row.actor == node.id);
    let claimed = words.last().and_then(|word| word.parse::<u64>().ok());
    row.zip(claimed).is_none_or(|(row, claimed)| claimed <= index(row))
}

/// The first false claim of a sentence.
fn false_claim(scene: &Scene, sentence: &str) -> Option<&'static str> {
    let words: Vec<&str> =
        sentence.split(' ').map(|it| it.trim_end_matches([',', '.', ':', ';'])).collect();
    let is_count = |it: &[&str]| matches!((it[0].trim_start_matches('(').parse::<u64>(), it[1], it[2].trim_end_matches(')').parse::<u64>()), (Ok(count), "of", Ok(total)) if total < count);
    if words.windows(3).any(is_count) {
        return Some("# of #");
    }
    let is_false = |(claim, predicate): &&(&str, Predicate)| {
        let parts: Vec<&str> = claim.split(' ').collect();
        words.windows(parts.len()).any(|words| {
            let matches = parts.iter().zip(words).all(|(part, word)| match *part {
                "@" | "*" => true,
                "#" => word.starts_with(|ch: char| ch.is_ascii_digit()),
                part => part.eq_ignore_ascii_case(word),
            });
            let name = parts.iter().position(|part| *part == "@").map(|index| words[index]);
            // A client may lead an election of its application, which has no role in the picture.
            let mut servers = scene.actors.iter().filter(|it| it.group == Group::Server);
            let node = servers.find(|it| matches && Some(it.name.as_str()) == name);
            node.is_some_and(|node| !predicate(scene, node, words))
        })
    };
    CLAIMS.iter().find(is_false).map(|(claim, _)| *claim)
}

/// The scripted captions that appeared between two frames.
fn new_captions(before: &Frame, now: &Frame) -> Vec<String> {
    let pairs = before.script.iter().zip(&now.script);
    let new = pairs
        .filter(|(old, new)| old.state != new.state && matches!(new.state, ActionStatus::Done(_)));
    new.map(|(_, action)| action.caption.clone()).collect()
}

/// Visits each notable step and caption, and checks its sentences.
fn check_sentences(name: &str, mut sim: Sim, until_us: u64) -> Vec<String> {
    let (mut failures, mut observed, mut before) = (Vec::new(), Vec::new(), sim.frame());
    sim.0.start_narration();
    while !matches!(sim.0.advance_narrated(until_us, u32::MAX).stop, StopReason::Idle)
        && sim.now() < until_us
    {
        let frame = sim.frame();
        let lines = sim.0.event_log(20).lines.into_iter();
        let lines = lines.filter(|it| it.is_current && it.at_us == sim.now());
        let lines: Vec<_> = lines.map(|it| (it.step, format!("{} {}", it.node, it.text))).collect();
        let state = frame.narration.rule.rsplit_once(" · ").map(|(_, state)| state.to_owned());
        let sentences = lines.iter().map(|(_, line)| line.clone()).chain(state);
        for sentence in sentences.chain(new_captions(&before, &frame)) {
            let claim = false_claim(&frame.scene, &sentence);
            failures
                .extend(claim.map(|it| format!("{name} at {} µs, “{it}”: {sentence}", sim.now())));
        }
        observed.extend(lines);
        before = frame;
    }
    let later: Vec<_> = sim.0.event_log(2_000).lines;
    let first = later.first().map_or(0, |line| line.step);
    let later: Vec<_> =
        later.iter().map(|it| (it.step, format!("{} {}", it.node, it.text))).collect();
    // A detail in brackets may be dropped once the world no longer stores it.
    let without_detail =
        |line: &str| Some([line.split_once(" (")?.0, line.split_once(')')?.1].concat());
    let is_kept = |(step, line): &&(u64, String)| {
        later.iter().any(|it| {
            it.0 == *step && (it.1 == *line || Some(&it.1) == without_detail(line).as_ref())
        })
    };
    let rewritten = observed.iter().find(|line| first < line.0 && !is_kept(line));
    failures
        .extend(rewritten.map(|(step, line)| format!("{name}: “{line}” of step {step} changed")));
    failures
}

fn check_run(name: &str, run: &SavedRun) -> Vec<String> {
    check_sentences(name, Sim::open(run), run.until_us)
}

#[test]
#[ignore = "slow: plays many runs"]
fn sentences_match_node_state() {
    assert_all_systems(|entry| {
        let scenarios = share(entry, entry.scenarios, 2).into_iter();
        let mut failures: Vec<String> =
            scenarios.flat_map(|it| check_run(it.slug, &scenario(it.slug))).collect();
        for deployment in &Deployment::all(entry) {
            let items = sampled_faults(deployment);
            for item in items.iter().filter(|it| it.is_outage() || test_tier::is_long()) {
                let (mut sim, command) = (deployment.warm_up(), &item.action.command);
                sim.intervene(command);
                let (name, until_us) =
                    (format!("{deployment}, “{command}”"), sim.now() + 2 * SECOND);
                failures.extend(check_sentences(&name, sim, until_us));
            }
        }
        failures
    });
}

#[test]
fn detects_caption_contradicting_state() {
    let with_caption = |caption: &str| {
        let mut run =
            scripted("system = 'raft'\nuntil = '200ms'", &[(10, "timeout s1 election"), (150, "")]);
        caption.clone_into(&mut run.script[1].caption);
        check_run("control", &run).len()
    };
    assert_eq!(with_caption("s1 is the leader in term 1, and s1 commits entry 1."), 0);
    for wrong in
        ["s2 leads.", "s1 is the leader in term 2.", "s1 commits entry 2.", "It has 4 of 3 votes."]
    {
        assert_eq!(with_caption(wrong), 1, "{wrong}");
    }
}

#[test]
fn new_leader_skips_executed_slots() {
    let run = scripted(
        "system = 'multipaxos'\nuntil = '1s'\nconfig = { think = 'off' }",
        &[
            (10, "s1 prepare"),
            (100, "c1 put x 1 to s1"),
            (100, "c1 put x 2"),
            (100, "c1 put x 3"),
            (500, "crash s1"),
            (500, "s2 prepare"),
        ],
    );
    let lines = trace(&run, SECOND);
    let mut notes = lines.iter().filter_map(|line| line["notes"].as_array()).flatten();
    let elected = notes.rfind(|note| note["code"] == "leads").unwrap();
    assert_eq!(elected["fields"]["slot"], "4", "{elected}");
}

#[test]
fn promise_reports_accepted_ballots() {
    let mut sim = Sim::played(&scenario("oldest-ballot"));
    let expected =
        "s1 promises ballot 3.3 and reports that it accepted x=1 for slot 1 in ballot 1.1.";
    let (at_ms, _) = sim.grep_log(expected)[0];
    sim.seek(Seek::To((at_ms + 5) * MS));
    let promise =
        sim.frame().scene.packets.into_iter().find(|it| it.id.starts_with("s1>s3")).unwrap();
    assert_eq!(promise.label, "Promise 3.3, accepted x=1 for slot 1 in ballot 1.1");
    let facts = &sim.0.inspector().inspect(&Selection::Packet(promise.id)).groups[0].facts;
    assert!(facts.iter().any(|it| it.value == "x=1 for slot 1 in ballot 1.1"), "{facts:?}");
}

#[test]
fn event_log_flags_leader_that_is_not_member() {
    let run = scripted(
        "system = 'multipaxos'\nuntil = '100ms'\nconfig = { spare = 1 }",
        &[(10, "s4 prepare")],
    );
    assert_eq!(Sim::played(&run).grep_log("although it is not a member").len(), 1);
}

/// The events that the captions of these scenarios explain.
#[test]
fn pbft_view_change_matches_captions() {
    let equivocating_primary = scenario("two-stories");
    let mut sim = Sim::played(&equivocating_primary);
    let senders = |lines: Vec<(u64, String)>| {
        lines.iter().map(|(ms, it)| format!("{ms} {}", &it[..2])).collect::<Vec<_>>()
    };
    assert_eq!(senders(sim.grep_log("times out on request")), ["221 s1", "233 s2"]);
    assert_eq!(senders(sim.grep_log("joins s1 and s2")), ["244 s3", "244 s4"]);
    let mut sim = Sim::open(&scenario("slow-primary"));
    let mut timers_at = |ms| {
        sim.seek(Seek::To(ms * MS));
        let backups = sim.frame().scene.actors.into_iter().skip(1);
        backups.flat_map(|it| it.timers).filter(|timer| timer.name == "view").count()
    };
    assert_eq!((timers_at(176), timers_at(182)), (0, 3));
}
