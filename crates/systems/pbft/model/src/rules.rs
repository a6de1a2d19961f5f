//! The values that `rules.txt` needs beyond the fields of a note.

use system_api::{Config, Data, data};

use crate::system::{Note, core_config};

/// The sizes of the quorums and, for a new view, the index of its primary.
pub(crate) fn values(config: &Config, note: &Note) -> Data {
    let pbft = core_config(config);
    let view = if let Note::SentNewView { view, .. } | Note::EnteredView { view, .. } = note {
        Some(*view)
    } else {
        None
    };
    data! {
        f: pbft.faults_max(),
        quorum: pbft.quorum(),
        prepares: pbft.prepares_needed(),
        primary: view.map(|view| u32::from(pbft.primary(view).0)),
    }
}
