// The service registry in the page: the three views of an instance, the chart, and the consoles.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { openTab } from "../lib/controls.mjs";
import { handle, node, openScenario, shown } from "../lib/nodes.mjs";
import { arrive } from "../lib/scenarios.mjs";
import { SIZES, api, axe, start } from "../lib/synod.mjs";
import { eventually } from "../lib/wait.mjs";

let synod;
before(async () => {
  synod = await start();
});
after(() => synod.stop());

const opened = (name, atUs, options) => openScenario(synod, "registry", name, atUs, options);
const stale = (page, name) => () => node(page, name).locator(".chip.is-bad + .label").allTextContents();

test("a crash leaves stale entries until each view catches up, also from a link, and rewinds", async () => {
  const page = await opened("stale-cache", 30_000_000);
  await eventually.deepEqual(() => page.locator(".tier-title").allTextContents(), ["Callers", "Registry", "Instances"]);
  await eventually.match(shown(page, "i3"), /crashed/);
  await eventually.deepEqual(stale(page, "r1"), ["i3"]);
  await eventually.equal(() => page.locator(".link.is-failures").count(), 2);
  const bar = () => node(page, "r1").locator(".gauge-fill >> nth=2").getAttribute("width").then(Number);
  const earlier = await bar();
  await arrive(api(page).seek, 40_000_000);
  await eventually.ok(async () => (await bar()) < earlier * 0.6, "the TTL of i3 drains");
  await arrive(api(page).seek, 58_000_000);

  const reader = await synod.openPage({ hash: await api(page).link(true) });
  await eventually.match(shown(reader, "r1"), /i3 critical/);
  await eventually.deepEqual(stale(reader, "c1"), ["i3"]);
  await eventually.deepEqual(stale(reader, "c2"), []);
  await eventually.match(() => reader.getAttribute(".outcomes svg", "aria-label"), /failures between 20 s and 5\d s/);
  assert.equal(await api(reader).digest(), await api(page).digest());
  await api(reader).seek(10_000_000);
  await eventually.equal(() => reader.textContent(".outcomes-key.is-failed"), "0 failed");
  await reader.done();
  await page.done();
});

test("the consoles register and discover an instance, and its metadata stays text", async () => {
  const page = await opened("register-and-discover", 2_000_000);
  const send = async (name, line) => {
    await page.click(`${handle(name)} .body`);
    if (!(await page.isVisible(".command"))) {
      await openTab(page, "inspect");
    }
    await eventually.match(() => page.textContent(".client-form label"), new RegExp(name));
    await page.fill(".command", line);
    await page.keyboard.press("Enter");
  };
  const output = async (pattern) => {
    await eventually.equal(() => page.locator(".transcript .pending").count(), 1);
    await api(page).seek((await api(page).state()).at_us + 100_000);
    await eventually.match(() => page.textContent(".transcript samp >> nth=-1"), pattern);
  };
  await send("i3", "register <b>v2</b>");
  await output(/^Registered$/);
  await eventually.match(shown(page, "i3"), /<b>v2<\/b>/);
  await send("c1", "discover orders");
  await output(/i3 10\.0\.0\.3:8080 passing <b>v2<\/b>/);
  await send("c1", "discover nothing");
  await eventually.match(() => page.textContent("#refused"), /Unknown service “nothing” \(choose from orders\)/);
  await page.done();
});

test("twelve instances, three peers and four callers fit on a phone, and pass the accessibility check", async () => {
  const page = await opened("twelve-instances", 40_000_000, { size: SIZES.phone });
  await eventually.deepEqual(stale(page, "r2"), ["i5"]);
  const room = await page.locator(".stage-room").boundingBox();
  for (const actor of await page.locator(".actor").all()) {
    const { x, y, width, height } = await actor.boundingBox();
    assert.ok(room.x <= x && x + width <= room.x + room.width && room.y <= y && y + height <= room.y + room.height);
  }
  assert.equal(await page.locator(".actor").count(), 19);
  assert.deepEqual(await axe(page, ".picture"), []);
  await page.done();
});
