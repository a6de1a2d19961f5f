// Every server runs this code. Change it, and the same
// run plays again. "Interface" says what a node can do.

/** @type {OnStart} */
function onStart(node) {
  node.state.heard = [];
  node.setTimer("greet", 50, 150);
}

/** @type {OnTimer} */
function onTimer(node) {
  for (const peer of node.peers) {
    node.send(peer, { type: "Hello" });
  }
}

/** @type {OnMessage} */
function onMessage(node, from) {
  node.state.heard.push(from);
}

/** @type {OnRequest} */
function onRequest(node, request) {
  node.reply(request, { echo: request.echo });
}

/** @param {SynodNode} node */
function report(node) {
  return { heard: node.state.heard };
}
