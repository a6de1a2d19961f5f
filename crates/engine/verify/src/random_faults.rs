//! Random faults from a seed. The seed also decides which kinds occur and how often, since a few
//! kinds at a time find more than all kinds at once (swarm testing, Groce et al. 2012).

use protocol::{Micros, NodeId, NodeSet};
use sim::delay::Delay;
use sim::{Choice, Fault, PacketId, World};

use crate::rng::Rng;
use crate::script::SystemUnderTest;

/// A source of random faults.
#[derive(Clone, Debug)]
pub struct RandomFaults {
    rng: Rng,
    kinds: u64,
    interval_us: u64,
    servers: u8,
}

impl RandomFaults {
    const KINDS: u64 = 12;

    /// The random faults of this seed, for a cluster with these servers.
    pub fn new(seed: u64, servers: u8) -> Self {
        let mut random_faults =
            Self { rng: Rng::new(seed ^ 0x5_707e), kinds: 0, interval_us: 0, servers };
        random_faults.kinds = random_faults.rng.next() | random_faults.rng.next();
        random_faults.interval_us = 5_000 + random_faults.below(120_000);
        random_faults
    }

    /// A random number in `0..count`. `count` must not be 0.
    pub fn below(&mut self, count: u64) -> u64 {
        self.rng.below(count)
    }

    /// The time of the next fault after `now`.
    pub fn next_fault_time(&mut self, now: Micros) -> Micros {
        let interval_us = self.interval_us;
        Micros(now.0 + 1 + self.below(2 * interval_us))
    }

    /// A random fault, if it is possible now.
    pub fn fault<S: SystemUnderTest>(&mut self, world: &World<S>) -> Option<Fault> {
        let fault = self.draw(world)?;
        world.check(&Choice::Fault(Box::new(fault.clone()))).is_ok().then_some(fault)
    }

    fn draw<S: SystemUnderTest>(&mut self, world: &World<S>) -> Option<Fault> {
        let kind = self.below(Self::KINDS);
        if self.kinds >> kind & 1 == 0 {
            return None;
        }
        let node = self.server();
        let up = world.host(node)?.is_up();
        Some(match kind {
            0 if up => Fault::Crash(node),
            1 if up => Fault::PowerLoss(node),
            0 | 1 => Fault::Restart(node),
            2 if world.host(node)?.paused => Fault::Resume(node),
            2 => Fault::Pause(node),
            3 => Fault::Loss(u16::try_from(self.below(300)).unwrap_or(0)),
            4 => Fault::Delay(None, self.delay()),
            5 => Fault::Partition(vec![self.random_subset()]),
            6 => Fault::Isolate(node),
            7 => Fault::HealAll,
            8 => Fault::CutOneWay(node, self.server()),
            9 => Fault::Fsync(node, Some(self.delay())),
            10 => Fault::Duplicate(self.packet(world)?),
            _ => Fault::Slow(node, 2 + u32::try_from(self.below(30)).unwrap_or(0)),
        })
    }

    fn server(&mut self) -> NodeId {
        NodeId(u8::try_from(self.below(u64::from(self.servers))).expect("the server count is a u8"))
    }

    fn random_subset(&mut self) -> NodeSet {
        let mut set: NodeSet = std::iter::once(self.server()).collect();
        for node in 0..self.servers {
            if self.below(2) == 0 {
                set.insert(NodeId(node));
            }
        }
        set
    }

    fn delay(&mut self) -> Delay {
        let min_us = self.below(20_000);
        match self.below(3) {
            0 => Delay::Constant { us: min_us },
            1 => Delay::Uniform { min_us, max_us: min_us + self.below(60_000) },
            _ => Delay::Exponential { min_us, mean_us: 1 + self.below(30_000) },
        }
    }

    fn packet<S: SystemUnderTest>(&mut self, world: &World<S>) -> Option<PacketId> {
        let count = world.packets().count() as u64;
        let nth = usize::try_from(self.below(count.max(1))).unwrap_or(0);
        world.packets().nth(nth).map(|(id, _)| id)
    }
}
