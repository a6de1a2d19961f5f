// Keeps the browser from painting a page that no test looks at, which takes a fifth of its time.
//
// A transparent document is styled, laid out and clicked like any other, and its canvases are drawn.

import { pick } from "./tier.mjs";

/**
 * From its next load on, a page of the default tier is painted only for a screenshot, or by `whilePainted`.
 * @param {import("playwright-core").Page} page
 */
export async function paintOnDemand(page) {
  if (pick(false, true)) {
    return;
  }
  await page.addInitScript(stopPainting);
  const screenshot = page.screenshot.bind(page);
  page.screenshot = (options) => whilePainted(page, () => screenshot(options));
}

/** An init script that makes the document transparent, and defines `window.transparency`, the style sheet that does so. */
function stopPainting() {
  window.transparency = new CSSStyleSheet();
  window.transparency.replaceSync("html { opacity: 0 }");
  document.adoptedStyleSheets.push(window.transparency);
}

/**
 * Paints the page while something looks at its pixels, its colours or its opacity, and returns the result of that.
 * @template T
 * @param {import("playwright-core").Page} page
 * @param {() => Promise<T>} look
 * @returns {Promise<T>}
 */
export async function whilePainted(page, look) {
  /** @param {boolean} disabled */
  const setPainted = (disabled) => page.evaluate((disabled) => void Object.assign(window.transparency ?? {}, { disabled }), disabled);
  await setPainted(true);
  const result = await look();
  await setPainted(false);
  return result;
}
