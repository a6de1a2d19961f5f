// The shell around the program: it shows a message when the page cannot.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { axe, isReady, start } from "../lib/synod.mjs";
import { eventually } from "../lib/wait.mjs";

let synod;
before(async () => {
  synod = await start();
});
after(() => synod.stop());

const panel = (page) => page.locator(".shell-panel");

test("a failed download is explained", async () => {
  const prepare = (page) => page.route("**/*.wasm*", (route) => route.abort());
  const page = await synod.openPage({ ready: false, prepare });
  await panel(page).waitFor();
  await eventually.match(() => panel(page).innerText(), /Synod did not load/);
  assert.deepEqual(await axe(page), []);
  await page.abandon();
});

for (const file of ["boot-*.js", "style-*.css"]) {
  test(`without ${file}, the page only says to reload`, async () => {
    const prepare = (page) => page.route(`**/${file}`, (route) => route.abort());
    const page = await synod.openPage({ ready: false, prepare });
    const advice = page.getByText("Check your connection and reload");
    await advice.waitFor();
    const { y, height } = await advice.boundingBox();
    assert.ok(y + height < 0.8 * page.viewportSize().height, "it is not in the footer");
    assert.doesNotMatch(await page.innerText("body"), /Crash the leader|starts in a moment/);
    await page.abandon();
  });
}

test("Help names the version, and links to the notices of third-party code", async () => {
  const page = await synod.openPage();
  await page.keyboard.press("?");
  await eventually.match(() => page.locator(".build").innerText(), /^Synod \d+\.\d+\.\d+/);
  const [notices] = await Promise.all([page.context().waitForEvent("page"), page.click(".build a")]);
  await eventually.match(() => notices.locator("body").innerText(), /The font Inter[^]*\nyew \d|\nyew \d[^]*The font Inter/);
  await page.done();
});

test("a truncated program is not started", async () => {
  const body = Buffer.from([0, 97, 115, 109, 1, 0, 0, 0]);
  const prepare = (page) => page.route("**/*.wasm*", (route) => route.fulfill({ body, contentType: "application/wasm" }));
  const page = await synod.openPage({ ready: false, prepare });
  await panel(page).waitFor();
  await eventually.match(() => panel(page).innerText(), /failed to download.* 8 of \d+ bytes/s);
  await page.abandon();
});

test("a bar shows the progress of the download, for which a host may send another content type", async () => {
  let arrive;
  const arrived = new Promise((resolve) => (arrive = resolve));
  const prepare = (page) =>
    page.route("**/*.wasm*", async (route) => {
      await arrived;
      await route.fulfill({ response: await route.fetch(), contentType: "application/octet-stream" });
    });
  const page = await synod.openPage({ ready: false, prepare });
  await eventually.equal(() => page.locator("#shell-bar").isVisible(), true);
  await eventually.match(() => page.locator("#shell-progress").innerText(), /Loading/);
  arrive();
  await isReady(page);
  await page.done();
});

test("the main module is requested once, in a way that lets Chromium keep its compiled code", async () => {
  const watchCompiling = () => {
    const compile = WebAssembly.compileStreaming;
    window.compiledUrls = [];
    WebAssembly.compileStreaming = (response) => {
      window.compiledUrls.push(response.url);
      return compile(response);
    };
  };
  const page = await synod.openPage({ prepare: (page) => page.addInitScript(watchCompiling) });
  const requests = await page.evaluate(() => performance.getEntriesByType("resource").map((entry) => entry.toJSON()));
  const [main, ...repeated] = requests.filter(({ name }) => name.includes("synod-web_bg"));
  assert.deepEqual(repeated, []);
  assert.equal(main.initiatorType, "fetch", "a preloaded response gets no stored code");
  const compiledUrls = await page.evaluate(() => window.compiledUrls);
  assert.ok(compiledUrls.includes(main.name), "a copy of the response has no address to store the code under");
  await page.done();
});

test("a browser without WebAssembly is told so", async () => {
  const prepare = (page) => page.addInitScript(() => delete window.WebAssembly);
  const page = await synod.openPage({ ready: false, prepare });
  await panel(page).waitFor();
  await eventually.match(() => panel(page).innerText(), /cannot run Synod/);
  await page.abandon();
});

test("without JavaScript the page says what it needs", async () => {
  const context = await synod.browser.newContext({ javaScriptEnabled: false });
  const page = await context.newPage();
  await page.goto(synod.server.url);
  await eventually.match(() => page.locator("noscript").innerText(), /needs JavaScript/);
  await context.close();
});

test("after a failure the run's link is offered, and the button reopens it", async () => {
  const page = await synod.openPage();
  await page.evaluate(() => {
    window.synodShell.run("LAST-RUN");
    window.synodShell.position(2345678);
    window.synodShell.fail("an assertion failed");
    window.synodShell.fail("a later fault that must not hide the first");
  });
  const text = await panel(page).innerText();
  assert.match(text, /an assertion failed/);
  assert.match(text, /2\.345678 s/);
  assert.doesNotMatch(text, /a later fault/);
  await eventually.equal(() => page.locator("#shell-link").inputValue(), `${synod.server.url}#LAST-RUN`);
  assert.deepEqual(await axe(page, ".shell-panel"), []);
  await page.locator("#shell-reopen").click();
  await page.waitForFunction(() => !document.querySelector(".shell-panel"));
  assert.equal(new URL(page.url()).hash, "#LAST-RUN");
  await isReady(page);
  await eventually.equal(() => page.evaluate(() => window.synodShell.reopenAtUs), 2345678);
  await page.abandon();
});

/** The parts of a selector between these separators, ignoring those in brackets. */
function split(selector, separators) {
  const parts = [""];
  let depth = 0;
  for (const character of selector) {
    depth += Number("([".includes(character)) - Number(")]".includes(character));
    if (depth === 0 && separators.includes(character)) {
      parts.push("");
    } else {
      parts[parts.length - 1] += character;
    }
  }
  return parts.filter((part) => part.trim() !== "");
}

/** Runs in the page. Returns every selector of its style sheets, with those that it is nested in. */
function allSelectors() {
  const collect = (rules, outer) =>
    [...rules].flatMap((rule) => {
      const own = rule.selectorText?.replaceAll("&", `:is(${outer})`);
      return [own ?? [], collect(rule.cssRules ?? [], own ?? outer)].flat();
    });
  return [...document.styleSheets].flatMap((sheet) => collect(sheet.cssRules, ""));
}

// One such rule slows down every frame: see "The picture" in web/README.md.
test("no rule below a :has() applies to any element, or to a common one", async () => {
  const page = await synod.openPage();
  const selectors = (await page.evaluate(allSelectors)).flatMap((list) => split(list, ","));
  const compounds = (selector) => split(selector, " >+~");
  const dependent = selectors.filter((it) => compounds(it).slice(0, -1).join().includes(":has("));
  assert.ok(dependent.length > 0);
  const isBroad = (selector) => /^(\*|:(?!is\()|(span|div|g|text|rect|path)($|:))/.test(compounds(selector).at(-1));
  assert.deepEqual(dependent.filter(isBroad), []);
  await page.done();
});

test("only an error of our own stops the page", async () => {
  const page = await synod.openPage({ prepare: () => {} });
  await page.evaluate(async () => {
    void Promise.reject(new Error("a wallet is missing"));
    dispatchEvent(new ErrorEvent("error", { message: "a browser's own script fails", filename: location.href }));
    await new Promise((resolve) => setTimeout(resolve, 100));
  });
  await eventually.equal(() => page.complaints.length, 1);
  assert.equal(await panel(page).count(), 0);
  // This throws below the program, which cannot go on from there.
  await page.evaluate(() => {
    document.getElementById = () => {
      delete document.getElementById;
      throw new Error("half a frame is drawn");
    };
  });
  await eventually.match(() => panel(page).innerText(), /Synod crashed.*half a frame/s);
  await page.abandon();
});
