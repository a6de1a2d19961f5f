// Loading: the page works under any path, logs no errors, and requests nothing afterwards.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { SIZES, api, axe, screenshot, start, variants } from "../lib/synod.mjs";
import { eventually } from "../lib/wait.mjs";

let synod;
before(async () => {
  synod = await start();
});
after(() => synod.stop());

test("the page loads under a sub-path, and requests each file once, nothing after load, and nothing from anyone else", async () => {
  const hosts = new Set();
  const prepare = (page) => page.on("request", (request) => hosts.add(new URL(request.url()).host));
  synod.server.requests.length = 0;
  const page = await synod.openPage({ prepare, isQuick: false });
  await eventually.match(() => page.title(), /Synod/);
  await page.waitForLoadState("networkidle");
  assert.deepEqual(synod.server.requests.toSorted(), [...new Set(synod.server.requests)].sort());
  const loaded = synod.server.requests.length;
  await page.evaluate(() => window.synod.play());
  await page.waitForTimeout(2000);
  assert.equal(synod.server.requests.length, loaded, `asked for ${synod.server.requests.slice(loaded)}`);
  assert.deepEqual([...hosts].filter((host) => host), [new URL(synod.server.url).host]);
  await page.done();
});

for (const [theme, size] of variants(3)) {
  test(`the first view does not scroll sideways, and axe finds nothing, ${theme}, ${size}`, async () => {
    const page = await synod.openPage({ theme, size: SIZES[size] });
    await api(page).pause();
    await api(page).seek(1_200_000);
    await screenshot(page, `page-${size}-${theme}`);
    const wide = await page.evaluate(() => document.documentElement.scrollWidth);
    assert.ok(wide <= SIZES[size].width, `${wide} px`);
    assert.deepEqual(await axe(page), []);
    await page.done();
  });
}
