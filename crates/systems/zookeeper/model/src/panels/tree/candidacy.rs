//! The command with which a client joins or leaves the election or lock of a run.

use protocol::NodeId;
use scene::TreeCommand;
use sim::World;
use system_api::Cluster;
use zookeeper::{ClientCommand, Contender, LockKind, Path, RecipeSpec, command};

use crate::system::client;

/// The command that a running client accepts now. It joins the same queue as `other_contender`, or
/// else starts an election.
pub(super) fn command(
    world: &World<Cluster>,
    node: NodeId,
    other_contender: Option<&Contender>,
) -> Option<TreeCommand> {
    let statement = |command: &ClientCommand| {
        format!("{} {}", world.name(node), command::show(command, &|node| world.name(node)))
    };
    if let Some(recipe) = client(world, node)?.recipe().filter(|recipe| !recipe.is_over()) {
        return recipe.contender().map(|_| TreeCommand::Resign(statement(&ClientCommand::Release)));
    }
    let (lock_kind, root) = other_contender.map_or_else(
        || (LockKind::Leader, Path::new("/election")),
        |other_contender| (other_contender.lock_kind, other_contender.root.clone()),
    );
    let join = ClientCommand::StartRecipe(RecipeSpec::Contend { lock_kind, root });
    Some(TreeCommand::Join(statement(&join)))
}

/// Whether a contender holds or waits for a lock.
pub(super) const fn wants_lock(contender: &Contender) -> bool {
    match contender.lock_kind {
        LockKind::Lock | LockKind::ReadLock | LockKind::WriteLock => true,
        LockKind::Leader | LockKind::Herd => false,
    }
}
