// The workbench as a place to work: the editor's keys, its panes, and the way from a failure to the bug.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";
import { api, axe, isReady, start } from "../lib/synod.mjs";
import { pressRun } from "../lib/user-node.mjs";
import { eventually, TIMEOUT_MS } from "../lib/wait.mjs";

const EDITOR = ".code-editor textarea";
const TYPES = new URL("../../crates/systems/javascript/exercises/node.d.ts", import.meta.url);
const LAPTOP = { width: 1366, height: 650 };
const MONITOR = { width: 1920, height: 1080 };

let synod;
before(async () => {
  synod = await start();
});
after(() => synod.stop());

const code = (page) => page.inputValue(EDITOR);
const text = (page, selector) => () => page.locator(selector).first().innerText();
const box = (page, selector) => page.locator(selector).boundingBox();

async function open(exercise, size = LAPTOP) {
  const page = await synod.openPage({ hash: `exercise=${exercise}`, size, mayHaveRunCode: true });
  await page.waitForSelector(EDITOR);
  await page.waitForSelector(".held-run", { state: "detached" });
  return page;
}

/** Opens the editor with this code, and the caret at its end. */
async function edit(content) {
  const page = await open("free");
  await api(page).pause();
  await page.fill(EDITOR, content);
  return page;
}

async function press(page, ...keys) {
  for (const key of keys) {
    await page.keyboard.press(key);
  }
}

/** The number of lines of code that are visible in full. */
const visibleLines = (page) =>
  page.locator(".code-scroller").evaluate((scroller) => {
    const { top, bottom } = scroller.getBoundingClientRect();
    const lines = [...scroller.querySelectorAll(".source-lines li")].map((line) => line.getBoundingClientRect());
    return lines.filter((line) => top <= line.top && line.bottom <= bottom).length;
  });

test("brackets close, comments toggle, and both can be undone", async () => {
  const page = await edit("");
  await page.keyboard.type('function f(a) {\ng("it\'s", [a]);\n}');
  const typed = 'function f(a) {\n  g("it\'s", [a]);\n}';
  assert.equal(await code(page), typed, "closing characters are typed over");
  await page.keyboard.type("\nf(");
  assert.equal(await code(page), `${typed}\nf()`);
  await press(page, "Backspace");
  assert.equal(await code(page), `${typed}\nf`);
  await press(page, "Control+z");
  assert.equal(await code(page), `${typed}\nf()`);

  await page.fill(EDITOR, "a;\n  b;");
  await press(page, "Control+a", "Control+/");
  assert.equal(await code(page), "// a;\n//   b;");
  await press(page, "Control+z");
  assert.equal(await code(page), "a;\n  b;");
  await page.done();
});

test("each file keeps its undo history and its caret, and Save saves all files", async () => {
  const page = await edit("// one");
  await page.keyboard.type(" two");
  await press(page, "Home", "ArrowRight", "ArrowRight");
  await page.click("#code-menu-button");
  await page.fill("#new-file-name", "util.js");
  await press(page, "Enter");
  await page.keyboard.type("// util");
  await page.click(".file-tab:has-text('node.js')");
  await page.keyboard.type("!");
  assert.equal(await code(page), "//! one two");
  await press(page, "Control+z", "Control+z");
  assert.equal(await code(page), "// one");
  await page.click(".file-tab:has-text('util.js')");
  await press(page, "Control+z");
  assert.equal(await code(page), "//");
  await press(page, "Control+Shift+z");

  const saved = {};
  page.on("download", async (download) => (saved[download.suggestedFilename()] = readFileSync(await download.path(), "utf8")));
  await press(page, "Control+s");
  await eventually.deepEqual(() => ({ ...saved }), { "node.js": "// one", "util.js": "// util" });
  page.removeAllListeners("download");
  await page.done();
});

test("the browser's own Undo and Redo use the editor's history, also in a file that returns", async () => {
  const page = await edit("// a");
  const session = await page.context().newCDPSession(page);
  const choose = async (command, expected) => {
    // This is what the Edit menu sends.
    await session.send("Input.dispatchKeyEvent", { type: "keyDown", commands: [command] });
    await eventually.equal(() => code(page), expected);
  };
  await page.keyboard.type(" b c");
  await press(page, "Control+z");
  await choose("undo", "// a");
  await choose("redo", "// a b");
  await choose("redo", "// a b c");
  await choose("undo", "// a b");
  await page.click("#code-menu-button");
  await page.fill("#new-file-name", "util.js");
  await press(page, "Enter");
  await page.click(".file-tab:has-text('node.js')");
  await eventually.equal(() => page.evaluate(() => document.activeElement.value), "// a b");
  await choose("undo", "// a");
  await session.detach();
  await page.done();
});

test("the matching bracket is marked, and a long line scrolls with the caret", async () => {
  const page = await edit(`f([${"1, ".repeat(60)}]`);
  const scrolled = () => page.locator(".code-scroller").evaluate((scroller) => scroller.scrollLeft);
  await page.keyboard.type(")");
  await eventually.deepEqual(() => page.locator(".code-bracket").allInnerTexts(), ["(", ")"]);
  await press(page, "ArrowLeft");
  await eventually.deepEqual(() => page.locator(".code-bracket").allInnerTexts(), ["[", "]"]);
  const [bracket, scroller] = [await page.locator(".code-bracket").last().boundingBox(), await box(page, ".code-scroller")];
  assert.ok(scroller.x < bracket.x && bracket.x < scroller.x + scroller.width);
  assert.equal(await page.locator(EDITOR).evaluate((area) => area.scrollLeft), 0, "the caret is over its character");
  await press(page, "End", "Enter");
  await eventually.equal(scrolled, 0);
  await page.done();
});

test("node. completes by keyboard and by pointer, from the type file that the menu saves", async () => {
  const page = await edit("");
  await page.keyboard.type("node.");
  const names = await page.locator("#completions b").allInnerTexts();
  assert.deepEqual(await axe(page), []);
  await page.keyboard.type("se");
  await press(page, "ArrowDown", "Enter");
  await page.keyboard.type("1);\nnode.d");
  await press(page, "Tab");
  await page.keyboard.type(".");
  await page.click("#completions li:has-text('sync')");
  await page.keyboard.type(";\nnode.");
  await press(page, "Escape", "Enter");
  assert.equal(await code(page), "node.setTimer(1);\nnode.disk.sync();\nnode.\n");

  await page.click("#code-menu-button");
  const [download] = await Promise.all([page.waitForEvent("download"), page.click("#save-types")]);
  const types = readFileSync(await download.path(), "utf8");
  assert.deepEqual([download.suggestedFilename(), types], ["synod.d.ts", readFileSync(TYPES, "utf8")]);
  const declared = /interface SynodNode \{([^]*?)\n\}/.exec(types)[1].matchAll(/^ {2}(?:readonly )?(\w+)[(:]/gm);
  assert.deepEqual(names, [...declared].map((match) => match[1]));
  await page.done();
});

test("Ctrl+F finds text, scrolls to it, and leaves it selected", async () => {
  const page = await edit(`// <b>One</b>\n${"\n".repeat(80)}// <B>two</B>\n`);
  await press(page, "Control+Home", "Control+f");
  await page.keyboard.type("<b>");
  await eventually.equal(text(page, ".code-search span"), "1 of 2");
  await press(page, "Enter");
  await eventually.equal(text(page, ".code-search span"), "2 of 2");
  const isInView = async () => {
    const [match, scroller] = [await box(page, "mark.is-current"), await box(page, ".code-scroller")];
    return scroller.y <= match.y && match.y + match.height <= scroller.y + scroller.height;
  };
  // An effect scrolls, after the count is rendered.
  await eventually.ok(isInView);
  // This does to the editor what a late message below it does.
  await page.setViewportSize({ ...LAPTOP, height: LAPTOP.height - 100 });
  await eventually.ok(isInView);
  await page.setViewportSize(LAPTOP);
  assert.deepEqual(await axe(page), []);
  await press(page, "Escape", "x");
  assert.match(await code(page), /<b>One[^]*\/\/ xtwo/);
  await page.done();
});

test("Replace changes all matches in one step of Undo", async () => {
  const page = await edit("let term = 0;\nlet currentTerm = term;\n");
  await press(page, "Control+f");
  await page.keyboard.type("term");
  await page.fill("#code-replacement", "epoch");
  await page.getByRole("button", { name: "Match case" }).click();
  await page.getByText("1 of 2").waitFor();
  await page.getByRole("button", { name: "Replace all matches" }).click();
  assert.equal(await code(page), "let epoch = 0;\nlet currentTerm = epoch;\n");
  await page.focus(EDITOR);
  await press(page, "Control+z");
  assert.equal(await code(page), "let term = 0;\nlet currentTerm = term;\n");
  await page.done();
});

test("the Enter with which Safari confirms a word of an input method replaces nothing", async () => {
  const page = await edit("a a a\n");
  await press(page, "Control+f", "a");
  await page.fill("#code-replacement", "b");
  for (const keyCode of [229, 13]) {
    await page.dispatchEvent("#code-replacement", "keydown", { key: "Enter", keyCode });
    await page.evaluate(() => window.synod.settled());
  }
  await eventually.equal(() => code(page), "b a a\n");
  await page.done();
});

test("a banner names the edited functions that the next step adds to", async () => {
  const page = await open("raft/heartbeats");
  await page.fill(EDITOR, (await code(page)).replace(/function onMessage.*\{/, "$&\n  void 0;"));
  await page.click(".step-tab:has-text('Election')");
  await page.click("#add-changes");
  await page.getByText("This step needs new lines in your onMessage").waitFor();
  await page.click("#take-gaps");
  await page.waitForSelector("#take-gaps", { state: "detached" });
  assert.match(await code(page), /function onMessage[^]*RequestVote/);
  await page.done();
});

test("a low window gives the code its height and shows one panel, and a large one shows them together", async () => {
  const page = await open("raft/election");
  const visible = async () => {
    const panels = ["#task", "#stage", ".checks"];
    const areVisible = await Promise.all(panels.map((panel) => page.isVisible(panel)));
    return panels.filter((_, index) => areVisible[index]);
  };
  assert.ok(23 <= (await visibleLines(page)), `${await visibleLines(page)} lines`);
  assert.deepEqual(await visible(), ["#task"]);
  await page.press("#show-checks", "Enter");
  assert.deepEqual(await visible(), [".checks"]);
  await page.click("#do-play");
  assert.deepEqual(await visible(), ["#stage"], "Play shows the run");
  await api(page).pause();
  await page.setViewportSize(MONITOR);
  await eventually.deepEqual(visible, ["#task", "#stage", ".checks"]);
  await page.done();
});

test("the panes resize by pointer and keyboard, and keep their sizes", async () => {
  const page = await open("raft/election", MONITOR);
  const width = async () => Math.round((await box(page, ".workbench-editor")).width);
  const [before, handle] = [await width(), await box(page, "#resize-workbench")];
  await page.mouse.move(handle.x + 4, handle.y + 300);
  await page.mouse.down();
  await page.mouse.move(handle.x + 204, handle.y + 300, { steps: 3 });
  await page.mouse.up();
  await page.mouse.move(handle.x + 206, handle.y + 300);
  await eventually.equal(width, before + 200);

  const { height } = await box(page, "#task");
  await page.focus("#resize-panels");
  await press(page, "ArrowUp", "ArrowUp", "ArrowUp", "ArrowRight");
  assert.ok(height < (await box(page, "#task")).height);
  assert.equal((await api(page).state()).at_us, 0, "the arrows do not step the run");

  await page.reload();
  await isReady(page);
  await eventually.equal(width, before + 200);
  await page.focus("#resize-workbench");
  await press(page, "Enter");
  await eventually.equal(width, before);
  await page.done();
});

test("a failure leads to its first wrong step, and the caption follows the edits", async () => {
  const page = await open("bug-two-leaders");
  await page.click("#run-checks");
  await page.waitForSelector("#checks-status:has-text('failed')", { timeout: 6 * TIMEOUT_MS });
  const mistake = /on Vote from s\d, s\d became the leader, although only 2 of 4 servers had voted/;
  assert.match(await page.innerText(".misstep"), mistake);
  assert.match(await page.textContent(".caption-row .headline"), /^s\d took 2 of 4 votes for a majority/);
  assert.match(await page.innerText(".code-marker"), /changes role \(a guess\)/);
  assert.deepEqual(await page.locator(".marker-path button").allInnerTexts(), ["onVote", "countVote", "becomeLeader"]);
  assert.ok(23 <= (await visibleLines(page)), `${await visibleLines(page)} lines beside the results`);
  assert.deepEqual(await axe(page), []);

  await page.click("#do-share");
  const reader = await synod.openPage({ hash: new URL(await page.inputValue("#share-link")).hash.slice(1) });
  await pressRun(reader);
  await eventually.match(text(reader, ".code-marker"), /changes role/);
  await reader.done();
  await press(page, "Escape");

  const failure = (await api(page).state()).step;
  await page.click("#go-misstep");
  assert.ok((await api(page).state()).step < failure);
  assert.match(await page.innerText(".code-marker"), /changes role/);
  assert.ok(await page.isVisible("#stage"));
  await page.click("#show-checks");
  await page.locator(".replay").first().click();

  const starter = await code(page);
  const picture = await api(page).digest();
  await page.fill(EDITOR, `)${starter}`);
  await page.waitForSelector(".has-syntax-error");
  assert.equal(await page.locator(".remark.is-bad").count(), 0);
  assert.doesNotMatch(await page.innerText(".caption-row"), /edited code/);
  assert.equal(await api(page).digest(), picture);
  await page.fill(EDITOR, `unknown;${starter}`);
  await eventually.match(text(page, ".caption-row"), /Your edited code stops at line 1/);
  assert.equal(await page.locator(".violation, .misstep").count(), 0);
  await page.fill(EDITOR, starter.replace("node.peers.length / 2", "node.all.length / 2"));
  await eventually.match(text(page, ".caption-row"), /With your edit, Election Safety holds up to here/);
  await page.done();
});

test("a step waits for the first edit, and the next one continues that program", async () => {
  const page = await open("raft/heartbeats");
  await page.click("#show-run");
  await eventually.match(text(page, ".caption-row"), /starts when you edit/);
  assert.equal((await api(page).state()).at_us, 0);
  const mine = `// Mine\n${await code(page)}`;
  await page.fill(EDITOR, mine);
  await eventually.notEqual(async () => (await api(page).state()).at_us, 0);

  await page.click(".step-tab:has-text('Election')");
  assert.equal(await code(page), mine);
  await eventually.match(() => page.textContent(".caption-row"), /adds to your program/);
  assert.deepEqual(await page.locator("#add-changes, .badge.is-bad").allInnerTexts(), ["Add the changes"]);
  await page.click("#see-changes");
  assert.ok(await page.isVisible(".changes ins:has-text('function startElection')"));
  assert.ok(await page.isVisible(".changes del:has-text('const currentTerm = 1;')"));
  assert.deepEqual(await axe(page), []);
  await page.click("#use-starter");
  assert.match(await code(page), /function startElection/);
  await page.click("#back-to-draft");
  assert.equal(await code(page), mine);
  await page.click("#merge-changes");
  assert.match(await code(page), /^\/\/ Mine[^]*function startElection/);
  await press(page, "Control+z");
  assert.equal(await code(page), mine);
  await page.done();
});
