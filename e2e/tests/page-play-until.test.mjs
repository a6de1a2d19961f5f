// Control of time: playing until an event.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { betweenFrames } from "../lib/playback.mjs";
import { api, start } from "../lib/synod.mjs";

let synod;
before(async () => {
  synod = await start();
});
after(() => synod.stop());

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
