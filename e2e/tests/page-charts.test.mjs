// The charts of the metrics: axes, thresholds, fault marks, seeking and export.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { after, before, test } from "node:test";
import { openTab } from "../lib/controls.mjs";
import { SIZES, api, axe, screenshot, start, variants } from "../lib/synod.mjs";
import { eventually } from "../lib/wait.mjs";

let synod;
before(async () => {
  synod = await start();
});
after(() => synod.stop());

/** The disk of a server is slow from 2 s to 4 s. */
const SLOW_DISK = `system = "raft"
title = "Slow disk"
[[action]]
at = "2s"
do = "fsync s2 constant 30ms"
[[action]]
at = "4s"
do = "fsync s2 normal"
`;

/** Opens the run paused at 6 s, with its charts in view. */
async function openCharts(options) {
  const page = await synod.openPage(options);
  assert.deepEqual(await api(page).openPaused(SLOW_DISK), { ok: true, error: null });
  await api(page).seek(6_000_000);
  await openTab(page, "metrics");
  await page.locator(".chart").first().scrollIntoViewIfNeeded();
  return page;
}

const chart = (page, label) => page.locator(".chart", { hasText: label });
const value = (page, label) => chart(page, label).locator(".chart-value").textContent();

async function download(page, button) {
  const [file] = await Promise.all([page.waitForEvent("download"), page.click(button)]);
  return readFile(await file.path(), "utf8");
}

test("a slow disk crosses the threshold between its fault and its heal", async () => {
  const page = await openCharts();
  const fsync = chart(page, "fsync latency");
  await eventually.equal(() => value(page, "fsync latency"), "2 ms");
  await eventually.equal(() => page.locator(".timeline-alert").count(), 1);
  const ticks = await fsync.locator(".chart-tick").allTextContents();
  assert.deepEqual(ticks.slice(0, 6), ["0", "10 ms", "20 ms", "30 ms", "0 s", "2 s"]);
  assert.equal(await fsync.locator("text.chart-threshold").textContent(), "threshold 10 ms");
  const x = (selector, hasText) => fsync.locator(selector, { hasText }).getAttribute("x");
  assert.equal(await x("text.chart-bad"), await x(".chart-tick", /^2 s$/));
  assert.equal(await x("text.chart-good"), await x(".chart-tick", /^4 s$/));
  assert.match(await fsync.locator("svg").getAttribute("aria-label"), /maximum 30 ms.*Alert: fsync latency above 10 ms, from 2\./);
  await api(page).seek(3_000_000);
  await eventually.equal(() => value(page, "fsync latency"), "30 ms");
  await eventually.match(() => fsync.getAttribute("class"), /is-alert/);
  await page.done();
});

test("a click seeks, and the same fraction of the timeline is the same time", async () => {
  const page = await openCharts();
  const clickMiddle = async (target) => {
    await api(page).seek(0);
    await target.click();
    return (await api(page).state()).frame.position.at_us;
  };
  const inChart = await clickMiddle(page.locator(".chart-seek").first());
  const inTimeline = await clickMiddle(page.getByRole("slider", { name: "Timeline" }));
  assert.ok(3_000_000 <= inChart && Math.abs(inChart - inTimeline) < 60_000, `${inChart} and ${inTimeline}`);
  await page.done();
});

test("between two samples, the value of a chart is the total in the table", async () => {
  const page = await openCharts();
  await api(page).seek(3_090_000);
  const sent = String((await api(page).state()).frame.metrics.sent.reduce((sum, [, count]) => sum + count, 0));
  await eventually.equal(() => value(page, "Messages sent"), sent);
  assert.equal(await page.locator("tr", { hasText: "Messages sent" }).locator("td").textContent(), sent);
  await page.done();
});

test("the metrics export as CSV and as a standalone SVG", async () => {
  const page = await openCharts();
  const [header, ...rows] = (await download(page, "#export-csv")).trimEnd().split("\n").map((line) => line.split(","));
  assert.equal(rows.length, 61);
  assert.deepEqual([header[0], rows[30][0]], ["time_seconds", "3.0"]);
  assert.equal(rows[30][header.indexOf("etcd_disk_wal_fsync_duration_seconds_p99")], "0.03");
  const titles = await page.evaluate((svg) => {
    const drawing = new DOMParser().parseFromString(svg, "image/svg+xml");
    return [...drawing.querySelectorAll("tspan[font-weight]")].map((title) => title.textContent);
  }, await download(page, "#export-svg"));
  assert.deepEqual(titles, await page.locator(".chart-label").allTextContents());
  await page.done();
});

for (const [theme, size] of variants()) {
  test(`the charts fit and axe finds nothing, ${theme}, ${SIZES[size].width} px wide`, async () => {
    const page = await openCharts({ theme, size: SIZES[size] });
    assert.deepEqual(await axe(page), []);
    assert.equal(await page.locator(".charts").evaluate((it) => it.scrollWidth - it.clientWidth), 0);
    await screenshot(page, `charts-${theme}-${size}`);
    await page.done();
  });
}
