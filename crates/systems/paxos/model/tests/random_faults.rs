//! Random faults with settings that fuzz runs do not draw, such as separate roles: no invariant is
//! violated, every note has its sentence, and once everything is repaired, the chosen value
//! spreads.

use std::rc::Rc;

use paxos::{Config, Node};
use protocol::{Micros, NodeId};
use run_format::{SavedRun, Setting};
use sim::{Choice, Event, Fault, Setup, Step, World};
use synod_paxos_model::Paxos;
use system_api::{Cluster, note_text};
use verify::{RandomFaults, Run, Script, SystemUnderTest};
use view_model::Weight;

fn random_settings(rng: &mut RandomFaults, seed: u64) -> SavedRun {
    let mut run = SavedRun { seed, ..SavedRun::new("paxos") };
    for (key, values) in [
        ("servers", &["1", "2", "3", "3", "4", "5"][..]),
        ("roles", &["together", "apart"]),
        ("clients", &["1", "2", "3"]),
        ("learning", &["all", "distinguished", "asking"]),
        ("ask", &["off", "100ms"]),
        ("ballot-timeout", &["30ms", "200ms"]),
        ("backoff", &["5ms", "50ms"]),
        ("think", &["5ms", "50ms", "500ms"]),
    ] {
        let index = usize::try_from(rng.below(values.len() as u64)).expect("the index is small");
        run.config.push(Setting { key: key.to_owned(), value: values[index].to_owned() });
    }
    run
}

/// Plays until this time, and checks the sentence of every note.
fn play(run: &mut Run<Cluster>, script: &Script<Cluster>, until: Micros) {
    let mut events = Vec::new();
    while run.step(script, until, &mut events).is_some() {
        for event in &events {
            let Event::Note { node, note } = event else { continue };
            let sentence = note_text(run.world(), *node, note);
            assert!(!sentence.text.contains(['{', '}']), "{}", sentence.text);
            assert_eq!(sentence.rule.is_empty(), !sentence.rule.contains("Paxos Made Simple §2."));
            let needs_rule = sentence.weight == Weight::KeyEvent;
            assert!(!needs_rule || !sentence.rule.is_empty(), "{}", sentence.text);
        }
    }
}

fn apply_fault(run: &mut Run<Cluster>, script: &Script<Cluster>, at: Micros, fault: Fault) {
    let choice = Choice::Fault(Box::new(fault));
    if run.world().check(&choice).is_ok() {
        run.apply(script, Step { at, choice }, &mut Vec::new()).expect("the fault is enabled");
    }
}

/// For each learner, whether it knows the chosen value.
fn learners(world: &World<Cluster>) -> impl Iterator<Item = bool> {
    let chosen = |node| world.process(node)?.get::<Node>().server()?.learner()?.chosen();
    let config: &Rc<Config> = world.config().nodes();
    config.learners.iter().map(move |node| chosen(node).is_some())
}

/// Every client knows the chosen value. So does every learner, if learners ask for it.
fn assert_learned(world: &World<Cluster>, saved: &SavedRun) {
    for client in world.config().roster.clients() {
        let client = world.process(client).and_then(|node| node.get::<Node>().client());
        let is_done = client.is_some_and(|it| it.chosen().is_some() && it.pending().is_none());
        assert!(is_done, "{saved:?}");
    }
    if saved.config.iter().any(|setting| setting.key == "ask" && setting.value != "off") {
        assert!(learners(world).all(|has_learned| has_learned), "{saved:?}");
    }
}

#[test]
#[ignore = "slow: plays many seeds"]
fn clients_learn_despite_random_faults() {
    let (seeds, mut decided) = (test_tier::pick(300, 10_000), 0);
    for seed in 0..seeds {
        let mut rng = RandomFaults::new(seed ^ 0xd1ce, 1);
        let saved = random_settings(&mut rng, seed);
        let config = Cluster::read(&Paxos, &saved).expect("the settings are valid");
        let servers = u8::try_from(config.roster.servers().count()).expect("there are few nodes");
        let mut faults = RandomFaults::new(seed, servers);
        let setup = Setup { network: saved.network, fsync: saved.fsync, seed };
        let world = World::new(config, setup);
        let script = Script::read(&saved, &world).expect("the script is empty");
        let mut run = Run::new(world, &script);
        let mut now = Micros(0);
        while now < Micros::from_millis(1_500) {
            now = faults.next_fault_time(now);
            play(&mut run, &script, now);
            if let Some(fault) = faults.fault(run.world()) {
                apply_fault(&mut run, &script, now, fault);
            }
        }
        decided += u64::from(learners(run.world()).any(|has_learned| has_learned));
        for node in (0..servers).map(NodeId) {
            for fault in [Fault::Resume(node), Fault::Restart(node), Fault::NormalSpeed(node)] {
                apply_fault(&mut run, &script, now, fault);
            }
            apply_fault(&mut run, &script, now, Fault::Fsync(node, None));
        }
        for fault in [Fault::HealAll, Fault::Loss(0), Fault::Delay(None, saved.network.delay)] {
            apply_fault(&mut run, &script, now, fault);
        }
        play(&mut run, &script, Micros(now.0 + 60_000_000));
        assert_eq!(run.violations(), [], "seed {seed}: {:?}", saved.config);
        assert_learned(run.world(), &saved);
    }
    assert!(3 * seeds < 10 * decided, "only {decided} runs chose a value under faults");
}
