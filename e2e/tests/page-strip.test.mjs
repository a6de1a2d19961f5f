// The strip: at an outcome, in a comparison, under a slider and under Details; selecting a bar; its export; on a slide.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { after, before, test } from "node:test";
import { PNG } from "pngjs";
import { openTab } from "../lib/controls.mjs";
import { showHandout } from "../lib/decks.mjs";
import { illegibleTexts } from "../lib/legibility.mjs";
import { jumpToPausePoint } from "../lib/playback.mjs";
import { SIZES, api, axe, start } from "../lib/synod.mjs";
import { eventually } from "../lib/wait.mjs";

const CRASH_US = 1_170_000;

let synod;
before(async () => {
  synod = await start();
});
after(() => synod.stop());

const labels = (page, selector) => page.locator(`${selector} .strip-label`).allTextContents();
const selected = (page) => page.textContent("#strip [aria-selected=true] title");
const now = async (page) => (await api(page).state()).at_us;

/** Crashes the leader of an election among clients, and goes on to the outcome. */
async function atOutcome(options) {
  const page = await synod.openPage({ ...options, hash: "scenario=election" });
  await api(page).pause();
  await api(page).seek(CRASH_US);
  await page.locator(".handle[aria-label^='c1,']").click();
  await page.keyboard.press("F8");
  await page.keyboard.press("Escape");
  for (let stop = 0; stop < 10 && (await page.locator("#strip").count()) === 0; stop++) {
    await jumpToPausePoint(page);
  }
  return page;
}

test("an outcome has a labelled outage above its baseline, and the keys select and explain it", async () => {
  const page = await atOutcome();
  await page.click("#do-details");
  await eventually.match(async () => (await labels(page, "#strip")).join("|"), /^c1\|nobody, [\d.]+ s\|c2\|c1/);
  assert.equal(await page.textContent("#strip .is-baseline .strip-title"), "without the crash");
  assert.match(await page.textContent("#strip-text"), /c1 crashes at 1.17 s, the session of c1 expires at/);
  const height = async () => (await page.locator("#stage").boundingBox()).height;
  const heightAtOutcome = await height();

  await page.locator("#strip-bars").press("ArrowRight");
  await eventually.match(() => selected(page), /^nobody, [\d.]+ s, from 1.17 s to/);
  assert.equal(await now(page), CRASH_US);
  assert.equal(await page.getByRole("option", { name: /^nobody, /, selected: true }).count(), 1);
  await page.keyboard.press("ArrowRight");
  await eventually.match(() => selected(page), /^c2, from/);
  assert.ok(CRASH_US < (await now(page)));
  assert.equal(await height(), heightAtOutcome);
  assert.deepEqual(await axe(page, "#strip"), []);

  await page.keyboard.press("ArrowLeft");
  await page.keyboard.press("Enter");
  await eventually.match(() => page.textContent(".why"), /c1/);
  await page.done();
});

test("on a phone a tap selects a bar and offers Why?", async () => {
  const page = await atOutcome({ size: SIZES.phone, touch: true, theme: "dark" });
  await page.waitForFunction(() => document.getAnimations().length === 0);
  assert.deepEqual(await illegibleTexts(page, 11), []);
  await page.locator("#strip .is-outage").first().tap();
  await eventually.equal(() => now(page), CRASH_US);
  await page.tap("#strip-why");
  await page.waitForSelector(".why");
  await page.done();
});

test("Share saves the strip of an outcome; Compare puts both runs on one axis, and leads to many seeds", async () => {
  const page = await atOutcome();
  await page.click("#do-details");
  await page.keyboard.press("l");
  await page.click("#share-show-more");
  const [download] = await Promise.all([page.waitForEvent("download"), page.click("#save-strip-svg")]);
  const svg = await readFile(await download.path(), "utf8");
  assert.match(svg, />nobody, [\d.]+ s<[^]*>without the crash</);

  const [image] = await Promise.all([page.waitForEvent("download"), page.click("#save-strip-png")]);
  const png = PNG.sync.read(await readFile(await image.path()));
  const [width, height] = svg.match(/viewBox="0 0 ([\d.]+) ([\d.]+)"/).slice(1).map(Number);
  const scale = png.width / width;
  assert.ok(Math.abs(png.height - height * scale) <= scale, "the PNG has the shape of the strip");
  const pixel = (x, y) => png.data.readUInt32BE(4 * (Math.round(y * scale) * png.width + Math.round(x * scale)));
  assert.notEqual(pixel(width - 16, 20), pixel(2, 2), "the bar of c2 is painted");
  await page.keyboard.press("Escape");

  await page.keyboard.press("o");
  assert.ok(await page.isDisabled("#rival-seeds"));
  await page.click("#rival-baseline");
  await page.waitForSelector("dialog", { state: "detached" });
  await page.waitForSelector(".picture.is-pair");
  await page.keyboard.press("Shift+C");
  await page.waitForSelector(".picture.is-pair", { state: "detached" });

  await page.click("#do-baseline");
  const titles = () => page.locator("#strip .strip-title").allTextContents();
  await eventually.match(async () => (await titles()).join("|"), /With .*\|.*Without /);
  await page.locator("#strip .strip-row").nth(1).locator(".strip-bar").last().click();
  await eventually.equal(() => page.getAttribute("#choose-beside", "aria-pressed"), "true", "a bar makes its run the active one");

  await page.keyboard.press("o");
  await page.click("#rival-seeds");
  await page.waitForSelector("dialog", { state: "detached" });
  await eventually.match(() => page.textContent(".many-seeds"), /of 200 runs/);
  await page.done();
});

test("a slider has a strip, and Details has every lane", async () => {
  const page = await synod.openPage({ hash: "deck=redis&slide=ttl&value=2s&pause=1" });
  await eventually.match(() => page.textContent("#strip .is-unsafe title"), /^c1 and c2, 1 s, from/);
  await openTab(page, "metrics");
  await eventually.match(async () => (await page.locator("#lanes .strip-title").allTextContents()).join(), /^Lock holder,.*Waiting/);
  assert.deepEqual(await axe(page), []);
  await page.done();
});

test("the deck editor gives a slide a strip, which its handout has too", async () => {
  const page = await synod.openPage({ hash: "scenario=leader-crash" });
  await api(page).pause();
  await page.keyboard.press("Shift+F2");
  await page.keyboard.press("Shift+E");
  const link = await page.inputValue("#deck-link");
  await page.click("#slide-place-1");
  await page.click(".slide-more > summary");
  await page.selectOption("#slide-strip", { label: "The leader" });
  await eventually.ok(async () => (await page.inputValue("#deck-link")) !== link);

  for (const [address, hasStrip] of [[link, false], [await page.inputValue("#deck-link"), true]]) {
    const reader = await synod.openPage({ hash: address.split("#")[1] });
    await eventually.deepEqual(() => reader.locator("#strip .strip-title").allTextContents(), hasStrip ? ["Leader"] : []);
    await showHandout(reader);
    const last = reader.locator(".handout figure").last().locator("img").last();
    const svg = decodeURIComponent(await last.getAttribute("src"));
    assert.equal(/>Leader<[^]*>s1<[^]*>\d+ ms<[^]*>s5</.test(svg), hasStrip);
    await reader.done();
  }
  await page.done();
});
