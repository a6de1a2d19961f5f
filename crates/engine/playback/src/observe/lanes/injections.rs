//! The steps that are marked below the lanes: faults, repairs, and the user's own commands.

use protocol::NodeId;
use sim::{Choice, Fault, Sentence, Step, World, sentence};
use system_api::{Cluster, Node, command_text};
use verify::Run;
use view_model::Injection;

use crate::wording::actions::{Sentences, percent};

/// What the last step of a run has injected. `earlier` interventions were done before it.
pub(super) fn of_step(run: &Run<Cluster>, step: &Step<Node>, earlier: usize) -> Option<Injection> {
    let world = run.world();
    let config = world.config();
    let is_fault = match &step.choice {
        Choice::Fault(fault) if fault.is_change_of_mode() => return None,
        Choice::Fault(_) => true,
        // Only a command that makes a node Byzantine has a harmless substitute.
        Choice::Command(_, command) => config.harmless_command(command).is_some(),
        Choice::Start(_)
        | Choice::Deliver(_)
        | Choice::Sync(_)
        | Choice::Expire(..)
        | Choice::DetectDisconnect(..) => false,
    };
    (is_fault || run.is_intervention(earlier)).then(|| Injection {
        at_us: step.at.0,
        step: world.steps(),
        label: label(world, &step.choice),
        is_repair: matches!(&step.choice, Choice::Fault(fault) if fault.is_repair()),
    })
}

#[expect(clippy::wildcard_enum_match_arm, reason = "the other faults are in `summary`")]
fn label(world: &World<Cluster>, choice: &Choice<Node>) -> Sentence {
    let Choice::Fault(fault) = choice else { return action_label(world, choice).into() };
    let (node, verb) = match **fault {
        Fault::Crash(node) => (node, "crashes"),
        Fault::PowerLoss(node) => (node, "loses power"),
        Fault::LoseDisk(node) => (node, "loses its disk"),
        Fault::Restart(node) | Fault::Rejoin(node) => (node, "restarts"),
        Fault::Pause(node) => (node, "pauses"),
        Fault::Resume(node) => (node, "resumes"),
        Fault::Isolate(node) => (node, "is isolated"),
        Fault::Heal(node) => (node, "is reconnected"),
        Fault::Slow(node, _) => (node, "slows down"),
        Fault::Partition(_) | Fault::Bridge(_) | Fault::Ring(_) => return "partition".into(),
        Fault::EndPartition | Fault::EndBridge | Fault::EndRing | Fault::HealAll => {
            return "network heals".into();
        }
        _ => {
            let text = summary(world, fault);
            return text.unwrap_or_else(|| command_text(world.config(), choice)).into();
        }
    };
    sentence!(world, "{} {verb}", node)
}

/// A fault without its figures. It is plain text, so "Why?" gives its full sentence instead.
#[expect(clippy::wildcard_enum_match_arm, reason = "the rarer faults are named by their commands")]
fn summary(world: &World<Cluster>, fault: &Fault) -> Option<String> {
    let name = |node: &NodeId| world.display_name(*node);
    Some(match fault {
        Fault::Loss(0) => "loss ends".to_owned(),
        Fault::NormalSpeed(node) => format!("{} is fast again", name(node)),
        Fault::HealLink(a, b) => format!("link of {} and {} heals", name(a), name(b)),
        Fault::Fsync(node, None) | Fault::DiskStall(node, None) => {
            format!("disk of {} recovers", name(node))
        }
        Fault::SelectiveLoss(loss) if loss.permille == 0 => {
            format!("loss of “{}” messages ends", loss.kind)
        }
        Fault::Release(id) => format!("message to {} is released", name(&id.to())),
        Fault::DeliverNow(id) => format!("message to {} is delivered", name(&id.to())),
        Fault::ResetDelay(a, b) => format!("link of {} and {} is fast again", name(a), name(b)),
        Fault::Skew(node, 0) | Fault::Drift(node, 0) => {
            format!("clock of {} is right again", name(node))
        }
        Fault::Cpu(node, None) => format!("{} has its CPU again", name(node)),
        _ if fault.is_repair() => "a fault ends".to_owned(),
        Fault::Loss(permille) => format!("{} message loss begins", percent(*permille)),
        Fault::SelectiveLoss(loss) => format!("loss of “{}” messages begins", loss.kind),
        Fault::Duplication(..) => "duplication begins".to_owned(),
        Fault::Delay(..) => "latency changes".to_owned(),
        Fault::Cut(a, b) => format!("link of {} and {} is cut", name(a), name(b)),
        Fault::CutOneWay(a, b) => format!("link from {} to {} is cut", name(a), name(b)),
        Fault::Fsync(node, _) => format!("disk of {} slows down", name(node)),
        Fault::DiskStall(node, _) => format!("disk of {} stalls", name(node)),
        Fault::Cpu(node, _) => format!("{} is short of CPU", name(node)),
        Fault::Skew(node, _) | Fault::Jump(node, _) => format!("clock of {} jumps", name(node)),
        Fault::Drift(node, _) => format!("clock of {} drifts", name(node)),
        Fault::Drop(id) => format!("message to {} is dropped", name(&id.to())),
        Fault::Hold(id) => format!("message to {} is held", name(&id.to())),
        Fault::Duplicate(id) | Fault::Replay(id, _) => {
            format!("message to {} is duplicated", name(&id.to()))
        }
        Fault::Swap(..) => "messages are reordered".to_owned(),
        Fault::Flap(..) => "a link starts flapping".to_owned(),
        Fault::Clog(_) => "a link is clogged".to_owned(),
        _ => return None,
    })
}

/// A command or a forced timeout. The command of a client reads well as it is typed.
#[expect(clippy::wildcard_enum_match_arm, reason = "the other steps are named by their commands")]
fn action_label(world: &World<Cluster>, choice: &Choice<Node>) -> String {
    let config = world.config();
    match choice {
        Choice::Command(node, command) if config.harmless_command(command).is_some() => {
            format!("{} turns Byzantine", world.display_name(*node))
        }
        Choice::Command(node, command) if !config.roster.is_client(*node) => {
            let effect = config.system.spec().command_line.and_then(|it| it.effect(command));
            let effect = effect.unwrap_or_else(|| {
                format!("gets “{}”", Sentences::of(world).command_words(*node, choice))
            });
            format!("{} {effect}", world.display_name(*node))
        }
        Choice::Expire(node, _) => format!("{} times out", world.display_name(*node)),
        _ => command_text(config, choice),
    }
}
