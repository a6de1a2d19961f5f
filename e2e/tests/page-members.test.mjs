// Membership changes: the two quorums of joint consensus, and servers that are added from the Faults tab.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { openTab } from "../lib/controls.mjs";
import { jumpToPausePoint } from "../lib/playback.mjs";
import { SIZES, api, start, variants } from "../lib/synod.mjs";
import { eventually } from "../lib/wait.mjs";

let synod;
before(async () => {
  synod = await start();
});
after(() => synod.stop());

/** The text of each quorum, as `Old voters: 3 of 3, needs 2 ✓ | s1 yes, s2 yes, s3 yes`. */
function sets(page) {
  return page.evaluate(() =>
    [...document.querySelectorAll(".quorum")].map((part) => {
      const marks = [...part.querySelectorAll("li")].map(
        (item) => `${item.firstChild.textContent} ${item.querySelector(".unseen").textContent}`,
      );
      return `${part.querySelector("h3").textContent} | ${marks.join(", ")}`;
    }),
  );
}

async function fromGallery(title, options) {
  const page = await synod.openPage(options);
  await page.keyboard.press("g");
  await page.fill("#search", title);
  await page.locator(".gallery-card", { has: page.locator(`b:text-is("${title}")`) }).first().focus();
  await page.keyboard.press("Enter");
  await page.waitForSelector("dialog", { state: "detached" });
  return page;
}

test("joint consensus shows both quorums, and one alone commits nothing", async () => {
  const page = await fromGallery("Joint consensus");
  await api(page).pause();
  await api(page).seek(0);
  await page.keyboard.press("i");
  await page.focus("#tab-events");
  while ((await page.getAttribute("#tab-state", "aria-selected")) !== "true") {
    await page.keyboard.press("ArrowRight");
  }
  const seen = [];
  const explanations = [];
  for (let point = 0; point < 6; point += 1) {
    await jumpToPausePoint(page);
    seen.push(await sets(page));
    const { frame } = await api(page).state();
    const parts = frame.scene.actors.slice(0, 5).map((actor) => actor.caption.split(" · ").find((part) => !part.startsWith("commit")) ?? "voter");
    explanations.push([await page.textContent(".quorum-about"), ...parts]);
  }
  assert.deepEqual(seen[0], ["Voters: 3 of 3, needs 2 ✓ | s1 yes, s2 yes, s3 yes"]);
  assert.deepEqual(
    seen[2],
    [
      "Old voters: 3 of 3, needs 2 ✓ | s1 yes, s2 yes, s3 yes",
      "New voters: 1 of 3, needs 2 | s1 yes, s4 no reply, s5 no reply",
    ],
    "one of the two majorities is not enough",
  );
  const about = "Entry 3 is committed once a quorum has it on disk.";
  assert.deepEqual(explanations[2], [about, "old and new config", "old config", "old config", "new config", "new config"]);
  assert.match(seen[5][0], /^Voters: .* \| s1 yes, s4 yes, s5 yes$/);
  await eventually.equal(() => page.textContent(".quorum-others"), "Non-members: s2, s3");
  await page.done();
});

test("the Faults tab makes a spare server a learner and then a voter, and the link replays it", async () => {
  const page = await synod.openPage();
  const run = 'lab = "raft"\nseed = 3\n[config]\nservers = 3\nspare = 1\nclients = 1\n';
  assert.deepEqual(await api(page).openPaused(run), { ok: true, error: null });
  await api(page).seek(600_000);
  await page.click("#actor-3");
  await openTab(page, "faults");
  const press = async (label) => {
    await page.getByRole("button", { name: label, exact: true }).focus();
    await page.keyboard.press("Enter");
  };
  await eventually.equal(() => page.getByRole("button", { name: "Transfer leadership to s4", exact: true }).isDisabled(), true);
  await press("Add s4 as a learner");
  await api(page).seek(900_000);
  assert.match((await api(page).state()).frame.scene.actors[3].caption, / · learner$/);
  await press("Promote s4 to voter");
  await api(page).seek(1_200_000);
  assert.doesNotMatch((await api(page).state()).frame.scene.actors[3].caption, / · /);
  await openTab(page, "state");
  await eventually.match(async () => (await sets(page))[0], /^Voters: \d of \d, needs 3/);
  const [link, digest] = [await api(page).link(true), await api(page).digest()];
  await page.done();
  const reader = await synod.openPage({ hash: link });
  assert.equal(await api(reader).digest(), digest);
  await reader.done();
});

test("entries that a snapshot replaces look different from present and from missing ones", async () => {
  const page = await fromGallery("InstallSnapshot for a lagging follower");
  await api(page).pause();
  await api(page).seek(580_000);
  const kinds = await page.evaluate(() =>
    [...document.querySelectorAll(".logs .log-row:not(.log-head)")].map((row) =>
      [...row.querySelectorAll(".cell")].slice(-7).map((cell) => cell.className.match(/is-(compacted|none|committed|open)/)[1].slice(0, 4)).join(" "),
    ),
  );
  // These are the entries 2 to 8.
  const full = [...Array(5).fill("comp"), "comm", "comm"].join(" ");
  assert.deepEqual(kinds, [full, full, ["open", ...Array(6).fill("none")].join(" ")]);
  await page.done();
});

for (const [theme, size] of variants()) {
  test(`neither quorum is cut off, ${theme}, ${SIZES[size].width} px wide`, async () => {
    const page = await fromGallery("Joint consensus", { theme, size: SIZES[size] });
    await api(page).pause();
    await api(page).seek(410_000);
    await openTab(page, "state");
    const out = await page.evaluate(() => {
      const room = document.querySelector(".tab-panel").getBoundingClientRect();
      const parts = [...document.querySelectorAll(".quorum, .quorum h3, .quorum li")];
      return parts.filter((part) => {
        const { left, right } = part.getBoundingClientRect();
        return left < room.left || room.right < right;
      }).length;
    });
    assert.equal(out, 0);
    await eventually.equal(async () => (await sets(page)).length, 2);
    await page.done();
  });
}
