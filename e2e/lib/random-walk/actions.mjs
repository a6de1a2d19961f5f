// What the random walk can do. An action logs itself before it acts, so that the log has the one that hangs.

import { SIZES } from "../synod.mjs";
import { INTRODUCTIONS, OTHER_VIEWS } from "./links.mjs";

/**
 * @typedef {object} Walker
 * @property {import("playwright-core").Page} page
 * @property {import("./random.mjs").Random} random
 * @property {(action: string) => void} log
 * @property {() => Promise<void>} reload
 */

/**
 * Does nothing, and logs nothing, if the page has no place for it. May return the number of frames that follow.
 * @typedef {(walker: Walker) => Promise<number | void>} Action
 */

const PLAYBACK_KEYS = ["PageDown", "PageDown", "PageDown", "PageUp", "ArrowRight", "ArrowLeft", "Shift+ArrowRight", "Shift+ArrowLeft", "Space", "Home", "End"];
const FOCUS_KEYS = ["Tab", "Shift+Tab", "Enter", "Escape", "ArrowUp", "ArrowDown", "Backspace", "Shift+F10"];
const SHORTCUTS = [
  ..."a b c d e g F9 i Shift+F9 Control+Shift+F9 l m Shift+F4 o Shift+F8 q r Shift+F7 t u v w F8 F4 Control+Shift+F7 1 2 , . ?".split(" "),
  ..."Shift+F2 Shift+C Shift+E Shift+G Control+Shift+F8 Shift+O Shift+P Shift+Q Shift+S Shift+T Shift+W Shift+X".split(" "),
  ...["z", "y", "s", "Enter"].map((key) => `Control+${key}`),
];

/** Something for each kind of field, and so nonsense for the others. */
const TEXTS = [
  ...["0", "1", "3", "7", "-1", "99999999999999999999", "50ms", "2s", "0s", "100ms, 300ms", "uniform 1ms 2ms"],
  ...["crash s1", "restart s1", "partition s1 s2", "c1 put x 1", "put mode fast", "get -w /a", "create -s -e /election/n-", "SET k v", "propose x"],
  ...["leader", "log.js", " ", "<b>é</b> “漢字” \u{1F600}", "\"'`\\{[(", "long ".repeat(60)],
  'system = "etcd"\n[[action]]\nat = "50ms"\ndo = "crash s1"\nsay = "s1 is down."\n',
  'system = "zookeeper"\nhide = ["logs"]\n[with]\nsystem = "raft"\n',
  'deck = 1\n[[slide]]\ntitle = "A card"\n[[slide]]\nscenario = "election"\n',
  "function onRequest(node, request) {\n  console.log(request);\n  node.reply(request, { echo: request.echo });\n}\n",
  'throw new Error("stop");\n',
  "// A comment\n",
];

const WINDOWS = [...Object.values(SIZES), { width: 740, height: 360 }, { width: 1920, height: 1080 }, { width: 320, height: 480 }];

/**
 * @param {Walker} walker
 * @param {string} [selector] By default, all controls.
 * @returns {Promise<import("./probe.mjs").Target | null>}
 */
function findTarget({ page, random }, selector) {
  return page.evaluate(([selector, chances]) => window.probe.control(selector, chances), [selector, random.chances(4)]);
}

/** @type {(button: "left" | "right", selector?: string) => Action} */
export const click = (button, selector) => async (walker) => {
  const target = await findTarget(walker, selector);
  if (target !== null) {
    walker.log(`${button} click on ${target.name} at ${target.x},${target.y}`);
    await walker.page.mouse.click(target.x, target.y, { button });
  }
};

/** @type {Action} */
async function doubleClick(walker) {
  const target = await findTarget(walker);
  if (target !== null) {
    walker.log(`double click on ${target.name} at ${target.x},${target.y}`);
    await walker.page.mouse.dblclick(target.x, target.y);
  }
}

/** @type {Action} */
async function typeWithoutClick({ page, random, log }) {
  const text = random.choose(["x=5", "pizza", "/a 1", "My talk"]);
  log(`type ${JSON.stringify(text)} wherever the focus is`);
  await page.keyboard.type(text);
}

/** @type {(keys: string[]) => Action} */
export const press = (keys) => async ({ page, random, log }) => {
  const key = random.choose(keys);
  log(`press ${key}`);
  await page.keyboard.press(key);
};

/** @type {(fragments: string[]) => Action} */
export const follow = (fragments) => async ({ page, random, log }) => {
  const fragment = random.choose(fragments);
  log(`open #${fragment}`);
  await page.evaluate((fragment) => void (location.hash = fragment), fragment);
  return 3;
};

/** @type {Action} */
async function drag(walker) {
  const { page, log } = walker;
  const from = await findTarget(walker, ".stage, .handle, .track, [type=range]");
  const to = await findTarget(walker, ".stage");
  if (from !== null && to !== null) {
    log(`drag from ${from.name} at ${from.x},${from.y} to ${to.x},${to.y}`);
    await page.mouse.move(from.x, from.y);
    await page.mouse.down();
    await page.mouse.move(to.x, to.y, { steps: 3 });
    await page.mouse.up();
  }
}

/** @type {Action} */
async function type({ page, random, log }) {
  const place = await page.evaluate((chances) => window.probe.field(chances), random.chances(3));
  if (place !== null) {
    const text = random.choose(TEXTS);
    const submits = random.choose([true, false]);
    log(`type ${JSON.stringify(text)} ${place}${submits ? ", and Enter" : ""}`);
    await page.keyboard.insertText(text);
    if (submits) {
      await page.keyboard.press("Enter");
    }
  }
}

/** @type {Action} */
async function select({ page, random, log }) {
  const choice = await page.evaluate((chances) => window.probe.option(chances), random.chances(3));
  if (choice !== null) {
    log(`select ${choice}`);
  }
}

/** @type {Action} */
async function resize({ page, random, log }) {
  const size = random.choose(WINDOWS);
  log(`resize to ${size.width}x${size.height}`);
  // The driver cannot resize a window that fills the screen.
  await page.evaluate(() => document.fullscreenElement && document.exitFullscreen());
  await page.setViewportSize(size);
  await page.evaluate(() => window.laidOut());
}

/** @type {Action} */
async function traverse({ page, random, log }) {
  const direction = random.choose(["back", "back", "forward"]);
  // `navigation` knows only the entries of this site, so the walk never leaves it.
  const canGo = (direction) => {
    // Back passes over the entry of a dialog that is closed.
    const stepsBack = history.state?.endsWith("+dialog") ? 2 : 1;
    return direction === "back" ? navigation.currentEntry.index >= stepsBack : navigation.canGoForward;
  };
  if (await page.evaluate(canGo, direction)) {
    log(`go ${direction}`);
    await page.evaluate((direction) => navigation[direction]().finished.then(() => {}, () => {}), direction);
  }
}

/** @type {Action} */
async function watch({ random, log }) {
  const frames = random.choose([4, 8, 16]);
  log(`wait for ${frames} frames`);
  return frames;
}

/** @type {Action} */
async function reload({ log, reload }) {
  log("reload");
  await reload();
}

/**
 * The actions, each with its weight.
 * @type {[Action, number][]}
 */
export const ACTIONS = [
  [click("left"), 36],
  [click("left", ".workbench :is(button, summary), .tree-node, .tree-tools button, .bar button"), 10],
  [click("right", ".handle, .link-group, .stage"), 2],
  [press(PLAYBACK_KEYS), 16],
  [press(SHORTCUTS), 14],
  [press(FOCUS_KEYS), 6],
  [doubleClick, 5],
  [type, 12],
  [typeWithoutClick, 2],
  [select, 4],
  // Going from one picture to a very different one adds and removes many elements in one render.
  [follow(INTRODUCTIONS), 2],
  [follow(OTHER_VIEWS), 3],
  [drag, 2],
  [watch, 3],
  [resize, 2],
  [traverse, 3],
  [reload, 0.1],
];
