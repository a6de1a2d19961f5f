// A failure detector with a plain timeout.
// Flawed: one lost or late message is enough for a suspicion.

const PERIOD_MS = 200;
const PING_MS = 50; // More than one round trip.

/** @type {Set<string>} */
const suspects = new Set();
let probe = 0; // Its number tells a late Ack from a fresh one.
let target = "";

/** @type {OnStart} */
function onStart(node) {
  // With watcher=s1 only s1 probes, for a clear picture.
  const watcher = node.parameters.watcher ?? node.id;
  if (watcher === node.id && node.peers.length > 0) {
    node.setTimer("period", 10);
  }
}

// Ping one peer each period, and
// suspect it if the Ack is overdue.
/** @type {OnTimer} */
function onTimer(node, name) {
  if (name === "period") {
    target = node.peers[probe % node.peers.length];
    probe += 1;
    node.send(target, { type: "Ping", probe }, "Ping");
    node.setTimer("timeout", PING_MS);
    node.setTimer("period", PERIOD_MS);
  } else {
    suspects.add(target);
    node.say(`suspects ${target}, whose Ack is overdue`, { rank: 6 });
    node.label("timeout");
  }
}

/** @type {OnMessage} */
function onMessage(node, from, msg) {
  if (msg.type === "Ping") {
    node.send(from, { ...msg, type: "Ack" }, "Ack");
  } else if (msg.probe === probe) {
    node.clearTimer("timeout");
    suspects.delete(target);
    node.say(`hears from ${target}`);
  }
}

/** @param {SynodNode} node */
function report(node) {
  const list = [...suspects].sort();
  if (probe > 0) {
    const colour = list.length > 0 ? "warning" : undefined;
    node.show({ suspects: list.join(" ") || "nobody" }, colour);
  } else {
    node.show({});
  }
  return { suspects: list };
}
