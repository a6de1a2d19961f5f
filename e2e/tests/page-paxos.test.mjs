// Paxos in the page: the table of ballots in the picture, the roles in the legend, and a command to a proposer.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { chooseSystem, openTab } from "../lib/controls.mjs";
import { recorded } from "../lib/scenarios.mjs";
import { SIZES, api, axe, start } from "../lib/synod.mjs";
import { pick } from "../lib/tier.mjs";
import { eventually } from "../lib/wait.mjs";

const WINDOWS = pick([SIZES.phone], Object.values(SIZES));

let synod;
before(async () => {
  synod = await start();
});
after(() => synod.stop());

const rows = (page) =>
  page.evaluate(() =>
    [...document.querySelectorAll(".grid tbody tr")].map((row) =>
      [...row.cells].map((cell) => cell.textContent).join(" | "),
    ),
  );

test("the table of ballots shows what each acceptor did, and keeps its height", async () => {
  const page = await synod.openPage();
  await chooseSystem(page, "paxos");
  await api(page).pause();
  const height = () => page.evaluate(() => document.querySelector(".grid").getBoundingClientRect().height);
  await api(page).seek(0);
  const before = await height();
  await eventually.equal(async () => (await rows(page)).filter((row) => /\w/.test(row)).length, 0);
  await eventually.equal(() => page.locator(".actor.in-quorum .halo").count(), 0);
  await api(page).seek(1000000);
  await eventually.equal(() => page.locator(".actor.in-quorum .halo").count(), 3);
  const seen = await rows(page);
  assert.ok(seen.some((row) => row === "1.1 by p1 | x is chosen | accepted x | accepted x | accepted x"), seen.join("\n"));
  await eventually.equal(() => height(), before);
  await page.done();
});

test("the legend names the roles of Paxos, and a proposer can be told to start a ballot", async () => {
  const page = await synod.openPage();
  await chooseSystem(page, "paxos");
  await api(page).pause();
  await openTab(page, "legend");
  const legend = await page.textContent(".legend");
  assert.match(legend, /Preparing.*Proposer, acceptor or learner/);
  assert.doesNotMatch(legend, /Leader|Logs/);
  await api(page).seek(2000000);
  await api(page).inject("p2 prepare");
  await api(page).seek(2100000);
  await eventually.ok(async () => (await rows(page)).some((row) => row.includes("by p2")));
  await page.done();
});

test("no cell of the table is cut off, and no names on the timeline overlap, in any size", async () => {
  for (const size of WINDOWS) {
    for (const [name, atUs, row] of [
      ["adopted-value.toml", 119_000, "1.2 by p2 | x, from 1.1 | promised, reports x | promised | "],
      ["duel.toml", 125_000, "3.1 by p1 | x | refused Accept | refused Accept | refused Accept"],
    ]) {
      const page = await synod.openPage({ size });
      await api(page).openPaused(recorded(name).text);
      await api(page).seek(atUs);
      await eventually.ok(async () => (await rows(page)).includes(row), row);
      const wrong = await page.evaluate(() => {
        const all = (selector) => [...document.querySelectorAll(selector)];
        const isCut = (cell) => cell.clientWidth < cell.scrollWidth || cell.clientHeight + 2 < cell.scrollHeight;
        const overlaps = (name, nth, names) => names[nth + 1]?.getBoundingClientRect().left < name.getBoundingClientRect().right;
        return [...all(".grid .cell").filter(isCut), ...all(".band text").filter(overlaps)].map((it) => it.textContent);
      });
      assert.deepEqual([...wrong, ...(await axe(page, ".grid"))], [], `${name} ${size.width}`);
      await page.done();
    }
  }
});

test("the model check finds the bug that needs three ballots, states its bounds, and opens the counterexample", async () => {
  const page = await synod.openPage();
  await chooseSystem(page, "paxos");
  await page.locator("#stage").press("v");
  await page.selectOption("#seek-flaw", "lowest-report");
  await page.getByRole("button", { name: "Check", exact: true }).press("Enter");
  await page.waitForSelector("text=Safe proposals is violated");
  await eventually.match(() => page.textContent(".model-check-progress"), /Each fsync completes before any other event/);
  await page.getByRole("button", { name: "Open the counterexample" }).press("Enter");
  await page.waitForFunction(() => window.synod.state().frame.script.length > 0);
  await api(page).seek(60000000);
  assert.equal((await api(page).state()).frame.violation.invariant, "Safe proposals");
  await eventually.equal(async () => (await rows(page)).filter((row) => row !== "").length, 3);
  await page.done();
});

test("with seven acceptors the table fits, or on a phone scrolls by arrow keys, and the legend opens inside the window", async () => {
  for (const size of WINDOWS) {
    const page = await synod.openPage({ size });
    await api(page).openPaused(recorded("adopted-value.toml").text.replace("[config]", "[config]\nservers = 7"));
    await api(page).seek(125000);
    const cut = (cells) => cells.filter((it) => it.clientHeight + 2 < it.scrollHeight).map((it) => it.textContent);
    await eventually.deepEqual(() => page.locator(".grid .cell").evaluateAll(cut), [], `${size.width}`);
    const overflows = await page.locator(".grid").evaluate((grid) => grid.clientWidth < grid.scrollWidth);
    assert.equal(overflows, size === SIZES.phone, `${size.width}`);
    if (overflows) {
      await page.locator(".grid").press("ArrowRight");
      await page.waitForFunction(() => document.querySelector(".grid").scrollLeft > 0);
    }
    await openTab(page, "legend");
    const { x, width } = await page.locator(".legend").boundingBox();
    assert.ok(0 <= x && x + width <= size.width, `${size.width}`);
    await page.done();
  }
});
