// Multi-Paxos in the page: the slots of each server in the key table, and a client's write.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { chooseSystem } from "../lib/controls.mjs";
import { recorded } from "../lib/scenarios.mjs";
import { api, start } from "../lib/synod.mjs";

let synod;
before(async () => {
  synod = await start();
});
after(() => synod.stop());

/** The cells of each server's log: its text if the value is known to be chosen, in brackets if not, and `-` for none. */
const slots = (page) =>
  page.evaluate(() =>
    [...document.querySelectorAll(".logs .log-row:not(.log-head)")].map((row) =>
      [...row.querySelectorAll(".cell:not(.is-discarded)")].map((cell) => {
        const text = cell.querySelector(".cell-text")?.textContent;
        return text === undefined ? "-" : cell.classList.contains("is-committed") ? text : `(${text})`;
      }),
    ),
  );

test("a gap in the slots is visible, and a new leader fills it", async () => {
  const page = await synod.openPage();
  await api(page).openPaused(recorded("filled-gap.toml").text);
  await api(page).seek(63000);
  const before = await slots(page);
  assert.deepEqual(before.map((row) => row.slice(0, 2)), [["(x=1)", "(y=2)"], ["-", "(y=2)"], ["-", "(y=2)"]]);
  await api(page).seek(600000);
  const [, s2, s3] = await slots(page);
  assert.deepEqual([s2.slice(0, 2), s3.slice(0, 2)], [["no-op", "y=2"], ["no-op", "y=2"]]);
  await page.done();
});

test("a client writes, and every server executes it", async () => {
  const page = await synod.openPage();
  await chooseSystem(page, "multipaxos");
  await api(page).pause();
  await api(page).seek(1000000);
  await api(page).inject("c1 put q 42");
  await api(page).seek(1500000);
  for (const row of await slots(page)) {
    assert.ok(row.includes("q=42"), row.join(" "));
  }
  await page.done();
});
