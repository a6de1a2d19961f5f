// The page itself in Firefox: it runs, its policy holds, and a link plays to the digest that it has anywhere else.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { launchFirefox, withoutFirefox } from "../lib/firefox.mjs";
import { arrive, recorded } from "../lib/scenarios.mjs";
import { serve } from "../lib/server.mjs";
import { api, isReady } from "../lib/synod.mjs";
import { pick } from "../lib/tier.mjs";
import { assertNativeDigests } from "../lib/user-node.mjs";
import { TIMEOUT_MS, eventually } from "../lib/wait.mjs";

const skip = withoutFirefox();
let server;
let firefox;
/** The tests share the newest page. The others are in the background, and get no frames. */
let page;
before(async () => {
  if (!skip) {
    server = await serve({ gzipLevel: 0 });
    firefox = await launchFirefox();
    page = await open(server.url);
    await api(page).pause();
  }
});
after(async () => {
  await firefox?.close();
  await server?.close();
});

/** A visitor's page, once its program runs. */
async function open(url) {
  const page = await firefox.openPage(url);
  await isReady(page);
  return page;
}

async function isQuiet(page) {
  assert.deepEqual(page.complaints, [], "the console stays empty");
  assert.deepEqual(await page.evaluate(() => window.blockedByPolicy), [], "the content policy blocks nothing of ours");
}

for (const name of pick(["old-term-entry-broken.toml"], ["first-election.toml", "joint-consensus.toml", "old-term-entry-broken.toml"])) {
  test(`${name} and its link play to the digest that they have without a browser`, { skip }, async () => {
    const { text, untilUs, digest } = recorded(name);
    const { openPaused, seek, digest: here, link } = api(page);
    assert.deepEqual(await openPaused(text), { ok: true, error: null });
    await arrive(seek, untilUs);
    assert.equal(await here(), digest);
    const fragment = await link(true);
    await isQuiet(page);

    page = await open(`${server.url}#${fragment.replace(/^#/, "")}`);
    await page.waitForFunction(() => !window.synod.state().is_seeking, null, { timeout: TIMEOUT_MS });
    assert.equal(await api(page).digest(), digest, "from its link");
    await isQuiet(page);
  });
}

test("a user's node has its native digests, also after a rewind and a branch", { skip }, async () => {
  await assertNativeDigests(page);
  await isQuiet(page);
});

test("the page's font is loaded", { skip }, async () => {
  assert.deepEqual(await page.evaluate(() => Array.from(document.fonts, (font) => font.status)), ["loaded"]);
  await isQuiet(page);
});

// This leaves complaints in the shared page, so it comes last of its tests.
test("the content policy is in force", { skip }, async (t) => {
  const other = await serve();
  t.after(other.close);
  const ran = await page.evaluate(async (url) => {
    const script = document.createElement("script");
    script.textContent = "window.probe = 'ran'";
    document.body.append(script);
    await fetch(url).catch(() => null);
    return window.probe;
  }, other.url);
  assert.equal(ran, undefined);
  const blocked = () => page.evaluate(() => window.blockedByPolicy);
  for (const directive of ["script-src-elem inline", `connect-src ${other.url}`]) {
    await eventually.ok(async () => (await blocked()).includes(directive), directive);
  }
  assert.deepEqual(other.requests, []);
});

test("the link of a page on a disk is built from its path", { skip }, async () => {
  const file = new URL("../../dist/synod.html", import.meta.url).href;
  const onDisk = await open(file);
  await onDisk.evaluate(() => document.getElementById("do-share").click());
  const link = () => onDisk.evaluate(() => document.getElementById("share-link")?.value.split("#")[0]);
  await eventually.equal(link, file);
});
