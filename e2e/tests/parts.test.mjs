// The split page: a link loads only its own systems, the others follow, and a failed download loses nothing.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { selectSystem, shownSystem } from "../lib/controls.mjs";
import { api, axe, isReady, saveData, start } from "../lib/synod.mjs";
import { pick } from "../lib/tier.mjs";
import { eventually, trackDownloads } from "../lib/wait.mjs";

/** The files of the parts, without those that the controls need, which every page fetches. */
const PART_FILES = /\/part\.(?![a-z.]*controls)[^/]*\.wasm$/;
const CONTROLS_FILES = /\/part\.[a-z.]*controls[^/]*\.wasm$/;
/** The one of them that does not have the player. */
const CONTROLS_OWN_FILE = "**/part.controls.*";
const SYSTEMS = ["zookeeper", "etcd", "paxos", "multipaxos", "pbft", "redis", "registry"];

let synod;
before(async () => {
  synod = await start();
});
after(() => synod.stop());

/** Opens the page with Save-Data, so that it fetches a part only when it needs one. `page.parts` lists those files. */
function openSaving({ prepare, ...options } = {}) {
  return synod.openPage({
    ...options,
    // With it, keys and clicks would wait for the downloads that these tests hold back.
    isQuick: false,
    prepare: async (page) => {
      page.parts = [];
      page.on("request", (request) => page.parts.push(...(request.url().match(/part\.[a-z.]+/) ?? [])));
      await page.addInitScript(saveData);
      await prepare?.(page);
    },
  });
}

/** Holds back the matching requests until the returned function is called. */
async function hold(page, pattern) {
  let resolve;
  const promise = new Promise((done) => (resolve = done));
  await page.route(pattern, (route) => promise.then(() => route.continue()));
  return resolve;
}

const dialog = (page) => page.locator("dialog.download");
const file = (name) => `system = "${name}"\ntitle = "A run of ${name}"\n`;

test("with Save-Data, the home page fetches only the controls, and a link also its own system", async () => {
  const withoutControls = (page) => page.parts.filter((name) => !name.includes(".controls"));
  const home = await openSaving({ home: true });
  assert.deepEqual([home.parts.length, withoutControls(home)], [2, []]);
  await home.done();
  const page = await openSaving({ hash: "scenario=first-put" });
  assert.equal(await shownSystem(page), "etcd");
  const sharedBySystems = "part.consensus.etcd.redis.registry.tools.zookeeper";
  assert.deepEqual(withoutControls(page).sort(), [sharedBySystems, "part.etcd", "part.etcd.registry"]);
  await page.done();
});

/** Opens the page with these files held back until `page.release()`. */
async function openWithoutControls(hash, files = CONTROLS_OWN_FILE) {
  const prepare = async (page) => (page.release = await hold(page, files));
  const page = await openSaving({ hash, ready: false, prepare });
  await page.waitForFunction(() => window.synod !== undefined);
  return page;
}

const state = (page) => page.evaluate(() => window.synod.state());

/** Presses the keys before the dialog of a download can open and take them. */
function pressAtOnce(page, keys) {
  return page.evaluate((keys) => {
    for (const key of keys) {
      document.body.dispatchEvent(new KeyboardEvent("keydown", { key, bubbles: true }));
    }
  }, keys);
}

test("the home page moves and pauses without any part, and its button waits for them", async () => {
  const page = await openWithoutControls("", CONTROLS_FILES);
  const { at_us: startUs } = await state(page);
  await eventually.ok(async () => (await state(page)).at_us > startUs);
  await page.click("#home-pause");
  await eventually.equal(async () => (await state(page)).playing, false);
  await page.click("#home-crash");
  await eventually.match(() => dialog(page).innerText(), /Loading the controls/);
  assert.deepEqual((await state(page)).frame.faults, []);
  page.release();
  await page.waitForSelector(".bar .bar-progress");
  assert.equal((await state(page)).frame.faults.length, 1);
  await page.done();
});

test("a script and a link wait for the player of the home page, and then for their system", async () => {
  const ways = [(link) => void window.synod.open(link), (link) => (location.hash = link)];
  for (const follow of ways) {
    const page = await openWithoutControls("", CONTROLS_FILES);
    await page.evaluate(follow, "#scenario=first-put");
    assert.equal(await page.locator(".page.is-home").count(), 1);
    page.release();
    await eventually.equal(() => shownSystem(page), "etcd");
    await page.done();
  }
});

test("a scenario plays without the controls, and other inputs wait for them in their order", async () => {
  const page = await openWithoutControls("scenario=first-put");
  const { at_us: startUs } = await state(page);
  await page.keyboard.press("PageDown");
  await eventually.ok(async () => (await state(page)).at_us > startUs);
  await pressAtOnce(page, ["3", "F8", "F8"]);
  page.release();
  await eventually.deepEqual(async () => (await state(page)).frame.faults.map((fault) => fault.text), ["s3 is down"]);
  await page.done();
});

test("an input that needs no download does not overtake one that waits", async () => {
  const page = await openWithoutControls("scenario=first-put");
  const { at_us: startUs } = await state(page);
  await pressAtOnce(page, ["3", "PageDown"]);
  await eventually.match(() => dialog(page).innerText(), /Loading the controls/);
  assert.equal((await state(page)).at_us, startUs);
  page.release();
  await eventually.ok(async () => (await state(page)).at_us > startUs);
  await page.done();
});

test("an input shows the dialog even if a script has started the download", async () => {
  const page = await openWithoutControls("scenario=first-put");
  await page.evaluate(() => void window.synod.inject("crash s1"));
  await page.keyboard.press("3");
  await eventually.match(() => dialog(page).innerText(), /Loading the controls/);
  page.release();
  await eventually.equal(async () => (await state(page)).frame.faults.length, 1);
  await page.done();
});

test("a link with a fault waits for the controls, and opens with its caption", async () => {
  const author = await synod.openPage({ hash: "scenario=leader-crash" });
  await author.keyboard.press("F8");
  const [hash, caption] = [await api(author).link(true), await author.textContent(".headline")];
  await author.done();
  const prepare = async (page) => (page.release = await hold(page, CONTROLS_FILES));
  const page = await openSaving({ hash, ready: false, prepare });
  await eventually.match(() => page.locator("#shell-progress").innerText(), /^Loading the controls/);
  page.release();
  await isReady(page);
  assert.equal(await page.textContent(".headline"), caption);
  await page.done();
});

test("controls that failed to download are tried again at the first input", async () => {
  const page = await openSaving({ prepare: (page) => page.route(CONTROLS_OWN_FILE, (route) => route.abort()) });
  await page.keyboard.press("F8");
  await eventually.match(() => dialog(page).innerText(), /Could not load the controls/);
  await page.unroute(CONTROLS_OWN_FILE);
  await page.keyboard.press("Enter");
  await eventually.equal(async () => (await state(page)).frame.faults.length, 1);
  await page.abandon();
});

test("after the idle download, every system and the gallery work offline", async () => {
  const page = await synod.openPage({ isQuick: false });
  assert.equal(await page.locator("html").getAttribute("data-parts"), "all");
  await page.context().setOffline(true);
  for (const name of SYSTEMS) {
    await selectSystem(page, name);
    await eventually.equal(() => shownSystem(page), name);
    assert.equal((await api(page).step()).ok, true);
  }
  await page.keyboard.press("Escape");
  await page.keyboard.press("g");
  await page.waitForSelector(".gallery-card");
  await page.done();
});

test("the calls of a script wait for a part, and keep their order", async () => {
  const [page, whole] = [await openSaving(), await synod.openPage()];
  const play = async (text) => {
    const [opened] = await Promise.all([window.synod.open(text), window.synod.pause(), window.synod.seek(900000)]);
    return [opened.ok, window.synod.state().at_us, window.synod.digest()];
  };
  // The registry shares a file with etcd.
  for (const name of pick(["etcd", "registry"], SYSTEMS)) {
    const result = await page.evaluate(play, file(name));
    assert.deepEqual(result, [true, 900000, (await whole.evaluate(play, file(name)))[2]], name);
  }
  await Promise.all([page.done(), whole.done()]);
});

test("a link in the address bar and the gallery wait for their parts", async () => {
  const page = await openSaving();
  await page.evaluate(() => (location.hash = "scenario=first-put"));
  await eventually.equal(() => shownSystem(page), "etcd");
  await page.keyboard.press("g");
  await page.click(".gallery-systems >> text=Side by side");
  await page.locator(".gallery-card").first().click();
  await eventually.ok(async () => (await api(page).state()).other_frame);
  await page.done();
});

test("a dialog waits for the tools, but Share needs no download", async () => {
  const dialogs = [["e", "Scenario editor"], ["?", "Keyboard"], ["v", "Model check"], ["Shift+Q", "your phone"]];
  for (const withTools of pick(dialogs.slice(0, 1), dialogs)) {
    const page = await openSaving();
    for (const [key, title] of [["l", "Share"], withTools]) {
      await page.keyboard.press(key);
      await page.locator("#app dialog", { hasText: title }).waitFor();
      assert.equal(page.parts.includes("part.tools"), key !== "l", title);
      await page.keyboard.press("Escape");
    }
    await page.done();
  }
});

test("a link may name a scenario of another part by its title", async () => {
  const page = await openSaving({ hash: "scenario=redlock-cannot-fence-a-paused-holder" });
  assert.equal(await shownSystem(page), "redis");
  await page.done();
});

test("a key that is repeated during a download acts once", async () => {
  const page = await openSaving();
  await page.evaluate(() => {
    for (let presses = 0; presses < 3; presses += 1) {
      document.body.dispatchEvent(new KeyboardEvent("keydown", { key: "F2", shiftKey: true, bubbles: true }));
    }
    return window.synod.settled();
  });
  await eventually.match(() => page.locator("#app").innerText(), /Slide 1 of your talk/);
  await page.done();
});

test("a dialog that a menu opens after a download gives the focus back to the menu's button", async () => {
  const page = await openSaving();
  const release = await hold(page, PART_FILES);
  await page.focus("#tools-button");
  for (const key of ["Enter", "ArrowDown", "Enter"]) {
    await page.keyboard.press(key);
  }
  await dialog(page).waitFor();
  release();
  await eventually.match(() => page.textContent(".dialog-title"), /Inject a bug/);
  await page.keyboard.press("Escape");
  await eventually.equal(() => page.evaluate(() => document.activeElement.id), "tools-button");
  await page.done();
});

test("the speaker window loads what draws its picture", async () => {
  const page = await openSaving({ hash: "deck=raft&slide=old-leader" });
  const [speaker] = await Promise.all([page.waitForEvent("popup"), page.keyboard.press("Shift+S")]);
  await speaker.waitForSelector("#speaker-preview img");
  await page.done();
});

test("printing before the handout has loaded says so, and works the second time", async () => {
  for (const hash of pick(["deck=raft"], ["deck=raft", "scenario=minority-leader"])) {
    const page = await openSaving({ hash, prepare: (page) => page.addInitScript(trackDownloads) });
    const send = (name) => page.evaluate((name) => dispatchEvent(new Event(name)), name);
    await send("beforeprint");
    await send("afterprint");
    await eventually.match(() => page.locator("#app").innerText(), /Print again/, hash);
    await page.waitForFunction(() => window.pendingDownloads === 0);
    await send("beforeprint");
    await page.waitForSelector(".handout", { state: "attached" });
    assert.doesNotMatch(await page.locator("#app").innerText(), /Print again/);
    await page.done();
  }
});

test("a failed part keeps the run, and can be cancelled or tried again", async () => {
  const page = await openSaving({ prepare: (page) => page.route(PART_FILES, (route) => route.abort()) });
  await api(page).pause();
  await api(page).inject("crash s1");
  const digest = await api(page).digest();
  assert.deepEqual(await api(page).open(file("redis")), { ok: false, error: "Redis locks did not load. Check your connection" });

  await selectSystem(page, "redis");
  await eventually.match(() => dialog(page).innerText(), /Could not load Redis locks\. Check your connection/);
  assert.deepEqual(await dialog(page).getByRole("button").allInnerTexts(), ["Try again", "Cancel"]);
  assert.deepEqual(await axe(page), []);
  await page.keyboard.press("Escape");
  await eventually.equal(() => shownSystem(page), "raft");
  assert.equal(await api(page).digest(), digest);

  await selectSystem(page, "redis");
  await dialog(page).getByText("Try again", { exact: true }).waitFor();
  await page.unroute(PART_FILES);
  await page.keyboard.press("Enter");
  await eventually.notEqual(() => api(page).digest(), digest);
  assert.equal(await dialog(page).count(), 0);
  await page.abandon();
});

test("a second attempt shares no download with the failed one", async () => {
  const abort = (route) => setTimeout(() => route.abort(), route.request().url().includes("part.redis-") ? 2000 : 0);
  let isOffline = true;
  const prepare = (page) => page.route(PART_FILES, (route) => (isOffline ? abort(route) : route.continue()));
  const page = await openSaving({ prepare });
  await selectSystem(page, "redis");
  await dialog(page).getByText("Try again", { exact: true }).waitFor();
  isOffline = false;
  await page.keyboard.press("Enter");
  await dialog(page).waitFor({ state: "detached" });
  assert.equal(await shownSystem(page), "redis");
  await page.abandon();
});

test("after a new deployment, a reload keeps the run and opens a waiting link", async () => {
  const page = await openSaving();
  const reloadAfter = async (request) => {
    await page.route(PART_FILES, (route) => route.fulfill({ status: 404 }));
    await request();
    await eventually.match(() => dialog(page).innerText(), /has probably been updated/);
    await page.unroute(PART_FILES);
    await Promise.all([page.waitForEvent("load"), dialog(page).getByRole("button", { name: "Reload" }).dispatchEvent("click")]);
    await isReady(page);
  };
  await api(page).pause();
  await api(page).inject("crash s1");
  const digest = await api(page).digest();
  await reloadAfter(() => selectSystem(page, "redis"));
  assert.equal(await api(page).digest(), digest);
  await reloadAfter(() => page.evaluate(() => (location.hash = "scenario=first-put")));
  assert.equal(await shownSystem(page), "etcd");
  await page.abandon();
});

test("the loading screen shows a link's title, and tries a failed part again", async () => {
  let release;
  const prepare = async (page) => {
    release = await hold(page, "**/synod-web_bg*");
    await page.route(PART_FILES, (route) => route.abort());
  };
  const page = await openSaving({ hash: "deck=pbft", ready: false, prepare });
  await eventually.match(() => page.locator("#shell-link-title").innerText(), /^PBFT/);
  release();
  await eventually.match(() => page.locator("#shell-progress").innerText(), /Could not load .*PBFT/);
  await page.unroute(PART_FILES);
  release = await hold(page, "**/part.consensus-*");
  await page.getByRole("button", { name: "Try again" }).click();
  await eventually.match(() => page.locator("#shell-progress").innerText(), /^Loading .*PBFT/);
  assert.ok((await page.locator("#shell-bar").evaluate((bar) => bar.value)) < 1);
  release();
  await isReady(page);
  await eventually.match(() => page.title(), /^PBFT/);
  await page.abandon();
});
