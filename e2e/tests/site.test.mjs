// The published site around the page: articles, first pictures, embeds and offline use, all under a sub-path.

import assert from "node:assert/strict";
import { cpSync, mkdtempSync, readFileSync, readdirSync, renameSync, rmSync, statSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, before, test } from "node:test";
import { HtmlValidate } from "html-validate";
import { illegibleTexts } from "../lib/legibility.mjs";
import { DIST, serve } from "../lib/server.mjs";
import { SIZES, api, axe, hasStarted, isReady, saveData, start } from "../lib/synod.mjs";
import { pick } from "../lib/tier.mjs";
import { TIMEOUT_MS, eventually } from "../lib/wait.mjs";

const LESSONS = readdirSync(`${DIST}learn`).filter((name) => !name.includes("."));
/** All lessons have the same markup around their text. The sample has one with a tree, and one with code. */
const ARTICLES = ["learn/", "teach/", ...pick(["zookeeper", "gossip"], LESSONS).map((name) => `learn/${name}/`)];
const MAIN_MODULE = "**/synod-web_bg-*.wasm";

/** The embed snippets and the offline cache of a release, for a site at this address. Nothing rewrites that file. */
function released(url, commit = "c3476a0c") {
  const text = readFileSync(new URL(`../fixtures/site-${commit}.json`, import.meta.url), "utf8");
  return JSON.parse(text.replaceAll("https://example.org/synod/", url));
}

let synod;
before(async () => {
  synod = await start();
});
after(() => synod.stop());

/** Opens an address in a new profile. If it `savesData`, a player fetches only the parts that it needs. */
async function visit(t, url, { savesData = pick(true, false), ...options } = {}) {
  const context = await synod.browser.newContext({ viewport: SIZES.desktop, ...options });
  t.after(() => context.close());
  if (savesData) {
    await context.addInitScript(saveData);
  }
  const page = await context.newPage();
  page.setDefaultTimeout(TIMEOUT_MS);
  await page.goto(url);
  return page;
}

/** Opens the page with its program held back until `page.release()`. */
function openHeld(options) {
  const prepare = async (page) => {
    const released = new Promise((resolve) => (page.release = resolve));
    await page.route(MAIN_MODULE, (route) => released.then(() => route.continue()));
    const goto = page.goto.bind(page);
    page.goto = (url) => goto(url, { waitUntil: "commit" });
  };
  return synod.openPage({ ...options, ready: false, settles: false, prepare });
}

/** Serves one page from another origin, with the files of reveal.js. */
async function host(t, html) {
  const server = createServer((request, response) => {
    const isLibrary = /^\/reveal\.(js|css)$/.test(request.url);
    response.setHeader("Content-Type", request.url.endsWith(".css") ? "text/css" : isLibrary ? "text/javascript" : "text/html");
    response.end(isLibrary ? readFileSync(new URL(`../node_modules/reveal.js/dist${request.url}`, import.meta.url)) : html);
  });
  await new Promise((resolve) => server.listen(0, "127.0.0.1", resolve));
  t.after(() => server.close().closeAllConnections());
  return `http://localhost:${server.address().port}/`;
}

test("an article steps through a figure and judges a choice without JavaScript", async (t) => {
  const page = await visit(t, `${synod.server.url}learn/raft/`, { javaScriptEnabled: false, viewport: SIZES.phone });
  const cover = await page.locator(".cover svg:visible").first().boundingBox();
  assert.ok(cover.y + cover.height <= SIZES.phone.height, "the first screen has a picture");
  const figure = page.locator(".stops:has(> input)").first();
  const caption = () => figure.locator(".caption:visible").innerText();
  const first = await caption();
  await figure.locator("label:visible", { hasText: "Continue" }).click();
  assert.notEqual(await caption(), first);
  await page.keyboard.press("ArrowLeft");
  assert.equal(await caption(), first);
  assert.equal(await figure.locator(".narrow svg:visible").count(), 1);

  const section = page.locator("#tied-vote");
  const verdict = section.locator(".verdict p:visible");
  await section.locator("label:visible", { hasText: "Continue" }).click();
  const box = await section.boundingBox();
  assert.equal(await verdict.count(), 0);
  await section.locator(".is-wrong:visible").first().click();
  assert.match(await verdict.innerText(), /^✕ Not quite\./);
  await section.locator(".is-correct:visible").click();
  assert.match(await verdict.innerText(), /^✓ Correct\. [^✕]*$/);
  assert.equal((await section.boundingBox()).height, box.height);
});

test("an article folds only its answers, and prints every stop and answer", async (t) => {
  const page = await visit(t, `${synod.server.url}learn/raft/`, { javaScriptEnabled: false });
  const count = (selector) => page.locator(selector).count();
  assert.equal(await count("section > :not(:visible)"), 0);
  assert.match(await page.innerText("#commit-survives"), /The election restriction says/);
  assert.equal(await count(".stops > input:not(:first-child):checked"), 0);
  assert.equal(await count(".answer details p:visible, .verdict p:visible"), 0);
  await page.emulateMedia({ media: "print" });
  assert.equal(await count(".stop:not(:visible), .ending:visible"), 0);
  assert.ok(await count("#tied-vote .verdict p:visible") > 0);
  assert.equal(await count(".verdict p:not(:visible)"), 0);
});

const validator = new HtmlValidate({ extends: ["html-validate:standard"] });
for (const [index, path] of ARTICLES.entries()) {
  const colorScheme = index % 2 === 0 ? "light" : "dark";
  test(`${path} is valid, accessible in the ${colorScheme} theme, and fits a phone, and its links resolve`, async (t) => {
    const report = await validator.validateString(readFileSync(`${DIST}${path}index.html`, "utf8"));
    assert.deepEqual(report.results.flatMap((it) => it.messages.map(({ message }) => message)).slice(0, 5), [], path);
    const page = await visit(t, synod.server.url + path, { viewport: SIZES.phone, colorScheme, savesData: false });
    await page.evaluate(() => document.querySelectorAll("details").forEach((it) => (it.open = true)));
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth), SIZES.phone.width, path);
    const overflowing = (all) => all.filter((box) => box.clientWidth < box.scrollWidth).map((box) => box.textContent);
    assert.deepEqual(await page.$$eval(".card-table, .button, .choices label", overflowing), [], path);
    const links = await page.evaluate(() => [...document.querySelectorAll("a:not(.web-link), link[rel=stylesheet], script")].map((it) => it.href ?? it.src));
    const ids = await page.evaluate(() => [...document.querySelectorAll("section, figure")].map((it) => `#${it.id}`));
    for (const { pathname, hash } of links.map((link) => new URL(link))) {
      const file = pathname.replace("/a/b/", "").replace(/(^|\/)$/, "$1index.html");
      assert.ok(statSync(DIST + file).isFile());
      // `crates/systems/catalog/tests/challenges.rs` checks the links to the levels, which are in no article.
      const slide = hash.startsWith("#deck=challenges") ? undefined : /slide=([\w-]+)/.exec(hash)?.[1];
      assert.ok(file === "index.html" ? !slide || ids.includes(`#${slide}`) : hash === "" || ids.includes(hash), `${path}: ${hash}`);
    }
    // Each picture is one image with a title, and checking its thousands of shapes would take minutes.
    await page.evaluate(() => document.querySelectorAll("svg > :not(title)").forEach((it) => it.remove()));
    assert.deepEqual(await axe(page), [], path);
  });
}

test("without JavaScript the home page leads to each article, and that back home", async (t) => {
  const page = await visit(t, synod.server.url, { javaScriptEnabled: false });
  assert.doesNotMatch(await page.innerText("body"), /Loading|not loaded/);
  assert.equal(await page.locator(".first-frame-lessons a:visible").count(), LESSONS.length);
  await page.getByRole("link", { name: "Gossip and CRDTs" }).click();
  await page.waitForURL(`${synod.server.url}learn/gossip/`);
  await page.getByRole("link", { name: "Synod", exact: true }).click();
  await page.waitForURL(synod.server.url);
});

test("the footer leads to the single file, and through the index to a lesson's slides", async (t) => {
  const page = await visit(t, synod.server.url);
  await hasStarted(page);
  const footer = page.locator("#app .home-footer");
  const [download] = await Promise.all([page.waitForEvent("download"), footer.getByText("Download").click()]);
  assert.deepEqual([download.url(), download.suggestedFilename()], [`${synod.server.url}synod.html`, "synod.html"]);
  await download.cancel();
  await footer.getByText("Lessons as articles").click();
  await page.getByRole("link", { name: "Slides: Raft", exact: true }).click();
  await eventually.match(() => page.locator("#app .slide-title").innerText(), /Raft/);
});

test("each link for teachers starts its task", async (t) => {
  const page = await visit(t, "about:blank");
  const tasks = { present: ".is-lecture.has-card", make: "dialog[open]", "hand-out": ".has-workbench" };
  for (const [task, selector] of Object.entries(tasks)) {
    await page.goto(`${synod.server.url}teach/`);
    await page.click(`#${task} .button`);
    await page.waitForSelector(`#app ${selector}`);
  }
});

test("a figure steps at once, and then comes alive at its size and its stop, one at a time", async (t) => {
  const requests = synod.server.requests.length;
  const page = await visit(t, `${synod.server.url}learn/raft/`, { viewport: SIZES.phone, hasTouch: true, savesData: false });
  assert.deepEqual(synod.server.requests.slice(requests).filter((path) => !path.includes("/learn/")), []);
  const figure = page.locator("#introduction .stops").first();
  await figure.locator("label:visible", { hasText: "Continue" }).tap();
  const step = figure.locator("> input:checked + .stop");
  const [caption, place] = [await step.locator("> .caption").textContent(), await step.locator(".place").textContent()];
  const box = await figure.boundingBox();
  await page.waitForSelector("#introduction .is-live");
  const live = figure.frameLocator("iframe");
  assert.equal(await live.locator(".headline").textContent(), caption);
  assert.equal(await live.locator(".bar-progress").innerText(), place);
  assert.deepEqual(await figure.boundingBox(), box);
  assert.deepEqual(synod.server.requests.slice(requests).filter((path) => /part\.(tools|etcd)\.wasm|part\.(tools|etcd)-|engine-/.test(path)), []);

  await live.locator("#actor-1").tap();
  await live.getByRole("button", { name: "Crash s2" }).tap();
  await live.getByRole("button", { name: "Restart s2" }).waitFor();
  await page.locator("#tied-vote .run").first().tap();
  await page.waitForSelector("#tied-vote .is-live");
  assert.equal(await page.locator("iframe").count(), 1);
});

test("a browser that saves data fetches the player of a figure only on request", async (t) => {
  const page = await visit(t, `${synod.server.url}learn/raft/`, { savesData: true });
  await page.locator("label:visible", { hasText: "Continue" }).first().click();
  assert.equal(await page.locator("iframe").count(), 0);
  await page.locator(".run").first().click();
  assert.equal(await page.locator("iframe").count(), 1);
});

for (const [hash, text] of [
  ["scenario=minority-leader", ".headline"],
  ["deck=raft", ".slide-points"],
  ...pick([], [["deck=zookeeper&slide=election&stop=1", ".headline"], ["deck=gossip&slide=rumour", ".slide-intro"]]),
  ["play=zookeeper", ".headline"],
  ["", ".home-text"],
]) {
  test(`#${hash} shows its text before the program, where the live page has it`, async () => {
    const page = await openHeld({ hash });
    const read = async () => ({ text: await page.locator(text).innerText(), ...(await page.locator(text).boundingBox()) });
    await page.waitForSelector(".first-page");
    const footer = (root) => page.$$eval(`${root} .home-footer a`, (links) => links.map((link) => [link.href, link.getBoundingClientRect().y]));
    const [before, footerBefore] = [await read(), await footer(".first-page")];
    page.release();
    await hasStarted(page);
    await page.waitForSelector(".first-page", { state: "detached" });
    const after = await read();
    assert.deepEqual(await footer("#app"), footerBefore);
    assert.equal(after.text.replace(/\s+/g, " "), before.text.replace(/\s+/g, " "));
    assert.ok(Math.hypot(after.x - before.x, after.y - before.y) <= 16, JSON.stringify([before, after]));
    await page.done();
  });
}

test("a lesson steps through two slides and a question before the program, which takes over at that stop", async () => {
  const page = await openHeld({ hash: "deck=zookeeper&slide=candidates" });
  const first = page.locator(".first-page");
  await first.waitFor();
  // The parts are requested while the main module is still held back.
  await eventually.match(() => synod.server.requests.join(), /part\.zookeeper-/);
  const isAtQuestion = () => page.url().endsWith("slide=election&stop=1");
  for (let presses = 0; !isAtQuestion(); presses += 1) {
    assert.ok(presses < 30, page.url());
    await page.keyboard.press("PageDown");
    await first.locator("[aria-busy]").waitFor({ state: "detached" });
  }
  await first.getByRole("button", { name: "c2, at once" }).click();
  await first.getByRole("button", { name: "Back" }).click();
  assert.ok(isAtQuestion());
  await page.keyboard.press("2");
  for (let presses = 0; (await first.locator(".verdict").count()) === 0; presses += 1) {
    assert.ok(presses < 6, page.url());
    await first.locator(".bar-main").click();
  }
  const read = async (root) => ({
    verdict: await page.locator(`${root} .verdict`).innerText(),
    choices: await page.$$eval(`${root} .choice`, (choices) => choices.map((choice) => choice.className)),
    picture: await page.locator(`${root} .picture`).boundingBox(),
  });
  const [before, hash] = [await read(".first-page"), new URL(page.url()).hash];
  assert.match(before.verdict, /Not quite/);
  assert.deepEqual(before.choices, ["choice is-other", "choice is-bad", "choice is-good"]);
  assert.deepEqual(await axe(page, ".first-page"), []);
  page.release();
  await hasStarted(page);
  await first.waitFor({ state: "detached" });
  assert.deepEqual(await read("#app"), before);
  const direct = await synod.openPage({ hash });
  const place = async (page) => [await api(page).digest(), await page.getAttribute(".bar-progress", "aria-label")];
  assert.deepEqual(await place(page), await place(direct));
  await Promise.all([page.done(), direct.done()]);
});

test("if the program fails to load, a lesson can be read, and says what is missing", async () => {
  const prepare = (page) => page.route(MAIN_MODULE, (route) => route.abort());
  const page = await synod.openPage({ hash: "scenario=election", ready: false, settles: false, prepare });
  await eventually.match(() => page.locator(".first-frame").innerText(), /The simulator did not load.*You can read on/s);
  await page.getByRole("button", { name: "Continue" }).click();
  assert.equal(new URL(page.url()).hash, "#scenario=election&stop=2");
  await page.unroute(MAIN_MODULE);
  await Promise.all([page.waitForEvent("load"), page.getByRole("button", { name: "Try again" }).click()]);
  await hasStarted(page);
  assert.match(await page.getAttribute("#app .bar-progress", "aria-label"), /^Stop 2 of/);
  await page.abandon();
});

test("a button that is pressed before the program waits, and then takes effect", async () => {
  const requests = synod.server.requests.length;
  const page = await openHeld({ theme: "dark" });
  await page.locator(".first-picture svg").waitFor();
  // The size budget leaves these out.
  const early = synod.server.requests.slice(requests);
  assert.deepEqual(early.filter((path) => /NOTICES|first-steps|titles-|embed|service-worker|files-|sitemap/.test(path)), []);
  await page.getByRole("button", { name: "Crash the leader" }).click();
  assert.equal(await page.locator("[aria-busy]").count(), 1);
  page.release();
  await hasStarted(page);
  await eventually.equal(() => page.evaluate(() => window.synod.state().frame.faults.length), 1);
  await page.done();
});

test("Share's snippet shows its picture in another origin, and downloads the program only when it is used", async (t) => {
  const author = await synod.openPage();
  await author.click("#do-share");
  await author.click("#share-show-embed");
  const snippet = await author.inputValue("#share-snippet");
  await author.done();
  const requests = synod.server.requests.length;
  const page = await visit(t, await host(t, `<!DOCTYPE html><title>Blog</title>${snippet}${"<p>Text</p>".repeat(200)}`));
  await eventually.ok(() => page.locator("synod-run > img").evaluate((image) => image.naturalWidth > 0));
  assert.deepEqual(synod.server.requests.slice(requests), ["/a/b/embed.js"]);
  await page.evaluate(() => addEventListener("message", ({ data }) => (window.isReady ||= data.synod === "ready")));
  await page.locator("synod-run button").click();
  await page.frameLocator("synod-run iframe").getByRole("button", { name: "Play" }).waitFor();
  await page.waitForFunction(() => window.isReady);
  await page.keyboard.press("PageDown");
  await eventually.ok(() => page.evaluate(() => scrollY > 0), "a run without stops passes the key on");
});

test("the snippets of c3476a0c show their pictures, and open their run and their deck", async (t) => {
  const { run, deck } = released(synod.server.url);
  const page = await visit(t, await host(t, `<!DOCTYPE html><title>Blog</title>${run.snippet}${deck.snippet}`));
  for (const embed of await page.locator("synod-run").all()) {
    await embed.scrollIntoViewIfNeeded();
    await eventually.ok(() => embed.locator("img").evaluate((image) => image.naturalWidth > 0));
    await embed.locator("button").click();
  }
  const live = (index) => page.locator("synod-run").nth(index).frameLocator("iframe").locator(".page:not(.first-page)");
  await eventually.equal(() => live(0).evaluate(() => window.synod.digest()), run.digest);
  assert.match(await live(1).locator(".slide-title").innerText(), /Paxos/);
});

test("the snippets of 594f76a2 open their stop and their talk", async (t) => {
  const { stop, talk } = released(synod.server.url, "594f76a2");
  const startEmbed = async ({ snippet }) => {
    const page = await visit(t, await host(t, `<!DOCTYPE html><title>Blog</title>${snippet}`));
    await page.locator("synod-run button").click();
    return page.frameLocator("synod-run iframe").locator(".page:not(.first-page)");
  };
  const atStop = await startEmbed(stop);
  await eventually.equal(() => atStop.evaluate(() => window.synod.digest()), stop.digest);
  assert.equal(await (await startEmbed(talk)).locator(".slide-title").innerText(), "Welcome");
});

test("the offline cache of c3476a0c serves its open tabs, and its successor is as complete", async (t) => {
  const url = synod.server.url.replace("127.0.0.1", "site.localhost");
  const { worker, cache, entries } = released(url).offline;
  const page = await visit(t, `${url}embed.js`, { savesData: false });
  const fill = async ({ cache, entries }) => {
    const opened = await caches.open(cache);
    await Promise.all(entries.map((entry) => opened.put(entry, new Response("released"))));
  };
  await page.evaluate(fill, { cache, entries });
  await page.goto(url);
  await page.waitForSelector("html[data-offline=ready]", { state: "attached" });
  assert.equal(await page.evaluate(() => navigator.serviceWorker.controller.scriptURL), worker);

  const program = entries.find((entry) => entry.includes("synod-web_bg"));
  assert.equal(await page.evaluate(async (url) => (await fetch(url)).text(), program), "released");
  const newest = async () => (await (await caches.open((await caches.keys()).at(-1))).keys()).map((request) => request.url);
  const kept = await page.evaluate(newest);
  const withoutHash = entries.filter((entry) => !/-[0-9a-f]{8,}\./.test(entry));
  assert.ok(withoutHash.includes(`${url}learn/gossip/`) && !kept.includes(program));
  assert.deepEqual(withoutHash.filter((entry) => !kept.includes(entry)), []);
});

/** Opens a talk in reveal.js whose second of three slides has this content, and goes to that slide. */
async function talk(t, content) {
  const url = await host(
    t,
    `<!DOCTYPE html><title>Talk</title><link rel="stylesheet" href="reveal.css"><script src="${synod.server.url}embed.js"></script>
    <div class="reveal"><div class="slides"><section>Before</section><section>${content}</section><section>After</section></div></div>
    <script src="reveal.js"></script><script>Reveal.initialize({ transition: "none" });
    addEventListener("message", ({ data }) => (window.readyCount = (window.readyCount ?? 0) + (data.synod === "ready")));</script>`,
  );
  const page = await visit(t, url);
  const slide = () => page.evaluate(() => window.Reveal.getIndices().h);
  await page.waitForSelector(".reveal.ready");
  await page.keyboard.press("PageDown");
  await eventually.equal(slide, 1);
  const ready = (count) => page.waitForFunction((count) => window.readyCount === count, count);
  return { page, slide, ready };
}

const embed = (link, attributes = "") => `<synod-run ${attributes} src="${synod.server.url}#${link}"></synod-run>`;

test("PageDown alone shows the fragments of a slide, the stops of its embed from the first, and the next slide", async (t) => {
  const { page, slide, ready } = await talk(t, `<p class="fragment">Point</p>${embed("deck=raft&slide=sources", 'class="fragment"')}`);
  const title = () => page.frameLocator("synod-run iframe").locator(".page:not(.first-page) .slide-title").innerText();
  await page.keyboard.press("PageDown");
  await page.keyboard.press("PageDown");
  assert.deepEqual([await page.locator(".fragment.visible").count(), await page.locator("synod-run iframe").count()], [2, 0]);
  await eventually.ok(() => page.locator("synod-run img").evaluate((image) => image.naturalWidth > 0), "the poster");
  await page.keyboard.press("PageDown");
  await ready(1);
  assert.equal(await title(), "Sources");
  await page.keyboard.press("PageDown");
  await eventually.equal(title, "Your turn");
  assert.equal(await slide(), 1);
  await page.keyboard.press("PageDown");
  await eventually.equal(slide, 2);
  await page.keyboard.press("PageUp");
  await eventually.equal(slide, 1);
  await page.keyboard.press("PageUp");
  await eventually.equal(title, "Sources");

  const isBlank = () => page.evaluate(() => window.Reveal.isPaused());
  await page.frameLocator("synod-run iframe").locator(".slide-text").click();
  await page.keyboard.press("b");
  await eventually.ok(isBlank, "the host gets the key although the frame has the focus");
  await page.keyboard.press("b");
  await page.frameLocator("synod-run iframe").locator(".slide-text").click();
  await page.keyboard.press("ArrowRight");
  await eventually.equal(slide, 2);
});

test("the arrows and Space step an embed whose link asks for it, and a reload starts it again", async (t) => {
  const { page, slide, ready } = await talk(t, `<input>${embed("deck=raft&slide=sources&arrows=stops")}`);
  const title = () => page.frameLocator("synod-run iframe").locator(".page:not(.first-page) .slide-title").innerText();
  await page.press("input", "Space");
  assert.equal(await page.inputValue("input"), " ");
  await page.locator("input").blur();
  await page.keyboard.press("ArrowRight");
  await ready(1);
  for (const [key, expected] of [["Space", "Your turn"], ["ArrowLeft", "Sources"], ["ArrowRight", "Your turn"]]) {
    await page.keyboard.press(key);
    await eventually.equal(title, expected);
  }
  await page.evaluate(() => addEventListener("keyup", ({ key }) => (window.isReleased ||= key === "PageDown")));
  await page.keyboard.press("ArrowRight");
  await eventually.equal(slide, 2);
  await eventually.ok(() => page.evaluate(() => window.isReleased), "the key that is passed on is also released");

  await page.reload();
  await page.waitForSelector(".reveal.ready");
  await page.evaluate(() => window.Reveal.slide(1));
  await page.keyboard.press("ArrowRight");
  await ready(1);
  assert.equal(await title(), "Sources");
});

test("the arrows pass an embed whose link does not ask for them", async (t) => {
  const { page, slide } = await talk(t, embed("deck=raft&slide=sources"));
  await page.keyboard.press("ArrowRight");
  await eventually.equal(slide, 2);
});

test("a poster shows the stop of its link, for a phone and in the dark, and never another slide", async (t) => {
  // The first slide has left its lesson, and a number has no poster.
  const embeds = embed("deck=consensus&slide=duel&stop=2") + embed("deck=zookeeper&slide=3");
  const blog = await host(t, `<!DOCTYPE html><title>Blog</title><script src="${synod.server.url}embed.js"></script>${embeds}`);
  const page = await visit(t, blog, { viewport: SIZES.phone, colorScheme: "dark" });
  const posters = page.locator("synod-run img");
  await eventually.equal(() => posters.count(), 1);
  await page.goto(await posters.getAttribute("src"));
  const stop = page.locator("#stop-2 ~ section");
  assert.deepEqual([await stop.locator(".narrow").isVisible(), await stop.locator(".wide").isVisible()], [true, false]);
  assert.equal(await page.locator("a ~ section:visible").count(), 1);
  assert.equal(await stop.evaluate((section) => getComputedStyle(section).backgroundColor), "rgb(16, 19, 25)");
});

test("PageDown starts an embed whose fragment has not begun to fade in yet", async (t) => {
  const { page, slide, ready } = await talk(t, embed("deck=raft&slide=playground", 'class="fragment"'));
  // On a busy machine, two presses can come before the next frame.
  await page.evaluate(() => {
    const press = { key: "PageDown", keyCode: 34, bubbles: true, cancelable: true };
    document.body.dispatchEvent(new KeyboardEvent("keydown", press));
    document.body.dispatchEvent(new KeyboardEvent("keydown", press));
  });
  assert.equal(await slide(), 1);
  await ready(1);
});

test("PageDown passes two embeds of a slide in turn, at the height that the host has given them", async (t) => {
  const { page, slide, ready } = await talk(t, embed("deck=raft&slide=playground", 'style="height: 300px"').repeat(2));
  assert.equal(await page.locator("synod-run").first().evaluate((element) => element.offsetHeight), 300);
  for (const count of [1, 2]) {
    await page.keyboard.press("PageDown");
    await ready(count);
    assert.equal(await slide(), 1);
  }
  await page.keyboard.press("PageDown");
  await eventually.equal(slide, 2);
});

test("an embed on a phone has its whole question, a legible picture and its choices, whatever the reader has chosen", async (t) => {
  const blog = `<!DOCTYPE html><title>Blog</title><meta name="viewport" content="width=device-width">
    <script src="${synod.server.url}embed.js"></script>${embed("scenario=split-vote")}${"<p>Text</p>".repeat(50)}`;
  const page = await visit(t, "about:blank", { viewport: SIZES.phone, hasTouch: true });
  await page.addInitScript(() => localStorage.setItem("synod.controls", "all"));
  await page.goto(await host(t, blog));
  await page.locator("synod-run button").tap();
  await page.frameLocator("synod-run iframe").locator("button.choice").first().waitFor();
  const frame = page.frames()[1];
  assert.equal(await frame.locator(".page:not(.first-page) .header").count(), 0);
  await frame.waitForSelector(".first-page", { state: "detached" });
  assert.deepEqual(await illegibleTexts(frame, 11), []);
  assert.match(await frame.getAttribute("#open-page", "href"), /\/a\/b\/#s=/);
});

test("a development server registers no worker", async () => {
  const page = await synod.openPage();
  assert.equal(await page.evaluate(async () => (await navigator.serviceWorker.getRegistrations()).length), 0);
  await page.done();
});

test("the published page reloads without a network, keeps the rest on request, and updates at the next visit", async (t) => {
  const folder = mkdtempSync(join(tmpdir(), "synod-site-"));
  t.after(() => rmSync(folder, { recursive: true }));
  cpSync(DIST, folder, { recursive: true, filter: (path) => !/posters|synod\.html/.test(path) });
  let server = await serve({ folder, gzipLevel: 0 });
  t.after(() => server.close());
  const { port } = new URL(server.url);
  // Browsers resolve this name to the loopback address, and the page takes it for a published site.
  const url = server.url.replace("127.0.0.1", "site.localhost");
  const page = await visit(t, `${url}#scenario=first-put`, { savesData: false });
  const isKept = () => page.waitForSelector("html[data-offline=ready]", { state: "attached" });
  /** Stops the server and empties the browser's own cache, so that only the worker can answer. */
  const goOffline = async () => {
    await server.close();
    await (await page.context().newCDPSession(page)).send("Network.clearBrowserCache");
  };
  const reload = () => page.reload().then(() => isReady(page));
  await isReady(page);
  await isKept();
  await api(page).inject("crash s2");
  const digest = await api(page).digest();

  const article = await page.context().newPage();
  await article.goto(`${url}learn/paxos/`);
  await eventually.ok(() => article.evaluate(async () => (await caches.match(location.href)) !== undefined));

  await goOffline();
  await reload();
  assert.equal(await api(page).digest(), digest);
  await article.reload();
  assert.equal(await article.evaluate(() => getComputedStyle(document.querySelector(".stops")).display), "grid");
  await article.close();

  server = await serve({ folder, gzipLevel: 0, port });
  await page.click("#tools-button");
  await page.click("#keep-offline");
  await page.waitForSelector("dialog.download:has-text('ready for offline use')");

  // A new deployment, with another list of files and another style sheet.
  const names = ["files-", "style-"].map((start) => readdirSync(folder).find((name) => name.startsWith(start)));
  for (const file of ["index.html", names[0]]) {
    const text = names.reduce((text, name) => text.replaceAll(name, `new-${name}`), readFileSync(join(folder, file), "utf8"));
    writeFileSync(join(folder, file), text);
  }
  names.forEach((name) => renameSync(join(folder, name), join(folder, `new-${name}`)));
  await server.close();
  server = await serve({ folder, gzipLevel: 0, port });
  const styleSheet = () => page.locator("link[rel=stylesheet]").getAttribute("href");
  await reload();
  assert.equal(await styleSheet(), `./new-${names[1]}`);
  assert.equal(await api(page).digest(), digest);
  await isKept();

  await goOffline();
  await page.goto(`${url}learn/gossip/`);
  assert.equal(await page.innerText("h1"), "Gossip and CRDTs");
  await page.getByRole("link", { name: "For teachers" }).click();
  await eventually.equal(() => page.innerText("h1"), "Teach with Synod");
  await page.goto(`${url}#deck=gossip&slide=rumour&stop=1`);
  await page.click("#show-code");
  await page.waitForSelector(".listing .is-marked");
  assert.equal(await styleSheet(), `./new-${names[1]}`);
});
