// Input that slips, repeats or misses, as far as it needs a browser. `web/src/pane/pointer/tests.rs` has the geometry.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { passTime } from "../lib/clock.mjs";
import { handle, node } from "../lib/nodes.mjs";
import { stopped } from "../lib/playback.mjs";
import { SIZES, api, axe, start } from "../lib/synod.mjs";
import { eventually } from "../lib/wait.mjs";

let synod;
before(async () => {
  synod = await start();
});
after(() => synod.stop());

const open = (options) => synod.openPage({ hash: "play=raft", size: { width: 1366, height: 650 }, ...options });
const faults = async (page) => (await api(page).state()).frame.faults.map((fault) => fault.text);
const isPlaying = (page) => page.evaluate(() => window.synod.state().playing);
const isSelected = async (page, name) => (await page.getAttribute(handle(name), "aria-pressed")) === "true";
const focused = (page) => page.evaluate(() => document.activeElement.id);
const cursor = (page) => page.evaluate(() => getComputedStyle(document.querySelector(".cluster")).cursor);

async function centreOf(locator) {
  const { x, y, width, height } = await locator.boundingBox();
  return [x + width / 2, y + height / 2];
}

test("a double click on a label selects its node, and one on Crash only crashes it", async () => {
  const page = await open();
  // Only the leader has a label.
  await api(page).pause();
  await api(page).seek(1_000_000);
  const label = await centreOf(node(page, "s1").locator(".role"));
  await page.mouse.move(...label);
  assert.equal(await cursor(page), "pointer");
  assert.ok(await page.getAttribute("#hover", "d"));
  await page.mouse.dblclick(...label);
  assert.ok(await isSelected(page, "s1"));
  await page.dblclick("#verb-crash");
  assert.deepEqual(await faults(page), ["s1 is down"]);

  await page.focus("#verb-restart");
  await page.keyboard.down("Enter");
  await page.keyboard.down("Enter");
  await page.keyboard.up("Enter");
  assert.deepEqual(await faults(page), [], "a held key presses once");
  await page.mouse.click(20, 300);
  assert.ok(!(await isSelected(page, "s1")));
  await page.dispatchEvent(handle("s2"), "click");
  await eventually.ok(() => isSelected(page, "s2"), "a screen reader clicks without a press");
  await page.done();
});

test("typing after a click on a client sends a request, and Space then pauses", async () => {
  const page = await open();
  await page.click(handle("c1"));
  await page.keyboard.type("x=5\n");
  await page.waitForSelector(".caption-row:has-text('c1 asks to write x = 5')");
  await page.keyboard.press("Space");
  assert.deepEqual([await faults(page), await isPlaying(page)], [[], false]);

  await page.focus(handle("c2"));
  const before = await api(page).digest();
  await page.keyboard.press("Enter");
  assert.deepEqual([await isSelected(page, "c2"), await api(page).digest()], [true, before], "Enter only selects");
  await page.keyboard.press("x");
  assert.deepEqual([await faults(page), await page.inputValue("input:focus")], [[], "x"], "also after a selection by keyboard");
  await page.done();
});

test("typing after a click on the leader writes, and F8 crashes it from the field", async () => {
  const page = await open();
  await api(page).pause();
  await api(page).seek(1e6);
  await page.click(handle("s1"));
  await page.keyboard.type("x=5");
  assert.equal(await page.inputValue("input:focus"), "x=5");
  assert.deepEqual(await faults(page), []);
  await page.keyboard.press("F8");
  assert.deepEqual(await faults(page), ["s1 is down"]);
  await page.done();
});

test("typing at a node without a field, or at a list, leaves the run alone", async () => {
  const page = await open();
  await api(page).pause();
  await api(page).seek(1e6);
  const before = await api(page).digest();
  for (const text of ["x=5", "y=3", "n=3", "hjkpsz", "AM"]) {
    await page.click(handle("s2"));
    await page.keyboard.type(text);
    await page.keyboard.press("Backspace");
    assert.deepEqual([await api(page).digest(), await faults(page)], [before, []], text);
  }
  await page.keyboard.press("Escape");
  await page.keyboard.press("a");
  await eventually.equal(() => focused(page), "system-field");
  await page.keyboard.type("z");
  assert.deepEqual([await api(page).digest(), await page.inputValue("#system-field")], [before, "raft"]);
  await page.done();
});

test("a cut begins above the drawing, and Escape cancels one", async () => {
  const page = await open();
  const drawing = await page.locator(".cluster").boundingBox();
  // Further left, "Why?" is above the drawing.
  const x = drawing.x + 0.7 * drawing.width;
  for (const isCancelled of [true, false]) {
    await page.mouse.move(x, drawing.y - 6);
    assert.equal(await cursor(page), "crosshair");
    await page.mouse.down();
    await page.mouse.move(x, drawing.y + drawing.height + 30, { steps: 3 });
    if (isCancelled) {
      await page.keyboard.press("Escape");
    }
    await page.mouse.up();
    assert.equal((await faults(page)).length, isCancelled ? 0 : 1);
  }
  assert.equal(await page.evaluate(() => String(getSelection())), "");
  await page.done();
});

test("one finger is left to the browser where the page scrolls or is zoomed", async () => {
  const page = await open({ size: { width: 390, height: 664 }, touch: true });
  const touchAction = () => page.evaluate(() => getComputedStyle(document.querySelector(".stage-room")).touchAction);
  await page.tap(handle("s2"));
  assert.ok(await isSelected(page, "s2"));
  assert.equal(await touchAction(), "pinch-zoom");
  await page.setViewportSize({ width: 844, height: 340 });
  await eventually.equal(touchAction, "pan-y pinch-zoom");
  const devtools = await page.context().newCDPSession(page);
  await devtools.send("Emulation.setPageScaleFactor", { pageScaleFactor: 2 });
  await eventually.equal(touchAction, "auto");
  await page.done();
});

test("keys do what is expected after a click on a list or a slider", async () => {
  const page = await open();
  await page.dispatchEvent(".speeds", "pointerdown");
  await page.focus(".speeds");
  await page.keyboard.press("Space");
  assert.equal(await isPlaying(page), false);
  await page.click("#set-up-button");
  await page.click("#cluster-latency");
  const dragged = Number(await page.inputValue("#cluster-latency"));
  await page.keyboard.press("ArrowLeft");
  assert.equal(Number(await page.inputValue("#cluster-latency")), dragged - 1);
  await page.done();
});

test("a press on Skip ahead does not pass the stop that arrives meanwhile", async () => {
  const page = await open({ hash: "deck=raft&slide=introduction&stop=1" });
  await passTime(page, 300);
  await page.dblclick("#do-continue");
  assert.equal(await focused(page), "do-continue");
  await page.mouse.down();
  await stopped(page);
  await page.mouse.up();
  assert.equal(await isPlaying(page), false);
  assert.match(await page.getAttribute(".bar-progress", "aria-label"), /^Stop 2 /);
  await page.done();
});

test("the home page can be paused, and Back closes Share and then returns there", async () => {
  const page = await open({ hash: "", home: true });
  const count = (selector) => () => page.locator(selector).count();
  await page.click("#home-pause");
  assert.deepEqual([await isPlaying(page), await count(".is-home")()], [false, 1]);
  await page.click(handle("s2"));
  await page.dblclick("#do-share");
  assert.equal(await count("dialog")(), 1);
  await page.goBack();
  await eventually.equal(count("dialog"), 0);
  await page.click("#do-share");
  await page.mouse.click(20, 300);
  assert.deepEqual([await count("dialog")(), await count(".is-playground")()], [0, 1]);
  await page.goBack();
  await eventually.equal(count(".is-home"), 1);
  await page.done();
});

test("the editors of talks and code take the focus", async () => {
  for (const [hash, id] of [["make", "deck-title"], ["exercise=raft", "code-text"]]) {
    const page = await open({ hash, mayHaveRunCode: true });
    if (hash === "make") {
      await page.click("#start-empty");
    }
    await eventually.equal(() => focused(page), id);
    await page.keyboard.type("My paxos");
    assert.match(await page.inputValue(`#${id}`), /My paxos/);
    await page.done();
  }
});

test("Set up never covers the focus, and at 400% zoom the page scrolls", async () => {
  const page = await open({ size: SIZES.tablet });
  assert.ok(await page.locator(".playgrounds").evaluate((tabs) => tabs.scrollWidth <= tabs.clientWidth));
  for (const key of ["Escape", "Shift+Tab"]) {
    await page.press("#set-up-button", "Enter");
    assert.ok(await page.isVisible("#cluster-latency"));
    await page.keyboard.press(key);
    assert.ok(!(await page.isVisible("#cluster-latency")), key);
  }
  await page.setViewportSize({ width: 320, height: 256 });
  await api(page).pause();
  assert.ok((await page.locator(handle("s1")).boundingBox()).width >= 24);
  assert.deepEqual(await axe(page), []);
  await page.done();
});
