// PBFT in the page: the table of certificates, an equivocating primary, and more than f Byzantine replicas.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { api, start } from "../lib/synod.mjs";
import { eventually } from "../lib/wait.mjs";

let synod;
before(async () => {
  synod = await start();
});
after(() => synod.stop());

/** Opens four replicas and two clients, injects these faults, and sends two concurrent requests. */
async function withRequests(...faults) {
  const page = await synod.openPage();
  await api(page).open(`system = "pbft"
seed = 1
[network]
delay = "constant 10ms"
[config]
clients = 2
think = "off"
view-change-timeout = "200ms"`);
  await api(page).pause();
  await api(page).seek(10000);
  for (const words of [...faults, "c1 put x 1", "c2 put x 2"]) {
    await api(page).inject(words);
  }
  return page;
}

/** The invariants that are violated. */
async function violated(page) {
  const { frame } = await api(page).state();
  return frame.invariants.filter((invariant) => invariant.state === "Violated").map((invariant) => invariant.name);
}

const text = (page, selector) => page.evaluate((found) => document.querySelector(found)?.innerText ?? "", selector);

/** The text that is drawn on and beside a node. */
const label = async (page, name) => (await page.locator(`.actor:has([aria-label^="${name},"]) text`).allTextContents()).join(" ");

test("a view change replaces an equivocating primary, and all invariants hold", async () => {
  const page = await withRequests("s1 byzantine equivocate");
  await api(page).seek(40000);
  await eventually.match(() => text(page, ".grid"), /s1 equivocated on #1: it sent A to s3 and s4, and B to s2/);
  const tooltip = await page.evaluate(() => document.querySelector("#actor-0 title").textContent);
  assert.match(tooltip, /Byzantine primary, equivocates, A→s3,s4 B→s2/, "its tooltip shows which request it sent to whom");
  await api(page).seek(1500000);
  await eventually.match(() => label(page, "s1"), /Byzantine equivocates/, "it is no longer the primary");
  assert.match(await label(page, "c1"), /put x 1 result: done/);
  assert.match(await label(page, "c2"), /put x 2 result: done/);
  await eventually.match(() => text(page, ".grid"), /s2 primary/, "the view has changed");
  const { frame } = await api(page).state();
  assert.equal(frame.metrics.requests.answered, 2);
  assert.deepEqual(await violated(page), [], "each request is executed once, and in the same order by all");
  await page.done();
});

test("a replica runs as twins from the Faults tab", async () => {
  const page = await withRequests();
  await api(page).seek(10000);
  await page.click("#actor-0");
  await page.keyboard.press("m");
  await page.getByText("Byzantine: run as twins").click();
  await api(page).seek(60000);
  await eventually.match(() => label(page, "s1"), /Byzantine primary runs as twins/);
  await api(page).seek(1500000);
  assert.deepEqual(await violated(page), []);
  await page.done();
});

test("two colluding Byzantine replicas violate Agreement, and the page says why", async () => {
  const page = await withRequests("s1 byzantine equivocate with s1 s2", "s2 byzantine equivocate with s1 s2");
  await api(page).seek(400000);
  await eventually.match(() => text(page, ".violation"), /More than f replicas are Byzantine: s1 and s2/);
  // A run stops where an invariant is violated first. Two requests are prepared before they are committed.
  assert.deepEqual(await violated(page), ["Unique certificate"]);
  await api(page).seek(400000);
  assert.ok((await violated(page)).includes("Agreement"));
  await page.click("#invariants-button");
  await eventually.match(() => text(page, "#invariants"), /violated:\s+Agreement\s+Correct replicas never commit different requests/);
  await page.done();
});
