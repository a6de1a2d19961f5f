// Every scenario has the same digest in the page as without a browser, as recorded in its event log.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { SCENARIOS, arrive, recorded } from "../lib/scenarios.mjs";
import { api, start } from "../lib/synod.mjs";
import { pick } from "../lib/tier.mjs";
import { eventually } from "../lib/wait.mjs";

/** The sampling interval of scenarios; every system has more than this many. */
const EVERY = pick(14, 1);

let synod;
before(async () => {
  synod = await start();
});
after(() => synod.stop());

/** Follows a link in the open page: the address changes, and nothing loads again. */
const follow = (page, link) => page.evaluate((link) => location.assign(link), link);

test("scenarios have the digest and the verdict that they have without a browser", async () => {
  assert.ok(SCENARIOS.length >= 40);
  const page = await synod.openPage();
  const reader = await synod.openPage();
  const { openPaused, seek, state, digest: here, link } = api(page);
  for (const name of SCENARIOS.filter((_, place) => place % EVERY === 0)) {
    const { text, untilUs, expect, digest } = recorded(name);
    assert.deepEqual(await openPaused(text), { ok: true, error: null }, name);
    await arrive(seek, untilUs);
    assert.equal(await here(), digest, `${name}, forward`);
    const { lamps: invariants, skipped } = (await state()).frame;
    const violated = invariants.filter((it) => it.state === "Broken").map((it) => it.name);
    const expected = expect.replace(/^violates /, "");
    assert.ok(expect === "holds" ? violated.length === 0 : violated.includes(expected), `${name}: ${expect}, but ${violated}`);
    assert.deepEqual(skipped, [], name);
    await arrive(seek, untilUs / 3);
    await arrive(seek, untilUs);
    assert.equal(await here(), digest, `${name}, after seeking back`);
    const fragment = await link(true);
    await follow(reader, fragment);
    await eventually.equal(() => reader.evaluate(() => window.synod.digest()), digest, `${name}, from its link`);
  }
  await page.done();
  await reader.done();
});
