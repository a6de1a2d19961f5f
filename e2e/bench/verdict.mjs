// Asks whether the logs of Figure 7 can occur.
//
// `verdict_ms` is the time from the press on that example to the frame with its verdict, which includes the search and
// the replay of its history. It is the first verdict of a new page, so the browser has optimised none of that code.

import { launch } from "../lib/browser.mjs";
import { serve } from "../lib/server.mjs";

const server = await serve();
const browser = await launch();
try {
  const page = await browser.newPage({ viewport: { width: 1366, height: 650 } });
  await page.goto(`${server.url}#play=raft`);
  await page.getByRole("button", { name: /^(Set up|Cluster)/ }).click();
  await page.click("#do-given");
  const example = await page.waitForSelector('button:text("Figure 7")');
  console.log(`verdict_ms ${Math.round(await example.evaluate(timeOfVerdict))}`);
} finally {
  await browser.close();
  await server.close();
}

/**
 * Runs in the page.
 * @param {HTMLElement} example the button of an example that can occur
 * @returns {Promise<number>} milliseconds
 */
async function timeOfVerdict(example) {
  const startMs = performance.now();
  example.click();
  do {
    await new Promise(requestAnimationFrame);
  } while (!document.querySelector("#given-verdict"));
  if (!document.querySelector("#given-show-how")) {
    throw new Error("Figure 7 has no history");
  }
  return performance.now() - startMs;
}
