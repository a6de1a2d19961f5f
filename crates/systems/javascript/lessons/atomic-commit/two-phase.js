// Two-phase commit of one transfer, which s1 coordinates. The other
// servers have an account of 100 each, and s2 pays all the rest.

const TIMEOUT_MS = 100;
/** @type {Record<string, "good" | "warning" | "bad">} */
const HUE = { uncertain: "warning", committed: "good", aborted: "bad" };
/** @type {Record<string, string>} */
const WORDS = { waiting: "no decision", uncertain: "voted yes" };
// idle, then waiting (s1) or uncertain, then committed or aborted.
let state = "idle";
let change = 0; // What a commit adds to this account.
let retries = 1;
let toldBy = ""; // Who has passed the decision on.
const yesVotes = new Set();
/** @type {ClientRequest | undefined} */
let transfer;

/** @type {OnRequest} */
function onRequest(node, request) {
  const valid = Number.isInteger(request.amount) && request.amount > 0;
  if (!valid || node.id !== "s1" || state !== "idle") {
    node.reply(request, { type: "error", code: 11 }, "refused");
    return;
  }
  transfer = request;
  log(node, "waiting");
  prepare(node, request.amount);
}

/** @type {(node: SynodNode, amount: number) => void} */
function prepare(node, amount) {
  // Phase 1: ask each participant whose vote is missing.
  for (const peer of node.peers.filter((p) => !yesVotes.has(p))) {
    const change = amount * (peer === "s2" ? 1 - node.peers.length : 1);
    const part = change < 0 ? `pay ${-change}` : `get ${change}`;
    node.send(peer, { type: "Prepare", change }, `Prepare to ${part}`);
  }
  node.say("asks for votes");
  node.setTimer("timeout", TIMEOUT_MS);
}

/** @type {OnMessage} */
function onPrepare(node, from, message) {
  if (state === "idle") {
    change = message.change;
    // A yes is a promise, so it must survive a crash.
    log(node, 100 + change >= 0 ? "uncertain" : "aborted");
    node.setTimer("timeout", TIMEOUT_MS);
  }
  const vote = state === "aborted" ? "No" : "Yes";
  node.send(from, { type: vote });
  node.say(`votes ${vote.toLowerCase()}`);
}

/** @type {OnMessage} */
function onVote(node, from, message) {
  if (message.type !== "Yes") {
    decide(node, "aborted");
  } else if (yesVotes.add(from).size === node.peers.length) {
    decide(node, "committed");
  }
}

/** @type {(node: SynodNode, decision: string) => void} */
function decide(node, decision) {
  log(node, decision);
  node.clearTimer("timeout");
  node.say(decision === "committed" ? "commits" : "aborts");
  if (node.id === "s1") {
    // Phase 2: the decision is in the log, so others may know.
    node.peers.forEach((peer) => tell(node, peer));
  }
  if (transfer) {
    node.reply(transfer, { outcome: decision }, decision);
  }
}

/** @type {OnTimer} */
function onTimer(node) {
  if (state === "uncertain") {
    // It has voted yes, so it must not decide alone.
    ask(node);
  } else if (transfer && retries-- > 0) {
    node.say("lacks a vote, so it asks again", { rank: 5 });
    prepare(node, transfer.amount);
  } else if (state === "waiting") {
    node.say("times out, because a vote is missing", { rank: 7 });
    decide(node, "aborted");
  }
}

/** @param {SynodNode} node */
function ask(node) {
  // Cooperative termination also asks the other participants.
  const others = node.parameters.cooperative ? node.peers : ["s1"];
  others.forEach((other) => node.send(other, { type: "Query" }));
  node.say("asks for the decision, having voted yes", { rank: 4 });
  node.setTimer("timeout", TIMEOUT_MS);
}

/** @type {(node: SynodNode, from: string) => void} */
function onQuery(node, from) {
  if (state === "idle") {
    // Nobody can commit without this vote, so abort is safe.
    node.say("knows of no vote, so it may abort", { rank: 6 });
    decide(node, "aborted");
  }
  tell(node, from);
}

/** @type {(node: SynodNode, to: string) => void} */
function tell(node, to) {
  if (state === "committed" || state === "aborted") {
    node.send(to, { type: state === "aborted" ? "Abort" : "Commit" });
  }
}

/** @type {OnMessage} */
function onMessage(node, from, message) {
  if (message.type === "Prepare") {
    onPrepare(node, from, message);
  } else if (message.type === "Query") {
    onQuery(node, from);
  } else if (state === "waiting") {
    onVote(node, from, message);
  } else if (state === "idle" || state === "uncertain") {
    toldBy = from;
    decide(node, message.type === "Commit" ? "committed" : "aborted");
  }
}

/** @type {OnStart} */
function onStart(node) {
  [state, change] = node.disk.read("record") ?? ["idle", 0];
  if (state === "waiting") {
    // No decision is in the log, so s1 has announced none.
    node.say("restarts with no decision in its log", { rank: 7 });
    decide(node, "aborted");
  } else if (state === "uncertain") {
    ask(node);
  }
}

/** @type {(node: SynodNode, next: string) => void} */
function log(node, next) {
  state = next;
  node.disk.write("record", [state, change], WORDS[state] ?? state);
  node.disk.sync(); // Later messages wait for the disk.
  node.label(state);
}

/** @param {SynodNode} node */
function report(node) {
  const done = state === "committed";
  const balance = node.id === "s1" ? null : 100 + (done ? change : 0);
  const text = state === "uncertain" ? `${balance}, locked` : balance;
  node.show({ balance: text, "told by": toldBy || null }, HUE[state]);
  const role = node.id === "s1" ? "coordinator" : state;
  return { role, state, balance };
}
