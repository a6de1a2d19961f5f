// Ordered broadcast: a post that arrives too early is held
// back, and delivered to the application later.

/** @typedef {{ text: unknown, by: number, clock: number[] }} Post */

// For each server, how many of its posts were delivered here.
/** @type {number[]} */
let seen = [];
/** @type {Post[]} */
let held = [];
/** @type {unknown[]} */
const delivered = [];

/** @param {SynodNode} node */
function onStart(node) {
  seen = node.all.map(() => 0);
}

/** @type {OnRequest} */
function onRequest(node, request) {
  if (request.type === "post") {
    broadcast(node, request.text ?? null);
  }
  node.reply(request, {}, "ok");
}

// A post carries the counts of its sender, itself included.
/** @type {(node: SynodNode, text: unknown) => void} */
function broadcast(node, text) {
  const by = node.all.indexOf(node.id);
  seen[by] += 1;
  delivered.push(text);
  const words = `${text} [${seen}]`;
  for (const peer of node.peers) {
    node.send(peer, { type: "Post", text, clock: seen }, words);
  }
  node.say(`posts ${text}`);
  node.label(`posts ${text}`);
}

/** @param {Post} post */
function isReady({ by, clock }) {
  // It must be the next post of its sender.
  const isNext = clock[by] === seen[by] + 1;
  // All that its sender had delivered must come first.
  const hasPast = clock.every((count, i) => {
    return i === by || count <= seen[i];
  });
  return isNext && hasPast;
}

/** @type {OnMessage} */
function onMessage(node, from, { text, clock }) {
  const by = node.all.indexOf(from);
  held.push({ text, by, clock });
  const texts = deliverReady().join(", ");
  // What is left of a delivered post is a duplicate.
  held = held.filter((p) => p.clock[p.by] > seen[p.by]);
  if (texts !== "") {
    node.say(`delivers ${texts}`);
    node.label(`delivers ${texts}`);
  } else if (clock[by] > seen[by]) {
    const why = `its vector [${clock}] is ahead of [${seen}]`;
    node.say(`holds ${text} back: ${why}`, { rank: 5 });
    node.label(`has only [${seen}]`);
  }
}

// Each delivery may release another post.
function deliverReady() {
  const before = delivered.length;
  let post = held.find(isReady);
  while (post) {
    seen[post.by] += 1;
    delivered.push(post.text);
    post = held.find(isReady);
  }
  return delivered.slice(before);
}

/** @param {SynodNode} node */
function report(node) {
  const waiting = held.map((post) => post.text);
  const row = {
    "holds back": waiting.join(", ") || null,
    // So long a name keeps this in the table, and off the figure.
    "delivered so far": delivered.join(", ") || "nothing",
  };
  node.show(row, held.length > 0 ? "warning" : undefined);
  return { delivered, held: waiting, seen };
}
