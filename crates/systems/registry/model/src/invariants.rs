//! The invariants of a registry. A run lists only those that its settings put to the test.

use std::hash::Hash;

use protocol::NodeId;
use registry::{Backend, CallerNote, Config, Discovery, Note, ServerNote};
use sim::{Event, World};
use system_api::{Cluster, Invariant, Memory, invariant};
use verify::Monitor;

use crate::system::Registry;

mod accuracy;
mod completeness;
mod disturbance;
mod lists;
mod reregistration;
mod table;

use accuracy::Accuracy;
use completeness::Completeness;
use lists::{ConsistentView, HealthyRouting, MonotonicReads, ReliableWatch};
use reregistration::Reregistration;
use table::{BoundedEviction, InitialHealth, NoResurrection};

pub(crate) const COMPLETENESS: &str = "Completeness";
pub(crate) const ACCURACY: &str = "Accuracy";
pub(crate) const NO_RESURRECTION: &str = "No Resurrection";
pub(crate) const CONSISTENT_VIEW: &str = "Consistent View";
pub(crate) const REREGISTRATION: &str = "Re-registration";
pub(crate) const MONOTONIC_READS: &str = "Monotonic Reads";
pub(crate) const RELIABLE_WATCH: &str = "Reliable Watch";
pub(crate) const HEALTHY_ROUTING: &str = "Healthy Routing";
pub(crate) const INITIAL_HEALTH: &str = "Initial Health";
pub(crate) const BOUNDED_EVICTION: &str = "Bounded Eviction";

/// The monitors of a run.
pub(crate) fn monitors(config: &Config) -> Vec<Box<dyn Monitor<Cluster>>> {
    let is_etcd = config.backend == Backend::Consistent;
    let all = [
        (true, monitor::<Completeness>()),
        (true, monitor::<Accuracy>()),
        (true, monitor::<NoResurrection>()),
        (true, monitor::<ConsistentView>()),
        (true, monitor::<Reregistration>()),
        (config.backend != Backend::Available, monitor::<MonotonicReads>()),
        // A gap in an etcd watch shows as a violation of Consistent View.
        (config.discovery == Discovery::Watch && !is_etcd, monitor::<ReliableWatch>()),
        // Only the single server marks instances as critical.
        (config.backend == Backend::Single, monitor::<HealthyRouting>()),
        (config.checks.is_some(), monitor::<InitialHealth>()),
        (config.self_preservation, monitor::<BoundedEviction>()),
        (is_etcd, raft_view::monitors::<Registry>()),
    ];
    all.into_iter().filter(|(applies, _)| *applies).flat_map(|(_, monitors)| monitors).collect()
}

/// The guarantees that the settings give up, and that no monitor therefore checks.
pub(crate) fn unchecked(config: &Config) -> Vec<&'static str> {
    let monotonic = "Monotonic Reads, because each peer has its own table and its own index \
        (Eureka wiki, peer-to-peer communication)";
    (config.backend == Backend::Available).then_some(monotonic).into_iter().collect()
}

type Events<'a> = &'a [Event<system_api::Node>];

/// One invariant, with what it remembers of the run.
trait Check: Clone + Default + Hash + 'static {
    const NAME: &str;
    const STATEMENT: &str;
    const SOURCE: &str;
    const ASSUMPTION: Option<&str> = None;

    /// Takes in a step, and returns the violation in it.
    fn observe(&mut self, world: &World<Cluster>, events: Events<'_>) -> Option<Finding>;
}

/// A violation.
#[derive(Clone, Hash)]
struct Finding {
    text: String,
    /// The broken assumption that explains it.
    cause: Option<String>,
}

impl Finding {
    const fn unexpected(text: String) -> Self {
        Self { text, cause: None }
    }

    /// Of several violations in one step, an unexpected one is reported.
    fn worst(all: impl Iterator<Item = Self>) -> Option<Self> {
        all.min_by_key(|finding| finding.cause.is_some())
    }
}

/// A check, and its finding in the last step.
#[derive(Clone, Default, Hash)]
struct Checked<C>(C, Option<Finding>);

impl<C: Check> Memory for Checked<C> {
    fn take_in(&mut self, world: &World<Cluster>, events: Events<'_>) {
        self.1 = self.0.observe(world, events);
    }
}

impl<C: Check> Checked<C> {
    const INVARIANT: &[Invariant<Self>] = &[{
        let text = |_: &World<Cluster>, it: &Self| Some(it.1.as_ref()?.text.clone());
        let invariant = invariant(text, C::NAME, C::STATEMENT, C::SOURCE);
        match C::ASSUMPTION {
            Some(assumption) => {
                invariant.assuming(assumption, |_, it| it.1.as_ref()?.cause.clone())
            }
            None => invariant,
        }
    }];
}

fn monitor<C: Check>() -> Vec<Box<dyn Monitor<Cluster>>> {
    system_api::monitors(Checked::<C>::INVARIANT)
}

fn server_notes(events: Events<'_>) -> impl Iterator<Item = (NodeId, ServerNote)> {
    system_api::notes(events)
        .filter_map(|(id, note)| if let Note::Server(it) = note { Some((id, *it)) } else { None })
}

fn caller_notes(events: Events<'_>) -> impl Iterator<Item = (NodeId, CallerNote)> {
    system_api::notes(events)
        .filter_map(|(id, note)| if let Note::Caller(it) = note { Some((id, *it)) } else { None })
}

/// The node that booted in this step.
fn started(events: Events<'_>) -> Option<NodeId> {
    events.iter().find_map(|event| if let Event::Started(id) = event { Some(*id) } else { None })
}
