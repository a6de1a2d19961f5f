// Every server starts with 100, and reports its part of each
// snapshot as snapshots[id] = { balance, channels, waiting }.
// A part is complete once `waiting` is empty.

const OPENING_BALANCE = 100;

/** @type {Set<string>} */
const started = new Set();
// Each server with each snapshot for which it has sent markers.
/** @type {Set<string>} */
const recorded = new Set();
// The money that has been sent and not received.
let unreceived = 0;

problem.requests((client, number, run) => {
  if (number % 3 === 0) {
    return { type: "snapshot", id: number / 3 };
  }
  const count = run.servers.length;
  const from = Math.floor(Math.random() * count);
  const step = 1 + Math.floor(Math.random() * (count - 1));
  return {
    type: "pay",
    server: run.servers[from],
    peer: run.servers[(from + step) % count],
    amount: 1 + Math.floor(Math.random() * 20),
  };
});

problem.observe((event) => {
  if (event.type === "receive" && event.message.type === "snapshot") {
    started.add(String(event.message.id ?? 1));
  } else if (event.type === "send" && event.message.type === "Marker") {
    recorded.add(`${event.node} ${event.message.id}`);
  } else if (event.type === "send" && event.message.type === "Transfer") {
    unreceived += Number(event.message.amount);
  } else if (event.type === "receive" && event.message.type === "Transfer") {
    unreceived -= Number(event.message.amount);
  }
});

/** @type {(run: ProblemRun, id: string) => string | undefined} */
function unfinished(run, id) {
  return run.servers.find((server) => {
    return run.reports[server].snapshots?.[id]?.waiting?.length !== 0;
  });
}

/** @type {(run: ProblemRun, id: string) => number[]} */
function sums(run, id) {
  const parts = run.servers.map((s) => run.reports[s].snapshots[id]);
  const amounts = parts.flatMap((p) => Object.values(p.channels ?? {}));
  return [
    parts.reduce((sum, part) => sum + part.balance, 0),
    amounts.flat().reduce((sum, amount) => sum + amount, 0),
  ];
}

problem.invariant(
  "Snapshot Total",
  "A complete snapshot holds as much money as the bank began with",
  (run) => {
    const total = OPENING_BALANCE * run.servers.length;
    for (const id of [...started].filter((i) => !unfinished(run, i))) {
      const [balances, inFlight] = sums(run, id);
      if (balances + inFlight !== total) {
        const each = run.servers.map((s) => run.reports[s].snapshots[id].balance);
        return (
          `snapshot ${id} has ${each.join(" + ")} + ${inFlight} in flight ` +
          `= ${balances + inFlight}, not ${total}`
        );
      }
    }
    return undefined;
  },
);

/**
 * What an unfinished snapshot lacks.
 * @type {(run: ProblemRun, id: string) => string}
 */
function obstacle(run, id) {
  const absent = run.servers.find((s) => !run.reports[s].snapshots?.[id]);
  if (absent) {
    return recorded.has(`${absent} ${id}`)
      ? `${absent} has lost its recording in a crash`
      : `${absent} has not recorded`;
  }
  const server = String(unfinished(run, id));
  if (!run.up.includes(server)) {
    return `${server} has gone down before its part was complete`;
  }
  const [peer] = run.reports[server].snapshots[id].waiting ?? [];
  return `${server} still waits for the marker of ${peer ?? "a peer"}`;
}

problem.progress("Completion", "Every snapshot completes", (run) => {
  const id = [...started].find((i) => unfinished(run, i));
  const due = id !== undefined && run.healthy.length > 0;
  return due && `${obstacle(run, id)}, so snapshot ${id} is still open`;
});

problem.lane("Snapshot", (run) => {
  const id = [...started].pop();
  if (id === undefined) {
    return "no snapshot has begun";
  }
  if (unfinished(run, id)) {
    return { text: "the snapshot is incomplete", health: "degraded" };
  }
  const [balances, inFlight] = sums(run, id);
  const total = OPENING_BALANCE * run.servers.length;
  const text = `the snapshot counts ${balances + inFlight} of ${total}`;
  const correct = balances + inFlight === total;
  return correct ? text : { text, health: "unsafe" };
});

/** @type {(run: ProblemRun, id: string) => string} */
function describe(run, id) {
  if (unfinished(run, id)) {
    return `${obstacle(run, id)}, so the snapshot is incomplete`;
  }
  const [balances, inFlight] = sums(run, id);
  const total = OPENING_BALANCE * run.servers.length;
  const sum = balances + inFlight;
  const verdict = sum === total ? `all ${total}` : `${sum} instead of ${total}`;
  return `the snapshot has ${balances} in balances and ${inFlight} in flight: ${verdict}`;
}

problem.outcome((run) => {
  const id = [...started].pop();
  const clauses = [
    unreceived > 0 && `a payment of ${unreceived} has not arrived`,
    unreceived < 0 && `a payment of ${-unreceived} has arrived twice`,
    id !== undefined && describe(run, id),
  ];
  return clauses.filter(Boolean).join("; ") || undefined;
});
