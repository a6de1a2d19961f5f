// What only a browser shows of the playground. `web/src/workspace/playground/tests.rs` plays every system.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { choose, openSetUp, pressInDock } from "../lib/controls.mjs";
import { handle } from "../lib/nodes.mjs";
import { SIZES, api, axe, isReady, start } from "../lib/synod.mjs";
import { eventually } from "../lib/wait.mjs";

let synod;
before(async () => {
  synod = await start();
});
after(() => synod.stop());

const open = (options) => synod.openPage({ hash: "play=raft", ...options });
const reads = (page, text) => page.waitForSelector(`.narration:has-text("${text}")`);
const LOW = { width: 1366, height: 650 };
const frame = async (page) => (await api(page).state()).frame;

test("a write by keyboard is answered, and a bad value keeps its text", async () => {
  const page = await open();
  await page.selectOption(".speeds", { label: "1/4×" });
  await page.focus(handle("c1"));
  await page.keyboard.press("Enter");
  await page.keyboard.press("Tab");
  await page.keyboard.type("colour");
  await page.keyboard.press("Enter");
  await page.waitForSelector(".dock-error");
  assert.deepEqual(await axe(page), []);
  await page.keyboard.type(" = red");
  await page.keyboard.press("Enter");
  await reads(page, "c1 has written colour = red");
  assert.equal((await api(page).state()).playing, true);
  await page.done();
});

test("one drag of a slider is one step of Undo, and the lane rewinds", async () => {
  const page = await open();
  await openSetUp(page);
  const { width } = await page.locator("#cluster-loss").boundingBox();
  await page.dragAndDrop("#cluster-loss", "#cluster-loss", { sourcePosition: { x: 8, y: 14 }, targetPosition: { x: 0.45 * width, y: 14 } });
  await reads(page, "drops 20%");
  await page.click("#do-undo");
  assert.equal(await page.inputValue("#cluster-loss"), "0");
  await api(page).pause();
  await api(page).seek(5_000_000);
  await page.keyboard.press("F8");
  assert.equal((await frame(page)).faults.length, 1);
  await page.click(".strip .track", { position: { x: 20, y: 10 } });
  assert.equal((await frame(page)).faults.length, 0);
  await page.done();
});

test("on a phone, another system, its size and its faults survive a reload", async () => {
  const page = await open({ size: SIZES.phone });
  await page.click("#playgrounds-button");
  await page.click(".playgrounds >> text=ZooKeeper");
  await openSetUp(page);
  await page.click("#more-candidates");
  await page.click("#dock-more-button");
  await page.click(handle("c4"));
  await page.click("#verb-crash");
  assert.deepEqual(await axe(page), []);
  assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), SIZES.phone.width);
  await page.reload();
  await isReady(page);
  await page.waitForSelector(".is-playground");
  assert.equal((await frame(page)).faults.length, 1);
  await page.done();
});

test("a line beside the leading candidate shows whom it cuts off, and Heal ends that", async () => {
  const page = await open({ hash: "play=zookeeper" });
  const [first, second] = await Promise.all(["c1", "c2"].map((name) => page.locator(handle(name)).boundingBox()));
  const x = (first.x + first.width + second.x) / 2;
  await page.mouse.move(x, first.y - 60);
  await page.mouse.down();
  await page.mouse.move(x, first.y + 60, { steps: 3 });
  const preview = await page.locator("#cut-preview").boundingBox();
  assert.ok(preview.x < first.x + first.width / 2 && preview.x + preview.width < x, "only c1 is framed");
  await page.mouse.up();
  await eventually.equal(() => page.locator(".tree-divide").count(), 1);
  await page.click("#verb-partition:has-text('Heal')");
  assert.deepEqual((await frame(page)).faults, []);
  await page.done();
});

test("two fingers cut nothing", async () => {
  const page = await open({ size: { width: 390, height: 844 }, touch: true });
  const devtools = await page.context().newCDPSession(page);
  const touch = (type, touchPoints) => devtools.send("Input.dispatchTouchEvent", { type, touchPoints });
  const fingers = (up) => [{ id: 1, x: 133, y: 425 - up }, { id: 2, x: 203, y: 439 - up }];
  await touch("touchStart", fingers(0).slice(0, 1));
  await touch("touchStart", fingers(0));
  for (const up of [20, 50, 80, 110]) {
    await touch("touchMove", fingers(up));
  }
  await touch("touchEnd", []);
  assert.deepEqual((await frame(page)).faults, []);
  await page.done();
});

test("headlines stay in a row of one height, and Earlier pauses at one", async () => {
  const page = await open();
  const height = async () => (await page.locator(".caption-row").boundingBox()).height;
  const before = await height();
  await api(page).pause();
  await api(page).seek(300_000);
  await page.keyboard.press("F8");
  await api(page).seek(5_000_000);
  await page.evaluate(() => window.synod.play());
  await reads(page, "is the leader");
  assert.deepEqual([await page.locator(".small-line").count(), await height()], [1, before]);
  await page.click("#do-earlier");
  await page.goBack();
  await page.waitForSelector("dialog", { state: "detached" });
  await page.click("#do-earlier");
  assert.deepEqual(await axe(page), []);
  await page.click(".all-headlines >> text=s1 crashes");
  await reads(page, "s1 crashes");
  assert.equal((await api(page).state()).playing, false);
  await page.done();
});

test("six entries fit a low window, and a selection shows its state and moves nothing", async () => {
  const page = await open({ size: LOW });
  await api(page).pause();
  await api(page).seek(300_000);
  await eventually.equal(() => page.locator(".log-index").count(), 6);
  assert.equal(await page.locator(".next-mark[title]:visible").count(), 0);
  const boxes = () => Promise.all([".stage-room", ".log-table"].map((part) => page.locator(part).boundingBox()));
  const before = await boxes();
  await page.click(handle("s2"));
  await page.waitForSelector(".selection-card >> text=votedFor");
  assert.deepEqual(await boxes(), before);
  await page.click(".actor:has(.crown) .body");
  await eventually.equal(() => page.locator(".next-mark[title]:visible").count(), 4, "a selected leader shows its nextIndex");
  assert.deepEqual(await boxes(), before);
  await page.keyboard.press("Escape");
  await pressInDock(page, "#verb-split-vote");
  await reads(page, "are forced to time out");
  await page.click(handle("s2"));
  await choose(page, "dock-more", "menu");
  await page.click("dialog >> text=Details");
  await page.waitForSelector("dialog >> text=Votes needed");
  assert.deepEqual(await axe(page), []);
  await page.done();
});

test("a low window has large servers, and PBFT its figure beside them", async () => {
  const page = await open({ size: LOW });
  for (const system of ["raft", "multipaxos", "pbft"]) {
    await api(page).openPaused(`#play=${system}`);
    const widths = () => page.$$eval(".stage circle.body", (all) => all.map((body) => body.getBoundingClientRect().width));
    await eventually.equal(async () => (await widths()).filter((width) => 56 <= width).length >= 2, true);
  }
  const [stage, figure] = await Promise.all([".stage-room", ".sequence"].map((part) => page.locator(part).boundingBox()));
  assert.ok(stage.x + stage.width <= figure.x + 1);
  await page.click("#do-sequence");
  await page.waitForSelector(".key-table .grid");
  await page.done();
});

test("Enter sends a client's value, and Write takes the typing of a leader", async () => {
  const page = await open({ size: LOW });
  await api(page).seek(300_000);
  await page.click(handle("c1"));
  await page.keyboard.press("Enter");
  await reads(page, "c1 asks to write");
  await page.click(handle("s1"));
  await page.waitForSelector('#verb-crash:has-text("s1")');
  await page.click("#verb-put");
  await page.keyboard.type("x=5");
  assert.deepEqual([await page.inputValue("#verb-text"), (await frame(page)).faults], ["x=5", []]);
  await page.done();
});

test("Show me lights each button, pauses on its answer, and a reload keeps the experiment", async () => {
  const page = await open({ hash: "play=pbft&try=lying-backup", size: LOW });
  await page.selectOption(".speeds", { label: "1×" });
  await page.press("#show-me", "Enter");
  await page.waitForSelector('.is-lit:has-text("Lie")');
  await page.waitForSelector('.is-lit:has-text("Write")');
  await api(page).pause();
  assert.equal(await page.textContent("#show-progress"), "Step 2 of 2");
  await page.waitForSelector("#stop-show:focus");
  assert.deepEqual(await axe(page), []);
  await page.evaluate(() => window.synod.play());
  await page.waitForSelector('#answer .mention:text("s2")');
  assert.equal((await api(page).state()).playing, false);
  assert.deepEqual(await axe(page), []);
  await page.click("#do-undo");
  await page.waitForSelector('.stage .role:has-text("Byzantine")', { state: "detached" });
  assert.equal(await page.locator(".is-lit, #answer").count(), 0);
  await page.click("#try-button");
  await page.click("#try-view-change");
  await page.reload();
  await isReady(page);
  await page.waitForSelector('.experiment:has-text("Who takes over?")');
  await page.done();
});

test("a phone cuts no caption", async () => {
  const page = await open({ hash: "play=zookeeper", size: SIZES.phone });
  const overflow = await page.$eval(".caption-row", (row) => {
    row.querySelector(".small-line").append(" A sentence of many words ends on its result.".repeat(3));
    return [row.scrollWidth - row.clientWidth, row.scrollHeight - row.clientHeight];
  });
  assert.deepEqual(overflow, [0, 0]);
  await page.done();
});
