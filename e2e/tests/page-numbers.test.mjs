// Experiments, and the comparisons of the gallery.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { SIZES, api, axe, screenshot, start, variants } from "../lib/synod.mjs";
import { eventually } from "../lib/wait.mjs";

let synod;
before(async () => {
  synod = await start();
});
after(() => synod.stop());

test("an experiment fills its table in the background, and can be stopped", async () => {
  const page = await synod.openPage();
  await page.keyboard.press("q");
  await page.fill("#try-seeds", "3");
  await page.click("#try");
  await page.waitForSelector("text=15 of 15 runs");
  const sizes = await page.locator(".trial tbody th").allTextContents();
  assert.deepEqual(sizes, ["3", "4", "5", "7", "9"]);
  await page.selectOption("#try-question", "timeouts");
  await page.selectOption("#try-place", "continents");
  await page.fill("#try-seeds", "1000");
  await page.click("#try");
  await page.waitForSelector(".region td.is-advised");
  await page.click("#do-stop-trying");
  await page.waitForSelector("text=/^Stopped after [0-9]+ of 24000 runs$/");
  await page.selectOption("#try-place", "own");
  await page.fill("#try-delay", "soon");
  await page.click("#try");
  await eventually.match(() => page.textContent(".trial-form [role=alert]"), /soon/);
  await page.done();
});

test("a comparison of the gallery opens with both runs, and each has a failover", async () => {
  const page = await synod.openPage();
  await page.keyboard.press("g");
  await page.fill("#gallery-filter", "Leader failover: Raft vs. Multi-Paxos");
  await page.click(".gallery-card");
  await page.waitForSelector(".picture.is-pair");
  await api(page).pause();
  await api(page).seek(4_000_000);
  const { frame, beside } = await api(page).state();
  assert.equal(beside.position.at_us, 4_000_000);
  assert.ok(frame.metrics.leader.changes === 1 && beside.metrics.leader.changes === 1);
  await page.done();
});

for (const [theme, size] of variants()) {
  test(`experiments fit and axe finds nothing, ${theme}, ${SIZES[size].width} px wide`, async () => {
    const page = await synod.openPage({ theme, size: SIZES[size] });
    await page.keyboard.press("q");
    await page.selectOption("#try-question", "timeouts");
    await page.fill("#try-seeds", "1");
    await page.click("#try");
    await page.waitForSelector("text=24 of 24 runs");
    assert.deepEqual(await axe(page), []);
    const wide = await page.evaluate(() => document.documentElement.scrollWidth - document.documentElement.clientWidth);
    assert.equal(wide, 0, "nothing overflows");
    await screenshot(page, `experiments-${theme}-${size}`);
    await page.done();
  });
}
