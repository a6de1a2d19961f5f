// How quickly a playground answers, and how much memory a long run in it takes.
// Usage: node playground.mjs caption_ms | hour_mb

import { launch } from "../lib/browser.mjs";
import { memoryMb, trackMemories } from "../lib/memories.mjs";
import { serve } from "../lib/server.mjs";

const SYSTEMS = ["raft", "zookeeper", "etcd", "paxos", "multipaxos", "pbft", "redis", "registry"];

const server = await serve();
const browser = await launch();
try {
  const page = await browser.newPage({ viewport: { width: 1280, height: 800 } });
  await page.addInitScript(trackMemories);
  await page.goto(server.url);
  await page.waitForFunction(() => document.documentElement.dataset.parts);
  if (process.argv.includes("hour_mb")) {
    await page.evaluate(playAnHour);
    console.log(`hour_mb ${Math.round(await memoryMb(page))}`);
  } else {
    const times = [];
    for (const system of SYSTEMS) {
      times.push(...(await page.evaluate(crashAndRestart, system)));
    }
    times.sort((a, b) => a - b);
    console.log(`caption_ms ${Math.round(times[Math.floor(0.95 * times.length)])}`);
  }
} finally {
  await browser.close();
  await server.close();
}

/**
 * Runs in the page. Returns the time from each key until its caption is in the document.
 * @param {string} system
 * @returns {Promise<number[]>}
 */
async function crashAndRestart(system) {
  /** @param {string} key */
  const press = (key) => document.body.dispatchEvent(new KeyboardEvent("keydown", { key, bubbles: true }));
  const caption = () => document.querySelector(".headline")?.textContent;
  await window.synod.open(`#play=${system}`);
  press("1");
  const times = [];
  while (times.length < 10) {
    await new Promise((done) => setTimeout(done, 200));
    const before = caption();
    const began = performance.now();
    await new Promise((done, fail) => {
      setTimeout(() => fail(new Error(`The caption of ${system} has not changed for 10 s`)), 10_000);
      new MutationObserver((_, observer) => {
        if (caption() !== before) {
          observer.disconnect();
          done(null);
        }
      }).observe(document.body, { childList: true, characterData: true, subtree: true });
      // X would be text if the selected node takes requests.
      press("F8");
    });
    times.push(performance.now() - began);
  }
  return times;
}

/** Runs in the page. Plays an hour of Raft, in which the servers crash and restart in turn, 200 times. */
async function playAnHour() {
  const { synod } = window;
  await synod.open("#play=raft");
  for (let index = 0; index < 400; index += 1) {
    await synod.seek((index + 1) * 9_000_000);
    const { error } = await synod.inject(`${index % 2 === 0 ? "crash" : "restart"} s${1 + (Math.floor(index / 2) % 5)}`);
    if (error) {
      throw new Error(error);
    }
  }
}
