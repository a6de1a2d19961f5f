// Lanes for the workload `register`, whose own invariant
// Linearizability judges the run.

// These protocols have no terms and no logs.
problem.drop("Election Safety");
problem.drop("Log Matching");
problem.drop("Majority Commit");
problem.drop("Committed Entries Stay");
problem.drop("Leader Completeness");
problem.drop("State Machine Safety");

/** @type {ReturnType<ProblemLane>} */
let outcome;
let anyStale = false;
let lastWrite = "";

// How many calls had begun when each successful one ended. Times
// cannot order an answer and a request in the same instant.
/** @type {Map<ClientCall, number>} */
const begun = new Map();

/** @param {ClientCall} call */
function valueIn({ request, reply }) {
  const message = request.type === "write" ? request : reply;
  return message?.value ?? null;
}

// A read is stale if an operation with another value lies
// wholly between it and every write of its own value.
/** @type {(read: ClientCall, history: ClientCall[]) => boolean} */
function isStale(read, history) {
  /** @param {ClientCall} call */
  const endOf = (call) => begun.get(call) ?? Infinity;
  const { key } = read.request;
  const value = valueIn(read);
  const writes = history.filter(
    (call) =>
      call.request.type === "write" &&
      call.request.key === key &&
      valueIn(call) === value,
  );
  const later = history.slice(Math.max(0, ...writes.map(endOf)));
  const start = history.lastIndexOf(read);
  return later.some(
    (call) =>
      call.request.key === key &&
      valueIn(call) !== value &&
      endOf(call) <= start,
  );
}

/** @type {(call: ClientCall, run: ProblemRun) => typeof outcome} */
function describe(call, run) {
  const { client, request } = call;
  if (!call.ok) {
    lastWrite = request.type === "write" ? "" : lastWrite;
    const what = call.reply ? "an error" : "no answer";
    const text = `${client} has ${what} for its ${request.type}`;
    return { text, health: "outage" };
  }
  begun.set(call, run.history.length);
  const value = String(valueIn(call) ?? "null").slice(0, 12);
  const took = `${Math.round(run.now - call.sent)} ms`;
  if (request.type === "write") {
    lastWrite = `; the write took ${took}`;
    return `${client} has written ${value} in ${took}`;
  }
  if (isStale(call, run.history)) {
    anyStale = true;
    const text = `${client} has read the stale value ${value}`;
    return { text: text + lastWrite, health: "unsafe" };
  }
  return `${client} has read ${value} in ${took}${lastWrite}`;
}

problem.observe((event, run) => {
  if (anyStale) {
    return; // No later answer makes up for a stale one.
  }
  if (event.type === "reply" || event.type === "timeout") {
    outcome = describe(event.call, run);
  }
});

problem.lane("Last answer", () => outcome);

problem.lane("Copies of x", (run) => {
  const values = new Set(run.up.map((id) => run.reports[id].x ?? null));
  return values.size > 1
    ? { text: "the copies of x differ", health: "degraded" }
    : "the copies of x agree";
});
