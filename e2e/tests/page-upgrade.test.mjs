// What an earlier release left in the browser opens whole.
//
// A fixture has some tabs as the page of its release left them: the address, the history state and both storages,
// with the digest on screen. Nothing rewrites these files: if a test here fails, fix the code.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";
import { choose, openExercises, openSetUp } from "../lib/controls.mjs";
import { place } from "../lib/decks.mjs";
import { api, hasStarted, isReady, start } from "../lib/synod.mjs";
import { pick } from "../lib/tier.mjs";
import { pressRun } from "../lib/user-node.mjs";
import { eventually, until } from "../lib/wait.mjs";

const fixture = (commit) => JSON.parse(readFileSync(new URL(`../fixtures/storage-${commit}.json`, import.meta.url), "utf8"));
const RELEASE_C90AD958 = fixture("c90ad958");
const RELEASE_6C36164C = fixture("6c36164c");
const RELEASE_C3476A0C = fixture("c3476a0c");
const RELEASE_594F76A2 = fixture("594f76a2");
const RELEASE_4B165C9D = fixture("4b165c9d");
const RELEASE_20E97747 = fixture("20e97747");
const RELEASE_7D0A0F5B = fixture("7d0a0f5b");
const RELEASE_E56EF81F9 = fixture("e56ef81f9");
const CODE = ".code-editor textarea";

let synod;
before(async () => {
  synod = await start();
});
after(() => synod.stop());

const slides = (page) => page.locator(".slide-grid b").allTextContents();
const versions = (page) => page.locator(".versions li > span").allTextContents();

/** Loads a page that finds what a released tab has left. */
function loadReleased({ hash, state = null, local, session }, options) {
  const fill = ({ state, local, session }) => {
    history.replaceState(state, "");
    Object.assign(localStorage, local);
    Object.assign(sessionStorage, session);
  };
  return synod.openPage({ ...options, hash, prepare: (page) => page.addInitScript(fill, { state, local, session }) });
}

/** The same, but the default tier saves the load: it starts the program of a kept page again, as `reuse.mjs` does. */
async function openReleased(tab, { home = false, ...options } = {}) {
  if (pick(false, true)) {
    return loadReleased(tab, { home, ...options });
  }
  const page = await synod.openPage({ mayHaveRunCode: true, ...options, home: true });
  const startAgain = ({ hash = "", state = null, local, session }) => {
    history.replaceState(state, "", location.pathname + hash.replace(/^#?(?=.)/, "#"));
    sessionStorage.clear();
    Object.assign(localStorage, local);
    Object.assign(sessionStorage, session);
    delete window.synod;
    window.synodShell.restart();
  };
  await page.evaluate(startAgain, tab);
  await (home ? hasStarted(page) : isReady(page));
  return page;
}

test("the run, drafts and preferences that c90ad958 stored open whole", async () => {
  const page = await openReleased(RELEASE_C90AD958.run);
  assert.equal(await api(page).digest(), RELEASE_C90AD958.run.digest);
  assert.equal(await page.getAttribute("html", "data-theme"), "dark");
  await page.keyboard.press("e");
  assert.equal(await page.locator("dialog").count(), 0, "single keys are off");
  await page.click("#tools-button");
  await page.click("#tools >> text=Your talk");
  assert.deepEqual(await slides(page), ["Welcome", "Stored run"]);
  await page.click("#slide-place-1");
  assert.equal(await page.inputValue("#slide-notes"), "Line one.\nLine two.");
  await page.click("#deck-restore");
  assert.deepEqual([await slides(page), await versions(page)], [["Old card"], ["“This year’s talk”, 2 slides"]]);
  await page.click("#do-deck-as-text");
  assert.equal(await page.inputValue("#editor-text"), RELEASE_C90AD958.run.local["synod.editor"]);
  await page.done();
});

test("a long deck that c90ad958 kept in its tab opens at its slide", async () => {
  const page = await openReleased(RELEASE_C90AD958.longDeck);
  assert.equal((await place(page)).slide, "2 of 10");
  await page.done();
});

test("the suspended run, drafts and preferences that 6c36164c stored open whole", async () => {
  const { run } = RELEASE_6C36164C;
  // Without its address, the run can only come from the storage.
  const page = await openReleased({ ...run, hash: "" });
  assert.equal(await api(page).digest(), run.digest);
  assert.deepEqual((await api(page).state()).frame.faults.map((fault) => fault.text), run.faults);
  await page.waitForSelector("#do-back-to-plan");
  assert.equal(await page.getAttribute("html", "data-theme"), "dark");
  await page.keyboard.press("e");
  assert.equal(await page.locator("dialog").count(), 0, "single keys are off");

  await choose(page, "tools", "editor");
  assert.equal(await page.inputValue("#editor-text"), run.session["synod.editor"]);
  await page.click("#editor-restore");
  assert.equal(await page.inputValue("#editor-text"), 'title = "From another tab');
  await page.click("#dialog-close");

  await choose(page, "tools", "deck-editor");
  assert.deepEqual(await slides(page), ["Welcome", "Stored run"]);
  await page.click("#slide-place-1");
  assert.equal(await page.inputValue("#slide-notes"), "Line one.\nLine two.");
  await page.click("#deck-restore");
  assert.deepEqual([await slides(page), await versions(page)], [["Old card"], ["“This year’s talk”, 2 slides"]]);
  await page.done();
});

test("a new tab gets the editor's text and the choices that 6c36164c stored", async () => {
  const { local } = RELEASE_6C36164C.run;
  const page = await openReleased({ local, session: {} });
  await choose(page, "tools", "editor");
  assert.equal(await page.inputValue("#editor-text"), local["synod.editor"]);
  await page.click("#dialog-close");
  await api(page).openPaused("#scenario=duel");
  await page.click("#more-button");
  assert.equal(await page.getByLabel("Wait at stops").isChecked(), false);
  await page.done();
});

test("a long run that 6c36164c kept in its tab opens, also without the history state", async () => {
  const { longRun } = RELEASE_6C36164C;
  const page = await openReleased(longRun);
  assert.equal(await api(page).digest(), longRun.digest);
  await page.done();

  // WebKit drops the history state on a reload.
  const reloaded = await synod.openPage({ hash: longRun.hash, mayHaveRunCode: true });
  await reloaded.addInitScript((session) => {
    history.replaceState(null, "");
    sessionStorage.clear();
    Object.assign(sessionStorage, session);
  }, longRun.session);
  await reloaded.reload();
  await isReady(reloaded);
  assert.equal(await api(reloaded).digest(), longRun.digest);
  await reloaded.done();
});

test("a slide with a fault, of a long deck that 6c36164c kept in its tab, opens at its moment", async () => {
  const { changedSlide } = RELEASE_6C36164C;
  const page = await openReleased(changedSlide);
  assert.equal(await api(page).digest(), changedSlide.digest);
  assert.equal((await place(page)).slide, "6 of 6");
  await page.keyboard.press("Shift+F9");
  await eventually.equal(async () => (await place(page)).text, "One.");
  await page.done();
});

test("the exercise, code and progress that 6c36164c stored open whole", async () => {
  const page = await openReleased(RELEASE_6C36164C.code, { mayHaveRunCode: false });
  await pressRun(page);
  await eventually.equal(() => api(page).digest(), RELEASE_6C36164C.code.digest);
  assert.match(await page.innerText("#task"), /Return it\./);
  assert.match(await page.inputValue(CODE), /^\/\/ Café\n[^]*answer\(node, request\);\n}\n$/);
  await page.click(".file-tab:has-text('answer.js')");
  assert.match(await page.inputValue(CODE), /^exports\.answer = .*;\n$/);
  await page.click("#code-menu-button");
  await page.click("#code-restore");
  assert.equal(await page.inputValue(CODE), "// An earlier attempt\n");

  await api(page).open("#exercise=raft/election");
  await eventually.equal(() => page.inputValue(CODE), "// My election\n");
  await openExercises(page);
  assert.match(await page.innerText("#exercise-quiz"), /passed/i);
  await page.done();
});

test("a run that crashed in 6c36164c reopens at its moment", async () => {
  // Only a load makes the shell read the moment.
  const page = await loadReleased(RELEASE_6C36164C.crashed);
  assert.equal(await api(page).digest(), RELEASE_6C36164C.crashed.digest);
  await page.done();
});

test("the run with a problem, and the width of the workbench, that c3476a0c stored open whole", async () => {
  const { problem } = RELEASE_C3476A0C;
  // Without its address, the run can only come from the storage.
  const page = await openReleased({ ...problem, hash: "" }, { mayHaveRunCode: false });
  await pressRun(page);
  await eventually.equal(() => api(page).digest(), problem.digest);
  assert.ok((await api(page).state()).frame.invariants.some((invariant) => invariant.name === "Monotonic Level"));
  assert.equal(await page.getAttribute("#resize-workbench", "aria-valuenow"), problem.width);
  await page.done();
});

test("the home page, the place in a lesson and the draft for its exercise that c3476a0c stored open whole", async () => {
  const { home, lessonDraft } = RELEASE_C3476A0C;
  const page = await openReleased({ ...home, local: { ...home.local, ...lessonDraft.local } }, { home: true });
  assert.ok(await page.isVisible("#home-crash"));
  await page.click("#do-lessons");
  await page.click("#deck-raft");
  await eventually.match(() => page.url(), /slide=replicated-state-machines/);
  await api(page).open("#exercise=gossip/counter");
  await eventually.equal(() => page.inputValue(CODE), "// My counter\n");
  await page.done();
});

test("the edited slide, its half-typed caption and the Undo that 594f76a2 stored open whole", async () => {
  const { editedSlide } = RELEASE_594F76A2;
  const page = await openReleased(editedSlide);
  assert.equal(await api(page).digest(), editedSlide.digest);
  await page.waitForSelector(".edited-slide >> text=Slide 2 of your talk");
  await page.keyboard.press("Shift+P");
  assert.equal(await page.inputValue("#pause-caption"), "Half a thou");
  await page.click("#dialog-close");
  await page.keyboard.press("Shift+E");
  await eventually.deepEqual(() => slides(page), ["Welcome", "A cluster of five"]);
  const hasFault = () => page.evaluate(() => localStorage.getItem("synod.deck").includes("crash s1"));
  assert.ok(await hasFault());
  await page.click("#deck-undo");
  await eventually.equal(hasFault, false);
  await page.done();
});

test("the talk that 594f76a2 was presenting opens at its stop", async () => {
  const { presented } = RELEASE_594F76A2;
  const page = await openReleased({ ...presented, hash: "" });
  assert.equal(await api(page).digest(), presented.digest);
  await page.waitForSelector(".is-lecture >> text=All is well.");
  await page.done();
});

test("a new tab gets the choice of all controls and the linked exercise that 594f76a2 stored", async () => {
  const { allControls, linkedExercise } = RELEASE_594F76A2;
  const local = { ...allControls.local, ...linkedExercise.local };
  const page = await openReleased({ hash: "scenario=duel", local, session: {} });
  await page.waitForSelector(".drawer");
  await page.evaluate(() => (location.hash = "exercise=tickets/dispenser"));
  await eventually.match(() => page.innerText("#task"), /No two requests may get the same one/);
  await page.done();
});

const names = async (page) => (await api(page).state()).frame.scene.actors.flatMap((actor) => actor.display_name ?? []);

test("the playground that 4b165c9d stored opens with its names and its fault", async () => {
  const { playground } = RELEASE_4B165C9D;
  const page = await openReleased({ ...playground, hash: "" });
  assert.equal(await api(page).digest(), playground.digest);
  assert.deepEqual(await names(page), ["scheduler A"]);
  await page.waitForSelector(".is-playground");
  await page.done();
});

test("the recorded slide, its half-typed question and the table that 4b165c9d stored open whole", async () => {
  const { editedSlide } = RELEASE_4B165C9D;
  const page = await openReleased(editedSlide);
  assert.equal(await api(page).digest(), editedSlide.digest);
  assert.deepEqual(await names(page), ["Frankfurt", "東京"]);
  await page.keyboard.press("Shift+P");
  assert.equal(await page.inputValue("#pause-question"), "Who leads next?");
  assert.equal(await page.inputValue("#pause-answer"), "A follower.");
  await page.click("#dialog-close");
  await page.keyboard.press("Shift+E");
  await page.click("#slide-place-1");
  assert.match(await page.inputValue("#slide-rows"), /Latency *\| *2 ms *\| *120 ms/);
  await page.done();
});

test("the talk that 4b165c9d was presenting gets its speaker window, its clock and its arrows back", async () => {
  // While the page is opening a window, it cannot answer whether it is ready.
  const page = await loadReleased(RELEASE_4B165C9D.presented, { ready: false });
  const speaker = await until(() => {
    const [, popup] = page.context().pages();
    assert.ok(popup, "the speaker window opens");
    return popup;
  });
  await eventually.match(() => speaker.textContent("#speaker-clock"), /^1[23]:\d\d$/);
  await isReady(page);
  await page.waitForSelector(".is-lecture table >> text=120 ms");
  await page.keyboard.press("ArrowDown");
  await eventually.equal(async () => (await place(page)).slide, "2 of 3");
  await page.done();
});

test("the link in an embed of 4b165c9d lets the arrows move between stops", async () => {
  const { arrows } = JSON.parse(readFileSync(new URL("../fixtures/site-4b165c9d.json", import.meta.url), "utf8"));
  const hash = /<synod-run src="[^#]*#([^"]*)"/.exec(arrows.snippet)[1].replaceAll("&amp;", "&");
  const page = await synod.openPage({ hash, mayHaveRunCode: true });
  assert.equal(await api(page).digest(), arrows.digest);
  await page.keyboard.press("ArrowLeft");
  await eventually.equal(() => api(page).digest(), arrows.digestAfterArrowLeft);
  await page.done();
});

test("the logs that were being typed in 7d0a0f5b are still in the dialog", async () => {
  const page = await openReleased(RELEASE_7D0A0F5B.givenDraft);
  await openSetUp(page);
  await page.click("#do-given");
  assert.equal(await page.inputValue("#given-text"), "S1: 1 1 2\nS2: 1 1\nS3: 1");
  await page.done();
});

test("the given logs and the hidden answer that 20e97747 stored open whole", async () => {
  const { givenLogs } = RELEASE_20E97747;
  const page = await openReleased({ ...givenLogs, hash: "" });
  assert.equal(await api(page).digest(), givenLogs.digest);
  await openSetUp(page);
  await page.click("#do-given");
  assert.equal(await page.inputValue("#given-text"), "s1: 1 1 2\ns2: 1\ns3: -");
  assert.equal(await page.innerText("#given-hide"), "Show the answers");
  await page.done();
});

test("the solved level that e56ef81f9 stored opens solved", async () => {
  const { solvedLevel } = RELEASE_E56EF81F9;
  const page = await openReleased(solvedLevel);
  await eventually.match(() => page.textContent("#challenge-goal"), /^✓ Solved in 2 moves/);
  assert.equal(await api(page).digest(), solvedLevel.digest);
  await page.done();

  const home = await openReleased({ local: solvedLevel.local, session: {} }, { home: true });
  await eventually.match(() => home.textContent("body"), /1 solved/);
  await home.done();
});

test("the whiteboard that e56ef81f9 stored at an earlier move has all its moves", async () => {
  const { earlierMove } = RELEASE_E56EF81F9;
  const page = await openReleased({ ...earlierMove, hash: "" });
  assert.equal(await api(page).digest(), earlierMove.digest);
  await eventually.equal(() => page.locator(".made-move").count(), earlierMove.moves);
  await page.done();
});

/** The file that Share saves, first for an audience and then with the box ticked. */
async function sharedFiles(page, button) {
  const files = [];
  for (const isTicked of [false, true]) {
    await page.setChecked("#include-notes", isTicked);
    const [download] = await Promise.all([page.waitForEvent("download"), page.click(button)]);
    files.push(readFileSync(await download.path(), "utf8"));
  }
  return files;
}

test("a bookmark from e56ef81f9 finds its notes and solutions, and Share's file has them only if asked", async () => {
  const { hash, local } = RELEASE_E56EF81F9.talk;
  const page = await openReleased({ hash, local, session: {} });
  await page.click("#do-share");
  await page.click("#share-whole-deck");
  await page.click("#share-show-more");
  const [forAudience, own] = await sharedFiles(page, "dialog #do-save-deck");
  assert.doesNotMatch(forAudience, /Let them try|heard by/);
  assert.match(own, /Line one.*Let them try.*timeout s3 heard by s2/s);
  await page.done();
});

test("the challenge that its author had begun in e56ef81f9 keeps its solution and the attempt", async () => {
  const { ownChallenge } = RELEASE_E56EF81F9;
  const page = await openReleased(ownChallenge);
  assert.equal(await api(page).digest(), ownChallenge.digest);
  await page.click("#do-share");
  await page.click("#share-show-more");
  const [forAudience, own] = await sharedFiles(page, "dialog #do-save");
  assert.doesNotMatch(forAudience, /heard by/);
  assert.match(own, /solution = .*\[\[intervention\]\]/s);
  await page.done();
});
