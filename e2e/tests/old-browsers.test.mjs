// What the oldest browsers of `docs/guide/installing.md` lack, according to MDN's compatibility data.

import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { test } from "node:test";
import { DIST } from "../lib/server.mjs";
import { start } from "../lib/synod.mjs";

const STYLES = new URL("../../web/style/", import.meta.url);

/** Each pattern finds a line of CSS that one of those browsers drops. */
const DROPPED = {
  "Before Chrome 120 and Safari 17.2, a nested selector needs & before an element's name": /^ {4,}[a-z][^{;]*\{/,
  "Before Safari 17.4, content with an alternative text needs a plain one before it": /(?<!content: "[^"]*"; )content: "[^"]*" \//,
  "Before Safari 26.2, text-decoration takes no style or colour": /text-decoration: [\w-]+ /,
};

test("the style sheets avoid the forms that old browsers drop", () => {
  const lines = readdirSync(STYLES).flatMap((name) => readFileSync(new URL(name, STYLES), "utf8").split("\n"));
  for (const [rule, pattern] of Object.entries(DROPPED)) {
    assert.deepEqual(lines.filter((line) => pattern.test(line)), [], rule);
  }
});

test("an embed tells links from other text without URL.canParse and URL.parse", async (t) => {
  const synod = await start();
  t.after(() => synod.stop());
  const page = await synod.browser.newPage();
  t.after(() => page.close());
  await page.goto(`${synod.server.url}learn/`);
  await page.evaluate(() => {
    delete URL.canParse;
    delete URL.parse;
  });
  await page.evaluate(readFileSync(`${DIST}embed.js`, "utf8"));
  /** @param {string} source */
  const shownText = (source) => {
    const embed = document.createElement("synod-run");
    embed.setAttribute("src", source);
    return document.body.appendChild(embed).shadowRoot.textContent;
  };
  for (const source of [`${synod.server.url}#deck=raft`, "../#scenario=duel"]) {
    assert.equal(await page.evaluate(shownText, source), "Run it here", source);
  }
  for (const source of ["", " ", "https://", "javascript:void 0"]) {
    assert.match(await page.evaluate(shownText, source), /needs the link of a run/, source);
  }
});
