// Raft, step 3 of 5: log replication (§5.3).

const HEARTBEAT_MS = 50;

// Persistent state: see persist().
let currentTerm = 0;
/** @type {string | null} */
let votedFor = null;
// Indexes start at 1: entry i is log[i - 1].
/** @type {{ term: number, request: ClientRequest }[]} */
let log = [];

// Volatile state.
let role = "follower";
/** @type {string | null} */
let leader = null;
let votes = new Set();
let commitIndex = 0;
const store = new Map();

// Volatile state of a leader, for each peer.
/** @type {Record<string, number>} */
const nextIndex = {};
/** @type {Record<string, number>} */
const matchIndex = {};

// ---- Replication ----

/** @type {OnRequest} */
function onRequest(node, request) {
  if (role !== "leader") {
    // Code 11 tells the client to try another server.
    const error = { type: "error", code: 11, leader };
    node.reply(request, error);
    return;
  }
  log.push({ term: currentTerm, request });
  persist(node);
  replicate(node);
}

// Sends each peer what it lacks, or else a heartbeat.
/** @param {SynodNode} node */
function replicate(node) {
  for (const peer of node.peers) {
    sendAppendEntries(node, peer);
  }
  node.setTimer("heartbeat", HEARTBEAT_MS);
  advanceCommitIndex(node); // A lone server has no peers.
}

/** @type {(node: SynodNode, peer: string) => void} */
function sendAppendEntries(node, peer) {
  const prevLogIndex = nextIndex[peer] - 1;
  node.send(peer, {
    type: "AppendEntries",
    term: currentTerm,
    prevLogIndex,
    prevLogTerm: termAt(prevLogIndex),
    entries: log.slice(prevLogIndex),
    leaderCommit: commitIndex,
  });
}

/** @type {OnMessage} */
function onAppendEntries(node, from, msg) {
  role = "follower";
  leader = from;
  resetElectionTimer(node);

  // SOLUTION
  const { prevLogIndex, prevLogTerm, entries } = msg;
  const success = termAt(prevLogIndex) === prevLogTerm;
  // How far the logs match or, after a failure, might.
  const index = success
    ? prevLogIndex + entries.length
    : Math.min(prevLogIndex - 1, log.length);
  if (success) {
    storeEntries(node, msg);
    commit(node, Math.min(msg.leaderCommit, index));
  }
  node.send(from, {
    type: "AppendReply",
    term: currentTerm,
    success,
    index,
  });
  // STARTER
  // // TODO: if our log has the entry msg.prevLogIndex of
  // // term msg.prevLogTerm, store msg.entries after it,
  // // and commit() what the leader has committed. Reply
  // // with { type: "AppendReply", term, success, index }.
  // END
}

// SOLUTION
/** @type {(node: SynodNode, msg: Message) => void} */
function storeEntries(node, msg) {
  let index = msg.prevLogIndex;
  for (const entry of msg.entries) {
    index += 1;
    // Only a conflict may shorten the log: this message
    // can be older than the entries that follow.
    if (termAt(index) !== entry.term) {
      log.splice(index - 1);
      log.push(entry);
    }
  }
  if (msg.entries.length > 0) {
    persist(node);
  }
}

// END
/** @type {OnMessage} */
function onAppendReply(node, from, msg) {
  if (role !== "leader") {
    return;
  }
  // SOLUTION
  // Replies can arrive out of order.
  const index = Math.max(matchIndex[from], msg.index);
  nextIndex[from] = index + 1;
  if (msg.success) {
    matchIndex[from] = index;
    advanceCommitIndex(node);
  } else {
    sendAppendEntries(node, from);
  }
  // STARTER
  // // TODO: after a success, update matchIndex[from] and
  // // nextIndex[from], and call advanceCommitIndex().
  // // After a failure, try again from an earlier entry.
  // END
}

// The term of an entry, or 0 if there is no such entry.
/** @param {number} index */
function termAt(index) {
  return log[index - 1]?.term ?? 0;
}

// ---- Commit ----

// For now, an entry is committed once every server has it.
/** @param {SynodNode} node */
function advanceCommitIndex(node) {
  const stored = Object.values(matchIndex);
  commit(node, Math.min(log.length, ...stored));
}

// Commits and applies the entries up to `index`.
/** @type {(node: SynodNode, index: number) => void} */
function commit(node, index) {
  while (commitIndex < index) {
    const { term, request } = log[commitIndex];
    commitIndex += 1;
    const result = execute(request);
    if (role === "leader" && term === currentTerm) {
      node.reply(request, result);
    }
  }
}

// ---- Election ----

/** @param {SynodNode} node */
function startElection(node) {
  currentTerm += 1;
  role = "candidate";
  leader = null;
  votedFor = node.id;
  votes = new Set();
  persist(node);
  resetElectionTimer(node);
  for (const peer of node.peers) {
    node.send(peer, {
      type: "RequestVote",
      term: currentTerm,
    });
  }
  countVote(node, node.id);
}

/** @type {OnMessage} */
function onRequestVote(node, from, msg) {
  const granted = votedFor === null || votedFor === from;
  if (granted) {
    votedFor = from;
    persist(node);
    resetElectionTimer(node);
  }
  node.send(from, {
    type: "Vote",
    term: currentTerm,
    granted,
  });
}

/** @type {OnMessage} */
function onVote(node, from, msg) {
  if (role === "candidate" && msg.granted) {
    countVote(node, from);
  }
}

/** @type {(node: SynodNode, voter: string) => void} */
function countVote(node, voter) {
  votes.add(voter);
  if (votes.size > node.all.length / 2) {
    becomeLeader(node);
  }
}

/** @param {SynodNode} node */
function becomeLeader(node) {
  role = "leader";
  leader = node.id;
  node.clearTimer("election");
  for (const peer of node.peers) {
    nextIndex[peer] = log.length + 1;
    matchIndex[peer] = 0;
  }
  replicate(node);
}

/** @type {(node: SynodNode, term: number) => void} */
function becomeFollower(node, term) {
  if (role === "leader") {
    resetElectionTimer(node);
  }
  currentTerm = term;
  votedFor = null;
  role = "follower";
  leader = null;
  persist(node);
}

// Keep the timer's name: the checks make it expire.
/** @param {SynodNode} node */
function resetElectionTimer(node) {
  node.setTimer("election", 150, 300);
}

// ---- Events and the disk ----

/** @type {OnMessage} */
function onMessage(node, from, msg) {
  if (msg.term > currentTerm) {
    becomeFollower(node, msg.term);
  }
  if (msg.term < currentTerm) {
    return; // The sender will hear of the newer term.
  }
  // From here on, msg.term === currentTerm.
  switch (msg.type) {
    case "RequestVote":
      return onRequestVote(node, from, msg);
    case "Vote":
      return onVote(node, from, msg);
    case "AppendEntries":
      return onAppendEntries(node, from, msg);
    case "AppendReply":
      return onAppendReply(node, from, msg);
  }
}

/** @type {OnTimer} */
function onTimer(node, name) {
  if (name === "election") {
    startElection(node);
  } else if (role === "leader") {
    replicate(node);
  }
}

// Messages sent after this call wait for the disk.
/** @param {SynodNode} node */
function persist(node) {
  node.disk.write("currentTerm", currentTerm);
  node.disk.write("votedFor", votedFor);
  node.disk.write("log", log);
  node.disk.sync();
}

/** @param {SynodNode} node */
function onStart(node) {
  currentTerm = node.disk.read("currentTerm") ?? 0;
  votedFor = node.disk.read("votedFor") ?? null;
  log = node.disk.read("log") ?? [];
  resetElectionTimer(node);
}

// What Synod draws and checks.
function report() {
  const term = currentTerm;
  return { role, term, leader, votedFor, log, commitIndex };
}

// ---- The key-value store ----

// Applies a request, and returns the body of its reply.
/** @param {ClientRequest} request */
function execute({ type, key, value, from, to }) {
  if (type === "write") {
    store.set(key, value);
    return {};
  }
  if (!store.has(key)) {
    return { type: "error", code: 20, text: "no such key" };
  }
  if (type === "read") {
    return { value: store.get(key) };
  }
  if (store.get(key) !== from) {
    return { type: "error", code: 22, text: "cas failed" };
  }
  store.set(key, to);
  return {};
}
