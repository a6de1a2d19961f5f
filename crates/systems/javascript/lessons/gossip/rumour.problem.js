// A client tells one server a rumour, and all must learn it.

const ROUND_MS = 100;

problem.requests((client, number) =>
  number <= 3 ? { type: "tell" } : null,
);

// Judged by messages: who has received the rumour?
/** @type {Set<string>} */
const reached = new Set();
let firstRound = 0;
let rounds = 0;
/** @type {string | undefined} */
let invented;
// The server whose last message has kept the rumour alive.
let lastSender = "";

problem.observe((event, run) => {
  if (event.type === "receive" && !reached.has(event.node)) {
    if (["tell", "Rumour"].includes(event.message.type)) {
      const round = Math.floor(run.now / ROUND_MS);
      firstRound = reached.size === 0 ? round : firstRound;
      rounds = round - firstRound;
      if (reached.size > 0 && !run.up.some((s) => reached.has(s))) {
        lastSender = event.message.type === "Rumour" ? event.from : "";
      }
      reached.add(event.node);
    }
  } else if (event.type === "report" && event.report.knows) {
    if (!reached.has(event.node)) {
      invented = `${event.node} knows a rumour that nobody told it`;
    }
  }
});

problem.invariant(
  "No Invention",
  "A server knows the rumour only if it has received it",
  () => invented,
);

problem.progress(
  "Spreading",
  "Every server learns a rumour that was acknowledged",
  (run) => {
    const left = run.healthy.find((s) => !run.reports[s].knows);
    const told = run.history.some(
      (call) => call.ok && call.request.type === "tell",
    );
    return told && left && `${left} has not heard the rumour`;
  },
);

problem.lane("Rumour", (run) => {
  const all = run.up.length;
  const know = run.up.filter((s) => run.reports[s].knows).length;
  if (know === 0) {
    return "no running server knows the rumour";
  }
  if (know < all) {
    const text = "some running servers lack the rumour";
    return { text, health: "degraded" };
  }
  return rounds > 1
    ? `all running servers know the rumour, which took ${rounds} rounds`
    : "all running servers know the rumour";
});

problem.lane("Informed", (run) => {
  const know = run.up.filter((s) => run.reports[s].knows).length;
  const verb = know === 1 ? "knows" : "know";
  return `${know} of ${run.up.length} running servers ${verb} it`;
});

problem.outcome((run) => {
  const left = run.up.filter((s) => !run.reports[s].knows);
  const all = run.up.length;
  if (left.length === all) {
    return "no running server knows the rumour";
  }
  if (left.length > 0) {
    return left.length === 1
      ? `every running server but ${left[0]} knows the rumour`
      : `${left.length} running servers lack the rumour`;
  }
  const time = rounds > 1 ? ` in ${rounds} rounds` : "";
  const text = `the rumour reaches all ${all} running servers${time}`;
  return lastSender
    ? `${text}: a message had left ${lastSender} before it went down, and one is enough`
    : text;
});
