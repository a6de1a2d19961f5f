// Reading and moving through an open deck.

import { readdirSync } from "node:fs";
import { eventually } from "./wait.mjs";
import { jumpToPausePoint, showAnswer } from "./playback.mjs";

const DECKS = new URL("../../crates/systems/catalog/decks/", import.meta.url);
const LESSONS = new URL("../../crates/systems/javascript/lessons/", import.meta.url);
const lessons = readdirSync(LESSONS, { withFileTypes: true }).filter((entry) => entry.isDirectory());
/** The file of each lesson, by the deck's name. The challenges are none, and have no stops to page through. */
export const FILES = new Map([
  ...readdirSync(DECKS).filter((file) => file !== "challenges.toml").map((file) => [file.replace(".toml", ""), new URL(file, DECKS)]),
  ...lessons.map(({ name }) => [name, new URL(`${name}/deck.toml`, LESSONS)]),
]);

/** The slide counter, the pause point counter and the text on screen. */
export const place = (page) =>
  page.evaluate(async () => {
    await window.synod.settled();
    const text = (selector) => document.querySelector(selector)?.textContent ?? "";
    const stop = document.querySelector(".bar-progress")?.ariaLabel.replace(/^Stop (\d+) of /, "$1/");
    return {
      slide: text("#do-overview"),
      pause: stop ?? "",
      text: text(".slide-title") || text(".slide-intro h2") || text(".headline"),
      button: text("#do-continue"),
    };
  });

/** Whether a place is the end of a lesson, of one's own talk, or of somebody else's. */
export const isEnd = ({ button }) => ["More lessons", "End the talk", "Start again"].includes(button);

/** Goes one stop forward with PageDown, and returns the new place. */
export async function forward(page) {
  const before = await place(page);
  if (before.button === "Show answer") {
    await showAnswer(page);
  } else if (before.pause !== "" && before.button === "Continue") {
    await jumpToPausePoint(page);
  } else {
    await page.keyboard.press("PageDown");
    await eventually.equal(async () => (await place(page)).slide === before.slide, false);
  }
  return place(page);
}

/** Goes to the end of the deck with PageDown alone, and returns every stop. `visit` is called at each but the first. */
export async function walk(page, visit) {
  const stops = [await place(page)];
  while (!isEnd(stops.at(-1)) && stops.length < 200) {
    stops.push(await forward(page));
    await visit?.(stops.at(-1));
  }
  return stops;
}

/**
 * Begins to print, and waits for the handout. A page that has yet to download the handout prints a second time.
 * @param {import("playwright-core").Page} page
 */
export async function showHandout(page) {
  const send = (name) => page.evaluate((name) => dispatchEvent(new Event(name)) && window.synod.settled(), name);
  await send("beforeprint");
  if ((await page.locator(".handout").count()) === 0) {
    await send("afterprint");
    await page.waitForFunction(() => !window.pendingDownloads);
    await send("beforeprint");
  }
  await page.waitForSelector(".handout", { state: "attached" });
}
