// The speed and memory of a user's node in the page, with the reference solutions of the Raft exercise.
//
// `edit_ms` is the median time from a change in the editor until its run is on screen. `seeds_ms` is the time for
// the checks of 100 seeds, each with 1.5 s of faults and 1.5 s without.
// `step_ms` is the time for the checks of the last step, which has the most.
// `minute_mb` is the size of both Wasm memories after one simulated minute, and
// `growth_percent` what its second half adds, against its first.

import { readFileSync } from "node:fs";
import { memoryMb, trackMemories } from "../lib/memories.mjs";
import { api, start } from "../lib/synod.mjs";
import { openAndRun, runFile } from "../lib/user-node.mjs";

const EDITS = 9;
const SEEDS = 100;
/** Enough to keep each client busy for the whole minute, so that the logs keep growing. */
const REQUESTS = 1000;
const TIMEOUT_MS = 120000;

const synod = await start();
for (const measure of [edits, seeds, longestStep, memory]) {
  const page = await synod.openPage({ prepare: (page) => page.addInitScript(trackMemories) });
  await measure(page);
  await page.done();
}
await synod.stop();

/** The starter's lines in such a file are comments, so it is the solution as it stands. */
function solution(step) {
  return readFileSync(new URL(`../../crates/systems/javascript/exercises/content/raft-${step}.js`, import.meta.url), "utf8");
}

async function edits(page) {
  await openAndRun(page, runFile(solution("election")));
  const times = [];
  for (let edit = 1; edit <= EDITS; edit += 1) {
    await api(page).seek(1_000_000);
    times.push(await page.evaluate(editHeartbeat, 50 + edit));
  }
  console.log(`edit_ms ${Math.round(times.sort((a, b) => a - b)[EDITS >> 1])}`);
}

/** Runs in the page, and returns the milliseconds until a frame shows another run. */
async function editHeartbeat(intervalMs) {
  const [editor, before] = [document.querySelector(".code-editor textarea"), window.synod.digest()];
  editor.value = editor.value.replace(/HEARTBEAT_MS = \d+/, `HEARTBEAT_MS = ${intervalMs}`);
  const startedMs = performance.now();
  editor.dispatchEvent(new Event("input", { bubbles: true }));
  const isShown = ({ digest, is_seeking, step }) => digest !== before && !is_seeking && step > 0;
  do {
    await new Promise(requestAnimationFrame);
  } while (!isShown(window.synod.state()));
  return performance.now() - startedMs;
}

async function seeds(page) {
  const step = `title = "Election"\ntask = "Elect a leader."\nworkload = "election"\nstarter = '''\n${solution("election")}'''`;
  const random = `faults = ["crashes", "loss", "partitions"]\nseeds = ${SEEDS}`;
  await openAndRun(page, `exercise = 1\ntitle = "Benchmark"\n[[step]]\n${step}\n[[step.random]]\n${random}\n`);
  const startedMs = performance.now();
  await page.getByRole("button", { name: "Run checks" }).dispatchEvent("click");
  await page.getByText(`${SEEDS} of ${SEEDS} seeds`).first().waitFor({ timeout: TIMEOUT_MS });
  console.log(`seeds_ms ${Math.round(performance.now() - startedMs)}`);
}

async function longestStep(page) {
  await api(page).open("#exercise=raft/reads");
  await page.fill(".code-editor textarea", solution("reads"));
  const startedMs = performance.now();
  await page.getByRole("button", { name: "Run checks" }).dispatchEvent("click");
  await page.waitForSelector("#checks-status:has-text('All checks passed')", { timeout: TIMEOUT_MS });
  console.log(`step_ms ${Math.round(performance.now() - startedMs)}`);
}

async function memory(page) {
  await openAndRun(page, runFile(solution("reads"), `workload = "lin-kv"\nrequests = ${REQUESTS}`));
  const megabytesAt = async (seconds) => {
    await api(page).seek(seconds * 1e6);
    const { at_us: atUs } = await api(page).state();
    if (atUs !== seconds * 1e6) {
      throw new Error(`the run stopped at ${atUs} µs`);
    }
    return memoryMb(page);
  };
  const [first, half, whole] = [await megabytesAt(0), await megabytesAt(30), await megabytesAt(60)];
  console.log(`minute_mb ${Math.round(whole)}`);
  // A memory grows in steps, so less than a megabyte says nothing.
  console.log(`growth_percent ${Math.round((100 * (whole - half)) / Math.max(half - first, 1))}`);
}
