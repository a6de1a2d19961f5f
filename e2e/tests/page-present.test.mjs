// Presenting a deck: the remote, the overview, the speaker window, the QR code and the handout.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import jsQR from "jsqr";
import { PNG } from "pngjs";
import { forward, place, showHandout } from "../lib/decks.mjs";
import { jumpToPausePoint } from "../lib/playback.mjs";
import { SIZES, api, axe, isReady, screenshot, start, variants } from "../lib/synod.mjs";
import { pick } from "../lib/tier.mjs";
import { eventually } from "../lib/wait.mjs";

const MARKUP = "<img src=x onerror=alert(1)> & <b>bold</b>";
const DECK = `deck = 1
title = "A talk"

[[slide]]
title = "${MARKUP}"
points = ["${MARKUP}"]
notes = "${MARKUP}"

[[slide]]
scenario = "leader-crash"
notes = "Ask for a show of hands."

[[slide]]
scenario = "duel"
`;

let synod;
before(async () => {
  synod = await start();
});
after(() => synod.stop());

async function openDeck(options) {
  const page = await synod.openPage(options);
  assert.deepEqual(await api(page).open(DECK), { ok: true, error: null });
  return page;
}

async function atQuestion(options) {
  const page = await openDeck(options);
  assert.match((await forward(page)).text, /\?$/);
  return page;
}

async function scan(page) {
  await page.waitForSelector(".qr-code");
  const { data, width, height } = PNG.sync.read(await page.screenshot());
  return jsQR(new Uint8ClampedArray(data), width, height).data;
}

test("the remote's start button does not end the lecture view, and its blank button blanks", async () => {
  const openScenario = () => synod.openPage({ hash: "scenario=duel&lecture=on" });
  for (const open of pick([openDeck], [openDeck, openScenario])) {
    const page = await open();
    await page.keyboard.press("F5");
    await page.waitForFunction(() => document.fullscreenElement !== null);
    await page.keyboard.press("Escape");
    await api(page).pause();
    const before = await place(page);
    await page.keyboard.press(".");
    await page.waitForSelector(".is-lecture .blank");
    await page.keyboard.press("PageDown");
    await page.waitForSelector(".blank", { state: "detached" });
    assert.deepEqual(await place(page), before);
    await page.done();
  }
});

test("Present fills the screen, keeps it awake, and lets the arrows turn slides", async () => {
  const countLocks = () => {
    window.locks = 0;
    navigator.wakeLock.request = async () => {
      // Safari refuses the first request.
      if (!window.hasRefused) {
        window.hasRefused = true;
        throw new DOMException("No gesture", "NotAllowedError");
      }
      window.locks += 1;
      return { release: async () => (window.locks -= 1) };
    };
  };
  const page = await openDeck({ prepare: (tab) => tab.addInitScript(countLocks) });
  const screen = () => page.evaluate(() => [document.fullscreenElement !== null, window.locks]);
  await page.click("#do-present");
  await eventually.deepEqual(screen, [true, 0]);
  for (const [key, slide] of [["ArrowDown", "2 of 3"], ["ArrowLeft", "1 of 3"]]) {
    await page.keyboard.press(key);
    await eventually.equal(async () => (await place(page)).slide, slide);
  }
  await eventually.deepEqual(screen, [true, 1]);
  await page.keyboard.press("c");
  await eventually.deepEqual(screen, [false, 0]);
  await page.done();
});

test("in the lecture view a drag leaves a trail that fades, and only Shift lets it cut", async () => {
  const page = await synod.openPage({ hash: "deck=consensus&slide=same-split&lecture=on" });
  const faults = async () => (await api(page).state()).frame.faults.length;
  const { x, y, width, height } = await page.locator(".cluster").boundingBox();
  const drag = async () => {
    await page.mouse.move(x + 0.4 * width, y + 5);
    await page.mouse.down();
    await page.mouse.move(x + 0.4 * width, y + height - 5, { steps: 3 });
  };
  await drag();
  await page.waitForSelector(".trail.is-drawn", { state: "attached" });
  await page.mouse.up();
  await page.waitForSelector(".trail.is-drawn", { state: "detached" });
  assert.equal(await faults(), 0);
  await page.keyboard.down("Shift");
  await drag();
  await page.mouse.up();
  await page.keyboard.up("Shift");
  await eventually.equal(faults, 1);
  await page.done();
});

test("the arrows step by events once that is chosen, which is remembered", async () => {
  const page = await synod.openPage({ hash: "deck=raft&slide=introduction&stop=3" });
  const { step } = await api(page).state();
  await page.keyboard.press("?");
  await page.getByLabel("Arrow keys move between stops").uncheck();
  await page.reload();
  await isReady(page);
  await page.keyboard.press("ArrowRight");
  assert.equal((await api(page).state()).step, step + 1);
  await page.done();
});

test("a reload keeps the place, and one key returns from a fault to the plan", async () => {
  const page = await atQuestion();
  const [planned, digest] = [await place(page), await api(page).digest()];
  await page.reload();
  await isReady(page);
  assert.deepEqual([await place(page), await api(page).digest()], [planned, digest]);
  await page.keyboard.press("Shift+F8");
  await api(page).step();
  assert.notEqual(await api(page).digest(), digest);
  await page.keyboard.press("Shift+F9");
  await eventually.deepEqual(() => place(page), planned);
  assert.equal(await api(page).digest(), digest);
  await page.done();
});

test("a fault from the audience is narrated up to its outcome, and compared", async () => {
  const page = await synod.openPage({ hash: "deck=raft&slide=3&pause=9" });
  const scripted = await place(page);
  await page.keyboard.press("F8");
  await page.waitForSelector("#do-back-to-plan");
  const stops = [await place(page)];
  while (stops.at(-1).button === "Continue") {
    await jumpToPausePoint(page);
    stops.push(await place(page));
  }
  assert.match(stops.map((stop) => stop.text).join(" "), /^s1 crashes.* asks for votes .* is the leader.*There was no working leader for .* took over/);
  assert.deepEqual(await axe(page), []);
  await page.keyboard.press("Shift+C");
  await eventually.deepEqual(() => page.locator(".pane-name").allTextContents(), ["With “crash s1”", "Without “crash s1”"]);
  await page.keyboard.press("Shift+F9");
  await eventually.deepEqual(() => place(page), scripted);
  await page.done();
});

test("keys that are pressed while the consequences are planned reach the same stop", async () => {
  const page = await synod.openPage({ hash: "deck=raft&slide=3&pause=9" });
  await page.keyboard.press("F8");
  await jumpToPausePoint(page);
  const expected = await place(page);
  await page.keyboard.press("Shift+F9");
  // All three arrive before the next frame, and so before the plan is complete.
  await page.evaluate(() => {
    for (const key of ["F8", "PageDown", "PageDown"]) {
      document.body.dispatchEvent(new KeyboardEvent("keydown", { key, bubbles: true }));
    }
  });
  await eventually.deepEqual(() => place(page), expected);
  await page.done();
});

test("a slide that was made after a fault opens at its pause point", async () => {
  const page = await synod.openPage();
  await api(page).open(`deck = 1
[[slide]]
[slide.run]
system = "raft"
suspension = { at = "1s", nth = 0, pauses = 0, keep = ["3s"] }
intervention = [{ at = "1s", do = "crash s1" }]
action = [{ at = "3s", say = "Look here.", pause = true }]
`);
  const address = () => page.evaluate(() => location.hash);
  await eventually.match(address, /^#d=1\./);
  const [deck] = (await address()).split("&");
  await api(page).open(`${deck}&slide=1&pause=1`);
  await eventually.equal(async () => (await api(page).state()).at_us, 3_000_000);
  await page.done();
});

test("in the lecture view a scenario continues in its deck", async () => {
  const page = await synod.openPage({ hash: "scenario=duel&lecture=on" });
  await api(page).pause();
  while (["Continue", "Show answer"].includes((await place(page)).button)) {
    await forward(page);
  }
  await page.keyboard.press("PageDown");
  await eventually.match(() => page.evaluate(() => location.hash), /^#deck=paxos&slide=acceptor-forgets&pause=1/);
  await page.done();
});

test("the speaker window shows notes, next step and clock, and controls the main window", async () => {
  const page = await openDeck();
  const [speaker] = await Promise.all([page.waitForEvent("popup"), page.keyboard.press("Shift+S")]);
  await eventually.equal(() => speaker.textContent("#speaker-notes"), MARKUP);
  assert.equal(await speaker.textContent("#speaker-next"), "Next slide: Leader crash");
  await speaker.keyboard.press("PageDown");
  await eventually.equal(async () => (await place(page)).slide, "2 of 3");
  const { text: question } = await place(page);
  await eventually.equal(() => speaker.textContent("#speaker-now"), question);
  const next = await speaker.textContent("#speaker-next");
  await screenshot(speaker, "speaker");
  assert.equal((await forward(page)).text, next);
  await speaker.click("#do-previous-pause-point");
  await eventually.equal(async () => (await place(page)).text, question);
  await eventually.match(() => speaker.textContent("#speaker-clock"), /^\d+:(?!00)\d\d$/);
  await page.reload();
  await isReady(page);
  await eventually.equal(() => speaker.textContent("#speaker-now"), question);
  await speaker.reload();
  await eventually.equal(() => speaker.textContent("#speaker-notes"), "Ask for a show of hands.");
  await page.done();
});

test("an independent decoder reads the QR code, and its link opens the same moment", async () => {
  const page = await atQuestion({ size: { width: 1920, height: 1080 } });
  await page.keyboard.press("c");
  for (const fault of pick(["F8"], [null, "F8"])) {
    if (fault) {
      await page.keyboard.press(fault);
      await api(page).seek(700_000);
    }
    await page.keyboard.press("q");
    const link = await scan(page);
    await screenshot(page, "qr-code");
    assert.equal(Math.round((await page.locator(".qr-code").boundingBox()).height), 1080, "it fills the screen");
    assert.ok(link.startsWith(`${synod.server.url}#`) && link.length < 200, link);
    const phone = await synod.openPage({ hash: link.split("#")[1], size: SIZES.phone });
    await eventually.equal(() => api(phone).digest(), await api(page).digest());
    await phone.done();
    await page.keyboard.press("q");
    await page.waitForSelector("dialog", { state: "detached" });
  }
  await page.done();
});

test("printing gives each pause point, with the questions apart, and text stays text", async () => {
  const page = await openDeck();
  assert.equal(await page.textContent(".slide-title"), MARKUP);
  const counts = [];
  for (const slide of [1, 2]) {
    await page.keyboard.press("o");
    await page.locator(".overview .gallery-card").nth(slide).click();
    await page.waitForSelector("dialog", { state: "detached" });
    counts.push(Number((await place(page)).pause.split("/")[1]));
  }
  await page.evaluate(() => dispatchEvent(new Event("beforeprint")));
  await page.emulateMedia({ media: "print" });
  await page.waitForSelector(".handout");
  assert.equal(await page.locator(".handout figure:has(img):has(figcaption:not(:empty))").count(), counts[0] + counts[1]);
  assert.equal(await page.locator(".page").isVisible(), false);
  assert.equal(await page.textContent(".handout .slide-title"), MARKUP);
  const drawn = (images) => new Set(images.filter((it) => it.naturalWidth > 0).map((it) => it.src)).size;
  const images = await page.locator(".handout img").count();
  await eventually.equal(() => page.locator(".handout img").evaluateAll(drawn), images);
  assert.deepEqual(await page.locator(".handout-number").allTextContents(), ["Slide 1", "Slide 2", "Slide 3"]);
  const questions = await page.locator(".handout-questions .handout-source b").allTextContents();
  assert.match(questions[0], /^Question 2\.\d+$/);
  assert.equal(await page.locator(".handout-questions ~ section figcaption", { hasText: "?" }).count(), 0);
  await screenshot(page, "handout");
  await page.done();
});

test("the overview's button prints once the handout is in the page", async () => {
  const page = await openDeck();
  await page.evaluate(() => {
    window.print = () => (window.hadHandout = document.querySelector(".handout") !== null);
  });
  await page.keyboard.press("o");
  await page.getByRole("button", { name: "Print handout" }).click();
  await eventually.equal(() => page.evaluate(() => window.hadHandout), true);
  await page.done();
});

test("the messages in flight are still drawn after printing", async () => {
  const page = await synod.openPage({ hash: "scenario=minority-leader" });
  const hasInk = () =>
    page.locator("canvas.packets").evaluate((canvas) => {
      // Chromium warns if one canvas is read twice.
      const copy = new OffscreenCanvas(canvas.width, canvas.height).getContext("2d");
      copy.drawImage(canvas, 0, 0);
      return copy.getImageData(0, 0, canvas.width, canvas.height).data.some(Boolean);
    });
  await eventually.ok(hasInk);
  await showHandout(page);
  await page.evaluate(() => dispatchEvent(new Event("afterprint")));
  await page.waitForSelector(".handout", { state: "detached" });
  await eventually.ok(hasInk);
  await page.done();
});

for (const [theme, size] of variants()) {
  test(`a card and the overview fit and axe finds nothing, ${theme}, ${SIZES[size].width} px wide`, async () => {
    const page = await synod.openPage({ hash: "deck=paxos", theme, size: SIZES[size] });
    assert.deepEqual(await axe(page), []);
    await screenshot(page, `card-${theme}-${size}`);
    await page.click("#do-overview");
    await page.waitForSelector(".overview .thumbnail svg");
    assert.deepEqual(await axe(page), []);
    assert.equal(await page.locator(".dialog-body").evaluate((it) => it.scrollWidth - it.clientWidth), 0);
    await screenshot(page, `overview-${theme}-${size}`);
    await page.done();
  });
}

test("a comparison that follows a single run draws both clusters within their stages", async () => {
  const page = await synod.openPage();
  await api(page).open('deck = 1\n[[slide]]\nscenario = "duel"\n[[slide]]\nscenario = "cost-of-lies"\n');
  await page.keyboard.press("o");
  await page.locator(".overview .gallery-card").last().click();
  await page.waitForSelector(".is-pair");
  const cropped = (rooms) =>
    rooms.filter((room) => {
      const { right, bottom } = room.getBoundingClientRect();
      const nodes = [...room.querySelectorAll(".actor")].map((it) => it.getBoundingClientRect());
      return nodes.length === 0 || nodes.some((node) => node.right > right + 2 || node.bottom > bottom + 2);
    }).length;
  await eventually.equal(() => page.locator(".stage-room").evaluateAll(cropped), 0);
  await page.done();
});
