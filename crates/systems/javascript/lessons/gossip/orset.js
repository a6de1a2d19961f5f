// The observed-remove set (Shapiro et al. 2011), here as a
// shopping cart. A remove undoes only the adds it has seen.

const GOSSIP_MS = 100;

/** @type {Set<string>} */
const added = new Set();
/** @type {Set<string>} */
const removed = new Set(); // The tombstones.

/** @type {OnStart} */
function onStart(node) {
  merge(node.disk.read("state") ?? {});
  node.setTimer("gossip", GOSSIP_MS);
}

/** @type {OnRequest} */
function onRequest(node, request) {
  if (request.type === "add") {
    add(node, String(request.item));
  } else if (request.type === "remove") {
    remove(node, String(request.item));
  }
  node.reply(request, { value: value() }, "ok");
}

/**
 * Every add gets a tag of its own.
 * @param {SynodNode} node
 * @param {string} item
 */
function add(node, item) {
  // `added` never shrinks, so this is new.
  const tag = `${node.id}.${added.size + 1}`;
  added.add(`${item}@${tag}`);
  const text = `adds ${item} with the tag ${tag}`;
  node.say(text, { rank: 3, routine: true });
  save(node);
}

/**
 * Only the tags seen here get a tombstone.
 * @param {SynodNode} node
 * @param {string} item
 */
function remove(node, item) {
  for (const entry of added) {
    if (itemOf(entry) === item) {
      removed.add(entry);
    }
  }
  save(node);
  node.say(`removes ${item}`);
}

// One tag without a tombstone keeps its item.
function value() {
  const live = [...added].filter((e) => !removed.has(e));
  return [...new Set(live.map(itemOf))].sort();
}

/** @param {string} entry */
function itemOf(entry) {
  return entry.slice(0, entry.lastIndexOf("@"));
}

/** @param {string} entry */
function tagOf(entry) {
  return entry.slice(entry.lastIndexOf("@") + 1);
}

// The whole state travels, so any later
// message makes up for a lost one.
/** @type {OnTimer} */
function onTimer(node) {
  for (const peer of node.peers) {
    node.send(peer, { type: "State", ...state() }, "my two sets");
  }
  node.setTimer("gossip", GOSSIP_MS);
}

// Both sets only grow, so merge by union.
/** @type {OnMessage} */
function onMessage(node, from, msg) {
  const before = added.size + removed.size;
  merge(msg);
  if (added.size + removed.size > before) {
    save(node);
    node.say(`merges ${from}'s state`);
  }
}

/** @param {Record<string, any>} other */
function merge(other) {
  for (const entry of other.added ?? []) {
    added.add(entry);
  }
  for (const entry of other.removed ?? []) {
    removed.add(entry);
  }
}

function state() {
  return { added: [...added], removed: [...removed] };
}

/** @param {SynodNode} node */
function save(node) {
  node.disk.write("state", state());
  node.disk.sync();
  node.label(`{${value().join(", ")}}`.slice(0, 32));
}

/** @param {SynodNode} node */
function report(node) {
  node.showValue(value().join(" ") || "none");
  node.show({
    tags: [...added].map(tagOf).sort().join(" ") || null,
    tombstone: [...removed].map(tagOf).join(" ") || null,
  });
  return { value: value() };
}
