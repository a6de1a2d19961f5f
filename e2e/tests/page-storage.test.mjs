// No work is lost: runs and drafts survive a reload, Back and Forward, and a second tab.

import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { after, before, test } from "node:test";
import { place } from "../lib/decks.mjs";
import { betweenFrames } from "../lib/playback.mjs";
import { restart } from "../lib/reuse.mjs";
import { api, axe, isReady, saveData, screenshot, start, variants, SIZES } from "../lib/synod.mjs";
import { pick } from "../lib/tier.mjs";
import { eventually, settleAfterInput, trackDownloads } from "../lib/wait.mjs";

const FIRST_SERVERS = { raft: "s1", zookeeper: "s1", etcd: "s1", paxos: "s1", multipaxos: "s1", pbft: "s1", redis: "s1", registry: "r1" };

let synod;
before(async () => {
  synod = await start();
});
after(() => synod.stop());

const faults = async (page) => (await api(page).state()).frame.faults.map((fault) => fault.text);
const slides = (page) => page.locator(".slide-grid b").allTextContents();
const versions = (page) => page.locator(".versions li > span").allTextContents();
/** The run without its moment: its settings, script and interventions. */
const run = (page) => api(page).link(false);

async function reload(page) {
  await page.reload();
  await isReady(page);
}

async function secondTab(page) {
  const tab = Object.assign(await page.context().newPage(), { complaints: [] });
  settleAfterInput(tab);
  for (const script of pick([saveData, trackDownloads], [])) {
    await tab.addInitScript(script);
  }
  await tab.goto(synod.server.url);
  await isReady(tab);
  return tab;
}

/** A new tab for a test that is done with this one. The default tier starts this one again, with only its local storage. */
async function nextTab(page) {
  if (pick(false, true)) {
    return secondTab(page);
  }
  await restart(page, synod.server.url, await page.evaluate(() => ({ ...localStorage })));
  await isReady(page);
  return page;
}

async function addCard(page, title) {
  await page.click("#deck-add");
  await page.click("#deck-add-card");
  await page.fill("#slide-title", title);
  await page.click("#deck-side-close");
}

test("a fault survives a reload during play", async () => {
  const page = await synod.openPage();
  // The page has to download the registry before it can restore its run.
  for (const [system, server] of Object.entries(pick({ registry: "r1" }, FIRST_SERVERS))) {
    await api(page).openPaused(`system = "${system}"\n`);
    await api(page).seek(200_000);
    await api(page).play();
    assert.deepEqual(await api(page).inject(`crash ${server}`), { ok: true, error: null }, system);
    const expected = await run(page);
    await reload(page);
    assert.equal(await run(page), expected, system);
    assert.deepEqual(await faults(page), [`${server} is down`], system);
  }
  await page.done();
});

test("a typed scenario survives a reload during play, and goes on playing", async () => {
  const page = await synod.openPage({ hash: "scenario=duel" });
  await page.keyboard.press("e");
  await page.fill("#editor-text", 'lab = "etcd"\ntitle = "My own run"\n');
  await page.click("#do-apply");
  await reload(page);
  assert.equal(await page.title(), "My own run · Synod");
  assert.equal((await api(page).state()).playing, true);
  await page.keyboard.press("e");
  assert.match(await page.inputValue("#editor-text"), /My own run/);
  await page.done();
});

const TYPED = 'system = "raft"\n# My notes for the lecture\ntitle = "My own run"';

/** The editor's text, and whether the editor says that another run is on screen. */
async function draft(page) {
  await page.keyboard.press("e");
  const shown = [await page.inputValue("#editor-text"), await page.isVisible("#editor-other-run")];
  await page.keyboard.press("Escape");
  await page.waitForSelector("dialog", { state: "detached" });
  return shown;
}

test("a typed scenario stays a draft as typed, whatever is on screen", async () => {
  const page = await synod.openPage();
  await page.keyboard.press("e");
  await page.fill("#editor-text", TYPED);
  await page.click("#do-apply");
  await page.waitForSelector("dialog", { state: "detached" });
  assert.deepEqual(await draft(page), [TYPED, false], "after running it");
  await reload(page);
  assert.deepEqual(await draft(page), [TYPED, false], "after a reload");
  await page.keyboard.press("g");
  await page.click(".gallery-card:visible >> nth=0");
  await page.waitForSelector(".learn", { state: "detached" });
  assert.deepEqual(await draft(page), [TYPED, true], "after another scenario");
  await page.goBack();
  await page.waitForSelector(".learn");
  await page.goBack();
  await eventually.equal(() => page.title(), "My own run · Synod");
  assert.deepEqual(await draft(page), [TYPED, false], "after Back");

  const tab = await nextTab(page);
  assert.deepEqual(await draft(tab), [TYPED, true], "in a new tab");
  await tab.keyboard.press("e");
  assert.deepEqual(await axe(tab), []);
  await tab.click("#do-retell");
  assert.doesNotMatch(await tab.inputValue("#editor-text"), /My own run/);
  await tab.click("#editor-restore");
  assert.equal(await tab.inputValue("#editor-text"), TYPED);
  await page.done();
});

test("each entry of the history keeps its own run", async () => {
  const page = await synod.openPage();
  await api(page).inject("crash s1");
  const first = await run(page);
  await page.evaluate(() => (location.hash = "scenario=duel"));
  await eventually.notEqual(() => run(page), first);
  await api(page).inject("crash s2");
  const second = await run(page);
  await page.goBack();
  await eventually.equal(() => run(page), first);
  await page.goForward();
  await eventually.equal(() => run(page), second);

  await api(page).inject("crash s3");
  const third = await run(page);
  await page.goto("about:blank");
  await page.goBack();
  await isReady(page);
  assert.equal(await run(page), third);
  await page.done();
});

const REPLACEMENTS = {
  "the editor": async (page) => {
    await page.keyboard.press("e");
    await page.fill("#editor-text", 'system = "paxos"\n');
    await page.click("#do-apply");
  },
  "a file": (page) => page.setInputFiles("#file-field", { name: "run.toml", mimeType: "text/plain", buffer: Buffer.from('system = "etcd"') }),
  "a deck": (page) => page.setInputFiles("#file-field", { name: "deck.toml", mimeType: "text/plain", buffer: Buffer.from('deck = 1\n[[slide]]\nscenario = "duel"') }),
  "an exercise": (page) => page.evaluate(() => (location.hash = "exercise=raft")),
  "a new seed": (page) => page.keyboard.press("Shift+F4"),
  "the end of the comparison": (page) => page.dispatchEvent("#do-alone", "click"),
};

test("Back returns to the runs that were replaced, and Forward to those that replaced them", async () => {
  const page = await synod.openPage({ hash: "scenario=leader-failover" });
  await api(page).pause();
  await api(page).seek(300_000);
  await api(page).inject("crash s1");
  const [original, digest] = [await run(page), await api(page).digest()];
  // `replaced_runs_can_be_restored` in `web/src/workspace/tests.rs` has a typed run, a deck and a new seed.
  for (const name of pick(["a file", "an exercise", "the end of the comparison"], Object.keys(REPLACEMENTS))) {
    await REPLACEMENTS[name](page);
    await eventually.notEqual(() => run(page), original, name);
    const replacement = await run(page);
    await page.goBack();
    await eventually.equal(() => run(page), original, name);
    await page.goForward();
    await eventually.equal(() => run(page), replacement, name);
    await page.goBack();
    await eventually.equal(() => api(page).digest(), digest, name);
  }
  await page.done();
});

test("Back returns to a replaced run without storage", async () => {
  const deny = () => Object.defineProperty(window, "sessionStorage", { get: () => null });
  const page = await synod.openPage({ prepare: (page) => page.addInitScript(deny) });
  await api(page).inject("crash s1");
  const original = await run(page);
  await page.keyboard.press("Shift+F4");
  await eventually.notEqual(() => run(page), original);
  await page.goBack();
  await eventually.equal(() => run(page), original);
  await page.done();
});

test("links, slides and scripts add no entries of their own to the history", async () => {
  const page = await synod.openPage();
  const entries = () => page.evaluate(() => history.length);
  const before = await entries();
  await page.evaluate(() => (location.hash = "deck=raft"));
  await eventually.match(async () => (await place(page)).slide, /^1 of/);
  await page.keyboard.press("PageDown");
  await eventually.match(async () => (await place(page)).slide, /^2 of/);
  await api(page).open("#scenario=duel");
  await reload(page);
  assert.equal(await entries(), before + 1);
  await page.done();
});

test("a link opens as it was sent, though this tab has changed the same run", async () => {
  const page = await synod.openPage({ hash: "scenario=duel" });
  const original = await run(page);
  await api(page).inject("crash s2");
  await eventually.match(() => page.evaluate(() => location.hash), /^#s=/);
  await page.evaluate(() => (location.hash = "scenario=duel"));
  await eventually.equal(() => run(page), original);
  await page.done();
});

test("the address of a playing run opens with its faults for someone else", async () => {
  const page = await synod.openPage();
  await api(page).inject("crash s1");
  await eventually.match(() => page.evaluate(() => location.hash), /^#s=/);
  assert.equal((await api(page).state()).playing, true);
  const [{ hash }, expected] = [new URL(page.url()), await run(page)];
  await page.done();
  const reader = await synod.openPage({ hash });
  assert.equal(await run(reader), expected);
  await reader.done();
});

test("a run that is too long for a link survives a reload", async () => {
  const noise = (seed) => createHash("shake256", { outputLength: 90 }).update(`${seed}`).digest("hex");
  const actions = Array.from({ length: 100 }, (_, index) => `[[action]]\nat = "${index + 10}s"\nsay = "${noise(index)}"\n`);
  const page = await synod.openPage();
  assert.deepEqual(await api(page).open(`system = "raft"\n${actions.join("")}`), { ok: true, error: null });
  await api(page).inject("crash s1");
  const expected = await run(page);
  assert.ok(8000 < expected.length);
  await eventually.match(() => page.evaluate(() => location.hash), /^#run=file/);
  await reload(page);
  assert.equal(await run(page), expected);
  const { hash } = new URL(page.url());
  await page.done();
  const reader = await synod.openPage({ hash });
  await reader.waitForSelector("text=too long for a link");
  await reader.done();
});

test("after a failure, a new run does not bring the saved one back", async () => {
  const page = await synod.openPage();
  await api(page).inject("crash s1");
  await page.evaluate(() => window.synodShell.fail("an assertion failed"));
  await Promise.all([page.waitForEvent("load"), page.getByText("Start a new run").dispatchEvent("click")]);
  await isReady(page);
  assert.deepEqual(await faults(page), []);
  await page.abandon();
});

test("both runs of a comparison open at their shared step", async () => {
  const page = await synod.openPage({ hash: "scenario=leader-failover" });
  await api(page).pause();
  const positions = async (page) => {
    const { frame, other_frame } = await api(page).state();
    return [frame, other_frame].map(({ position }) => [position.step, position.digest]).sort();
  };
  await betweenFrames(page, async () => {
    await api(page).seek(0);
    await api(page).back();
  });
  const shared = await positions(page);
  assert.ok(shared.every(([step]) => 0 < step));
  const hash = await api(page).link(true);
  await page.done();
  const reader = await synod.openPage({ hash });
  assert.deepEqual(await positions(reader), shared);
  await reader.done();
});

test("the page says when a correction has changed the run of a link", async () => {
  const page = await synod.openPage({ hash: "scenario=duel" });
  const link = await run(page);
  await api(page).open(link);
  assert.equal(await page.locator(".is-doubt").count(), 0);
  const other = link.replace(/&digest=(.)/, (_, digit) => `&digest=${digit === "0" ? "1" : "0"}`);
  await page.done();
  const reader = await synod.openPage({ hash: other });
  await eventually.match(() => reader.textContent(".is-doubt"), /correction .* has changed this run/);
  await screenshot(reader, "changed-link");
  await reader.done();
});

test("a deck follows another tab, whose edit is one step of Undo", async () => {
  const page = await synod.openPage();
  await page.keyboard.press("Shift+E");
  await addCard(page, "First");
  const tab = await secondTab(page);
  await tab.keyboard.press("Shift+E");
  await addCard(tab, "From B");
  await tab.close();
  await eventually.deepEqual(() => slides(page), ["First", "From B"]);
  await page.fill("#deck-title", "Shared");
  await page.click("#deck-undo");
  assert.deepEqual(await slides(page), ["First", "From B"]);
  await page.click("#deck-undo");
  await eventually.ok(async () => !(await slides(page)).includes("From B"));
  await page.keyboard.press("ControlOrMeta+Shift+z");
  await reload(page);
  await page.keyboard.press("Shift+E");
  assert.deepEqual([await slides(page), await versions(page)], [["First", "From B"], []]);
  await page.done();
});

test("typing stays in its slide when another tab moves that", async () => {
  const page = await synod.openPage();
  await page.keyboard.press("Shift+E");
  await addCard(page, "First");
  await page.click("#deck-add");
  await page.click("#deck-add-card");
  await page.fill("#slide-title", "Second");
  await page.evaluate(() => {
    localStorage.setItem("synod.deck", 'deck = 1\n[[slide]]\ntitle = "Second"\n[[slide]]\ntitle = "First"\n');
    dispatchEvent(new StorageEvent("storage"));
  });
  await eventually.deepEqual(() => slides(page), ["Second", "First"]);
  await page.keyboard.press("End");
  await page.keyboard.type(" part");
  await eventually.deepEqual(() => slides(page), ["Second part", "First"]);
  await page.done();
});

test("a deck that another tab changed unnoticed is kept beside this one", async () => {
  for (const [theme, size] of variants()) {
    const page = await synod.openPage({ theme, size: SIZES[size] });
    await page.keyboard.press("Shift+E");
    await addCard(page, "First");
    // A tab gets no event for its own writes, as a frozen tab gets none for those of others.
    await page.evaluate(() => localStorage.setItem("synod.deck", 'deck = 1\ntitle = "Theirs"\n[[slide]]\ntitle = "From B"\n'));
    await page.fill("#deck-title", "Ours");
    await page.waitForSelector("dialog >> text=Both are kept");
    assert.deepEqual(await versions(page), ["“Theirs”, 1 slide"]);
    await screenshot(page, `deck-conflict-${theme}-${size}`);
    assert.deepEqual(await axe(page), []);
    await page.click("#deck-restore");
    assert.deepEqual([await slides(page), await versions(page)], [["From B"], ["“Ours”, 1 slide"]]);
    await page.click(".versions >> text=Discard");
    await screenshot(page, `deck-discard-${theme}-${size}`);
    await page.click(".versions >> text=Delete permanently");
    assert.deepEqual(await versions(page), []);
    await page.done();
  }
});

test("each tab keeps its own text in the editor, and a new tab can reach both", async () => {
  const page = await synod.openPage();
  await page.keyboard.press("e");
  await page.fill("#editor-text", 'title = "A');
  const tab = await secondTab(page);
  await tab.keyboard.press("e");
  await tab.fill("#editor-text", 'title = "B');
  await reload(page);
  await page.keyboard.press("e");
  assert.deepEqual([await page.inputValue("#editor-text"), await versions(page)], ['title = "A', ["“B”, 1 line"]]);
  await screenshot(page, "editor-conflict");

  const third = await nextTab(page);
  await third.keyboard.press("e");
  assert.equal(await third.inputValue("#editor-text"), 'title = "B');
  await third.click("#editor-restore");
  assert.deepEqual([await third.inputValue("#editor-text"), await versions(third)], ['title = "A', ["“B”, 1 line"]]);
  await page.done();
});
