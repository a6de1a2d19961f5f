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
  await page.selectOption("#goal-field-1", "s4 leads");
  await page.click("#find-solution");
  await page.click("#play-solution");
  await eventually.match(async () => (await moves(page)).at(-1), /^s4 wins term 2/);
  await page.done();
});

const centre = async (locator) => {
  const { x, y, width, height } = await locator.boundingBox();
  return { x: x + width / 2, y: y + height / 2 };
};
const server = (page, name) => page.locator(`#actor-${name.slice(1) - 1} .body`);

/** Presses the first element, and drags through the others. It does not let go. */
async function drawThrough(page, [first, ...others]) {
  const start = await centre(first);
  await page.mouse.move(start.x, start.y);
  await page.mouse.down();
  for (const locator of others) {
    const { x, y } = await centre(locator);
    await page.mouse.move(x, y, { steps: 3 });
  }
}

test("strokes make moves in the lecture view, and the last one stays on the picture", async () => {
  const page = await synod.openPage({ hash: "play=raft&lecture=on", reducedMotion: true });
  await page.keyboard.press("F4");
  await button(page, "Start over").click();
  const draw = (...names) => drawThrough(page, names.map((name) => server(page, name)));
  const ticks = page.locator(".last-move .hearer.is-heard");

  await draw("s2", "s3");
  await page.keyboard.press("Escape");
  await page.mouse.up();
  await draw("s1", "s2", "s3", "s4", "s3");
  await eventually.match(() => page.textContent(".narration"), /Who hears it\?\s*So far s2 and s3\./);
  await page.mouse.up();
  await eventually.deepEqual(() => moves(page), ["s1 wins term 1, heard by s2 and s3."]);
  await eventually.equal(() => ticks.count(), 2);

  await draw("s1", "s2");
  await page.mouse.up();
  await eventually.equal(() => ticks.count(), 1);
  await page.click('.envelope[data-message^="s1>s3"]');
  await eventually.match(async () => (await moves(page)).at(-1), /^s3 gets AppendEntries/);

  await drawThrough(page, [page.locator('.log-slot[data-node="0"][data-index="1"]'), page.locator('.log-slot[data-node="1"][data-index="1"]')]);
  await page.mouse.up();
  await eventually.match(async () => (await moves(page)).at(-1), /^s1 sends its log, heard (only )?by s2/);

  await draw("s4", "s3");
  await page.mouse.up();
  await eventually.equal(() => page.locator(".last-move .hearer.is-refused").count(), 1);
  await page.done();
});

test("a challenge is won with its hints, recorded, and replayed with the rule", async () => {
  const page = await synod.openPage({ hash: "deck=challenges", size: SIZES.phone, reducedMotion: true });
  await eventually.equal(() => page.textContent("#challenge-goal"), "Elect two leaders in the same term.");
  await page.waitForSelector(".demonstration");
  assert.equal(await page.evaluate(() => document.activeElement.id), "stage");
  await drawThrough(page, [server(page, "s1"), server(page, "s2")]);
  await page.mouse.up();
  await page.waitForSelector(".demonstration", { state: "detached" });
  for (const label of ["Hint", "Next hint", "Show a move", "Make this move"]) {
    await button(page, label).click();
  }
  await eventually.match(() => page.textContent("#challenge-goal"), /^✓ Solved in 2 moves/);
  assert.equal(await page.evaluate(() => localStorage.getItem("synod.challenges")), "half-quorum");
  assert.equal(await page.evaluate(() => localStorage.getItem("synod.scores")), "half-quorum 2");
  await eventually.equal(() => page.locator(".ring.is-harmed").count(), 2);
  assert.ok(await page.evaluate(() => document.documentElement.scrollWidth <= innerWidth), "nothing sticks out");

  await page.click("#with-my-moves");
  await eventually.match(() => page.textContent("#challenge-news"), /2 of the 3 votes/);
  await eventually.match(() => page.textContent("#challenge-rule"), /^The rescue/);
  await button(page, "Next challenge").click();
  await eventually.match(() => page.textContent("#challenge-news"), /forgets that it has voted/);
  assert.equal(await page.evaluate(() => document.activeElement.id), "stage");
  await page.done();
});
