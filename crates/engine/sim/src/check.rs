//! Checks whether a fault is possible in the current state.

use protocol::{Micros, NodeId, NodeSet, Process};

use crate::clocks::Clocks;
use crate::delay::Delay;
use crate::fault::{Bridge, Fault, FaultTarget, SelectiveLoss};
use crate::host::{Host, HostStatus};
use crate::packet::{PacketId, PacketState};
use crate::step_error::StepError;
use crate::system::{Choice, System};
use crate::world::World;

/// `Ok` if the condition holds, and the named [`StepError`] otherwise.
macro_rules! require {
    ($condition:expr, $error:ident) => {
        if $condition { Ok(()) } else { Err(StepError::$error) }
    };
}

impl<S: System> World<S> {
    fn host_status(&self, node: NodeId) -> Result<HostStatus, StepError> {
        self.host(node).map(Host::status).ok_or(StepError::NoNode)
    }

    fn packet_status(&self, id: PacketId) -> Result<(Micros, PacketState), StepError> {
        self.packet(id).map(|packet| (packet.due, packet.state)).ok_or(StepError::NoPacket)
    }

    /// Like [`Self::check`] at a later time, with no event due before it. Messages that reach a
    /// clog, a CPU queue or a paused host by then count as arrived.
    pub fn check_at(&self, at: Micros, choice: &Choice<S::Node>) -> Result<(), StepError> {
        self.check(choice)?;
        required_in_flight(choice).into_iter().flatten().try_for_each(|id| {
            match self.packet_status(id)? {
                (due, PacketState::Waiting) if due <= at => Err(StepError::NotInFlight),
                (_, PacketState::Waiting | PacketState::InFlight | PacketState::Held(_)) => Ok(()),
            }
        })
    }

    /// Only messages that have not arrived can be held or swapped. A message that was queued at
    /// its receiver before its arrival time has been put back in flight before this call.
    pub(crate) fn check_in_flight(&self, choice: &Choice<S::Node>) -> Result<(), StepError> {
        required_in_flight(choice).into_iter().flatten().try_for_each(|id| {
            match self.packet_status(id)?.1 {
                PacketState::InFlight => Ok(()),
                PacketState::Waiting | PacketState::Held(_) => Err(StepError::NotInFlight),
            }
        })
    }
}

/// The messages that must still be in flight for this choice.
fn required_in_flight<P: Process>(choice: &Choice<P>) -> [Option<PacketId>; 2] {
    let Choice::Fault(fault) = choice else { return [None; 2] };
    if let Fault::Swap(one, other) = &**fault {
        [Some(*one), Some(*other)]
    } else if let Fault::Hold(id) = &**fault {
        [Some(*id), None]
    } else {
        [None; 2]
    }
}

impl<S: System> World<S> {
    pub(crate) fn check_fault(&self, fault: &Fault) -> Result<(), StepError> {
        match fault {
            Fault::Crash(node) | Fault::PowerLoss(node) => self.check_up(*node),
            Fault::LoseDisk(node) => self.check_disk(*node),
            Fault::Restart(node) => {
                self.check_disk_intact(*node)?;
                let status = self.host_status(*node)?;
                if status.is_up && status.paused {
                    return Err(StepError::NeedsResume);
                }
                require!(!status.is_up, AlreadyUp)
            }
            Fault::Rejoin(node) => require!(self.host_status(*node)?.lost_disk, DiskIntact),
            Fault::Pause(node) => {
                self.check_up(*node)?;
                if self.host_status(*node)?.paused { Err(StepError::Paused) } else { Ok(()) }
            }
            Fault::Resume(node) => {
                if self.check_up(*node) == Err(StepError::Down) {
                    return Err(StepError::NeedsRestart);
                }
                require!(self.host_status(*node)?.paused, NotPaused)
            }
            Fault::Partition(groups) => {
                self.check_nodes(groups.iter().flat_map(|group| group.iter()))?;
                if groups.len() > Fault::GROUPS_MAX { Err(StepError::OutOfRange) } else { Ok(()) }
            }
            Fault::StopClock | Fault::Live => Ok(()),
            Fault::Whiteboard => require!(self.hosts.iter().all(|host| 0 < host.boots), NotStarted),
            Fault::RunClock => require!(self.active_faults.is_clock_stopped, ClockNotStopped),
            Fault::EndPartition => {
                require!(!self.active_faults.partition.is_empty(), NothingToHeal)
            }
            Fault::Bridge(_)
            | Fault::EndBridge
            | Fault::Ring(_)
            | Fault::EndRing
            | Fault::Isolate(_)
            | Fault::Cut(..)
            | Fault::CutOneWay(..)
            | Fault::Flap(..)
            | Fault::Clog(_)
            | Fault::Unclog(_)
            | Fault::Heal(_)
            | Fault::HealLink(..)
            | Fault::HealAll => self.check_link_fault(fault),
            Fault::Slow(..)
            | Fault::NormalSpeed(_)
            | Fault::Delay(..)
            | Fault::ResetDelay(..)
            | Fault::Loss(_)
            | Fault::SelectiveLoss(_)
            | Fault::Duplication(..)
            | Fault::Skew(..)
            | Fault::Jump(..)
            | Fault::Drift(..)
            | Fault::Cpu(..)
            | Fault::Fsync(..)
            | Fault::DiskStall(..) => self.check_fault_parameters(fault),
            Fault::Drop(_)
            | Fault::Duplicate(_)
            | Fault::Replay(..)
            | Fault::Swap(..)
            | Fault::Hold(_)
            | Fault::Release(_)
            | Fault::DeliverNow(_) => self.check_message_fault(fault),
        }
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "check_fault sends only faults of links")]
    fn check_link_fault(&self, fault: &Fault) -> Result<(), StepError> {
        match fault {
            Fault::Bridge(bridge) => self.check_bridge(*bridge),
            Fault::EndBridge => require!(self.active_faults.bridge.is_some(), NothingToHeal),
            Fault::Ring(ring) => self.check_ring(ring),
            Fault::EndRing => require!(!self.active_faults.ring.is_empty(), NothingToHeal),
            Fault::Flap(target, period) => {
                self.check_target(*target)?;
                require!(period.is_valid(), OutOfRange)
            }
            Fault::Clog(target) => self.check_target(*target),
            Fault::Unclog(target) => {
                self.check_target(*target)?;
                let is_clogged = self.active_faults.clogs.iter().any(|clog| clog.is_same(*target));
                require!(is_clogged, NothingToHeal)
            }
            Fault::Isolate(node) => self.host_status(*node).map(|_| ()),
            Fault::Cut(a, b) | Fault::CutOneWay(a, b) => self.check_link(*a, *b),
            Fault::Heal(node) => {
                self.host_status(*node)?;
                require!(self.active_faults.touches(*node), NothingToHeal)
            }
            Fault::HealLink(a, b) => self.check_cut(*a, *b),
            Fault::HealAll => require!(self.active_faults.has_link_faults(), NothingToHeal),
            _ => unreachable!("check_fault sends only faults of links here"),
        }
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "check_fault handles the other faults")]
    fn check_fault_parameters(&self, fault: &Fault) -> Result<(), StepError> {
        match fault {
            Fault::Slow(node, factor) => {
                self.host_status(*node)?;
                require!((2..=Fault::FACTOR_MAX).contains(factor), OutOfRange)
            }
            Fault::NormalSpeed(node) => {
                self.host_status(*node)?;
                require!(self.active_faults.slow_nodes.contains(*node), NothingToHeal)
            }
            Fault::Delay(link, delay) => {
                link.map_or(Ok(()), |(a, b)| self.check_link(a, b))?;
                delay.check().map_err(|_| StepError::OutOfRange)
            }
            Fault::ResetDelay(a, b) => {
                self.check_link(*a, *b)?;
                self.active_faults.delay(*a, *b).map(|_| ()).ok_or(StepError::NothingToHeal)
            }
            Fault::Loss(permille) => require!(*permille <= Fault::LOSS_PERMILLE_MAX, OutOfRange),
            Fault::SelectiveLoss(loss) => self.check_kind(loss),
            Fault::Duplication(permille, delay) => {
                delay.check().map_err(|_| StepError::OutOfRange)?;
                require!(*permille <= Fault::DUPLICATION_PERMILLE_MAX, OutOfRange)
            }
            Fault::Skew(node, us) => self.check_skew(*node, Some(*us)),
            Fault::Jump(node, us) => {
                let skew = self.host_status(*node)?.clocks.skew_us;
                self.check_skew(*node, skew.checked_add(*us).filter(|_| *us != 0))
            }
            Fault::Drift(node, ppm) => {
                self.host_status(*node)?;
                require!(ppm.unsigned_abs() <= Clocks::DRIFT_PPM_MAX, OutOfRange)
            }
            Fault::Cpu(node, factor) => {
                self.host_status(*node)?;
                require!((1..=Fault::CPU_MAX).contains(&factor.unwrap_or(1)), OutOfRange)
            }
            Fault::Fsync(node, delay) | Fault::DiskStall(node, delay) => {
                self.host_status(*node)?;
                delay.map_or(Ok(()), |delay| delay.check().map_err(|_| StepError::OutOfRange))
            }
            _ => unreachable!("check_fault handles the other faults and reliability here"),
        }
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "check_fault sends only faults of messages")]
    fn check_message_fault(&self, fault: &Fault) -> Result<(), StepError> {
        match fault {
            Fault::Drop(id) => self.packet_status(*id).map(|_| ()),
            Fault::Duplicate(id) => self.check_copy(*id),
            Fault::Replay(id, after) => {
                self.check_copy(*id)?;
                require!((1..=Delay::MAX_US).contains(&after.0), OutOfRange)
            }
            Fault::Swap(one, other) => {
                self.check_hold(*one)?;
                self.check_hold(*other)?;
                let due = |id: PacketId| self.packet_status(id).map(|(due, _)| due);
                require!(due(*one)? != due(*other)?, SameTime)
            }
            Fault::Hold(id) => self.check_hold(*id),
            Fault::Release(id) => {
                require!(matches!(self.packet_status(*id)?.1, PacketState::Held(_)), NotHeld)
            }
            Fault::DeliverNow(id) => {
                self.packet_status(*id)?;
                require!(self.is_next_in_stream(*id), OutOfOrder)?;
                if self.host_status(id.to())?.paused { Err(StepError::Paused) } else { Ok(()) }
            }
            _ => unreachable!("check_fault sends only faults of messages here"),
        }
    }

    fn check_nodes(&self, nodes: impl IntoIterator<Item = NodeId>) -> Result<(), StepError> {
        nodes.into_iter().try_for_each(|node| self.host_status(node).map(|_| ()))
    }

    fn check_hold(&self, id: PacketId) -> Result<(), StepError> {
        let (due, state) = self.packet_status(id)?;
        let is_in_flight = match state {
            PacketState::InFlight => true,
            PacketState::Waiting => self.now() < due,
            PacketState::Held(_) => false,
        };
        require!(is_in_flight, NotInFlight)
    }

    fn check_cut(&self, a: NodeId, b: NodeId) -> Result<(), StepError> {
        self.check_link(a, b)?;
        require!(self.active_faults.is_link_faulty(a, b), NothingToHeal)
    }

    fn check_target(&self, target: FaultTarget) -> Result<(), StepError> {
        match target {
            FaultTarget::Node(node) => self.host_status(node).map(|_| ()),
            FaultTarget::Link(a, b) => self.check_link(a, b),
        }
    }

    fn check_bridge(&self, bridge: Bridge) -> Result<(), StepError> {
        let [one, other] = bridge.sides;
        self.host_status(bridge.via)?;
        self.check_nodes(one.union(other).iter())?;
        let are_disjoint = one.iter().all(|node| !other.contains(node));
        let is_bridge_outside = !one.contains(bridge.via) && !other.contains(bridge.via);
        let are_non_empty = !one.is_empty() && !other.is_empty();
        require!(are_disjoint && is_bridge_outside && are_non_empty, InvalidBridge)
    }

    fn check_ring(&self, ring: &[NodeId]) -> Result<(), StepError> {
        self.check_nodes(ring.iter().copied())?;
        let mut seen = NodeSet::default();
        let are_distinct = ring.iter().all(|node| seen.insert(*node));
        require!(are_distinct && Fault::RING_MIN <= ring.len(), InvalidRing)
    }

    fn check_kind(&self, loss: &SelectiveLoss) -> Result<(), StepError> {
        self.check_nodes(loss.from.into_iter().chain(loss.to))?;
        if !S::has_kind(&self.config, &loss.kind) {
            return Err(StepError::UnknownKind(S::kinds(&self.config)));
        }
        require!(loss.permille <= Fault::LOSS_PERMILLE_MAX, OutOfRange)
    }

    fn check_disk(&self, node: NodeId) -> Result<(), StepError> {
        self.check_disk_intact(node)?;
        S::disk_loss_reason(&self.config, node).ok_or(StepError::NoDisk)?;
        // A node that never started has no disk to lose, and could not start afterwards.
        require!(self.host_status(node)?.has_booted, NotStarted)
    }

    fn check_disk_intact(&self, node: NodeId) -> Result<(), StepError> {
        if self.host_status(node)?.lost_disk {
            return Err(StepError::DiskLost(S::disk_loss_reason(&self.config, node).unwrap_or("")));
        }
        Ok(())
    }

    fn check_skew(&self, node: NodeId, us: Option<i64>) -> Result<(), StepError> {
        self.host_status(node)?;
        require!(us.is_some_and(|us| us.unsigned_abs() <= Clocks::SKEW_US_MAX), OutOfRange)
    }

    fn check_copy(&self, id: PacketId) -> Result<(), StepError> {
        self.packet_status(id)?;
        require!(self.next_copy_number(id).is_some(), TooManyCopies)
    }

    fn check_up(&self, node: NodeId) -> Result<(), StepError> {
        match self.host_status(node)? {
            HostStatus { is_up: true, .. } => Ok(()),
            HostStatus { has_booted: true, .. } => Err(StepError::Down),
            HostStatus { .. } => Err(StepError::NotStarted),
        }
    }

    fn check_link(&self, a: NodeId, b: NodeId) -> Result<(), StepError> {
        self.check_nodes([a, b])?;
        if a == b { Err(StepError::SameNode) } else { Ok(()) }
    }
}
