// The frame of the page: how much of the window is picture, what surrounds it, and where the focus goes.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { choose, chooseSystem } from "../lib/controls.mjs";
import { passTime } from "../lib/clock.mjs";
import { betweenFrames, jumpToPausePoint, stopped } from "../lib/playback.mjs";
import { SCENARIOS, arrive, recorded } from "../lib/scenarios.mjs";
import { SIZES, api, axe, screenshot, start } from "../lib/synod.mjs";
import { inGroups, pick } from "../lib/tier.mjs";
import { eventually } from "../lib/wait.mjs";

const SYSTEMS = ["raft", "zookeeper", "etcd", "paxos", "multipaxos", "pbft", "redis", "registry"];
const HALL = { width: 1920, height: 1080 };

let synod;
before(async () => {
  synod = await start();
});
after(() => synod.stop());

/** The picture's share of the window, the words and controls visible outside it, and all text that is cut off. */
function measure(page) {
  return page.evaluate(() => {
    const picture = document.querySelector(".picture");
    const box = (element) => element.getBoundingClientRect();
    const isVisible = (element) => {
      const { width, height, right } = box(element);
      return element.checkVisibility() && width > 1 && height > 1 && right > 0 && !element.closest(".unseen");
    };
    const outside = (selector) => [...document.querySelectorAll(selector)].filter((it) => !picture.contains(it) && isVisible(it));
    const ownText = (element) =>
      element.selectedOptions?.[0].text ??
      [...element.childNodes].filter((node) => node.nodeType === Node.TEXT_NODE).map((node) => node.data).join(" ");
    const [room, parts] = picture.querySelector(".shows-sequence")
      ? [".sequence", ".sequence canvas"]
      : [".stage-room", ".cluster :is(.actor, .tier-title, .tree-node)"];
    const stage = box(picture.querySelector(room));
    const drawn = [...picture.querySelectorAll(parts)].map(box);
    const extent = (from, to) => Math.max(...drawn.map((it) => it[to])) - Math.min(...drawn.map((it) => it[from]));
    const texts = [...document.querySelectorAll(".headline, .crumb-title, .verb, .key-table :is(.cell-text, .grid .cell, th, .grid-remark)")];
    return {
      share: (box(picture).width * box(picture).height) / (innerWidth * innerHeight),
      fills: [extent("left", "right") / stage.width, extent("top", "bottom") / stage.height],
      stage: [stage.x, stage.y, stage.width, stage.height],
      words: outside(".page *").flatMap((it) => ownText(it).split(/\s+/)).filter((word) => /\w/.test(word)),
      controls: outside("button, select, input:not([type=radio]), [role=radiogroup], summary, a[href]:not(.mark), [tabindex='0']:not(.mention)").map((it) => it.ariaLabel ?? it.textContent),
      cut: texts
        .filter((it) => isVisible(it) && (it.scrollWidth > it.clientWidth + 1 || it.scrollHeight > it.clientHeight + 2))
        .map((it) => it.textContent),
    };
  });
}

/** A scenario has a larger caption and a narrower column than a run without stops, and fewer controls. */
async function assertPictureFirst(page, where, { shareMin = 0.65, controlsMin = 7 } = {}) {
  await page.waitForSelector(".pane:not(.is-moving)");
  const { share, fills, words, controls, cut, stage } = await measure(page);
  assert.ok(share >= shareMin, `${where}: the picture takes ${share} of the window`);
  // A client that a lesson has yet to introduce keeps its place free, so the drawing is whole only once it appears.
  const isWhole = await page.evaluate(() => {
    const drawn = document.querySelectorAll("#stage .actor").length;
    return drawn === window.synod.state().frame.scene.actors.length;
  });
  assert.ok((!isWhole || Math.max(...fills) >= 0.8) && Math.min(...fills) >= 0.5, `${where}: the drawing fills ${fills} of its room`);
  assert.ok(words.length > 15 && words.length <= 112, `${where}: ${words.length} words: ${words.join(" ")}`);
  assert.ok(controls.length > controlsMin && controls.length <= 24, `${where}: ${controls.length} controls: ${controls.join(", ")}`);
  assert.deepEqual(cut, [], `${where}: text is cut off`);
  return stage;
}

async function open(name, options) {
  const page = await synod.openPage(options);
  await api(page).openPaused(recorded(name).text);
  await api(page).seek(0);
  return page;
}

/** Presses a button that opens a scenario, and pauses the scenario before it can reach its first pause point. */
function pressAndPause(page, button) {
  return betweenFrames(page, async () => {
    const title = await page.textContent("h1");
    await page.press(button, "Enter");
    await eventually.notEqual(() => page.textContent("h1"), title);
    await api(page).pause();
  });
}

const focused = (page) => page.evaluate(() => document.activeElement.id);

// The sample has a picture with logs, and one with a tree.
for (const system of pick(["raft", "zookeeper"], SYSTEMS)) {
  test(`${system}: the picture comes first on the home page and at the pause points of its first scenarios`, async () => {
    const page = await synod.openPage();
    await page.keyboard.press("a");
    await eventually.deepEqual(() => page.locator("#system-field option").evaluateAll((all) => all.map((it) => it.value)), SYSTEMS);
    await chooseSystem(page, system);
    await api(page).pause();
    await api(page).seek(400_000);
    await assertPictureFirst(page, "home", { shareMin: 0.7, controlsMin: 10 });
    for (let scenario = 0; scenario < pick(1, 3); scenario += 1) {
      await page.keyboard.press("g");
      await pressAndPause(page, `.gallery-card >> nth=${scenario}`);
      const title = await page.textContent("h1");
      const count = (await api(page).state()).frame.script.filter((it) => it.scripted_stop).length;
      assert.ok(count > 0, `${title} has pause points`);
      // The stage changes only with the view: a tree, the cluster with its logs, or the sequence diagram.
      const stages = { tree: new Set(), cluster: new Set(), sequence: new Set() };
      for (let presses = 0; (await page.textContent("#do-continue")) !== "More lessons"; presses += 1) {
        // A violation stops the run, too.
        assert.ok(presses < count + 4, `${title} comes to its end`);
        await jumpToPausePoint(page);
        const stage = await assertPictureFirst(page, `${title}, ${await page.getAttribute(".bar-progress", "aria-label")}`);
        const picture = (await page.isVisible(".pane.has-tree")) ? "tree" : "cluster";
        stages[(await page.isVisible(".shows-sequence")) ? "sequence" : picture].add(String(stage));
      }
      for (const boxes of Object.values(stages)) {
        assert.ok(boxes.size <= 1, `${title}: the layout does not jump: ${[...boxes].join(" / ")}`);
      }
    }
    await page.done();
  });
}

/** These have long titles, and faults at their first stop. */
const CROWDED = ["dead-stay-listed.toml", "empty-list.toml", "redlock-restart.toml"];
for (const files of inGroups(pick(CROWDED, SCENARIOS), 40)) {
  test(`a scenario's title is whole beside its badges, ${files[0]} to ${files.at(-1)}`, async () => {
    const page = await synod.openPage();
    const cut = [];
    for (const file of files) {
      // A stop past the end is the last one.
      for (const stop of pick([1], [1, 99])) {
        const link = `#scenario=${file.replace(".toml", "")}&stop=${stop}`;
        await api(page).openPaused(link);
        await eventually.equal(() => page.textContent(".crumb-title"), recorded(file).text.match(/^title = "(.*)"$/m)[1]);
        if (await page.$eval(".crumb-title", (title) => title.scrollHeight > title.clientHeight + 2)) {
          cut.push(link);
        }
      }
    }
    assert.deepEqual(cut, []);
    await page.done();
  });
}

test("Enter on Continue walks a scenario and leads to the lessons, and the focus stays on the button", async () => {
  const page = await synod.openPage();
  await page.keyboard.press("g");
  await page.locator(".gallery-card").first().press("Enter");
  await page.waitForSelector(".learn", { state: "detached" });
  await stopped(page);
  let asked = false;
  while (["Continue", "Show answer"].includes(await page.textContent("#do-continue"))) {
    assert.equal(await focused(page), "do-continue");
    if ((await page.textContent("#do-continue")) === "Show answer") {
      await page.keyboard.press("Enter");
      await page.waitForSelector(".verdict");
      continue;
    }
    if ((await page.locator(".question").count()) > 0) {
      asked = true;
      // A press right after a question has appeared is ignored.
      await passTime(page, 700);
    }
    await betweenFrames(page, async () => {
      await page.keyboard.press("Enter");
      assert.equal(await page.textContent("#do-continue"), "Skip ahead");
      await page.keyboard.press("Enter");
    });
    await stopped(page);
  }
  assert.ok(asked, "the introduction asks a question");
  await page.keyboard.press("Enter");
  await page.waitForSelector(".topics");
  await page.keyboard.press("Escape");
  await eventually.equal(() => focused(page), "do-continue");
  await page.done();
});

test("Escape closes a dialog that is rendered but not yet shown", async () => {
  const page = await synod.openPage({ isQuick: false });
  const openHelpAndEscape = () =>
    new Promise((resolve) => {
      const press = (key) => document.body.dispatchEvent(new KeyboardEvent("keydown", { key, bubbles: true }));
      // As after a slow render, Yew's scheduler finds its time used up, and yields before it shows the dialog.
      const { now } = Date;
      let skippedMs = 0;
      Date.now = () => now() + (skippedMs += 20);
      const observer = new MutationObserver(() => {
        const dialog = document.querySelector("#app dialog");
        if (dialog) {
          observer.disconnect();
          Date.now = now;
          resolve(dialog.open);
          press("Escape");
        }
      });
      observer.observe(document.body, { childList: true, subtree: true });
      press("?");
    });
  assert.equal(await page.evaluate(openHelpAndEscape), false, "the dialog was not yet shown");
  await eventually.equal(() => page.locator("#app dialog").count(), 0);
  await page.keyboard.press("?");
  assert.ok(await page.isVisible("#app dialog"), "the next dialog opens");
  await page.done();
});

test("menus, the drawer and buttons that disappear hand the focus on", async () => {
  const page = await synod.openPage();
  await api(page).pause();
  await api(page).seek(1_000_000);
  const press = async (...keys) => {
    for (const key of keys) {
      await page.keyboard.press(key);
    }
  };
  await page.focus("#tools-button");
  await press("Enter", "ArrowDown", "Enter");
  await eventually.match(() => page.textContent(".dialog-title"), /Inject a bug/);
  await press("Escape");
  await eventually.equal(() => focused(page), "tools-button");
  await press("Enter", "ArrowUp", "Escape");
  assert.equal(await page.isVisible("#tools"), false);
  assert.equal(await focused(page), "tools-button");

  await press("m");
  await eventually.equal(() => focused(page), "tab-faults");
  await press("Escape");
  await eventually.equal(() => focused(page), "do-details");
  assert.equal(await page.locator(".drawer").count(), 0);

  await press("F8");
  await page.focus("#faults-button");
  await press("Enter", "Tab", "Enter");
  await eventually.equal(() => page.locator("#faults-button").count(), 0, "the only fault is healed");
  assert.equal(await focused(page), "do-continue", "the restart has its own stops");
  await page.focus("#do-present");
  await press("Enter");
  assert.equal(await focused(page), "do-continue", "a talk begins on its main button");
  await page.done();
});

test("the text of the picture follows the caption while the run plays", async () => {
  const page = await synod.openPage();
  const text = () => page.textContent("[aria-label='Cluster as text']");
  const leads = /s\d, leader, term/;
  await api(page).pause();
  await api(page).seek(0);
  await eventually.doesNotMatch(text, leads);
  await page.selectOption(".time-row > .speeds", { label: "1/10×" });
  await api(page).play();
  await eventually.match(text, leads);
  assert.equal((await api(page).state()).playing, true);
  await page.done();
});

test("a violation opens by itself, whole, without moving or covering the picture", async () => {
  const { untilUs } = recorded("old-term-entry-broken.toml");
  const inHall = { hash: "lecture=on", size: HALL };
  for (const options of pick([{}], [{}, inHall])) {
    const page = await open("old-term-entry-broken.toml", options);
    const { stage } = await measure(page);
    assert.equal(await page.locator(".violation").count(), 0);
    await arrive(api(page).seek, untilUs);
    await eventually.match(() => page.textContent(".violation"), /Invariant violated at .*\d s: State Machine Safety.*index 2/);
    assert.ok(await page.locator(".violation p").evaluate((it) => it.scrollHeight <= it.clientHeight + 1), "it is whole");
    const [report, picture] = [await page.locator(".violation").boundingBox(), await page.locator(".picture").boundingBox()];
    assert.ok(report.y + report.height <= picture.y);
    assert.deepEqual((await measure(page)).stage, stage);
    assert.ok(await page.isVisible(".bug-badge"));
    assert.ok(await page.isVisible(".key-table .cell.is-committed >> nth=0"), "the logs are part of the picture");
    assert.deepEqual(await axe(page), []);
    await page.click("#close-violation");
    await eventually.equal(() => page.locator(".violation").count(), 0);
    await page.done();
  }
});

test("narrow logs scroll to the entry that the caption names", async () => {
  const page = await open("snapshot-to-a-laggard.toml", { size: SIZES.phone });
  for (let presses = 0; !/no longer has entry 3/.test(await page.textContent(".headline")); presses += 1) {
    assert.ok(presses < 12, "the caption is reached");
    await jumpToPausePoint(page);
  }
  await eventually.equal(() => page.textContent(".log-index >> nth=0"), "3");
  await page.done();
});

test("a phone shows the picture and its bar without scrolling, and the actions of a node that is tapped", async () => {
  const page = await open("leader-crash.toml", { size: SIZES.phone, touch: true });
  assert.equal(await page.locator(".toast").count(), 0, "a run without a note of its own has no notice");
  // At a question, its choices replace the player.
  do {
    await jumpToPausePoint(page);
    assert.ok(await page.evaluate(() => document.documentElement.scrollHeight <= innerHeight));
  } while (await page.isVisible(".question"));
  for (const selector of ["#do-continue", ".key-table"]) {
    const { y, height } = await page.locator(selector).boundingBox();
    assert.ok(y >= 0 && y + height <= SIZES.phone.height, selector);
  }
  assert.deepEqual((await measure(page)).cut, []);
  const picture = await page.locator(".picture").boundingBox();
  await page.tap("#actor-1");
  await page.tap("#verb-crash");
  await eventually.equal(() => page.textContent("#verb-restart"), "Restart s2");
  await screenshot(page, "phone-action-bar");
  assert.equal(await page.locator(".drawer").count(), 0);
  assert.deepEqual(await page.locator(".picture").boundingBox(), picture);
  assert.ok((await page.locator("#selection-buttons").boundingBox()).y >= picture.y + picture.height);
  assert.deepEqual(await axe(page), []);
  await choose(page, "tools", "details");
  await eventually.equal(() => page.textContent(".inspect-title"), "s2");
  await page.tap("#close-details");
  await eventually.equal(() => page.locator(".drawer").count(), 0);
  await page.done();
});
