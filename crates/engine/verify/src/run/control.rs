//! Control runs. A violation is *excused* if a broken assumption explains it. An assumption that
//! stays broken for a whole run could hide any bug, so it is tested as in a controlled experiment.
//!
//! A control run has the same script, without the fault that the excuse blames. If it violates the
//! same invariant, that fault was not the cause.

use std::rc::Rc;

use protocol::NodeSet;
use sim::{Choice, Fault, World};

use super::{Run, Violation};
use crate::monitor::Property;
use crate::script::{Script, SystemUnderTest};

#[derive(Clone)]
pub(super) struct ControlRuns<S: SystemUnderTest> {
    start: Rc<World<S>>,
    /// The faults that this run omits, if it is itself a control run.
    repair: Option<OmittedFaults>,
    /// The control run with intact disks, advanced up to the last violation.
    with_disks: Option<Box<Run<S>>>,
    /// The nodes that got a command which [`SystemUnderTest::harmless_substitute`] can replace.
    suspects: NodeSet,
}

/// The faults that a control run omits.
#[derive(Clone, Copy)]
enum OmittedFaults {
    /// Disks survive.
    Disks,
    /// These nodes get harmless commands.
    Commands(NodeSet),
}

impl<S: SystemUnderTest> ControlRuns<S> {
    pub(super) fn new(start: &World<S>) -> Self {
        let start = Rc::new(start.clone());
        Self { start, repair: None, with_disks: None, suspects: NodeSet::default() }
    }

    /// The choice that the run makes instead of a scripted one.
    pub(super) fn substitute(&mut self, choice: Choice<S::Node>) -> Choice<S::Node> {
        if let Choice::Command(node, command) = &choice
            && let Some(harmless) = S::harmless_substitute(self.start.config(), command)
        {
            self.suspects.insert(*node);
            if matches!(self.repair, Some(OmittedFaults::Commands(nodes)) if nodes.contains(*node))
            {
                return Choice::Command(*node, harmless);
            }
        }
        let (Some(OmittedFaults::Disks), Choice::Fault(fault)) = (self.repair, &choice) else {
            return choice;
        };
        if let Fault::LoseDisk(node) = **fault {
            Choice::Fault(Box::new(Fault::PowerLoss(node)))
        } else if let Fault::Rejoin(node) = **fault {
            Choice::Fault(Box::new(Fault::Restart(node)))
        } else {
            choice
        }
    }

    /// The violation of this invariant up to the time of `world`, had all disks survived. `None`
    /// unless a server has rejoined with an empty disk, and the system does not tolerate that.
    pub(super) fn violation_with_disks(
        &mut self,
        script: &Script<S>,
        world: &World<S>,
        invariant: Property,
    ) -> Option<&Violation> {
        let has_lost_disk = world.hosts().any(|(_, host)| host.rejoined);
        if self.repair.is_some() || !has_lost_disk || S::broken_assumption(world).is_none() {
            return None;
        }
        if self.with_disks.is_none() {
            self.with_disks = Some(Box::new(self.control_run(script, OmittedFaults::Disks)));
        }
        last_violation(self.with_disks.as_mut()?, script, world, invariant)
    }

    /// Whether the violation remains, with all assumptions intact, once the suspect nodes that it
    /// does not depend on behave correctly. It replays the run once for each suspect.
    pub(super) fn needs_no_excuse(
        &self,
        script: &Script<S>,
        world: &World<S>,
        invariant: Property,
    ) -> bool {
        let mut irrelevant = NodeSet::default();
        let is_unexcused_without = |suspect| {
            let mut excluded = irrelevant;
            excluded.insert(suspect);
            let mut run = self.control_run(script, OmittedFaults::Commands(excluded));
            last_violation(&mut run, script, world, invariant).is_some_and(|violation| {
                irrelevant = excluded;
                !violation.is_expected()
            })
        };
        self.repair.is_none() && self.suspects.iter().any(is_unexcused_without)
    }

    fn control_run(&self, script: &Script<S>, repair: OmittedFaults) -> Run<S> {
        let mut run = Run::new(World::clone(&self.start), script);
        run.control.repair = Some(repair);
        run
    }
}

/// Advances a control run up to the time of `world`, and finds its last violation of an invariant.
fn last_violation<'a, S: SystemUnderTest>(
    run: &'a mut Run<S>,
    script: &Script<S>,
    world: &World<S>,
    invariant: Property,
) -> Option<&'a Violation> {
    let mut events = Vec::new();
    while run.step(script, world.now(), &mut events).is_some() {}
    run.violations.iter().rfind(|violation| violation.invariant == invariant)
}
