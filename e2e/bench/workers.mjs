// How much a second worker speeds up the checks of a correct Paxos, with a quarter of their seeds. It needs two free cores.
//
// `one_ms` and `two_ms` are the times from "Run checks" to the verdict, and `two_percent` is their ratio.

import { readFileSync } from "node:fs";
import { api, start } from "../lib/synod.mjs";
import { watchWorkers } from "../lib/user-node.mjs";

const SOLUTION = readFileSync(new URL("../../crates/systems/javascript/exercises/content/paxos.js", import.meta.url), "utf8");
const TIMEOUT_MS = 300000;

const synod = await start();
const oneMs = await timeChecks(1);
const twoMs = await timeChecks(2);
await synod.stop();
console.log(`one_ms ${Math.round(oneMs)}\ntwo_ms ${Math.round(twoMs)}\ntwo_percent ${Math.round((100 * twoMs) / oneMs)}`);

async function timeChecks(cores) {
  const page = await synod.openPage({ prepare: (page) => page.addInitScript(watchWorkers, { cores, seedsDivisor: 4 }) });
  await api(page).open("#exercise=paxos/paxos");
  await page.fill(".code-editor textarea", SOLUTION);
  // An edit plays its run, which would take a share of the cores.
  await page.waitForFunction(() => window.synod.state().playing);
  await api(page).pause();
  const startedMs = performance.now();
  await page.getByRole("button", { name: "Run checks" }).dispatchEvent("click");
  // Waiting for a selector would poll, on one of the two cores.
  await page.evaluate(verdict, TIMEOUT_MS);
  const elapsedMs = performance.now() - startedMs;
  await page.done();
  return elapsedMs;
}

/** Runs in the page, until the checks have passed. */
function verdict(timeoutMs) {
  const status = () => document.querySelector("#checks-status").textContent;
  return new Promise((resolve, reject) => {
    setInterval(() => status().includes("All checks passed") && resolve(), 50);
    setTimeout(() => reject(new Error(status())), timeoutMs);
  });
}
