// Everyday use: keyboard only, reloads and bad links.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { openTab } from "../lib/controls.mjs";
import { api, isReady, start } from "../lib/synod.mjs";
import { pick } from "../lib/tier.mjs";
import { eventually } from "../lib/wait.mjs";

let synod;
before(async () => {
  synod = await start();
});
after(() => synod.stop());

const faults = (page) => api(page).state().then((state) => state.frame.faults.map((fault) => fault.text));

test("keyboard only: crash the leader, isolate a server, step, step back, share", async () => {
  const page = await synod.openPage();
  const { state, seek } = api(page);
  await page.keyboard.press("Space");
  assert.equal((await state()).playing, false);
  await seek(1_000_000);
  await page.keyboard.press("F8");
  assert.equal((await faults(page)).length, 1);
  await page.keyboard.press("2");
  await page.keyboard.press("Shift+F8");
  assert.equal((await faults(page)).length, 2);
  const before = (await state()).step;
  await page.keyboard.press("ArrowRight");
  assert.equal((await state()).step, before + 1);
  await page.keyboard.press("ArrowLeft");
  assert.equal((await state()).step, before);
  await page.keyboard.press("Control+z");
  assert.equal((await faults(page)).length, 1);
  await page.keyboard.press("Control+Shift+Z");
  assert.equal((await faults(page)).length, 2);
  await page.keyboard.press("l");
  assert.match(await page.inputValue("#share-link"), /#s=3\./);
  await eventually.equal(() => page.evaluate(() => document.activeElement.id), "do-copy");
  await page.keyboard.press("Escape");
  await page.waitForSelector("dialog", { state: "detached" });
  await page.done();
});

test("the cluster is one tab stop, and arrow keys move among its nodes", async () => {
  const page = await synod.openPage();
  await page.keyboard.press("Space");
  await eventually.equal(() => page.locator(".cluster [tabindex='0']").count(), 1);
  await page.focus(".cluster [tabindex='0']");
  await page.keyboard.press("ArrowDown");
  await page.keyboard.press("ArrowDown");
  const focused = () => page.evaluate(() => document.activeElement.getAttribute("aria-pressed"));
  await eventually.equal(() => focused(), "true");
  await eventually.equal(() => page.locator(".cluster [tabindex='0']").count(), 1);
  await page.done();
});

test("the event log is one tab stop, and arrow keys move among its lines", async () => {
  const page = await synod.openPage();
  await api(page).pause();
  await api(page).seek(3e6);
  await openTab(page, "events");
  await eventually.notEqual(() => page.locator(".story-line").count(), 0);
  await eventually.equal(() => page.locator("#story [tabindex='0']").count(), 0);
  await page.locator("#story").focus();
  const focused = () => page.evaluate(() => document.activeElement.textContent);
  await page.keyboard.press("ArrowUp");
  const last = await page.locator(".story-line").last().textContent();
  await eventually.equal(() => focused(), last);
  await page.keyboard.press("ArrowUp");
  const before = await focused();
  assert.notEqual(before, last);
  await page.keyboard.press("Enter");
  await page.waitForFunction(() => document.activeElement.classList.contains("is-now"));
  await eventually.equal(() => focused(), before, "the line keeps the focus after the seek");
  await page.done();
});

test("single keys can be switched off, and stay off", async () => {
  const page = await synod.openPage();
  const assertOff = async () => {
    await page.keyboard.press("g");
    // A function key still works, which it would not behind the dialog of that letter.
    await page.keyboard.press("F2");
    await eventually.match(() => page.innerText("dialog h2"), /name/i);
  };
  await page.keyboard.press("?");
  await page.click("dialog .switch");
  await page.keyboard.press("Escape");
  await page.waitForSelector("dialog", { state: "detached" });
  await assertOff();
  await page.reload();
  await isReady(page);
  await assertOff();
  await page.done();
});

test("a reload keeps the run", async () => {
  const page = await synod.openPage();
  const { pause, seek, inject, digest } = api(page);
  await pause();
  await seek(900_000);
  await inject("crash s2");
  const there = await digest();
  await eventually.equal(() => page.evaluate(() => location.hash), await api(page).link(true));
  await page.reload();
  await isReady(page);
  assert.equal(await api(page).digest(), there);
  assert.deepEqual(await faults(page), ["s2 is down"]);
  await page.done();
});

test("bad links are each explained, and the page stays usable", async () => {
  const whole = await synod.openPage();
  const link = await api(whole).link(false);
  await whole.done();
  const bad = {
    cut: link.split("&")[0].slice(0, -6),
    damaged: `${link.slice(0, 30)}${link[30] === "A" ? "B" : "A"}${link.slice(31)}`,
    newer: link.replace("s=1.", "s=8."),
    hostile: "s=1.<script>alert(1)</script>",
    long: `s=1.${"A".repeat(9000)}`,
  };
  const names = pick(["cut", "hostile"], Object.keys(bad));
  const said = new Set();
  for (const name of names) {
    const page = await synod.openPage({ hash: bad[name] });
    const words = await page.textContent(".bad-link p");
    said.add(words);
    assert.match(words, /could not be opened/, name);
    await page.fill("#notice-link", link);
    await page.click(".bad-link-form button[type=submit]");
    await eventually.equal(() => page.locator(".bad-link").count(), 0, `${name}: the whole link opens`);
    await page.done();
  }
  assert.equal(said.size, names.length, "each has its own cause");
});
