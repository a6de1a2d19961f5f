//! Random moves in every system: no correct protocol violates an invariant, every link replays to its
//! digest, and Undo restores the earlier one.

use playback::{OpensAt, RunEdit, Simulation};
use protocol::NodeSet;
use scene::Window;
use synod_catalog::{LISTINGS, playground};
use system_api::whiteboard::{Hearers, Options, move_text};
use verify::Rng;
use view_model::Verbs;

use super::{board, reopen};

const MOVES: usize = 30;

fn pick<T: Clone>(rng: &mut Rng, items: &[T]) -> Option<T> {
    rng.pick(&items.iter().collect::<Vec<_>>()).cloned()
}

/// A command that the page offers.
pub(crate) fn random_command(sim: &Simulation, rng: &mut Rng) -> Option<String> {
    let whiteboard = sim.whiteboard();
    let world = whiteboard.world();
    let (node, is_up) =
        pick(rng, &world.hosts().map(|(node, host)| (node, host.is_up())).collect::<Vec<_>>())?;
    let name = world.name(node);
    match rng.below(16) {
        _ if !is_up => Some(format!("restart {name}")),
        0 => Some(format!("{} {name}", pick(rng, &["crash", "power off"])?)),
        1 | 2 => {
            let late =
                pick(rng, &whiteboard.late_messages()).filter(|late| late.obstacle.is_none())?;
            let copy = if late.can_copy && rng.below(2) == 0 { "copy of " } else { "" };
            Some(format!("send {copy}{}", late.name))
        }
        choice => {
            let offer = pick(rng, &whiteboard.offers((choice != 3).then_some(node.0)))?;
            let hearers: NodeSet = offer.audience.iter().filter(|_| rng.below(4) != 0).collect();
            let hearers =
                if hearers == offer.audience { Hearers::All } else { Hearers::Only(hearers) };
            let options =
                Options { holds_replies: rng.below(10) == 0, holds_disks: rng.below(10) == 0 };
            let act = Verbs::fill(&offer.command, &whiteboard.example()).unwrap();
            Some(move_text(world.config(), &act, hearers, options))
        }
    }
}

fn play(mut sim: Simulation, seed: u64) {
    let mut rng = Rng::new(seed);
    let mut made = 0;
    for _ in 0..20 * MOVES {
        let Some(command) = random_command(&sim, &mut rng) else { continue };
        let before = sim.position().digest;
        // A wait may find that nothing happens, and a message may wait for none of the hearers.
        if sim.what_if(&command).is_err() {
            assert_eq!(sim.position().digest, before, "{command}");
            continue;
        }
        sim.finish_move();
        let after = sim.position().digest;
        sim.change(RunEdit::Undo).unwrap();
        assert_eq!(sim.position().digest, before, "{command}");
        sim.change(RunEdit::Redo).unwrap();
        sim.finish_move();
        assert_eq!(sim.position().digest, after, "{command}");
        made += 1;
        if made == MOVES {
            break;
        }
    }
    sim.what_if("live").unwrap();
    sim.seek_through_violations(playback::Seek::To(sim.position().at_us + 500_000));
    let run = sim.save(OpensAt::Playhead);
    let commands: Vec<&str> = run.interventions.iter().map(|made| &*made.command).collect();
    let context = format!("{} with seed {seed}: {}", run.system, commands.join("; "));
    assert_eq!(made, MOVES, "{context}");
    let violation = sim.frame(Window::default()).violation;
    assert!(
        violation.as_ref().is_none_or(|report| report.broken_assumption.is_some()),
        "{violation:?} in {context}"
    );
    assert_eq!(reopen(&run).position().digest, sim.position().digest, "{context}");
}

fn play_all(seeds: std::ops::Range<u64>) {
    for listing in LISTINGS {
        for seed in seeds.clone() {
            // Every other run comes to the whiteboard from a cluster that is under way.
            let sim = if seed % 2 == 0 {
                board(listing.name, &[])
            } else {
                let mut live = reopen(&playground::start(listing.name).unwrap());
                live.advance(live.position().at_us + 400_000 + 7_000 * seed, u32::MAX);
                live.what_if("whiteboard").unwrap();
                live
            };
            play(sim, seed);
        }
    }
}

#[test]
fn random_moves_are_safe_and_replay() {
    play_all(0..2);
}

#[test]
#[ignore = "slow: plays many runs"]
fn many_random_moves_are_safe_and_replay() {
    play_all(2..test_tier::pick(8, 200));
}
