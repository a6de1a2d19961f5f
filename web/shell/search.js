// The worker around a model check. It runs behind the page's glue in one script, so `initSync`, `begin` and `advance`
// are there. After each slice it reports the progress; the page stops it by ending the worker.
/* global initSync, begin, advance */

const SLICE_MS = 100;

/** The page sends its compiled program and the request; answers are lines as `catalog::ModelCheck` writes them. */
onmessage = ({ data: { program, request } }) => {
  try {
    initSync({ module: program });
    begin(request);
    search(performance.now(), 500);
  } catch (why) {
    wrong(why);
  }
};

/** Runs slices of about `SLICE_MS` each, and prefixes each progress line with the rate. */
function search(began, states) {
  const before = performance.now();
  let line;
  try {
    line = advance(states);
  } catch (why) {
    wrong(why);
    return;
  }
  const now = performance.now();
  const known = Number(line.split("\t", 1)[0]);
  postMessage(`${Math.round(known / Math.max((now - began) / 1000, 0.001))}\t${line}`);
  if (line.split("\t")[4] === "") {
    const next = Math.min(Math.max((states * SLICE_MS) / Math.max(now - before, 1), 50), 4 * states);
    setTimeout(search, 0, began, Math.round(next));
  }
}

function wrong(why) {
  postMessage(`\t\t\t\t\twrong\t${why?.message ?? why}`);
}
