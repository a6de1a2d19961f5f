// A quorum register (ABD). Every server holds a copy of each key,
// and coordinates the requests that it gets, in two phases:
// it queries R servers, and then stores a copy on W servers.

/** @typedef {{value: any, version: number, writer: string}} Copy */
/**
 * @typedef {object} Operation
 * @property {string} id
 * @property {ClientRequest} request
 * @property {Copy} copy The newest one so far.
 * @property {"Value" | "Ack"} awaits The replies of this phase.
 * @property {Set<string>} heard Who has sent one.
 */

const TIMEOUT_MS = 400;
const EMPTY = { value: null, version: 0, writer: "" };

/** @type {Map<string, Operation>} */
const open = new Map();

/** @type {OnRequest} */
function onRequest(node, request) {
  // The count is on disk, so that no id is ever used twice.
  const count = (node.disk.read("count") ?? 0) + 1;
  node.disk.write("count", count);
  node.disk.sync();
  const id = `${node.id}.${count}`;
  const heard = new Set();
  open.set(id, { id, request, copy: EMPTY, awaits: "Value", heard });
  node.setTimer(id, TIMEOUT_MS);
  tellAll(node, { type: "Query", key: request.key, id });
}

// R servers have replied, and op.copy is their newest copy.
/** @type {(node: SynodNode, op: Operation) => void} */
function afterQuery(node, op) {
  const { type, key, value } = op.request;
  if (type === "write") {
    const version = op.copy.version + 1;
    op.copy = { value, version, writer: op.id };
  } else {
    // No later read may find only older copies.
    node.say(`writes ${key} = ${op.copy.value} back`);
  }
  store(node, op);
}

/** @type {(node: SynodNode, op: Operation) => void} */
function store(node, op) {
  op.awaits = "Ack";
  op.heard = new Set();
  const { id, copy, request } = op;
  node.setTimer(id, TIMEOUT_MS); // Each phase has its own time.
  tellAll(node, { type: "Store", key: request.key, ...copy, id });
}

/** @type {(node: SynodNode, op: Operation) => void} */
function answer(node, { id, request, heard, copy: { value } }) {
  open.delete(id);
  node.clearTimer(id);
  const text = `answers ${request.client}: ${request.key} = ${value}`;
  const quorum = [...heard].sort().join(", ");
  node.say(`${text} (quorum: ${quorum})`, { rank: 3, routine: true });
  node.reply(request, request.type === "read" ? { value } : {});
}

/** @type {OnMessage} */
function onMessage(node, from, message) {
  const { type, id, key, value, version, writer } = message;
  const copy = { value, version, writer };
  const op = open.get(id);
  if (type === "Query") {
    tell(node, from, { type: "Value", ...load(node, key), id });
  } else if (type === "Store") {
    keep(node, key, copy);
    tell(node, from, { type: "Ack", id });
  } else if (op?.awaits === type) {
    op.heard.add(from);
    op.copy = type === "Value" && newer(copy, op.copy) ? copy : op.copy;
    advance(node, op);
  }
}

// A phase ends with R or W replies; by default, a majority.
/** @type {(node: SynodNode, op: Operation) => void} */
function advance(node, op) {
  const majority = Math.floor(node.all.length / 2) + 1;
  const { r = majority, w = majority } = node.parameters;
  if (op.awaits === "Value" && op.heard.size >= r) {
    afterQuery(node, op);
  } else if (op.awaits === "Ack" && op.heard.size >= w) {
    answer(node, op);
  }
}

// Error 11 says that nothing happened. Once a Store has left,
// the outcome is unknown, which is error 0.
/** @type {OnTimer} */
function onTimer(node, id) {
  const op = open.get(id);
  if (op) {
    open.delete(id);
    const only = `only ${[...op.heard].sort().join(", ")} replied`;
    const { client } = op.request;
    node.say(`finds no quorum for ${client}: ${only}`, { rank: 7 });
    node.label("no quorum");
    const code = op.awaits === "Value" ? 11 : 0;
    node.reply(op.request, { type: "error", code });
  }
}

/** @type {(node: SynodNode, key: string, copy: Copy) => void} */
function keep(node, key, copy) {
  if (newer(copy, load(node, key))) {
    node.disk.write(`key ${key}`, copy);
    node.disk.sync();
    node.say(`stores ${key} = ${copy.value}`);
    node.label(`${key} = ${copy.value}`);
  }
}

// Concurrent writes may pick the same version.
/** @type {(a: Copy, b: Copy) => boolean} */
function newer(a, b) {
  const tie = a.version === b.version;
  return tie ? a.writer > b.writer : a.version > b.version;
}

/** @type {(node: SynodNode, key: string) => Copy} */
function load(node, key) {
  return node.disk.read(`key ${key}`) ?? EMPTY;
}

/** @type {(node: SynodNode, message: Message) => void} */
function tellAll(node, message) {
  [...node.peers, node.id].forEach((to) => tell(node, to, message));
}

// A server needs no network to reach its own copy.
/** @type {OnMessage} */
function tell(node, to, message) {
  if (to === node.id) {
    onMessage(node, to, message);
  } else {
    node.send(to, message);
  }
}

// The picture follows the key x.
/** @param {SynodNode} node */
function report(node) {
  const { value: x, version } = load(node, "x");
  node.show({ x, version });
  return { role: "replica", x, version };
}
