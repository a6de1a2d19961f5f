// Redis locks in the page: tiers, draining gauges, alerts, timing faults and the console.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { openTab, pressInDock } from "../lib/controls.mjs";
import { handle, node, openScenario, shown } from "../lib/nodes.mjs";
import { arrive } from "../lib/scenarios.mjs";
import { SIZES, api, axe, start, variants } from "../lib/synod.mjs";
import { illegibleTexts } from "../lib/legibility.mjs";
import { eventually } from "../lib/wait.mjs";

let synod;
before(async () => {
  synod = await start();
});
after(() => synod.stop());

const opened = (name, atUs, options) => openScenario(synod, "redis", name, atUs, options);
const texts = (page, selector) => () => page.locator(selector).allTextContents();

test("a paused holder leads to two holders and a stale write, also from a link, and rewinds", async () => {
  const page = await opened("paused-holder", 12_200_000);
  await page.click("#do-details");
  await eventually.deepEqual(texts(page, ".tier-title"), ["Redis", "Clients", "Storage"]);
  await eventually.equal(() => page.locator(".link").count(), 4, "only nodes that talk have a wire");
  await eventually.match(shown(page, "s1"), /lock = c2/);
  await eventually.match(shown(page, "c1"), /thinks it holds the lock.*paused/);
  await eventually.deepEqual(texts(page, ".actor .alert-tag + .label"), ["✕ two holders", "✕ two holders"]);
  await eventually.match(() => page.textContent(".violation"), /^Expected violation.*Mutual Exclusion.*pause/);
  const [report, picture] = await Promise.all([".violation", ".cluster"].map((it) => page.locator(it).boundingBox()));
  assert.ok(report.y + report.height <= picture.y, "the report does not cover the picture");
  await arrive(api(page).seek, 13_100_000);

  const reader = await synod.openPage({ hash: await api(page).link(true) });
  await eventually.match(shown(reader, "db1"), /last write: c1.*stale write/);
  assert.equal(await api(reader).digest(), await api(page).digest());
  await api(reader).seek(500_000);
  await eventually.match(shown(reader, "s1"), /lock = c1/);
  await eventually.deepEqual(texts(reader, ".actor .alert-tag + .label"), []);
  await openTab(reader, "events");
  await reader.click("#invariants-button");
  await reader.click(".invariant .assumptions summary >> nth=0");
  await eventually.ok(() => reader.isVisible(".invariant .assumptions[open] p"));
  await reader.keyboard.press("Escape");
  await openTab(reader, "metrics");
  await eventually.match(() => reader.textContent(".table.numbers"), /Stale writes/);
  await reader.done();
  await page.done();
});

test("the TTL bar drains with simulated time, also between events", async () => {
  const page = await opened("paused-holder", 3_630_000);
  const width = (part) => node(page, "s1").locator(part).getAttribute("width");
  const percent = async () => Math.round((100 * (await width(".gauge-fill"))) / (await width(".gauge-track")));
  await eventually.match(shown(page, "s1"), /expires in 6\.5 s/);
  await eventually.equal(percent, 65);
  await api(page).seek(1_310_000);
  const { step } = await api(page).state();
  await api(page).frames(60, 0.5, 1);
  await eventually.equal(percent, 83);
  assert.equal((await api(page).state()).step, step);
  await page.done();
});

test("the dock pauses a client, and makes a clock jump, by mouse and by finger", async () => {
  for (const [press, options] of [["click", {}], ["tap", { size: SIZES.phone, touch: true }]]) {
    const page = await opened("redlock-clock-jump", 500_000, options);
    await eventually.match(shown(page, "c1"), /[3-5] locks.*\d\.\d s/);
    await page[press](`${handle("c1")} .body`);
    await pressInDock(page, "#verb-pause");
    await eventually.match(shown(page, "c1"), /paused/);
    await page[press](handle("s2"));
    await page[press]("#verb-jump");
    await api(page).seek(900_000);
    await eventually.match(shown(page, "s2"), /lock is free/);
    await eventually.match(shown(page, "s2"), /clock \+10 s/);
    await page.done();
  }
});

test("arrow keys follow the columns, and single keys pause a node and move its clock", async () => {
  const page = await opened("split-brain", 500_000);
  const focused = () => page.evaluate(() => document.activeElement.ariaLabel.split(",")[0]);
  await page.focus('.handle[tabindex="0"]');
  for (const name of ["sen1", "sen2", "sen3"]) {
    await eventually.equal(focused, name);
    await page.keyboard.press("ArrowDown");
  }
  for (const key of ["Control+Shift+F9", "Control+Shift+F9", "Control+Shift+F7"]) {
    await page.keyboard.press(key);
  }
  await eventually.match(shown(page, "s1"), /paused.*clock \+20 s/);
  await page.done();
});

test("the console prints what redis-cli prints, and a bad command leaves the run as it was", async () => {
  const page = await opened("paused-holder", 200_000);
  await page.click(`${handle("c2")} .body`);
  await openTab(page, "inspect");
  const send = async (line) => {
    await page.fill(".command", line);
    await page.keyboard.press("Enter");
  };
  for (const [line, output] of [
    ['SET Key "Two  Spaces"', /^OK$/],
    ["GET Key", /^"Two {2}Spaces"$/],
    ["SET lock mine NX", /^\(nil\)$/],
    ["INCR Key", /^\(error\) ERR value is not an integer/],
  ]) {
    await send(line);
    await eventually.equal(() => page.locator(".transcript .pending").count(), 1);
    await api(page).seek((await api(page).state()).at_us + 100_000);
    await eventually.equal(() => page.textContent(".transcript b >> nth=-1"), line);
    await eventually.match(() => page.textContent(".transcript samp >> nth=-1"), output);
  }
  const link = await api(page).link(true);
  await send("FOO bar");
  await eventually.match(() => page.textContent("#refused"), /FOO/);
  await send('GET "unclosed');
  await eventually.match(() => page.textContent("#refused"), /quot/i);
  assert.equal(await api(page).link(true), link);
  assert.deepEqual(await axe(page, ".drawer"), []);
  await page.done();
});

test("no text of a failover is cut off or overprinted, and the stage passes axe", async () => {
  for (const [theme, size] of variants()) {
    const page = await opened("failover-loses-lock", 9_000_000, { theme, size: SIZES[size] });
    await eventually.equal(() => page.locator(".actor .body").count(), 9);
    await eventually.deepEqual(() => illegibleTexts(page, 0), [], `${theme} ${size}`);
    assert.deepEqual(await axe(page, ".stage"), []);
    await page.done();
  }
});
