// The player: few controls that stay in place, in every window, and Details one press away.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { forward, place } from "../lib/decks.mjs";
import { illegibleTexts } from "../lib/legibility.mjs";
import { jumpToPausePoint, stopped } from "../lib/playback.mjs";
import { SIZES, api, axe, hasStarted, start } from "../lib/synod.mjs";
import { eventually } from "../lib/wait.mjs";

const QUESTION = "deck=zookeeper&slide=election&stop=1";

let synod;
before(async () => {
  synod = await start();
});
after(() => synod.stop());

const open = (options) => synod.openPage(options);
/** The header with its three views, the dock, Back and Continue. */
const CONTROLS_MAX = 16;
/** The logo is a link, but no control of the player. */
const controls = (page) => page.locator(".page :is(button:not(.choice), select, input:not(.unseen), a:not(.skip, .mark)):visible").count();

test("a lesson opens with a picture, has no empty stop, and keeps Continue in one place among few controls", async () => {
  const page = await open({ hash: "deck=raft" });
  await page.waitForSelector(".slide .still:visible");
  const box = await page.locator("#do-continue").boundingBox();
  // A short run with a question follows this card.
  await api(page).open("#deck=raft&slide=roles");
  const stops = [];
  while (stops.length < 6) {
    stops.push((await forward(page)).pause);
    assert.deepEqual(await page.locator("#do-continue").boundingBox(), box);
    // The tabs and links of an open rule are the slide's content.
    const count = (await controls(page)) - (await page.locator(".rules :is(button, input:not(.unseen), a):visible").count());
    assert.ok(count <= CONTROLS_MAX, `${count} controls at ${stops.at(-1)}`);
  }
  assert.deepEqual(stops, ["1/4", "2/4", "3/4", "4/4", "4/4", "1/7"]);
  await page.done();
});

test("the first crash can be paused, ends at one lane with its reason, and offers the repair", async () => {
  const page = await open({ home: true, theme: "dark" });
  await page.click("#home-crash");
  await page.click("#do-play");
  assert.equal((await api(page).state()).playing, false);
  while ((await page.locator("#do-repair").count()) === 0) {
    await jumpToPausePoint(page);
  }
  assert.match(await page.innerText(".headline"), /no working leader for \d+\sms/);
  assert.equal(await page.locator("#strip .strip-title").count(), 1);
  await page.click("#do-why");
  // Only the outcome of one's own fault has the way to a talk.
  assert.ok(await page.isVisible("#do-add-to-deck"));
  assert.ok((await controls(page)) - (await page.locator(".why button:visible, #do-add-to-deck").count()) <= CONTROLS_MAX);
  assert.deepEqual(await axe(page), []);
  await page.click("#do-repair");
  assert.deepEqual((await api(page).state()).frame.faults, []);
  await page.done();
});

test("Details takes no control away, and stays open until it is closed", async () => {
  for (const hash of ["play=raft", QUESTION]) {
    const page = await open({ hash });
    await api(page).pause();
    const shown = () => page.locator(":is(.header, .bar, .playground-bar) [id]:is(button, a, select):visible").evaluateAll((all) => all.map((it) => it.id));
    const before = await shown();
    await page.click("#do-details");
    await page.waitForSelector(".time-row #more-button");
    const after = await shown();
    assert.deepEqual(before.filter((id) => !after.includes(id)), [], hash);
    assert.ok(before.length > 6);
    await page.goto(`${synod.server.url}?again#scenario=split-vote`);
    await hasStarted(page);
    await page.click("#close-details");
    assert.equal(await page.locator(".time-row").count(), 0);
    assert.equal(await page.evaluate(() => localStorage.getItem("synod.controls")), "simple");
    await page.done();
  }
});

test("a lesson says which slide this is, pages by the arrows, and means the leading client by X", async () => {
  const page = await open({ hash: QUESTION });
  assert.match(await page.innerText(".header #do-overview"), /^4 of \d+$/);
  assert.ok(await page.isVisible(".slider-row"));
  await page.keyboard.press("F8");
  assert.deepEqual((await api(page).state()).frame.faults.map((fault) => fault.heal), ["restart c1"]);
  await page.keyboard.press("Shift+F9");
  await page.keyboard.press("ArrowLeft");
  await eventually.match(async () => (await place(page)).slide, /^3 of/);
  await page.done();
});

test("a remote alone gets past the outcome of a partition, whose form stays in the lecture view", async () => {
  const page = await open({ hash: "deck=raft&slide=introduction&stop=9&lecture=on" });
  const before = await place(page);
  await page.keyboard.press("Shift+X");
  await page.keyboard.press("Space");
  await page.keyboard.press("Enter");
  await page.waitForSelector("dialog", { state: "detached" });
  assert.equal(await page.locator(".is-lecture").count(), 1);
  while ((await place(page)).button !== "Back to the script") {
    await jumpToPausePoint(page);
  }
  await page.keyboard.press("PageDown");
  await stopped(page);
  assert.deepEqual(await place(page), before);
  await page.done();
});

test("the focus alone selects nothing, and Enter offers the faults of a node", async () => {
  const page = await open({ hash: QUESTION });
  await page.locator(".tree-node[tabindex='0']").focus();
  await page.keyboard.press("Tab");
  assert.equal(await page.locator("#stage [aria-pressed=true]").count(), 0);
  await page.keyboard.press("Enter");
  await eventually.match(() => page.textContent(".dock:focus #verb-crash"), /^Crash \w+$/);
  assert.deepEqual(await axe(page), []);
  await page.done();
});

test("a question keeps its caption, a legible picture and its choices in small windows", async () => {
  const page = await open({ hash: QUESTION });
  for (const [size, textMin] of [[{ width: 320, height: 640 }, 9], [{ width: 640, height: 400 }, 11], [SIZES.phone, 11]]) {
    await page.setViewportSize(size);
    await api(page).pause();
    await page.waitForFunction(() => document.getAnimations().length === 0);
    assert.deepEqual(await illegibleTexts(page, textMin), [], JSON.stringify(size));
    for (const part of await page.locator(".headline, .choice, #do-continue").all()) {
      const { x, y, width, height } = await part.boundingBox();
      assert.ok(0 <= Math.min(x, y) && x + width <= size.width && y + height <= size.height, await part.innerText());
    }
  }
  await page.done();
});
