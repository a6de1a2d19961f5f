// Raft, step 1 of 5: heartbeats (§5.2 of the paper).
// There are no elections yet: s1 always leads term 1.

const HEARTBEAT_MS = 50;

const currentTerm = 1;
let role = "follower";
/** @type {string | null} */
let leader = null;

/** @param {SynodNode} node */
function onStart(node) {
  if (node.id === node.all[0]) {
    becomeLeader(node);
  } else {
    resetElectionTimer(node);
  }
}

/** @param {SynodNode} node */
function becomeLeader(node) {
  role = "leader";
  leader = node.id;
  sendHeartbeats(node);
}

/** @param {SynodNode} node */
function sendHeartbeats(node) {
  // SOLUTION
  for (const peer of node.peers) {
    node.send(peer, {
      type: "AppendEntries",
      term: currentTerm,
    });
  }
  node.setTimer("heartbeat", HEARTBEAT_MS);
  // STARTER
  // // TODO: send { type: "AppendEntries", term } to
  // // each of node.peers, and set the timer "heartbeat".
  // END
}

/** @param {SynodNode} node */
function resetElectionTimer(node) {
  node.setTimer("election", 150, 300);
}

/** @type {OnTimer} */
function onTimer(node, name) {
  if (name === "heartbeat") {
    sendHeartbeats(node);
  } else if (name === "election") {
    // SOLUTION
    role = "candidate";
    leader = null;
    // STARTER
    // // TODO: the leader has gone silent. Forget it,
    // // and become a candidate.
    // END
  }
}

/** @type {OnMessage} */
function onMessage(node, from, msg) {
  if (msg.type === "AppendEntries") {
    // SOLUTION
    role = "follower";
    leader = from;
    resetElectionTimer(node);
    // STARTER
    // // TODO: the leader is alive. Follow it.
    // END
  }
}

// What Synod draws and checks.
function report() {
  return { role, term: currentTerm, leader };
}
