// The spotlight: subjects stand out at a pause point, and their names are linked to them.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { api, axe, start } from "../lib/synod.mjs";
import { eventually } from "../lib/wait.mjs";

let synod;
before(async () => {
  synod = await start();
});
after(() => synod.stop());

const spotlight = (page) => page.evaluate(() => window.synod.state().spotlight);
/** The subjects of the elements that match, each once. */
const subjects = (page, selector) =>
  page.locator(selector).evaluateAll((all) => [...new Set(all.map((it) => it.dataset.subject))].sort());
const pointedNames = (page) => page.locator(".mention[data-pointed]").allTextContents();

test("subjects stand out until the run plays", async () => {
  const page = await synod.openPage({ hash: "deck=raft&slide=old-leader&pause=2" });
  const highlighted = await spotlight(page);
  assert.deepEqual(highlighted, ["node:3", "node:4", "entry:2"]);
  assert.deepEqual(await subjects(page, ".is-subject"), highlighted.toSorted());
  assert.deepEqual(await subjects(page, ".actor.is-receded"), ["node:0", "node:1", "node:2"]);
  assert.deepEqual(await axe(page), []);
  await api(page).play();
  // On a busy machine, Yew renders only after the call has returned.
  const shown = () =>
    page.evaluate(() => {
      const { playing, spotlight: subjects } = window.synod.state();
      return [playing, subjects, document.querySelectorAll(".is-subject, .is-receded, .mention").length];
    });
  await eventually.deepEqual(shown, [true, [], 0]);
  await page.done();
});

test("a name and its object point at each other", async () => {
  const page = await synod.openPage({ hash: "deck=raft&slide=old-leader&pause=7" });
  await page.hover(".mention >> text=x=3");
  await eventually.deepEqual(() => subjects(page, "[data-subject][data-pointed]"), ["entry:2"]);
  await page.hover("#actor-3");
  await eventually.deepEqual(() => pointedNames(page), ["s4"]);
  assert.equal(await page.locator('.mention[tabindex="0"]').count(), 1);
  await page.focus('.mention[tabindex="0"]');
  await page.keyboard.press("ArrowDown");
  await eventually.deepEqual(() => pointedNames(page), ["s5"]);
  await page.focus("#actor-3");
  await eventually.deepEqual(() => pointedNames(page), ["s4"]);
  await page.done();
});

test("Why? moves the spotlight to its event", async () => {
  const page = await synod.openPage({ hash: "deck=raft&slide=introduction&pause=1" });
  await api(page).seek(215_000);
  assert.deepEqual(await spotlight(page), []);
  await page.keyboard.press("Shift+W");
  await eventually.equal(async () => (await spotlight(page))[0], "node:0");
  assert.equal(await page.locator(".why h2 .mention").first().textContent(), "s1");
  await page.click("#close-why");
  await eventually.deepEqual(() => spotlight(page), []);
  await page.done();
});

test("only what the view draws is a subject", async () => {
  // The lessons choose their subjects by hand, and this scenario leaves them to its captions.
  const page = await synod.openPage({ hash: "scenario=log-repair&stop=6" });
  assert.equal(await page.locator(".is-discarded.is-subject").count(), 2);
  assert.deepEqual(await spotlight(page), ["entry:y=2"]);
  await api(page).open("#deck=raft&slide=old-leader&pause=3");
  await page.keyboard.press("Shift+T");
  await eventually.deepEqual(() => spotlight(page), ["node:1", "node:4"]);
  await page.hover(".mention >> text=s5");
  await eventually.deepEqual(() => subjects(page, ".sequence-halos [data-pointed]"), ["node:4"]);
  await page.done();
});

test("the introduction adds details one at a time", async () => {
  const page = await synod.openPage({ hash: "deck=raft&slide=introduction&pause=1" });
  const shown = () => page.evaluate(() => [".dial", ".actor.is-client", ".cell"].map((it) => document.querySelector(it) !== null));
  assert.deepEqual(await shown(), [false, false, false]);
  const before = await page.locator("#actor-0 .touch").boundingBox();
  await api(page).open("#deck=raft&slide=introduction&pause=9");
  await eventually.deepEqual(shown, [true, true, true]);
  assert.deepEqual(await page.locator("#actor-0 .touch").boundingBox(), before, "the logs had their room");
  await page.done();
});
