//! Checks the servers of a trace against the Raft paper, Figures 2 and 3.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::Value;

use super::{Errors, RaftState, Server, Servers, count, number, text};

/// Facts from the trace so far.
#[derive(Default)]
pub(crate) struct Rules {
    leaders: BTreeMap<u64, String>,
    votes: BTreeMap<(String, u64), String>,
    /// By index and term: the entry, and the term of the entry before it.
    entries: BTreeMap<(usize, u64), (Value, u64)>,
    /// In order: the entry, and the term of the leader that committed it.
    committed: Vec<(Value, u64)>,
    /// Every operation that was ever in a log.
    appended: BTreeSet<(String, u64)>,
}

/// A step of a server.
pub(crate) struct ServerStep<'a> {
    pub(crate) node: &'a str,
    pub(crate) line: &'a Value,
    pub(crate) before: &'a Server,
    /// Number of entries that were kept, if the log changed: in memory, and then on disk.
    pub(crate) retained: Option<usize>,
    pub(crate) retained_on_disk: Option<usize>,
}

impl Rules {
    /// The committed entries, in order.
    pub(crate) fn committed(&self) -> impl Iterator<Item = &Value> {
        self.committed.iter().map(|(entry, _)| entry)
    }

    /// True if this operation was ever in a log.
    pub(crate) fn was_appended(&self, client: &str, op: u64) -> bool {
        self.appended.contains(&(client.to_owned(), op))
    }

    /// Checks the rules after a step of a server.
    pub(crate) fn check_step(
        &mut self,
        step: &ServerStep<'_>,
        servers: &Servers,
        errors: &mut Errors,
    ) {
        let node = step.node;
        let (before, after) = (step.before, &servers[node]);
        let stays_up = before.role != "down" && after.role != "down";
        if stays_up {
            check!(errors, before.memory.term <= after.memory.term, "the term of {node} decreases");
            let is_monotonic = before.commit <= after.commit && before.applied <= after.applied;
            check!(errors, is_monotonic, "the commit index of {node} decreases");
            let keeps_committed = step.retained.is_none_or(|retained| before.commit <= retained);
            check!(errors, keeps_committed, "{node} drops a committed entry");
            let stays_leader = before.role == "leader" && after.role == "leader";
            let kept_all = step.retained.is_none_or(|retained| retained == before.memory.log.len());
            check!(errors, !stays_leader || kept_all, "{node} rewrites its own log");
        }
        if before.role == "down" && after.role != "down" {
            self.check_restart(step, after, errors);
        } else if before.memory.term < after.memory.term {
            let received_term = number(&step.line["message"]["term"]) == after.memory.term;
            let campaigns = after.role == "candidate"
                && after.memory.term == before.memory.term + 1
                && after.memory.voted_for.as_deref() == Some(node);
            check!(errors, received_term || campaigns, "{node} has a new term without a cause");
        }
        if after.role != "down" {
            let (memory, disk) = (&after.memory, &after.durable);
            let same_vote = disk.voted_for.is_none() || disk.voted_for == memory.voted_for;
            let is_cast = disk.term < memory.term || (disk.term == memory.term && same_vote);
            check!(errors, is_cast, "the disk of {node} holds a vote that it never cast");
        }
        check!(errors, before.durable.term <= after.durable.term, "{node} persists an older term");
        let is_ordered = after.applied <= after.commit && after.commit <= after.memory.log.len();
        check!(errors, is_ordered, "{node} applies an uncommitted entry");
        for state in [&after.memory, &after.durable] {
            self.check_vote(node, state, errors);
        }
        self.check_log_matching(&after.memory, step.retained, errors);
        self.check_log_matching(&after.durable, step.retained_on_disk, errors);
        self.check_leader(step, after, errors);
        if after.role != "down" {
            self.check_commit(step, servers, errors);
        }
        if let Some(retained) = step.retained_on_disk.filter(|it| *it < before.durable.log.len()) {
            for index in retained + 1..=self.committed.len() {
                self.check_majority(index, servers, errors);
            }
        }
    }

    /// Checks that a server restarts from its durable state, with a commit index of 0. A vote that
    /// was not persisted is forgotten.
    fn check_restart(&mut self, step: &ServerStep<'_>, after: &Server, errors: &mut Errors) {
        let node = step.node;
        let disk = &after.durable;
        self.votes.retain(|(voter, term), candidate| {
            let is_durable = *term < disk.term
                || (*term == disk.term && disk.voted_for.as_ref() == Some(candidate));
            voter != node || is_durable
        });
        let same = after.memory.term == after.durable.term
            && after.memory.voted_for == after.durable.voted_for
            && after.memory.log == after.durable.log;
        check!(errors, same, "{node} does not restart from its disk");
        let is_reset = after.commit == 0 && after.applied == 0 && after.role == "follower";
        check!(errors, is_reset, "{node} does not restart as a follower at commit index 0");
    }

    fn check_vote(&mut self, node: &str, state: &RaftState, errors: &mut Errors) {
        let Some(candidate) = &state.voted_for else { return };
        let first =
            self.votes.entry((node.to_owned(), state.term)).or_insert_with(|| candidate.clone());
        check!(errors, first == candidate, "{node} votes for {first} and {candidate} in one term");
    }

    /// Checks log matching by induction: each index and term has one entry, and one term before it.
    fn check_log_matching(&mut self, state: &RaftState, from: Option<usize>, errors: &mut Errors) {
        let Some(from) = from else { return };
        for index in from + 1..=state.log.len() {
            let entry = &state.log[index - 1];
            let term = number(&entry["term"]);
            let before = state.term_at(index - 1).unwrap_or_default();
            check!(errors, (before..=state.term).contains(&term), "entry {index} is out of order");
            let fact = (entry.clone(), before);
            let first = self.entries.entry((index, term)).or_insert_with(|| fact.clone());
            check!(errors, *first == fact, "there are two entries {index} of term {term}");
            if let Some(op) = entry["op"].as_object() {
                self.appended.insert((text(&op["id"]).to_owned(), number(&op["op"])));
            }
        }
    }

    /// Checks that a term has one leader, and that a new one has all entries committed in earlier
    /// terms.
    fn check_leader(&mut self, step: &ServerStep<'_>, after: &Server, errors: &mut Errors) {
        if after.role != "leader" {
            return;
        }
        let (node, term) = (step.node, after.memory.term);
        let first = self.leaders.entry(term).or_insert_with(|| node.to_owned());
        check!(errors, first == node, "{first} and {node} lead term {term}");
        if step.before.role == "leader" {
            return;
        }
        check!(errors, step.before.role == "candidate", "{node} leads without an election");
        for (index, (entry, committed_in)) in (1..).zip(&self.committed) {
            let is_complete =
                after.memory.log.get(index - 1) == Some(entry) || term <= *committed_in;
            check!(errors, is_complete, "the new leader {node} lacks the committed entry {index}");
        }
    }

    fn check_commit(&mut self, step: &ServerStep<'_>, servers: &Servers, errors: &mut Errors) {
        let (node, after) = (step.node, &servers[step.node]);
        let restarts = step.before.role == "down";
        let from = if restarts { 0 } else { step.before.commit };
        let committed_before = self.committed.len();
        for index in from + 1..=after.commit.min(after.memory.log.len()) {
            let entry = &after.memory.log[index - 1];
            if let Some((known, _)) = self.committed.get(index - 1) {
                check!(errors, known == entry, "{node} commits another entry {index}");
            } else {
                self.committed.push((entry.clone(), after.memory.term));
            }
        }
        if committed_before == self.committed.len() {
            return;
        }
        let is_current_term = after.memory.term_at(after.commit) == Some(after.memory.term);
        check!(
            errors,
            after.role == "leader" && is_current_term,
            "{node} breaks the commit rule (§5.4.2)"
        );
        for index in committed_before + 1..=self.committed.len() {
            self.check_majority(index, servers, errors);
        }
        for (other, server) in servers.iter().filter(|(_, server)| server.role == "leader") {
            let later = server.memory.term > after.memory.term;
            let has_entry =
                server.memory.log.get(..after.commit) == after.memory.log.get(..after.commit);
            check!(errors, !later || has_entry, "the later leader {other} lacks a committed entry");
        }
    }

    fn check_majority(&self, index: usize, servers: &Servers, errors: &mut Errors) {
        let entry = &self.committed[index - 1].0;
        let has_entry = |server: &&Server| server.durable.log.get(index - 1) == Some(entry);
        let copies = servers.values().filter(has_entry).count();
        check!(errors, servers.len() < 2 * copies, "committed entry {index} is on {copies} disks");
    }

    /// Checks that everything a message promises is durable when it is sent.
    pub(crate) fn check_send(
        &mut self,
        packet: &str,
        sent: &Value,
        servers: &Servers,
        errors: &mut Errors,
    ) {
        let message = &sent["message"];
        let from = packet.split('>').next().unwrap_or_default();
        let Some(server) = servers.get(from) else { return };
        let (term, disk) = (number(&message["term"]), &server.durable);
        let voted = |candidate: &str| {
            let recorded_vote = self.votes.get(&(from.to_owned(), term));
            let current = disk.term == term && disk.voted_for.as_deref() == Some(candidate);
            recorded_vote.map(String::as_str) == Some(candidate) && (current || term < disk.term)
        };
        let is_allowed = match text(&message["type"]) {
            "RequestVote" => text(&message["candidateId"]) == from && voted(from),
            "RequestVoteReply" => message["voteGranted"] != true || voted(text(&sent["to"])),
            "AppendEntries" => {
                let leads = self.leaders.get(&term).map(String::as_str) == Some(from);
                leads && text(&message["leaderId"]) == from && self.has_known_entries(message)
            }
            "AppendEntriesReply" => {
                let holds = count(&message["matchIndex"]) <= disk.log.len();
                message["success"] != true || term < disk.term || (term == disk.term && holds)
            }
            "ClientReply" => may_reply(server, text(&sent["to"]), message),
            _ => false,
        };
        check!(errors, is_allowed, "{from} may not send {packet} yet: {message}");
    }

    /// True if all these entries were in a log before.
    fn has_known_entries(&self, message: &Value) -> bool {
        let previous = count(&message["prevLogIndex"]);
        let mut term = number(&message["prevLogTerm"]);
        let mut entries = (previous + 1..).zip(super::list(&message["entries"]));
        entries.all(|(index, entry)| {
            let before = std::mem::replace(&mut term, number(&entry["term"]));
            self.entries.get(&(index, term)).is_some_and(|known| *known == (entry.clone(), before))
        })
    }
}

/// True if the server may send this reply: it has applied the operation, or the reply claims no
/// result.
fn may_reply(server: &Server, client: &str, message: &Value) -> bool {
    let mut applied = server.memory.log.iter().take(server.applied);
    let outcome = text(&message["outcome"]);
    let is_operation =
        |entry: &Value| entry["op"]["id"] == client && entry["op"]["op"] == message["op"];
    matches!(outcome, "not_leader" | "unknown") || applied.any(is_operation)
}
