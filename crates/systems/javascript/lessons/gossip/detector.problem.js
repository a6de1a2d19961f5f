// Failure detection. A server reports its `suspects`.

// A probe may end after its target has restarted.
const PROBE_MS = 200;

/** @type {Record<string, number>} */
const restarted = {};
/** @type {Set<string>} */
const stopped = new Set();
/** @type {string | undefined} */
let mistake;
// The open PingReq of each server, and the last that a helper answered.
/** @type {Record<string, Message | undefined>} */
const asked = {};
/** @type {{ helper: string, target: string } | undefined} */
let vouched;

/**
 * @param {Record<string, any>} report
 * @returns {string[]}
 */
function suspectsOf(report) {
  return report.suspects ?? [];
}

problem.observe((event, run) => {
  if (event.type === "stop") {
    stopped.add(event.node);
  } else if (event.type === "start" && stopped.delete(event.node)) {
    restarted[event.node] = run.now;
  } else if (event.type === "report") {
    const wronged = suspectsOf(event.report).find(
      (server) =>
        !suspectsOf(event.before).includes(server) &&
        !stopped.has(server) &&
        run.now - (restarted[server] ?? -Infinity) > PROBE_MS,
    );
    if (wronged) {
      mistake = `${event.node} suspects ${wronged}, which is alive`;
    }
  }
});

problem.observe((event) => {
  if (event.type === "send" && event.message.type === "PingReq") {
    asked[event.node] = event.message;
  } else if (event.type === "receive" && event.message.type === "Ack") {
    const { probe, path } = event.message;
    const request = asked[event.node];
    if (request && request.probe === probe && path?.length === 0) {
      asked[event.node] = undefined;
      if (event.from !== request.target) {
        vouched = { helper: event.from, target: request.target };
      }
    }
  }
});

problem.invariant(
  "Accuracy",
  "A server comes under suspicion only if it has crashed",
  () => mistake,
);

problem.progress(
  "Detection",
  "In the end, exactly the crashed servers are suspected",
  (run) => {
    const { watcher } = run.parameters;
    for (const s of run.healthy) {
      const suspects = suspectsOf(run.reports[s]);
      const missed = [...stopped].find((p) => !suspects.includes(p));
      const wronged = suspects.find((p) => run.healthy.includes(p));
      if (missed && (watcher ?? s) === s) {
        return `${s} does not suspect ${missed}, which is down`;
      }
      if (wronged) {
        return `${s} still suspects ${wronged}, which is alive`;
      }
    }
    return null;
  },
);

problem.lane("Suspicion", (run) => {
  const all = run.up.flatMap((s) => suspectsOf(run.reports[s]));
  const wronged = all.find((s) => !stopped.has(s));
  const missed = [...stopped].find((s) => !all.includes(s));
  if (wronged) {
    const text = `${wronged} is alive but suspected`;
    return { text, health: "degraded" };
  }
  if (missed) {
    const text = `${missed} is down but not suspected`;
    return { text, health: "degraded" };
  }
  return all.length > 0
    ? "only crashed servers are suspected"
    : "nobody is suspected";
});

problem.outcome((run) => {
  const all = run.up.flatMap((s) => suspectsOf(run.reports[s]));
  const wronged = all.find((s) => !stopped.has(s));
  if (wronged) {
    return `${wronged} is suspected, although it is alive`;
  }
  const missed = [...stopped].find((s) => !all.includes(s));
  if (missed) {
    return `${missed} is down, but no running server suspects it`;
  }
  const verb = stopped.size === 1 ? "is" : "are";
  const text =
    stopped.size === 0
      ? "nobody is suspected"
      : `${[...stopped].sort().join(" and ")} ${verb} rightly suspected`;
  return vouched && !stopped.has(vouched.target) && !stopped.has(vouched.helper)
    ? `${text}, and ${vouched.helper} has vouched for ${vouched.target}`
    : text;
});
