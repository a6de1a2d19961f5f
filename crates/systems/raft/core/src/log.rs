//! Pure functions on logs: matching, conflict hints and truncation (Raft §5.3, §5.4.1).

use protocol::{Log, Slice};

use crate::numbers::{Index, Position, Term};
use crate::server::Entry;

/// The position of the last entry; term 0 and index 0 for an empty log.
pub fn last<O: Clone + Eq>(log: &Log<Entry<O>>) -> Position {
    position(log, Index(log.len())).unwrap_or_default()
}

/// The term and index of the entry at `index`. Index 0, before the first entry, has term 0. None
/// beyond the end, and none for compacted entries except the last one.
pub fn position<O: Clone + Eq>(log: &Log<Entry<O>>, index: Index) -> Option<Position> {
    if index == Index(0) && log.start() == 0 {
        return Some(Position::default());
    }
    let read = |entry: &Entry<O>| Position { term: entry.term, index };
    if index.0 == log.start() {
        return log.last_compacted(read);
    }
    log.with(index.0, read)
}

/// The last entry at or before `index` whose term is at most `term`. A log that has `term` at
/// `index` cannot match this log beyond that entry. A follower sends it as a conflict hint, so the
/// leader needs at most one probe per term (Raft §5.3, end).
pub fn last_at_most<O: Clone + Eq>(log: &Log<Entry<O>>, index: Index, term: Term) -> Position {
    let mut at = Index(index.0.min(log.len()));
    loop {
        match position(log, at) {
            Some(found) if found.term <= term => return found,
            // Compacted entries cannot be inspected.
            Some(_) | None if at.0 <= log.start() => return Position::default(),
            Some(_) | None => at = at.previous(),
        }
    }
}

/// The effect of storing entries on a log.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Stored {
    /// The first entry that was dropped, if any.
    pub dropped_from: Option<Index>,
    /// The last index of the unchanged prefix.
    pub kept: Index,
    /// The number of new entries.
    pub added: u64,
}

/// Stores entries after `previous`, which the log has. Drops entries only from the first conflict
/// on, and adds the missing ones (Raft figure 2, `AppendEntries` steps 3 and 4). Existing entries
/// are kept, so a stale or duplicate message is harmless.
pub fn store<O: Clone + Eq>(
    log: &mut Log<Entry<O>>,
    previous: Index,
    entries: &Slice<Entry<O>>,
) -> Stored {
    let existing_term = |nth: u64| log.with(previous.0 + nth + 1, |entry| entry.term);
    let sent_term = |nth: u64| entries.with(nth, |entry| entry.term);
    let matching =
        (0..entries.len()).take_while(|nth| existing_term(*nth) == sent_term(*nth)).count() as u64;
    let (at, added) = (Index(previous.0 + matching), entries.len() - matching);
    let dropped_from = (added > 0 && log.len() > at.0).then(|| at.next());
    if dropped_from.is_some() {
        log.truncate(at.0);
    }
    log.extend(entries, matching);
    Stored { dropped_from, kept: at, added }
}

/// Stores entries after `previous` and drops everything else that followed it, conflict or not.
/// `AppendEntries` must not do this: an old or short message would remove entries that a later one
/// brought ([`Bug::TruncateAlways`](crate::Bug::TruncateAlways)).
pub(crate) fn replace<O: Clone + Eq>(
    log: &mut Log<Entry<O>>,
    previous: Index,
    entries: &Slice<Entry<O>>,
) -> Stored {
    let dropped_from = (log.len() > previous.0).then(|| previous.next());
    log.truncate(previous.0);
    log.extend(entries, 0);
    Stored { dropped_from, kept: previous, added: entries.len() }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn log(terms: &[u64]) -> Log<Entry<()>> {
        let mut log = Log::default();
        log.extend(&entries(terms), 0);
        log
    }

    fn entries(terms: &[u64]) -> Slice<Entry<()>> {
        terms.iter().map(|term| Entry::noop(Term(*term))).collect()
    }

    fn terms(log: &Log<Entry<()>>) -> Vec<u64> {
        log.range(1, log.len()).iter().map(|entry| entry.term.0).collect()
    }

    #[test]
    fn truncates_only_from_first_conflict() {
        type Case<'a> = (&'a [u64], u64, &'a [u64], &'a [u64], Option<u64>);
        let cases: [Case<'_>; 9] = [
            (&[], 0, &[1, 1], &[1, 1], None),
            (&[1, 1], 2, &[2], &[1, 1, 2], None),
            (&[1, 1, 1], 1, &[2], &[1, 2], Some(2)),
            (&[1, 1, 2, 2], 1, &[1, 3], &[1, 1, 3], Some(3)),
            (&[1, 1, 2], 0, &[1, 1], &[1, 1, 2], None),
            (&[1, 1, 2], 1, &[1], &[1, 1, 2], None),
            (&[1, 1, 2], 0, &[], &[1, 1, 2], None),
            (&[1, 1, 2], 0, &[1, 1, 2], &[1, 1, 2], None),
            (&[1, 1, 2], 2, &[2, 2], &[1, 1, 2, 2], None),
        ];
        for (before, previous, sent, after, dropped) in cases {
            let mut log = log(before);
            let stored = store(&mut log, Index(previous), &entries(sent));
            assert_eq!(terms(&log), after, "{before:?} after {previous} gets {sent:?}");
            assert_eq!(stored.dropped_from, dropped.map(Index), "{before:?} gets {sent:?}");
        }
    }

    #[test]
    fn conflict_hint_skips_whole_term() {
        let follower = log(&[1, 1, 2, 2, 2, 5]);
        for (index, term, hint_index, hint_term) in
            [(9, 9, 6, 5), (6, 4, 5, 2), (5, 1, 2, 1), (2, 1, 2, 1), (3, 0, 0, 0), (0, 0, 0, 0)]
        {
            let hint = last_at_most(&follower, Index(index), Term(term));
            let expected = Position { term: Term(hint_term), index: Index(hint_index) };
            assert_eq!(hint, expected, "at most {term} at or before {index}");
        }
    }
}
