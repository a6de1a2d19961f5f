//! Client operations as a history that can be checked for linearizability (`docs/history.md`).

use kv::{How, Output};
use lab_store::{began, ending};
use protocol::NodeId;
use verify::linear::{Ending, HasHistory, Heard, Model};

use crate::config::ClusterConfig;
use crate::system::Cluster;

/// Writes the histories of this lab.
pub const HISTORY: lab::history::HistoryFn = lab::history::write::<Cluster>;

impl HasHistory for Cluster {
    const MODEL: Model = Model::Kv;

    /// Without sessions, a request that the network duplicates is applied twice (thesis 6.3). Local
    /// reads may be stale.
    fn guarantees_linearizability(config: &ClusterConfig) -> bool {
        config.store.workload.sessions && config.store.workload.reads != How::Local
    }

    fn clients(config: &ClusterConfig) -> u64 {
        u64::from(config.clients)
    }

    fn client(config: &ClusterConfig, node: NodeId) -> Option<u64> {
        node.0.checked_sub(config.servers).map(u64::from)
    }

    fn heard(output: &Output) -> Option<Heard> {
        Some(match output {
            Output::Applied { .. } => return None,
            Output::Invoked(request) => began(&request.operation)?,
            Output::Answered { answer, .. } => Heard::Ended(ending(*answer)),
            Output::Failed { .. } => Heard::Refused,
            Output::Unknown { .. } => Heard::Ended(Ending::Info),
        })
    }
}
