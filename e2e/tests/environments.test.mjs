// The page outside a plain tab: from a disk, inside a frame of another origin, and with another keyboard layout.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { createServer } from "node:http";
import { after, before, test } from "node:test";
import { place } from "../lib/decks.mjs";
import { paintOnDemand } from "../lib/paint.mjs";
import { api, isReady, start } from "../lib/synod.mjs";
import { TIMEOUT_MS, eventually, settleAfterInput } from "../lib/wait.mjs";

const onDisk = (name) => new URL(`../../dist/${name}`, import.meta.url).href;

let synod;
before(async () => {
  synod = await start();
});
after(() => synod.stop());

/** Opens an address in a new profile, which has no network if the address is a file. */
async function visit(t, url) {
  const context = await synod.browser.newContext({ viewport: { width: 1280, height: 800 }, offline: url.startsWith("file:") });
  t.after(() => context.close());
  const page = await context.newPage();
  page.complaints = [];
  page.on("pageerror", (error) => page.complaints.push(error.message));
  settleAfterInput(page);
  await paintOnDemand(page);
  await page.goto(url);
  return page;
}

/** A page of another origin that has only this markup, and its frame. */
async function embed(t, markup) {
  const host = createServer((_, response) => response.writeHead(200, { "Content-Type": "text/html" }).end(markup));
  await new Promise((resolve) => host.listen(0, "127.0.0.1", resolve));
  t.after(() => host.close());
  const page = await visit(t, `http://127.0.0.1:${host.address().port}/`);
  return { page, frame: Object.assign(page.frames()[1], { complaints: [] }) };
}

const iframe = (name, more = "") => `<iframe src="${synod.server.url}${name}" width="1200" height="700" ${more}></iframe>`;

async function checksAModel(page, frame = page) {
  await page.keyboard.press("v");
  await frame.selectOption("#seek-flaw", "vote-not-durable");
  await frame.getByRole("button", { name: "Check", exact: true }).click();
  await frame.getByRole("button", { name: "Open the counterexample" }).waitFor({ timeout: TIMEOUT_MS });
  await page.keyboard.press("Escape");
}

/** Where the script cannot load, the first frame points to the page in one file. */
async function followToSingleFile(frame) {
  await frame.click("#shell-no-script a");
  await frame.waitForURL(/synod\.html/);
}

test("from a disk, the first frame leads to the page in one file", async (t) => {
  const page = await visit(t, onDisk("index.html"));
  await followToSingleFile(page);

  await t.test("it plays without a server", async () => {
    await page.waitForSelector(".home-footer");
    const links = await page.$$eval("a", (all) => all.map((link) => link.getAttribute("href")));
    assert.deepEqual(links.filter((href) => !href.startsWith("#")), [], "no link needs a site");
    await isReady(page);
    assert.equal(await page.locator("#shell-no-script").count(), 0);
    const before = await api(page).digest();
    await api(page).step();
    assert.notEqual(await api(page).digest(), before);
    assert.deepEqual(page.complaints, []);
  });

  await t.test("it checks a model, and its links say that they are local", async () => {
    await checksAModel(page);
    await page.click("#do-share");
    assert.ok((await page.inputValue("#share-link")).startsWith(`${onDisk("synod.html")}#s=`));
    await page.waitForSelector("text=works on this machine only");
    await page.keyboard.press("Escape");
  });

  let speaker;
  async function replacesSpeaker(act) {
    const previous = speaker;
    [speaker] = await Promise.all([page.waitForEvent("popup"), act()]);
    await eventually.match(() => speaker.textContent("#speaker-place"), /1 of 3/);
    await eventually.ok(() => previous?.isClosed() ?? true);
  }

  await t.test("a deck opens from a drop, with its speaker window", async () => {
    const deck = ["deck = 1", "[[slide]]", 'title = "One"', "[[slide]]", 'scenario = "leader-crash"', "[[slide]]", 'scenario = "duel"'];
    await page.evaluate((text) => {
      const dataTransfer = new DataTransfer();
      dataTransfer.items.add(new File([text], "talk.toml"));
      document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
    }, deck.join("\r\n"));
    await eventually.equal(async () => (await place(page)).slide, "1 of 3");
    await replacesSpeaker(() => page.keyboard.press("Shift+S"));
    await eventually.equal(() => speaker.locator(".speaker").evaluate((it) => getComputedStyle(it).display), "grid");
  });

  await t.test("after a reload of either window, a new speaker window goes on", async () => {
    await replacesSpeaker(() => page.reload());
    await replacesSpeaker(() => speaker.evaluate(() => void setTimeout(() => location.reload())));
  });

  await t.test("if the browser blocks that one, the page says how to open it", async () => {
    // Like a blocker of pop-ups, this allows only the call that finds the existing window.
    await page.addInitScript(() => {
      const open = window.open.bind(window);
      let calls = 0;
      window.open = (...args) => (calls++ === 0 ? open(...args) : null);
    });
    await page.reload();
    await page.getByText("The speaker window is closed. Press Notes (Shift+S)").waitFor();
    await eventually.ok(() => speaker.isClosed());
  });
});

test("a sandboxed frame leads to the page in one file, which reports what the browser refuses, and goes on working", async (t) => {
  const { page, frame } = await embed(t, iframe("", 'sandbox="allow-scripts"'));
  await followToSingleFile(frame);
  await isReady(frame);
  assert.equal(await frame.locator("#shell-no-script").count(), 0);
  await frame.click("#do-continue");
  await page.keyboard.press("f");
  await frame.waitForSelector("text=does not allow full screen");
  await page.keyboard.press("Control+s");
  await frame.waitForSelector("text=the embedding page blocks downloads");
  await frame.press("#do-continue", "l");
  await frame.click("dialog >> role=button[name='Copy link']");
  await frame.waitForSelector("text=blocked copying");
  await page.keyboard.press("Escape");
  await frame.waitForSelector("dialog", { state: "detached" });
  await checksAModel(page, frame);
  await isReady(frame);
});

test("the embed code allows copying the link", async (t) => {
  const sharer = await synod.openPage();
  await sharer.click("#do-share");
  await sharer.click("#share-show-embed");
  const markup = (await sharer.inputValue("#share-embed")).replace('width="640" height="400"', 'width="1200" height="700"');
  await sharer.done();
  const { page, frame } = await embed(t, markup);
  // The headless shell has no permission by default. The frame's `allow` is needed all the same.
  await page.context().grantPermissions(["clipboard-write"]);
  await frame.waitForURL(/#s=/);
  await isReady(frame);
  await frame.press("#do-continue", "l");
  await frame.click("dialog >> role=button[name='Copy link']");
  await frame.waitForSelector("text=✓ Copied");
});

test("letter keys work in a Russian keyboard layout, and a Latin layout keeps its letters", async () => {
  const page = await synod.openPage();
  const press = async (init) => {
    await page.evaluate((init) => document.body.dispatchEvent(new KeyboardEvent("keydown", { ...init, bubbles: true })), init);
    await api(page).state();
  };
  await press({ key: "ğ", code: "KeyG" });
  assert.equal(await page.locator("#search").count(), 0);
  await press({ key: "п", code: "KeyG" });
  await page.waitForSelector("#search");
  await page.done();
});

test("a saved file has the title that was typed, in any script", async () => {
  const page = await synod.openPage();
  await page.click("#do-share");
  await page.click("#share-show-more");
  await page.fill("#share-title", "Выборы лидера");
  const [file] = await Promise.all([page.waitForEvent("download"), page.click("dialog >> role=button[name=/^Save as/]")]);
  await page.waitForSelector("text=Downloading выборы-лидера.toml");
  assert.match(await readFile(await file.path(), "utf8"), /^title = "Выборы лидера"$/m);
  await page.done();
});
