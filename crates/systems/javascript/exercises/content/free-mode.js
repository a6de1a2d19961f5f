// Every server runs this code. Change it, and the same
// run plays again. "Interface" says what a node can do.

function onStart(node) {
  node.state.heard = [];
  node.setTimer("greet", 50, 150);
}

function onTimer(node) {
  for (const peer of node.peers) {
    node.send(peer, { type: "Hello" });
  }
}

function onMessage(node, from) {
  node.state.heard.push(from);
}

function onRequest(node, request) {
  node.reply(request, { echo: request.echo });
}

function report(node) {
  return { heard: node.state.heard };
}
