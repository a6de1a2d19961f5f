//! Tests the soundness of state merging. A model check expands only the first of two states with
//! the same key, which is sound only if both have the same successors.
//!
//! A step runs one host. So it suffices that two hosts with the same fingerprint react alike
//! to the same input. Such pairs are far more frequent than pairs of equal worlds.

use std::collections::BTreeMap;
use std::hash::{Hash, Hasher};

use protocol::NodeId;
use run_format::SavedRun;
use sim::{Choice, Event, FixedHasher, World, hash_of};

use super::bounds::{Bounds, BoundsError};
use super::state::State;
use super::walk::WalkConfig;
use super::{ModelCheckable, moves};
use crate::Rng;

/// The result of comparing steps with equal inputs on hosts whose fingerprints are equal,
/// although their processes differ.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct MergeReport {
    /// How many pairs had the same result.
    pub sound: u64,
    /// The walk that ends with the first step whose result differed from an earlier one.
    pub unsound: Option<Vec<String>>,
}

/// Walks at random, and compares the successors of hosts that a model check would merge.
pub fn check_merges<S: ModelCheckable>(
    system: S::SystemRef,
    run: &SavedRun,
    bounds: &Bounds,
    walk: WalkConfig,
) -> Result<MergeReport, BoundsError> {
    let initial = State::<S>::initial(system, run, bounds)?;
    let (mut rng, mut events) = (Rng::new(walk.seed), Vec::new());
    let (mut results, mut sound) = (BTreeMap::new(), 0);
    for _ in 0..walk.walks {
        let (mut state, mut steps) = (initial.clone(), Vec::new());
        for _ in 0..walk.steps {
            let moves = moves::all(&state, bounds);
            let Some(next) = rng.pick(&moves.iter().collect::<Vec<_>>()) else { break };
            let world = &state.world;
            steps.push(S::command_for(world, &next.choice));
            let before = input(world, &next.choice).map(|(node, input)| {
                (node, (world.fingerprint_of_host(node), input), hash_of(&world.process(node)))
            });
            if state.take_move(next, &mut events).is_err() {
                break;
            }
            let Some((node, key, full_hash)) = before else { continue };
            let Some(result) = result(&state.world, node, &events) else { continue };
            let (first_result, first_full_hash) =
                *results.entry(key).or_insert((result, full_hash));
            // Equal nodes can only differ in the IDs that their next writes get.
            if full_hash == first_full_hash {
                continue;
            }
            if result != first_result {
                return Ok(MergeReport { sound, unsound: Some(steps) });
            }
            sound += 1;
        }
    }
    Ok(MergeReport { sound, unsound: None })
}

/// The node that a choice runs, and a hash of its input. `None` for a fault.
fn input<S: ModelCheckable>(world: &World<S>, choice: &Choice<S::Node>) -> Option<(NodeId, u64)> {
    if let Choice::Deliver(id) = choice {
        return Some((id.to(), hash_of(&(id.from(), &world.packet(*id)?.message))));
    }
    Some((choice.node()?, hash_of(&S::command_for(world, choice))))
}

/// A hash of the host after a step, and of the step's messages and outputs. `None` if it lost a
/// message, which depends on other hosts and on streams.
fn result<S: ModelCheckable>(
    world: &World<S>,
    node: NodeId,
    events: &[Event<S::Node>],
) -> Option<u64> {
    let mut hasher = FixedHasher::default();
    world.fingerprint_of_host(node).hash(&mut hasher);
    for event in events {
        if let Event::Sent(id) = event {
            (id.to(), &world.packet(*id)?.message).hash(&mut hasher);
        } else if let Event::Output { output, .. } = event {
            output.hash(&mut hasher);
        } else if let Event::Lost { .. } = event {
            return None;
        }
    }
    Some(hasher.finish())
}
