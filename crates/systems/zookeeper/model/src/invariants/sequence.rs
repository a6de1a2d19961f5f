//! Sequence numbers: a sequential znode's number is the count of earlier creates under its parent.

use std::collections::BTreeMap;
use std::rc::Rc;

use sim::{Reference, Sentence, World, sentence};
use system_api::{Cluster, Events};
use zookeeper::{Change, Path, Sequential};

use super::history::History;
use super::stepped_server;

/// Counts the children that each existing znode has ever had, from the committed history.
#[derive(Clone, Debug, Default, Hash)]
pub(super) struct SequenceNumbers {
    history: History,
    creations: Rc<BTreeMap<Path, i32>>,
}

impl SequenceNumbers {
    pub(super) fn check(&mut self, world: &World<Cluster>, events: &Events) -> Option<Sentence> {
        let (_, server) = stepped_server(world, events)?;
        let new = self.history.extend(server.zab().log(), server.zab().delivered()).ok()?;
        let entries: Vec<_> = self.history.last(new).collect();
        let mut wrong = None;
        for (_, entry) in entries {
            for change in entry.txn.body.changes() {
                wrong = wrong.or(self.apply(change));
            }
        }
        Some(sentence!(world, "{} has the wrong sequence number", Reference::key(wrong?)))
    }

    /// Applies one change. Returns the path of a sequential znode that has the wrong number.
    fn apply(&mut self, change: &Change) -> Option<Path> {
        let creations = Rc::make_mut(&mut self.creations);
        match change {
            Change::Create { path, sequential, .. } => {
                creations.insert(path.clone(), 0);
                let count = creations.entry(path.parent()?).or_default();
                let number = *count;
                *count = count.wrapping_add(1);
                let has_number = path.as_str().ends_with(&format!("{number:010}"));
                (*sequential == Sequential::Yes && !has_number).then(|| path.clone())
            }
            Change::Delete { path } => {
                creations.remove(path);
                None
            }
            Change::Set { .. } | Change::Check => None,
        }
    }
}

#[cfg(test)]
mod tests {
    use zookeeper::Lifetime;

    use super::*;

    #[test]
    fn every_create_consumes_a_number() {
        let create = |path: &str, sequential| Change::Create {
            path: Path::new(path),
            data: Rc::from(""),
            lifetime: Lifetime::Persistent,
            sequential,
        };
        let mut numbers = SequenceNumbers::default();
        for (change, wrong) in [
            (create("/p", Sequential::No), false),
            (create("/p/a-0000000000", Sequential::Yes), false),
            (create("/p/plain", Sequential::No), false),
            (Change::Delete { path: Path::new("/p/plain") }, false),
            (create("/p/a-0000000002", Sequential::Yes), false),
            (create("/p/a-0000000002", Sequential::Yes), true),
        ] {
            assert_eq!(numbers.apply(&change).is_some(), wrong, "{change:?}");
        }
    }
}
