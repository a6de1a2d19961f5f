//! The assumption of leases: bounded clock drift.

use sim::World;

use crate::system_view::SystemView;

/// The statement of the assumption.
pub const BOUNDED_DRIFT: &str = "With lease reads, clock drift stays within the configured bound";

/// Says so if one server's clock runs faster than another's by more than `permille` thousandths.
pub fn excess_drift<S: SystemView>(
    world: &World<S>,
    permille: u64,
    source: &str,
) -> Option<String> {
    let speeds = || {
        S::roster(world.config()).servers().filter_map(|node| {
            let drift = world.host(node)?.clocks.drift_ppm;
            Some((1_000_000_u64.saturating_add_signed(drift.into()), node))
        })
    };
    let ((slow, slowest), (fast, fastest)) = (speeds().min()?, speeds().max()?);
    (slow * (1_000 + permille) < fast * 1_000).then(|| {
        let actual = ((fast - slow) * 1_000).div_ceil(slow);
        let [bound, actual] = [permille, actual].map(|it| format!("{}.{}%", it / 10, it % 10));
        let [slowest, fastest] = [slowest, fastest].map(|node| world.name(node));
        format!(
            "Clock drift exceeded its bound: {fastest} ran {actual} faster than {slowest}, where leases allow {bound} ({source})."
        )
    })
}
