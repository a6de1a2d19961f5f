//! The words for what the user has done, and what the suspended script no longer does.

use protocol::NodeSet;
use sim::{Choice, Fault, Sentence, sentence};
use system_api::{Cluster, Config, Node, command_text};
use verify::{ActionState, Run, Script};
use view_model::{Narration, Repair};

use crate::wording::actions::Sentences;
use crate::wording::ignored;

/// The most interventions of one instant that a caption lists.
const LISTED_MAX: usize = 3;
/// The [`noun`] of a single command that is no fault.
pub(crate) const COMMAND: &str = "the command";

/// The caption of the interventions of one instant. The last of them is the run's last step.
pub(crate) fn narration(run: &Run<Cluster>, choices: &[&Choice<Node>]) -> Narration {
    let world = run.world();
    let sentences = Sentences::of(world);
    let sentence = |choice: &&Choice<Node>| match choice {
        Choice::Fault(fault) => sentences.fault_summary(fault).0,
        Choice::Command(..)
        | Choice::Expire(..)
        | Choice::Start(_)
        | Choice::Deliver(_)
        | Choice::Sync(_)
        | Choice::DetectDisconnect(..) => sentences.choice_sentence(choice),
    };
    let last = choices.last().expect("an instant has an intervention");
    let mut headline = if let Some(ignored) = ignored::sentence(run, last) {
        ignored
    } else if let Some((nodes, verb)) = shared_verb(choices) {
        sentence!(world, "{} {verb}.", world.config().roster.list(nodes.iter()))
    } else {
        let listed = &choices[choices.len().saturating_sub(LISTED_MAX)..];
        Sentence::join(listed.iter().map(sentence), " ")
    };
    if let Choice::Fault(fault) = last
        && let Fault::Drop(id) = **fault
        && world.is_stream(id.from(), id.to())
    {
        headline.push_str(" That breaks its connection, so any other message on it is lost too.");
    }
    let effect =
        if let Choice::Fault(fault) = last { sentences.fault_summary(fault).1 } else { None };
    Narration { headline, detail: effect.unwrap_or_default().into(), ..Narration::default() }
}

/// The nodes and the plural verb, if several interventions do the same to one node each.
#[expect(clippy::wildcard_enum_match_arm, reason = "the rarer faults are told one by one")]
pub(crate) fn shared_verb(choices: &[&Choice<Node>]) -> Option<(NodeSet, &'static str)> {
    let mut nodes = NodeSet::default();
    let mut shared = None;
    for choice in choices {
        let (node, verb) = match choice {
            Choice::Expire(node, _) => (*node, "are forced to time out"),
            Choice::Fault(fault) => match **fault {
                Fault::Crash(node) => (node, "crash"),
                Fault::Restart(node) => (node, "restart"),
                Fault::Pause(node) => (node, "are paused"),
                Fault::Resume(node) => (node, "resume"),
                _ => return None,
            },
            _ => return None,
        };
        if *shared.get_or_insert(verb) != verb {
            return None;
        }
        nodes.insert(node);
    }
    if 1 < nodes.count() { Some((nodes, shared?)) } else { None }
}

/// What a baseline without these interventions lacks: `the crash`.
#[expect(clippy::wildcard_enum_match_arm, reason = "the rarer faults have no noun of their own")]
pub(crate) fn noun(config: &Config, choices: &[&Choice<Node>]) -> &'static str {
    match choices {
        [Choice::Fault(fault)] => match **fault {
            Fault::Crash(_) => "the crash",
            Fault::Pause(_) => "the pause",
            Fault::Restart(_) => "the restart",
            Fault::Partition(_) | Fault::Isolate(_) => "the partition",
            _ if fault.is_repair() => "the repair",
            _ => "the fault",
        },
        [Choice::Command(_, command)] if config.harmless_command(command).is_none() => COMMAND,
        [_] => "the fault",
        _ => "these changes",
    }
}

/// Whether an intervention changes how long messages or disks take.
pub(crate) fn changes_delays(choice: &Choice<Node>) -> bool {
    let Choice::Fault(fault) = choice else { return false };
    matches!(
        **fault,
        Fault::Slow(..)
            | Fault::NormalSpeed(_)
            | Fault::Delay(..)
            | Fault::ResetDelay(..)
            | Fault::Cpu(..)
            | Fault::Fsync(..)
            | Fault::DiskStall(..)
    )
}

/// The action with which the script would have ended a fault that it has begun.
pub(crate) fn cancelled_repair(run: &Run<Cluster>, script: &Script<Cluster>) -> Option<Repair> {
    let mut cancelled = (0..run.actions().len())
        .filter(|index| matches!(run.actions()[*index], ActionState::Suspended))
        .filter_map(|index| run.choice_of(script, index));
    // A repair that follows another cancelled fault is that fault's.
    let next = cancelled.find(|choice| matches!(choice, Choice::Fault(_)))?;
    let is_repair = matches!(&next, Choice::Fault(fault) if fault.is_repair());
    let world = run.world();
    (is_repair && world.check(&next).is_ok()).then(|| Repair {
        command: command_text(world.config(), &next),
        sentence: Sentences::of(world).choice_sentence(&next),
    })
}
