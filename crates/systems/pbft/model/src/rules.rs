//! The values that `rules.txt` needs beyond the fields of a note.

use system_api::{Config, Data, data};

use crate::system::core_config;

/// The sizes of the quorums.
pub(crate) fn values(config: &Config) -> Data {
    let pbft = core_config(config);
    data! { f: pbft.faults_max(), quorum: pbft.quorum(), prepares: pbft.prepares_needed() }
}
