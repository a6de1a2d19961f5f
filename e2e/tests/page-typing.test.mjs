// Each form of the page is filled in and sent by keys alone. `fill` sends no keys, so it cannot show that a field loses
// the focus while it is typed into, or that a letter runs its shortcut.
//
// Other files type into a client's command line (`page-command-line`), the verbs of a playground and a talk's title
// (`page-unsteady`), and the code editor (`page-code-editor`).

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { openTab } from "../lib/controls.mjs";
import { handle } from "../lib/nodes.mjs";
import { api, start } from "../lib/synod.mjs";
import { eventually } from "../lib/wait.mjs";

const CLUSTER = 'system = "raft"\n[config]\nservers = 3\nclients = 1\nthink = "off"\n';
/** Simulated time at which that cluster has a leader. */
const ELECTED_US = 1e6;

let synod;
before(async () => {
  synod = await start();
});
after(() => synod.stop());

const frame = async (page) => (await api(page).state()).frame;
const closed = (page) => page.waitForSelector("dialog", { state: "detached" });

async function openCluster() {
  const page = await synod.openPage();
  assert.deepEqual(await api(page).openPaused(CLUSTER), { ok: true, error: null });
  await api(page).seek(ELECTED_US);
  return page;
}

/** Opens a dialog by its shortcut, and leaves the focus where the dialog puts it. */
async function openDialog(page, key) {
  await page.keyboard.press(key);
  await page.waitForSelector("dialog[open] form");
}

/**
 * Types where the focus is, with `{Tab}` for a key that has a name. Fails if the page takes a key for a shortcut, which
 * shows in that it prevents the key's default action.
 */
async function type(page, keys) {
  const watcher = await page.evaluateHandle(() => {
    const events = [];
    const record = (event) => events.push(event);
    addEventListener("keydown", record, true);
    return { events, stop: () => removeEventListener("keydown", record, true) };
  });
  for (const [text, name] of keys.matchAll(/\{(.+?)\}|[^{]+/g)) {
    await (name ? page.keyboard.press(name) : page.keyboard.type(text));
  }
  const taken = await watcher.evaluate(({ events, stop }) => {
    stop();
    return events.filter((event) => event.defaultPrevented).map((event) => event.key);
  });
  assert.deepEqual(taken, [], `no key of “${keys}” is a shortcut`);
}

test("typed settings restart the run", async () => {
  const page = await openCluster();
  await openTab(page, "settings");
  await page.focus("#setting-servers");
  await type(page, "{ControlOrMeta+a}4{Tab}{Tab}2{Enter}");
  const nodes = async () => (await frame(page)).scene.actors.map((actor) => actor.name);
  await eventually.deepEqual(nodes, ["s1", "s2", "s3", "s4", "c1", "c2"]);
  await page.done();
});

test("letters choose from a list in the drawer", async (t) => {
  const page = await openCluster();
  t.after(() => page.done());
  await openTab(page, "settings");
  await page.focus("#setting-pre-vote");
  await type(page, "on");
  assert.equal(await page.inputValue("#setting-pre-vote"), "on");
});

test("a client's typed operation reaches the servers", async () => {
  const page = await openCluster();
  await openTab(page, "inspect");
  await page.locator(".choice-list button", { hasText: /^c1$/ }).click();
  await page.focus(".client-form select");
  await type(page, "{ArrowDown}{Tab}box{Tab}pink{Enter}");
  await api(page).seek(2 * ELECTED_US);
  await openTab(page, "state");
  await eventually.match(() => page.innerText(".drawer"), /append box pink\s+on 3 of 3/);
  await page.done();
});

test("typed names appear in the picture", async () => {
  const page = await openCluster();
  await openDialog(page, "F2");
  await type(page, "New York{Tab}Oxford{Enter}");
  await closed(page);
  await page.waitForSelector(handle("New York"));
  await page.waitForSelector(handle("Oxford"));
  await page.done();
});

test("Space ticks the nodes of a partition", async () => {
  const page = await openCluster();
  await page.keyboard.press("m");
  await page.press("#do-partition", "Enter");
  await page.waitForSelector(".partition");
  await type(page, "{Space}{Tab}{Tab}{Space}{Enter}");
  await closed(page);
  const { faults } = await frame(page);
  assert.equal(faults.length, 1);
  assert.match(faults[0].text, /s1, s3/);
  await page.done();
});

test("a typed question becomes a stop", async () => {
  const page = await openCluster();
  await openDialog(page, "Shift+P");
  await type(page, "{Tab}{Enter}{Tab}Who is next?{Tab}Any of them.{Enter}");
  await closed(page);
  await eventually.match(() => page.textContent(".headline"), /Who is next\?/);
  await page.done();
});

test("a choice keeps the focus when its first letter adds a row", async (t) => {
  const page = await openCluster();
  t.after(() => page.done());
  await openDialog(page, "Shift+P");
  await type(page, "{Tab}{Enter}{Tab}Who is next?{Tab}Any of them.{Tab}{Tab}Anyone{Tab}Nobody");
  assert.equal(await page.inputValue("#pause-choice-2"), "Nobody");
  await type(page, "{Enter}");
  await eventually.deepEqual(() => page.locator(".choice > :last-child").allTextContents(), ["Anyone", "Nobody"]);
});

test("a typed setting starts a comparison", async () => {
  const page = await openCluster();
  await openDialog(page, "o");
  await page.focus("#rival-key");
  await type(page, "Serv{Tab}5{Enter}");
  await closed(page);
  await eventually.equal(() => page.locator(handle("s3")).count(), 2);
  assert.equal(await page.locator(handle("s5")).count(), 1);
  await page.done();
});

test("a model check keeps to its typed bounds", async () => {
  const page = await openCluster();
  await openDialog(page, "v");
  await page.focus("#seek-flaw");
  await type(page, "None{Tab}{Tab}2{Tab}3{Tab}4{Tab}100{Enter}");
  await eventually.match(() => page.textContent(".model-check-progress"), /No violation in 1\d\d states.*3 crashes, 4 lost/);
  await page.done();
});

test("an experiment runs on a typed network", async () => {
  const page = await openCluster();
  await openDialog(page, "q");
  await page.focus("#try-place");
  await type(page, "Custom{Tab}uniform 7ms 9ms{Tab}uniform 3ms 4ms{Tab}1{Enter}");
  await page.waitForSelector("text=5 of 5 runs");
  assert.match(await page.textContent(".trial-assumptions"), /7ms to 9ms.*3ms to 4ms/);
  await page.done();
});

test("a bad link's notice, the search of Learn and its link field each open what is typed", async () => {
  const page = await synod.openPage({ hash: "s=1.AFYB" });
  await page.focus("#notice-link");
  await type(page, "#scenario=split-vote{Enter}");
  await eventually.match(() => page.title(), /^Split vote/);
  assert.equal(await page.locator(".bad-link").count(), 0);

  await page.keyboard.press("g");
  await page.waitForSelector("#search:focus");
  await type(page, "figure 8{Enter}");
  await eventually.match(() => page.title(), /figure 8/i);

  await page.keyboard.press("g");
  await page.waitForSelector("#search:focus");
  await page.focus("#dialog-link");
  await type(page, "#scenario=leader-crash{Enter}");
  await eventually.match(() => page.title(), /^Leader crash/);
  await page.done();
});

test("a typed name adds a file to the program", async () => {
  const page = await synod.openPage({ hash: "exercise=free", mayHaveRunCode: true });
  await page.waitForSelector("#code-menu-button");
  await page.waitForSelector(".held-run", { state: "detached" });
  await api(page).pause();
  await page.press("#code-menu-button", "Enter");
  await page.focus("#new-file-name");
  await type(page, "lib/queue.js{Enter}");
  await page.waitForSelector(".file-tab:has-text('lib/queue.js')");
  await page.done();
});
