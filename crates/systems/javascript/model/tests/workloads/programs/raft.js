// Raft with a store on it. The tests of the invariants break single lines.
let term, votedFor, log, votes, next, match;
let role = "follower";
let leader = null;
let commitIndex = 0;
const store = new Map();

const termAt = (index) => log[index - 1]?.term ?? 0;
const isMajority = (node, count) => count > node.all.length / 2;
const resetTimer = (node) => node.setTimer("election", 150, 300);

function save(node) {
  node.disk.write("state", { term, votedFor });
  node.disk.write("log", log);
  node.disk.sync();
}

function onStart(node) {
  term = node.disk.read("state")?.term ?? 0;
  votedFor = node.disk.read("state")?.votedFor ?? null;
  log = node.disk.read("log") ?? [];
  resetTimer(node);
}

function onTimer(node, name) {
  if (name === "heartbeat") return replicate(node);
  [term, role, leader, votedFor] = [term + 1, "candidate", null, node.id];
  votes = new Set([node.id]);
  save(node);
  resetTimer(node);
  const last = [termAt(log.length), log.length];
  node.peers.forEach((peer) => node.send(peer, { type: "RequestVote", term, last }));
}

function replicate(node) {
  if (role !== "leader") return;
  for (const peer of node.peers) {
    const prev = next[peer];
    const entries = log.slice(prev);
    node.send(peer, { type: "Append", term, prev, prevTerm: termAt(prev), entries, commitIndex });
  }
  node.setTimer("heartbeat", 50);
}

function onMessage(node, from, message) {
  if (message.term > term) {
    if (role === "leader") resetTimer(node);
    [term, role, leader, votedFor] = [message.term, "follower", null, null];
    save(node);
  }
  if (message.term === term) handlers[message.type](node, from, message);
}

const handlers = {
  RequestVote(node, from, { last }) {
    const isUpToDate = (last[0] - termAt(log.length) || last[1] - log.length) >= 0;
    if ((votedFor ?? from) !== from || !isUpToDate) return;
    votedFor = from;
    save(node);
    resetTimer(node);
    node.send(from, { type: "Vote", term });
  },
  Vote(node, from) {
    if (role !== "candidate" || !isMajority(node, votes.add(from).size)) return;
    [role, leader, next, match] = ["leader", node.id, {}, {}];
    node.peers.forEach((peer) => ([next[peer], match[peer]] = [log.length, 0]));
    node.clearTimer("election");
    replicate(node);
  },
  Append(node, from, message) {
    [role, leader] = ["follower", from];
    resetTimer(node); // on a heartbeat
    const { prev, entries } = message;
    const success = termAt(prev) === message.prevTerm;
    const index = success ? prev + entries.length : Math.min(prev - 1, log.length);
    if (success) {
      const conflict = entries.findIndex((entry, i) => termAt(prev + i + 1) !== entry.term);
      if (conflict >= 0) log = [...log.slice(0, prev), ...entries];
      if (conflict >= 0) save(node);
      commit(node, Math.min(message.commitIndex, index));
    }
    node.send(from, { type: "Appended", term, success, index });
  },
  Appended(node, from, { success, index }) {
    if (role !== "leader") return;
    next[from] = Math.max(match[from], index);
    if (!success) return;
    match[from] = next[from];
    const copies = 1 + node.peers.filter((peer) => match[peer] >= index).length;
    if (isMajority(node, copies) && termAt(index) === term) commit(node, index);
  },
};

function commit(node, index) {
  while (commitIndex < index) {
    const { request } = log[commitIndex++];
    const reply = execute(request);
    if (role === "leader") node.reply(request, reply);
  }
}

function execute({ type, key, value, from, to }) {
  if (type === "propose") return { value: store.set(0, store.get(0) ?? value).get(0) };
  if (type !== "write" && !store.has(key)) return { type: "error", code: 20 };
  if (type === "read") return { value: store.get(key) };
  if (type === "cas" && store.get(key) !== from) return { type: "error", code: 22 };
  store.set(key, value ?? to);
  return {};
}

function onRequest(node, request) {
  if (role !== "leader") return node.reply(request, { type: "error", code: 11, leader });
  log.push({ term, request });
  save(node);
  replicate(node);
}

function report() {
  return { role, term, leader, votedFor, log, commitIndex };
}
