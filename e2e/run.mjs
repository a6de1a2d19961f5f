// Runs every file in tests/, or those named on the command line. Files run in parallel, each with its own browser.

import { spawnSync } from "node:child_process";
import { readdirSync } from "node:fs";
import { availableParallelism } from "node:os";
import { fileURLToPath } from "node:url";
import { pick } from "./lib/tier.mjs";

/** After this time a file counts as hung. The random walk of the long tier can take 20 minutes. */
const TIMEOUT_MS = pick(20, 60) * 60_000;

const folder = fileURLToPath(new URL("tests/", import.meta.url));
const named = process.argv.slice(2);
const files = readdirSync(folder)
  .filter((name) => name.endsWith(".test.mjs"))
  .filter((name) => named.length === 0 || named.some((word) => name.includes(word)))
  .sort()
  .map((name) => folder + name);

const concurrency = Math.min(availableParallelism(), 4);
const flags = ["--test", `--test-concurrency=${concurrency}`, `--test-timeout=${TIMEOUT_MS}`, "--test-reporter=spec"];
const { status } = spawnSync(process.execPath, [...flags, ...files], { stdio: "inherit" });
process.exit(status ?? 1);
