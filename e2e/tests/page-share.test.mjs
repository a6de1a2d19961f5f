// Share: the clipboard, a second browser profile, and the layout. `web/src/tools/dialogs/share/tests.rs` tests the links.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { SIZES, api, axe, start, variants } from "../lib/synod.mjs";
import { eventually } from "../lib/wait.mjs";

let synod;
before(async () => (synod = await start()));
after(() => synod.stop());

const STOP = "deck=raft&slide=tied-vote&stop=3";
const clipboard = (page) => page.evaluate(() => navigator.clipboard.readText());

test("a slide with a fault is copied by keyboard, and opens in a fresh profile", async () => {
  const prepare = (page) => page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  const page = await synod.openPage({ hash: STOP, prepare });
  for (const key of ["1", "F8", "l", "Enter"]) {
    await page.keyboard.press(key);
  }
  await page.waitForSelector("#do-copy:has-text('Copied')");
  const link = await clipboard(page);
  assert.match(link, /#deck=raft&slide=tied-vote&pause=\d&then=[\w.-]{1,80}$/);

  // A page that is prepared has a browser context of its own.
  const reader = await synod.openPage({ hash: new URL(link).hash, prepare });
  await eventually.equal(() => api(reader).digest(), await api(page).digest());
  assert.equal(await reader.innerText("#do-overview"), await page.innerText("#do-overview"));
  await reader.waitForSelector("#do-back-to-plan");
  await reader.done();

  await page.click("#share-show-embed");
  await page.click("#share-whole-deck");
  await page.click("#share-snippet-copy");
  const { url } = synod.server;
  await eventually.equal(() => clipboard(page), `<script src="${url}embed.js"></script><synod-run src="${url}#deck=raft&amp;arrows=stops"></synod-run>`);
  await page.click("dialog #do-qr-code");
  await eventually.equal(() => page.innerText(".qr-link"), `${url}#deck=raft`);
  await page.done();
});

test("the reader of a playground sees its note", async () => {
  const page = await synod.openPage({ hash: "play=raft" });
  await page.keyboard.press("l");
  await page.click("#share-show-more");
  await page.getByLabel("Note for the reader").fill("Crash the leader twice.");
  const reader = await synod.openPage({ hash: new URL(await page.inputValue("#share-link")).hash, home: true });
  await reader.getByText("From the author of this run: Crash the leader twice.").waitFor();
  await reader.done();
  await page.done();
});

for (const [theme, size] of variants()) {
  test(`Share fits with its longest panel, and axe finds nothing, ${theme}, ${size}`, async () => {
    const page = await synod.openPage({ hash: STOP, theme, size: SIZES[size] });
    await page.keyboard.press("l");
    await page.click("#share-show-more");
    await page.waitForSelector("#share-full");
    assert.equal(await page.locator("#dialog-body").evaluate((body) => body.scrollWidth - body.clientWidth), 0);
    assert.deepEqual(await axe(page), []);
    await page.done();
  });
}
