// Every screen in every theme: what axe finds, what does not fit, and in the long tier a screenshot of each in `e2e/out/`.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { choose, inMenu, openTab } from "../lib/controls.mjs";
import { jumpToPausePoint } from "../lib/playback.mjs";
import { arrive, recorded } from "../lib/scenarios.mjs";
import { SIZES, api, axe, screenshot, start, variants } from "../lib/synod.mjs";
import { eventually } from "../lib/wait.mjs";

let synod;
before(async () => {
  synod = await start();
});
after(() => synod.stop());

/** The dialogs, by the key that opens each. */
const DIALOGS = { editor: "e", bugs: "r", glossary: "w", compare: "o", share: "l", help: "?", time: "u", menu: "Shift+F10" };
const TABS = ["events", "inspect", "faults", "state", "metrics", "plan", "settings", "legend"];
const MENUS = ["tools", "more", "faults", "invariants"];

/** A paused run in which s1 is crashed and s2 is selected. */
async function withCrash(options) {
  const page = await synod.openPage(options);
  const { pause, seek, inject } = api(page);
  await pause();
  await seek(1_000_000);
  await inject("crash s1");
  await page.keyboard.press("2");
  return page;
}

async function openMenu(page, menu) {
  await page.click(`#${menu}-button`);
  await page.waitForSelector(`#${menu}:popover-open`);
}

/** Buttons, fields and pictures that are cut off at the sides, even after scrolling. */
function stickingOut(page) {
  return page.evaluate(() => {
    const wide = document.documentElement.clientWidth;
    const seen = [...document.querySelectorAll("button, select, input, textarea, img, h2, p")];
    const out = seen.filter((element) => {
      const { left, right, width } = element.getBoundingClientRect();
      const scrolls = element.closest(".unseen, .skip, .tabs, .editor");
      return width > 1 && !scrolls && (left < -1 || right > wide + 1);
    });
    return out.map((element) => `${element.tagName} ${element.className} ${element.textContent.slice(0, 40)}`);
  });
}

for (const [theme, size] of variants()) {
  test(`axe finds nothing, and nothing sticks out, ${theme}, ${SIZES[size].width} px wide`, async () => {
    const page = await withCrash({ theme, size: SIZES[size] });
    const check = async (name) => {
      await screenshot(page, `${name}-${size}-${theme}`);
      await eventually.deepEqual(() => stickingOut(page), [], name);
      assert.deepEqual(await axe(page), [], name);
    };
    assert.deepEqual(await axe(page), [], "picture");
    for (const menu of MENUS) {
      await openMenu(page, menu);
      await check(`menu-${menu}`);
      await page.keyboard.press("Escape");
    }
    await page.keyboard.press("2");
    for (const tab of TABS) {
      await openTab(page, tab);
      await check(`tab-${tab}`);
    }
    assert.equal(await page.getByRole("tab").count(), TABS.length, "every tab was checked");
    await page.click("#close-details");
    for (const [name, key] of Object.entries(DIALOGS)) {
      await page.keyboard.press(key);
      await page.waitForSelector("dialog[open]");
      await check(name);
      await page.keyboard.press("Escape");
      await page.waitForSelector("dialog", { state: "detached" });
    }
    await page.keyboard.press("F4");
    await page.waitForSelector(".move-row");
    assert.deepEqual(await axe(page), [], "whiteboard");
    await page.done();
  });

  test(`axe finds nothing in the lecture view and in a comparison, ${theme}, ${SIZES[size].width} px wide`, async () => {
    const page = await synod.openPage({ theme, size: SIZES[size] });
    const check = async (name) => {
      await screenshot(page, `${name}-${size}-${theme}`);
      assert.deepEqual(await axe(page), [], name);
      assert.deepEqual(await stickingOut(page), [], name);
    };
    await api(page).openPaused(recorded("leader-crash.toml").text);
    await api(page).seek(0);
    await page.keyboard.press("c");
    await jumpToPausePoint(page);
    await page.waitForSelector(".is-lecture .question");
    await check("lecture");
    assert.ok(await page.locator(".headline").evaluate((it) => it.scrollHeight <= it.clientHeight + 2), "the question is not cut off");
    await page.keyboard.press("c");

    await choose(page, "tools", "compare");
    await page.getByRole("button", { name: "Multi-Paxos" }).click();
    await page.waitForSelector(".picture.is-pair");
    await api(page).pause();
    await api(page).seek(1_000_000);
    await check("comparison");
    await openMenu(page, "tools");
    await check("comparison-tools");
    await page.keyboard.press("Escape");
    await openTab(page, "metrics");
    await page.waitForSelector(".compared");
    await check("comparison-metrics");
    await page.keyboard.press("c");
    await page.waitForSelector(".is-lecture .is-pair");
    await check("comparison-lecture");
    await page.done();
  });
}

test("the projector theme: white, lines of 3 px, text of 20 px on a screen of 1080 lines", async () => {
  const page = await withCrash({ theme: "projector", size: { width: 1920, height: 1080 } });
  await api(page).inject("cut s3 s4");
  const looks = await page.evaluate(() => {
    const all = (selector) => [...document.querySelectorAll(selector)];
    // The drawing is scaled to fit its room.
    const scale = document.querySelector(".cluster > g").transform.baseVal[0].matrix.a;
    const zoom = (element) => element.currentCSSZoom * (element.ownerSVGElement ? scale : 1);
    const lines = [".actor .body", ".link", ".link.cut", ".cell"].flatMap((selector) => all(selector));
    const width = (element) => {
      const style = getComputedStyle(element);
      return parseFloat(element instanceof SVGElement ? style.strokeWidth : style.borderTopWidth) * zoom(element);
    };
    return {
      ground: getComputedStyle(document.body).backgroundColor,
      thinnest: Math.min(...lines.map(width)),
      smallest: Math.min(...all(".cluster text").map((text) => parseFloat(getComputedStyle(text).fontSize) * zoom(text))),
    };
  });
  assert.equal(looks.ground, "rgb(255, 255, 255)");
  assert.ok(looks.thinnest >= 3, `${looks.thinnest} px`);
  assert.ok(looks.smallest >= 20, `${looks.smallest} px`);
  await screenshot(page, "page-hall-projector");
  const box = await page.locator(".track").boundingBox();
  await page.mouse.click(box.x + box.width * 0.3, box.y + box.height / 2);
  const near = (await api(page).state()).at_us;
  await page.mouse.click(box.x + box.width * 0.15, box.y + box.height / 2);
  assert.ok(Math.abs(near - 2 * (await api(page).state()).at_us) < near / 50, "a click seeks exactly despite the zoom");
  await page.done();
});

test("without colour: roles differ in shape, invariants in sign, committed entries in border", async () => {
  const page = await synod.openPage();
  const { pause, seek } = api(page);
  await pause();
  await seek(1_000_000);
  await page.keyboard.press("F8");
  await page.keyboard.press("Shift+ArrowRight");
  await page.keyboard.press("Shift+ArrowRight");
  const forms = (actors) =>
    actors.map((actor) => {
      const body = actor.querySelector(".body");
      const dashed = getComputedStyle(body).strokeDasharray !== "none";
      return [body.tagName, dashed && "dashed", actor.querySelector(".crown") && "crown", actor.querySelector(".sign") && "badge"].filter(Boolean).join(" ");
    });
  const seen = async () => new Set(await page.locator(".stage .actor").evaluateAll(forms));
  await eventually.equal(async () => (await seen()).has("circle dashed badge"), true, "a server is down");
  await seek(2_000_000);
  await eventually.deepEqual(seen, new Set(["circle", "circle crown", "circle dashed badge", "rect"]));
  const signs = async () => new Set(await inMenu(page, "invariants", () => page.locator(".invariant-sign").allTextContents()));
  await eventually.deepEqual(() => signs(), new Set(["✓"]));
  // An entry that is not committed has a dashed border, whatever its colours.
  const lines = async (cell) => new Set(await page.locator(cell).evaluateAll((cells) => cells.map((it) => getComputedStyle(it).borderStyle)));
  await eventually.deepEqual(() => lines(".cell.is-committed"), new Set(["solid"]));
  const { text, untilUs } = recorded("old-term-entry-broken.toml");
  await api(page).openPaused(text);
  await arrive(seek, untilUs);
  await eventually.equal(async () => (await signs()).size, 2, "a violated invariant has another sign");
  for (let part = 1; part < 20 && (await page.locator(".cell.is-open").count()) === 0; part += 1) {
    await seek((untilUs * part) / 20);
  }
  await eventually.deepEqual(() => lines(".cell.is-open"), new Set(["dashed"]));
  await page.done();
});
