// Playing: the event log follows, reduced motion, and the key Space.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { openTab } from "../lib/controls.mjs";
import { betweenFrames } from "../lib/playback.mjs";
import { api, start } from "../lib/synod.mjs";
import { eventually } from "../lib/wait.mjs";

let synod;
before(async () => {
  synod = await start();
});
after(() => synod.stop());

test("after a seek the event log scrolls to its end, unless the user has scrolled up", async () => {
  const page = await synod.openPage();
  await api(page).pause();
  await openTab(page, "events");
  const away = () => page.locator("#story").evaluate((list) => list.scrollHeight - list.clientHeight - list.scrollTop);
  for (const at_us of [0.3e6, 1.5e6, 0.9e6, 4e6]) {
    await api(page).seek(at_us);
    await eventually.ok(async () => (await away()) < 2, `at ${at_us}`);
  }
  await page.locator("#story").evaluate((list) => list.scrollTo(0, 200));
  await api(page).seek(4.5e6);
  await eventually.ok(async () => 400 < (await away()), "it keeps its scroll position");
  await page.click("#tab-state");
  await page.click("#tab-events");
  await eventually.ok(async () => (await away()) < 2, "it reopens at its end");
  await page.done();
});

test("with reduced motion nothing moves between two events", async () => {
  const page = await synod.openPage({ reducedMotion: true });
  const { pause, seek, state } = api(page);
  await pause();
  // After the election, when events are further apart.
  await seek(400_000);
  await page.keyboard.press("Space");
  // Sampled inside the page, so that a slow machine takes fewer samples instead of more time.
  const moments = await page.evaluate(async () => {
    const seen = new Set();
    for (const end = performance.now() + 500; performance.now() < end; ) {
      const { at_us, step } = window.synod.state();
      seen.add(`${at_us} ${step}`);
      await new Promise((resolve) => setTimeout(resolve, 60));
    }
    return seen.size;
  });
  assert.ok(moments <= 2, `${moments} different moments in half a second`);
  assert.equal((await state()).playing, true);
  await page.done();
});

test("after a click Space plays or pauses; after Tab it presses the button that has the focus", async () => {
  const page = await synod.openPage();
  const playing = () => api(page).state().then((state) => state.playing);
  const faults = () => api(page).state().then((state) => state.frame.faults.length);
  await api(page).pause();
  await api(page).seek(1_000_000);
  await page.click("#verb-crash");
  assert.equal(await faults(), 1);
  await betweenFrames(page, async () => {
    for (const expected of [true, false]) {
      await page.keyboard.press("Space");
      assert.equal(await playing(), expected, "Space after a click");
    }
  });
  assert.equal(await faults(), 1, "no other server crashed");
  await page.keyboard.press("Tab");
  await page.keyboard.press("Space");
  assert.deepEqual([await playing(), await faults()], [false, 0], "Space presses Restart, which Tab has reached");
  await api(page).seek(2_000_000);
  const before = await faults();
  await page.focus("#verb-partition");
  await page.keyboard.press("Space");
  assert.notEqual(await faults(), before, "Space presses a button with keyboard focus");

  await page.click("#do-share");
  await page.keyboard.press("Escape");
  await page.waitForSelector("dialog", { state: "detached" });
  await page.keyboard.press("Space");
  assert.equal(await playing(), true, "after a dialog that a pointer opened");
  await api(page).pause();
  await page.keyboard.press("g");
  // The scenario would stop by itself at its first pause point.
  await betweenFrames(page, async () => {
    await page.click(".gallery-card >> nth=1");
    await page.waitForSelector(".learn", { state: "detached" });
    await api(page).pause();
    await page.keyboard.press("Space");
    await eventually.equal(() => page.locator(".learn").count(), 0, "Learn stays closed");
    assert.equal(await playing(), true, "after a scenario was chosen");
  });
  await page.done();
});
