//! The assumption of leases: bounded clock drift.

use protocol::Micros;
use sim::World;

use crate::Cluster;

/// The statement of the assumption.
pub const BOUNDED_DRIFT: &str = "With lease reads, clock drift stays within the configured bound";

/// The last time at which clock drift exceeded the bound of leases, and how.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct ExcessDrift(Option<(Micros, String)>);

impl ExcessDrift {
    /// Compares the servers' clocks with a bound of `permille` thousandths, which `source` states.
    pub fn observe(&mut self, world: &World<Cluster>, permille: u64, source: &str) {
        if let Some(sentence) = excess_drift(world, permille, source) {
            self.0 = Some((world.now(), sentence));
        }
    }

    /// The broken assumption, if it can have affected a lease that is in use now. No lease outlasts
    /// the longest election timeout, and no clock runs at less than half its speed.
    pub fn during_lease(&self, now: Micros, election_timeout: Micros) -> Option<String> {
        let (at, sentence) = self.0.as_ref()?;
        (now.0 <= at.0 + 2 * election_timeout.0).then(|| sentence.clone())
    }
}

/// A sentence about the drift, if the speeds of two servers' clocks differ by over `permille`.
fn excess_drift(world: &World<Cluster>, permille: u64, source: &str) -> Option<String> {
    let speeds = || {
        world.config().roster.servers().filter_map(|node| {
            let drift = world.host(node)?.clocks.drift_ppm;
            Some((1_000_000_u64.saturating_add_signed(drift.into()), node))
        })
    };
    let ((slow, slowest), (fast, fastest)) = (speeds().min()?, speeds().max()?);
    (slow * (1_000 + permille) < fast * 1_000).then(|| {
        let actual = ((fast - slow) * 1_000).div_ceil(slow);
        let [bound, actual] = [permille, actual].map(|it| format!("{}.{}%", it / 10, it % 10));
        let [slowest, fastest] = [slowest, fastest].map(|node| world.display_name(node));
        format!(
            "Clock drift exceeded its bound: {fastest} ran {actual} faster than {slowest}, where leases allow {bound} ({source})."
        )
    })
}
