// A replicated register in which the last writer wins:
// every server keeps the write with the highest timestamp.

/** @typedef {{ value: unknown, time: number, by: string }} Write */

/** @type {Write} */
let latest = { value: null, time: 0, by: "" };

/** @type {OnRequest} */
function onRequest(node, request) {
  if (request.type === "write") {
    write(node, request.value ?? null);
    node.reply(request, {}, "ok");
  } else {
    node.reply(request, { value: latest.value });
  }
}

// Count on from the highest timestamp seen so far.
function timestamp() {
  return latest.time + 1;
}

/** @type {(node: SynodNode, value: unknown) => void} */
function write(node, value) {
  const time = timestamp();
  const words = `${value}, t = ${time}`;
  for (const peer of node.peers) {
    node.send(peer, { type: "Write", value, time }, words);
  }
  keepLatest(node, { value, time, by: node.id });
}

/** @type {OnMessage} */
function onMessage(node, from, { value, time }) {
  keepLatest(node, { value, time, by: from });
}

/** @type {(node: SynodNode, update: Write) => void} */
function keepLatest(node, update) {
  const { value, time, by } = update;
  // Names break ties, so that all servers choose alike.
  const tie = time === latest.time && by > latest.by;
  if (latest.by === "" || time > latest.time || tie) {
    latest = update;
    node.say(`stores ${value} with timestamp ${time}`);
    node.label(`stores ${value}, t = ${time}`);
  } else {
    const text = `ignores ${value} with timestamp ${time}`;
    node.say(`${text}, and keeps ${latest.value}`, { rank: 6 });
    const sign = time < latest.time ? "<" : "=";
    node.label(`ignores ${value}: ${time} ${sign} ${latest.time}`);
  }
}

/** @param {SynodNode} node */
function report(node) {
  node.showValue(latest.by === "" ? null : String(latest.value));
  node.show({ timestamp: latest.by === "" ? null : latest.time });
  return { value: latest.value, time: latest.time };
}
