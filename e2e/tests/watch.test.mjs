// The script that `synod serve --node` adds to the page. `crates/cli/tests/node.rs` tests the server's side.

import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { after, before, test } from "node:test";
import { axe, start } from "../lib/synod.mjs";
import { pressRun, runFile } from "../lib/user-node.mjs";
import { eventually } from "../lib/wait.mjs";

const SCRIPT = readFileSync(new URL("../../web/shell/watch.js", import.meta.url), "utf8");

let synod;
before(async () => {
  synod = await start();
});
after(() => synod.stop());

test("changes on disk reach the workbench, wait for Run, and keep a draft", async () => {
  const code = (version) => ({ run: runFile(`// version ${version}\nfunction onStart() {}`), error: null });
  let feed = code(1);
  const page = await synod.openPage();
  await page.route("**/feed.js", (route) => route.fulfill({ body: SCRIPT, contentType: "text/javascript" }));
  await page.route("**/feed.json", (route) => route.fulfill({ json: feed }));
  await page.addScriptTag({ url: "/feed.js", type: "module" });
  const [editor, notice] = [page.locator(".code-editor textarea"), page.locator(".watch-notice")];
  const shows = (text) => eventually.match(() => editor.inputValue(), text);
  await shows(/version 1/);
  feed = code(2);
  await shows(/version 2/);
  await pressRun(page);

  await editor.pressSequentially("// mine\n");
  feed = code(3);
  await shows(/version 3/);
  assert.equal(await page.locator(".run-code").count(), 0);

  feed = { run: null, error: "Cannot read <node.js>" };
  await eventually.match(() => notice.innerText(), /Changes on disk are not loaded\. Cannot read <node\.js>\./);
  assert.deepEqual(await axe(page, ".watch-notice"), []);
  await notice.getByRole("button", { name: "Dismiss" }).click();
  await eventually.equal(() => notice.isVisible(), false);
  await page.getByRole("button", { name: "Back to my code" }).click();
  await shows(/mine/);
  await page.done();
});
