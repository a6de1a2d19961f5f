// Every scenario has the same digest in the page as without a browser, as recorded in its event log.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { SCENARIOS, arrive, recorded } from "../lib/scenarios.mjs";
import { api, start } from "../lib/synod.mjs";
import { inGroups, pick } from "../lib/tier.mjs";
import { eventually } from "../lib/wait.mjs";

/** A scenario of each system. Those of Raft and Redis violate an invariant. */
const SAMPLE = ["old-term-entry-broken", "election", "first-put", "duel", "filled-gap", "normal-case", "paused-holder", "register-and-discover"];

let synod;
before(async () => {
  synod = await start();
});
after(() => synod.stop());

/** Follows a link in the open page: the address changes, and nothing loads again. */
const follow = (page, link) => page.evaluate((link) => location.assign(link), link);

for (const names of inGroups(pick(SAMPLE.map((name) => `${name}.toml`), SCENARIOS), 30)) {
  test(`${names[0]} to ${names.at(-1)} have the digest and the verdict that they have without a browser`, async () => {
    assert.ok(SCENARIOS.length >= 40);
    const page = await synod.openPage();
    const reader = await synod.openPage();
    const { openPaused, seek, state, digest: here, link } = api(page);
    for (const name of names) {
      const { text, untilUs, expect, digest } = recorded(name);
      assert.deepEqual(await openPaused(text), { ok: true, error: null }, name);
      await arrive(seek, untilUs);
      assert.equal(await here(), digest, `${name}, forward`);
      const { invariants, skipped } = (await state()).frame;
      const violated = invariants.filter((it) => it.state === "Violated").map((it) => it.name);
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
}
