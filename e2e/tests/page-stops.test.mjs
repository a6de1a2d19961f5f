// Choosing the stops of a slide, and the agreement of the editor, the talk and the handout.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { forward, place, showHandout } from "../lib/decks.mjs";
import { handle } from "../lib/nodes.mjs";
import { api, axe, isReady, screenshot, start } from "../lib/synod.mjs";
import { eventually } from "../lib/wait.mjs";

let synod;
before(async () => {
  synod = await start();
});
after(() => synod.stop());

const OWN = "Nobody has noticed yet.";
const plain = (text) => text.replace(/\s+/g, " ").trim();

/** The editor of a slide that shows an election, the author's crash of c3 and a pause of their own. */
async function editCrash() {
  const page = await synod.openPage({ hash: "scenario=election" });
  await api(page).pause();
  await api(page).seek(1_160_000);
  await page.click(handle("c3"));
  await page.keyboard.press("F8");
  await page.waitForSelector("#do-back-to-plan");
  await api(page).pause();
  await api(page).seek(3_100_000);
  await page.keyboard.press("Shift+P");
  await page.fill("#pause-caption", OWN);
  await page.click("#pause-add");
  await page.waitForSelector("dialog", { state: "detached" });
  await page.keyboard.press("Shift+F2");
  await page.keyboard.press("Shift+E");
  await page.click("#slide-place-1");
  await page.waitForSelector(".stop");
  return page;
}

/** The number and the text of each stop that the editor says is shown. */
async function edited(page) {
  const read = (tiles) => tiles.map((it) => `${it.querySelector("b").textContent} ${it.querySelector("textarea").value}`);
  return (await page.locator(".stop:not(.is-left-out)").evaluateAll(read)).map((it) => plain(it.replace("Stop ", "")));
}

/** Checks that the talk and the handout have the stops of the editor, and returns the reader's page. */
async function assertAgreement(page) {
  const expected = await edited(page);
  const reader = await synod.openPage({ hash: (await page.inputValue("#deck-link")).split("#")[1] });
  await showHandout(reader);
  const read = (all) => all.map((it) => `${it.firstChild.textContent} ${it.lastChild.textContent}`);
  const printed = await reader.locator(".handout figcaption").evaluateAll(read);
  assert.deepEqual(printed.map(plain), expected.map((it) => `1.${it}`));
  await reader.evaluate(() => dispatchEvent(new Event("afterprint")));
  assert.equal((await place(reader)).pause, `0/${expected.length}`);
  for (const stop of expected) {
    const { pause, text } = await forward(reader);
    assert.equal(plain(`${pause} ${text}`), stop.replace(" ", `/${expected.length} `));
  }
  return reader;
}

test("the editor, the talk, the handout and the address number generated stops alike", async () => {
  const page = await editCrash();
  assert.equal(await page.inputValue("#slide-subtitle"), "");
  const names = await page.locator(".stop-name").allTextContents();
  assert.deepEqual(names.slice(0, 5).map((it) => it.split(" ")[2]), Array(5).fill("Generated"));
  assert.equal(names.filter((it) => it.split(" ")[2] === "Caption").length, 1);
  assert.equal(await page.locator(".stop .thumbnail > svg").count(), names.length);
  await page.check("#slide-stop-4-start");
  await eventually.equal(async () => (await edited(page)).length, names.length - 4);
  await screenshot(page, "stops");
  assert.deepEqual(await axe(page), []);

  const reader = await assertAgreement(page);
  // This is a generated stop, whose number happens to be that of the last pause point.
  await reader.keyboard.press("PageUp");
  await reader.keyboard.press("PageUp");
  await eventually.match(() => reader.evaluate(() => location.hash), new RegExp(`&stop=${names.length - 6}$`));
  const left = await place(reader);
  await reader.reload();
  await isReady(reader);
  assert.deepEqual(await place(reader), left);
  await reader.done();
  await page.done();
});

test("an author drops and rewords inherited and generated stops", async () => {
  const page = await editCrash();
  const before = await edited(page);
  await page.focus("#slide-stop-4");
  await page.keyboard.press("ControlOrMeta+a");
  await page.keyboard.type("Pull the plug on c3.");
  for (const tile of [0, 1, 3, 6, 1]) {
    await page.focus(`#slide-stop-${tile}-keep`);
    await page.keyboard.press("Space");
  }
  const texts = before.map((it) => it.replace(/^\d+ /, "")).with(4, "Pull the plug on c3.");
  const kept = texts.map((it, tile) => `${tile + 1} ${it}`).filter((_, tile) => ![0, 3, 6].includes(tile));
  await eventually.deepEqual(() => edited(page), kept);
  assert.ok(kept.some((it) => it.endsWith(OWN)));
  assert.equal(await page.isVisible("#slide-dropped"), true);
  assert.deepEqual(await axe(page), []);
  await page.done();
});
