// Control of time: playing until an event, and manual scheduling while the clock is stopped.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { betweenFrames } from "../lib/playback.mjs";
import { SIZES, api, start, variants } from "../lib/synod.mjs";
import { eventually } from "../lib/wait.mjs";

let synod;
before(async () => {
  synod = await start();
});
after(() => synod.stop());

const roles = (page) => api(page).state().then((state) => state.frame.scene.actors.map((actor) => `${actor.name} ${actor.role}`));

/** Picks an event from the inbox of a node by keyboard. */
async function pick(page, node, label) {
  const inbox = page.locator(".inbox .offers", { has: page.locator(`h3:text-is("${node}")`) });
  const button = inbox.getByRole("button", { name: label }).first();
  await button.focus();
  await page.keyboard.press("Enter");
}

test("manual scheduling elects a leader, by keyboard, from the inboxes", async () => {
  const page = await synod.openPage();
  await page.keyboard.press("y");
  await page.waitForSelector(".inbox h3");
  await eventually.equal(() => page.getAttribute("#tab-inbox", "aria-selected"), "true");
  const { step } = await api(page).state();
  await pick(page, "s1", /election timer/);
  await pick(page, "s1", /Complete fsync/);
  for (const voter of ["s2", "s3"]) {
    await pick(page, voter, /^RequestVote.*from s1$/);
    await pick(page, voter, /Complete fsync/);
    await pick(page, "s1", new RegExp(`from ${voter}$`));
  }
  assert.ok((await roles(page)).includes("s1 Leader"), `${await roles(page)}`);
  const now = await api(page).state();
  assert.equal(now.step, step + 8, "only the picked events happened");
  assert.equal(now.at_us, 0, "and no time has passed");

  await page.keyboard.press("ArrowLeft");
  assert.ok(!(await roles(page)).includes("s1 Leader"), "a step back undoes the election");

  const link = await api(page).link(true);
  const reader = await synod.openPage({ hash: link });
  assert.equal(await api(reader).digest(), await api(page).digest());
  await eventually.equal(() => reader.getAttribute("#tab-inbox", "aria-selected"), "true", "the link opens with its inboxes");
  await reader.done();

  await page.keyboard.press("y");
  await page.waitForSelector("#tab-inbox", { state: "detached" });
  await page.done();
});

// `crates/systems/raft/model/tests/manual_schedule.rs` has the other events.
test("a run plays until a leader is elected", async () => {
  const page = await synod.openPage();
  await api(page).pause();
  await api(page).seek(0);
  await page.keyboard.press("u");
  await page.getByRole("button", { name: /leader is elected/ }).press("Enter");
  await page.waitForFunction(() => !window.synod.state().is_seeking);
  const state = await api(page).state();
  const hasLeader = state.frame.scene.actors.some((actor) => actor.role === "Leader");
  assert.ok(hasLeader && !state.playing && state.at_us > 0, JSON.stringify(state.frame.narration));
  await api(page).back();
  const before = await api(page).state();
  assert.ok(before.step === state.step - 1, "it stopped right after that step");
  await page.done();
});

test("the page waits for a violation that never occurs, until Escape is pressed", async () => {
  const page = await synod.openPage();
  await page.keyboard.press("u");
  await betweenFrames(page, async () => {
    await page.getByRole("button", { name: /invariant is violated/ }).press("Enter");
    await page.waitForSelector("text=Press Esc to stop");
    await page.keyboard.press("Escape");
  });
  await page.waitForFunction(() => !window.synod.state().is_seeking);
  const { at_us: at } = await api(page).state();
  assert.ok(at < 600_000_000, `${at}`);
  await page.done();
});

for (const [theme, size] of variants()) {
  test(`inboxes fit, and a message that the user drops leaves them: ${theme}, ${size}`, async () => {
    const page = await synod.openPage({ size: SIZES[size], theme });
    await page.keyboard.press("y");
    await page.waitForSelector(".inbox h3");
    await pick(page, "s1", /election timer/);
    await pick(page, "s1", /Complete fsync/);
    const last = await page.locator("#tab-legend").boundingBox();
    assert.ok(last.x + last.width <= SIZES[size].width, "the last tab is fully visible");
    const waiting = page.getByRole("button", { name: /^RequestVote.*from s1$/ });
    await eventually.equal(() => waiting.count(), 4);
    await pick(page, "s2", /: Drop$/);
    await eventually.equal(() => waiting.count(), 3);
    await page.done();
  });
}
