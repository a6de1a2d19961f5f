// The dock under a pointer, a keyboard and a finger. `web/src/features/dock/tests.rs` has what its buttons do.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { choose, pressInDock } from "../lib/controls.mjs";
import { handle } from "../lib/nodes.mjs";
import { SIZES, api, axe, start } from "../lib/synod.mjs";
import { eventually } from "../lib/wait.mjs";

let synod;
before(async () => {
  synod = await start();
});
after(() => synod.stop());

const LOW = { width: 1366, height: 650 };
const open = (options) => synod.openPage({ hash: "play=raft", ...options });
const faults = async (page) => (await api(page).state()).frame.faults.map(({ text }) => text);

/** Raft, paused while s1 leads. */
async function withLeader(options) {
  const page = await open({ size: LOW, ...options });
  await api(page).pause();
  await api(page).seek(300_000);
  return page;
}

test("a playground has at most 16 controls below its picture, and none moves", async () => {
  const page = await withLeader();
  assert.ok((await page.locator(".playground-bar :is(button, a, select, input, [tabindex='0']):visible").count()) <= 16);
  const places = () => Promise.all([".picture", "#verb-crash", "#verb-restart", "#verb-partition", "#do-undo"].map((part) => page.locator(part).boundingBox()));
  const before = await places();
  for (const target of ["#verb-crash", handle("c1"), handle("s3"), "#verb-partition"]) {
    await page.click(target);
    assert.deepEqual(await places(), before, target);
  }
  await page.done();
});

test("Crash lights its node, keeps it under the pointer, and acts once on a double click", async () => {
  const page = await withLeader();
  await api(page).inject("timeout s2 election");
  await api(page).pause();
  await api(page).seek(301_000);
  await page.hover("#verb-crash");
  assert.equal(await page.locator(".actor[data-pointed]").count(), 1);
  await api(page).seek(500_000);
  assert.equal(await page.textContent("#verb-crash"), "Crash s1");
  await page.mouse.move(0, 0);
  await eventually.equal(() => page.textContent("#verb-crash"), "Crash s2");
  await page.dblclick("#verb-crash");
  assert.deepEqual(await faults(page), ["s2 is down"]);
  await page.done();
});

test("by keyboard, Crash asks for a node while nobody leads, and Try… plays a question", async () => {
  const page = await withLeader();
  await page.press("#verb-crash", "Enter");
  await page.press("#verb-crash:has-text('…')", "Enter");
  assert.deepEqual(await axe(page), []);
  await page.keyboard.press("Tab");
  await page.keyboard.press("Enter");
  assert.deepEqual(await faults(page), ["s1 is down", "s2 is down"]);

  await page.press("#try-button", "Enter");
  assert.equal(await page.locator("#try li").count(), 7);
  assert.deepEqual(await axe(page), []);
  await page.keyboard.press("Tab");
  await page.keyboard.press("Enter");
  await page.waitForSelector("#stop-show");
  assert.deepEqual(await faults(page), []);
  await page.done();
});

test("on a phone the picture has half of the screen, and Details leaves Play in view", async () => {
  const page = await withLeader({ size: SIZES.phone, touch: true });
  const box = (selector) => page.locator(selector).boundingBox();
  assert.ok((await box(".picture")).height >= SIZES.phone.height / 2);
  assert.ok((await box(".playground-bar")).height < 110, "two rows");
  await page.tap(handle("c1"));
  await page.tap("#verb-put");
  await page.waitForSelector(".narration:has-text('x = 7')");
  await pressInDock(page, "#chaos");
  await page.tap("#stop-chaos");
  await choose(page, "tools", "details");
  const [drawer, play] = [await box(".drawer"), await box("#do-play")];
  assert.ok(drawer.y + drawer.height <= play.y);
  await page.done();
});
