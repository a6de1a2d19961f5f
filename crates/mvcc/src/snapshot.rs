//! The store as bytes, for Raft's snapshots. Equal stores give equal bytes.

use serde::{Deserialize, Serialize};

use crate::{Event, KeyValue, Lease, LeaseId, Revision, Rules, Store};

#[derive(Serialize, Deserialize)]
struct Snapshot {
    revision: Revision,
    compacted: Option<Revision>,
    /// The id, the granted TTL and the checkpoint.
    leases: Vec<(LeaseId, u64, Option<u64>)>,
    keys: Vec<KeyValue>,
    history: Vec<(Revision, Vec<Event>)>,
}

impl Store {
    /// The keys, the history and the leases. The rules are configuration, and are left out.
    pub fn snapshot(&self) -> Vec<u8> {
        let snapshot = Snapshot {
            revision: self.revision,
            compacted: self.compacted,
            leases: self.leases().map(|(id, lease)| (id, lease.ttl, lease.checkpoint)).collect(),
            keys: self.keys().cloned().collect(),
            history: self.history.iter().map(|(at, events)| (*at, events.clone())).collect(),
        };
        postcard::to_allocvec(&snapshot).expect("lists of known length can be encoded")
    }

    /// The store that gave `bytes`, or `None` if they are not a snapshot.
    pub fn restore(bytes: &[u8], rules: Rules) -> Option<Self> {
        let Snapshot { revision, compacted, leases, keys, history } =
            postcard::from_bytes(bytes).ok()?;
        let mut store = Self { revision, compacted, ..Self::new(rules) };
        for (id, ttl, checkpoint) in leases {
            store.leases.set(id, Lease::new(ttl, checkpoint));
        }
        for kv in keys {
            store.attach(&kv);
            store.keys.set(kv.key.clone(), kv);
        }
        for (at, events) in history {
            store.history.set(at, events);
        }
        Some(store)
    }
}
