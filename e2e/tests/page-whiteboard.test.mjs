// The whiteboard and its challenges. `crates/systems/catalog/tests` has the moves of all systems, and every level.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { SIZES, api, start } from "../lib/synod.mjs";
import { eventually } from "../lib/wait.mjs";

let synod;
before(async () => {
  synod = await start();
});
after(() => synod.stop());

const button = (page, name) => page.getByRole("button", { name, exact: true });
const moves = (page) => page.locator(".made-move button").evaluateAll((buttons) => buttons.map((button) => button.title));

/** Lets a server run for leader, by keyboard, without these hearers. */
async function elect(page, server, unticked) {
  await page.keyboard.press(server.slice(1));
  await button(page, "Run for leader").press("Enter");
  for (const name of unticked) {
    await page.getByRole("checkbox", { name, exact: true }).press("Space");
  }
  await page.press("#move-send", "Enter");
}

test("moves elect a leader, give the reason for a denial, and come back from their link", async () => {
  const page = await synod.openPage({ hash: "play=raft", reducedMotion: true });
  await page.keyboard.press("F4");
  await page.waitForSelector(".move-row");
  await button(page, "Start over").click();
  await elect(page, "s1", ["s4", "s5"]);
  await elect(page, "s5", []);
  await eventually.match(() => page.textContent(".refusals"), /s2 and s3 deny: they have voted for s1 in term 1/);
  assert.equal((await moves(page))[0], "s1 wins term 1, heard by s2 and s3.");

  const reader = await synod.openPage({ hash: await api(page).link(true) });
  assert.equal(await api(reader).digest(), await api(page).digest());
  await eventually.equal(async () => (await moves(reader)).length, 2);
  await reader.done();

  await page.click("#make-challenge");
  await page.selectOption("#goal-start", "2");
  await page.fill("#goal-field-1", "s4 leads");
  await page.click("#find-solution");
  await page.click("#play-solution");
  await eventually.match(async () => (await moves(page)).at(-1), /^s4 wins term 2/);
  await page.done();
});

test("a challenge is won with its hints, recorded, and replayed with the rule", async () => {
  const page = await synod.openPage({ hash: "deck=challenges", size: SIZES.phone, reducedMotion: true });
  await eventually.equal(() => page.textContent("#challenge-goal"), "Elect two leaders in the same term.");
  await elect(page, "s1", ["s3", "s4"]);
  for (const label of ["Hint", "Next hint", "Show a move", "Make this move"]) {
    await button(page, label).click();
  }
  await eventually.match(() => page.textContent("#challenge-goal"), /^✓ Solved in 2 moves/);
  assert.equal(await page.evaluate(() => localStorage.getItem("synod.challenges")), "half-quorum");
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), "nothing sticks out");

  await page.click("#with-my-moves");
  await eventually.match(() => page.textContent("#challenge-news"), /2 of the 3 votes/);
  await button(page, "Next challenge").click();
  await eventually.match(() => page.textContent("#challenge-news"), /forgets that it has voted/);
  await page.done();
});
