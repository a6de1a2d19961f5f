// The logs show whole values, and strike out an entry that was overwritten.

import { after, before, test } from "node:test";
import { recorded } from "../lib/scenarios.mjs";
import { SIZES, api, axe, start } from "../lib/synod.mjs";
import { eventually } from "../lib/wait.mjs";

let synod;
before(async () => {
  synod = await start();
});
after(() => synod.stop());

test("an overwritten entry is struck out for a while, also after a seek", async () => {
  const page = await synod.openPage();
  await api(page).openPaused(recorded("log-repair.toml").text);
  const struck = () => page.locator(".logs del .cell-text").allTextContents();
  for (const [atUs, expected] of [[800_000, ["y=2", "y=2"]], [2_000_000, []], [800_000, ["y=2", "y=2"]]]) {
    await api(page).seek(atUs);
    await eventually.deepEqual(struck, expected, `at ${atUs} µs`);
  }
  await eventually.deepEqual(() => axe(page, ".logs"), []);
  await page.done();
});

test("a phone shows a long entry whole", async () => {
  const page = await synod.openPage({ size: SIZES.phone });
  await api(page).openPaused(recorded("log-repair.toml").text);
  await api(page).seek(1_500_000);
  await api(page).inject("c1 cas x 3 12345678");
  await api(page).seek(2_500_000);
  const isWhole = (text) => text.scrollWidth <= text.clientWidth && text.getBoundingClientRect().right <= innerWidth;
  const entry = page.locator(".cell-text", { hasText: "x:3→12345678" }).first();
  await eventually.ok(() => entry.evaluate(isWhole));
  await page.done();
});
