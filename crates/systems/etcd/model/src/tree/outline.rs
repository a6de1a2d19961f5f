//! The structure of the key tree: its rows, their order and their nesting.

use std::collections::BTreeMap;

use mvcc::{Bytes, Event, EventKind, KeyRange, KeyValue, LeaseId, Revision, Store};

use super::clients::Arrow;
use crate::words;

/// What a row shows.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Subject {
    Prefix(Bytes),
    Key(Bytes),
    /// A watched range that is neither a key nor a prefix.
    Range(KeyRange),
    /// A lease without keys. Any other lease is shown on its keys.
    Lease(LeaseId),
}

impl Subject {
    pub(super) fn watched(keys: &KeyRange) -> Self {
        match words::prefix(keys) {
            Some(prefix) => Self::Prefix(prefix),
            None if keys.end.is_empty() => Self::Key(keys.key.clone()),
            None => Self::Range(keys.clone()),
        }
    }

    /// The candidate parent prefixes, longest first.
    fn prefixes(&self) -> impl Iterator<Item = Self> {
        let (bytes, lengths): (&[u8], _) = match self {
            Self::Prefix(prefix) => (prefix, 0..prefix.len()),
            Self::Key(key) => (key, 0..key.len() + 1),
            Self::Range(_) | Self::Lease(_) => (&[], 0..0),
        };
        lengths.rev().map(|length| Self::Prefix(bytes[..length].into()))
    }
}

pub(super) struct Row {
    pub(super) subject: Subject,
    /// The index of the parent row.
    pub(super) parent: Option<u32>,
    /// The event that deleted this key, if it is still shown.
    pub(super) deletion: Option<Event>,
}

/// The rows in depth-first order.
pub(super) struct Outline(Vec<Row>);

/// The create revision of an item that does not exist, which sorts it last.
const NEVER: Revision = Revision::MAX;

/// The items to show, each with its create revision.
#[derive(Default)]
struct Subjects(BTreeMap<Subject, Revision>);

impl Subjects {
    fn add(&mut self, subject: Subject, created: Revision) {
        let known = self.0.entry(subject).or_insert(created);
        *known = created.min(*known);
    }

    fn add_key(&mut self, key: &Bytes, created: Revision) {
        if let Some(slash) = key[..key.len().saturating_sub(1)].iter().rposition(|it| *it == b'/') {
            self.add(Subject::Prefix(key[..=slash].into()), created);
        }
        self.0.entry(Subject::Key(key.clone())).or_insert(created);
    }
}

impl Outline {
    /// Lists the keys of `store`, keys that only `others` have, recently deleted keys, and watched
    /// ranges.
    pub(super) fn new<'a>(
        store: &'a Store,
        others: impl Iterator<Item = &'a Store>,
        arrows: &[Arrow<'_>],
    ) -> Self {
        let announced = arrows.iter().flat_map(|arrow| arrow.events).map(Event::revision);
        let revisions = announced.chain([store.revision()]);
        let events = revisions.flat_map(|revision| store.events_at(revision));
        let deletions: Vec<&Event> = events.filter(|it| it.kind == EventKind::Delete).collect();
        let mut subjects = Subjects::default();
        for KeyValue { key, create_revision, .. } in
            store.keys().chain(others.flat_map(Store::keys))
        {
            subjects.add_key(key, *create_revision);
        }
        for Event { kv, prev_kv, .. } in &deletions {
            subjects.add_key(&kv.key, prev_kv.as_ref().map_or(NEVER, |it| it.create_revision));
        }
        for arrow in arrows {
            match Subject::watched(&arrow.keys) {
                Subject::Key(key) => subjects.add_key(&key, NEVER),
                other @ (Subject::Prefix(_) | Subject::Range(_) | Subject::Lease(_)) => {
                    subjects.add(other, NEVER);
                }
            }
        }
        for (id, _) in store.leases().filter(|(_, lease)| lease.keys().len() == 0) {
            subjects.add(Subject::Lease(id), NEVER);
        }
        let mut outline = Self::nested(&subjects.0);
        for row in &mut outline.0 {
            let Subject::Key(key) = &row.subject else { continue };
            let deletion = deletions.iter().rfind(|event| event.kv.key == *key);
            row.deletion = deletion.filter(|_| store.get(key).is_none()).copied().cloned();
        }
        outline
    }

    fn nested(subjects: &BTreeMap<Subject, Revision>) -> Self {
        let mut families: BTreeMap<Option<Subject>, Vec<(Revision, &Subject)>> = BTreeMap::new();
        for (subject, created) in subjects {
            let parent = subject.prefixes().find(|prefix| subjects.contains_key(prefix));
            families.entry(parent).or_default().push((*created, subject));
        }
        let mut children = |of: Option<Subject>, parent| {
            let mut family = families.remove(&of).unwrap_or_default();
            family.sort_unstable();
            let row =
                move |(_, it): (_, &Subject)| Row { subject: it.clone(), parent, deletion: None };
            family.into_iter().rev().map(row)
        };
        let mut ahead: Vec<Row> = children(None, None).collect();
        let mut rows = Vec::new();
        while let Some(row) = ahead.pop() {
            if let Subject::Prefix(_) = row.subject {
                let place = u32::try_from(rows.len()).expect("a tree is small");
                ahead.extend(children(Some(row.subject.clone()), Some(place)));
            }
            rows.push(row);
        }
        Self(rows)
    }

    pub(super) fn rows(&self) -> &[Row] {
        &self.0
    }

    pub(super) fn place(&self, subject: &Subject) -> Option<u32> {
        self.0.iter().position(|row| row.subject == *subject)?.try_into().ok()
    }
}

#[cfg(test)]
mod tests {
    use mvcc::{DeleteRange, Put, Request};

    use super::*;

    #[test]
    fn keys_stand_under_their_longest_prefix_in_the_order_of_their_creation() {
        let mut store = Store::default();
        for key in ["q/9", "x", "q/a/1", "q/1", "q/5"] {
            store.apply(&Request::Put(Put::new(key, ""))).unwrap();
        }
        store.apply(&Request::DeleteRange(DeleteRange::new(KeyRange::key("q/1")))).unwrap();
        let outline = Outline::new(&store, std::iter::empty(), &[]);
        let rows = outline.rows().iter();
        let rows: Vec<_> =
            rows.map(|it| (it.subject.clone(), it.parent, it.deletion.is_some())).collect();
        let (prefix, key) =
            (|it: &str| Subject::Prefix(it.into()), |it: &str| Subject::Key(it.into()));
        assert_eq!(
            rows,
            [
                (prefix("q/"), None, false),
                (key("q/9"), Some(0), false),
                (prefix("q/a/"), Some(0), false),
                (key("q/a/1"), Some(2), false),
                (key("q/1"), Some(0), true),
                (key("q/5"), Some(0), false),
                (key("x"), None, false),
            ]
        );
    }
}
