// A replicated counter. A server reports its `value`.

problem.requests(() => ({ type: "add", delta: 1 }));

/**
 * @param {ProblemRun} run
 * @param {string} server
 */
function held(run, server) {
  return Number(run.reports[server].value) || 0;
}

// Which updates has a server seen? Each update is one bit, and
// a message carries all that its sender has seen. A crash or
// two equal messages leave doubt, so there are two bounds.
/** @typedef {{ sure: bigint, maybe: bigint }} Seen */
/** @type {Seen} */
const NOTHING = { sure: 0n, maybe: 0n };
/** @type {Record<string, Seen>} */
const seen = {};
/** @type {Map<string, Seen>} */
const carried = new Map();
/** @type {Record<string, bigint>} */
const acknowledged = {};
/** @type {{id: string, bit: bigint, request: Message, past: Seen}[]} */
const updates = [];

/**
 * @param {string} server
 * @param {Seen} news
 */
function see(server, news) {
  const { sure, maybe } = seen[server];
  seen[server] = { sure: sure | news.sure, maybe: maybe | news.maybe };
}

problem.observe((event, run) => {
  const { node } = event;
  if (event.type === "start" && event.lostDisk) {
    seen[node] = NOTHING;
    acknowledged[node] = 0n;
  } else if (event.type === "start") {
    const { maybe } = seen[node] ?? NOTHING;
    seen[node] = { sure: acknowledged[node] ?? 0n, maybe };
  } else if (event.type === "send" && run.servers.includes(event.to)) {
    const key = node + JSON.stringify(event.message);
    const { sure, maybe } = seen[node];
    const old = carried.get(key) ?? seen[node];
    carried.set(key, {
      sure: old.sure & sure,
      maybe: old.maybe | maybe,
    });
  } else if (event.type === "receive") {
    const { from, message } = event;
    if (run.servers.includes(from)) {
      see(node, carried.get(from + JSON.stringify(message)) ?? NOTHING);
    } else if (message.type === "add") {
      const id = `${from} ${message.msg_id}`;
      const bit = 1n << BigInt(updates.length);
      updates.push({ id, bit, request: message, past: seen[node] });
      see(node, { sure: bit, maybe: bit });
    }
  } else if (event.type === "reply" && event.call.ok) {
    const { server, reply } = event.call;
    const id = `${node} ${reply?.in_reply_to}`;
    const bit = updates.find((update) => update.id === id)?.bit ?? 0n;
    acknowledged[server] = (acknowledged[server] ?? 0n) | bit;
  }
});

problem.invariant(
  "Strong Convergence",
  "Servers that have seen the same updates have the same value",
  (run) => {
    /** @type {Map<string, string>} */
    const first = new Map();
    for (const server of run.up) {
      const { sure, maybe } = seen[server] ?? NOTHING;
      if (server in seen && sure === maybe) {
        const other = first.get(String(sure)) ?? server;
        first.set(String(sure), other);
        const [a, b] = [held(run, other), held(run, server)];
        if (a !== b) {
          const both = `${other} has ${a} and ${server} has ${b}`;
          return `${both}, although they have seen the same updates`;
        }
      }
    }
    return null;
  },
);

/**
 * The size of the largest group of servers with one value.
 * @param {ProblemRun} run
 */
function agreeing(run) {
  const values = run.up.map((server) => held(run, server));
  const sizes = values.map((a) => values.filter((b) => a === b).length);
  return Math.max(0, ...sizes);
}

/** @param {Message[]} requests */
function total(requests) {
  return requests
    .filter((request) => request.type === "add")
    .map((request) => Math.max(0, Number(request.delta ?? 1) || 0))
    .reduce((a, b) => a + b, 0);
}

/** @param {ProblemRun} run */
function owed(run) {
  return total(run.history.filter((c) => c.ok).map((c) => c.request));
}

problem.invariant(
  "No Double Counting",
  "No server counts more than the clients have added",
  (run) => {
    const most = total(updates.map((update) => update.request));
    const s = run.up.find((server) => held(run, server) > most);
    return s && `${s} has ${held(run, s)}, but the adds make ${most}`;
  },
);

problem.progress(
  "Counting",
  "In the end, every server counts every acknowledged increment",
  (run) => {
    const due = owed(run);
    const s = run.healthy.find((server) => held(run, server) < due);
    return s && `${s} counts only ${held(run, s)} of ${due} increments`;
  },
);

problem.lane("Replicas", (run) => {
  const agree = agreeing(run);
  if (agree === 0) {
    return { text: "no server runs", health: "outage" };
  }
  if (agree < run.up.length) {
    const who = agree === 1 ? "no two" : `${agree} of ${run.up.length}`;
    return { text: `${who} servers agree`, health: "degraded" };
  }
  const value = held(run, run.up[0]);
  const text = `all servers agree on ${value}`;
  const due = owed(run);
  return value < due
    ? { text: `${text} instead of ${due}`, health: "degraded" }
    : text;
});

/**
 * The running servers, by what they hold.
 * @param {ProblemRun} run
 */
function groupsOf(run) {
  /** @type {Map<string, string[]>} */
  const groups = new Map();
  for (const server of run.up) {
    const value = String(held(run, server));
    groups.set(value, [...(groups.get(value) ?? []), server]);
  }
  return [...groups];
}

/** @param {[string, string[]]} group */
function describeGroup([value, servers]) {
  const who =
    servers.length > 2 ? `${servers.length} servers` : servers.join(" and ");
  return `${who} ${servers.length === 1 ? "counts" : "count"} ${value}`;
}

problem.outcome((run) => {
  const groups = groupsOf(run);
  if (groups.length === 0 || groups.length > 3) {
    return undefined;
  }
  if (groups.length === 1) {
    const [value, due] = [held(run, run.up[0]), owed(run)];
    const text = `every running server counts ${value}`;
    const down = run.servers.find((s) => !run.up.includes(s));
    const lack = `${text} of the ${due} that were acknowledged`;
    if (value >= due) {
      return text;
    }
    return down ? `${lack}, while ${down} is down` : lack;
  }
  const [[, ours], [, theirs]] = groups;
  const isSplit =
    groups.length === 2 &&
    !ours.some((a) => theirs.some((b) => run.canReach(a, b) || run.canReach(b, a)));
  const text = groups.map(describeGroup).join(groups.length > 2 ? ", " : ", but ");
  return isSplit ? `${text}, until they can reach each other again` : text;
});
