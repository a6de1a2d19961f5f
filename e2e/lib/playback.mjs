// Control of a playing run, independent of the speed of the machine.

import { passTime } from "./clock.mjs";

/** The page ignores PageDown and Continue for this long after a question has appeared. */
export const QUESTION_DEBOUNCE_MS = 600;

/** Waits until the run neither plays nor seeks. If the clock can skip, it plays at about ten frames a second of that clock. */
export function stopped(page) {
  return page.waitForFunction(() => {
    const { playing, is_seeking } = window.synod.state();
    window.skipTime?.(playing ? 80 : 0);
    return !playing && !is_seeking;
  });
}

/** Runs in the page, and holds back its animation frames. `window.passFrame()` lets one through, and says whether any waited. */
export async function holdFrames() {
  const { requestAnimationFrame, cancelAnimationFrame } = window;
  const held = new Map();
  let lastId = 0;
  window.requestAnimationFrame = (callback) => {
    // Negative, to differ from the browser's ids.
    lastId -= 1;
    held.set(lastId, callback);
    return lastId;
  };
  window.cancelAnimationFrame = (id) => held.delete(id) || cancelAnimationFrame(id);
  window.passFrame = (nowMs = performance.now()) => {
    const due = [...held.values()];
    held.clear();
    due.forEach((callback) => callback(nowMs));
    return due.length > 0;
  };
  window.releaseFrames = () => {
    Object.assign(window, { requestAnimationFrame, cancelAnimationFrame, releaseFrames: undefined });
    window.passFrame();
    // A page with another function than at its start is not used again.
    delete window.passFrame;
  };
  // A frame may be requested already.
  await new Promise((resolve) => requestAnimationFrame(resolve));
}

/** Runs `actions` while the page gets no animation frames, so that a playing run cannot advance between them. */
export async function betweenFrames(page, actions) {
  await page.evaluate(holdFrames);
  await actions();
  await page.evaluate(() => window.releaseFrames());
}

/** Shows the answer with PageDown, if it is the next stop. */
export async function showAnswer(page) {
  await page.evaluate(() => window.synod.settled());
  if ((await page.locator("#do-continue", { hasText: "Show answer" }).count()) > 0) {
    await page.keyboard.press("PageDown");
    await page.waitForSelector(".verdict");
  }
}

/** Jumps to the next pause point: one PageDown plays towards it, and a second one skips the animation. */
export async function jumpToPausePoint(page) {
  await showAnswer(page);
  if ((await page.locator(".question").count()) > 0) {
    await passTime(page, QUESTION_DEBOUNCE_MS);
  }
  await betweenFrames(page, async () => {
    await page.keyboard.press("PageDown");
    await page.keyboard.press("PageDown");
  });
  await stopped(page);
}
