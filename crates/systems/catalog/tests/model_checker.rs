//! Model checks of all systems. `docs/results/model-checking.md` has the counts of whole searches.

use lab::search::{Begun, Bounds, Counterexample, Disks, End, Progress, Timeouts, Walk};
use lab::{Stop, Travel, Window};
use synod_catalog::{SYSTEMS, find};
use test_tier::pick;

fn finish(begun: Begun) -> (Progress, Option<Counterexample>) {
    let mut search = begun.expect("the bounds are valid");
    (search.advance(u64::MAX), search.found().cloned())
}

/// For each system, the number of states in a model that can be checked completely. That is the
/// default model, unless commands are given: then these replace its own, and disks are fast.
const COMPLETE: [(&str, &[&str], u64); 8] = [
    ("raft", &[], 8_329),
    ("zookeeper", &[], 2_075_470),
    ("paxos", &[], 12_832_583),
    ("multipaxos", &["s1 prepare", "c1 put x 1 to s1", "s2 prepare"], 2_597_818),
    ("pbft", &["s4 byzantine silent", "c1 put x 1"], 83_962),
    ("etcd", &[], 3_968),
    ("redis", &[], 96_657),
    ("registry", &[], 10_065),
];

/// The default tier stops each check after 10,000 states.
#[test]
fn a_complete_model_check_of_every_system_finds_no_violation() {
    for system in SYSTEMS {
        let name = system.name;
        let (_, commands, all) = *COMPLETE.iter().find(|it| it.0 == name).expect(name);
        let checker = system.search.expect(name);
        let (run, mut bounds) = (checker.usual)(None);
        if !commands.is_empty() {
            bounds.workload = commands.iter().map(ToString::to_string).collect();
            bounds.disks = Disks::Fast;
        }
        bounds.states = pick(10_000, bounds.states);
        let (progress, found) = finish((checker.begin)(&run, &bounds));
        let end = if all < bounds.states { End::Complete } else { End::States };
        let expected = (all.min(bounds.states), Some(end), None);
        assert_eq!((progress.states, progress.end, found), expected, "{name}");
    }
}

/// Raft and ZooKeeper compare their findings with scripts, in their own tests.
#[test]
fn a_search_finds_the_flaws_that_say_so_and_its_run_violates_the_same_property() {
    for system in ["paxos", "multipaxos", "pbft"].map(|name| find(name).unwrap()) {
        let checker = system.search.unwrap();
        assert!(system.name == "pbft" || system.flaws.iter().all(|flaw| flaw.searched));
        for flaw in system.flaws.iter().filter(|flaw| flaw.searched).take(pick(2, usize::MAX)) {
            let name = (system.name, flaw.name);
            let (run, bounds) = (checker.usual)(Some(flaw.name));
            let (_, found) = finish((checker.begin)(&run, &bounds));
            let Counterexample { invariant, mut run, .. } = found.expect(flaw.name);
            assert!(flaw.breaks.contains(&invariant), "{name:?}: {invariant}");

            let mut lab = (system.open)(&run).unwrap();
            assert_eq!(lab.travel(Travel::To(1), u32::MAX).stop, Stop::Violation, "{name:?}");
            assert_eq!(
                lab.frame(Window::default()).violation.unwrap().invariant,
                invariant,
                "{name:?}"
            );

            // One flaw of PBFT is its number of replicas.
            run.config.retain(|setting| !matches!(&*setting.key, "flaw" | "replicas"));
            let stop = (system.open)(&run).map(|mut lab| lab.travel(Travel::To(1), u32::MAX).stop);
            assert_ne!(stop.ok(), Some(Stop::Violation), "{name:?} with its rule");
        }
    }
}

#[test]
fn recalled_steps_give_the_same_search_as_steps_that_are_made() {
    for system in SYSTEMS {
        let Some(checker) = system.search else { continue };
        let flaws = system.flaws.iter().filter(|flaw| flaw.searched).map(|flaw| Some(flaw.name));
        for flaw in flaws.chain([None]) {
            let (run, usual) = (checker.usual)(flaw);
            let states = if flaw.is_some() { pick(300, 3_000) } else { pick(3_000, 20_000) };
            let usual = Bounds { states, ..usual };
            let timeouts = Timeouts::Any(2);
            let faulty = Bounds { crashes: 1, drops: 1, duplicates: 2, timeouts, ..usual.clone() };
            let fast = Bounds { crashes: 1, disks: Disks::Fast, ..usual.clone() };
            for bounds in [usual, faulty, fast] {
                let [recalled, made] = [checker.begin, checker.begin_in_worlds]
                    .map(|begin| finish(begin(&run, &bounds)));
                assert_eq!(recalled, made, "{} {flaw:?} {bounds:?}", system.name);
                assert!(flaw.is_some() || made.1.is_none(), "{}: {made:?}", system.name);
            }
        }
    }
}

#[test]
fn states_that_a_search_merges_have_the_same_successors() {
    let mut compared = 0;
    for system in SYSTEMS {
        let Some(checker) = system.search else { continue };
        for flaw in system.flaws.iter().map(|flaw| Some(flaw.name)).chain([None]) {
            let (run, usual) = (checker.usual)(flaw);
            let walks = if flaw.is_some() { pick(20, 500) } else { pick(200, 5_000) };
            let timeouts = Timeouts::Any(3);
            let faulty = Bounds { crashes: 1, duplicates: 1, timeouts, ..usual.clone() };
            for bounds in [usual, faulty] {
                let walk = Walk { seed: 1, walks, steps: 60 };
                let merges = (checker.merges)(&run, &bounds, walk).expect("the bounds are valid");
                assert_eq!(merges.unsound, None, "{} {flaw:?} {bounds:?}", system.name);
                compared += merges.sound;
            }
        }
    }
    assert!(100 < compared, "only {compared} pairs were compared");
}

#[test]
fn fast_disks_leave_out_states_but_not_a_loss_of_power_during_a_write() {
    let checker = find("raft").unwrap().search.unwrap();
    let search = |flaw, disks| {
        let (run, usual) = (checker.usual)(flaw);
        finish((checker.begin)(&run, &Bounds { disks, ..usual }))
    };
    let [(any, _), (fast, _)] = [Disks::Any, Disks::Fast].map(|disks| search(None, disks));
    assert_eq!((any.end, fast.end), (Some(End::Complete), Some(End::Complete)));
    assert!(fast.states < any.states, "{fast:?}");
    assert_eq!(search(Some("vote-not-durable"), Disks::Fast).0.end, Some(End::Found));
}

#[test]
fn leases_of_multipaxos_are_refused_where_nobody_could_ever_lead() {
    let checker = find("multipaxos").unwrap().search.unwrap();
    let (mut run, bounds) = (checker.usual)(Some("lease-broken"));
    run.config.retain(|setting| setting.key != "flaw");
    let why = (checker.begin)(&run, &bounds).err().unwrap().to_string();
    assert!(why.contains("a lease runs by the clock"), "{why}");
}
