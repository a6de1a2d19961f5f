// Comparisons: two runs with one clock and the same faults, and metrics that agree with their traces.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { after, before, test } from "node:test";
import { openTab, shownSystem } from "../lib/controls.mjs";
import { SIZES, api, axe, screenshot, start, variants } from "../lib/synod.mjs";
import { pick } from "../lib/tier.mjs";
import { eventually, until } from "../lib/wait.mjs";

/** What `crates/cli/tests/metrics.rs` has counted in the traces of both runs. */
const RECORDED = new URL("../../crates/cli/tests/golden/comparison.tsv", import.meta.url);

let synod;
before(async () => {
  synod = await start();
});
after(() => synod.stop());

/** Opens a comparison of Raft with this system, paused at the start. */
async function compared(system, options) {
  const page = await synod.openPage(options);
  await api(page).pause();
  await api(page).seek(0);
  await page.keyboard.press("o");
  await page.click(`#rival-${system}`);
  await page.waitForSelector(".picture.is-pair");
  return page;
}

/** The metrics of both runs in the Metrics tab, as tab-separated lines. */
const table = (page) =>
  page.evaluate(() => {
    const rows = (selector) => [...document.querySelectorAll(`.compared${selector}`)];
    const names = rows(" thead th:not(:first-child)").slice(0, 2).map((cell) => cell.textContent);
    const lines = rows(" tbody tr").map((row) => [...row.cells].map((cell) => cell.textContent).join("\t"));
    return `\t${names.join("\t")}\n${lines.join("\n")}\n`;
  });

/** Toggles "Apply faults to both runs". */
async function toggleBoth(page) {
  await page.click("#tools-button");
  await page.click("#to-both");
  await page.keyboard.press("Escape");
}

const times = async (page) => {
  const { at_us, other_frame } = await api(page).state();
  return [at_us, other_frame.position.at_us];
};

test("Raft and Multi-Paxos go through a crash and a partition, and their metrics agree with their traces", async () => {
  const page = await compared("multipaxos");
  const { seek, inject, link } = api(page);
  const faults = [
    [1_000_000, "crash s1"],
    [2_000_000, "restart s1"],
    [2_500_000, "partition s2 s3"],
    [4_000_000, "heal all"],
  ];
  for (const [at_us, words] of faults) {
    await seek(at_us);
    assert.deepEqual(await inject(words), { ok: true, error: null }, words);
  }
  await seek(6_000_000);
  await openTab(page, "metrics");
  const recorded = await readFile(RECORDED, "utf8");
  await eventually.equal(() => table(page), recorded);
  await seek(2_000_000);
  await eventually.notEqual(() => table(page), recorded, "the metrics are those at the playhead");

  const reader = await synod.openPage({ hash: await link(true) });
  // The second run catches up over several frames.
  await eventually.deepEqual(() => times(reader), [2_000_000, 2_000_000]);
  await api(reader).seek(6_000_000);
  await openTab(reader, "metrics");
  await eventually.equal(() => table(reader), recorded, "from the link");
  const saving = page.waitForEvent("download");
  await page.keyboard.press("Control+s");
  const file = await readFile(await (await saving).path(), "utf8");
  await api(reader).openPaused(file);
  await api(reader).seek(6_000_000);
  await eventually.equal(() => table(reader), recorded, "from the file");
  await page.done();
  await reader.done();
});

test("a fault can stay on one side, and an unknown command changes nothing on the other", async () => {
  const page = await compared("pbft");
  const { seek, inject, state } = api(page);
  const crashed = async () => {
    const { frame, other_frame } = await state();
    return [frame, other_frame].map(({ scene }) => scene.actors.filter(({ lifecycle }) => lifecycle === "Crashed").map(({ name }) => name));
  };
  await seek(1_000_000);
  await inject("crash s2");
  assert.deepEqual(await crashed(), [["s2"], ["s2"]]);
  await toggleBoth(page);
  await inject("crash s3");
  assert.deepEqual(await crashed(), [["s2", "s3"], ["s2"]]);
  await toggleBoth(page);
  await page.click("#choose-beside");
  await inject("s1 byzantine silent");
  await eventually.match(() => page.textContent(".notices"), /^Not applied to Raft: /);
  await page.click("#do-alone");
  assert.equal((await state()).other_frame, undefined);
  await eventually.equal(() => shownSystem(page), "pbft", "the selected run stays");
  await page.done();
});

test("both play on one clock, and the first difference is found", async () => {
  const page = await synod.openPage();
  const { pause, play, seek } = api(page);
  await pause();
  await seek(400_000);
  await page.keyboard.press("o");
  await page.click(".rival-form button");
  await openTab(page, "metrics");
  await page.click("#go-difference");
  // The second run may take several frames to follow.
  const here = await until(async () => {
    const [here, there] = await times(page);
    assert.ok(here === there && 0 < here && here < 400_000, `${here} and ${there}`);
    return here;
  });
  await play();
  await page.waitForFunction((before) => window.synod.state().at_us > before + 50_000, here);
  await pause();
  const [one, other] = await times(page);
  assert.equal(one, other);
  await page.done();
});

test("the live region names both runs, each with its latest event", async () => {
  const page = await compared("multipaxos");
  await api(page).seek(1_500_000);
  const { frame, other_frame } = await api(page).state();
  const [one, other] = [frame, other_frame].map(({ narration }) => narration.headline);
  assert.ok(one !== "" && other !== "" && one !== other, `${one} and ${other}`);
  const expected = `Raft: ${one} Multi-Paxos: ${other}`;
  await eventually.equal(async () => (await page.textContent(".page > [role=status]")).slice(0, expected.length), expected);
  await page.done();
});

test("every row of both key tables is visible without scrolling, in the lecture view too", async () => {
  const visibleRows = (tables) =>
    tables.map((table) =>
      [...table.querySelectorAll(".log-row:not(.log-head)")].filter((row) => {
        const { left, top, bottom } = row.querySelector(".cell").getBoundingClientRect();
        return [top + 1, bottom - 1].every((y) => row.contains(document.elementFromPoint(left + 10, y)));
      }).length,
    );
  for (const size of pick([SIZES.tablet], [SIZES.desktop, SIZES.tablet, { width: 1920, height: 1080 }])) {
    const page = await compared("multipaxos", { size });
    await api(page).seek(1_500_000);
    const rows = () => page.locator(".pane .key-table").evaluateAll(visibleRows);
    await eventually.deepEqual(rows, [5, 5]);
    await page.keyboard.press("c");
    await page.waitForSelector(".page.is-lecture");
    await eventually.deepEqual(rows, [5, 5]);
    await page.done();
  }
});

for (const [theme, size] of variants()) {
  test(`a comparison fits and axe finds nothing, ${theme}, ${SIZES[size].width} px wide`, async () => {
    const page = await compared("multipaxos", { theme, size: SIZES[size] });
    await api(page).seek(1_500_000);
    assert.deepEqual(await axe(page), []);
    const wide = await page.evaluate(() => document.documentElement.scrollWidth - document.documentElement.clientWidth);
    assert.equal(wide, 0, "nothing overflows");
    await screenshot(page, `pair-${theme}-${size}`);
    await page.keyboard.press("c");
    await screenshot(page, `pair-lecture-${theme}-${size}`);
    await page.done();
  });
}

test("a one-way cut reaches both runs, and a fault of one message only its own", async () => {
  const page = await compared("multipaxos");
  const { inject, state, step } = api(page);
  await inject("cut s1 > s2");
  const { frame, other_frame } = await state();
  assert.deepEqual([frame, other_frame].map(({ scene }) => scene.links.map((link) => link.state)), [["CutOneWay"], ["CutOneWay"]]);
  while ((await state()).frame.scene.packets.length === 0) {
    await step();
  }
  assert.ok((await inject(`hold ${(await state()).frame.scene.packets[0].id}`)).ok);
  assert.ok((await state()).other_frame.scene.packets.every((packet) => packet.delivery !== "Held"));
  assert.doesNotMatch(await page.textContent(".notices"), /Not applied/);
  await page.done();
});
