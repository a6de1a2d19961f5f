// The home page until it moves, at 20 Mbit/s with 40 ms round trips and the CPU slowed 4x.
//
// `first_ms` is the time of a first visit, and `second_ms` that of a second one with the files in the cache.

import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { launchWithProfile } from "../lib/browser.mjs";
import { serve } from "../lib/server.mjs";
import { firstReport, throttledPage } from "../lib/throttle.mjs";

/** A browser stores compiled code only a while after the page has started. */
const STAY_MS = 3000;

const server = await serve();
let [first, second] = [0, 0];
// The first round only lets the server compress its files.
for (let round = 0; round < 2; round += 1) {
  // Without a profile on disk, the cache is too small for the modules, and keeps no compiled code.
  const profile = mkdtempSync(join(tmpdir(), "synod-start-"));
  const context = await launchWithProfile(profile);
  [first, second] = [await visit(context, server.url), await visit(context, server.url)];
  await context.close();
  rmSync(profile, { recursive: true });
}
console.log(`first_ms ${Math.round(first)}\nsecond_ms ${Math.round(second)}`);
await server.close();

/**
 * @param {import("playwright-core").BrowserContext} context
 * @param {string} url
 * @returns {Promise<number>} the time until the page moves, in milliseconds
 */
async function visit(context, url) {
  const page = await throttledPage(context, { megabits: 20, latencyMs: 40 });
  await page.setViewportSize({ width: 1280, height: 800 });
  await page.addInitScript(() => addEventListener("synod-moving", () => console.log(JSON.stringify({ ms: performance.now() }))));
  const { ms } = await firstReport(page, url);
  await page.waitForTimeout(STAY_MS);
  await page.close();
  return ms;
}
