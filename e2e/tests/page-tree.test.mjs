// The tree as the main picture: an election in it, its buttons and faults, its use by keyboard, its themes, and links that keep the view.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { inMenu, pressInDock } from "../lib/controls.mjs";
import { jumpToPausePoint } from "../lib/playback.mjs";
import { recorded } from "../lib/scenarios.mjs";
import { SIZES, api, axe, screenshot, start, variants } from "../lib/synod.mjs";
import { eventually } from "../lib/wait.mjs";

const { text: ELECTION } = recorded("election.toml");
/** Simulated time at which the crashed leader's znode is deleted, its watch has fired, and no client knows it yet. */
const FIRED_US = 3.24e6;
const LED_US = 3.4e6;

let synod;
before(async () => {
  synod = await start();
});
after(() => synod.stop());

async function election(at_us, options, text = ELECTION) {
  const page = await synod.openPage(options);
  assert.deepEqual(await api(page).openPaused(text), { ok: true, error: null });
  await api(page).seek(at_us);
  await page.waitForSelector(".tree");
  return page;
}

const reading = (page) => page.locator(".stage > .unseen p").allTextContents();
const texts = (page, selector) => () => page.locator(selector).allTextContents();
const roles = (page) => texts(page, ".actor.is-client .label.role");
const fromLeft = (page, selector) => () =>
  page.locator(selector).evaluateAll((all) => all.sort((a, b) => a.getBoundingClientRect().x - b.getBoundingClientRect().x).map((it) => it.textContent));

test("the leader crashes, exactly one watch fires, and its successor leads", async () => {
  const page = await election(FIRED_US);
  const fired = (await reading(page)).filter((line) => line.endsWith("has fired"));
  assert.equal(fired.length, 1);
  assert.match(fired[0], /^c2 is notified: its \w+ watch on \/election\/c1\S+-n-0000000000 has fired$/);
  await eventually.equal(() => page.locator(".tree-watch.has-fired").count(), 1, "one arrow turns round");
  await eventually.deepEqual(texts(page, ".tree-node.is-gone text"), ["n-0", "deleted"]);
  await eventually.match(() => page.locator(".tree-node.is-gone title").textContent(), /^\/election\/c1\S+-n-0000000000/);
  await eventually.deepEqual(roles(page), ["crashed", "Being notified", "Waiting", "Waiting", "Waiting"]);
  await api(page).seek(LED_US);
  const lines = await reading(page);
  assert.ok(lines.some((line) => /^Znode tree on s3 .*: c2 acts as leader of \/election; 3 wait\.$/.test(line)), lines.join("\n"));
  assert.ok(lines.includes("watch notifications: 1"));
  assert.ok(!lines.some((line) => line.endsWith("has fired")));
  await eventually.deepEqual(roles(page), ["crashed", "Leading", "Waiting", "Waiting", "Waiting"]);
  await eventually.deepEqual(texts(page, '.tree-node:has-text("lowest") text'), ["n-1", "lowest"]);
  await page.done();
});

test("the servers move when they open out into the cluster", async () => {
  const page = await election(LED_US);
  await page.evaluate(() => {
    window.positions = new Set();
    const record = () => window.positions.add(document.querySelector('.handle[aria-label^="s1,"] .touch').getAttribute("cx"));
    new MutationObserver(record).observe(document.querySelector(".cluster"), { attributes: true, subtree: true });
  });
  await page.keyboard.press("t");
  await page.waitForSelector(".key-table .logs");
  await page.waitForSelector(".pane:not(.is-moving)");
  assert.ok(3 <= (await page.evaluate(() => window.positions.size)), "s1 passes through other positions");
  await page.done();
});

test("the dock makes the leader resign, one key adds it again, and its menu isolates it", async () => {
  const page = await election(LED_US);
  await pressInDock(page, "#verb-leave");
  await api(page).seek(LED_US + 3e5);
  await eventually.deepEqual(roles(page), ["crashed", "Released", "Leading", "Waiting", "Waiting"]);
  await page.getByRole("button", { name: "Add candidate" }).press("Enter");
  await api(page).seek(LED_US + 6e5);
  await eventually.deepEqual(roles(page), ["crashed", "Waiting", "Leading", "Waiting", "Waiting"]);
  await eventually.deepEqual(fromLeft(page, ".actor.is-client .name"), ["c1", "c3", "c4", "c5", "c2"]);
  await page.click('.handle[aria-label^="c2,"] .body', { button: "right" });
  await page.getByRole("dialog").getByText("Isolate c2").click();
  await eventually.equal(() => page.locator(".tree-divide").count(), 1);
  await eventually.match(async () => (await roles(page)())[1], /cut off$/);
  await page.done();
});

/** Makes Yew's scheduler yield after every task and resume late, as on an overloaded machine. */
const overloaded = (page) =>
  page.addInitScript(() => {
    let now = Date.now();
    Date.now = () => (now += 20);
    const { setTimeout } = window;
    window.setTimeout = (callback, ms = 0) => setTimeout(callback, ms + 50);
  });

test("T switches between the tree and the logs, and arrows move among znodes, even under load", async () => {
  const page = await election(LED_US, { prepare: overloaded });
  await page.keyboard.press("t");
  await page.waitForSelector(".key-table .logs");
  await eventually.equal(() => page.locator(".tree").count(), 0);
  await page.keyboard.press("t");
  await page.keyboard.press("i");
  await page.locator(".tree-node[tabindex='0']").focus();
  await page.keyboard.press("Enter");
  await page.keyboard.press("ArrowDown");
  await eventually.equal(() => page.locator(".inspect-title").innerText(), "/election");
  await page.keyboard.press("ArrowDown");
  await eventually.match(() => page.locator(".inspect-title").innerText(), /^\/election\/c\d/);
  // The first Escape closes the notice about the origin of the run.
  await page.keyboard.press("Escape");
  await page.keyboard.press("Escape");
  await eventually.equal(() => page.locator(".tree-node.is-chosen").count(), 0);
  await page.click('.handle[aria-label^="s1,"] .body');
  await eventually.deepEqual(texts(page, ".tree-node[data-subject='key:/'] text"), ["/", "on s1"]);
  await page.done();
});

for (const [theme, size] of variants()) {
  test(`the tree, ${theme}, ${size}: axe finds nothing, and everything is on screen`, async () => {
    const page = await election(FIRED_US, { theme, size: SIZES[size] });
    assert.deepEqual(await axe(page), [], size);
    const clipped = await page.evaluate(() => {
      const wide = document.documentElement.clientWidth;
      const around = [...document.querySelectorAll(".tree-node, .actor, .tree-tools button")];
      return around.filter((it) => wide + 1 < it.getBoundingClientRect().right).map((it) => it.getAttribute("class"));
    });
    assert.deepEqual(clipped, [], size);
    await screenshot(page, `tree-${size}-${theme}`);
    await page.done();
  });
}

test("a link keeps the chosen view, and whether the run stops at pause points", async () => {
  // A run with a question would stop without the option.
  const withoutAnswers = ELECTION.replaceAll(/^(answer|choices|correct|reveal) = .*\n/gm, "");
  const page = await election(LED_US, {}, withoutAnswers.replaceAll(/^ask = /gm, "pause = true\nsay = "));
  const plain = await api(page).link(true);
  await page.keyboard.press("t");
  await page.keyboard.press("b");
  const hash = await api(page).link(true);
  assert.equal(hash, `${plain}&view=servers&pauses=on`);
  await page.waitForFunction((hash) => location.hash === hash, hash);
  await page.done();

  for (const [link, logs, pauses] of [[hash, 1, true], [plain, 0, false]]) {
    const other = await synod.openPage({ hash: link });
    await other.click("#do-details");
    await other.waitForSelector(".views");
    await eventually.equal(() => other.locator(".key-table .logs").count(), logs);
    await eventually.equal(() => other.locator(".tree").count(), 1 - logs);
    assert.ok(await other.isVisible(".cluster"), "the servers are shown in both views");
    await eventually.equal(() => inMenu(other, "more", () => other.isChecked("#pause-points")), pauses);
    await other.done();
  }
});

test("a link made at a question opens at that question", async () => {
  const page = await synod.openPage();
  assert.deepEqual(await api(page).openPaused(ELECTION), { ok: true, error: null });
  await api(page).seek(0);
  for (let point = 0; point < 5; point += 1) {
    await jumpToPausePoint(page);
  }
  const asked = await page.textContent(".question .headline");
  const other = await synod.openPage({ hash: await api(page).link(true) });
  await eventually.equal(() => other.textContent(".question .headline"), asked);
  assert.equal((await api(other).state()).frame.scripted_stop, (await api(page).state()).frame.scripted_stop);
  await other.done();
  await page.done();
});

test("a link from the start opens in the open page with the view that it names", async () => {
  const page = await election(LED_US);
  await api(page).pause();
  const start = await api(page).link(false);
  assert.doesNotMatch(start, /view=/);
  for (const [link, shown] of [[`${start}&view=servers`, ".key-table .logs"], [start, ".tree"]]) {
    await page.evaluate((hash) => { location.hash = hash; }, link);
    await page.waitForSelector(shown);
    // The tree exists only once a server runs. The view must stay the same then.
    await api(page).seek(1e6);
    await page.waitForSelector(shown);
  }
  await page.done();
});
