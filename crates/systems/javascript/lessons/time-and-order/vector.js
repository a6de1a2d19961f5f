// Vector clocks: one event happened before another
// exactly if its vector is smaller.

// For each server, how many of its events are known here.
/** @type {number[]} */
let clock = [];

// A server counts only its own events.
/** @type {(node: SynodNode, event: string) => void} */
function tick(node, event) {
  clock[node.all.indexOf(node.id)] += 1;
  node.label(`[${clock}]`);
  node.say(`${event} at time [${clock}]`);
}

// The past of the sender becomes part of our own.
/** @type {OnMessage} */
function onMessage(node, from, message) {
  const theirs = message.clock;
  clock = clock.map((own, i) => Math.max(own, theirs[i]));
  tick(node, "receives");
}

// A timer stands for the application: "local" is an event
// within the server, and "to-s2" sends a message to s2.
/** @type {OnTimer} */
function onTimer(node, name) {
  tick(node, name === "local" ? "works" : "sends");
  if (name !== "local") {
    const peer = name.replace("to-", "");
    node.send(peer, { type: "Message", clock }, `carries [${clock}]`);
  }
  schedule(node, name);
}

/** @param {SynodNode} node */
function onStart(node) {
  clock = node.all.map(() => 0);
  schedule(node, "local");
  for (const peer of node.peers) {
    schedule(node, `to-${peer}`);
  }
}

// A script sets a long `idle`, and fires the timers itself.
/** @type {(node: SynodNode, timer: string) => void} */
function schedule(node, timer) {
  const idle = node.parameters.idle ?? 200;
  node.setTimer(timer, idle, 5 * idle);
}

function report() {
  return { clock };
}
