//! Lists the steps that are possible in a state within the bounds, always in the same order.

use protocol::{NodeId, Process};
use sim::{Choice, Fault, World};

use super::ModelCheckable;
use super::bounds::{Bounds, BoundsError, Disks};
use super::state::{BoundUsage, State};
use crate::script::ActionError;

/// A choice, and the usage of the bounds after it.
#[derive(Clone, Debug)]
pub(super) struct Transition<S: ModelCheckable> {
    pub(super) choice: Choice<S::Node>,
    pub(super) used: BoundUsage,
}

pub(super) fn all<S: ModelCheckable>(state: &State<S>, bounds: &Bounds) -> Vec<Transition<S>> {
    let State { world, used, .. } = state;
    let enabled = world.enabled();
    let mut moves: Vec<Transition<S>> = Vec::with_capacity(enabled.len() + 1);
    for choice in enabled {
        if let Some(used) = usage_after::<S>(&choice, *used, bounds) {
            moves.push(Transition { choice, used });
        }
    }
    if let Some(choice) = next_command(world, *used, bounds) {
        moves.push(Transition { choice, used: used.after_command() });
    }
    add_node_faults(state, bounds, &mut moves);
    add_message_faults(state, bounds, &mut moves);
    if bounds.disks == Disks::Fast
        && let Some((writer, _)) = world.hosts().find(|(_, it)| it.syncing.is_some() && !it.paused)
    {
        moves.retain(|it| ends_write(&it.choice, writer));
    }
    moves
}

/// Whether the disk of this node finishes, or the node stops before that.
fn ends_write<P: Process>(choice: &Choice<P>, writer: NodeId) -> bool {
    if let Choice::Fault(fault) = choice {
        return matches!(**fault, Fault::Crash(node) | Fault::PowerLoss(node) if node == writer);
    }
    matches!(choice, Choice::Sync(node) if *node == writer)
}

/// The usage of the bounds after this choice; `None` if they do not allow it.
fn usage_after<S: ModelCheckable>(
    choice: &Choice<S::Node>,
    used: BoundUsage,
    bounds: &Bounds,
) -> Option<BoundUsage> {
    let Choice::Expire(_, timer) = choice else { return Some(used) };
    used.after_expiry(bounds.timeouts.slot(S::timer_name(*timer))?)
}

/// The next client command of the workload, if it is possible now.
pub(super) fn next_command<S: ModelCheckable>(
    world: &World<S>,
    used: BoundUsage,
    bounds: &Bounds,
) -> Option<Choice<S::Node>> {
    let command = bounds.workload.get(usize::from(used.commands))?;
    let choice = S::choice(world, command).ok()?;
    world.check(&choice).is_ok().then_some(choice)
}

/// Adds crashes and restarts of servers. A power loss is added only if something written is not
/// durable yet, since otherwise it is the same as a crash.
fn add_node_faults<S: ModelCheckable>(
    state: &State<S>,
    bounds: &Bounds,
    moves: &mut Vec<Transition<S>>,
) {
    let State { world, used, .. } = state;
    let servers = S::servers(world.config());
    for node in (0..servers).map(NodeId) {
        let Some(host) = world.host(node) else { continue };
        if host.can_restart() {
            moves.push(Transition { choice: Fault::Restart(node).into(), used: *used });
        }
        if let Some(used) = used.after_crash(bounds).filter(|_| host.is_up()) {
            moves.push(Transition { choice: Fault::Crash(node).into(), used });
            if !host.written.is_empty() {
                moves.push(Transition { choice: Fault::PowerLoss(node).into(), used });
            }
        }
    }
}

fn add_message_faults<S: ModelCheckable>(
    state: &State<S>,
    bounds: &Bounds,
    moves: &mut Vec<Transition<S>>,
) {
    let State { world, used, .. } = state;
    let mut fault = |fault: Fault, used: BoundUsage| {
        let choice = Choice::Fault(Box::new(fault));
        if world.check(&choice).is_ok() {
            moves.push(Transition { choice, used });
        }
    };
    let (dropped, duplicated) = (used.after_drop(bounds), used.after_duplicate(bounds));
    for (id, _) in world.packets() {
        if let Some(used) = dropped {
            fault(Fault::Drop(id), used);
        }
        if let Some(used) = duplicated {
            fault(Fault::Duplicate(id), used);
        }
    }
}

/// Checks that every command of the workload can be given to a client, now or later.
pub(super) fn check_workload<S: ModelCheckable>(
    world: &World<S>,
    bounds: &Bounds,
) -> Result<(), BoundsError> {
    for command in &bounds.workload {
        match S::choice(world, command) {
            Ok(Choice::Command(..)) | Err(ActionError::NotYet { .. }) => {}
            Ok(_) => {
                return Err(BoundsError::Workload(format!("“{command}” is not a client command")));
            }
            Err(error) => return Err(BoundsError::Workload(error.into_reason())),
        }
    }
    Ok(())
}
