// A counter as one shared number, merged by maximum.
// Flawed: concurrent increments hide each other.

const GOSSIP_MS = 100;

let count = 0;

/** @type {OnStart} */
function onStart(node) {
  count = node.disk.read("count") ?? 0;
  node.setTimer("gossip", GOSSIP_MS);
}

// A server answers without asking the others.
/** @type {OnRequest} */
function onRequest(node, request) {
  if (request.type === "add") {
    count += Math.max(0, Number(request.delta ?? 1) || 0);
    save(node);
    node.say(`counts up to ${count}`);
  }
  node.reply(request, { value: count }, "ok");
}

// The whole state travels, so any later
// message makes up for a lost one.
/** @type {OnTimer} */
function onTimer(node) {
  for (const peer of node.peers) {
    node.send(peer, { type: "State", count }, `I have ${count}`);
  }
  node.setTimer("gossip", GOSSIP_MS);
}

// A counter only grows, so take the
// larger number to be the newer one.
/** @type {OnMessage} */
function onMessage(node, from, msg) {
  if (msg.count > count) {
    count = msg.count;
    save(node);
    node.say(`takes ${count} from ${from}`);
  }
}

/** @param {SynodNode} node */
function save(node) {
  node.disk.write("count", count);
  node.disk.sync();
  node.label(`value ${count}`);
}

/** @param {SynodNode} node */
function report(node) {
  node.showValue(count);
  node.show({}); // The value says it all.
  return { value: count };
}
