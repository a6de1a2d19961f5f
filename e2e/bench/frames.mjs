// The script time of a frame on a full stage. Usage: node frames.mjs [ring] [pair] [sentinel] [redlock] [etcd] [registry] [sequence] [both] [gossip] [simple]; all by default.
// With `open`: the time to open the sequence diagram in a one-hour run.

import { launch } from "../lib/browser.mjs";
import { serve } from "../lib/server.mjs";

const view = (name) => ["[[action]]", 'at = "0s"', `do = "view ${name}"`];
const STAGES = {
  // Messages travel longer than election timers run, so that everyone asks for votes without end.
  ring: { lab: "raft", delay: "constant 330ms", config: ["servers = 9", "clients = 2"], packetsMin: 200 },
  pair: { lab: "raft", delay: "constant 10ms", config: ["[with]", 'lab = "multipaxos"', "[with.config]", "servers = 5"], packetsMin: 1 },
  sentinel: {
    lab: "redis",
    delay: "constant 10ms",
    config: ['deployment = "sentinel"', "servers = 5", "sentinels = 5", "clients = 5"],
    packetsMin: 1,
  },
  etcd: {
    lab: "etcd",
    delay: "constant 10ms",
    config: ["servers = 5", "clients = 6", 'think = "50ms"', 'workload = "mixed"', 'recipe = "election"', 'work = "1s"'],
    packetsMin: 1,
  },
  redlock: { lab: "redis", delay: "constant 10ms", config: ['deployment = "redlock"', "servers = 7", "clients = 5"], packetsMin: 1 },
  registry: { lab: "registry", delay: "constant 10ms", config: ['backend = "available"', "instances = 12", "callers = 4"], packetsMin: 1 },
  sequence: { lab: "pbft", delay: "constant 10ms", config: ["clients = 2", ...view("sequence")], packetsMin: 1 },
  both: { lab: "raft", delay: "constant 10ms", config: ["servers = 5", "clients = 2", ...view("both")], packetsMin: 1 },
  // 25 servers in JavaScript, with the strip.
  gossip: { link: "#deck=gossip&slide=fan-out", config: [], packetsMin: 25, isAlone: true },
  // The most costly picture of a lesson in Rust.
  simple: { link: "#scenario=election", config: [], packetsMin: 1 },
  // Playgrounds under chaos, after these clicks.
  "play-raft": { link: "#play=raft", packetsMin: 1, clicks: ["chaos"] },
  "play-raft-rules": { link: "#play=raft", packetsMin: 1, clicks: ["do-algorithm", "chaos"] },
  "play-raft-both": { link: "#play=raft&show=both", packetsMin: 1, clicks: ["chaos"] },
  "play-raft-9": { link: "#play=raft", packetsMin: 8, clicks: [...Array(4).fill("more-servers"), "chaos"] },
  "play-zookeeper": { link: "#play=zookeeper", packetsMin: 1, clicks: ["chaos"] },
  "play-zookeeper-9": { link: "#play=zookeeper", packetsMin: 8, clicks: [...Array(6).fill("more-servers"), "chaos"] },
};
const BEGIN_US = 3_000_000;
const PLAY_MS = 6000;
/** Chaos needs longer for a few faults. */
const CHAOS_MS = 15_000;

const names = process.argv.slice(2);
const server = await serve();
const browser = await launch();
try {
  if (names.includes("open")) {
    console.log(`longest_ms ${Math.round(await longestOpening())}`);
  }
  for (const [name, { lab, delay, config, link, packetsMin, ...options }] of Object.entries(STAGES)) {
    if (names.length > 0 && !names.includes(name)) {
      continue;
    }
    const head = ["format = 1", `system = "${lab}"`, 'title = "A full stage"', "seed = 1"];
    const run = link ?? [...head, "[network]", `delay = "${delay}"`, "[config]", ...config].join("\n");
    const { packets, times } = await play(run, options);
    if (packets < packetsMin) {
      throw new Error(`${name}: at most ${packets} messages were in flight; the stage is not full.`);
    }
    console.log(`stage ${name}\npackets ${packets}\nframes ${times.length}`);
    for (const [label, part] of Object.entries({ median: 0.5, p95: 0.95 })) {
      console.log(`${label}_tenths ${Math.round(10 * quantile(times, part))}`);
    }
  }
} finally {
  await browser.close();
  await server.close();
}

/**
 * @param {number[]} values
 * @param {number} part
 */
function quantile(values, part) {
  return values.toSorted((a, b) => a - b)[Math.floor(part * (values.length - 1))];
}

/**
 * Plays a run in a new page.
 * @param {string} run
 * @param {{ isAlone?: boolean, clicks?: string[] }} options whether to end a comparison, and the ids of buttons to press
 * @returns {Promise<{ packets: number, times: number[] }>} the most messages in flight, and the time of each frame
 */
async function play(run, { isAlone = false, clicks = [] }) {
  const page = await browser.newPage({ viewport: { width: 1280, height: 800 } });
  await page.addInitScript(timeCallbacks);
  await page.goto(server.url);
  await page.waitForFunction(() => document.documentElement.dataset.parts);
  const result = await page.evaluate(
    async ([run, isAlone, clicks, beginUs, playMs]) => {
      const { synod } = window;
      const { error } = await synod.open(run);
      if (error) {
        throw new Error(error);
      }
      if (isAlone) {
        document.getElementById("do-alone").click();
      }
      await synod.pause();
      await synod.seek(beginUs);
      await synod.play();
      for (const id of clicks) {
        // The menu of the dock gets its items when it is first opened.
        if (!document.getElementById(id)) {
          document.getElementById("dock-more-button").click();
          await synod.settled();
        }
        document.getElementById(id).click();
        await synod.settled();
      }
      const seen = { packets: 0, times: [] };
      const end = performance.now() + playMs;
      window.takeScriptMs();
      window.untimedChanges = 0;
      while (performance.now() < end) {
        await new Promise((done) => requestAnimationFrame(done));
        seen.times.push(window.takeScriptMs());
        const { frame, playing } = synod.state();
        // A lesson waits at its stops.
        if (!playing) {
          await synod.play();
        }
        seen.packets = Math.max(seen.packets, frame.scene.packets.length);
      }
      if (window.untimedChanges > 0) {
        throw new Error(`The page changed ${window.untimedChanges} times outside the callbacks that are timed.`);
      }
      return seen;
    },
    [run, isAlone, clicks, BEGIN_US, clicks.includes("chaos") ? CHAOS_MS : PLAY_MS],
  );
  await page.close();
  return result;
}

/**
 * Runs in the page. `takeScriptMs()` then returns the time that its callbacks have taken since the previous call.
 *
 * The page's own `frame_ms` is not script time: after 16 ms, Yew lets the browser paint before it ends the frame.
 */
function timeCallbacks() {
  let scriptMs = 0;
  // The observer hears only of changes that no timed callback has made, whose time would be missing.
  window.untimedChanges = 0;
  const observer = new MutationObserver((changes) => (window.untimedChanges += changes.length));
  observer.observe(document, { subtree: true, childList: true, characterData: true });
  for (const name of ["requestAnimationFrame", "queueMicrotask", "setTimeout"]) {
    const schedule = window[name].bind(window);
    window[name] = (callback, ...options) => {
      const timed = (...values) => {
        const began = performance.now();
        callback(...values);
        scriptMs += performance.now() - began;
        observer.takeRecords();
      };
      return schedule(timed, ...options);
    };
  }
  window.takeScriptMs = () => {
    const taken = scriptMs;
    scriptMs = 0;
    return taken;
  };
}

/** The longest time from the click on Sequence to its first painting, at several points of a one-hour run. */
async function longestOpening() {
  const page = await browser.newPage({ viewport: { width: 1280, height: 800 } });
  await page.goto(server.url);
  await page.waitForFunction(() => document.documentElement.dataset.parts);
  return page.evaluate(async () => {
    const { synod } = window;
    await synod.open('lab = "raft"\n[config]\nservers = 5\nclients = 2\n');
    await synod.pause();
    const switchView = () => document.body.dispatchEvent(new KeyboardEvent("keydown", { key: "T", shiftKey: true, bubbles: true }));
    let longest = 0;
    for (const minute of [60, 1, 13, 29, 47, 59]) {
      while (!document.querySelector(".shows-cluster")) {
        switchView();
        await synod.settled();
      }
      await synod.seek(minute * 60_000_000);
      await synod.settled();
      const began = performance.now();
      switchView();
      do {
        await new Promise((done) => requestAnimationFrame(done));
      } while (!document.querySelector(".sequence canvas[width]"));
      longest = Math.max(longest, performance.now() - began);
    }
    return longest;
  });
}
