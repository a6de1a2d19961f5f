// Injecting faults manually: the Faults tab, the context menu by mouse, key and touch, and the lasso.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { openTab } from "../lib/controls.mjs";
import { SIZES, api, start } from "../lib/synod.mjs";
import { eventually } from "../lib/wait.mjs";

let synod;
before(async () => {
  synod = await start();
});
after(() => synod.stop());

const faults = (page) => api(page).state().then((state) => state.frame.faults.map((fault) => fault.text));

async function paused(options) {
  const page = await synod.openPage(options);
  await api(page).pause();
  await api(page).seek(1_200_000);
  return page;
}

async function middle(page, selector) {
  const box = await page.locator(selector).boundingBox();
  return { x: box.x + box.width / 2, y: box.y + box.height / 2 };
}

/** The id that the page gives the drawing of this server. */
function drawn(page, name) {
  return page.locator(".handle", { has: page.locator(":scope") }).evaluateAll(
    (handles, name) => `#${handles.find((handle) => handle.getAttribute("aria-label").startsWith(`${name},`)).id}`,
    name,
  );
}

test("a click on the timeline seeks there", async () => {
  const page = await paused();
  const { x, y, width, height } = await page.locator(".track").boundingBox();
  const tip = (await api(page).state()).tip_us;
  await page.mouse.click(x + width * 0.25, y + height / 2);
  const near = (await api(page).state()).at_us;
  await page.mouse.click(x + width * 0.5, y + height / 2);
  const far = (await api(page).state()).at_us;
  assert.ok(far < tip && Math.abs(far - 2 * near) < far / 50, `${near} and ${far}`);
  await page.done();
});

test("the Faults tab: a fault is drawn at once, and can be undone", async () => {
  const page = await paused();
  await page.keyboard.press("m");
  await eventually.equal(() => page.getAttribute("#tab-faults", "aria-selected"), "true");
  await page.click(".target >> text=s2");
  const before = await api(page).digest();
  await page.click(".console >> role=button[name='Crash s2']");
  assert.deepEqual(await faults(page), ["s2 is down"]);
  await eventually.equal(() => page.locator(".actor.is-crashed").count(), 1, "it is drawn as crashed");
  await eventually.equal(() => page.getAttribute("#tab-faults", "aria-selected"), "true", "the tab stays open");
  await page.click(".console-end >> role=button[name='Undo']");
  assert.deepEqual(await faults(page), []);
  assert.equal(await api(page).digest(), before);
  await page.done();
});

test("a fault can be injected with another magnitude", async () => {
  const page = await paused();
  await page.keyboard.press("m");
  await page.click(".target >> text=s3");
  await page.click(".console >> role=button[name=/^Slow s3: 100/]");
  const slow = await faults(page);
  assert.equal(slow.length, 1);
  assert.match(slow[0], /100/);
  await page.click(".console-end >> role=button[name='Heal all']");
  assert.deepEqual(await faults(page), []);
  await page.done();
});

test("the form and the lasso create the same partition", async () => {
  const page = await paused();
  await page.keyboard.press("m");
  await page.click("#do-partition");
  await page.check(".partition input[value=s2]");
  await page.check(".partition input[value=s3]");
  await page.click(".partition button");
  const listed = await faults(page);
  assert.equal(listed.length, 1);
  const byList = await api(page).digest();
  await page.click(".console-end >> role=button[name='Undo']");
  assert.deepEqual(await faults(page), []);

  const [s2, s3] = [await middle(page, await drawn(page, "s2")), await middle(page, await drawn(page, "s3"))];
  // A narrow loop around both, which starts beside the middle of their link, where there is no node.
  const length = Math.hypot(s3.x - s2.x, s3.y - s2.y);
  const [dx, dy] = [(s3.x - s2.x) / length, (s3.y - s2.y) / length];
  const point = (along, aside) => [s2.x + along * dx - aside * dy, s2.y + along * dy + aside * dx];
  const margin = 20;
  await page.mouse.move(...point(length / 2, margin));
  await page.mouse.down();
  const corners = [[length + margin, margin], [length + margin, -margin], [-margin, -margin], [-margin, margin], [length / 3, margin]];
  const line = corners.map(([along, aside]) => point(along, aside));
  for (const [x, y] of line) {
    await page.mouse.move(x, y, { steps: 3 });
  }
  await eventually.ok(async () => (await page.getAttribute("#lasso", "points"))?.length > 20, "the lasso is drawn");
  await page.mouse.up();
  assert.deepEqual(await faults(page), listed);
  assert.equal(await api(page).digest(), byList);
  await eventually.equal(() => page.getAttribute("#lasso", "points"), "");
  await page.done();
});

test("the context menu of a server opens by right click and by key", async () => {
  const page = await paused();
  const at = await middle(page, await drawn(page, "s3"));
  await page.mouse.click(at.x, at.y, { button: "right" });
  await eventually.equal(() => page.textContent("dialog.menu h2"), "s3");
  await page.click("dialog.menu >> role=button[name='Pause s3']");
  await page.waitForSelector("dialog", { state: "detached" });
  assert.deepEqual(await faults(page), ["s3 is paused"]);
  for (const key of ["Shift+F10", "ContextMenu"]) {
    await page.keyboard.press("2");
    await page.keyboard.press(key);
    await eventually.equal(() => page.textContent("dialog.menu h2"), "s2", key);
    await page.keyboard.press("ArrowDown");
    await page.keyboard.press("ArrowUp");
    await eventually.match(() => page.evaluate(() => document.activeElement.textContent), / s2$/);
    await page.keyboard.press("Enter");
    await page.waitForSelector("dialog", { state: "detached" });
  }
  assert.deepEqual(await faults(page), ["s3 is paused"], "crashed by one key, restarted by the other");
  await page.done();
});

test("the context menu of a message and of a link", async () => {
  const page = await paused();
  const [one, other] = [await middle(page, await drawn(page, "s2")), await middle(page, await drawn(page, "s3"))];
  // A message lies near the other end, and would take the press.
  await page.mouse.click((one.x + other.x * 2) / 3, (one.y + other.y * 2) / 3, { button: "right" });
  await eventually.match(() => page.textContent("dialog.menu h2"), /s2 . s3/);
  await page.mouse.click(5, 300);
  await page.waitForSelector("dialog", { state: "detached" });
  await page.keyboard.press("Escape");
  await openTab(page, "inspect");
  await page.locator(".choice-list button", { hasText: "→" }).first().click();
  await page.keyboard.press("Shift+F10");
  await eventually.match(() => page.textContent("dialog.menu .offers"), /Drop/);
  await page.keyboard.press("Escape");
  await page.done();
});

test("a long press on a server opens its context menu", async () => {
  const page = await paused({ size: SIZES.phone, touch: true });
  const at = await middle(page, await drawn(page, "s1"));
  const touch = await page.context().newCDPSession(page);
  const finger = (type, points) => touch.send("Input.dispatchTouchEvent", { type, touchPoints: points });
  await finger("touchStart", [at]);
  await page.waitForSelector("dialog.menu");
  await finger("touchEnd", []);
  assert.deepEqual(await faults(page), [], "lifting the finger does not click the item under it");
  await eventually.equal(() => page.textContent("dialog.menu h2"), "s1");
  await page.tap("dialog.menu >> role=button[name='Crash s1']");
  assert.deepEqual(await faults(page), ["s1 is down"]);
  await page.done();
});
