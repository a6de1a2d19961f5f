// The model check: a search in a worker, from the dialog to the violating run that it finds.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { jumpToPausePoint } from "../lib/playback.mjs";
import { SIZES, api, axe, start, variants } from "../lib/synod.mjs";
import { eventually } from "../lib/wait.mjs";

let synod;
before(async () => {
  synod = await start();
});
after(() => synod.stop());

/** Opens the dialog by its key, fills it in and starts the search. */
async function search(page, { bug = "", invariant = "", crashes = "", drops = "", states = "" } = {}) {
  await page.keyboard.press("v");
  await page.selectOption("#seek-flaw", bug);
  await page.selectOption("#seek-promise", invariant);
  for (const [id, value] of Object.entries({ crashes, drops, states })) {
    await page.fill(`#seek-${id}`, value);
  }
  await page.getByRole("button", { name: "Check", exact: true }).focus();
  await page.keyboard.press("Enter");
}

test("a vote that is sent before it is durable gives two leaders: the counterexample has a caption for each step", async () => {
  const page = await synod.openPage();
  await search(page, { bug: "vote-not-durable", invariant: "Election Safety" });
  await page.waitForSelector("text=Election Safety is violated");
  await page.getByRole("button", { name: "Open the counterexample" }).press("Enter");
  await page.waitForFunction(() => window.synod.state().frame.script.length > 0);
  const { frame } = await api(page).state();
  assert.ok(frame.script.length <= 15 && frame.script.every((action) => action.scripted_stop && action.caption), JSON.stringify(frame.script));
  assert.match(frame.bug.name, /vote-not-durable/);
  let violated = [];
  for (let point = 0; point < frame.script.length; point += 1) {
    await jumpToPausePoint(page);
    violated = (await api(page).state()).frame.invariants.filter((it) => it.state === "Violated").map((it) => it.name);
  }
  assert.ok(violated.includes("Election Safety"), `${violated}`);
  const reader = await synod.openPage({ hash: await api(page).link(true) });
  assert.equal(await api(reader).digest(), await api(page).digest(), "the link replays it");
  await reader.done();
  await page.done();
});

test("another system is checked in the same dialog, and the counterexample uses its commands", async () => {
  const page = await synod.openPage();
  await page.keyboard.press("a");
  await page.keyboard.press("ArrowDown");
  await page.waitForFunction(() => document.getElementById("system-field").value === "zookeeper");
  await page.locator("#stage").focus();
  await search(page, { bug: "global-sequence", invariant: "Sequence numbers" });
  await page.waitForSelector("text=Sequence numbers is violated");
  await page.getByRole("button", { name: "Open the counterexample" }).press("Enter");
  await page.waitForFunction(() => window.synod.state().frame.script.length > 0);
  const { script: plan } = (await api(page).state()).frame;
  assert.ok(plan.some((action) => /create -s/.test(JSON.stringify(action))), JSON.stringify(plan));
  let violated = [];
  for (let point = 0; point < plan.length; point += 1) {
    await jumpToPausePoint(page);
    violated = (await api(page).state()).frame.invariants.filter((it) => it.state === "Violated").map((it) => it.name);
  }
  assert.deepEqual(violated, ["Sequence numbers"]);
  await page.done();
});

test("an impossible bound is refused; a search ends at its limit, or is stopped, and the page goes on meanwhile", async () => {
  const page = await synod.openPage();
  await search(page, { crashes: "300" });
  await page.waitForSelector(".model-check-progress [role=alert]");
  await search(page, { states: "3000", crashes: "1", drops: "1" });
  await page.waitForSelector("text=/No violation in \\d+ states. The search reached its/");
  await search(page, { crashes: "2", drops: "2" });
  await page.waitForSelector("text=/\\d+ states.s/");
  const before = (await api(page).state()).step;
  await api(page).play();
  await eventually.ok(async () => (await api(page).state()).step > before, "the run plays on");
  await page.getByRole("button", { name: "Stop" }).press("Enter");
  await page.waitForSelector("text=/Stopped. No violation in \\d+ states/");
  await page.done();
});

test("axe finds nothing in the dialog", async () => {
  for (const [theme, size] of variants()) {
    const page = await synod.openPage({ theme, size: SIZES[size] });
    await search(page, { bug: "half-quorum" });
    await page.waitForSelector("text=/is violated/");
    assert.deepEqual(await axe(page), [], `${theme} ${size}`);
    await page.done();
  }
});
