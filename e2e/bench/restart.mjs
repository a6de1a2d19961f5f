// Restarts a Raft server after a long time with traffic.
//
// `restart_ms` is the time of that restart after an hour. `growth_percent` is the time of the whole run, against that
// of one with a tenth of its length. A search that is quadratic in the log allocates nothing, so only a time shows it.

import { launch } from "../lib/browser.mjs";
import { serve } from "../lib/server.mjs";

const server = await serve();
const browser = await launch();
try {
  const page = await browser.newPage({ viewport: { width: 1280, height: 800 } });
  await page.goto(server.url);
  await page.waitForFunction(() => document.documentElement.dataset.parts);
  // The first run only lets the browser optimise the code.
  await page.evaluate(playAndRestart, 360);
  const short = await page.evaluate(playAndRestart, 360);
  const long = await page.evaluate(playAndRestart, 3600);
  console.log(`restart_ms ${Math.round(long.restartMs)}\ngrowth_percent ${Math.round((100 * long.totalMs) / short.totalMs)}`);
} finally {
  await browser.close();
  await server.close();
}

/**
 * Runs in the page.
 * @param {number} seconds the simulated time before the crash
 */
async function playAndRestart(seconds) {
  const opened = await window.synod.open(`system = "raft"
config = { sessions = "on", timeout = "300ms" }
action = [{ at = "${seconds}s", do = "crash s2" }, { at = "${seconds + 1}s", do = "restart s2" }]
`);
  if (!opened.ok) {
    throw new Error("The run does not open");
  }
  await window.synod.pause();
  const startMs = performance.now();
  await window.synod.seek(seconds * 1e6);
  const crashMs = performance.now();
  await window.synod.seek((seconds + 5) * 1e6);
  const endMs = performance.now();
  return { restartMs: endMs - crashMs, totalMs: endMs - startMs };
}
