// Runs of a user's node, in any of the browsers.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { api } from "./synod.mjs";
import { TIMEOUT_MS } from "./wait.mjs";

const PORTABLE = new URL("../../crates/systems/javascript/model/tests/portable/", import.meta.url);

/** The file of a run with this code and these lines of settings. */
export function runFile(code, settings = 'workload = "election"') {
  return `system = "javascript"\n[config]\n${settings}\n[[program.file]]\ntext = '''\n${code}\n'''\n`;
}

/** Presses Run on a held run, and waits until the engine has loaded. */
export async function pressRun(page) {
  await page.waitForFunction(() => document.querySelector(".run-code") !== null, null, { timeout: TIMEOUT_MS });
  await page.evaluate(() => document.querySelector(".run-code").click());
  await page.waitForFunction(() => document.querySelector(".run-code") === null, null, { timeout: TIMEOUT_MS });
}

/** Opens a run, allows its code, and pauses it. */
export async function openAndRun(page, text) {
  assert.deepEqual(await api(page).open(text), { ok: true, error: null });
  await pressRun(page);
  await api(page).pause();
}

/** Plays, rewinds and branches a run as `portable.rs` does natively, and compares the digests. */
export async function assertNativeDigests(page) {
  const read = (name) => readFileSync(new URL(name, PORTABLE), "utf8");
  const { seek, inject, digest } = api(page);
  const digestAt = (us) => seek(us).then(() => digest());
  await openAndRun(page, read("run.toml"));
  // In WebKit on a slow machine, the first seek over the whole way can take longer than one call may.
  for (const us of [100_000, 250_000, 500_000, 1_000_000]) {
    await seek(us);
  }
  const played = await digestAt(2_000_000);
  const rewound = await digestAt(700_000);
  assert.equal(await digestAt(2_000_000), played, "after a rewind");
  await seek(700_000);
  await inject("crash s2");
  await seek(1_200_000);
  await inject("restart s2");
  const branched = await digestAt(2_000_000);
  assert.equal(`played ${played}\nrewound ${rewound}\nbranched ${branched}\n`, read("digests.txt"));
}

/**
 * An init script that gives the page a device, and divides the seeds of each check. It keeps the workers that have not
 * been ended in `window.liveWorkers`.
 * @param {{ cores: number, memoryGb?: number, seedsDivisor?: number }} options
 */
export function watchWorkers({ cores, memoryGb = 8, seedsDivisor = 1 }) {
  Object.defineProperties(navigator, { hardwareConcurrency: { value: cores }, deviceMemory: { value: memoryGb } });
  const divide = (key, value) => (key === "seeds" && value ? Math.ceil(value / seedsDivisor) : value);
  window.liveWorkers = new Set();
  window.Worker = class extends Worker {
    postMessage(message) {
      if (message.request?.Checks) {
        window.liveWorkers.add(this);
        super.postMessage({ ...message, request: { Checks: JSON.stringify(JSON.parse(message.request.Checks), divide) } });
      } else {
        super.postMessage(message);
      }
    }

    terminate() {
      window.liveWorkers.delete(this);
      super.terminate();
    }
  };
}
