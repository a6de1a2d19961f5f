// The page's font, and how the caption, the tables, the explanation and the menus share the window with the picture.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { choose } from "../lib/controls.mjs";
import { jumpToPausePoint } from "../lib/playback.mjs";
import { SIZES, api, axe, start } from "../lib/synod.mjs";
import { eventually } from "../lib/wait.mjs";

const HALL = { width: 1920, height: 1080 };

let synod;
before(async () => {
  synod = await start();
});
after(() => synod.stop());

const box = (page, selector) => page.locator(selector).boundingBox();
const overlap = (a, b) => a.x < b.x + b.width && b.x < a.x + a.width && a.y < b.y + b.height && b.y < a.y + a.height;
const scrolls = (page, selector) => page.locator(selector).evaluate((it) => it.scrollHeight > it.clientHeight + 1);

test("text has the widths that the layout measures, and figures can be tabular", async () => {
  const page = await synod.openPage();
  const width = (text, numeric = "normal") => page.evaluate(([text, numeric]) => {
    const span = document.body.appendChild(document.createElement("span"));
    Object.assign(span.style, { fontSize: "13px", fontWeight: "650", fontVariantNumeric: numeric });
    span.textContent = text;
    const { width } = span.getBoundingClientRect();
    span.remove();
    return width;
  }, [text, numeric]);
  // The same number is in the tests of `render::measure`.
  assert.ok(Math.abs((await width("Crashed, disk kept")) - 118.59) < 0.1);
  assert.ok((await width("111")) < (await width("444")));
  assert.equal(await width("111", "tabular-nums"), await width("444", "tabular-nums"));
  await page.done();
});

test("the page starts without its font if that fails to load", async () => {
  const page = await synod.openPage({ prepare: (page) => page.route("**/*.woff2", (route) => route.abort()) });
  assert.ok(await page.isVisible("#actor-0"));
  await page.abandon();
});

test("a script with a very long caption has a higher row throughout, and the same font size", async () => {
  const long = "This sentence goes on for much longer than a caption should. ".repeat(3).trim();
  const action = (at, say) => `[[action]]\nat = "${at}"\nsay = "${say}"\npause = true\n`;
  const page = await synod.openPage({ hash: "lecture=on", size: HALL });
  await api(page).openPaused(`format = 1\nsystem = "raft"\n${action("10ms", "Short.")}${action("20ms", long)}`);
  const looks = [];
  for (const text of ["Short.", long]) {
    await jumpToPausePoint(page);
    await eventually.equal(() => page.textContent(".headline"), text);
    assert.equal(await scrolls(page, ".headline"), false);
    looks.push([await box(page, ".stage-room"), await page.locator(".headline").evaluate((it) => getComputedStyle(it).fontSize)]);
  }
  assert.deepEqual(looks[0], looks[1]);
  await page.done();
});

test("short logs, the explanation and the diagnosis leave the cluster its room", async () => {
  const page = await synod.openPage({ hash: "deck=raft&slide=3&pause=17&lecture=on", size: HALL });
  // The logs are longest at the last pause point, where legible entries take 0.29 of the width. They keep that room
  // throughout the slide, so that the nodes never move. The cluster gets all that they leave.
  const [stage, logs] = [await box(page, ".stage-room"), await box(page, ".log-table")];
  assert.ok(stage.width > 0.65 * HALL.width && stage.width + logs.width > 0.9 * HALL.width);
  await api(page).open("#deck=raft&slide=3&pause=9&lecture=on");
  for (const server of ["s1", "s2", "s3"]) {
    await api(page).inject(`crash ${server}`);
  }
  assert.equal(overlap(await box(page, ".diagnosis"), await box(page, ".picture")), false);
  await page.click(".diagnosis");
  await page.waitForSelector(".why");
  assert.ok((await box(page, ".stage-room")).width > 0.45 * HALL.width);
  assert.ok(await page.locator(".why").evaluate((card) => card.scrollHeight <= card.clientHeight), "the card is whole");
  await page.done();
});

test("a slide that starts in the middle of its scenario counts its own pause points", async () => {
  const page = await synod.openPage({ hash: "deck=zookeeper&slide=4" });
  assert.match(await page.getAttribute(".bar-progress", "aria-label"), /^Stop 0 of [1-9]$/);
  await page.done();
});

test("in a hall the choices and the premise are large", async () => {
  const page = await synod.openPage({ hash: "deck=zookeeper&slide=election&stop=1&lecture=on", size: HALL });
  const textSize = (selector) => page.$eval(selector, (text) => parseFloat(getComputedStyle(text).fontSize) * text.currentCSSZoom);
  assert.ok(Math.min(await textSize(".choice"), await textSize(".premise")) >= HALL.height / 34);
  await page.done();
});

test("no level of the context menu scrolls or leaves the window", async () => {
  const page = await synod.openPage({ hash: "deck=pbft&slide=three-phases&pause=2&show=cluster", size: HALL });
  await page.waitForSelector("#actor-2");
  await page.click("#do-present");
  await page.click("#actor-2", { button: "right" });
  const first = await box(page, "dialog.menu");
  assert.ok(first.width * first.height < 0.18 * HALL.width * HALL.height, JSON.stringify(first));
  assert.deepEqual(await axe(page), []);
  const groups = await page.locator(".menu-further").allTextContents();
  assert.ok(groups.length > 3);
  for (const group of groups) {
    await page.click(`.menu-further:text-is("${group}")`);
    await eventually.equal(() => page.evaluate(() => document.activeElement.textContent), group);
    const { x, y, width, height } = await box(page, "dialog.menu");
    assert.ok(x >= 0 && y >= 0 && x + width <= HALL.width && y + height <= HALL.height, group);
    assert.equal(await scrolls(page, ".dialog-body"), false, group);
    await page.keyboard.press("Enter");
  }
  await page.done();
});

test("on a phone, a run has the explanation and the views one tap away", async () => {
  const page = await synod.openPage({ size: SIZES.phone, touch: true });
  await api(page).pause();
  await api(page).seek(1_000_000);
  await page.tap("#do-why");
  await page.waitForSelector(".why");
  await choose(page, "tools", "arrange");
  await page.waitForSelector(".sequence");
  assert.deepEqual(await axe(page), []);
  await page.done();
});
