// Loading times with the CPU slowed 4x: medians of a few visits.
//
// `fast_ms` is the time until a message moves at 20 Mbit/s, and `second_ms` the same with a warm cache. `paint_ms` is
// the time until the loading screen is painted, at 1.6 Mbit/s with 150 ms round trips.

import { launch } from "../lib/browser.mjs";
import { serve } from "../lib/server.mjs";

const VISITS = 5;
const MOVING_MS_MAX = 30000;
const SLOWER = 4;
const FAST = { latency: 20, mbit: 20 };
const SLOW = { latency: 150, mbit: 1.6 };

const server = await serve();
const browser = await launch();
const seen = { fast_ms: [], second_ms: [], paint_ms: [] };
for (let nth = 0; nth < VISITS; nth += 1) {
  const fast = await browser.newContext();
  seen.fast_ms.push((await visit(fast, FAST)).moving);
  seen.second_ms.push((await visit(fast, FAST)).moving);
  await fast.close();
  const slow = await browser.newContext();
  seen.paint_ms.push((await visit(slow, SLOW)).painted);
  await slow.close();
}
await browser.close();
await server.close();
for (const [name, values] of Object.entries(seen)) {
  values.sort((a, b) => a - b);
  console.log(`${name} ${Math.round(values[VISITS >> 1])}`);
}

/** Opens the page, and returns the milliseconds until the first paint and until the first message moves. */
async function visit(context, { latency, mbit }) {
  const page = await context.newPage();
  const devtools = await context.newCDPSession(page);
  const throughput = (mbit * 1e6) / 8;
  await devtools.send("Network.enable");
  await devtools.send("Network.emulateNetworkConditions", {
    offline: false,
    latency,
    downloadThroughput: throughput,
    uploadThroughput: throughput / 2,
  });
  await devtools.send("Emulation.setCPUThrottlingRate", { rate: SLOWER });
  await page.addInitScript(() => {
    // A message has moved once it was painted in one frame, and the clock is further in a later one.
    let paintedAtUs = Infinity;
    const look = () => {
      const state = window.synod?.state?.();
      if (state?.at_us > paintedAtUs) {
        console.log(`moving ${performance.now()}`);
      } else {
        paintedAtUs = state?.frame.scene.packets.length ? state.at_us : Infinity;
        requestAnimationFrame(look);
      }
    };
    requestAnimationFrame(look);
  });
  // Polling would run the driver's own script on the slowed thread.
  const report = page.waitForEvent("console", { predicate: (it) => it.text().startsWith("moving "), timeout: MOVING_MS_MAX });
  await page.goto(server.url);
  const moving = Number((await report).text().split(" ")[1]);
  const painted = await page.evaluate(() => performance.getEntriesByName("first-contentful-paint")[0].startTime);
  await page.close();
  return { painted, moving };
}
