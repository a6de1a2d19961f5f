// Reliable broadcast: once a client has been told "ok",
// its message reaches every server.

const RETRY_MS = 200;

// The messages that this server has delivered.
/** @type {Set<number>} */
const messages = new Set();

// For each peer, the messages that it may still lack.
/** @type {Record<string, Set<number>>} */
const unacked = {};

/** @type {OnRequest} */
function onRequest(node, request) {
  if (request.type === "broadcast") {
    deliver(node, node.id, [request.message]);
    node.reply(request, {});
  } else if (request.type === "read") {
    node.reply(request, { messages: [...messages] });
  } else {
    node.reply(request, {}); // Ignore a topology.
  }
}

/**
 * @param {SynodNode} node
 * @param {string} from The server that already has them.
 * @param {number[]} received
 */
function deliver(node, from, received) {
  const fresh = received.filter((m) => !messages.has(m));
  if (fresh.length === 0) {
    return;
  }
  fresh.forEach((message) => messages.add(message));
  // SOLUTION
  node.disk.write("messages", [...messages]);
  node.disk.sync();
  // Every server relays, because the first one may crash.
  for (const peer of node.peers.filter((p) => p !== from)) {
    fresh.forEach((message) => unacked[peer].add(message));
    gossip(node, peer, fresh);
  }
  // STARTER
  // // TODO: only the first server sends, and only once.
  // // Note in `unacked` what each peer still needs.
  // if (from === node.id) {
  //   for (const peer of node.peers) {
  //     gossip(node, peer, fresh);
  //   }
  // }
  // END
}

/** @type {OnMessage} */
function onMessage(node, from, msg) {
  // SOLUTION
  if (msg.type === "Gossip") {
    deliver(node, from, msg.messages);
    node.send(from, { ...msg, type: "Ack" });
  }
  // Either type shows that the sender has these messages.
  for (const message of msg.messages) {
    unacked[from].delete(message);
  }
  // STARTER
  // if (msg.type === "Gossip") {
  //   deliver(node, from, msg.messages);
  //   // TODO: tell the sender that it can stop retrying.
  // }
  // END
}

/** @type {OnTimer} */
function onTimer(node) {
  // SOLUTION
  for (const peer of node.peers) {
    if (unacked[peer].size > 0) {
      gossip(node, peer, [...unacked[peer]]);
    }
  }
  // STARTER
  // // TODO: send each peer what it has not acknowledged.
  // END
  node.setTimer("retry", RETRY_MS);
}

/**
 * @param {SynodNode} node
 * @param {string} peer
 * @param {number[]} batch
 */
function gossip(node, peer, batch) {
  node.send(peer, { type: "Gossip", messages: batch });
}

/** @param {SynodNode} node */
function onStart(node) {
  for (const peer of node.peers) {
    unacked[peer] = new Set();
  }
  node.setTimer("retry", RETRY_MS);
  // SOLUTION
  // A restart forgets the acknowledgements, so send again.
  deliver(node, node.id, node.disk.read("messages") ?? []);
  // STARTER
  // // TODO: a restart must not lose delivered messages.
  // END
}

// What Synod draws and checks.
function report() {
  return { messages: [...messages] };
}
