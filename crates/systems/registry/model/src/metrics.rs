//! The metrics of service discovery. The common request metrics count the callers' requests.

use registry::{CallerNote, Config, Note, Output};
use sim::World;
use system_api::{Cluster, Events};
use view_model::Counter;

use crate::ground_truth;
use crate::history::History;
use crate::nodes::Nodes;
use crate::settings::INSTANCES_MAX;

/// The counters of every run, followed by a load counter for each given instance.
macro_rules! counters {
    ($($instance:literal)*) => {
        &[
            Counter::total(
                "failed_requests",
                "Failed service requests",
                "Requests that failed after all retries, or found no instance",
            ),
            Counter::total("retries", "Retries", "Attempts at another instance after a failure"),
            Counter::total(
                "dead_instance_requests",
                "Requests to dead instances",
                "Attempts that were sent to a crashed or stopped instance",
            ),
            Counter::duration(
                "detection_time",
                "Detection time",
                "From the failure of an instance, or of the link to it, until a registry node marked it critical or evicted it; the latest case",
            ),
            Counter::duration(
                "failure_window",
                "Failure window",
                "From the failure of an instance, or of the link to it, until the last request that was sent to it; the latest case",
            ),
            Counter::duration(
                "cache_age",
                "Cache age",
                "The age of the oldest list that a caller's load balancer uses, or the time for which it has missed a change",
            ),
            $(Counter::total(
                concat!($instance, "_requests"),
                concat!("Load of ", $instance),
                concat!("Attempts that were sent to ", $instance),
            )),*
        ]
    };
}

pub(crate) const COUNTERS: &[Counter] =
    counters!("i1" "i2" "i3" "i4" "i5" "i6" "i7" "i8" "i9" "i10" "i11" "i12");

/// The counters of a run with this configuration.
pub(crate) fn counters(config: &Config) -> &'static [Counter] {
    &COUNTERS[..COUNTERS.len() - usize::from(INSTANCES_MAX - config.instances - config.spares)]
}

pub(crate) fn count(world: &World<Cluster>, history: &History, events: &Events, out: &mut [u64]) {
    let [failed, retries, to_dead, detection, window, age, loads @ ..] = out else {
        unreachable!("there is one value for each counter");
    };
    let config = world.registry();
    for (_, note) in system_api::notes(events) {
        if let Note::Caller(CallerNote::Sent { to, retry }) = *note {
            *retries += u64::from(0 < retry);
            *to_dead += u64::from(ground_truth::is_dead(world, to));
            loads[usize::from(to.0 - config.servers)] += 1;
        }
    }
    let failures =
        system_api::outputs(events).filter(|(_, output)| matches!(output, Output::Failed(_)));
    *failed += failures.count() as u64;
    (*detection, *window) = (history.outages.detection_us, history.outages.window_us);
    let age_of = |id| Some(world.age_us(id, world.caller(id)?.balancer_list()?.received));
    *age = config.caller_ids().iter().filter_map(age_of).max().unwrap_or(0);
    *age = history.staleness.longest_us(world.now()).max(*age);
}
