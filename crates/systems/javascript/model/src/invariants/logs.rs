//! Raft's invariants of logs, on the `log` and the `commitIndex` that servers report. Each step
//! checks only the entries that it changed or committed.
//!
//! They compare whole logs, so they end when a server replaces entries by a snapshot. From then on,
//! only what the clients see judges the run.

use javascript::{Json, Log, ServerNote};
use protocol::{NodeId, NodeSet, SortedMap, majority};
use rpds::{RedBlackTreeMap, Vector};
use sim::{Event, Reference, Sentence, World, sentence};
use system_api::{Cluster, Events, Invariant, InvariantBuilder, invariant};

use crate::clients::config_of;
use crate::nodes::{report, server_notes};

const FIGURE_3: &str = "Raft figure 3";

pub(super) fn all() -> [Invariant; 5] {
    let matching = "Logs with an entry of the same index and term are equal up to that entry";
    let majority = "An entry is committed only once a majority has it";
    let staying = "Committed entries never change or vanish";
    let completeness = "A leader has every entry that was committed in an earlier term";
    let safety = "No two servers commit different entries at the same index";
    [
        monitor(invariant("Log Matching", matching, FIGURE_3), log_matching),
        monitor(invariant("Majority Commit", majority, "Raft §5.3"), majority_commit),
        monitor(invariant("Committed Entries Stay", staying, "Raft §5.3"), committed_entries_stay),
        monitor(invariant("Leader Completeness", completeness, FIGURE_3), leader_completeness),
        monitor(invariant("State Machine Safety", safety, FIGURE_3), state_machine_safety),
    ]
}

/// An invariant that checks every step up to the first snapshot.
fn monitor<S: Clone + Default + 'static>(
    declaration: InvariantBuilder,
    check: fn(&mut S, &World<Cluster>, &Events) -> Option<Sentence>,
) -> Invariant {
    super::monitor(declaration, move |(has_snapshot, state): &mut (bool, S), world, events| {
        *has_snapshot = *has_snapshot || takes_snapshot(world, events);
        if *has_snapshot { None } else { check(state, world, events) }
    })
}

/// Whether a server reports a `snapshotIndex`, or shortens its log by committed entries of its own
/// accord. A follower that does so on a message has more likely obeyed the wrong one.
fn takes_snapshot(world: &World<Cluster>, events: &Events) -> bool {
    server_notes(events).any(|(server, note)| {
        let ServerNote::Log { kept, removed, added, .. } = note else { return false };
        let Some(report) = report(world, server) else { return false };
        let is_declared = Some(0) < report.json("snapshotIndex").and_then(Json::as_u64);
        let is_own_accord = report.is_leader() || world.arrived().is_none();
        is_declared || is_own_accord && added < removed && Some(*kept) < report.commit_index()
    })
}

/// The latest log of each server, running or not, and the entries that have been committed.
#[derive(Clone, Default)]
struct Logs {
    logs: SortedMap<NodeId, Log>,
    committed: Vector<Committed>,
}

/// An entry, and how it was first reported as committed.
#[derive(Clone)]
struct Committed {
    entry: Json,
    server: NodeId,
    /// The term of that server.
    term: Option<u64>,
    /// The term of the last entry that it committed at the same time.
    last_term: Option<u64>,
}

/// What one step did to the log of a server. Positions count from 0.
struct Change {
    server: NodeId,
    before: Log,
    log: Log,
    /// The number of entries that certainly did not change.
    kept: usize,
    /// The commit index before and after the step.
    commits: (usize, usize),
    /// The number of entries that any server had committed before the step.
    known: usize,
    is_start: bool,
    is_elected: bool,
}

fn position(count: u64) -> usize {
    usize::try_from(count).unwrap_or(usize::MAX)
}

pub(super) fn term_of(entry: &Json) -> Option<u64> {
    entry.field("term")?.as_u64()
}

/// `entry 3 of term 2`, for the entry at this position.
fn describe(world: &World<Cluster>, position: usize, entry: &Json) -> Sentence {
    let index = Reference::entry(position + 1);
    let term = term_of(entry).map(|term| sentence!(world, " of term {}", Reference::epoch(term)));
    sentence!(world, "entry {}{}", index, term.unwrap_or_default())
}

fn has(log: &Log, position: usize, entry: &Json) -> bool {
    log.get(position).is_some_and(|own| own.is_same(entry))
}

/// The server that changed its log in this step, and how many entries it kept.
fn changed_from(events: &Events) -> Option<(NodeId, usize)> {
    server_notes(events).find_map(|(server, note)| {
        let ServerNote::Log { kept, .. } = note else { return None };
        Some((server, usize::try_from(*kept).ok()?))
    })
}

impl Logs {
    fn observe(&mut self, world: &World<Cluster>, events: &Events) -> Option<Change> {
        let started = events
            .iter()
            .find_map(|event| if let Event::Started(node) = event { Some(*node) } else { None });
        let (mut server, mut committed_from, mut has_new_role) = (started, None, false);
        for (node, note) in server_notes(events) {
            if let ServerNote::Committed { from, .. } = note {
                committed_from = Some(position(*from));
            } else if let ServerNote::Role(_) = note {
                has_new_role = true;
            } else if !matches!(note, ServerNote::Log { .. }) {
                continue;
            }
            server = Some(node);
        }
        let (server, is_start) = (server?, started.is_some());
        let report = report(world, server)?;
        let log = Log::of(report)?;
        let before = self.logs.insert(server, log.clone()).unwrap_or_default();
        let (commit, known) = (position(report.commit_index().unwrap_or(0)), self.committed.len());
        let end = commit.min(log.len());
        if known < end {
            let (term, last_term) = (report.term(), term_of(&log[end - 1]));
            let new = |at: usize| Committed { entry: log[at].clone(), server, term, last_term };
            self.committed.extend((known..end).map(new));
        }
        let kept = changed_from(events).map_or(log.len(), |(_, kept)| kept);
        let (kept, from) = if is_start { (0, 0) } else { (kept, committed_from.unwrap_or(commit)) };
        let is_elected = has_new_role && report.is_leader();
        Some(Change {
            server,
            before,
            log,
            kept,
            commits: (from, commit),
            known,
            is_start,
            is_elected,
        })
    }

    /// The servers that have this committed entry, if they are too few. None also if a server reports
    /// no log.
    fn too_few_holders(&self, world: &World<Cluster>, position: usize) -> Option<NodeSet> {
        let (entry, servers) = (&self.committed[position].entry, config_of(world.config()).servers);
        let holders = self.logs.iter().filter(|(_, log)| has(log, position, entry));
        let holders: NodeSet = holders.map(|(server, _)| server).collect();
        let is_complete = self.logs.iter().count() == usize::from(servers);
        (is_complete && holders.count() < majority(servers.into())).then_some(holders)
    }

    /// `which s1 committed`, with the mistake of Raft's figure 8 if it made that.
    fn commit_of(&self, world: &World<Cluster>, position: usize) -> Sentence {
        let Committed { server, term, last_term, .. } = self.committed[position];
        let Some(term) = term.filter(|term| last_term.is_some_and(|last| last < *term)) else {
            return sentence!(world, "which {} has committed", server);
        };
        let mistake = "before a majority had an entry of that term";
        sentence!(world, "which {} committed in term {} {mistake}", server, Reference::epoch(term))
    }
}

/// For each position and term, the first server with such an entry, the entry, and the term before.
type Entries = RedBlackTreeMap<(usize, u64), (NodeId, Json, Option<u64>)>;

fn log_matching(
    entries: &mut Entries,
    world: &World<Cluster>,
    events: &Events,
) -> Option<Sentence> {
    let (server, kept) = changed_from(events)?;
    let log = Log::of(report(world, server)?)?;
    for at in kept..log.len() {
        let Some(term) = term_of(&log[at]) else { continue };
        let previous = at.checked_sub(1).and_then(|at| term_of(&log[at]));
        let Some((other, entry, other_previous)) = entries.get(&(at, term)) else {
            entries.insert_mut((at, term), (server, log[at].clone(), previous));
            continue;
        };
        let is_equal = entry.is_same(&log[at]);
        if is_equal && previous == *other_previous {
            continue;
        }
        let (name, before) = (describe(world, at, entry), Reference::entry(at));
        return Some(match (*other == server, is_equal) {
            (true, false) => sentence!(world, "{} gave {} a different content", server, name),
            (true, true) => {
                sentence!(world, "{} replaced entry {}, but kept {}", server, before, name)
            }
            (false, false) => {
                sentence!(
                    world,
                    "{} stored an {} that differs from that of {}",
                    server,
                    name,
                    other
                )
            }
            (false, true) => sentence!(
                world,
                "{} stored {}, although its entry {} differs from that of {}",
                server,
                name,
                before,
                other
            ),
        });
    }
    None
}

/// The logs, and for each server the latest change that removed entries.
#[derive(Clone, Default)]
struct Removals {
    logs: Logs,
    latest: SortedMap<NodeId, (Log, &'static str)>,
}

fn majority_commit(
    state: &mut Removals,
    world: &World<Cluster>,
    events: &Events,
) -> Option<Sentence> {
    let Change { server, before, log, kept, known, is_start, .. } =
        state.logs.observe(world, events)?;
    if kept < before.len() && before.last().is_some_and(|it| !has(&log, before.len() - 1, it)) {
        let how = if is_start { "lost it in a restart" } else { "removed it again" };
        state.latest.insert(server, (before, how));
    }
    let mut new = known..state.logs.committed.len();
    let (at, holders) = new.find_map(|at| Some((at, state.logs.too_few_holders(world, at)?)))?;
    let lost = state
        .latest
        .iter()
        .find(|(other, (old, _))| !holders.contains(*other) && has(old, at, &log[at]));
    let cause = lost.map(|(other, (_, how))| sentence!(world, ": {} stored it, but {how}", other));
    let (name, verb) =
        (describe(world, at, &log[at]), if holders.count() == 1 { "has" } else { "have" });
    let holders = world.config().roster.list(holders.iter());
    let cause = cause.unwrap_or_default();
    Some(sentence!(world, "{} committed {}, which only {} {verb}{}", server, name, holders, cause))
}

fn committed_entries_stay(
    logs: &mut Logs,
    world: &World<Cluster>,
    events: &Events,
) -> Option<Sentence> {
    let Change { server, before, log, kept, commits, known, is_start, .. } =
        logs.observe(world, events)?;
    let term = report(world, server)?.term();
    let is_lost = |at: &usize| {
        let committed = &logs.committed[*at];
        // A write that was not durable may be lost. The leader of an earlier term may overwrite a
        // copy that the commit did not rely on.
        let is_needed = || {
            !is_start && (*at < commits.0 || committed.term.is_some() && committed.term <= term)
                || logs.too_few_holders(world, *at).is_some()
        };
        has(&before, *at, &committed.entry) && !has(&log, *at, &committed.entry) && is_needed()
    };
    let at = (kept..before.len().min(known)).find(is_lost)?;
    let (name, commit) = (describe(world, at, &before[at]), logs.commit_of(world, at));
    let verb = match (is_start, at < log.len()) {
        (true, _) => "restarted without",
        (false, true) => "overwrote",
        (false, false) => "removed",
    };
    let sender = world.arrived().map(|id| sentence!(world, "On a message from {}, ", id.from()));
    Some(sentence!(world, "{}{} {verb} {}, {}", sender.unwrap_or_default(), server, name, commit))
}

fn leader_completeness(
    logs: &mut Logs,
    world: &World<Cluster>,
    events: &Events,
) -> Option<Sentence> {
    let Change { server, log, .. } = logs.observe(world, events).filter(|it| it.is_elected)?;
    let term = report(world, server)?.term()?;
    let is_due = |at: &usize| logs.committed[*at].term.is_some_and(|committed| committed < term);
    let is_missing = |at: &usize| !has(&log, *at, &logs.committed[*at].entry);
    // By Log Matching, a log with the last of these entries has them all.
    let last = (0..logs.committed.len()).rfind(is_due).filter(is_missing)?;
    let at = (0..=last).find(is_missing)?;
    let (name, commit) =
        (describe(world, at, &logs.committed[at].entry), logs.commit_of(world, at));
    let term = Reference::epoch(term);
    Some(sentence!(world, "{} won term {} without {}, {}", server, term, name, commit))
}

fn state_machine_safety(
    logs: &mut Logs,
    world: &World<Cluster>,
    events: &Events,
) -> Option<Sentence> {
    let Change { server, log, kept, commits: (from, to), .. } = logs.observe(world, events)?;
    if log.len() < to {
        let entries = match log.len() {
            0 => "its log is empty".to_owned(),
            count => format!("its log ends at entry {count}"),
        };
        return Some(sentence!(world, "{} reports commitIndex {to}, but {entries}", server));
    }
    let at = (from.min(kept)..to).find(|at| !has(&log, *at, &logs.committed[*at].entry))?;
    let [own, other] = [&log[at], &logs.committed[at].entry].map(|it| describe(world, at, it));
    let other = if own == other { "a different one".into() } else { other };
    let commit = logs.commit_of(world, at);
    Some(sentence!(world, "{} committed {} instead of {}, {}", server, own, other, commit))
}
