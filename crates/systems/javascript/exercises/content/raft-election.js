// Raft, step 2 of 5: at most one leader per term (§5.2).

const HEARTBEAT_MS = 50;

// Persistent state: see persist().
let currentTerm = 0;
/** @type {string | null} */
let votedFor = null;

// Volatile state.
let role = "follower";
/** @type {string | null} */
let leader = null;
let votes = new Set();

/** @param {SynodNode} node */
function startElection(node) {
  // SOLUTION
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
  // STARTER
  // // TODO: become a candidate in the next term, vote
  // // for yourself, and send { type: "RequestVote", term }
  // // to each of node.peers.
  // END
}

/** @type {OnMessage} */
function onRequestVote(node, from, msg) {
  // SOLUTION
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
  // STARTER
  // // TODO: reply with { type: "Vote", term, granted }.
  // END
}

/** @type {OnMessage} */
function onVote(node, from, msg) {
  // SOLUTION
  if (role === "candidate" && msg.granted) {
    countVote(node, from);
  }
  // STARTER
  // // TODO: with votes from a majority of node.all,
  // // call becomeLeader(node).
  // END
}

// SOLUTION
/** @type {(node: SynodNode, voter: string) => void} */
function countVote(node, voter) {
  votes.add(voter);
  if (votes.size > node.all.length / 2) {
    becomeLeader(node);
  }
}

// END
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
      role = "follower";
      leader = from;
      resetElectionTimer(node);
  }
}

/** @type {OnTimer} */
function onTimer(node, name) {
  if (name === "election") {
    startElection(node);
  } else if (role === "leader") {
    sendHeartbeats(node);
  }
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

/** @param {SynodNode} node */
function becomeLeader(node) {
  role = "leader";
  leader = node.id;
  node.clearTimer("election");
  sendHeartbeats(node);
}

/** @param {SynodNode} node */
function sendHeartbeats(node) {
  for (const peer of node.peers) {
    node.send(peer, {
      type: "AppendEntries",
      term: currentTerm,
    });
  }
  node.setTimer("heartbeat", HEARTBEAT_MS);
}

// Keep the timer's name: the checks make it expire.
/** @param {SynodNode} node */
function resetElectionTimer(node) {
  node.setTimer("election", 150, 300);
}

// Messages sent after this call wait for the disk.
/** @param {SynodNode} node */
function persist(node) {
  node.disk.write("currentTerm", currentTerm);
  node.disk.write("votedFor", votedFor);
  node.disk.sync();
}

/** @param {SynodNode} node */
function onStart(node) {
  currentTerm = node.disk.read("currentTerm") ?? 0;
  votedFor = node.disk.read("votedFor") ?? null;
  resetElectionTimer(node);
}

// What Synod draws and checks.
function report() {
  return { role, term: currentTerm, leader, votedFor };
}
