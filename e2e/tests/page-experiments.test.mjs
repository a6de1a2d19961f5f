// Experiments, and the comparisons of the gallery.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { after, before, test } from "node:test";
import { choose, chooseSystem, openTab } from "../lib/controls.mjs";
import { SIZES, api, axe, screenshot, start, variants } from "../lib/synod.mjs";
import { eventually } from "../lib/wait.mjs";

let synod;
before(async () => {
  synod = await start();
});
after(() => synod.stop());

for (const [theme, size] of variants()) {
  test(`an experiment fills its table in the background, fits, opens a run, and can be stopped, ${theme}, ${size}`, async () => {
    const page = await synod.openPage({ theme, size: SIZES[size] });
    await page.keyboard.press("q");
    await page.fill("#try-seeds", "3");
    await page.click("#try");
    await page.waitForSelector("text=15 of 15 runs");
    const sizes = await page.locator(".trial tbody th").allTextContents();
    assert.deepEqual(sizes, ["3", "4", "5", "7", "9"]);
    assert.equal(await page.inputValue("#try-seeds"), "3", "the form keeps its values");
    assert.match(await page.textContent(".trial-conclusion"), /^5 servers are the fewest that tolerate 2 failures/);
    assert.match(await page.textContent(".trial-assumptions"), /3 zones.*a process pause or a disk stall/);
    const saving = page.waitForEvent("download");
    await page.click("#try-export");
    const csv = (await readFile(await (await saving).path(), "utf8")).trimEnd().split("\n");
    assert.deepEqual([csv.length, csv[0].slice(0, 13), csv[3].endsWith(",2,recommended")], [6, "servers,runs,", true]);

    const requests = page.locator(".trial tbody tr").nth(1).locator(".trial-cell").nth(1);
    const shown = Number(await requests.textContent());
    await requests.click();
    await page.waitForSelector(".trial", { state: "detached" });
    await api(page).pause();
    await api(page).seek(20_000_000);
    const { frame } = await api(page).state();
    assert.deepEqual([frame.scene.actors.length, frame.metrics.requests.answered], [4 + 2, shown]);

    await page.keyboard.press("q");
    await page.selectOption("#try-question", "timeouts");
    await page.selectOption("#try-place", "continents");
    await page.fill("#try-seeds", "1000");
    await page.click("#try");
    await page.waitForSelector(".region td.is-advised");
    assert.equal(await page.locator(".region td", { hasText: "etcd's defaults" }).count(), 1);
    await page.click("#do-stop-trying");
    await page.waitForSelector("text=/^Stopped after [0-9]+ of 29000 runs$/");
    assert.deepEqual(await axe(page), []);
    const wide = await page.evaluate(() => document.documentElement.scrollWidth - document.documentElement.clientWidth);
    assert.equal(wide, 0, "nothing overflows");
    await screenshot(page, `experiments-${theme}-${size}`);
    await page.selectOption("#try-place", "own");
    await page.fill("#try-delay", "soon");
    await page.click("#try");
    await eventually.match(() => page.textContent(".trial-form [role=alert]"), /soon/);
    await page.done();
  });
}

test("a system without experiments says why, and names those that have them", async () => {
  const page = await synod.openPage();
  await chooseSystem(page, "zookeeper");
  await choose(page, "tools", "compare");
  await page.click("#do-experiments");
  await page.waitForSelector("#dialog-close:focus");
  assert.match(await page.textContent("#try-unavailable"), /continuously, which ZooKeeper does not have.*Raft.*PBFT/);
  assert.equal(await page.locator("#try").count(), 0);
  await page.done();
});

test("a comparison of the gallery opens with both runs, and shows their failover beside that of many seeds", async () => {
  const page = await synod.openPage();
  await page.keyboard.press("g");
  await page.fill("#search", "Leader failover: Raft vs. Multi-Paxos");
  await page.click(".gallery-card");
  await page.waitForSelector(".picture.is-pair");
  await api(page).pause();
  await api(page).seek(3_000_000);
  const { frame, other_frame } = await api(page).state();
  assert.equal(other_frame.position.at_us, 3_000_000);
  assert.ok(frame.metrics.leader.changes === 1 && other_frame.metrics.leader.changes === 1);
  await openTab(page, "metrics");
  await page.waitForSelector("#no-differences");
  await page.click("#run-seeds");
  await page.waitForSelector("text=200 of 200 runs");
  const downtime = page.locator(".compared tr", { hasText: "Leader downtime" }).locator(".seed-spread");
  for (const spread of await downtime.allTextContents()) {
    assert.match(spread, /^2[0-4]\d ms \(1\d\d ms to \d+ ms\)$/);
  }
  assert.equal(await downtime.count(), 2);
  await api(page).seek(2_000_000);
  await eventually.equal(() => downtime.count(), 0, "the spread is that of another time");
  await api(page).inject("transfer s1");
  await eventually.match(() => page.textContent(".differences"), /transfer s1.*at 2 s–/);
  await page.done();
});
