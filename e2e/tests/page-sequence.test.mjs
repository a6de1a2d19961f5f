// The sequence diagram, its exports, and "Why?".

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { createRequire } from "node:module";
import { after, before, test } from "node:test";
import { chooseSystem, openTab } from "../lib/controls.mjs";
import { handle } from "../lib/nodes.mjs";
import { arrive, recorded } from "../lib/scenarios.mjs";
import { SIZES, api, axe, start, variants } from "../lib/synod.mjs";
import { pick } from "../lib/tier.mjs";
import { eventually } from "../lib/wait.mjs";

let synod;
before(async () => {
  synod = await start();
});
after(() => synod.stop());

async function open(text, ms, options) {
  const page = await synod.openPage(options);
  assert.deepEqual(await api(page).openPaused(text), { ok: true, error: null });
  await arrive(api(page).seek, ms * 1000);
  return page;
}

const scenario = (name) => recorded(`${name}.toml`).text;
const events = (page) => page.locator(".sequence-events li").allTextContents();
const shown = (page) => page.getAttribute(".pane", "class").then((names) => `show-${/shows-(\w+)/.exec(names)[1]}`);
const painting = (page) => page.locator(".sequence canvas").evaluate((canvas) => canvas.toDataURL());

test("scenarios and links choose the view, which changes nothing in the run", async () => {
  const { text, untilUs, digest } = recorded("normal-case.toml");
  const page = await open(text, untilUs / 1000);
  assert.equal(await shown(page), "show-sequence");
  assert.equal(await api(page).digest(), digest);
  await eventually.ok(async () => (await events(page)).some((it) => /REPLY .* to c1: delivered/.test(it)));
  await page.keyboard.press("Shift+T");
  const reader = await synod.openPage({ hash: await api(page).link(true) });
  assert.equal(await shown(reader), "show-both");
  await reader.done();

  const later = 'lab = "raft"\n[[action]]\nat = "300ms"\ndo = "view both"\npause = true\n';
  await api(page).openPaused(later);
  await api(page).seek(100_000);
  assert.equal(await shown(page), "show-cluster");
  await api(page).seek(400_000);
  assert.equal(await shown(page), "show-both");
  await page.done();
});

test("another system and a comparison have a diagram", async () => {
  const page = await synod.openPage();
  await page.click("#do-sequence");
  await openTab(page, "settings");
  const systems = await page.locator("#system-field option").evaluateAll((all) => all.map((it) => it.value));
  // `crates/systems/catalog/tests/conformance/diagrams.rs` checks the diagram of every system.
  for (const system of pick(["zookeeper"], systems)) {
    await chooseSystem(page, system);
    await api(page).pause();
    await api(page).seek(4_000_000);
    await eventually.ok(async () => (await events(page)).some((it) => it.endsWith(": delivered.")), system);
  }
  await page.keyboard.press("g");
  await page.fill("#search", "Raft vs. Multi-Paxos");
  await page.click(".gallery-card");
  await eventually.equal(() => page.locator(".sequence canvas").count(), 2);
  await page.done();
});

test("a message in the past is dropped by keyboard, which opens a branch", async () => {
  const page = await open(scenario("normal-case"), 70);
  await page.focus(".sequence canvas");
  const picked = () => page.textContent(".sequence-picked");
  for (let presses = 0; !/^PRE-PREPARE A from s1 to s4/.test(await picked()); presses += 1) {
    assert.ok(presses < 80, await picked());
    await page.keyboard.press("ArrowUp");
  }
  await page.keyboard.press("Shift+F10");
  await page.click("dialog.menu >> role=button[name=/^Drop/]");
  assert.ok((await api(page).state()).frame.position.at_us < 32_000);
  await api(page).seek(70_000);
  await eventually.ok(async () => (await events(page)).some((it) => it.endsWith("PRE-PREPARE A from s1 to s4: dropped.")));
  assert.equal((await api(page).state()).frame.can_undo, true);
  await page.done();
});

test("a tap seeks to an event, and zoom and filters change the drawing", async () => {
  const page = await open(scenario("normal-case"), 70, { size: SIZES.phone, touch: true });
  for (const control of ["[aria-label='Zoom in']", ".sequence-filter summary", ".sequence-choices >> text=s4"]) {
    const before = await painting(page);
    await page.tap(control);
    await eventually.equal(async () => (await painting(page)) === before, control.includes("summary"), control);
  }
  await eventually.ok(async () => !(await events(page)).some((it) => it.includes("to s4")));
  await page.tap(".sequence-filter summary");
  const box = await page.locator(".sequence canvas").boundingBox();
  for (let x = 80; (await page.textContent(".sequence-picked")) === ""; x += 15) {
    assert.ok(x < box.width);
    await page.tap(".sequence canvas", { position: { x, y: box.height / 2 } });
  }
  assert.ok((await api(page).state()).frame.position.at_us < 70_000);
  await page.done();
});

test("Mermaid's parser accepts the export, whatever the user has typed", async () => {
  const hostile = "c1 SET 'k;%%{init}%%#<b>' \\\"end:-->>\\\"";
  const typed = [`system = "redis"\n[[action]]\nat = "10ms"\ndo = "${hostile}"\n`, 100];
  const texts = pick([typed], [[scenario("duel"), 150], typed]);
  const parser = await (await synod.browser.newContext()).newPage();
  await parser.addScriptTag({ path: createRequire(import.meta.url).resolve("@mermaid-js/tiny") });
  const parse = (text) => parser.evaluate((text) => window.mermaid.parse(text, { suppressErrors: true }), text);
  for (const [text, ms] of texts) {
    const page = await open(text, ms);
    await page.click("#do-share");
    await page.click("#share-show-more");
    const [file] = await Promise.all([page.waitForEvent("download"), page.click("dialog >> text=Mermaid")]);
    const source = await readFile(await file.path(), "utf8");
    assert.ok(source.includes("->>") && !source.includes("<b>"), source);
    assert.equal((await parse(source)).diagramType, "sequence", source);
    await page.done();
  }
  assert.equal(await parse("sequenceDiagram\n    a->>b: x; y"), false, "the parser can refuse");
  await parser.context().close();
});

test("Why? lists causes, and a stalled cluster has a diagnosis and an answer to Why not?", async () => {
  const page = await open('lab = "raft"\n', 1200);
  assert.equal(await page.locator(".diagnosis").count(), 0);
  await page.click("#do-why");
  await eventually.ok(async () => (await page.locator(".reasons > li").count()) > 0);
  for (const name of ["s1", "s2", "s3"]) {
    await api(page).inject(`crash ${name}`);
  }
  await api(page).seek(3_000_000);
  await eventually.equal(() => page.textContent(".diagnosis"), "No quorum: 2 of 5 servers are up");
  await page.click(".why-not button");
  await eventually.match(() => page.textContent(".needs"), /down/);
  await page.click("#show-messages");
  await page.keyboard.press("c");
  assert.ok(await page.isVisible(".is-lecture .diagnosis"));
  await page.done();
});

test("Why? names the tested causes of a violation, and replays the run without one", async () => {
  const page = await open(scenario("failover-loses-lock"), 8000);
  await page.click("#why-violation");
  const crash = page.locator(".findings > li", { hasText: "s1 crashes" });
  await crash.getByRole("button", { name: "Replay without this" }).click();
  await eventually.equal(() => page.locator(".pane-name").last().textContent(), "Without “crash s1”");
  assert.equal(await page.locator(".pane-verdict").count(), 1);
  assert.equal(await page.locator(".why").count(), 0);
  await page.done();
});

test("at an outcome Why? explains the outage, and offers the last event", async () => {
  const page = await synod.openPage({ hash: "deck=zookeeper&slide=election&pause=1" });
  await page.click("#do-details");
  await page.click(handle("c1"));
  await page.keyboard.press("F8");
  await eventually.match(() => page.textContent(".headline"), /c1 crashes/);
  for (let presses = 0; presses < 20 && !/^Nobody led for/.test(await page.textContent(".headline")); presses += 1) {
    await page.keyboard.press("PageDown");
    await page.evaluate(() => window.synod.settled());
  }
  await page.click("#do-why");
  await eventually.match(() => page.textContent(".why h2"), /^Nobody led for/);
  assert.match(await page.textContent(".why .reasons"), /c1 crashes.*session of c1 expires/);
  assert.equal(await page.locator(".why .causes").count(), 0, "the only fault needs no test");
  assert.equal(await page.textContent(".why .setting"), "Session timeout: 2s");
  const [tree, why] = await Promise.all([".stage-room", ".why"].map((it) => page.locator(it).boundingBox()));
  assert.ok(why.width / 2 < tree.width, "the tree keeps its room beside the explanation");
  assert.deepEqual(await axe(page), []);
  await page.getByRole("button", { name: "Last event" }).press("Enter");
  await eventually.match(() => page.textContent(".why-time"), /^At /);
  await page.done();
});

for (const [theme, size] of variants()) {
  test(`the diagram and its explanation fit, axe finds nothing, and a step opens its rule, ${theme}, ${SIZES[size].width} px wide`, async () => {
    const page = await open(scenario("normal-case"), 50, { theme, size: SIZES[size] });
    await page.keyboard.press("Shift+W");
    await page.waitForSelector(".reasons");
    assert.deepEqual(await axe(page), []);
    assert.equal(await page.evaluate(() => document.documentElement.scrollWidth - document.documentElement.clientWidth), 0);
    const rule = page.locator(".reasons .pseudocode:not([open])", { hasText: "Rule: PRE-PREPARE" }).first();
    await rule.locator("summary").press("Enter");
    const opened = page.locator(".reasons .pseudocode[open]", { hasText: "Rule: PRE-PREPARE" });
    await eventually.match(() => opened.locator(".is-taken").last().textContent(), /^Taken: else: accept it.*number 1 in view 0: A$/);
    assert.match(await opened.locator(".code-source").textContent(), /Castro and Liskov §4\.2/);
    await page.done();
  });
}

test("a name or a lifeline selects its node, and has its menu", async () => {
  const page = await synod.openPage({ hash: "deck=pbft&slide=three-phases&stop=3" });
  await page.click("#do-details");
  const canvas = page.locator(".sequence canvas");
  const picked = page.locator(".sequence-picked");
  await eventually.ok(async () => 0 < (await events(page)).length);
  const { height, width } = await canvas.boundingBox();
  let y = 0;
  while ((await picked.textContent()) !== "s3") {
    y += 20;
    assert.ok(y < height, "no name selects s3");
    await canvas.click({ position: { x: 20, y } });
  }
  await page.keyboard.press("F8");
  await eventually.ok(async () => (await events(page)).some((it) => /s3 crashes/.test(it)));

  for (const x of [20, width - 4]) {
    await canvas.click({ position: { x, y }, button: "right" });
    await eventually.match(() => page.locator("dialog[open]").textContent(), /s3.*Restart/s);
    await page.keyboard.press("Escape");
  }
  await page.done();
});
