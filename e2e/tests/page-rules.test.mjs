// The rules beside the picture: their room, the keyboard, and the way to a bug's example.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { SIZES, axe, start } from "../lib/synod.mjs";
import { eventually } from "../lib/wait.mjs";

const LAPTOP = { width: 1366, height: 650 };

let synod;
before(async () => {
  synod = await start();
});
after(() => synod.stop());

const box = (page, selector) => page.locator(selector).first().boundingBox();

test("on a laptop each of Raft's rules is whole, in large type, beside the logs; the keyboard leads to an example", async () => {
  const page = await synod.openPage({ hash: "play=raft", size: LAPTOP });
  await page.keyboard.press("Space");
  await page.keyboard.press("Shift+R");
  await page.waitForSelector(".rule-lines");
  const [rules, logs] = [await box(page, "#rules"), await box(page, ".log-row:last-child")];
  assert.ok(logs.width > 250 && logs.x + logs.width <= rules.x, JSON.stringify({ logs, rules }));
  assert.deepEqual(await axe(page), []);

  await page.focus(".rule-tabs input:checked");
  const titles = await page.locator(".rule-tabs label").allTextContents();
  const seen = new Set();
  while (seen.size < titles.length) {
    const { title, size, hidden } = await page.$eval(".rule-lines", (lines) => ({
      title: lines.ariaLabel,
      size: parseFloat(getComputedStyle(lines).fontSize),
      hidden: lines.scrollHeight - lines.clientHeight,
    }));
    assert.ok(!seen.has(title) && size >= 17 && hidden <= 1, `${title}: ${size} px, ${hidden} px hidden`);
    seen.add(title);
    await page.keyboard.press("ArrowRight");
  }

  await page.getByRole("radio", { name: "Voting" }).check();
  await page.locator(".rule-lines li", { hasText: "up to date" }).getByRole("link").first().press("Enter");
  await eventually.match(() => page.textContent(".bug-banner"), /^Without this rule.*up to date/);
  assert.equal(await page.locator("#rules").count(), 0);
  await page.goBack();
  await page.waitForSelector("#rules");
  await page.done();
});

test("the cluster of the home page leads to the examples too", async () => {
  const page = await synod.openPage({ home: true, size: LAPTOP });
  await page.click('.handle[aria-label^="s2,"]');
  await page.getByRole("button", { name: "Crash s2" }).waitFor();
  await page.keyboard.press("Shift+R");
  await page.getByRole("radio", { name: "Voting" }).check();
  await page.locator(".rule-lines li", { hasText: "up to date" }).getByRole("link").first().waitFor();
  await page.done();
});

test("on a phone the rules are below the picture", async () => {
  const page = await synod.openPage({ hash: "scenario=first-election&rules=on", size: SIZES.phone, theme: "dark" });
  await page.waitForSelector(".rule-lines");
  const [pane, rules] = [await box(page, ".pane"), await box(page, "#rules")];
  assert.ok(pane.y + pane.height <= rules.y && rules.x + rules.width <= SIZES.phone.width, JSON.stringify({ pane, rules }));
  await page.done();
});

test("a link to a retired slide waits for the part that has it", async () => {
  const page = await synod.openPage({ hash: "deck=raft&slide=consistency-check" });
  await eventually.match(() => page.textContent(".crumb-title"), /The consistency check/);
  await page.done();
});
