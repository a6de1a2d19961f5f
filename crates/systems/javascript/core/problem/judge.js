// Gives a problem its interface, and tells it about the run. `../src/problem.rs` runs this file as a node: each step
// arrives as a message, and the findings leave as its report. `docs/guide/problems.md` describes the interface.

const PROBLEM_FILE = "./problem.js";
const WORD = /^[\w.:/-]{1,40}$/;
const NAME_MAX = 40;
const LANES_MAX = 8;
const HEALTHS = ["normal", "degraded", "outage", "unsafe"];

/**
 * A function of the problem, with the line that declares it.
 * @template F
 * @typedef {{ name: string, call: F, line: number | undefined }} Callback
 */

/**
 * What Rust knows of the run and of the problem's text.
 * @typedef {object} Setup
 * @property {string} workload
 * @property {string[]} clients
 * @property {number} requests
 * @property {string} parameters
 * @property {string[]} declared the names of the invariants and the conditions for progress
 * @property {string[]} dropped
 */

/** @type {Callback<ProblemCheck>[]} */
const checks = [];
/** @type {Callback<ProblemLane>[]} */
const lanes = [];
/** @type {ProblemObserver[]} */
const observers = [];
/** @type {Callback<ProblemRequests> | undefined} */
let generator;
/** @type {{ outcome?: Callback<ProblemOutcome>, mainLane?: Callback<ProblemMainLane> }} */
const once = {};
/**
 * The nodes that are down or paused, and those to which the links of each node are cut.
 * @type {{ silent: string[], cuts: Record<string, string[] | undefined> }}
 */
let reach = { silent: [], cuts: {} };

/**
 * The requests that have not ended, by their client and their id.
 * @type {Map<string, ClientCall>}
 */
const openCalls = new Map();
/** @type {ProblemRun} */
let run;
let hasStarted = false;

/** @type {{ findings?: Record<string, string>, lanes?: Record<string, unknown>, outcome?: string | null, hasRequests?: true, hasObserver?: true, misuse?: object }} */
const results = {};

/** The line of the problem that is running. */
function currentLine() {
  const match = /problem\.js:(\d+)/.exec(new Error().stack ?? "");
  return match ? Number(match[1]) : undefined;
}

/**
 * Stops the problem. An exception would name a line of this file.
 * @param {string} message
 * @param {number | undefined} line
 */
function refuse(message, line) {
  results.misuse ??= { message, line };
}

/**
 * @template F
 * @param {string} method
 * @param {string} name
 * @param {F} call
 * @returns {Callback<F>}
 */
function callback(method, name, call) {
  const line = currentLine();
  if (hasStarted) {
    refuse(`problem.${method} may be called only at the top level of the problem`, line);
  } else if (typeof name !== "string" || name.trim() === "" || name.length > NAME_MAX) {
    refuse(`problem.${method} needs a name of 1 to ${NAME_MAX} characters first`, line);
  } else if (typeof call !== "function") {
    const before = { invariant: "a name, a statement and ", progress: "a name, a statement and ", lane: "a title and " };
    refuse(`problem.${method} needs ${Reflect.get(before, method) ?? ""}a function`, line);
  }
  return { name, call, line };
}

/**
 * @param {string} method
 * @param {string} name
 * @param {ProblemCheck} call
 * @param {Setup} setup
 */
function addCheck(method, name, call, setup) {
  const check = callback(method, name, call);
  if (checks.some((other) => other.name === name)) {
    refuse(`the problem declares “${name}” twice`, check.line);
  } else if (!setup.declared.includes(name)) {
    const form = `problem.${method}("Name", "Statement", …)`;
    refuse(`write ${form} with two plain strings, without escapes, at most 16 times`, check.line);
  }
  checks.push(check);
}

/**
 * The callback of a method that a problem may call only once.
 * @template F
 * @param {keyof typeof once} method
 * @param {F} call
 */
function onlyCallback(method, call) {
  const only = callback(method, method, call);
  if (once[method]) {
    refuse(`the problem calls problem.${method} twice`, only.line);
  }
  return only;
}

/**
 * @param {Setup} setup
 * @returns {Problem}
 */
function createInterface(setup) {
  return {
    invariant: (name, _statement, check) => addCheck("invariant", name, check, setup),
    progress: (name, _statement, check) => addCheck("progress", name, check, setup),
    drop(name) {
      if (!setup.dropped.includes(name) || arguments.length !== 1) {
        refuse('write problem.drop("Name") with one plain string', currentLine());
      }
    },
    lane(title, read) {
      if (lanes.push(callback("lane", title, read)) > LANES_MAX) {
        refuse(`a problem has at most ${LANES_MAX} lanes`, currentLine());
      }
    },
    mainLane(choose) {
      once.mainLane = onlyCallback("mainLane", choose);
    },
    outcome(describeRun) {
      once.outcome = onlyCallback("outcome", describeRun);
    },
    observe(observer) {
      observers.push(callback("observe", "observe", observer).call);
      results.hasObserver = true;
    },
    requests(create) {
      generator = callback("requests", "requests", create);
      results.hasRequests = true;
      if (setup.workload !== "custom") {
        refuse(`problem.requests needs the workload custom, but the run has ${setup.workload}`, generator.line);
      }
    },
  };
}

/**
 * The requests of a client, up to the first that the problem leaves out.
 * @param {Callback<ProblemRequests>} create
 * @param {string} client
 * @param {number} count
 */
function plan({ call, line }, client, count) {
  const requests = [];
  for (let number = 1; number <= count; number += 1) {
    const request = call(client, number, run);
    if (request === undefined || request === null) {
      break;
    }
    const { type, server, ...fields } = request;
    const badName = Object.keys(fields).find((name) => !WORD.test(name) || name === "msg_id" || name === "client");
    if (typeof type !== "string" || !WORD.test(type)) {
      refuse('a request needs a type of one word, as in { type: "transfer" }', line);
    } else if (server !== undefined && !run.servers.includes(server)) {
      refuse(`a request is for ${server}, but the servers are ${run.servers.join(", ")}`, line);
    } else if (badName !== undefined) {
      refuse(`a request cannot have a field named “${badName}”`, line);
    }
    requests.push({ server, type, fields: JSON.parse(JSON.stringify(fields)) });
  }
  return requests;
}

/**
 * Makes the lane that the problem chooses the first.
 * @param {Callback<ProblemMainLane>} choice
 */
function promoteLane({ call, line }) {
  const title = call(run);
  const index = lanes.findIndex((lane) => lane.name === title);
  if (index >= 0) {
    lanes.unshift(...lanes.splice(index, 1));
  } else if (title) {
    const found = typeof title === "string" ? `“${title}”` : describe(title);
    refuse(`problem.mainLane must return the title of a lane, or nothing, but returned ${found}`, line);
  }
}

/** @type {OnStart} */
function onStart(node) {
  const setup = /** @type {Setup} */ (/** @type {unknown} */ (node.parameters));
  run = {
    now: 0,
    servers: [...node.all],
    clients: setup.clients,
    parameters: JSON.parse(setup.parameters),
    up: [],
    healthy: [],
    reports: Object.fromEntries(node.all.map((server) => [server, {}])),
    history: [],
    canReach: (from, to) => !reach.silent.includes(to) && !reach.cuts[from]?.includes(to),
  };
  Reflect.set(globalThis, "problem", createInterface(setup));
  for (const name of ["setTimeout", "setInterval", "setImmediate"]) {
    Reflect.set(globalThis, name, () => refuse(`a problem has no ${name}; compare run.now instead`, currentLine()));
  }
  require(PROBLEM_FILE);
  hasStarted = true;

  // The page would list it as holding, although nothing checks it.
  const idle = setup.declared.find((name) => checks.every((check) => check.name !== name));
  if (idle !== undefined) {
    refuse(`the call that declares “${idle}” has not run; move it to the top level`, undefined);
  }

  if (once.mainLane && !results.misuse) {
    promoteLane(once.mainLane);
  }

  for (const client of setup.clients) {
    if (generator) {
      node.send(node.id, { type: "plan", requests: plan(generator, client, setup.requests) });
    }
  }
}

/**
 * A report after these changes. The old one stays as it is, so a problem may keep it.
 * @param {Record<string, any>} before
 * @param {Record<string, any>} changes
 */
function changedReport(before, changes) {
  const after = { ...before };
  for (const [key, change] of Object.entries(changes)) {
    if ("append" in change) {
      after[key] = (change.keep > 0 ? before[key].slice(0, change.keep) : []).concat(change.append);
    } else if ("value" in change) {
      after[key] = change.value;
    } else {
      delete after[key];
    }
  }
  return after;
}

/**
 * Brings `run` up to date with an event, and returns the event as the problem sees it.
 * @param {any} event
 * @returns {ProblemEvent}
 */
function record(event) {
  const { type, node } = event;
  if (type === "start" || type === "stop") {
    run.up = run.servers.filter((server) => (server === node ? type === "start" : run.up.includes(server)));
  } else if (type === "report") {
    const before = run.reports[node];
    run.reports[node] = changedReport(before, event.changes);
    return { type, node, before, report: run.reports[node] };
  } else if (type === "request") {
    const call = { client: node, server: event.server, request: event.request, sent: run.now, ok: false };
    openCalls.set(`${node} ${call.request.msg_id}`, call);
    run.history.push(call);
    return { type, node, call };
  } else if (type === "reply" || type === "timeout") {
    const key = `${node} ${event.id}`;
    const call = /** @type {ClientCall} */ (openCalls.get(key));
    openCalls.delete(key);
    Object.assign(call, { server: event.server, reply: event.reply, ended: run.now, ok: event.ok });
    return { type, node, call };
  }
  return event;
}

/** @param {unknown} value */
function describe(value) {
  if (value instanceof Promise) {
    return "a promise";
  }
  if (Array.isArray(value)) {
    return "an array";
  }
  return value === true ? "true" : `a value of the type ${typeof value}`;
}

function findViolations() {
  /** @type {Record<string, string>} */
  const findings = {};
  for (const { name, call, line } of checks) {
    const finding = /** @type {unknown} */ (call(run));
    if (typeof finding === "string" && finding !== "") {
      findings[name] = finding;
    } else if (finding) {
      const rule = `“${name}” must return a sentence if it does not hold, and otherwise nothing`;
      refuse(`${rule}, but returned ${describe(finding)}`, line);
    }
  }
  return findings;
}

/** @param {Callback<ProblemLane>} lane */
function readLane({ name, call, line }) {
  const value = call(run);
  if (!value) {
    return null;
  }
  const { text, health = "normal" } = typeof value === "string" ? { text: value } : value;
  if (typeof text !== "string" || !HEALTHS.includes(health)) {
    refuse(`the lane “${name}” must return a text, or { text, health } with a health of ${HEALTHS.join(", ")}`, line);
    return null;
  }
  return { text, health };
}

/** @param {Callback<ProblemOutcome>} outcome */
function readOutcome({ call, line }) {
  const clause = /** @type {unknown} */ (call(run));
  if (clause && typeof clause !== "string") {
    refuse(`problem.outcome must return a text, or nothing, but returned ${describe(clause)}`, line);
  }
  return (typeof clause === "string" && clause.trim()) || null;
}

/** @type {OnMessage} */
function onMessage(node, _from, step) {
  run.now = node.now();
  run.healthy = step.healthy ?? run.healthy;
  reach = step.reach ?? reach;
  for (const told of step.events) {
    const event = record(told);
    observers.forEach((observer) => observer(event, run));
  }
  results.findings = findViolations();
  if (lanes.length > 0) {
    results.lanes = Object.fromEntries(lanes.map((lane) => [lane.name, readLane(lane)]));
  }
  if (once.outcome) {
    results.outcome = readOutcome(once.outcome);
  }
}

function report() {
  return results;
}

module.exports = { onStart, onMessage, report };
