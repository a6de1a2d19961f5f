// Causal delivery. Servers report the list `delivered`. The past
// of a post is what its server had delivered or posted when the
// request arrived.

/** @typedef {{ by: string, past: unknown[], twice: boolean }} Posted */

/** @type {Map<unknown, Posted>} */
const posts = new Map();
/** @type {Record<string, unknown[]>} */
const lists = {};
/** @type {Record<string, unknown[]>} */
const own = {};
let early = "";
let wrong = "";

problem.requests((client, number) => {
  return { type: "post", text: `${client}-${number}` };
});

problem.observe((event, run) => {
  const { node } = event;
  if (event.type === "start") {
    lists[node] = [];
    own[node] = [];
  } else if (event.type === "receive") {
    const { from, message } = event;
    if (run.clients.includes(from) && message.type === "post") {
      const text = message.text ?? null;
      const past = [...lists[node], ...own[node]];
      // Posts with equal texts cannot be told apart, or judged.
      posts.set(text, { by: node, past, twice: posts.has(text) });
      own[node].push(text);
    }
  } else if (event.type === "report") {
    const { delivered } = event.report;
    observeList(node, Array.isArray(delivered) ? delivered : []);
  }
});

/** @type {(node: string, list: unknown[]) => void} */
function observeList(node, list) {
  const before = lists[node];
  if (before.some((text, i) => text !== list[i])) {
    wrong ||= `${node} has changed what it had already delivered`;
  }
  for (const text of list.slice(before.length)) {
    const post = posts.get(text);
    if (!post) {
      wrong ||= `${node} delivers ${text}, which nobody has posted`;
    } else if (!post.twice) {
      const missing = post.past.find((t) => !before.includes(t));
      if (before.includes(text)) {
        wrong ||= `${node} delivers ${text} twice`;
      } else if (missing !== undefined) {
        early ||=
          `${node} delivers ${text} before ${missing}, ` +
          `which ${post.by} had seen when it posted ${text}`;
      }
    }
    before.push(text);
  }
}

/**
 * @param {ProblemRun} run
 * @param {string} server
 */
function lacking(run, server) {
  return run.history.find(({ request }) => {
    const isDelivered = lists[server]?.includes(request.text ?? null);
    return posts.has(request.text ?? null) && !isDelivered;
  });
}

problem.invariant(
  "Causal Delivery",
  "A post is delivered after all that its sender had seen",
  () => early || undefined,
);

problem.invariant(
  "Integrity",
  "A server delivers only real posts, each once and for good",
  () => wrong || undefined,
);

problem.progress("Delivery", "All servers deliver each post", (run) => {
  const server = run.healthy.find((s) => lacking(run, s));
  const text = server && lacking(run, server)?.request.text;
  return server && `${server} has not delivered ${text}`;
});

problem.lane("Posts", (run) => {
  if (early) {
    return { text: "a post has overtaken its cause", health: "unsafe" };
  }
  const holding = run.up.find((s) => run.reports[s].held?.length > 0);
  if (holding) {
    return { text: `${holding} holds a post back`, health: "degraded" };
  }
  const behind = run.up.filter((server) => lacking(run, server));
  if (behind.length > 0) {
    return { text: "a post has not reached all", health: "degraded" };
  }
  return "every running server has every post";
});

problem.outcome((run) => {
  if (early || posts.size === 0 || run.up.length === 0) {
    return early;
  }
  for (const server of run.up) {
    const [text] = run.reports[server].held ?? [];
    const past = posts.get(text)?.past;
    const missing = past?.find((t) => !lists[server].includes(t));
    if (missing !== undefined) {
      return `${server} holds “${text}” back until “${missing}” comes`;
    }
  }
  for (const server of run.up) {
    const call = lacking(run, server);
    if (call) {
      return `${server} lacks “${call.request.text}”`;
    }
  }
  return "every running server has delivered every post in causal order";
});
