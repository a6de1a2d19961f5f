// The G-counter (Shapiro et al. 2011): a number for each
// server, which only that server raises.

const GOSSIP_MS = 100;

/** @type {Record<string, number>} */
let counts = {};

/** @type {OnStart} */
function onStart(node) {
  const zeros = Object.fromEntries(node.all.map((s) => [s, 0]));
  counts = node.disk.read("counts") ?? zeros;
  node.setTimer("gossip", GOSSIP_MS);
}

// A server raises only its own entry.
/** @type {OnRequest} */
function onRequest(node, request) {
  if (request.type === "add") {
    const delta = Number(request.delta ?? 1);
    counts[node.id] += delta > 0 ? delta : 0;
    save(node);
    node.say(`raises its entry to ${counts[node.id]}`);
  }
  node.reply(request, { value: value() }, "ok");
}

// The whole state travels, so any later
// message makes up for a lost one.
/** @type {OnTimer} */
function onTimer(node) {
  const words = `[${Object.values(counts).join(", ")}]`;
  for (const peer of node.peers) {
    node.send(peer, { type: "State", counts }, words);
  }
  node.setTimer("gossip", GOSSIP_MS);
}

/** @type {OnMessage} */
function onMessage(node, from, msg) {
  const before = value();
  merge(msg.counts);
  if (value() !== before) {
    save(node);
    node.say(`merges ${from}'s state and has ${value()}`);
  }
}

// Each entry has one writer, so the
// larger number is the newer one.
/** @param {Record<string, number>} other */
function merge(other) {
  for (const s of Object.keys(counts)) {
    counts[s] = Math.max(counts[s], other[s]);
  }
}

function value() {
  return Object.values(counts).reduce((a, b) => a + b, 0);
}

/** @param {SynodNode} node */
function save(node) {
  node.disk.write("counts", counts);
  node.disk.sync();
  node.label(`value ${value()}`);
}

/** @param {SynodNode} node */
function report(node) {
  node.showValue(value());
  node.show({ entries: Object.values(counts).join(", ") });
  return { value: value(), counts };
}
