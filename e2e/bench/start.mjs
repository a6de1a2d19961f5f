// The home page until it moves, at 20 Mbit/s with 40 ms round trips and the CPU slowed 4x.
//
// `first_ms` is the time of a first visit, and `second_ms` that of a second one with the files in the cache.

import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { launchWithProfile } from "../lib/browser.mjs";
import { serve } from "../lib/server.mjs";
import { firstReport, throttledPage } from "../lib/throttle.mjs";

/** Chromium stores the compiled code once it has stopped optimising it, which takes about 20 s on the home page. */
const STAY_MS = 30000;

const server = await serve();
// This only lets the server compress its files.
await withProfile((context) => visit(context, server.url, 0));
await withProfile(async (context) => {
  console.log(`first_ms ${Math.round(await visit(context, server.url, STAY_MS))}`);
  console.log(`second_ms ${Math.round(await visit(context, server.url, 0))}`);
});
await server.close();

/**
 * Without a profile on disk, the cache is too small for the modules, and keeps no compiled code.
 * @param {(context: import("playwright-core").BrowserContext) => Promise<unknown>} use
 */
async function withProfile(use) {
  const profile = mkdtempSync(join(tmpdir(), "synod-start-"));
  const context = await launchWithProfile(profile);
  await use(context);
  await context.close();
  rmSync(profile, { recursive: true });
}

/**
 * @param {import("playwright-core").BrowserContext} context
 * @param {string} url
 * @param {number} stayMs
 * @returns {Promise<number>} the time until the page moves, in milliseconds
 */
async function visit(context, url, stayMs) {
  const page = await throttledPage(context, { megabits: 20, latencyMs: 40 });
  await page.setViewportSize({ width: 1280, height: 800 });
  await page.addInitScript(() => addEventListener("synod-moving", () => console.log(JSON.stringify({ ms: performance.now() }))));
  const { ms } = await firstReport(page, url);
  await page.waitForTimeout(stayMs);
  await page.close();
  return ms;
}
