// Systems other than Raft are used in the same way.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { chooseSystem, shownSystem } from "../lib/controls.mjs";
import { recorded } from "../lib/scenarios.mjs";
import { api, start } from "../lib/synod.mjs";
import { eventually } from "../lib/wait.mjs";

const ELECTION = recorded("election.toml");

let synod;
before(async () => {
  synod = await start();
});
after(() => synod.stop());

test("a system is chosen by keyboard; its run plays, steps back, and is shared with its faults", async () => {
  const page = await synod.openPage();
  const { digest, seek, back, step, pause, inject, link, state } = api(page);
  await page.keyboard.press("a");
  await page.waitForFunction(() => document.activeElement.id === "system-field");
  await page.keyboard.press("ArrowDown");
  await page.waitForFunction(() => window.synod.state().frame.scene.actors[0].name === "s1" && 0 < window.synod.state().step);
  await eventually.equal(() => shownSystem(page), "zookeeper");
  await pause();
  await seek(3e6);
  assert.deepEqual(await inject("crash leader"), { ok: true, error: null });
  await seek(3.5e6);
  const here = await digest();
  await seek(6e6);
  await seek(3.5e6);
  assert.equal(await digest(), here, "after seeking forward and back");
  await step();
  const next = await digest();
  assert.notEqual(next, here);
  await back();
  await step();
  assert.equal(await digest(), next, "one step back, and again");
  const refused = await inject("fly s1");
  assert.equal(refused.ok, false);
  assert.equal((await state()).frame.faults.length, 1);
  const other = await synod.openPage({ hash: await link(true) });
  await other.waitForFunction(() => window.synod.state().at_us > 3e6 && !window.synod.state().is_seeking);
  assert.equal(await api(other).digest(), next, "the link replays it");
  assert.equal((await api(other).state()).playing, false, "it is paused there");
  await eventually.equal(() => shownSystem(other), "zookeeper");
  await other.done();
  await page.locator("#stage").focus();
  await page.keyboard.press("Control+z");
  assert.equal((await state()).frame.faults.length, 0, "the crash is undone");
  await page.done();
});

test("Learn shows the scenarios of all systems, those of this one first, and opens them", async () => {
  const page = await synod.openPage();
  await page.keyboard.press("g");
  const sections = () => page.locator(".learn :is(h2, summary)").allTextContents();
  await page.waitForSelector(".learn h2");
  assert.ok((await sections())[0].startsWith("Raft"));
  for (const system of ["ZooKeeper", "Paxos", "Multi-Paxos", "PBFT"]) {
    await page.locator(".gallery-systems").getByRole("button", { name: system, exact: true }).click();
    await eventually.ok(async () => (await sections())[0].startsWith(system), system);
  }
  const title = ELECTION.text.match(/^title = "(.*)"$/m)[1];
  const choose = async (title) => {
    await page.fill("#search", title);
    await page.locator(".gallery-card", { has: page.getByText(title, { exact: true }) }).click();
  };
  await choose(title);
  await page.waitForFunction((title) => document.title.startsWith(title), title);
  await eventually.equal(() => shownSystem(page), "zookeeper");
  await page.keyboard.press("g");
  await eventually.ok(async () => (await sections())[0].startsWith("ZooKeeper"));
  // A scenario of a system without a tree does not change the view of the next tree.
  await choose("Leader crash");
  await page.waitForSelector(".learn", { state: "detached" });
  await eventually.equal(() => shownSystem(page), "raft");
  await chooseSystem(page, "zookeeper");
  await page.waitForSelector(".tree");
  await page.goBack();
  await eventually.equal(() => shownSystem(page), "raft");
  await page.goForward();
  await eventually.equal(() => shownSystem(page), "zookeeper");
  await page.done();
});

test("the list of systems uses the arrow keys while it has the focus, and the page uses its own keys", async () => {
  const page = await synod.openPage();
  await api(page).pause();
  await page.keyboard.press("a");
  await page.waitForFunction(() => document.activeElement.id === "system-field");
  await page.keyboard.press("ArrowDown");
  await page.waitForSelector(".tree");
  await page.keyboard.press("t");
  await page.waitForSelector(".key-table .logs");
  await page.done();
});
