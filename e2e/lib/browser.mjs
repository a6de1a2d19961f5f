// Starts the browser that the tests use.

import { execFileSync } from "node:child_process";
import { isAbsolute } from "node:path";
import { chromium } from "playwright-core";
import { slipOnPress } from "./slip.mjs";

const NAMES = ["chromium", "chromium-browser", "google-chrome-stable", "google-chrome"];

const DISABLED_FEATURES = [
  // Every new window would render the address bar's popups, which costs as much as loading Synod.
  "WebUIOmniboxPopup",
  "WebUIOmniboxAimPopup",
  // A test's context has one page, so the process that waits for a second one is never used.
  "SpareRendererForSitePerProcess",
  // The flag replaces Playwright's own list. These keep navigation predictable, and the browser off the network.
  "AimEnabled",
  "AvoidUnnecessaryBeforeUnloadCheckSync",
  "DestroyProfileOnBrowserClose",
  "HttpsUpgrades",
  "LensOverlay",
  "MediaRouter",
  "NetworkTimeServiceQuerying",
  "OptimizationHints",
  "PaintHolding",
  "PreconnectToSearch",
];

const FLAGS = [
  "--no-sandbox",
  "--disable-gpu",
  "--disable-quic",
  "--no-first-run",
  "--disable-background-networking",
  "--disable-component-update",
  "--disable-sync",
  `--disable-features=${DISABLED_FEATURES.join(",")}`,
];

/** How often a browser that dies on starting is started in all. */
const STARTS = 3;

/**
 * A headless Chromium: the one that xtask names, the system's, or the driver's own.
 * @param {string[]} moreFlags
 */
export async function launch(moreFlags = []) {
  for (let start = 1; ; start += 1) {
    try {
      return withSlip(await chromium.launch({ executablePath: executable(), headless: true, args: [...FLAGS, ...moreFlags] }));
    } catch (error) {
      if (start === STARTS) {
        throw error;
      }
      console.error(`The browser did not start, and is started again: ${error.message.split("\n")[0]}`);
    }
  }
}

/**
 * Makes the presses slip in every page of a browser.
 * @param {import("playwright-core").Browser} browser
 */
function withSlip(browser) {
  const newContext = browser.newContext.bind(browser);
  browser.newContext = async (options) => {
    const context = await newContext(options);
    await context.addInitScript(slipOnPress);
    return context;
  };
  return browser;
}

/**
 * A browser with a profile on disk, which has a cache like a user's.
 * @param {string} folder
 */
export function launchWithProfile(folder) {
  return chromium.launchPersistentContext(folder, { executablePath: executable(), headless: true, args: FLAGS });
}

function executable() {
  const chosen = process.env.SYNOD_BROWSER;
  if (chosen && isAbsolute(chosen)) {
    return chosen;
  }
  for (const name of chosen ? [chosen] : NAMES) {
    try {
      return execFileSync("which", [name], { encoding: "utf8", stdio: ["ignore", "pipe", "ignore"] }).trim();
    } catch {
      // Try the next name.
    }
  }
  return undefined;
}
