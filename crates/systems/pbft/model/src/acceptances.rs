//! The requests that backups accepted recently, so that the table can strike out one that a view
//! change has replaced.

use std::collections::VecDeque;

use pbft::{Digest, SeqNo};
use protocol::NodeId;
use system_api::{AnyState, Events};

use crate::system::Note;

/// The number of acceptances that are kept, of all replicas together.
const ACCEPTED_MAX: usize = 64;

/// The latest acceptances of a PRE-PREPARE, oldest first.
#[derive(Clone, Debug, Default)]
pub(crate) struct RecentAcceptances(VecDeque<(NodeId, SeqNo, Digest)>);

impl RecentAcceptances {
    /// Records the acceptances of a step.
    pub(crate) fn observe(state: &mut AnyState, events: &Events) {
        for (node, note) in system_api::notes::<Note>(events) {
            let Note::Accepted { proposal } = note else { continue };
            let accepted = &mut state.get_mut::<Self>().0;
            if accepted.len() == ACCEPTED_MAX {
                accepted.pop_front();
            }
            accepted.push_back((node, proposal.number, proposal.digest));
        }
    }

    /// The first request that a replica accepted for a sequence number, if that was recent.
    pub(crate) fn first_accepted(&self, node: NodeId, number: SeqNo) -> Option<Digest> {
        self.0.iter().find(|it| (it.0, it.1) == (node, number)).map(|it| it.2)
    }
}
