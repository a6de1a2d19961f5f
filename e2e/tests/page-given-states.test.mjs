// Set logs… and Set acceptors…: from a typed state to its verdict, its run and its link.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { openSetUp } from "../lib/controls.mjs";
import { jumpToPausePoint } from "../lib/playback.mjs";
import { api, axe, isReady, start } from "../lib/synod.mjs";
import { eventually } from "../lib/wait.mjs";

let synod;
before(async () => {
  synod = await start();
});
after(() => synod.stop());

const LOW = { width: 1366, height: 650 };
const open = (options) => synod.openPage({ hash: "play=raft", ...options });
const reads = (page, text) => page.waitForSelector(`.narration:has-text("${text}")`);

async function openGiven(page) {
  await openSetUp(page);
  await page.click("#do-given");
}

test("Figure 7 goes from the dialog to a link, and fits whole", async () => {
  const page = await open({ size: LOW });
  await openGiven(page);
  await page.waitForSelector("#given-text:focus");
  await page.keyboard.type("S1: 1 1\n1112");
  await page.waitForSelector('#given-result:has-text("Line 2")');
  assert.equal(await page.inputValue("#given-text"), "S1: 1 1\n1112");
  await page.click('button:text("Figure 7")');
  await page.waitForSelector('#given-result:has-text("s1, s2, s4 and s5 can win")');
  assert.deepEqual(await axe(page), []);
  await page.click("#given-hide");
  await page.click('button:text("Start, paused")');
  await reads(page, "time it out");

  await page.goto(synod.server.url + (await api(page).link(true)));
  await page.reload();
  await isReady(page);
  assert.equal((await api(page).state()).at_us, 0);
  await eventually.equal(() => page.locator(".logs .cell.is-given").count(), 64);
  assert.equal(await page.locator(".log-index").nth(12).textContent(), "13");
  const overflow = (logs) => [logs.scrollWidth - logs.clientWidth, logs.scrollHeight - logs.clientHeight];
  assert.deepEqual(await page.$eval(".logs", overflow), [0, 0]);
  await openGiven(page);
  await page.waitForSelector(".given-preview");
  assert.equal(await page.locator(".given-answers, [data-fate], #given-verdict, #given-show-how").count(), 0, "the answers are still hidden");
  await page.keyboard.press("Escape");
  await page.setViewportSize({ width: 390, height: 844 });
  await eventually.equal(() => page.locator(".log-index").count(), 12);
  assert.equal(await page.locator(".log-index").first().textContent(), "1");
  await page.done();
});

test("typed states get a verdict, and Show how plays to them", async () => {
  const page = await open({ size: LOW });
  await openGiven(page);
  await page.waitForSelector("#given-text:focus");
  await page.keyboard.type("1\n2\n3");
  await page.waitForSelector("#given-verdict.is-impossible");
  assert.ok(await page.isEnabled('button:text("Start anyway")'));
  await page.keyboard.press("Backspace");
  await page.keyboard.type("2 3");
  await page.click("#given-show-how");
  for (const caption of ["All logs are empty", "wins term 1", "wins term 2"]) {
    await reads(page, caption);
    await jumpToPausePoint(page);
  }
  await reads(page, "wins term 3");
  const terms = (rows) => rows.map((row) => [...row.querySelectorAll(".cell:not(.is-none)")].map((cell) => cell.textContent).join(" "));
  assert.deepEqual(await page.$$eval(".log-row:not(.log-head)", terms), ["1", "2", "2 3"]);
  await jumpToPausePoint(page);
  await reads(page, "These are the given logs");

  // Paxos's planner is in one part of the page, and its model in another.
  await page.goto(`${synod.server.url}#play=paxos`);
  await reads(page, "Paxos");
  await openGiven(page);
  await page.fill("#given-text", "1 x\n2 x\n3 y");
  await page.waitForSelector('#given-reason:has-text("1.2")');
  await page.done();
});

test("an entry at risk has a reason, and Show how overwrites it", async () => {
  const page = await open({ size: LOW });
  await openGiven(page);
  await page.click('button:text("Figure 8(c)")');
  await page.press('[aria-label="Entry 2 of term 2: at risk"][tabindex="0"]', "Enter");
  await page.waitForSelector('#given-fate:has-text("s5 can win and overwrite it")');
  await page.click('button:text("Show how it is overwritten")');
  await reads(page, "Watch entry 2 of term 2");
  await jumpToPausePoint(page);
  await reads(page, "s5 wins term 5");
  await page.done();
});

test("typed logs survive a double click, Escape, an example and Back", async () => {
  const page = await open({ size: LOW });
  await openGiven(page);
  await page.waitForSelector("#given-text:focus");
  await page.mouse.down({ clickCount: 2 });
  await page.mouse.up({ clickCount: 2 });
  await page.keyboard.type("1, 1");
  await page.click("#given-yes");
  await page.keyboard.press("Escape");
  await openGiven(page);
  await page.click('button:text("Figure 7")');
  await page.click("#given-own");
  assert.equal(await page.inputValue("#given-text"), "s1: 1\ns2: 1");
  await page.goBack();
  await page.waitForSelector("dialog", { state: "detached" });
  assert.ok(await page.isVisible(".is-playground"));
  await page.done();
});
