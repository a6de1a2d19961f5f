// A correct Raft that shares no code and few choices with the reference. It shows that the
// schedules suit other people's solutions. It has other message types and timeouts, sends a
// bounded batch, backs up one entry at a time, answers stale messages, announces each commit at
// once, and refuses reads until it is ready.

const BATCH = 1;
const HAS_NO_OP = true;

class Raft {
  constructor(node) {
    this.node = node;
    const { term, vote } = node.disk.read("meta") ?? { term: 0, vote: null };
    Object.assign(this, { term, vote, role: "follower", leader: null, committed: 0, data: {} });
    this.entries = node.disk.read("entries") ?? [];
    this.quorum = Math.floor(node.all.length / 2) + 1;
    this.arm();
  }

  arm() {
    this.node.setTimer("election", 250, 450);
  }

  save() {
    this.node.disk.write("meta", { term: this.term, vote: this.vote });
    this.node.disk.write("entries", this.entries);
    this.node.disk.sync();
  }

  termOf(index) {
    return index === 0 ? 0 : this.entries[index - 1]?.term;
  }

  send(to, type, fields) {
    this.node.send(to, { type, epoch: this.term, ...fields });
  }

  receive(from, message) {
    if (message.epoch > this.term) {
      if (this.role === "leader") {
        this.arm();
      }
      Object.assign(this, { term: message.epoch, vote: null, role: "follower", leader: null });
      this.save();
    }
    if (message.epoch === this.term) {
      this[message.type]?.(from, message);
    } else if (message.type !== "outdated") {
      this.send(from, "outdated");
    }
  }

  campaign() {
    Object.assign(this, { term: this.term + 1, vote: this.node.id, role: "candidate", leader: null });
    this.voters = [this.node.id];
    this.save();
    this.arm();
    const length = this.entries.length;
    this.node.peers.forEach((peer) => this.send(peer, "canvass", { length, last: this.termOf(length) }));
  }

  canvass(from, { length, last }) {
    const order = last - this.termOf(this.entries.length) || length - this.entries.length;
    if (order >= 0 && (this.vote ?? from) === from) {
      this.vote = from;
      this.save();
      this.arm();
      this.send(from, "support");
    }
  }

  support(from) {
    if (this.role !== "candidate" || this.voters.includes(from) || this.voters.push(from) < this.quorum) {
      return;
    }
    Object.assign(this, { role: "leader", leader: this.node.id, reads: [], serial: 0 });
    this.node.clearTimer("election");
    const progress = () => ({ sent: this.entries.length, stored: 0, serial: 0 });
    this.peers = new Map(this.node.peers.map((peer) => [peer, progress()]));
    if (HAS_NO_OP) {
      this.propose(null);
    }
    this.pulse();
  }

  pulse() {
    if (this.role === "leader") {
      this.pushAll();
      this.node.setTimer("pulse", 75);
    }
  }

  propose(command) {
    this.entries.push({ term: this.term, command });
    this.save();
  }

  pushAll() {
    this.node.peers.forEach((peer) => this.push(peer));
  }

  push(peer) {
    const base = this.peers.get(peer).sent;
    const batch = this.entries.slice(base, base + BATCH);
    this.send(peer, "store", { base, baseTerm: this.termOf(base), batch, committed: this.committed, serial: this.serial });
  }

  store(from, { base, baseTerm, batch, committed, serial }) {
    Object.assign(this, { role: "follower", leader: from });
    this.arm();
    if (this.termOf(base) !== baseTerm) {
      this.send(from, "stored", { base, end: null, serial });
      return;
    }
    const first = batch.findIndex((entry, offset) => this.termOf(base + offset + 1) !== entry.term);
    if (first >= 0) {
      this.entries = [...this.entries.slice(0, base + first), ...batch.slice(first)];
      this.save();
    }
    this.applyUpTo(Math.min(committed, base + batch.length));
    this.send(from, "stored", { base, end: base + batch.length, serial });
  }

  stored(from, { base, end, serial }) {
    if (this.role !== "leader") {
      return;
    }
    const peer = this.peers.get(from);
    const before = { sent: peer.sent, committed: this.committed };
    peer.serial = Math.max(peer.serial, serial);
    if (end !== null) {
      peer.stored = Math.max(peer.stored, end);
      peer.sent = Math.max(peer.sent, end);
    } else if (base === peer.sent) {
      peer.sent -= 1;
    }
    const agreed = this.quorumValue("stored");
    if (this.termOf(agreed) === this.term) {
      this.applyUpTo(agreed);
    }
    if (this.committed > before.committed) {
      this.pushAll();
    } else if (peer.sent !== before.sent && peer.sent < this.entries.length) {
      this.push(from);
    }
    while (this.reads[0]?.serial <= this.quorumValue("serial")) {
      const { request } = this.reads.shift();
      this.node.reply(request, this.run(request));
    }
  }

  // The highest value that a quorum has reached. The leader is always ahead of its peers.
  quorumValue(field) {
    return [...this.peers.values()].map((peer) => peer[field]).sort((a, b) => b - a)[this.quorum - 2];
  }

  applyUpTo(index) {
    for (; this.committed < index; this.committed++) {
      const { term, command } = this.entries[this.committed];
      const result = command && this.run(command);
      if (result && this.role === "leader" && term === this.term) {
        this.node.reply(command, result);
      }
    }
  }

  run({ type, key, value, from, to }) {
    const old = this.data[key];
    if (type !== "write" && old === undefined) {
      return { type: "error", code: 20 };
    }
    if (type === "cas" && old !== from) {
      return { type: "error", code: 22 };
    }
    this.data[key] = { read: old, write: value, cas: to }[type];
    return type === "read" ? { value: old } : {};
  }

  request(request) {
    const isRead = request.type === "read";
    const isReady = this.termOf(this.committed) === this.term;
    if (this.role !== "leader" || (isRead && !isReady && HAS_NO_OP)) {
      this.node.reply(request, { type: "error", code: 11, leader: this.leader });
      return;
    }
    if (isRead && isReady) {
      this.reads.push({ request, serial: ++this.serial });
    } else {
      this.propose(request);
    }
    this.pushAll();
  }
}

function onStart(node) {
  node.state.raft = new Raft(node);
}

function onMessage(node, from, message) {
  node.state.raft.receive(from, message);
}

function onRequest(node, request) {
  node.state.raft.request(request);
}

function onTimer(node, name) {
  node.state.raft[name === "election" ? "campaign" : "pulse"]();
}

function report(node) {
  const { role, term, leader, vote, entries, committed } = node.state.raft;
  return { role, term, leader, votedFor: vote, log: entries, commitIndex: committed };
}
