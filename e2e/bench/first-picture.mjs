// The real first picture and its text at 1.6 Mbit/s, with 150 ms round trips and the CPU slowed 4x.
//
// For the home page, an article and a built-in link, `NAME_ms` is the median time until they are painted, and `NAME_kb`
// the size of the files that they need. An article is painted while it arrives, so only its part up to there counts.
//
// `continue_percent` is the time until Continue has shown the next stop, against that of the first picture, for the
// worst of three links. Continue is pressed as soon as the picture is painted.

import { readFileSync } from "node:fs";
import { gzipSync } from "node:zlib";
import { launch } from "../lib/browser.mjs";
import { DIST, serve } from "../lib/server.mjs";
import { firstReport, throttledPage } from "../lib/throttle.mjs";

const VISITS = 3;
const PAGES = { home: "", article: "learn/raft/", link: "#deck=zookeeper&slide=election&stop=1" };
const LINKS = ["#scenario=election", PAGES.link, "#deck=time-and-order&slide=wall-clocks&stop=2"];

const server = await serve();
const browser = await launch();
for (const [name, path] of Object.entries(PAGES)) {
  const { ms, bytes } = await medianVisit(path, (visit) => visit.ms);
  console.log(`${name}_ms ${Math.round(ms)}\n${name}_kb ${Math.ceil((bytes + documentBytes(path)) / 1000)}`);
}
const percents = [];
for (const link of LINKS) {
  const { ms, continueMs } = await medianVisit(link, (visit) => visit.continueMs / visit.ms);
  console.error(`${link}: first picture after ${Math.round(ms)} ms, next stop after ${Math.round(continueMs)} ms`);
  percents.push(Math.round((100 * continueMs) / ms));
}
console.log(`continue_percent ${Math.max(...percents)}`);
await browser.close();
await server.close();

/** @param {string} path */
function documentBytes(path) {
  const html = readFileSync(`${DIST}${path.split("#")[0]}index.html`, "utf8");
  return gzipSync(html.split("</figure>")[0]).length;
}

/** @typedef {{ ms: number, bytes: number, continueMs?: number }} Visit */

/**
 * @param {string} path
 * @param {(visit: Visit) => number} measure
 */
async function medianVisit(path, measure) {
  const visits = [];
  for (let nth = 0; nth < VISITS; nth += 1) {
    visits.push(await visit(server.url + path));
  }
  return visits.sort((a, b) => measure(a) - measure(b))[VISITS >> 1];
}

/**
 * @param {string} url
 * @returns {Promise<Visit>}
 */
async function visit(url) {
  const context = await browser.newContext({ viewport: { width: 1280, height: 800 } });
  const page = await throttledPage(context, { megabits: 1.6, latencyMs: 150 });
  await page.addInitScript(async () => {
    // A browser runs no frame before the style sheet has arrived.
    const paintedWhen = async (isThere) => {
      do {
        await new Promise(requestAnimationFrame);
      } while (!isThere());
      await new Promise(requestAnimationFrame);
      return performance.now();
    };
    const ms = await paintedWhen(() => document.querySelector(".first-picture svg, figure .caption"));
    const needed = performance.getEntriesByType("resource").filter((it) => /\.css$|\/first-/.test(it.name));
    const bytes = needed.reduce((sum, it) => sum + it.encodedBodySize, 0);
    const caption = () => document.querySelector(".narration")?.textContent;
    const [before, button] = [caption(), document.querySelector(".first-page .bar-main")];
    button?.click();
    const continueMs = button ? await paintedWhen(() => caption() !== before) : undefined;
    console.log(JSON.stringify({ ms, bytes, continueMs }));
  });
  const result = await firstReport(page, url);
  await context.close();
  return result;
}
