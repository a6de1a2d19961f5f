// Solves every workload without agreement. The tests of the invariants break single lines.
let updates;

function save(node) {
  node.disk.write("updates", updates);
  node.disk.sync();
}

function onStart(node) {
  updates = node.disk.read("updates") ?? {};
  node.setTimer("gossip", 200);
}

function onTimer(node) {
  node.peers.forEach((peer) => node.send(peer, { type: "Gossip", updates }));
  node.setTimer("gossip", 200);
}

function onMessage(node, from, message) {
  Object.assign(updates, message.updates);
}

function onRequest(node, request) {
  const { type, client, echo } = request;
  const id = `${client}-${request.msg_id}`;
  if (type === "broadcast" || type === "add") {
    updates[id] = request.message ?? request.element ?? request.delta;
    save(node);
  }
  const all = Object.values(updates);
  const value = IS_COUNTER ? all.reduce((sum, delta) => sum + delta, 0) : all;
  node.reply(request, type === "read" ? { messages: all, value } : { id, echo });
}
