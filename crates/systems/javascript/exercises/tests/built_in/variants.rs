//! Correct variants of `figure-2.js`, as edits of it. All of them have `ReadIndex` reads.

use super::others::{Edits, FIGURE_2, edits};

pub(super) fn pre_vote() -> String {
    variant(PRE_VOTE)
}

pub(super) fn sticky() -> String {
    variant(STICKY)
}

pub(super) fn ticker() -> String {
    variant(TICKER)
}

pub(super) fn snapshots() -> String {
    variant(SNAPSHOTS)
}

fn variant(changes: Edits<'_>) -> String {
    edits(&edits(FIGURE_2, READ_INDEX), changes)
}

/// A new leader appends a no-op, and a read waits for a round of heartbeats instead of an entry.
const READ_INDEX: Edits<'_> = &[
    ("new Map();", "new Map();\nlet round = 0, acked = {}, reads = [];"),
    (
        "matchIndex[p] = 0; }",
        "matchIndex[p] = 0; acked[p] = 0; }
  reads = [];
  log.push({ term: currentTerm }); persist(node); // no-op",
    ),
    ("leaderCommit: commitIndex", "leaderCommit: commitIndex, round"),
    ("success: false", "success: false, round: m.term === currentTerm ? m.round : 0"),
    ("match: i", "match: i, round: m.round"),
    ("if (m.success) {", "acked[from] = Math.max(acked[from], m.round);\n  if (m.success) {"),
    (
        "// retry\n  }",
        "// retry
  }
  serveReads(node);
}
function serveReads(node) {
  if (termAt(commitIndex) !== currentTerm) return;
  reads = reads.filter((r) => {
    if (1 + node.peers.filter((p) => acked[p] >= r.round).length < majority(node)) return true;
    node.reply(r.request, execute(r.request));
    return false;
  });",
    ),
    (
        "code: 11, leader });",
        r#"code: 11, leader });
  if (request.type === "read") { reads.push({ request, round: ++round }); return replicate(node); }"#,
    ),
];

const PRE_VOTE: Edits<'_> = &[
    (
        "currentTerm++;",
        r#"leader = null; preVotes = new Set([node.id]); resetTimer(node);
  for (const p of node.peers) node.send(p, { type: "PreVote", next: currentTerm + 1, lastLogIndex: log.length, lastLogTerm: termAt(log.length) });
}
let preVotes = null;
function onPreVote(node, from, m) {
  const t = termAt(log.length);
  const ok = m.next > currentTerm && (m.lastLogTerm > t || (m.lastLogTerm === t && m.lastLogIndex >= log.length));
  node.send(from, { type: "PreVoteReply", term: currentTerm, next: m.next, ok });
}
function onPreVoteReply(node, from, m) {
  if (!preVotes || !m.ok || m.next !== currentTerm + 1 || leader) return;
  preVotes.add(from);
  if (preVotes.size >= majority(node)) { preVotes = null; campaign(node); }
}
function campaign(node) {
  currentTerm++;"#,
    ),
    ("({ RequestVote:", "({ PreVote: onPreVote, PreVoteReply: onPreVoteReply, RequestVote:"),
];

/// A follower ignores candidates while it hears from a leader (Raft paper §6).
const STICKY: Edits<'_> = &[
    ("const kv =", "let heard = 0;\nconst kv ="),
    ("// append", "heard = node.now();"),
    (
        "if (m.term > currentTerm)",
        r#"if (m.type === "RequestVote" && role === "follower" && leader && node.now() - heard < 150) return;
  if (m.term > currentTerm)"#,
    ),
];

/// The election timeout is a deadline, which a timer checks every 10 ms.
const TICKER: Edits<'_> = &[
    ("function resetTimer", "let deadline = 0;\nfunction resetTimer"),
    (r#"node.setTimer("election", 150, 300)"#, "deadline = node.now() + 150 + 150 * Math.random()"),
    ("?? [];", "?? [];\n  node.setTimer(\"tick\", 10);"),
    (
        "currentTerm++;",
        r#"node.setTimer("tick", 10);
  if (role === "leader" || node.now() < deadline) return;
  currentTerm++;"#,
    ),
];

/// The log starts after a snapshot, which a server takes after every 8 entries.
const SNAPSHOTS: Edits<'_> = &[
    (
        "const termAt = (i) => (i === 0 ? 0 : log[i - 1]?.term);",
        "let snap = { index: 0, term: 0, kv: [] };
const last = () => snap.index + log.length;
const termAt = (i) => (i === snap.index ? snap.term : log[i - 1 - snap.index]?.term);
function load() { kv.clear(); for (const [k, v] of snap.kv) kv.set(k, v); commitIndex = lastApplied = snap.index; }",
    ),
    (r#"write("log", log)"#, r#"write("state", { snap, log })"#),
    (
        r#"log = node.disk.read("log") ?? [];"#,
        r#"({ snap, log } = node.disk.read("state") ?? { snap, log }); load();"#,
    ),
    ("log.length, lastLogTerm: termAt(log.length)", "last(), lastLogTerm: termAt(last())"),
    ("log.length + 1", "last() + 1"),
    ("myTerm = termAt(log.length)", "myTerm = termAt(last())"),
    (">= log.length", ">= last()"),
    ("i <= log.length", "i <= last()"),
    ("i > log.length", "i > last()"),
    ("n = log.length", "n = last()"),
    ("slice(prev)", "slice(prev - snap.index)"),
    ("log.length = i - 1", "log.length = i - 1 - snap.index"),
    ("lastApplied++", "lastApplied++ - snap.index"),
    (
        "nextIndex[p] - 1;",
        r#"nextIndex[p] - 1;
  if (prev < snap.index) return node.send(p, { type: "AppendEntries", term: currentTerm, snap, round });"#,
    ),
    (
        "// append",
        r#"// append
  if (m.snap?.index > commitIndex) { log = termAt(m.snap.index) === m.snap.term ? log.slice(m.snap.index - snap.index) : []; snap = m.snap; load(); persist(node); }
  if (m.snap || m.prevLogIndex < snap.index) return node.send(from, { type: "AppendReply", term: currentTerm, success: true, match: commitIndex, round: m.round });"#,
    ),
    (
        "result);\n  }",
        "result);
  }
  if (lastApplied - snap.index >= 8) { const term = termAt(lastApplied); log = log.slice(lastApplied - snap.index); snap = { index: lastApplied, term, kv: [...kv] }; persist(node); }",
    ),
];
