// The page in WebKit: the same digests, a model check from a disk, and pointer positions under CSS zoom.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { stopped } from "../lib/playback.mjs";
import { arrive, recorded } from "../lib/scenarios.mjs";
import { serve } from "../lib/server.mjs";
import { api, isReady } from "../lib/synod.mjs";
import { assertNativeDigests } from "../lib/user-node.mjs";
import { eventually } from "../lib/wait.mjs";
import { launchWebKit, withoutWebKit } from "../lib/webkit.mjs";

const skip = withoutWebKit();
let server;
let page;
before(async () => {
  if (!skip) {
    server = await serve({ gzipLevel: 0 });
    page = await launchWebKit();
    await open();
  }
});
after(async () => {
  await page?.close();
  await server?.close();
});

async function open(url = server.url) {
  await page.goto(url);
  await isReady(page);
  await api(page).pause();
}

/** A point of an element in the window. The page fills the window, whichever way this WebKit reports zoomed boxes. */
function point(selector, across = 0.5) {
  const locate = async ([selector, across]) => {
    // The picture learns a new size in one frame, and places its nodes for the next.
    for (let frames = 0; frames < 3; frames += 1) {
      await new Promise(requestAnimationFrame);
    }
    const scale = innerWidth / document.querySelector(".page").getBoundingClientRect().width;
    const box = document.querySelector(selector).getBoundingClientRect();
    return { x: (box.left + box.width * across) * scale, y: (box.top + box.height / 2) * scale };
  };
  return page.evaluate(locate, [selector, across]);
}

const zoom = () => page.evaluate(() => Number(getComputedStyle(document.querySelector(".page")).zoom));

// A load takes seconds, so a test goes on in the page of the one before it where it can.

test("the page's font is loaded", { skip }, async () => {
  assert.deepEqual(await page.evaluate(() => Array.from(document.fonts, (font) => font.status)), ["loaded"]);
});

test("a click on the timeline seeks to the same time with and without the projector theme", { skip }, async () => {
  const times = [];
  for (const theme of ["light", "projector"]) {
    if (theme === "projector") {
      await page.evaluate(() => localStorage.setItem("synod.theme", "projector"));
      await open();
      await page.evaluate(() => localStorage.removeItem("synod.theme"));
    }
    assert.equal((await zoom()) > 1, theme === "projector");
    await api(page).seek(4_000_000);
    await page.clickAt(await point(".track", 0.3));
    const now = async () => (await api(page).state()).frame.position.at_us;
    await eventually.notEqual(now, 4_000_000);
    await stopped(page);
    times.push(await now());
  }
  assert.ok(Math.abs(times[0] - times[1]) < 0.02 * times[1], `${times}`);
});

test("a fault in a slide, which the address does not hold, survives a reload", { skip }, async () => {
  await open(`${server.url}#deck=raft&slide=tied-vote&pause=1`);
  await api(page).inject("crash s3");
  const digest = await api(page).digest();
  await page.reload();
  await isReady(page);
  assert.equal(await api(page).digest(), digest);
});

test("in a playground, a click on a client and one on Write get a reply", { skip }, async () => {
  await page.evaluate(() => localStorage.clear());
  await api(page).open("#play=raft&lecture=on");
  await page.waitForFunction(() => document.querySelector(".is-playground") !== null);
  await page.clickAt(await point('.handle[aria-label^="c1,"]'));
  await page.waitForFunction(() => document.querySelector("#verb-text") !== null);
  await page.clickAt(await point("#verb-put"));
  await page.waitForFunction(() => window.synod.state().frame.can_undo);
  await api(page).seek((await api(page).state()).at_us + 1_000_000);
  await page.waitForFunction(() => document.querySelector(".narration").textContent.includes("has written x = 7"));
  // While a client is selected, letters go to its field.
  await page.clickAt(await point('.handle[aria-label^="s2,"]'));
  await page.waitForFunction(() => document.querySelector("#verb-text") === null);
  await page.press("c");
  await eventually.equal(zoom, 1);
});

test("a scenario plays to the digest that it has without a browser", { skip }, async () => {
  const { text, untilUs, digest } = recorded("joint-consensus.toml");
  assert.deepEqual(await api(page).openPaused(text), { ok: true, error: null });
  await arrive(api(page).seek, untilUs);
  assert.equal(await api(page).digest(), digest);
});

// WebKit's driver keeps the right button down afterwards, so a later click would have no `pointerdown`.
test("in the lecture view a right click opens the menu of its server, inside the window", { skip }, async () => {
  await api(page).openPaused('system = "raft"');
  await api(page).seek(1_200_000);
  await page.press("c");
  await eventually.ok(async () => (await zoom()) > 1);
  const pixels = () => page.evaluate(() => {
    const canvas = document.querySelector(".picture canvas");
    return Math.abs(canvas.width - canvas.clientWidth * getComputedStyle(document.querySelector(".page")).zoom);
  });
  await eventually.ok(async () => (await pixels()) < 3, "the canvas has a pixel for each of the screen");
  await page.clickAt(await point('.handle[aria-label^="s2,"]'), 2);
  await eventually.equal(() => page.evaluate(() => document.querySelector("dialog.menu h2")?.textContent), "s2");
  const { x } = await point("dialog.menu", 1);
  assert.ok(x <= (await page.evaluate(() => innerWidth)), `the menu ends at ${x}`);
});

test("in the page from a disk, a model check runs, and a user's node has its native digests", { skip }, async () => {
  await open(new URL("../../dist/synod.html", import.meta.url).href);
  await page.press("v");
  await page.waitForFunction(() => document.getElementById("seek-flaw") !== null);
  await page.evaluate(() => {
    const bug = Object.assign(document.getElementById("seek-flaw"), { value: "vote-not-durable" });
    bug.dispatchEvent(new Event("change", { bubbles: true }));
    bug.form.requestSubmit();
  });
  await page.waitForFunction(() => document.body.textContent.includes("Open the counterexample"));
  await page.evaluate(() => document.getElementById("dialog-close").click());
  await page.waitForFunction(() => document.querySelector("#app dialog") === null);
  await assertNativeDigests(page);
});
