//! Converts a run with a clock into one without. Events that the clock caused become explicit
//! steps, and messages that the network lost or duplicated become faults.

use protocol::{Micros, Process, SortedMap};
use run_format::SavedRun;
use sim::{Choice, Event, Fault, MessageOf, PacketId, World};

use super::ModelCheckable;
use super::state::Failure;
use super::steps::{RecordedStep, packet};
use crate::run::Run;

/// A run with more steps before its violation is not shrunk.
const STEPS_MAX: usize = 200_000;

/// The steps of a run up to its first violation, and that violation; `None` if there is none.
pub(super) fn trace<S: ModelCheckable>(
    system: S::SystemRef,
    saved: &SavedRun,
) -> Option<(Vec<RecordedStep<S>>, Failure)> {
    let (mut run, script) = Run::<S>::open(system, saved).ok()?;
    let until = if saved.until_us == 0 { World::<S>::TIME_MAX } else { Micros(saved.until_us) };
    let mut events = Vec::new();
    let mut recorder = TraceRecorder::<S> { trace: Vec::new(), sent: SortedMap::default() };
    while run.unexpected().is_none() && recorder.trace.len() < STEPS_MAX {
        let step = run.step(&script, until, &mut events)?;
        recorder.observe(run.world(), &step.choice, &events);
    }
    let violation = run.unexpected()?;
    let failure =
        Failure { invariant: violation.invariant.name, message: violation.message.to_string() };
    Some((recorder.trace, failure))
}

/// The steps so far, and every message that was sent.
struct TraceRecorder<S: ModelCheckable> {
    trace: Vec<RecordedStep<S>>,
    sent: SortedMap<PacketId, MessageOf<S>>,
}

impl<S: ModelCheckable> TraceRecorder<S> {
    fn observe(&mut self, world: &World<S>, choice: &Choice<S::Node>, events: &[Event<S::Node>]) {
        let lost = events.iter().find_map(|event| {
            if let Event::Lost { packet, .. } = event { Some(*packet) } else { None }
        });
        let kept = match lost {
            Some(id) => Some(Choice::Fault(Box::new(Fault::Drop(id)))),
            None => untimed(choice),
        };
        if let Some(choice) = kept {
            self.add(world, &choice);
        }
        for event in events {
            let Event::Sent(id) = event else { continue };
            let Some(packet) = world.packet(*id) else { continue };
            self.sent.insert(*id, packet.message.clone());
            // The network duplicated this message at random, so it becomes an explicit fault.
            if id.copy() > 0 && !matches!(choice, Choice::Fault(_)) {
                let first = id.with_copy(0);
                self.add(world, &Choice::Fault(Box::new(Fault::Duplicate(first))));
            }
        }
    }

    fn add(&mut self, world: &World<S>, choice: &Choice<S::Node>) {
        let message = packet(choice).and_then(|id| self.sent.get(id).cloned());
        self.trace.push(RecordedStep { at: world.now(), choice: choice.clone(), message });
    }
}

/// The equivalent choice while the clock is stopped, if any. Nodes have already started, and most
/// faults only decide when something happens, or to which messages.
#[expect(clippy::wildcard_enum_match_arm, reason = "most faults only affect timing")]
fn untimed<P: Process>(choice: &Choice<P>) -> Option<Choice<P>> {
    let Choice::Fault(fault) = choice else {
        return (!matches!(choice, Choice::Start(_))).then(|| choice.clone());
    };
    match &**fault {
        Fault::DeliverNow(id) => Some(Choice::Deliver(*id)),
        Fault::Replay(id, _) => Some(Choice::Fault(Box::new(Fault::Duplicate(*id)))),
        Fault::Crash(_)
        | Fault::PowerLoss(_)
        | Fault::LoseDisk(_)
        | Fault::Restart(_)
        | Fault::Rejoin(_)
        | Fault::Drop(_)
        | Fault::Duplicate(_) => Some(choice.clone()),
        _ => None,
    }
}
