// The command line of a ZooKeeper client: replies, errors and history, by keyboard.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { choose, openTab } from "../lib/controls.mjs";
import { recorded } from "../lib/scenarios.mjs";
import { SIZES, api, axe, screenshot, start, variants } from "../lib/synod.mjs";
import { eventually } from "../lib/wait.mjs";

const { text: ELECTION } = recorded("election.toml");
/** Simulated time at which every client has its session. */
const BEGUN_US = 2e6;

let synod;
before(async () => {
  synod = await start();
});
after(() => synod.stop());

/** The inspector of the client c5, which takes no part in anything else by then. */
async function client(options) {
  const page = await synod.openPage(options);
  assert.deepEqual(await api(page).openPaused(ELECTION), { ok: true, error: null });
  await api(page).seek(BEGUN_US);
  await page.keyboard.press("Escape");
  await openTab(page, "inspect");
  await page.locator(".choice-list button", { hasText: /^c5$/ }).click();
  return page;
}

const line = (page) => page.getByLabel("Command for c5");
const screen = (page) => page.locator(".facts", { hasText: "Console, newest first" }).locator(".fact").allInnerTexts();

async function type(page, words) {
  await line(page).fill(words);
  await page.keyboard.press("Enter");
}

test("a typed command is executed, and the client's console shows the reply", async () => {
  const page = await client();
  await type(page, "create -s /numbered- seven");
  await eventually.equal(() => line(page).inputValue(), "", "it is sent");
  await api(page).seek(BEGUN_US + 1e5);
  await type(page, "get /numbered-0000000001");
  await api(page).seek(BEGUN_US + 2e5);
  const lines = (await screen(page)).map((text) => text.replace(/\s+/g, " "));
  assert.match(lines[1], /^create -s \/numbered- seven created \/numbered-0000000001/);
  assert.match(lines[0], /^get \/numbered-0000000001 “seven”, version 0/);
  await page.done();
});

test("a refused command stays in the line, with the reason beside it", async () => {
  const page = await client();
  const before = await api(page).link();
  await type(page, "create -x /a");
  const refusal = page.locator("#refused");
  await eventually.match(() => refusal.innerText(), /-x/);
  await eventually.equal(() => line(page).inputValue(), "create -x /a");
  await eventually.equal(() => line(page).getAttribute("aria-invalid"), "true");
  await eventually.equal(() => line(page).getAttribute("aria-describedby"), "refused");
  assert.deepEqual(await api(page).link(), before, "the run is unchanged");
  await page.locator("#do-forward").click();
  await eventually.match(() => refusal.innerText(), /-x/, "a step keeps the error");
  await eventually.equal(() => line(page).inputValue(), "create -x /a");
  await type(page, "fly");
  await eventually.match(() => refusal.innerText(), /fly/);
  await type(page, "create /a");
  await eventually.equal(() => refusal.innerText(), "");
  await eventually.equal(() => line(page).inputValue(), "");
  await page.keyboard.press("ArrowUp");
  await eventually.equal(() => line(page).inputValue(), "create /a", "the history has the last command");
  await page.done();
});

test("help opens the dialogs that it names, without a key", async () => {
  const page = await client();
  for (const [words, title] of [
    ["Look up technical terms", "Glossary"],
    ["Edit this run as a TOML file", "Scenario editor"],
  ]) {
    await choose(page, "tools", "help");
    await page.locator("dialog .link-button", { hasText: words }).first().click();
    await page.waitForFunction(() => document.querySelector("dialog[open]") && !document.querySelector("dialog[open] .switch"));
    await eventually.equal(() => page.locator("dialog[open] h2").first().innerText(), title);
    await page.keyboard.press("Escape");
  }
  await page.done();
});

for (const [theme, size] of variants()) {
  test(`the command line, ${theme}, ${size}: an example is a click away, and axe finds nothing`, async () => {
    const page = await client({ theme, size: SIZES[size] });
    await page.getByText("Example commands", { exact: true }).click();
    await page.locator(".example", { hasText: "ls -w /" }).click();
    await eventually.equal(() => line(page).inputValue(), "ls -w /");
    await type(page, "ls -q /");
    assert.deepEqual(await axe(page), [], size);
    await screenshot(page, `line-${size}-${theme}`);
    await page.done();
  });
}

test("text that is being typed stays while the client changes", async () => {
  const page = await client();
  await line(page).click();
  await page.keyboard.type("create /half");
  const sections = await page.locator(".facts").count();
  // Before the client has a session, the inspector shows less about it.
  await api(page).seek(100);
  await eventually.notEqual(() => page.locator(".facts").count(), sections);
  await page.keyboard.type("-done");
  await api(page).seek(BEGUN_US);
  await eventually.equal(() => line(page).inputValue(), "create /half-done");
  await page.keyboard.press("Enter");
  await page.keyboard.type("ls /");
  await eventually.equal(() => line(page).inputValue(), "ls /", "the next command goes there too");
  await page.done();
});
