// Questions with choices and answers, and what the page withholds meanwhile.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { forward, place } from "../lib/decks.mjs";
import { betweenFrames, stopped } from "../lib/playback.mjs";
import { SIZES, api, axe, start } from "../lib/synod.mjs";
import { eventually } from "../lib/wait.mjs";

const ANSWER = "One server of three is no majority.";
const DECK = `deck = 1

[[slide]]
[slide.run]
system = "raft"
title = "A lost majority"
until = "2s"
config = { servers = 3 }
action = [
  { at = "500ms", do = "crash s1" },
  { at = "500ms", do = "crash s2" },
  { at = "900ms", ask = "Can s3 commit?", choices = ["<b>Yes</b>", "No"], correct = "No", answer = "${ANSWER}" },
  { at = "1s", say = "s3 keeps waiting.", pause = true },
  { at = "1100ms", ask = "Task: Restore the service.", hint = "Count the servers.", answer = "Restart s1." },
  { when = "committed 7", say = "Two servers are a majority.", pause = true },
]
`;

let synod;
before(async () => {
  synod = await start();
});
after(() => synod.stop());

async function atQuestion(options) {
  const page = await synod.openPage(options);
  assert.deepEqual(await api(page).open(DECK), { ok: true, error: null });
  await forward(page);
  return page;
}

const verdict = (page) => page.evaluate(() => document.querySelector(".verdict")?.textContent ?? "");

for (const [size, pick, label] of [
  ["desktop", (page) => page.keyboard.press("2"), "Correct"],
  ["phone", (page) => page.tap("text=<b>Yes</b>"), "Not quite"],
]) {
  test(`a choice is judged after the outcome, and the picture stays in place, ${size}`, async () => {
    const page = await atQuestion({ size: SIZES[size], touch: size === "phone" });
    const stage = () => page.locator("#stage").boundingBox();
    const box = await stage();
    await eventually.match(() => page.textContent(".page > [role=status]"), /Can s3 commit\? Choice 1: .* Choice 2: No\./);
    assert.equal(await page.locator(".diagnosis").count(), 0);
    assert.deepEqual(await axe(page), []);
    await betweenFrames(page, async () => {
      await pick(page);
      await page.keyboard.press("PageDown");
    });
    await stopped(page);
    await eventually.equal(async () => (await place(page)).text, "s3 keeps waiting.");
    assert.deepEqual([await stage(), await page.locator(".diagnosis").count()], [box, 0], "the caption says why");
    await forward(page);
    assert.match(await verdict(page), new RegExp(`${label}. ${ANSWER}`));
    assert.deepEqual([await stage(), await axe(page)], [box, []]);
    await page.done();
  });
}

test("the speaker window has the answer and the next picture, and the handout ends with the answers", async () => {
  const page = await atQuestion();
  const [speaker] = await Promise.all([page.waitForEvent("popup"), page.keyboard.press("Shift+S")]);
  await eventually.equal(() => speaker.textContent("#speaker-answer"), `Choice 2: No\n${ANSWER}`);
  await speaker.waitForFunction(() => document.querySelector("#speaker-preview img")?.naturalWidth > 0);
  await page.evaluate(() => dispatchEvent(new Event("beforeprint")));
  await eventually.deepEqual(() => page.locator(".handout-choices li").allTextContents(), ["<b>Yes</b>", "No"]);
  const sections = await page.locator(".handout > section").allTextContents();
  assert.deepEqual(sections.map((text) => text.includes(ANSWER)), [false, false, false, true]);
  await page.done();
});
