//! Random use of the fault menu: no invariant is violated, every fault but a lost disk is repaired,
//! and the saved run replays identically, however it is sliced.

use playback::{OpensAt, RunEdit, Seek, Simulation, StopReason};
use protocol::majority;
use run_format::SavedRun;
use view_model::{InvariantState, MenuAction, Selection};

use crate::common::{frame_of, open};

/// `SplitMix64`, Steele, Lea, Flood 2014.
struct Rng(u64);

impl Rng {
    fn below(&mut self, count: usize) -> usize {
        self.0 = self.0.wrapping_add(0x9e37_79b9_7f4a_7c15);
        let mut bits = self.0;
        bits = (bits ^ (bits >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
        bits = (bits ^ (bits >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
        usize::try_from((bits ^ (bits >> 31)) % count as u64).expect("the value is below the count")
    }
}

fn play_to(sim: &mut Simulation, us: u64, steps: u32) {
    while sim.seek(Seek::To(us), steps).stop == StopReason::StepLimit {}
}

/// A random enabled action from the menu, with a random strength. It wipes a disk only if a
/// majority of the servers keep theirs.
fn random_command(sim: &mut Simulation, rng: &mut Rng) -> Option<String> {
    let frame = frame_of(sim);
    let (actors, packets) = (frame.scene.actors.len(), frame.scene.packets);
    let actor = |rng: &mut Rng| u8::try_from(rng.below(actors)).expect("there are few nodes");
    let selection = match rng.below(5) {
        0 => None,
        1 | 2 => Some(Selection::Actor(actor(rng))),
        3 => Some(Selection::Link(actor(rng), actor(rng))),
        _ if packets.is_empty() => None,
        _ => Some(Selection::Packet(packets[rng.below(packets.len())].id.clone())),
    };
    let lost_disks = frame.faults.iter().filter(|line| line.heal.is_empty()).count() as u64;
    let actions = sim.faults().menu(selection.as_ref()).into_iter().flat_map(|group| group.actions);
    let is_allowed = |action: &MenuAction| {
        let is_tolerated = match action.verb.as_str() {
            "wipe" => majority(5) + lost_disks < 5,
            verb => verb != "force-new-cluster",
        };
        action.disabled.is_none() && is_tolerated
    };
    let actions: Vec<MenuAction> = actions.filter(is_allowed).collect();
    let action = actions.get(rng.below(actions.len().max(1)))?;
    let mut commands: Vec<&String> = action.variants.iter().map(|(_, commands)| commands).collect();
    commands.push(&action.command);
    Some(commands[rng.below(commands.len())].clone())
}

#[test]
#[ignore = "slow: plays many seeds"]
fn random_actions_are_safe_and_replay() {
    let seeds = std::env::var("SEEDS")
        .ok()
        .and_then(|text| text.parse().ok())
        .unwrap_or(test_tier::pick(15, 60));
    let mut verbs = std::collections::BTreeSet::new();
    for seed in 0..seeds {
        let run = SavedRun { seed, ..SavedRun::new("raft") };
        let mut sim = open(&run);
        let mut rng = Rng(seed);
        let mut now = 0;
        for _ in 0..40 {
            now += rng.below(120_000) as u64;
            play_to(&mut sim, now, 1_000_000);
            let Some(command) = random_command(&mut sim, &mut rng) else { continue };
            sim.intervene(&command).unwrap_or_else(|error| panic!("{seed}: {command}: {error}"));
            verbs.extend(command.split(' ').next().map(str::to_owned));
        }
        let _ = sim.change(RunEdit::HealAll);
        let remaining = frame_of(&mut sim).faults;
        assert!(remaining.iter().all(|line| line.heal.is_empty()), "{seed}: {remaining:?}");
        let before = committed(&mut sim);
        play_to(&mut sim, now + 8_000_000, 1_000_000);
        assert!(before < committed(&mut sim), "{seed}: nothing more is committed after all heals");
        let frame = frame_of(&mut sim);
        let all_hold = frame.invariants.iter().all(|it| it.state == InvariantState::Holds);
        assert!(all_hold, "{seed}: {:?}", frame.violation);
        let mut replayed = open(&sim.save(OpensAt::Start));
        for us in (0..now + 8_000_000).step_by(70_001).chain([now + 8_000_000]) {
            play_to(&mut replayed, us, 7);
        }
        assert_eq!(frame_of(&mut replayed).skipped, [], "{seed}");
        assert_eq!(replayed.position().digest, sim.position().digest, "{seed}");
        play_to(&mut replayed, now / 2, 1_000_000);
        play_to(&mut replayed, now + 8_000_000, 1_000_000);
        assert_eq!(replayed.position().digest, sim.position().digest, "{seed}: after going back");
    }
    assert!(verbs.len() >= 25, "{verbs:?}");
}

/// The highest commit index that any server shows.
fn committed(sim: &mut Simulation) -> u64 {
    let actors = frame_of(sim).scene.actors.into_iter();
    let commits = actors.filter_map(|actor| actor.caption.strip_prefix("commit ")?.parse().ok());
    commits.max().unwrap_or(0)
}
