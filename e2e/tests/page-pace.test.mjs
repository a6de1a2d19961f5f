// The pace of a run, and the lecture view. Real time is simulated: each frame of the browser counts for 40 ms.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { stopped } from "../lib/playback.mjs";
import { SCENARIOS, recorded } from "../lib/scenarios.mjs";
import { api, start } from "../lib/synod.mjs";
import { pick } from "../lib/tier.mjs";

const FRAME_MS = 40;
/** A sample of the scenarios. `crates/systems/catalog/tests/pace.rs` checks all of them without a browser. */
const SAMPLE = process.env.SYNOD_ALL ? SCENARIOS : pick(["split-vote.toml"], SCENARIOS.filter((_, place) => place % 13 === 0));

let synod;
before(async () => {
  synod = await start();
});
after(() => synod.stop());

/** Counts frames instead of real time, and notes how long each sentence is shown, and whether it is shown whole. */
const timed = (page) =>
  page.addInitScript((frameMs) => {
    let now = 0;
    performance.now = () => now;
    const noteSentence = (ms) => {
      const line = document.querySelector(".headline");
      const last = window.sentences.at(-1);
      if (line && last?.text === line.textContent) {
        last.ms += ms;
      } else if (line) {
        window.sentences.push({ text: line.textContent, ms: 0, whole: line.scrollHeight <= line.clientHeight + 1 });
      }
    };
    // The time that a reader spends at a pause point. Its sentence is rendered after the last frame.
    window.pass = (ms) => {
      now += ms;
      noteSentence(0);
      window.sentences.at(-1).ms += ms;
    };
    const tasks = new MessageChannel();
    const due = [];
    tasks.port1.onmessage = () => {
      now += frameMs;
      due.splice(0).forEach(([, callback]) => callback(now));
      noteSentence(frameMs);
    };
    window.sentences = [];
    let frames = 0;
    window.requestAnimationFrame = (callback) => {
      frames += 1;
      due.push([frames, callback]);
      tasks.port2.postMessage(0);
      return frames;
    };
    window.cancelAnimationFrame = (frame) => {
      const place = due.findIndex(([number]) => number === frame);
      if (place !== -1) {
        due.splice(place, 1);
      }
    };
  }, FRAME_MS);

/** Waits until the run pauses or is over. Animation frames are simulated, so this polls on a timer. */
const rests = (page, untilUs) =>
  page.waitForFunction(
    (end) => {
      const { playing, is_seeking, at_us: at } = window.synod.state();
      return (!playing && !is_seeking) || at >= end;
    },
    untilUs,
    { timeout: 120000, polling: 50 },
  );

/** Fails unless each planned sentence that is over was shown whole until it could be read. */
async function wasRead(page, title) {
  const { script: plan } = (await api(page).state()).frame;
  const sentences = await page.evaluate(() => window.sentences);
  const told = plan.filter((planned) => planned.caption !== "" && planned.state.Done !== undefined).slice(0, -1);
  for (const { caption, scripted_stop } of told) {
    const shown = sentences.find((sentence) => sentence.text === caption);
    // At a pause point, the reader decides how long the sentence is shown.
    const needed = scripted_stop ? 0 : Math.max(1500, (caption.length / 15) * 1000);
    assert.ok(shown, `${title}: "${caption}" was never shown`);
    assert.ok(shown.ms >= needed - 3 * FRAME_MS, `${title}: "${caption}" was shown for ${shown.ms} of ${needed} ms`);
    assert.ok(shown.whole, `${title}: "${caption}" was cut off`);
  }
}

for (const name of SAMPLE) {
  const { text, untilUs } = recorded(name);
  for (const key of pick(["Space"], ["PageDown", "Space"])) {
    test(`${name}: every planned sentence can be read, by ${key}`, async () => {
      const page = await synod.openPage({ prepare: timed });
      await api(page).openPaused(text);
      await api(page).seek(0);
      let before = -1;
      for (let { step, at_us: at } = await api(page).state(); step !== before && at < untilUs; ) {
        before = step;
        // The page ignores a press that comes right after a question has appeared.
        await page.evaluate(() => window.pass(1000));
        if ((await page.textContent("#do-continue")) === "Show answer") {
          await page.keyboard.press(key);
          await page.evaluate(() => window.pass(1000));
        }
        // A script may end before its run does.
        if (["More lessons", "The same, with the rule"].includes(await page.textContent("#do-continue"))) {
          break;
        }
        await page.keyboard.press(key);
        await rests(page, untilUs);
        ({ step, at_us: at } = await api(page).state());
      }
      await wasRead(page, `${name} by ${key}`);
      await page.done();
    });
  }
}

test("the lecture view fills the window, stops at a question, and leads back to the script", async () => {
  const page = await synod.openPage({ hash: "lecture=on", size: { width: 1920, height: 1080 } });
  await api(page).openPaused(recorded("leader-crash.toml").text);
  await api(page).seek(0);
  const sizes = await page.evaluate(() => {
    const texts = [...document.querySelectorAll(".cluster text, .headline")].filter((text) => text.textContent.trim());
    const zoom = Number(getComputedStyle(document.querySelector(".page")).zoom);
    const scale = document.querySelector(".cluster > g").transform.baseVal[0].matrix.a;
    const nodes = [...document.querySelectorAll(".actor")].map((node) => node.getBoundingClientRect());
    // The drawing is scaled to fit its room.
    const size = (text) => parseFloat(getComputedStyle(text).fontSize) * zoom * (text.ownerSVGElement ? scale : 1);
    const [smallest] = texts.sort((one, other) => size(one) - size(other));
    return {
      smallest: size(smallest),
      of: smallest.textContent,
      high: Math.max(...nodes.map((node) => node.bottom)) - Math.min(...nodes.map((node) => node.top)),
    };
  });
  assert.ok(sizes.smallest >= 24, `"${sizes.of}" has ${sizes.smallest} px`);
  assert.ok(sizes.high >= 648, `the nodes and their labels take ${sizes.high} of 1080 px`);
  assert.equal(await page.locator(".header, .drawer").count(), 0);
  assert.ok(await page.isVisible(".key-table .log-row >> nth=1"), "the logs are part of the picture");

  await page.keyboard.press("PageDown");
  await stopped(page);
  await page.locator(".question").waitFor();
  const left = (await api(page).state()).at_us;
  await page.keyboard.press("Shift+F8");
  await page.getByRole("button", { name: "Back to the script" }).click();
  const state = await api(page).state();
  assert.equal(state.at_us, left);
  assert.deepEqual(state.frame.faults, []);
  await page.keyboard.press("c");
  await page.locator(".header").waitFor();
  await page.done();
});
