// Figure 8 of the Raft paper with an injected bug, by keyboard only: from the gallery, from one pause point
// to the next, and past each question with Continue.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { passTime } from "../lib/clock.mjs";
import { QUESTION_DEBOUNCE_MS, betweenFrames, showAnswer } from "../lib/playback.mjs";
import { SIZES, api, start } from "../lib/synod.mjs";
import { eventually } from "../lib/wait.mjs";

let synod;
before(async () => {
  synod = await start();
});
after(() => synod.stop());

/** Presses Tab until the focused button has this text. */
async function tabTo(page, text) {
  for (let presses = 0; presses < 120; presses += 1) {
    const there = await page.evaluate(() => document.activeElement.closest("button")?.textContent ?? "");
    if (there.includes(text)) {
      return;
    }
    await page.keyboard.press("Tab");
  }
  assert.fail(`Tab does not lead to "${text}"`);
}

const atPausePointOrViolation = (page) =>
  page.waitForFunction(() => {
    const { playing, is_seeking, frame } = window.synod.state();
    window.skipTime?.(playing ? 80 : 0);
    return !playing && !is_seeking && (frame.scripted_stop !== null || frame.violation !== null);
  });

async function openFromGallery(title, options) {
  const page = await synod.openPage(options);
  await page.keyboard.press("g");
  await page.fill("#search", title);
  await tabTo(page, title);
  await page.keyboard.press("Enter");
  await page.waitForSelector("dialog", { state: "detached" });
  await eventually.equal(() => page.textContent(".crumb-title"), title);
  return page;
}

const question = (page) => page.evaluate(() => document.querySelector(".question .headline")?.textContent ?? "");

test("with a bug: the page names the bug, stops at the violation, and names the invariant", async () => {
  const page = await openFromGallery("Figure 8: committed too early", { size: SIZES.tablet });
  await eventually.match(() => page.textContent(".bug-badge"), /^Injected bug: /);
  await page.keyboard.press("i");
  const { invariants: statuses } = (await api(page).state()).frame;
  await eventually.equal(() => page.textContent("#invariants-button .badge-text"), `${statuses.length} invariants hold`);
  assert.equal(await page.locator(".violation").count(), 0);
  await page.getByRole("combobox", { name: "Speed" }).selectOption({ label: "1/4×" });
  // The scenario waits at its first caption, which is no pause point.
  await page.press("#do-play", "Space");
  let answers = 0;
  for (let stops = 0; stops < 40; stops += 1) {
    await atPausePointOrViolation(page);
    const { frame } = await api(page).state();
    if (frame.violation !== null) {
      break;
    }
    if ((await question(page)) === "") {
      await showAnswer(page);
      // Unlike Continue, Play uses the selected speed.
      await page.press("#do-play", "Space");
    } else {
      await tabTo(page, "Continue");
      await passTime(page, QUESTION_DEBOUNCE_MS);
      await betweenFrames(page, async () => {
        await page.keyboard.press("Enter");
        // The run now plays towards the next pause point; this skips ahead.
        await page.keyboard.press("PageDown");
      });
      answers += 1;
    }
    await page.waitForFunction((beat) => window.synod.state().frame.scripted_stop !== beat, frame.scripted_stop);
  }
  assert.ok(answers >= 1, "a question came before the violation");
  const { violation, invariants } = (await api(page).state()).frame;
  await eventually.match(() => page.textContent(".violation"), new RegExp(violation.invariant));
  const violated = invariants.filter((it) => it.state === "Violated").map((it) => it.name);
  assert.ok(violated.includes(violation.invariant));
  await page.press("#invariants-button", "Enter");
  const first = page.locator(".invariant:visible").first();
  await eventually.match(() => first.textContent(), new RegExp(`violated: ${violated[0]}`), "a violated invariant is listed first");
  await eventually.equal(() => first.locator(".invariant-sign").textContent(), "!", "a sign, not a colour alone");
  await page.done();
});
