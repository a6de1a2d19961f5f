// Teaching: pause points and questions, injected bugs, the editor, the glossary.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { passTime } from "../lib/clock.mjs";
import { inMenu, openTab } from "../lib/controls.mjs";
import { QUESTION_DEBOUNCE_MS, betweenFrames, jumpToPausePoint, stopped } from "../lib/playback.mjs";
import { api, isReady, start } from "../lib/synod.mjs";
import { eventually } from "../lib/wait.mjs";

let synod;
before(async () => {
  synod = await start();
});
after(() => synod.stop());

const LESSON = `system = "raft"
title = "A lesson"
until = "4s"
questions = ["Who leads?"]
source = "Raft 5.2"

[[action]]
when = "leader elected"
say = "There is a leader."
pause = true

[[action]]
at = "1.2s"
ask = "Who leads after this one?"

[[action]]
at = "1.2s"
do = "crash leader"
say = "The leader crashes."
pause = true
`;

const pausePoint = (page) => api(page).state().then((state) => state.frame.scripted_stop);

async function lesson(options) {
  const page = await synod.openPage(options);
  assert.deepEqual(await api(page).openPaused(LESSON), { ok: true, error: null });
  await api(page).seek(0);
  return page;
}

test("from one pause point to the next by keyboard; a question waits until the run answers it", async () => {
  const page = await lesson();
  await page.keyboard.press("PageDown");
  await stopped(page);
  assert.equal(await pausePoint(page), 0);
  await eventually.match(() => page.textContent(".headline"), /There is a leader/);
  await eventually.equal(() => page.locator(".question").count(), 0);
  await page.keyboard.press("PageDown");
  await stopped(page);
  assert.equal(await pausePoint(page), 1);
  await eventually.match(() => page.textContent(".question"), /Who leads after this one/);
  assert.deepEqual((await api(page).state()).frame.faults, [], "it has not happened yet");
  await passTime(page, QUESTION_DEBOUNCE_MS);
  await page.focus("#do-continue");
  await page.keyboard.press("Enter");
  await page.waitForFunction(() => window.synod.state().frame.faults.length === 1);
  await eventually.equal(() => page.locator(".question").count(), 0);
  await stopped(page);
  assert.equal(await pausePoint(page), 2, "it pauses when it has answered");
  await page.keyboard.press("PageUp");
  await page.keyboard.press("PageUp");
  await stopped(page);
  assert.equal(await pausePoint(page), 0);
  await page.done();
});

test("the run plays visibly to a pause point, and a second press jumps there", async () => {
  const page = await lesson();
  await betweenFrames(page, async () => {
    await page.keyboard.press("PageDown");
    const began = await api(page).state();
    assert.ok(began.playing && began.frame.scripted_stop === null, JSON.stringify([began.playing, began.frame.scripted_stop]));
    await page.evaluate(() => window.passFrame());
    assert.ok((await api(page).state()).at_us > began.at_us, "it moves");
    await page.keyboard.press("PageDown");
    assert.equal((await api(page).state()).playing, false);
  });
  await stopped(page);
  const { playing, frame } = await api(page).state();
  assert.deepEqual([playing, frame.scripted_stop], [false, 0]);
  await page.done();
});

test("the Script tab shows the current pause point; if the next is never reached, a notice says so and the run plays on", async () => {
  const page = await synod.openPage();
  const never = LESSON.replaceAll(/^pause = true\n/gm, "") + '\n[[action]]\nwhen = "term 99"\nsay = "Much later."\npause = true\n';
  const open = async (text) => {
    assert.deepEqual(await api(page).openPaused(text), { ok: true, error: null });
    await api(page).seek(0);
  };
  await open(LESSON);
  await openTab(page, "plan");
  await page.keyboard.press("PageDown");
  await stopped(page);
  await eventually.match(() => page.textContent("#planned-now"), /There is a leader/);
  const [panel, line] = [await page.locator("#tab-panel").boundingBox(), await page.locator("#planned-now").boundingBox()];
  assert.ok(panel.y <= line.y && line.y + line.height <= panel.y + panel.height, "it is in view");
  await open(never.replace(/^ask = .*$/m, 'say = "No question."'));
  await betweenFrames(page, async () => {
    await page.keyboard.press("PageDown");
    await eventually.match(() => page.textContent(".notice"), /next stop is not reached/);
    assert.equal((await api(page).state()).playing, true, "it plays on");
    await page.keyboard.press("PageDown");
    assert.equal((await api(page).state()).playing, false);
  });
  await page.done();
});

test("stopping at pause points can be switched on and off, and does not change the run", async () => {
  const page = await lesson();
  const pauses = () => inMenu(page, "more", () => page.isChecked("#pause-points"));
  await eventually.equal(() => pauses(), false, "a run from a file plays on");
  await page.keyboard.press("b");
  await eventually.equal(() => pauses(), true);
  await page.selectOption(".time-row > .speeds", { label: "1×" });
  await page.keyboard.press("Space");
  await stopped(page);
  assert.equal(await pausePoint(page), 0);
  await api(page).seek(1_500_000);
  const jumped = await api(page).digest();
  await page.waitForFunction(() => location.hash.length > 2);
  await page.reload();
  await isReady(page);
  await eventually.equal(() => pauses(), true, "the switch is remembered");
  await page.keyboard.press("b");
  await api(page).seek(0);
  await api(page).frames(60, 3, 0.6);
  await api(page).seek(1_500_000);
  assert.equal(await api(page).digest(), jumped);
  await page.done();
});

test("an injected bug is shown with its consequence, and is shown again when the link opens", async () => {
  const page = await synod.openPage();
  await api(page).pause();
  await page.keyboard.press("r");
  const card = page.locator(".bug-card", { hasText: "figure 8" }).first();
  const label = await card.locator("h3").textContent();
  await eventually.match(() => card.textContent(), /Consequence/);
  await card.getByRole("button", { name: "Inject" }).click();
  await page.waitForSelector("dialog", { state: "detached" });
  await eventually.equal(() => page.textContent(".bug-badge"), `Injected bug: ${label}`);
  const hash = await api(page).link(false);
  await page.done();

  const other = await synod.openPage({ hash });
  await eventually.equal(() => other.textContent(".bug-badge"), `Injected bug: ${label}`);
  await api(other).pause();
  await other.keyboard.press("r");
  await other.click("dialog >> text=Remove the bug");
  await other.waitForSelector("dialog", { state: "detached" });
  await eventually.equal(() => other.locator(".bug-badge").count(), 0);
  await other.done();
});

test("the dialog of bugs opens a scenario with that bug", async () => {
  const page = await synod.openPage();
  await api(page).pause();
  await page.keyboard.press("r");
  const button = page.getByRole("button", { name: "Open example: " }).last();
  const rule = (await button.getAttribute("aria-label")).replace("Open example: ", "");
  await button.click();
  await page.waitForSelector("dialog", { state: "detached" });
  await eventually.equal(() => page.textContent(".bug-badge"), `Injected bug: ${rule}`);
  await openTab(page, "plan");
  await eventually.notEqual(() => page.locator(".plan .planned").count(), 0, "its script is shown");
  await page.done();
});

test("the example of a bug leads to the rule, and to a playground that can restore it", async () => {
  const page = await synod.openPage({ hash: "scenario=fence-unchecked" });
  const mainButton = () => page.textContent("#do-continue");
  const goOnTo = async (label) => {
    for (let presses = 0; (await mainButton()) !== label; presses += 1) {
      assert.ok(presses < 10, `the run leads to “${label}”`);
      await jumpToPausePoint(page);
    }
  };
  await goOnTo("The same, with the rule");
  await page.press("#do-continue", "Enter");
  await eventually.match(() => page.textContent(".headline"), /rejects/);
  await stopped(page);
  assert.match(await page.textContent(".rule-lines .is-lit"), /below the highest seen/);
  await goOnTo("Take the challenge");
  await page.press("#do-continue", "Enter");
  await eventually.match(() => page.textContent("#challenge-goal"), /^Break the promise/);
  await page.done();
});

test("the editor names the line of an error, keeps the text, and opens it once it is correct", async () => {
  const page = await lesson();
  await page.keyboard.press("e");
  const text = await page.inputValue("#editor-text");
  assert.match(text, /ask = "Who leads after this one\?"/);
  const bad = text.replace("title =", "titel =");
  await page.fill("#editor-text", bad);
  await page.click("#do-apply");
  const line = bad.split("\n").findIndex((line) => line.startsWith("titel")) + 1;
  await eventually.match(() => page.textContent("#editor-wrong"), new RegExp(`^Line ${line}: `));
  await eventually.equal(() => page.locator(".editor-lines .is-wrong").evaluate((at) => at.firstChild.textContent), String(line));
  await eventually.equal(() => page.getAttribute("#editor-text", "aria-invalid"), "true");
  const chosen = () => page.evaluate(() => {
    const { value, selectionStart, selectionEnd } = document.activeElement;
    return value.slice(selectionStart, selectionEnd);
  });
  await eventually.match(() => chosen(), /^titel = /);
  await page.keyboard.press("Escape");
  await page.waitForSelector("dialog", { state: "detached" });
  await page.keyboard.press("e");
  await eventually.equal(() => page.inputValue("#editor-text"), bad, "the draft is kept");
  await page.fill("#editor-text", text.replace("seed =", "seed = ="));
  await page.click("#do-apply");
  const seed = text.split("\n").findIndex((line) => line.startsWith("seed")) + 1;
  await eventually.match(() => page.textContent("#editor-wrong"), new RegExp(`^Line ${seed}: invalid TOML: `));
  const impossible = `${text}\n[config]\nservers = "77"\n`;
  await page.fill("#editor-text", impossible);
  await page.click("#do-apply");
  const last = impossible.split("\n").length - 1;
  await eventually.match(() => page.textContent("#editor-wrong"), new RegExp(`^Line ${last}: .*servers`), "an error that only the system can detect");
  await page.fill("#editor-text", text.replace("A lesson", "Another lesson"));
  await page.click("#do-apply");
  await page.waitForSelector("dialog", { state: "detached" });
  await eventually.equal(() => page.textContent(".crumb-title"), "Another lesson");
  await page.done();
});

test("manual faults are recorded as a scenario that replays identically", async () => {
  const page = await synod.openPage();
  const { pause, seek, inject, state, open } = api(page);
  await pause();
  await seek(900_000);
  await inject("crash s2");
  await seek(1_100_000);
  await inject("partition s1 s3");
  await seek(1_700_000);
  const there = (await state()).frame;
  await page.keyboard.press("e");
  await page.click("#do-record");
  const text = await page.inputValue("#editor-text");
  assert.match(text, /at = "900ms"\ndo = "crash s2"/);
  assert.match(text, /at = "1.1s"\ndo = "partition s1 s3"/);
  await page.click("#do-apply");
  await page.waitForSelector("dialog", { state: "detached" });
  await pause();
  await seek(1_700_000);
  const here = (await state()).frame;
  assert.deepEqual(here.scene, there.scene);
  assert.deepEqual(here.script.filter((action) => action.command).length, 2);
  assert.equal((await open(text)).ok, true);
  await page.done();
});

test("the glossary opens by its key and from a term, and filters", async () => {
  const page = await synod.openPage();
  await api(page).pause();
  await page.keyboard.press("w");
  await page.waitForSelector(".words-list dt");
  const all = await page.locator(".words-list dt").count();
  assert.ok(all >= 50, `${all} words`);
  await page.fill("#words-filter", "quorum");
  await eventually.equal(() => page.locator(".words-list dt").first().textContent(), "Quorum");
  await eventually.ok(async () => (await page.locator(".words-list dt").count()) < all);
  await page.keyboard.press("Escape");
  await page.waitForSelector("dialog", { state: "detached" });
  await page.click("#invariants-button");
  await page.click(".invariant .word >> nth=0");
  await eventually.equal(() => page.locator(".words-list dt").first().textContent(), "Election Safety");
  await eventually.match(() => page.textContent(".words-list cite >> nth=0"), /Raft §5\.2/);
  await page.done();
});

const TASK = `system = "raft"
title = "A task"
until = "9s"

[[action]]
when = "leader elected"
ask = "Task: Make another server lead."

[[action]]
when = "leader elected"
say = "Done: another server leads."
pause = true
`;

test("a task stays in the caption until it is done, and a pause announces the events since the last one", async () => {
  const page = await synod.openPage();
  assert.deepEqual(await api(page).openPaused(TASK), { ok: true, error: null });
  await api(page).seek(0);
  await page.keyboard.press("PageDown");
  await stopped(page);
  await eventually.match(() => page.textContent(".question"), /Make another server lead/);
  assert.equal(await page.textContent("#do-continue"), "Start");
  await passTime(page, QUESTION_DEBOUNCE_MS);
  await betweenFrames(page, async () => {
    await page.click("#do-continue");
    assert.equal((await api(page).state()).playing, true);
    await page.keyboard.press("F8");
    await eventually.equal(async () => (await api(page).state()).frame.faults.length, 1);
    await eventually.match(() => page.textContent(".question"), /Make another server lead/);
    await page.keyboard.press("PageDown");
  });
  await stopped(page);
  const announcements = [];
  while ((await pausePoint(page)) !== 1 && announcements.length < 6) {
    await eventually.match(() => page.textContent(".question"), /Make another server lead/);
    announcements.push(await page.textContent(".page > [role=status]"));
    await jumpToPausePoint(page);
  }
  await eventually.match(() => page.textContent(".verdict"), /Solved\. Done: another server leads/);
  await eventually.equal(() => page.locator(".question").count(), 0);
  assert.match(announcements.join("\n"), /Since the last pause: .*requests votes/);
  await page.done();
});
