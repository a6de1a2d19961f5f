// Building a deck with the controls, and what happens to its draft.

import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";
import { chooseSystem, openSetUp } from "../lib/controls.mjs";
import { forward, isEnd, place } from "../lib/decks.mjs";
import { api, axe, isReady, screenshot, start } from "../lib/synod.mjs";
import { eventually } from "../lib/wait.mjs";

let synod;
before(async () => {
  synod = await start();
});
after(() => synod.stop());

const closed = (page) => page.waitForSelector("dialog", { state: "detached" });
const names = (page) => page.locator(".slide-grid b").allTextContents();

async function addPause(page, fields) {
  await page.keyboard.press("Shift+P");
  if (fields.question) {
    await page.click(".pause-question > summary");
  }
  for (const [id, text] of Object.entries(fields)) {
    await page.fill(`#pause-${id}`, text);
  }
  await screenshot(page, "add-pause");
  await page.click("#pause-add");
  await closed(page);
}

/** Every stop of the open deck, with the digest of its run. */
async function stops(page) {
  const seen = [];
  for (let stop = await place(page); ; stop = await forward(page)) {
    // The author's talk ends in the editor, and the reader's at its start.
    const button = isEnd(stop) ? "" : stop.button;
    seen.push({ ...stop, button, digest: stop.pause === "" ? null : await api(page).digest() });
    if (isEnd(stop)) {
      return seen;
    }
  }
}

test("a three-slide talk with a question opens from its link with the same runs and pauses", async () => {
  const page = await synod.openPage();
  await api(page).pause();
  await api(page).seek(500_000);
  const asked = await api(page).digest();
  const choices = { "choice-1": "A follower", "choice-2": "Nobody" };
  await addPause(page, { question: "Who leads next?", answer: "A follower takes over.", ...choices });
  assert.deepEqual(await page.locator(".choice > :last-child").allTextContents(), Object.values(choices));
  await api(page).seek(550_000);
  await page.keyboard.press("F8");
  await page.waitForSelector("#do-back-to-plan");
  await page.keyboard.press("Shift+F2");
  // The author's fault is now part of the slide, and no departure from it.
  await page.waitForSelector("#do-back-to-plan", { state: "detached" });
  await chooseSystem(page, "paxos");
  await api(page).pause();
  await api(page).seek(60_000);
  await addPause(page, { caption: "The acceptors reply." });
  await page.keyboard.press("Shift+F2");
  await page.click("role=button[name='Tools']");
  await page.click("#tools >> text=Your talk");
  await page.fill("#deck-title", "Two ways to agree");
  await page.click("#deck-add");
  await page.click("#deck-add-card");
  await page.locator("#slide-title").pressSequentially("Hello all");
  await page.fill("#slide-notes", "Wait for silence.");
  await screenshot(page, "deck-editor");
  assert.deepEqual(await axe(page), []);
  await page.dblclick("#slide-earlier");
  const order = await names(page);
  assert.equal(order[0], "Hello all");
  await page.click("#slide-place-2");
  await page.click("#slide-remove");
  await eventually.equal(async () => (await names(page)).length, 2);
  await page.keyboard.press("ControlOrMeta+z");
  await eventually.deepEqual(() => names(page), order);

  await page.reload();
  await isReady(page);
  await page.keyboard.press("Shift+E");
  await eventually.deepEqual(() => names(page), order);
  const link = await page.inputValue("#deck-link");
  await page.getByLabel("Include speaker notes").check();
  await eventually.ok(async () => link.length < (await page.inputValue("#deck-link")).length, "the notes are added on request");
  await page.click("#do-present-draft");
  await closed(page);
  const presented = await stops(page);
  const pauses = presented.filter((stop) => /^[1-9]/.test(stop.pause));
  const authored = ["Who leads next?", "A follower takes over.", "The acceptors reply."];
  const own = pauses.filter((stop) => authored.includes(stop.text));
  assert.deepEqual(own.map((stop) => stop.text), authored);
  assert.equal(own[0].digest, asked);
  const outcome = pauses[pauses.indexOf(own[1]) - 1];
  assert.match(outcome.text, /took over/);
  assert.equal(own[1].digest, outcome.digest, "the answer is at the outcome of the fault");

  const reader = await synod.openPage({ hash: link.split("#")[1] });
  assert.deepEqual(await stops(reader), presented);
  await reader.done();
  await page.done();
});

test("pauses go to the edited slide through a reload and Back, and move nothing", async () => {
  const page = await synod.openPage({ hash: "make" });
  await page.click("#start-empty");
  assert.equal(await page.isDisabled("#do-present-draft"), true);
  await page.click("#deck-add-card");
  await page.click("#deck-add");
  await page.click("#deck-add-run");
  await closed(page);
  await page.click(".playground-bar #do-add-to-deck");
  await api(page).pause();
  await api(page).seek(3_700_000);
  const boxes = () => Promise.all([".stage-room", ".key-table"].map((part) => page.locator(part).boundingBox()));
  const before = await boxes();
  await addPause(page, { caption: "One." });
  assert.deepEqual(await boxes(), before);

  await page.keyboard.press("Shift+P");
  await page.fill("#pause-caption", "Half a thou");
  await page.keyboard.press("Escape");
  await closed(page);
  await page.reload();
  await isReady(page);
  await page.keyboard.press("Shift+P");
  assert.equal(await page.inputValue("#pause-caption"), "Half a thou");
  await page.click("#pause-clear");
  await eventually.equal(() => page.inputValue("#pause-caption"), "");
  await page.keyboard.press("Escape");
  await closed(page);
  await page.evaluate(() => (location.hash = "scenario=duel"));
  await page.waitForSelector(".edited-slide", { state: "detached" });
  await page.goBack();
  await page.waitForSelector(".edited-slide >> text=Slide 2 of your talk");
  await api(page).seek(3_900_000);
  await addPause(page, { caption: "Two." });
  await page.click("#do-present");
  await page.waitForSelector(".is-lecture.has-card");
  assert.deepEqual((await stops(page)).slice(1).map((stop) => stop.text), ["One.", "Two."]);
  // A click so soon after a stop is ignored, because no person could have seen the stop.
  await page.press("text=End the talk", "Enter");
  await page.waitForSelector("#deck-link");
  await page.done();
});

test("Present in a playground leads to the editor, and so does a click on a caption", async () => {
  const page = await synod.openPage({ hash: "play=raft" });
  await api(page).pause();
  await api(page).seek(500_000);
  await page.keyboard.press("F8");
  await page.click("#do-present");
  await page.click(".lecture-buttons #do-deck-editor");
  await page.click("#deck-add-open");
  await page.click("#slide-place-1");
  await page.click("#slide-open");
  await closed(page);
  assert.deepEqual((await api(page).state()).frame.faults, []);
  await forward(page);
  await page.click(".headline");
  assert.match(await page.inputValue("textarea:focus"), /crashes/);
  await page.done();
});

test("a story with named nodes continues on a new slide, where its partition can be healed", async () => {
  const page = await synod.openPage({ hash: "play=etcd" });
  await api(page).pause();
  await api(page).seek(3_500_000);
  await openSetUp(page);
  await page.click("#cluster-names");
  await page.fill("#rename-selected", "Frankfurt");
  await page.keyboard.press("Enter");
  await closed(page);
  await page.keyboard.press("Shift+F2");
  await page.waitForSelector(".edited-slide");
  await api(page).inject("partition s1 c1");
  await page.click("#slide-continue");
  await page.waitForSelector(".edited-slide >> text=Slide 2 of your talk");
  await page.waitForSelector("#edited-title:focus");
  await page.keyboard.type("The recovery");
  await page.waitForSelector("#verb-partition:has-text('Heal')");
  assert.deepEqual(await axe(page), []);
  await page.click("#verb-partition");
  await page.waitForSelector("#verb-partition:has-text('Heal')", { state: "detached" });
  await page.click("#slide-done");
  await eventually.deepEqual(() => names(page), ["etcd", "The recovery"]);
  await page.done();
});

test("a talk begins with a choice, gets slides from a search, and outlasts the next talk", async () => {
  const page = await synod.openPage({ hash: "make" });
  await page.waitForSelector(".talk-start");
  assert.deepEqual(await axe(page), []);
  await page.click("#start-empty");
  await page.fill("#slide-search", "two leaders");
  const scenario = page.locator(".deck-side .gallery-card:has-text('Scenario ·')").first();
  const titles = [await scenario.locator("b").textContent(), "A tree of znodes"];
  await scenario.click();
  await page.fill("#slide-search", titles[1]);
  await page.click(".deck-side .gallery-card:has-text('ZooKeeper in 20 minutes')");
  await eventually.deepEqual(() => names(page), titles);
  await eventually.equal(() => page.locator(".slide-grid .thumbnail > svg").count(), 2);
  assert.deepEqual(await axe(page), []);

  await page.click("#do-new-talk");
  await page.click("#talk-continue");
  assert.deepEqual(await names(page), titles);
  await page.click("#do-new-talk");
  await page.click("#start-lesson-paxos");
  await eventually.equal(() => page.inputValue("#deck-title"), "Paxos in 20 minutes");
  await page.waitForSelector("dialog >> text=Your earlier talk is kept");
  await page.click("#deck-restore");
  assert.deepEqual(await names(page), titles);
  await page.done();
});

test("a slide moves by a drag or by keys, and a slip only selects it", async () => {
  const page = await synod.openPage();
  const deck = `deck = 1\n${[..."abc"].map((title) => `[[slide]]\ntitle = "${title}"\n`).join("")}`;
  await page.evaluate((deck) => localStorage.setItem("synod.deck", deck), deck);
  await page.keyboard.press("Shift+E");
  const order = async () => (await names(page)).join("");
  const { x, y, width } = await page.locator("#slide-place-1").boundingBox();
  const drag = async (distance, key) => {
    await page.mouse.move(x + width - 2, y + 60);
    await page.mouse.down();
    await page.mouse.move(x + width - 2 + distance, y + 60, { steps: 4 });
    if (key) {
      await page.keyboard.press(key);
    }
    await page.mouse.up();
  };
  await drag(1.6 * width);
  await eventually.equal(order, "bca");
  await drag(1.6 * width, "Escape");
  await eventually.equal(order, "bca");
  assert.equal(await page.locator(".deck-side").count(), 0);
  await drag(17);
  await eventually.equal(() => page.inputValue("#slide-title"), "b");
  for (const [key, expected] of [["Shift+ArrowRight", "cba"], ["Shift+End", "cab"], ["ArrowLeft", "cab"], ["Delete", "cb"]]) {
    await page.keyboard.press(key);
    await eventually.equal(order, expected, key);
  }
  assert.equal(await page.inputValue("#slide-title"), "b");
  await page.press("#deck-side-close", "Enter");
  await page.waitForSelector("#slide-place-2:focus");
  await page.done();
});

test("a shared question stops the run by default", async () => {
  const page = await synod.openPage();
  await api(page).open('lab = "raft"\n[[action]]\nat = "5ms"\nask = "Who times out first?"\n');
  const hash = (await api(page).link(false)).split("#")[1];
  assert.doesNotMatch(hash, /pauses=on/);
  const reader = await synod.openPage({ hash });
  await reader.waitForSelector(".question");
  assert.equal((await api(reader).state()).playing, false);
  await reader.done();
  await page.done();
});

test("a damaged deck names its slide, and the draft is kept", async () => {
  const page = await synod.openPage();
  await page.keyboard.press("Shift+F2");
  const damaged = 'deck = 1\n[[slide]]\ntitle = "One"\n[[slide]]\nsenario = "duel"\n';
  const error = "Line 5: unknown field `senario`; did you mean `scenario`? (slide 2)";
  assert.deepEqual(await api(page).open(damaged), { ok: false, error });
  await page.keyboard.press("Shift+E");
  await page.click("#do-deck-as-text");
  await page.fill("#editor-text", damaged);
  await page.click("#do-apply");
  await eventually.equal(() => page.textContent("#editor-wrong"), error);
  await page.reload();
  await isReady(page);
  await page.keyboard.press("Shift+E");
  await page.click("#do-deck-as-text");
  assert.equal(await page.inputValue("#editor-text"), damaged);
  await page.fill("#editor-text", damaged.replace('senario = "duel"', 'scenario = "dual"'));
  await page.click("#do-apply");
  await eventually.match(() => page.textContent("#editor-wrong"), /^Line 4: Slide 2: Unknown scenario/);
  await page.fill("#editor-text", damaged.replace("senario", "scenario"));
  await page.click("#do-apply");
  await eventually.equal(async () => (await names(page)).length, 2);
  await page.click("#deck-undo");
  await eventually.equal(async () => (await names(page)).length, 1);
  await page.done();
});

test("a copy of a built-in deck keeps the deck that it replaces, also after a reload", async () => {
  const page = await synod.openPage({ hash: "deck=paxos&slide=one-ballot" });
  await page.keyboard.press("Shift+F2");
  await page.click("#dialog-close");
  await closed(page);
  for (let copy = 0; copy < 2; copy += 1) {
    await page.keyboard.press("o");
    await page.click("text=Edit a copy");
    await eventually.equal(() => page.inputValue("#deck-title"), "Paxos in 20 minutes");
    await page.reload();
    await isReady(page);
  }
  await page.keyboard.press("Shift+E");
  await page.click("#deck-restore");
  await eventually.equal(async () => (await names(page)).length, 1);
  await page.done();
});

test("if storage is full, the page says so and offers the file", async () => {
  const refuse = () => {
    Storage.prototype.setItem = () => {
      throw new DOMException("full", "QuotaExceededError");
    };
  };
  const page = await synod.openPage({ prepare: (page) => page.addInitScript(refuse) });
  await page.keyboard.press("Shift+F2");
  await page.waitForSelector("text=storage is full or denied");
  const asks = await page.evaluate(() => {
    const event = Object.defineProperty(new Event("beforeunload", { cancelable: true }), "returnValue", { value: "", writable: true });
    dispatchEvent(event);
    return [event.defaultPrevented, event.returnValue !== ""];
  });
  assert.deepEqual(asks, [true, true], "new and old browsers ask before the page is left");
  const [download] = await Promise.all([page.waitForEvent("download"), page.click("#do-save-deck")]);
  assert.match(readFileSync(await download.path(), "utf8"), /^deck = 1\n[^]*\[slide\.run\]/);
  await page.done();
});

test("a deck that is too long for a link survives a reload, and is offered as a file", async () => {
  const noise = (seed) => createHash("shake256", { outputLength: 900 }).update(seed).digest("hex");
  const slides = [..."abcdefghij"].map((name) => `[[slide]]\ntitle = "${name}"\nnotes = "${noise(name)}"\n`);
  const page = await synod.openPage();
  await api(page).open(`deck = 1\n${slides.join("")}`);
  await forward(page);
  await page.reload();
  await isReady(page);
  assert.equal((await place(page)).slide, "2 of 10");
  await page.keyboard.press("l");
  await page.click("#share-whole-deck");
  await page.check("#include-notes");
  await Promise.all([page.waitForEvent("download"), page.click("#do-save-deck")]);
  await page.waitForSelector("dialog >> text=too long for a link");
  await page.done();
});

test("a text that is too long stays whole in its field, with a message", async () => {
  const page = await synod.openPage();
  const long = "word ".repeat(500).trim();
  const assertRefused = async (field, message) => {
    await eventually.match(() => page.innerText("dialog"), message, field);
    assert.equal(await page.inputValue(field), long, field);
  };
  await page.keyboard.press("Shift+E");
  await page.click("#deck-add-card");
  await page.fill("#slide-notes", long);
  await assertRefused("#slide-notes", /2499 characters; the maximum is 2000/);
  await page.fill("#slide-title", "Another field");
  await assertRefused("#slide-notes", /2499 characters/);
  await page.fill("#slide-notes", "Shorter");
  await page.waitForSelector(".too-long", { state: "detached" });
  assert.match(await page.evaluate(() => localStorage.getItem("synod.deck")), /Shorter/);

  for (const [key, field, submit, max] of [["l", "#share-title", false, 80], ["Shift+P", "#pause-caption", true, 200]]) {
    await page.keyboard.press("Escape");
    await page.waitForSelector("dialog", { state: "detached" });
    await page.keyboard.press(key);
    if (key === "l") {
      await page.click("#share-show-more");
    }
    await page.fill(field, long);
    if (submit) {
      await page.press(field, "Enter");
    }
    await assertRefused(field, new RegExp(`2499 characters.* ${max}`));
  }
  await page.done();
});
