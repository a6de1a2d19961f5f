// The worker around a model check. It runs behind the page's glue in one script, so `initSync`, `begin`, `advance`,
// `addPart` and `codeEngine` are there. After each slice it reports the progress; the page stops it by ending the worker.
/* global initSync, begin, advance, addPart, codeEngine */

const SLICE_MS = 100;

/** The page sends its compiled program and parts, the code that may run, and a request of `catalog::job`. */
onmessage = async ({ data: { program, parts, allowed, request } }) => {
  try {
    initSync({ module: program });
    for (const [name, modules] of parts) {
      await addPart(name, modules);
    }
    codeEngine.allowed = allowed;
    begin(request);
    search(500);
  } catch (why) {
    wrong(why);
  }
};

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
