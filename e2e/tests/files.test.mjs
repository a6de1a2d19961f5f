// Runs as files: a good file opens, and a bad one is refused with the line of its error.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { api, start } from "../lib/synod.mjs";
import { eventually } from "../lib/wait.mjs";

const FILE = 'lab = "raft"\ntitle = "From a file"\n';

let synod;
before(async () => {
  synod = await start();
});
after(() => synod.stop());

test("a file opens, and a bad one is refused with its line", async () => {
  const page = await synod.openPage();
  assert.deepEqual(await api(page).open(FILE), { ok: true, error: null });
  await eventually.match(() => page.title(), /From a file/);
  const refused = await api(page).open(`${FILE}sed = 7\n`);
  assert.deepEqual(refused, { ok: false, error: "Line 3: unknown field `sed`; did you mean `seed`?" });
  await page.done();
});
