// Single-decree Paxos, as in "Paxos Made Simple", §2.
// Every server is a proposer, an acceptor and a learner.

/** @typedef {{ ballot: number, value: any }} Proposal */

// The acceptor's state: see persist().
let promised = 0;
/** @type {Proposal | null} */
let accepted = null;

// The proposer's state. Only `round` is persistent.
let round = 0;
let ballot = 0;
/** @type {Map<string, Proposal | null>} */
let promises = new Map();
let acceptances = new Set();
/** @type {ClientRequest[]} */
let waiting = [];

// The learner's state.
/** @type {unknown} */
let decided;

// ---- Acceptor ----

/** @type {OnMessage} */
function onPrepare(node, from, msg) {
  // SOLUTION
  if (msg.ballot > promised) {
    promised = msg.ballot;
    persist(node);
    node.send(from, {
      type: "Promise",
      ballot: msg.ballot,
      accepted,
    });
  } else {
    node.send(from, { type: "Reject", promised });
  }
  // STARTER
  // // TODO: reply { type: "Promise", ballot, accepted },
  // // or { type: "Reject", promised }.
  // END
}

/** @type {OnMessage} */
function onAccept(node, from, msg) {
  // SOLUTION
  if (msg.ballot >= promised) {
    promised = msg.ballot;
    accepted = { ballot: msg.ballot, value: msg.value };
    persist(node);
    node.send(from, { type: "Accepted", ...accepted });
  } else {
    node.send(from, { type: "Reject", promised });
  }
  // STARTER
  // // TODO: reply { type: "Accepted", ballot, value },
  // // or { type: "Reject", promised }.
  // END
}

// ---- Proposer ----

/** @param {SynodNode} node */
function prepare(node) {
  round = Math.max(round, roundOf(promised)) + 1;
  ballot = round * 10 + node.all.indexOf(node.id) + 1;
  promises = new Map();
  acceptances = new Set();
  persist(node);
  sendToAll(node, { type: "Prepare", ballot });
  // A random delay ends a duel between two proposers.
  node.setTimer("retry", 150, 300);
}

// Ballot 21 is round 2 of s1.
/** @param {number} ballot */
function roundOf(ballot) {
  return Math.floor(ballot / 10);
}

/** @type {OnMessage} */
function onPromise(node, from, msg) {
  // SOLUTION
  // A ballot has one value, so late promises are ignored.
  if (msg.ballot !== ballot
    || isMajority(node, promises.size)) {
    return;
  }
  promises.set(from, msg.accepted);
  if (isMajority(node, promises.size)) {
    const value = chooseValue();
    sendToAll(node, { type: "Accept", ballot, value });
  }
  // STARTER
  // // TODO: once a majority has promised `ballot`, send
  // // { type: "Accept", ballot, value } to all. The
  // // client's value is waiting[0].value.
  // END
}

// SOLUTION
// The value of the highest ballot that an acceptor has
// reported, or else the client's.
function chooseValue() {
  let highest = { ballot: 0, value: waiting[0]?.value };
  for (const proposal of promises.values()) {
    if (proposal && proposal.ballot > highest.ballot) {
      highest = proposal;
    }
  }
  return highest.value;
}

// END
/** @type {OnMessage} */
function onAccepted(node, from, msg) {
  // SOLUTION
  if (msg.ballot !== ballot) {
    return;
  }
  acceptances.add(from);
  if (isMajority(node, acceptances.size)) {
    announce(node, msg.value);
  }
  // STARTER
  // // TODO: once a majority has accepted `ballot`, call
  // // announce(node, msg.value).
  // END
}

// ---- Learner ----

/** @type {(node: SynodNode, value: unknown) => void} */
function announce(node, value) {
  for (const peer of node.peers) {
    node.send(peer, { type: "Decided", value });
  }
  decide(node, value);
}

/** @type {(node: SynodNode, value: unknown) => void} */
function decide(node, value) {
  decided = value;
  ballot = 0; // The proposer's work is done.
  node.clearTimer("retry");
  for (const request of waiting) {
    node.reply(request, { value });
  }
  waiting = [];
}

// ---- Events and the disk ----

/** @type {OnRequest} */
function onRequest(node, request) {
  waiting.push(request);
  if (decided !== undefined) {
    decide(node, decided);
  } else if (waiting.length === 1) {
    prepare(node);
  }
}

/** @type {OnMessage} */
function onMessage(node, from, msg) {
  switch (msg.type) {
    case "Prepare":
      return onPrepare(node, from, msg);
    case "Promise":
      return onPromise(node, from, msg);
    case "Accept":
      return onAccept(node, from, msg);
    case "Accepted":
      return onAccepted(node, from, msg);
    case "Decided":
      return decide(node, msg.value);
    case "Reject":
      round = Math.max(round, roundOf(msg.promised));
  }
}

/** @type {OnTimer} */
function onTimer(node) {
  prepare(node);
}

/** @type {(node: SynodNode, msg: Message) => void} */
function sendToAll(node, msg) {
  for (const server of node.all) {
    node.send(server, msg);
  }
}

/** @type {(node: SynodNode, count: number) => boolean} */
function isMajority(node, count) {
  return count > node.all.length / 2;
}

// Messages sent after this call wait for the disk.
/** @param {SynodNode} node */
function persist(node) {
  node.disk.write("promised", promised);
  node.disk.write("accepted", accepted);
  node.disk.write("round", round);
  node.disk.sync();
}

/** @param {SynodNode} node */
function onStart(node) {
  promised = node.disk.read("promised") ?? 0;
  accepted = node.disk.read("accepted") ?? null;
  round = node.disk.read("round") ?? 0;
}

// What Synod draws and checks.
function report() {
  return {
    role: waiting.length > 0 ? "proposer" : "acceptor",
    promised,
    accepted:
      accepted && `${accepted.value} in ${accepted.ballot}`,
    decided,
  };
}
