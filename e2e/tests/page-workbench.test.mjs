// The workbench: an exercise from its starter code to a shared solution, drafts, files, and other windows.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { openExercises } from "../lib/controls.mjs";
import { paintOnDemand } from "../lib/paint.mjs";
import { api, axe, isReady, SIZES, start } from "../lib/synod.mjs";
import { pick } from "../lib/tier.mjs";
import { pressRun } from "../lib/user-node.mjs";
import { eventually, settleAfterInput, TIMEOUT_MS } from "../lib/wait.mjs";

const EDITOR = ".code-editor textarea";
const ON_DISK = new URL("../../dist/synod.html", import.meta.url).href;
/** The checks take many runs. */
const CHECKS_MS = 6 * TIMEOUT_MS;

let synod;
before(async () => {
  synod = await start();
});
after(() => synod.stop());

const code = (page) => page.inputValue(EDITOR);
const text = (page, selector) => () => page.locator(selector).first().innerText();
const file = (name, content) => ({ name, mimeType: "text/plain", buffer: Buffer.from(content) });

/** Waits until built-in code has started by itself. */
async function started(page) {
  await page.waitForSelector(EDITOR);
  await page.waitForSelector(".held-run", { state: "detached" });
}

async function choose(page, item) {
  await page.click("#code-menu-button");
  await page.click(item);
}

async function runChecks(page) {
  await page.click("#run-checks");
  await page.waitForSelector("#checks-status:text-matches('(passed|failed|could not|No verdict)[^…]*$')", { timeout: CHECKS_MS });
  return page.innerText("#checks-status");
}

/** Opens an address in a new profile, which has no network if the address is a file. */
async function visit(t, url) {
  const context = await synod.browser.newContext({ viewport: SIZES.desktop, offline: url.startsWith("file:") });
  t.after(() => context.close());
  const page = Object.assign(await context.newPage(), { complaints: [] });
  page.setDefaultTimeout(TIMEOUT_MS);
  settleAfterInput(page);
  await paintOnDemand(page);
  await page.goto(url);
  await isReady(page);
  return page;
}

/** From Exercises to a failure of the starter, its replay, a fix, passing checks, and a link in a fresh profile. */
async function solveAndShare(t, url) {
  const page = await visit(t, url);
  await openExercises(page);
  await page.click("#exercise-raft");
  await started(page);
  const starter = await code(page);
  assert.ok(starter.includes("// TODO"));

  assert.match(await runChecks(page), /checks failed/);
  await page.waitForSelector(".check-detail");
  await page.waitForSelector(".later-failures summary:text-is('3 more failures follow from it')");
  await api(page).seek(0);
  await page.locator(".replay").first().click();
  assert.ok((await api(page).state()).at_us > 0, "Replay opens at the failure");

  await choose(page, "#show-solution");
  const fix = `// Mine\n${await code(page)}`;
  await page.click("#back-to-draft");
  assert.equal(await code(page), starter);
  await page.fill(EDITOR, fix);
  await page.click("#show-checks");
  await page.waitForSelector(".checks.is-stale");
  assert.match(await runChecks(page), /All checks passed/);
  assert.match(await page.innerText(".step-tab[aria-current]"), /passed/);

  await page.click("#leave-replay");
  await api(page).pause();
  await api(page).seek(600_000);
  await page.click("#do-share");
  const reader = await visit(t, await page.inputValue("#share-link"));
  assert.equal(await code(reader), fix);
  assert.equal((await api(reader).state()).step, 0, "the code of a link waits for Run");
  await pressRun(reader);
  await eventually.equal(() => api(reader).digest(), await api(page).digest());

  await page.keyboard.press("Escape");
  await page.click("#show-checks");
  await page.click("#next-step");
  assert.match(await page.innerText(".step-tab[aria-current]"), /Election/);
}

// `page-code-editor` and `page-lessons` also run checks on the site.
for (const place of pick(["offline in synod.html"], ["offline in synod.html", "on the site"])) {
  test(`an exercise goes from its starter to a shared solution, ${place}`, (t) =>
    solveAndShare(t, place === "on the site" ? synod.server.url : ON_DISK));
}

test("an edit keeps the faults and the playhead, and an error keeps the picture and the draft", async () => {
  const page = await synod.openPage({ hash: "exercise=free", mayHaveRunCode: true });
  await started(page);
  const { pause, seek, inject, digest, state } = api(page);
  await pause();
  await seek(20_000);
  await inject("crash s2");
  await seek(400_000);
  const [before, entries] = [await digest(), await page.evaluate(() => history.length)];
  const edited = (await code(page)).replace("Hello", "Hi").concat('console.log("<b>ready</b>");');
  await page.fill(EDITOR, edited);
  await eventually.notEqual(digest, before);
  const [good, { at_us, frame }] = [await digest(), await state()];
  assert.deepEqual([at_us, frame.faults.length], [400_000, 1]);
  await page.click("#show-console");
  assert.match(await page.innerText(".printed"), /s1\s+<b>ready<\/b>/);

  await page.focus(EDITOR);
  await page.keyboard.press("Control+Home");
  await page.keyboard.type("x g)");
  await eventually.match(text(page, ".code-marker"), /Line 1 stops s1: SyntaxError/);
  assert.equal(await digest(), good, "X and G are no shortcuts in the editor");
  assert.equal(await page.evaluate(() => history.length), entries);

  await page.reload();
  await isReady(page);
  assert.equal(await code(page), `x g)${edited}`);
  await page.waitForSelector(".run-code");
  await page.done();
});

test("a selected message shows the line that sent it", async () => {
  const page = await synod.openPage({ hash: "exercise=free", mayHaveRunCode: true });
  await started(page);
  await api(page).pause();
  await api(page).seek(0);
  while ((await api(page).state()).frame.scene.packets.every((packet) => !packet.label.includes("Hello"))) {
    await api(page).step();
  }
  await page.click("#do-details");
  await page.click("#tab-inspect");
  await page.locator(".choice-list button", { hasText: "Hello" }).first().click();
  assert.match(await page.innerText(".source-lines .is-marked"), /node\.send/);
  await page.done();
});

test("files open as a program, and code that is too long for a link is shared as a file", async () => {
  const page = await synod.openPage();
  const noise = Array.from({ length: 1500 }, (_, index) => (Math.sin(index) * 1e15).toString(36)).join(" ");
  const main = '\ufeffconst { answer } = require("./lib/answer");\r\nfunction onRequest(node, request) { answer(node, request); }\r\n';
  const library = `exports.answer = (node, request) => node.reply(request, { echo: request.echo });\n// ${noise}`;
  await page.setInputFiles("#file-field", [file("answer.js", library), file("echo.js", main)]);
  await eventually.deepEqual(() => page.locator(".file-tab").allInnerTexts(), ["echo.js", "lib/answer.js"]);
  await page.waitForSelector(".remark:has-text('too long for a link')");
  await eventually.match(() => page.url(), /#run=file/);

  await page.click("#do-share");
  assert.equal(await page.locator("#share-link").count(), 0);
  const [download] = await Promise.all([page.waitForEvent("download"), page.click("#do-save")]);
  const reader = await synod.openPage();
  await reader.setInputFiles("#file-field", await download.path());
  await reader.click(".file-tab:has-text('lib/answer.js')");
  assert.equal(await code(reader), library);
  await reader.done();
  await page.done();
});

test("a teacher's exercise waits for Run, and stays under Exercises", async () => {
  const page = await synod.openPage();
  const exercise = 'exercise = 1\ntitle = "Quiz"\n[[step]]\ntitle = "Echo"\ntask = "Return <b>it</b>."\nworkload = "echo"\nstarter_file = "start.js"\n';
  await page.setInputFiles("#file-field", [file("quiz.toml", exercise), file("start.js", "// Begin\n")]);
  await eventually.match(text(page, "#task"), /Return <b>it<\/b>\./);
  await page.click("#show-run");
  await page.waitForSelector(".run-code");
  await page.reload();
  await isReady(page);
  await openExercises(page);
  await page.click("#exercise-quiz");
  assert.equal(await code(page), "// Begin\n");
  await page.done();
});

test("the link of an exercise opens its task, waits for Run, and survives a reload", async () => {
  const hash = "exercise=1.CWNFijEKgDAQBPt7RUiTTvEBNoIP0FYsgh56JCRyuaD4eo2N3c7s4IW8UELVqgaExJelh0y3BpimJHjM83_0yx41iE2u0IiSOSiSSsMZ2flo1-Lxq5JYFuRXGGOgrlWHGwUo8ADCjVTx";
  const page = await synod.openPage({ hash });
  const assertOpen = async (when) => {
    await page.click("#show-task");
    await eventually.match(text(page, "#task"), /Return it\./, when);
    assert.equal(await code(page), "// Begin\n", when);
    await page.click("#show-run");
    await page.waitForSelector(".run-code");
  };
  await assertOpen("from the link");
  await eventually.match(() => page.url(), /#s=/);
  await page.reload();
  await isReady(page);
  await assertOpen("after a reload");
  await page.done();
});

test("checks that show nothing give no verdict, and say why", async () => {
  const page = await synod.openPage({ mayHaveRunCode: true });
  const exercise = `exercise = 1
title = "Lossy"
[[step]]
title = "Echo"
task = "Answer."
workload = "echo"
network = { loss = 1 }
starter = "function onRequest() {}"
[[step.random]]
seeds = 1
`;
  await page.setInputFiles("#file-field", [file("lossy.toml", exercise)]);
  await page.waitForSelector(EDITOR);
  assert.equal(await runChecks(page), "No verdict.");
  assert.match(await page.innerText("#no-verdict"), /never stops losing messages/);
  assert.equal(await page.locator("#next-step").count(), 0);
  await page.done();
});

test("a phone has the whole workbench, and blocked storage is reported", async () => {
  const blockStorage = () => {
    Storage.prototype.setItem = () => {
      throw new DOMException("full", "QuotaExceededError");
    };
  };
  const prepare = (page) => page.addInitScript(blockStorage);
  const page = await synod.openPage({ hash: "exercise=raft/election", size: SIZES.phone, theme: "dark", prepare });
  await started(page);
  await api(page).pause();
  await page.click("#next-hint");
  await page.fill(EDITOR, "// Mine");
  await page.waitForSelector(".remark:has-text('storage is full or blocked')");
  assert.deepEqual(await axe(page), []);
  await page.click(".step-tab:has-text('Commit')");
  await page.click(".step-tab:has-text('Election')");
  assert.equal(await code(page), "// Mine");
  await page.done();
});

/** Puts a text into the editor at once, as a paste does. Playwright's `fill` takes seconds for a long one. */
const paste = (page, content) =>
  page.locator(EDITOR).evaluate((area, content) => {
    area.value = content;
    area.dispatchEvent(new Event("input", { bubbles: true }));
  }, content);

test("code that is too large warns, and opens again after a reload and from its address", async () => {
  const large = `// ${"x".repeat(1020)}\n`.repeat(135);
  const assertShown = async (page, when) => {
    await eventually.match(text(page, ".remark.is-bad"), /135 KiB, and the maximum is 128 KiB/, when);
    assert.ok((await code(page)) === large, when);
  };
  const page = await synod.openPage({ hash: "exercise=raft", mayHaveRunCode: true });
  await started(page);
  await paste(page, large);
  await assertShown(page, "after the paste");
  await page.reload();
  await isReady(page);
  await assertShown(page, "after a reload");
  await api(page).open("#scenario=duel");
  assert.deepEqual(await api(page).open("#exercise=raft"), { ok: true, error: null });
  await assertShown(page, "from its address");
  await paste(page, "// Shorter\n");
  await page.waitForSelector(".remark.is-bad", { state: "detached" });
  await pressRun(page);
  await page.done();
});
