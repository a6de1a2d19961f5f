// A seeded random walk through the page, which looks for crashes.
//
// A walk is a series of visits, each with a new browser profile and its own seed, so that a failure is repeated
// without the visits before it. A visit is a series of episodes: it enters the area that it has seen least, and acts
// at random from there.
//
// The page gets its frames from the walk, so a run plays equally far on any machine. Timers, workers and the time
// budget of a frame still follow the real clock, so a seed usually gives the same actions, but not always.

import assert from "node:assert/strict";
import { holdFrames } from "./playback.mjs";
import { ACTIONS, press } from "./random-walk/actions.mjs";
import { AREAS } from "./random-walk/areas.mjs";
import { installProbe } from "./random-walk/probe.mjs";
import { Random } from "./random-walk/random.mjs";
import { isReady, saveScreenshot } from "./synod.mjs";
import { installTranslator } from "./translator.mjs";
import { TIMEOUT_MS } from "./wait.mjs";

const EPISODE_ACTIONS = 20;
/** The share of a visit's actions that an area gets before an episode may wander away from it. */
const SHARE_MIN = 0.04;
const SELECTORS = Object.fromEntries(Object.entries(AREAS).map(([area, { selector }]) => [area, selector]));

/** @typedef {Record<string, number>} Coverage For each area, the number of actions after which it was on screen. */

/** @returns {Coverage} */
const noCoverage = () => Object.fromEntries(Object.keys(AREAS).map((area) => [area, 0]));

/**
 * Makes one visit with this many actions. Throws on a panic, on a complaint in the console, and if the page does not
 * respond. If the seed is odd, all text is rewritten after each action.
 * @param {Awaited<ReturnType<typeof import("./synod.mjs").start>>} synod
 * @param {{ seed: number, actions: number }} options
 * @returns {Promise<Coverage>}
 */
export async function randomVisit(synod, { seed, actions }) {
  const prepare = async (page) => {
    await confine(page, synod.server.url);
    if (seed % 2 === 1) {
      await page.addInitScript(installTranslator, "mixed");
    }
  };
  const visit = new Visit(await synod.openPage({ settles: false, prepare }), seed, actions);
  await visit.run();
  return visit.coverage;
}

/**
 * Keeps a page on its own site, and away from the system's file dialog.
 * @param {import("playwright-core").Page} page
 * @param {string} site
 */
async function confine(page, site) {
  const isOutside = (url) => !url.href.startsWith(site);
  await page.context().route(isOutside, (route) => {
    page.complaints.push(`a request to another site: ${route.request().url()}`);
    return route.abort();
  });
  page.on("filechooser", () => {});
}

/** One profile's part of a walk. It is the `Walker` of its actions. */
class Visit {
  coverage = noCoverage();
  #actions = [];
  #seed;
  #length;

  /**
   * @param {import("playwright-core").Page} page
   * @param {number} seed
   * @param {number} length The number of actions.
   */
  constructor(page, seed, length) {
    this.page = page;
    this.random = new Random(seed);
    this.#seed = seed;
    this.#length = length;
  }

  /** @param {string} action */
  log = (action) => void this.#actions.push(action);

  reload = async () => {
    await this.page.reload();
    await isReady(this.page);
    await this.#takeControl();
  };

  async run() {
    try {
      await this.#takeControl();
      while (this.#actions.length < this.#length) {
        await this.#episode();
      }
      await this.page.done();
    } catch (error) {
      const picture = await inTime(saveScreenshot(this.page, `random-walk-${this.#seed}`)).catch(() => "none");
      await this.page.abandon();
      const actions = this.#actions.map((action, index) => `${index + 1}. ${action}`);
      const repeat = `To repeat it, set SYNOD_WALK_SEED=${this.#seed} SYNOD_WALK_ACTIONS=${actions.length}`;
      const lines = ["The random walk failed after these actions:", ...actions, error.message, `Screenshot: ${picture}`, repeat];
      throw new Error(lines.join("\n"), { cause: error });
    }
  }

  async #takeControl() {
    await this.page.evaluate(holdFrames);
    await this.page.evaluate(installProbe, SELECTORS);
  }

  async #episode() {
    // The speaker window would slow down the rest of the visit.
    const popups = this.page.context().pages().filter((it) => it !== this.page);
    await Promise.all(popups.map((popup) => popup.close()));

    const least = Math.min(...Object.values(this.coverage));
    const area = this.random.choose(Object.keys(AREAS).filter((it) => this.coverage[it] === least));
    for (const action of [press(["Escape"]), ...AREAS[area].entrance]) {
      await this.#perform(action);
    }
    const end = Math.min(this.#actions.length + EPISODE_ACTIONS, this.#length);
    while (this.#actions.length < end) {
      const before = { actions: this.#actions.length, coverage: this.coverage[area] };
      await this.#perform(this.random.chooseWeighted(ACTIONS));
      // A short walk has few episodes, so it must not spend one elsewhere while this area is barely seen.
      const hasLeft = before.actions < this.#actions.length && before.coverage === this.coverage[area];
      if (hasLeft && this.coverage[area] < this.#length * SHARE_MIN) {
        return;
      }
    }
  }

  /** @param {import("./random-walk/actions.mjs").Action} action */
  async #perform(action) {
    const count = this.#actions.length;
    if (count === this.#length) {
      return;
    }
    const frames = await inTime(action(this));
    if (this.#actions.length === count) {
      return;
    }
    const observe = (frames) => {
      window.translate?.();
      return window.probe.observe(frames);
    };
    const { failure, areas } = await inTime(this.page.evaluate(observe, frames ?? 1));
    assert.ok(failure === null, `The page shows: ${failure}`);
    assert.ok(this.page.complaints.length === 0, this.page.complaints.join("\n"));
    areas.forEach((area) => (this.coverage[area] += 1));
  }
}

/**
 * Input and `evaluate` have no time limit of their own.
 * @template T
 * @param {Promise<T>} response
 * @returns {Promise<T>}
 */
function inTime(response) {
  let timer;
  const timeout = new Promise((_, reject) => {
    timer = setTimeout(() => reject(new Error("The page no longer responds.")), 3 * TIMEOUT_MS);
  });
  return Promise.race([response, timeout]).finally(() => clearTimeout(timer));
}
