// A write that is made in knowledge of another must beat it.
// Who knows which write follows from requests and messages.

/** @typedef {{ value: unknown, by: string, past: Set<Made>, time?: number }} Made */

/** @type {Record<string, Set<Made>>} */
const known = {};
/** @type {Made[]} */
const writes = [];

problem.requests((client, number) => {
  return { type: "write", value: `${client}-${number}` };
});

// The write that each message carries, by sender and content.
/** @type {Map<string, Made>} */
const carried = new Map();

problem.observe((event, run) => {
  const { node } = event;
  if (event.type === "start") {
    known[node] = new Set();
  } else if (event.type === "send" && run.servers.includes(event.to)) {
    const key = node + JSON.stringify(event.message);
    const write = writes[writes.length - 1];
    carried.set(key, write);
    if (write && write.value === event.message.value) {
      write.time = event.message.time;
    }
  } else if (event.type === "receive") {
    const { from, message } = event;
    const write = carried.get(from + JSON.stringify(message));
    if (write) {
      known[node].add(write);
    } else if (message.type === "write") {
      const past = new Set(known[node]);
      const made = { value: message.value ?? null, by: node, past };
      writes.push(made);
      known[node].add(made);
    }
  }
});

/**
 * A write that a server ignores in favour of an earlier one.
 * @param {ProblemRun} run
 */
function lostWrite(run) {
  for (const server of run.up) {
    const all = [...(known[server] ?? [])];
    const { value } = run.reports[server];
    const later = all
      .filter((write) => write.value === value)
      .map((kept) => all.find((write) => write.past.has(kept)));
    const [lost] = later;
    if (lost && later.every(Boolean)) {
      return { server, value, lost };
    }
  }
  return undefined;
}

/** @param {ProblemRun} run */
function overtaken(run) {
  const found = lostWrite(run);
  return (
    found &&
    `${found.server} keeps ${found.value}, although ${found.lost.by} ` +
      `wrote ${found.lost.value} after it had seen ${found.value}`
  );
}

/**
 * A client's write that has lost to an earlier one of the same client.
 * Clients carry no timestamp, so the register does not rule this out.
 * @param {ProblemRun} run
 */
function lostThroughClient(run) {
  const stored = values(run, run.up);
  const done = run.history.filter((c) => c.ok && c.request.type === "write");
  const kept = done.filter((call) => call.request.value === stored[0]).pop();
  if (!kept || stored.length > 1) {
    return undefined;
  }
  const later = done.slice(done.indexOf(kept) + 1);
  const lost = later.find((call) => call.client === kept.client);
  const made = lost && writes.find((w) => w.value === lost.request.value);
  if (!lost || !made || !run.up.every((s) => known[s].has(made))) {
    return undefined;
  }
  return (
    `${lost.client} wrote ${made.value} after ${stored[0]}, but ${stored[0]} ` +
    `wins: ${made.by} had not seen it, and clients carry no timestamp`
  );
}

/** @type {(run: ProblemRun, servers: string[]) => unknown[]} */
function values(run, servers) {
  return [...new Set(servers.map((s) => run.reports[s].value ?? null))];
}

problem.invariant(
  "Later Write Wins",
  "A write replaces every write that its server had seen",
  overtaken,
);

problem.progress("Convergence", "The servers come to agree", (run) => {
  const stored = values(run, run.healthy);
  const empty = stored[0] === null && writes.some((w) => w.value);
  if (stored.length > 1 || empty) {
    return `${run.healthy.join(", ")} do not all store the last write`;
  }
  return undefined;
});

problem.lane("Register", (run) => {
  const stored = values(run, run.up);
  if (overtaken(run)) {
    return { text: "a later write is lost", health: "unsafe" };
  }
  if (stored.length > 1) {
    return { text: "the servers differ", health: "degraded" };
  }
  const value = String(stored[0] ?? "nothing").slice(0, 40);
  return `every running server stores ${value}`;
});

problem.outcome((run) => {
  const found = lostWrite(run);
  if (found) {
    const { server, value, lost } = found;
    const { time } = run.reports[server];
    const text = `the later write ${lost.value} is lost`;
    return lost.time !== undefined && lost.time < time
      ? `${text}, because its timestamp ${lost.time} is below the ${time} of ${value}`
      : text;
  }
  const throughClient = lostThroughClient(run);
  if (throughClient || run.up.length === 0 || run.servers.length > 3) {
    return throughClient;
  }
  const stored = values(run, run.up);
  if (stored.length === 1 && run.up.length === run.servers.length) {
    const { time } = run.reports[run.up[0]];
    const text = `every server stores ${stored[0] ?? "nothing"}`;
    return stored[0] && time ? `${text}, which wins with the timestamp ${time}` : text;
  }
  return run.servers
    .map((s) =>
      run.up.includes(s)
        ? `${s} stores ${run.reports[s].value ?? "nothing"}`
        : `${s} is down`,
    )
    .join(", and ");
});
