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
  node.reply(request, { value: value() });
}

// The whole state travels, so any later
// message makes up for a lost one.
/** @type {OnTimer} */
function onTimer(node) {
  for (const peer of node.peers) {
    node.send(peer, { type: "State", counts });
  }
  node.setTimer("gossip", GOSSIP_MS);
}

// Each entry has one writer, so the
// larger number is the newer one.
/** @type {OnMessage} */
function onMessage(node, from, msg) {
  const before = value();
  for (const s of node.all) {
    counts[s] = Math.max(counts[s], msg.counts[s]);
  }
  if (value() !== before) {
    save(node);
    const text = `merges ${from}'s state and has ${value()}`;
    node.say(text);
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
  node.show({ value: value(), entries: Object.values(counts) });
  return { value: value(), counts };
}
