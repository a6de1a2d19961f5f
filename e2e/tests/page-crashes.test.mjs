// The shortest sequences that crashed the page. `done` fails on a panic.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { holdFrames } from "../lib/playback.mjs";
import { api, start } from "../lib/synod.mjs";
import { openAndRun, runFile } from "../lib/user-node.mjs";

let synod;
before(async () => {
  synod = await start();
});
after(() => synod.stop());

/** Unlike `window.synod.open`, this returns after a panic too. */
const follow = (page, fragment) => page.evaluate((fragment) => void (location.hash = fragment), fragment);

async function assertShows(page, selector) {
  await page.waitForSelector(`${selector}, .shell-panel`);
  await page.done();
}

// In these two, an element appears before a component that shows nothing, while the element after it goes.

test("a run with hidden logs gives way to one with a switch above its logs", async () => {
  const page = await synod.openPage({ hash: "deck=raft&slide=introduction" });
  await page.click("#do-details");
  await page.waitForSelector(".logs.is-reserved", { state: "attached" });
  await follow(page, "scenario=election&view=servers");
  await assertShows(page, ".key-table .views");
});

test("a seek replaces a toast after the warnings are dismissed", async () => {
  const page = await synod.openPage();
  await api(page).openPaused('system = "raft"\n[[action]]\nat = "60s"\ndo = "crash s9"\nsay = "Far ahead."\npause = true\n');
  await page.click(".is-warning >> text=Dismiss");
  // Without frames, the seek cannot end.
  await page.evaluate(holdFrames);
  await page.keyboard.press("PageDown");
  await page.keyboard.press("Control+s");
  await page.waitForSelector(".toast");
  await page.keyboard.press("PageDown");
  await assertShows(page, ".toast:has-text('Seeking')");
});

test("Heal all passes over a server that fails again as it starts", async () => {
  const page = await synod.openPage({ mayHaveRunCode: true });
  await openAndRun(page, runFile('function onStart(node) { if (node.id === "s1") throw new Error("stop"); }'));
  await api(page).seek(10_000);
  await api(page).seek(10_000);
  await api(page).inject("pause s2");
  await page.keyboard.press("F9");
  assert.deepEqual((await api(page).state()).frame.faults.map((fault) => fault.text), ["s1 is down"]);
  await page.done();
});

test("a script chooses from a list that is open", async () => {
  const page = await synod.openPage();
  await page.click(".speeds");
  await page.keyboard.press("ArrowDown");
  await page.selectOption(".speeds", { label: "1/100×" });
  await assertShows(page, ".speeds:not(:focus)");
});
