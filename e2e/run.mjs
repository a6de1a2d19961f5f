// Runs every file in tests/, or those named on the command line.
//
// Most files run in batches. A batch has one process, one browser and the same pages, which saves starting those for
// each file. Several processes run at a time.

import { spawn } from "node:child_process";
import { readdirSync } from "node:fs";
import { availableParallelism } from "node:os";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { pick } from "./lib/tier.mjs";

/** After this time a process counts as hung. */
const TIMEOUT_MS = pick(20, 60) * 60_000;
const PROCESSES = Math.min(availableParallelism(), 4);
/** These files reuse few pages, and have a process each. They run last, and the shortest at the end, to even out the batches. */
const ALONE = ["site", "parts", "random-walk", "webkit", "firefox", "offline", "hosts"].map((name) => `${name}.test.mjs`);

const folder = new URL("tests/", import.meta.url);
const named = process.argv.slice(2);
const files = readdirSync(folder)
  .filter((name) => name.endsWith(".test.mjs"))
  .filter((name) => named.length === 0 || named.some((word) => name.includes(word)))
  .sort();
if (files.length === 0) {
  console.error(`No file in e2e/tests has ${named.join(" or ")} in its name.`);
  process.exit(2);
}

/**
 * The files of each process. The batches take longest, so they come first.
 * @returns {string[][]}
 */
function batches() {
  const batched = files.filter((name) => !ALONE.includes(name));
  // The long tier reuses no page, and some of its files take many minutes.
  const count = Math.min(batched.length, pick(PROCESSES, Infinity));
  const dealt = Array.from({ length: count }, (_, batch) => batched.filter((_, index) => index % count === batch));
  return [...dealt, ...ALONE.filter((name) => files.includes(name)).map((name) => [name])];
}

/**
 * Runs the tests of these files, and resolves with whether they have passed.
 * @param {string[]} batch
 * @returns {Promise<boolean>}
 */
function run(batch) {
  const paths = batch.map((name) => fileURLToPath(new URL(name, folder)));
  const script = fileURLToPath(new URL("lib/batch.mjs", import.meta.url));
  const flags = [...process.execArgv, "--test-reporter=spec"];
  const child = spawn(process.execPath, [...flags, script, ...paths], { stdio: ["ignore", "pipe", "inherit"], timeout: TIMEOUT_MS });
  // Whole lines, so that those of two processes do not mix.
  createInterface({ input: child.stdout }).on("line", (line) => console.log(line));
  return new Promise((resolve) => child.on("close", (status) => resolve(status === 0)));
}

const waiting = batches();
/** @type {string[][]} */
const failed = [];
const work = async () => {
  for (let batch = waiting.shift(); batch; batch = waiting.shift()) {
    if (!(await run(batch))) {
      failed.push(batch);
    }
  }
};
await Promise.all(Array.from({ length: PROCESSES }, work));
for (const batch of failed) {
  console.log(`A test has failed or hung in: ${batch.join(" ")}`);
}
process.exitCode = failed.length === 0 ? 0 : 1;
