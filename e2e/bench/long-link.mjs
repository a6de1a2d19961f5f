// Opens a link from a lecture: 500 s of Raft with traffic and faults, in 139,000 steps.
//
// `open_ms` is the time from the navigation until the run is at the link's position. `longest_ms` is the longest time
// between two frames on the way, in which the page does not respond.

import { readFileSync } from "node:fs";
import { launch } from "../lib/browser.mjs";
import { serve } from "../lib/server.mjs";

const FRAGMENT = readFileSync(new URL("long-link.txt", import.meta.url), "utf8").trim();
/** The digest of the run at the link's position. */
const DIGEST = "92fe7abd985e6497";

const server = await serve();
const browser = await launch();
try {
  // This visit only lets the server compress its files.
  const first = await browser.newPage();
  await first.goto(server.url);
  await first.waitForFunction(() => document.documentElement.dataset.parts);
  await first.close();

  const page = await browser.newPage({ viewport: { width: 1280, height: 800 } });
  await page.goto(server.url + FRAGMENT);
  await page.waitForFunction(() => window.synod !== undefined);
  const { openMs, longestMs } = await page.evaluate(waitForDigest, DIGEST);
  console.log(`open_ms ${Math.round(openMs)}\nlongest_ms ${Math.round(longestMs)}`);
} finally {
  await browser.close();
  await server.close();
}

/**
 * Runs in the page. It asks only for the digest, because reading the whole state would slow the seek down.
 * @param {string} digest
 */
async function waitForDigest(digest) {
  let longestMs = 0;
  while (window.synod.digest() !== digest) {
    const startMs = performance.now();
    if (startMs > 120_000) {
      throw new Error("The run has not reached the link's position in two minutes");
    }
    await new Promise(requestAnimationFrame);
    longestMs = Math.max(longestMs, performance.now() - startMs);
  }
  return { openMs: performance.now(), longestMs };
}
