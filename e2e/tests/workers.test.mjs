// The workers that share the checks of a user's node.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { start } from "../lib/synod.mjs";
import { openAndRun, watchWorkers } from "../lib/user-node.mjs";
import { eventually, TIMEOUT_MS } from "../lib/wait.mjs";

let synod;
before(async () => {
  synod = await start();
});
after(() => synod.stop());

/** Opens an exercise with these groups of runs. Its code fails with four servers, which seed 3 is the first to have. */
async function openExercise(device, groups) {
  const page = await synod.openPage({ prepare: (page) => page.addInitScript(watchWorkers, device) });
  const starter = `function onRequest(node, request) {
    if (node.peers.length === 3) throw new Error("four servers");
    node.reply(request, { echo: request.echo });
  }`;
  const step = `title = "Echo"\ntask = "Answer."\nworkload = "echo"\nstarter = '''${starter}'''`;
  const random = groups.map((group) => `[[step.random]]\n${group}\n`).join("");
  await openAndRun(page, `exercise = 1\ntitle = "Workers"\n[[step]]\n${step}\n${random}`);
  return page;
}

const liveWorkers = (page) => () => page.evaluate(() => window.liveWorkers.size);

test("one worker and three give the same results", async () => {
  const groups = ['title = "Any"\nfaults = ["loss"]\nseeds = 20', 'title = "Three"\nconfig = { servers = 3 }\nseeds = 7'];
  const results = [];
  for (const cores of [1, 3]) {
    const page = await openExercise({ cores }, groups);
    await page.click("#run-checks");
    await page.waitForSelector("#checks-status:text-is('1 of 2 checks failed.')", { timeout: 3 * TIMEOUT_MS });
    results.push(await page.locator(".check-summary").allTextContents());
    await eventually.equal(liveWorkers(page), 0);
    await page.done();
  }
  assert.match(results[0].join("; "), /^seed 3 with 4 servers.*; 7 of 7 seeds/);
  assert.deepEqual(results[1], results[0]);
});

test("memory limits the workers, the time left appears, and Stop ends them all", async () => {
  const page = await openExercise({ cores: 16, memoryGb: 2 }, ["config = { servers = 3 }\nseeds = 10000"]);
  await page.click("#run-checks");
  await eventually.equal(liveWorkers(page), 2);
  assert.match(await page.innerText("#checks-time-left", { timeout: 3 * TIMEOUT_MS }), /^about \d+ (s|min) left$/);
  await page.click("#run-checks");
  await eventually.equal(() => page.innerText("#checks-status"), "Stopped.");
  assert.equal(await liveWorkers(page)(), 0);
  assert.equal(await page.locator("#checks-time-left").count(), 0);
  await page.done();
});
