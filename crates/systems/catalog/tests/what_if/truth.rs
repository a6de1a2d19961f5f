//! Random faults in every deck. What an outcome says is checked against plain replays of the run and
//! of its baseline, which share no code with the narration.

use playback::{OpensAt, Seek, StopReason};
use protocol::Micros;
use run_format::duration::parse_us;
use run_format::{Action, ClockMode, SavedRun};
use scene::Group;
use synod_catalog::decks::{BuiltIn, Runs};
use system_api::{Cluster, Config, key_note};
use verify::{Rng, Run, Script};
use view_model::{
    FindingKind, Health, Interval, KeyNote, Lane, LaneValue, Lanes, Outcome, Selection, Topic,
};

use super::claims::misleading;
use super::{STOPS_MAX, slide};
use crate::harness::{Sim, course, scenario};

/// A run up to the time of an outcome.
pub(super) struct Replayed {
    lanes: Lanes,
    /// Its lanes just before the intervention.
    before: Lanes,
    /// Every key note, with its step.
    pub(super) notes: Vec<(u64, KeyNote)>,
    /// What the system says at the end: its diagnosis, the evidence of its violations, and so on.
    statements: Vec<String>,
}

impl Replayed {
    pub(super) fn of(saved: &SavedRun, from_step: u64, end_us: u64) -> Self {
        let system = synod_catalog::find(&saved.system).unwrap().system;
        let mut config = Config::read(system, saved).unwrap();
        config.roster.set_display_names(saved.names.clone());
        let world = sim::World::<Cluster>::new(config, saved.setup());
        let script = Script::read(saved, &world).unwrap();
        let mut run = Run::new(world, &script);
        let (mut notes, mut events) = (Vec::new(), Vec::new());
        while run.step(&script, Micros(end_us), &mut events).is_some() {
            for event in events.drain(..) {
                let sim::Event::Note { node, note } = event else { continue };
                let key = key_note(run.world(), run.observed(), node, &note);
                notes.extend(key.map(|key| (run.world().steps(), key)));
            }
        }
        let world = run.world();
        let mut statements: Vec<String> = system.diagnosis(world).into_iter().collect();
        statements.extend(system.impairment(world).map(String::from));
        statements.extend(system.outcome(world.config(), run.observed()).map(String::from));
        for violation in run.violations() {
            statements.extend([violation.message.to_string(), violation.invariant.name.to_owned()]);
        }
        let mut sim = Sim::open(saved);
        while sim.0.seek(Seek::AfterStep(from_step - 1), u32::MAX).stop == StopReason::Violation {}
        let before = sim.0.timeline().lanes();
        while sim.0.seek(Seek::To(end_us), u32::MAX).stop == StopReason::Violation {}
        Self { lanes: sim.0.timeline().lanes(), before, notes, statements }
    }
}

/// What is false in a text about an outcome, or in its key notes.
pub(super) fn falsehood(
    text: &str,
    outcome: &Outcome,
    [run, baseline]: [&Replayed; 2],
) -> Option<String> {
    let mut quotations = run.statements.clone();
    for finding in &outcome.findings {
        let FindingKind::Note(note, _) = &finding.kind else { continue };
        if !run.notes.contains(&(finding.step, note.clone())) {
            return Some(format!("no node notes “{}”", note.present));
        }
        let mut usual = baseline.notes.iter().filter(|(step, _)| outcome.from_step <= *step);
        if finding.is_new && usual.any(|(_, usual)| usual.kind == note.kind) {
            return Some(format!("the baseline has “{}” too", note.present));
        }
        if note.past.contains("0x") || note.past.contains('{') && !note.kind.contains(".js") {
            return Some(format!("a lecturer would not say “{}”", note.past));
        }
        quotations.push(note.past.to_string());
    }
    // An outcome about another lane also says how the main one ends, and the reason may be an outage
    // of the servers.
    let read = outcome.topic.as_ref().and_then(|topic| run.lanes.get(topic));
    let servers = run.lanes.get(&Topic::Leader).filter(|_| text.contains("The servers ha"));
    let lanes: Vec<&Lane> =
        read.into_iter().chain(run.lanes.main_in_use()).chain(servers).collect();
    for waiter in run.lanes.lanes.iter().flat_map(|lane| lane.last().value.waiters()) {
        let name = run.lanes.display_name(waiter.node);
        quotations
            .extend(waiter.watches.iter().map(|watched| format!("{name} now watches {watched}")));
    }
    for interval in lanes.iter().flat_map(|lane| &lane.intervals) {
        if let LaneValue::Custom(clause, _) = &interval.value {
            quotations.push(clause.to_string());
        } else if let LaneValue::Chosen(values) = &interval.value {
            quotations.extend(values.iter().map(|value| format!(" {value}")));
        }
    }
    quotations.sort_by_key(|quotation| std::cmp::Reverse(quotation.len()));
    let mut rest = text.to_lowercase();
    for quotation in quotations {
        rest = rest.replace(quotation.to_lowercase().trim_end_matches('.'), " ");
    }

    let words: Vec<&str> =
        rest.split(' ').map(|word| word.trim_end_matches([',', '.', ':'])).collect();
    let has_digit = |index: &usize| words[*index].contains(|letter: char| letter.is_ascii_digit());
    let unknown = (0..words.len()).filter(has_digit).find(|index| {
        lanes.iter().all(|lane| match words.get(index + 1) {
            Some(unit @ &("s" | "ms")) => {
                let mut known_us = durations_us(lane, outcome.from_us);
                known_us.extend(latencies_us(&run.lanes, &run.before));
                known_us.extend(latencies_us(&baseline.lanes, &baseline.before));
                !known_us.iter().any(|us| is_about(words[*index], unit, *us))
            }
            _ => !names_and_counts(&run.lanes, lane, outcome.from_us)
                .contains(&words[*index].to_owned()),
        })
    })?;
    Some(format!("“{}” is not in the lane", words[unknown]))
}

/// The mean latencies of a lane, also without the requests that the earlier lanes have.
fn latencies_us(lanes: &Lanes, earlier: &Lanes) -> Vec<u64> {
    let [all, earlier] = [lanes, earlier]
        .map(|lanes| lanes.get(&Topic::Requests(None)).map_or(&[][..], |lane| &lane.intervals));
    let since = all.iter().filter_map(|whole| {
        let part = earlier.iter().find(|part| part.step == whole.step)?.requests;
        let count = whole.requests.timed.checked_sub(part.timed)?;
        whole.requests.latency_sum_us.checked_sub(part.latency_sum_us)?.checked_div(count.into())
    });
    since.chain(all.iter().filter_map(|interval| interval.requests.latency_us())).collect()
}

/// The latencies of a lane, the length of each time of trouble, and their total since a time.
fn durations_us(lane: &Lane, from_us: u64) -> Vec<u64> {
    let is_trouble = |interval: &&Interval| {
        let is_vacant = matches!(lane.topic, Topic::Holder(_)) && interval.value == LaneValue::Idle;
        is_vacant || Health::Normal < lane.topic.health(&interval.value)
    };
    let mut durations: Vec<u64> =
        lane.intervals.iter().filter_map(|interval| interval.requests.latency_us()).collect();
    for (index, first) in lane.intervals.iter().enumerate() {
        let later = lane.intervals[index..].iter().take_while(is_trouble);
        durations.extend(
            later.filter(|last| from_us <= last.to_us).map(|last| last.to_us - first.from_us),
        );
    }
    for since_us in [from_us, from_us.max(lane.ready_us())] {
        let outages = lane.outages().into_iter().filter(|outage| since_us < outage.end);
        durations.push(outages.map(|outage| outage.end - outage.start).sum());
    }
    durations.push(repeated_outages_us(lane, from_us).iter().sum());
    durations.push(lane.last().to_us - from_us);
    durations
}

/// The lengths of the outages, without those under a quarter of the longest: a lock has no holder
/// for a moment whenever it is handed over.
fn repeated_outages_us(lane: &Lane, from_us: u64) -> Vec<u64> {
    let since_us = from_us.max(lane.ready_us());
    let outages = lane.outages().into_iter().filter(|outage| since_us < outage.end);
    let mut lengths: Vec<u64> = outages.map(|outage| outage.end - outage.start).collect();
    let longest = lengths.iter().copied().max().unwrap_or(0);
    lengths.retain(|length| longest <= 4 * length);
    lengths
}

/// The nodes that a lane names from a time on, its numbers of failures, and that of its outages.
fn names_and_counts(lanes: &Lanes, lane: &Lane, from_us: u64) -> Vec<String> {
    let mut known = Vec::new();
    if let Topic::List(client) | Topic::Requests(Some(client)) = lane.topic {
        known.push(lanes.name(client));
    }
    for interval in lane.intervals.iter().filter(|interval| from_us <= interval.to_us) {
        let mut nodes = interval.value.nodes();
        if let LaneValue::List { dead, missing } = interval.value {
            nodes = dead.union(missing);
        }
        known.extend(nodes.iter().map(|node| lanes.name(node)));
        known.push(interval.requests.failed().to_string());
    }
    // The last state of a lock or an election may be told by who has left it, even before the fault.
    if let (Topic::Holder(_), [.., previous, _]) = (&lane.topic, &lane.intervals[..]) {
        known.extend(previous.value.nodes().iter().map(|node| lanes.name(node)));
    }
    if let Topic::Holder(resource) = &lane.topic
        && let Some(queue) = lanes.get(&Topic::Queue(resource.clone()))
    {
        known.extend(names_and_counts(lanes, queue, from_us));
    }
    // The wait for the first leader may or may not count.
    for since_us in [from_us, from_us.max(lane.ready_us())] {
        known
            .push(lane.outages().iter().filter(|outage| since_us < outage.end).count().to_string());
    }
    known.push(repeated_outages_us(lane, from_us).len().to_string());
    known
}

/// Whether a spoken duration is this one, rounded.
fn is_about(number: &str, unit: &str, us: u64) -> bool {
    let rounding_us = if unit == "ms" { 500 } else { 50_000 };
    parse_us(&format!("{number}{unit}")).is_ok_and(|said_us| said_us.abs_diff(us) <= rounding_us)
}

impl Sim {
    /// A fault or a repair that the page offers for a random node.
    fn random_fault(&mut self, rng: &mut Rng) -> String {
        let group = if rng.permille(200) { Group::Client } else { Group::Server };
        let nodes: Vec<u8> = self.nodes(group).iter().map(|node| node.id).collect();
        let selection = Selection::Actor(rng.pick(&nodes).unwrap_or(0));
        let actions = self.0.faults().actions(Some(&selection));
        let offered = actions.iter().filter(|action| action.disabled.is_none());
        // A command begins with the name of its node, and may be a read.
        let names = self.0.timeline().lanes().names;
        let is_fault = |command: &&str| {
            command.split_once(' ').is_some_and(|(first, _)| names.iter().all(|name| name != first))
        };
        let faults: Vec<&str> =
            offered.map(|action| action.command.as_str()).filter(is_fault).collect();
        rng.pick(&faults).unwrap_or("loss 100").to_owned()
    }

    /// The run and its baseline up to the outcome, at which the playhead is.
    pub(super) fn replayed(&self) -> [Replayed; 2] {
        let saved = [self.0.save(OpensAt::Start), self.0.consequences().baseline().unwrap()];
        saved.map(|saved| Replayed::of(&saved, self.0.outcome().unwrap().from_step, self.now()))
    }
}

/// Injects one to three random faults at a random stop of a deck, and returns what is wrong.
fn try_random_faults(deck: &BuiltIn, seed: u64) -> Option<String> {
    let rng = &mut Rng::new(seed);
    let slides = deck.deck().slides;
    let live = slides.iter().filter_map(|slide| {
        let run = Runs::of(slide).unwrap()?.first;
        let stops = run.script.iter().filter(|action| action.is_pause_point()).count();
        let is_live = run.clock == ClockMode::Running && !run.script.iter().any(Action::is_task);
        (is_live && 0 < stops).then_some((slide.id.as_str(), stops))
    });
    let (id, stops) = rng.pick(&live.collect::<Vec<_>>()).unwrap();
    let stop = rng.pick(&(1..=stops).collect::<Vec<_>>()).unwrap();
    let mut sim = slide(deck.name, id, stop);
    let mut faults = Vec::new();
    for round in 0..rng.pick(&[1, 2, 3]).unwrap() {
        if 0 < round && rng.permille(500) {
            sim.0.seek(Seek::NextPausePoint, u32::MAX);
        }
        faults.push(sim.random_fault(rng));
        sim.what_if(&faults[round]);
    }
    let stops = sim.page_down();
    let text = &stops.last().unwrap().caption;
    let problem = match sim.0.outcome() {
        None => Some("there is no outcome".to_owned()),
        Some(_) if STOPS_MAX < stops.len() => Some("there are too many stops".to_owned()),
        Some(_) if stops.iter().any(|stop| stop.is_scripted) => {
            Some("the script goes on".to_owned())
        }
        Some(outcome) => {
            let runs = sim.replayed();
            falsehood(text, outcome, runs.each_ref())
                .or_else(|| misleading(&stops, outcome, &runs[0]))
        }
    };
    Some(format!("{} {id} {stop}, {faults:?}: {} in: {text}", deck.name, problem?))
}

#[test]
#[ignore = "slow: plays many seeds"]
fn outcomes_of_random_faults_are_true() {
    let failures: Vec<String> = std::thread::scope(|scope| {
        let check = |index: usize| {
            let deck = &course()[index];
            let seeds =
                if deck.has_code() { test_tier::pick(1, 20) } else { test_tier::pick(2, 100) };
            (0..seeds).filter_map(|seed| try_random_faults(deck, seed)).collect::<Vec<_>>()
        };
        let threads: Vec<_> =
            (0..course().len()).map(|index| scope.spawn(move || check(index))).collect();
        threads.into_iter().flat_map(|thread| thread.join().unwrap()).collect()
    });
    assert_eq!(course().len(), 16);
    assert!(failures.is_empty(), "\n{}", failures.join("\n"));
}

/// The last fault takes the quorum away, just after an earlier outage of the servers has ended.
#[test]
#[ignore = "slow: plans two outcomes"]
fn earlier_outage_does_not_hide_the_diagnosis() {
    let mut sim = slide("outages", "switch", 7);
    sim.what_if("heal s1");
    sim.what_if("power s3");
    sim.0.seek(Seek::NextPausePoint, u32::MAX);
    assert_eq!(
        sim.outcome_of(&["pause s1"]).text().to_string(),
        "Nobody led for 372 ms. Then database B took over. No quorum: 1 of 3 servers is up and not paused."
    );
}

#[test]
fn falsified_outcome_is_detected() {
    let mut sim = slide("raft", "introduction", 9);
    let outcome = sim.outcome_of(&["crash leader"]);
    let (text, runs) = (outcome.text().to_string(), sim.replayed());
    assert_eq!(falsehood(&text, &outcome, runs.each_ref()), None);
    for (at, digit) in text.match_indices(|letter: char| letter.is_ascii_digit()) {
        let mut falsified = text.clone();
        falsified.replace_range(at..=at, if digit == "9" { "5" } else { "9" });
        assert!(falsehood(&falsified, &outcome, runs.each_ref()).is_some(), "{falsified}");
    }
    assert!(falsehood(&text, &outcome, [&runs[0]; 2]).unwrap().starts_with("the baseline has"));
}

/// The lock is free for 358, 369, 156 and 31 ms. Only the last of them may be left out.
#[test]
fn miscounted_repeats_are_detected() {
    let saved = scenario("five-workers");
    let summary = Sim::played(&saved).0.summary();
    let run = Replayed::of(&saved, 1, summary.lanes.end_us);
    let is_true = |count: usize, total_ms: u64| {
        let text = format!("{count} times, nobody held the lock, for {total_ms} ms in all.");
        falsehood(&text, &summary, [&run, &run]).is_none()
    };
    assert!(is_true(3, 883));
    assert!(!is_true(2, 883));
    assert!(!is_true(3, 727));
}
