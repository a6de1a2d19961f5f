// The worker around a job. It runs behind the page's glue in one script, so the functions of `web/src/ports/worker.rs`,
// `initSync`, `addPart` and `codeEngine` are there. It reports its progress; the page stops it by ending the worker.
/* global initSync, begin, advance, playRun, receiveRun, isWaitingForRun, addPart, codeEngine */

const SLICE_MS = 100;

/** @type {Promise<void> | undefined} */
let started;
/** Whether this worker writes the report of the checks. */
let isLead = false;

/** The first message starts the job. Only the workers of checks get more: see `shareRuns` in `boot.js`. */
onmessage = async ({ data }) => {
  try {
    started ??= start(data);
    await started;
    if (!data.request) {
      check(data);
    } else if (!data.request.Checks) {
      search(500);
    }
  } catch (why) {
    wrong(why);
  }
};

/** The page sends its compiled program and parts, the code that may run, and a request of `catalog::job`. */
async function start({ program, modules, parts, allowed, request, index }) {
  initSync({ module: program });
  for (const [name, files] of parts) {
    await addPart(
      name,
      files.map((file) => modules[file]),
    );
  }
  codeEngine.allowed = allowed;
  isLead = index === 0;
  begin(request);
}

/**
 * Plays the run with this number, or takes one that another worker has played. Then the lead reports all that it can.
 * @param {{ run: number } | { played: string }} message
 */
function check(message) {
  if ("run" in message) {
    postMessage({ played: playRun(message.run) });
  } else {
    receiveRun(message.played);
  }
  while (isLead && !isWaitingForRun()) {
    const progress = advance(1);
    if (!progress) {
      return;
    }
    postMessage(progress);
  }
}

/** Runs slices of about `SLICE_MS` each, and posts the progress of each. */
function search(states) {
  const before = performance.now();
  let progress;
  try {
    progress = advance(states);
  } catch (why) {
    wrong(why);
    return;
  }
  const now = performance.now();
  if (progress) {
    postMessage(progress);
    const next = Math.min(Math.max((states * SLICE_MS) / Math.max(now - before, 1), 50), 4 * states);
    setTimeout(search, 0, Math.round(next));
  }
}

function wrong(why) {
  postMessage({ Failed: String(why?.message ?? why) });
}
