// What a newcomer waits for besides the main module, on a first visit with the CPU slowed 4x.
// Usage: node first-use.mjs [Mbit/s]; 20 by default, with 40 ms round trips.
//
// Each time counts from the navigation. `lesson_ms` ends when the program has taken over a link to a lesson. The other
// two press a button of the home page as soon as it exists, and end when its run or its lesson has opened.

import { launch } from "../lib/browser.mjs";
import { serve } from "../lib/server.mjs";
import { firstReport, throttledPage } from "../lib/throttle.mjs";

const VISITS = {
  lesson_ms: { path: "#deck=zookeeper" },
  crash_ms: { path: "", button: "#home-crash" },
  first_lesson_ms: { path: "", button: "#home-lesson" },
};
const megabits = Number(process.argv[2] ?? 20);

const server = await serve();
const browser = await launch();
try {
  // This visit only lets the server compress its files.
  const first = await browser.newPage();
  await first.goto(server.url);
  await first.waitForFunction(() => document.documentElement.dataset.parts);
  await first.close();

  for (const [name, { path, button }] of Object.entries(VISITS)) {
    const context = await browser.newContext({ viewport: { width: 1280, height: 800 } });
    const page = await throttledPage(context, { megabits, latencyMs: 40 });
    await page.addInitScript(pressAndReport, button);
    const { ms } = await firstReport(page, server.url + path);
    console.log(`${name} ${Math.round(ms)}`);
    await context.close();
  }
} finally {
  await browser.close();
  await server.close();
}

/**
 * Runs in the page. Logs the time at which the live page shows something other than the home page.
 * @param {string | undefined} button
 */
async function pressAndReport(button) {
  /** @param {string} selector */
  const appears = async (selector) => {
    while (!document.querySelector(selector)) {
      await new Promise(requestAnimationFrame);
    }
    return document.querySelector(selector);
  };
  const isMoving = new Promise((resolve) => addEventListener("synod-moving", resolve));
  if (button) {
    (await appears(button)).click();
  }
  await isMoving;
  await appears("#app .page:not(.is-home)");
  console.log(JSON.stringify({ ms: performance.now() }));
}
