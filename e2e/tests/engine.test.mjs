// The JavaScript engine in the page: when it is downloaded, when code may run, and how runaway code ends.

import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { after, before, test } from "node:test";
import { inflateSync } from "node:zlib";
import { DIST } from "../lib/server.mjs";
import { api, axe, isReady, start } from "../lib/synod.mjs";
import { pick } from "../lib/tier.mjs";
import { assertNativeDigests, openAndRun, pressRun, runFile } from "../lib/user-node.mjs";
import { eventually } from "../lib/wait.mjs";

const ENGINE_FILE = "**/engine*.bin";
const TICKER = `function onStart(node) { node.setTimer("tick", 10); }\nconst onTimer = onStart;`;

let synod;
before(async () => {
  synod = await start();
});
after(() => synod.stop());

const dialog = (page) => page.locator("dialog.download");

/** A page that may have the engine already. Code that is to wait for Run must differ from that of other tests. */
const openForCode = (options) => synod.openPage({ ...options, mayHaveRunCode: true });

async function assertHeld(page, message) {
  await page.waitForSelector(".run-code");
  const { play, step, seek, state } = api(page);
  await play();
  await step();
  await seek(50_000);
  assert.equal((await state()).step, 0, message);
}

test("the engine imports only its limits, and names no folder of the build machine", () => {
  const bytes = inflateSync(readFileSync(DIST + readdirSync(DIST).find((name) => name.startsWith("engine-"))));
  const imports = WebAssembly.Module.imports(new WebAssembly.Module(bytes));
  assert.deepEqual(imports.map(({ name }) => name), ["grow", "refuel"]);
  assert.deepEqual(["registry/src/", "rustlib/src/"].filter((folder) => bytes.includes(folder)), []);
});

test("code from a file, a link, a reload or the history waits for Run, and so does the download of the engine", async () => {
  const downloads = [];
  const prepare = (page) => page.on("request", (request) => downloads.push(...(request.url().match(/(?<=\/)engine(?=-\w+\.bin$)/) ?? [])));
  const page = await synod.openPage({ prepare });
  await page.keyboard.press("g");
  await page.waitForSelector(".gallery-card");
  await page.keyboard.press("Escape");
  await api(page).open(runFile(TICKER));
  await assertHeld(page, "from a file");
  assert.equal((await api(page).inject("crash s1")).ok, false);
  assert.deepEqual(await axe(page, ".held-run"), []);
  assert.deepEqual(downloads, []);
  await pressRun(page);
  await api(page).pause();
  await api(page).seek(100_000);
  assert.deepEqual(downloads, ["engine"]);
  const [digest, link] = [await api(page).digest(), await api(page).link(true)];

  await page.reload();
  await isReady(page);
  await assertHeld(page, "after a reload");
  await page.evaluate(() => (location.hash = "scenario=first-election"));
  await eventually.equal(() => page.locator(".run-code").count(), 0);
  await page.goBack();
  await assertHeld(page, "from the history");
  await page.done();

  const visitor = await synod.openPage({ hash: link });
  await assertHeld(visitor, "from a link");
  assert.equal(await visitor.locator(".code-editor textarea").inputValue(), `${TICKER}\n`);
  await pressRun(visitor);
  await eventually.equal(() => api(visitor).digest(), digest);
  await api(visitor).open(runFile(`${TICKER} // Changed.`));
  await assertHeld(visitor, "other code");
  await visitor.done();
});

test("a slide offers its code, and runs only its own", async () => {
  const slide = (code) => `[[slide]]\n[slide.run]\nsystem = "javascript"\n[[slide.run.program.file]]\ntext = '''\n${code}\n'''\n`;
  const page = await openForCode({ hash: "lecture=on" });
  assert.equal((await api(page).open(`deck = 1\ntitle = "Two programs"\n${slide(`${TICKER} // On a slide.`)}${slide("let second;")}`)).error, null);
  await assertHeld(page, "on a slide");
  await page.getByText("Read the code").click();
  assert.match(await page.locator(".held-card pre").innerText(), /^function onStart/);
  await pressRun(page);
  await eventually.ok(async () => (await api(page).state()).step > 0);
  await page.keyboard.press("PageDown");
  await assertHeld(page, "on the next slide");
  await page.done();
});

test("the second run of a comparison offers its own code", async () => {
  const second = `[with]\nsystem = "javascript"\n[[with.program.file]]\ntext = "function onStart() { /* Second. */ }"\n`;
  const first = runFile(`${TICKER} // First.`);
  const page = await openForCode();
  await openAndRun(page, first);
  await api(page).open(first + second);
  await api(page).seek(50_000);
  assert.equal((await api(page).state()).other_frame.position.step, 0);
  await page.getByText("Read the code").click();
  assert.match(await page.locator(".held-card pre").innerText(), /Second/);
  await pressRun(page);
  await eventually.ok(async () => (await api(page).state()).other_frame.position.step > 0);
  await page.done();
});

test("a failed download of the engine can be cancelled or tried again", async () => {
  const page = await synod.openPage({ prepare: (page) => page.route(ENGINE_FILE, (route) => route.abort()) });
  await api(page).open(runFile(TICKER));
  await page.click(".run-code");
  await eventually.match(() => dialog(page).innerText(), /Could not load the JavaScript engine\./);
  await page.keyboard.press("Escape");
  await assertHeld(page, "without the engine");
  await page.click(".run-code");
  await dialog(page).getByText("Try again", { exact: true }).waitFor();
  await page.unroute(ENGINE_FILE);
  await page.keyboard.press("Enter");
  await eventually.ok(async () => (await api(page).state()).step > 0);
  await page.abandon();
});

test("the page waits for an engine that is still being built", async () => {
  const prepare = async (page) => {
    // `cargo xtask serve` gives such a file no size.
    await page.route(synod.server.url, async (route) => {
      const body = (await (await route.fetch()).text()).replace(/\d+(?=,"parts":\["engine"\])/, "0");
      await route.fulfill({ body, contentType: "text/html" });
    });
    await page.route(ENGINE_FILE, (route) => route.fulfill({ status: 404 }));
  };
  const page = await synod.openPage({ prepare });
  await api(page).open(runFile(TICKER));
  await page.click(".run-code");
  await eventually.match(() => dialog(page).innerText(), /still being built/);
  await page.unroute(ENGINE_FILE);
  await eventually.ok(async () => (await api(page).state()).step > 0);
  await page.abandon();
});

test("runaway code ends with a message, and other code then has its native digests", async () => {
  // `crates/systems/javascript/engine/tests/limits.rs` has these, which the engine ends without help from the browser.
  const counted = [
    ["for (;;) {}", /node\.js:2.*loop/],
    ["(function again() { Promise.resolve().then(again); })();", /promise/],
    ['for (;;) node.send("s2", { type: "Flood" });', /node\.js:2.*messages/],
  ];
  const cases = [
    ...pick([], counted),
    ["(function again() { again(); })();", /node\.js:2.*(recursion|nested|deep)/],
    ['throw new Error("<b>bold</b>");', /node\.js:2.*<b>bold<\/b>/],
    ["for (const all = []; ; ) all.push(new ArrayBuffer(1e7));", /256 MB of memory/],
    ['/(a+)+$/.test("a".repeat(60) + "b");', /2 s of real time/],
    ['JSON.parse("[".repeat(1e6));', /deep|nest|recursion/],
  ];
  const page = await openForCode();
  for (const [statement, message] of cases) {
    await openAndRun(page, runFile(`function onStart(node) {\n  if (node.id === "s1") ${statement}\n}`));
    await api(page).seek(1_000);
    const { reported } = (await api(page).state()).frame;
    assert.match(reported?.evidence ?? "no violation", /^s1 /, statement);
    assert.match(reported.evidence, message);
  }
  assert.equal(await page.locator("#app b", { hasText: /^bold$/ }).count(), 0, "what the code throws stays text");
  await assertNativeDigests(page);
  await page.done();
});

test("playback of slow code returns to the browser after every few steps", async () => {
  const page = await openForCode();
  const slow = `function onTimer(node) { for (let i = 0; i < 100000; i++) {} onStart(node); }`;
  await openAndRun(page, runFile(`function onStart(node) { node.setTimer("tick", 1); }\n${slow}`));
  const stepsInFrames = await page.evaluate(async () => {
    const steps = [];
    window.synod.seek(10_000_000);
    while (steps.length < 10) {
      await new Promise(requestAnimationFrame);
      steps.push(window.synod.state().step);
    }
    return steps.slice(1).map((step, index) => step - steps[index]);
  });
  assert.ok(0 < Math.max(...stepsInFrames) && Math.max(...stepsInFrames) < 20, `${stepsInFrames}`);
  await page.keyboard.press("Escape");
  await eventually.equal(async () => (await api(page).state()).is_seeking, false);
  await page.done();
});

test("a machine that sleeps during a step does not stop the code", async () => {
  const page = await openForCode();
  // Only a step with much work makes the engine read the clock.
  const code = `function onStart(node) { node.setTimer("work", 500); }
    function onTimer() { for (let i = 0; i < 100000; i++) {} }`;
  // The page may compute that step ahead as soon as the code runs.
  await page.evaluate(() => {
    const now = performance.now.bind(performance);
    let sleptMs = 0;
    // Only the engine reads the clock from within WebAssembly under this name.
    performance.now = () => {
      sleptMs += sleptMs === 0 && new Error().stack.includes("refuel") ? 60_000 : 0;
      window.hasSlept = 0 < sleptMs;
      return now() + sleptMs;
    };
  });
  await openAndRun(page, runFile(code, 'workload = "election"\nprogress = "off"'));
  await api(page).seek(1_000_000);
  await eventually.ok(() => page.evaluate(() => window.hasSlept));
  assert.equal((await api(page).state()).frame.reported?.evidence, undefined);
  await page.done();
});
