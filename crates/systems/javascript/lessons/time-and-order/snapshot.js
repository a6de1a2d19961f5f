// A bank whose servers each hold one account, and record
// snapshots while the transfers go on.

/**
 * @typedef {object} Snapshot One server's part of a snapshot.
 * @property {number} balance
 * @property {Record<string, number[]>} channels By sender.
 * @property {string[]} waiting Peers whose marker is still due.
 */

let balance = 100;
/** @type {Record<string, Snapshot>} */
const snapshots = Object.create(null);

/** @type {OnRequest} */
function onRequest(node, request) {
  const { type, peer, amount } = request;
  const id = request.id ?? 1;
  const valid = Number.isInteger(amount) && amount > 0;
  const payable = valid && amount <= balance;
  if (type === "snapshot" && !snapshots[id]) {
    record(node, id);
  } else if (type === "pay" && payable && node.peers.includes(peer)) {
    pay(node, peer, amount);
  } else {
    node.reply(request, { type: "error", code: 22 }, "refused");
    return;
  }
  node.reply(request, {}, "ok");
}

/** @type {(node: SynodNode, peer: string, amount: number) => void} */
function pay(node, peer, amount) {
  balance -= amount;
  node.send(peer, { type: "Transfer", amount }, `Transfer ${amount}`);
  node.say(`pays ${amount} to ${peer}`);
  node.label(`pays ${amount}`);
}

/** @type {OnMessage} */
function onMessage(node, from, message) {
  if (message.type === "Marker") {
    onMarker(node, from, message.id);
  } else {
    onTransfer(node, from, message.amount);
  }
}

// The markers leave before any later transfer does.
/** @type {(node: SynodNode, id: number) => void} */
function record(node, id) {
  const waiting = [...node.peers];
  snapshots[id] = { balance, channels: {}, waiting };
  for (const peer of node.peers) {
    snapshots[id].channels[peer] = [];
    node.send(peer, { type: "Marker", id }, "Marker");
  }
  node.say(`records its balance of ${balance}`);
  node.label(`records ${balance}`);
}

/** @type {(node: SynodNode, from: string, id: number) => void} */
function onMarker(node, from, id) {
  const isFirst = !snapshots[id];
  if (isFirst) {
    record(node, id);
  }
  const part = snapshots[id];
  part.waiting = part.waiting.filter((p) => p !== from);
  if (!isFirst) {
    node.say(`gets the marker of ${from}`);
    node.label(progress(part));
  }
}

/** @param {Snapshot} part */
function progress({ channels, waiting }) {
  const amounts = Object.values(channels).flat();
  return waiting.length > 0
    ? `waits for ${waiting.join(", ")}`
    : `done: ${amounts.join(" + ") || 0} in flight`;
}

/** @type {(node: SynodNode, from: string, amount: number) => void} */
function onTransfer(node, from, amount) {
  balance += amount;
  node.say(`receives ${amount} from ${from}`);
  node.label(`receives ${amount}`);
  // We have recorded, but the sender had not when it paid:
  // this money is in neither of the recorded balances.
  for (const part of Object.values(snapshots)) {
    if (part.waiting.includes(from)) {
      part.channels[from].push(amount);
      node.say(`notes ${amount} in flight`, { rank: 4, routine: true });
      node.label(`notes ${amount} in flight`);
    }
  }
}

/** @param {SynodNode} node */
function report(node) {
  const part = Object.values(snapshots).pop();
  const amounts = Object.values(part?.channels ?? {}).flat();
  const row = {
    recorded: part?.balance ?? null,
    "in flight": amounts.join(" + ") || null,
  };
  const colour = part?.waiting.length ? "warning" : "good";
  node.showValue(balance);
  node.show(row, part && colour);
  return { balance, snapshots: { ...snapshots } };
}
