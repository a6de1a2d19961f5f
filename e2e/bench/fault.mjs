// How the page responds to a fault: crashes the leader at the first pause point of each built-in scenario.
// Usage: node fault.mjs [the start of a scenario's name]…; all by default.

import { launch } from "../lib/browser.mjs";
import { SCENARIOS } from "../lib/scenarios.mjs";
import { serve } from "../lib/server.mjs";

const wanted = process.argv.slice(2);
const names = SCENARIOS.map((file) => file.replace(".toml", "")).filter(
  (name) => wanted.length === 0 || wanted.some((start) => name.startsWith(start)),
);
const server = await serve();
const browser = await launch();
try {
  const page = await browser.newPage({ viewport: { width: 1280, height: 800 } });
  await page.goto(server.url);
  await page.waitForFunction(() => document.documentElement.dataset.parts);
  const results = [];
  for (const name of names) {
    const result = await page.evaluate(crashLeader, name);
    if (result) {
      results.push({ name, ...result });
    }
  }
  if (results.length === 0) {
    throw new Error("No crash has suspended its script");
  }
  console.log(`faults ${results.length}`);
  for (const figure of ["caption_ms", "frame_ms", "plan_ms"]) {
    const sorted = results.toSorted((a, b) => a[figure] - b[figure]);
    const worst = sorted.at(-1);
    console.log(`median_${figure} ${Math.round(sorted[sorted.length >> 1][figure])}`);
    console.log(`longest_${figure} ${Math.round(worst[figure])}\nin ${worst.name}`);
  }
} finally {
  await browser.close();
  await server.close();
}

/**
 * Runs in the page. Returns the time until the fault's caption is in the document, the longest frame after that, and
 * the time until all stops are known. Returns null if the fault does not suspend the script.
 * @param {string} name
 * @returns {Promise<{ caption_ms: number, frame_ms: number, plan_ms: number } | null>}
 */
async function crashLeader(name) {
  const { synod } = window;
  const nextFrame = () => new Promise((done) => requestAnimationFrame(done));
  /** @param {string} key */
  const press = (key) => document.body.dispatchEvent(new KeyboardEvent("keydown", { key, bubbles: true }));
  const isOffScript = () => document.getElementById("do-back-to-plan") !== null;
  // Yew spreads a long render over tasks. A key that came before their end would also wait for them.
  const painted = async () => {
    for (let frames = 0; frames < 4; frames += 1) {
      await nextFrame();
    }
  };
  await synod.open(`#scenario=${name}`);
  await synod.pause();
  // A scenario may open at an earlier caption. The second press jumps to the pause point.
  for (let presses = 0; presses < 2 && synod.state().frame.scripted_stop === null; presses += 1) {
    press("PageDown");
    await nextFrame();
  }
  await synod.settled();
  await painted();

  let shown = 0;
  const observer = new MutationObserver(() => (shown ||= isOffScript() ? performance.now() : 0));
  observer.observe(document.body, { childList: true, subtree: true });
  const began = performance.now();
  press("F8");
  let frame_ms = 0;
  let isPlanning = true;
  for (let frames = 0; shown ? isPlanning : frames < 10; frames += 1) {
    await nextFrame();
    const state = synod.state();
    frame_ms = Math.max(frame_ms, state.frame_ms);
    isPlanning = state.frame.what_if?.count === null;
  }
  observer.disconnect();
  return shown ? { caption_ms: shown - began, frame_ms, plan_ms: performance.now() - began } : null;
}
