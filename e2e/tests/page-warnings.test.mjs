// Warnings about a run that opens, and the error for a file that is no scenario.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { api, axe, start } from "../lib/synod.mjs";
import { eventually } from "../lib/wait.mjs";

const UNKNOWN = 'lab = "raft"\n[[action]]\nat = "1s"\ndo = "crash node1"\n';
const UNUSED = 'lab = "redis"\n[config]\nwait-replicas = 1\n';
const ZOO_CFG = "tickTime=2000\nsyncLimit=2\n";

let synod;
before(async () => {
  synod = await start();
});
after(() => synod.stop());

const banner = (page) => page.locator(".notice.is-warning");

test("an unknown node gets a banner above the picture until it is dismissed", async () => {
  const page = await synod.openPage();
  assert.equal(await banner(page).count(), 0);
  assert.deepEqual(await api(page).openPaused(UNKNOWN), { ok: true, error: null });
  await eventually.match(() => banner(page).textContent(), /Unknown node “node1”.* s1, s2, s3, s4, s5, c1 and c2/);
  const [notice, stage] = [await banner(page).boundingBox(), await page.locator("#stage").boundingBox()];
  assert.ok(notice.y + notice.height <= stage.y, "it does not cover the picture");
  assert.deepEqual(await axe(page, ".notices"), []);
  await api(page).step();
  assert.equal(await banner(page).count(), 1);
  await banner(page).getByRole("button", { name: "Dismiss" }).click();
  await eventually.equal(() => banner(page).count(), 0);
  await api(page).step();
  assert.equal(await banner(page).count(), 0);
  await api(page).openPaused(UNKNOWN);
  await eventually.equal(() => banner(page).count(), 1);
  await api(page).openPaused('lab = "raft"\n');
  await eventually.equal(() => banner(page).count(), 0);
  await page.done();
});

test("an unused setting gets a banner in a run, a comparison and a deck", async () => {
  const page = await synod.openPage();
  for (const [text, expected] of [
    [UNUSED, /Warning\. Setting “wait-replicas” has no effect.*"sentinel"/],
    ['lab = "redis"\n[with]\nsystem = "redis"\nconfig.quorum = 1\n', /Second run: Setting “quorum”/],
    ['deck = 1\n[[slide]]\n[slide.run]\nsystem = "redis"\nconfig.sentinels = 5\n', /Setting “sentinels”/],
  ]) {
    await api(page).open(text);
    await eventually.match(() => banner(page).textContent(), expected);
  }
  await page.done();
});

test("a chosen or dropped configuration file gets an error that points to the manual", async () => {
  const page = await synod.openPage();
  await page.setInputFiles("#file-field", { name: "zoo.cfg", mimeType: "text/plain", buffer: Buffer.from(ZOO_CFG) });
  await eventually.match(() => page.textContent(".bad-link"), /unknown field.*“Real settings”/);
  await page.evaluate(() => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File(["sentinel monitor mymaster 127.0.0.1 6379 2"], "sentinel.conf"));
    document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
  });
  await eventually.match(() => page.textContent(".bad-link"), /invalid TOML.*“Real settings”/);
  await page.done();
});
