// The page goes on while a translator or an extension rewrites its text.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { api, start } from "../lib/synod.mjs";
import { pick } from "../lib/tier.mjs";
import { installTranslator } from "../lib/translator.mjs";
import { eventually } from "../lib/wait.mjs";

let synod;
before(async () => {
  synod = await start();
});
after(() => synod.stop());

const PLACES = [
  "#deck=raft&slide=raft",
  "#deck=raft&slide=replicated-state-machines",
  "#deck=raft&slide=introduction&pause=1",
  "#deck=raft&slide=introduction&pause=2",
  "#deck=raft&slide=tied-vote&pause=1",
];
const text = (page) => page.evaluate(() => document.querySelector(".main").textContent.toUpperCase());

/** Visits each place, and returns what the page says there. */
async function visit(page, expected) {
  const texts = [];
  for (const [index, place] of PLACES.entries()) {
    await page.evaluate(() => window.translate?.());
    await api(page).openPaused(place);
    // After a seek that took several frames, the counter of stops follows the caption a moment later.
    await page.evaluate(() => window.synod.settled());
    if (expected) {
      await eventually.equal(() => text(page), expected[index]);
    }
    texts.push(await text(page));
  }
  return texts;
}

test("a rewritten page says the same as an untouched one", async () => {
  const plain = await synod.openPage({ reducedMotion: true });
  const expected = await visit(plain);
  assert.equal(new Set(expected).size, PLACES.length);
  await plain.done();
  // `mixed` includes the way of `replace`.
  for (const manner of pick(["mixed"], ["replace", "mixed"])) {
    const page = await synod.openPage({ reducedMotion: true });
    await page.evaluate(installTranslator, manner);
    await visit(page, expected);
    assert.ok(0 < (await page.locator("font").count()));
    await page.done();
  }
});

test("code and the names of nodes are not translated", async () => {
  const page = await synod.openPage({ hash: "deck=gossip&slide=rumour&stop=1", mayHaveRunCode: true });
  await page.click("#show-code");
  await page.waitForSelector(".listing .source-lines");
  await page.evaluate(installTranslator, "replace");
  await page.evaluate(() => window.translate());
  assert.match(await page.locator(".listing h2").textContent(), /RAN THE MARKED LINE/);
  assert.match(await page.locator(".listing .source-lines").textContent(), /fanout/);
  assert.ok((await page.locator(".mention").allTextContents()).includes("s1"));
  await page.done();
});
