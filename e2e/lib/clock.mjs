// Lets a test move the page's clock ahead, so that it neither sleeps nor watches a run at the pace of a reader.

/** An init script that defines `window.skipTime(ms)`, which advances `performance.now()` and the times of frames. */
export function skippableClock() {
  let skippedMs = 0;
  const now = performance.now.bind(performance);
  const { requestAnimationFrame } = window;
  performance.now = () => now() + skippedMs;
  window.requestAnimationFrame = (callback) => requestAnimationFrame((ms) => callback(ms + skippedMs));
  /** @param {number} ms */
  window.skipTime = (ms) => {
    skippedMs += ms;
  };
}

/**
 * Lets this much time pass for the page. One with the real clock has to wait for it.
 * @param {import("playwright-core").Page} page
 * @param {number} ms
 */
export function passTime(page, ms) {
  /** @param {number} ms */
  const pass = (ms) => (window.skipTime ? window.skipTime(ms) : new Promise((resolve) => setTimeout(resolve, ms)));
  return page.evaluate(pass, ms);
}
