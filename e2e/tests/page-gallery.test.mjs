// The gallery: lessons first, thumbnails on demand, and search.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { SIZES, axe, screenshot, start, variants } from "../lib/synod.mjs";
import { eventually } from "../lib/wait.mjs";

let synod;
before(async () => {
  synod = await start();
});
after(() => synod.stop());

async function openGallery(options) {
  const page = await synod.openPage(options);
  await page.keyboard.press("g");
  await page.locator(".thumbnail").first().scrollIntoViewIfNeeded();
  await page.waitForSelector(".thumbnail svg");
  return page;
}

const titles = (page) => page.locator(".gallery-card b").allTextContents();

test("the gallery is short, leads with the decks and the current system, and opens both", async () => {
  const page = await openGallery();
  assert.match(await page.locator(".gallery-heading").nth(1).textContent(), /^Raft/);
  assert.match(await page.locator(".gallery-card").first().textContent(), /Introduction/);
  const height = await page.locator(".dialog-body").evaluate((body) => body.scrollHeight);
  assert.ok(height < 2500, `${height} px`);
  assert.equal(await page.locator(".deck-tile").count(), 9);
  await page.locator(".deck-tile", { hasText: /^PBFT/ }).press("Enter");
  await page.waitForSelector("dialog", { state: "detached" });
  await eventually.match(() => page.title(), /^PBFT in 20 minutes/);
  await page.keyboard.press("g");
  const title = await page.locator(".gallery-card b").first().textContent();
  await page.locator(".gallery-card").first().press("Enter");
  await eventually.equal(() => page.title(), `${title} · Synod`);
  assert.equal(await page.locator("#do-overview").count(), 0);
  await page.done();
});

test("a thumbnail is drawn when it comes into view, and is kept for the next opening", async () => {
  const page = await openGallery();
  const section = page.locator(".gallery-section").last();
  assert.equal(await section.locator("svg").count(), 0);
  await section.locator("summary").click();
  await section.locator(".gallery-card").first().scrollIntoViewIfNeeded();
  await section.locator(".thumbnail > svg text").first().waitFor();
  assert.equal(await page.locator(".thumbnail :is([id], [tabindex])").count(), 0, "thumbnails are inert");
  await page.keyboard.press("Escape");
  await page.waitForSelector("dialog", { state: "detached" });
  await page.keyboard.press("g");
  await page.waitForSelector("dialog[open]");
  assert.equal(await section.getAttribute("open"), null);
  assert.notEqual(await section.locator("svg").count(), 0);
  await page.done();
});

test("the search covers all systems, ignores case and hyphens, and says when nothing matches", async () => {
  const page = await openGallery();
  await page.locator(".gallery-section").last().scrollIntoViewIfNeeded();
  await page.fill("#gallery-filter", "fencing token");
  await eventually.match(() => page.locator(".card-eyebrow").first().textContent(), /^Redis|^ZooKeeper/);
  await eventually.equal(() => page.locator(".dialog-body").evaluate((body) => body.scrollTop), 0);
  const found = await titles(page);
  await page.fill("#gallery-filter", "fencing giraffe");
  await eventually.match(() => page.textContent(".gallery-empty"), /^No scenario matches “fencing giraffe”/);
  assert.equal(await page.textContent(".gallery [role=status]"), "0 scenarios");
  await page.fill("#gallery-filter", "Token-FENCING");
  await eventually.deepEqual(() => titles(page), found);
  await page.done();
});

for (const [theme, size] of variants()) {
  test(`the gallery fits and axe finds nothing, ${theme}, ${SIZES[size].width} px wide`, async () => {
    const page = await openGallery({ theme, size: SIZES[size] });
    assert.deepEqual(await axe(page), []);
    assert.equal(await page.locator(".dialog-body").evaluate((it) => it.scrollWidth - it.clientWidth), 0);
    await screenshot(page, `gallery-${theme}-${size}`);
    await page.done();
  });
}
