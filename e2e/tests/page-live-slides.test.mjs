// The live parts of a slide, which are figures and sliders, and the links to slides.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { place } from "../lib/decks.mjs";
import { api, axe, isReady, start } from "../lib/synod.mjs";
import { eventually } from "../lib/wait.mjs";

const DECK = `deck = 1
title = "Locks"
[[slide]]
title = "Majorities"
figure = "quorum-intersection"
[[slide]]
id = "holder"
scenario = "paused-holder"
slider = { setting = "ttl", values = ["5s", "10s", "30s"] }
[[slide]]
title = "Liars"
figure = "3f+1"
`;

let synod;
before(async () => {
  synod = await start();
});
after(() => synod.stop());

async function openDeck() {
  const page = await synod.openPage();
  await api(page).open(DECK);
  return page;
}

const address = (page) => page.evaluate(() => location.hash);

test("a figure follows the keyboard, and shows that a minority can miss a majority", async () => {
  const page = await openDeck();
  const conclusion = () => page.textContent(".live-figure b");
  await eventually.equal(conclusion, "Both majorities contain s3.");
  await page.locator("role=group[name='Set Q'] >> role=button[name='s3']").press("Space");
  await eventually.match(conclusion, /^P and Q share no server/);
  assert.equal(await page.locator(".live-figure .is-shared").count(), 0);
  assert.deepEqual(await axe(page), []);
  await page.done();
});

test("a slider replays the run, survives a reload, and leaves PageDown to the deck", async () => {
  const page = await openDeck();
  await page.keyboard.press("PageDown");
  await page.locator("#slide-slider").press("ArrowRight");
  await eventually.match(() => page.textContent(".slider-outcome"), /^Nobody held the lock for \d+ ms\. Then c2 got it/);
  await page.keyboard.press("PageDown");
  await eventually.match(() => address(page), /&slide=holder&value=30s&pause=1$/);
  const digest = await api(page).digest();

  await page.reload();
  await isReady(page);
  await eventually.match(async () => (await place(page)).text, /^Nobody held the lock for/);
  assert.deepEqual([await api(page).digest(), await page.inputValue("#slide-slider")], [digest, "2"]);
  assert.deepEqual(await axe(page), []);
  await page.locator("#slide-slider").press("PageDown");
  await eventually.equal(async () => (await place(page)).text, "Liars");
  await page.done();
});

test("the speaker window and the overview draw a figure", async () => {
  const page = await openDeck();
  await page.keyboard.press("PageDown");
  await page.locator("#slide-slider").press("ArrowRight");
  const [speaker] = await Promise.all([page.waitForEvent("popup"), page.keyboard.press("Shift+S")]);
  await speaker.keyboard.press("PageDown");
  await eventually.equal(() => speaker.textContent("#speaker-next"), "Next slide: Liars");
  const preview = async () => decodeURIComponent(await speaker.getAttribute("#speaker-preview img", "src"));
  await eventually.match(preview, /P: 3 of 4, a quorum/);
  await page.keyboard.press("o");
  await eventually.equal(() => page.locator(".overview .figure-picture").count(), 2);
  await page.done();
});

test("a numbered link keeps its moment, and the address then names the slide", async () => {
  const page = await synod.openPage({ hash: "deck=pbft&slide=6&pause=4" });
  assert.equal((await api(page).state()).at_us, 106_000);
  await eventually.match(() => address(page), /^#deck=pbft&slide=prepared-request&pause=5$/);
  await page.done();
});
