// Text that is pasted into a console keeps its lines, and `window.synod` reads the same text.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { openTab } from "../lib/controls.mjs";
import { handle } from "../lib/nodes.mjs";
import { api, start } from "../lib/synod.mjs";
import { eventually } from "../lib/wait.mjs";

const ETCD = 'lab = "etcd"\n';
const REDIS = 'lab = "redis"\n[config]\nthink = "off"\n';
/** Simulated times at which a leader exists, and at which every command has its reply. */
const [READY_US, ANSWERED_US] = [3e6, 4e6];

let synod;
before(async () => {
  synod = await start();
});
after(() => synod.stop());

/** A paused run, with the console of c1 open. */
async function openConsole(file) {
  const page = await synod.openPage();
  assert.deepEqual(await api(page).openPaused(file), { ok: true, error: null });
  await api(page).seek(READY_US);
  await page.click(`${handle("c1")} .body`);
  await openTab(page, "inspect");
  return page;
}

/** Pastes text into the console and sends it. The clipboard is a stand-in, which needs no permission. */
async function paste(page, text) {
  await page.focus(".command");
  await page.locator(".command").evaluate((field, pasted) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text/plain", pasted);
    const event = new Event("paste", { bubbles: true, cancelable: true });
    field.dispatchEvent(Object.assign(event, { clipboardData }));
  }, text);
  await eventually.equal(() => page.inputValue(".command"), text.replace(/\r?\n/g, "⏎"));
  await page.keyboard.press("Enter");
}

const texts = (page, selector) => () => page.locator(`.transcript ${selector}`).allTextContents();

// `crates/systems/catalog/tests/conformance/paste.rs` has the other forms of text, such as here-documents and prompts.
test("two etcdctl lines: the console and window.synod give the same run", async () => {
  const text = "$ etcdctl put a “b c”\r\n$ etcdctl get \\\n  a –prefix\n";
  const page = await openConsole(ETCD);
  await paste(page, text);
  await eventually.equal(() => page.inputValue(".command"), "", "it is sent");
  await api(page).seek(ANSWERED_US);
  await eventually.deepEqual(texts(page, "b"), ["put a 'b c'", "get a --prefix"]);
  await eventually.deepEqual(texts(page, "samp"), ["OK", "a\nb c"]);
  const digest = await api(page).digest();
  await page.done();

  const other = await openConsole(ETCD);
  assert.deepEqual(await api(other).inject(`c1 ${text}`), { ok: true, error: null });
  await api(other).seek(ANSWERED_US);
  assert.deepEqual(await api(other).digest(), digest);
  await other.done();
});

test("a line that is no command refuses the whole paste", async () => {
  const page = await openConsole(REDIS);
  const link = await api(page).link(true);
  await paste(page, "DEL a\nOK");
  await eventually.match(() => page.textContent("#refused"), /“OK” is not a command/);
  await eventually.equal(() => page.inputValue(".command"), "DEL a⏎OK");
  assert.equal(await api(page).link(true), link);
  await page.done();
});
