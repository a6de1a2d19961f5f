// Slide files: the structure of a PPTX, the pages of a PDF, and Cancel. `crates/views/publish/src/slides/tests.rs`
// tests what the slides say.

import assert from "node:assert/strict";
import { readFile } from "node:fs/promises";
import { posix } from "node:path";
import { after, before, test } from "node:test";
import { PNG } from "pngjs";
import { paintOnDemand } from "../lib/paint.mjs";
import { api, isReady, saveData, start } from "../lib/synod.mjs";
import { eventually } from "../lib/wait.mjs";
import { unzip } from "../lib/zip.mjs";

let synod;
before(async () => {
  synod = await start();
});
after(() => synod.stop());

const PUBLIC_SITE = "http://synod.test/";
const MARKUP = "</a:t><img src=x onerror=alert(1)> & שלום 🎉";
const LONG_QUESTION = `${"Who will win? ".repeat(14)}Who?`;
const DECK = `deck = 1
title = "A <talk>"

[[slide]]
title = "${MARKUP}"
notes = "Private: ${MARKUP}"

[[slide]]
[slide.run]
system = "raft"
action = [
  { at = "10ms", ask = "${LONG_QUESTION}", choices = ["One", "Two"], correct = "Two" },
  { at = "20ms", say = "${MARKUP}", pause = true },
]

[[slide]]
run = { system = "javascript", title = "Code", program.file = [{ text = "function onStart() { for (;;); }" }] }
`;
const TITLES = [MARKUP, LONG_QUESTION, MARKUP, "Code"];

/** Shows the buttons for the whole deck that is open. */
async function showButtons(page) {
  await page.keyboard.press("l");
  await page.click("#share-show-slides");
}

/** Runs in the page: the elements of each XML document, in order. */
function parse(documents) {
  const describe = ({ nodeName, textContent, attributes }) => ({
    tag: nodeName,
    text: textContent,
    ...Object.fromEntries([...attributes].map(({ name, value }) => [name, value])),
  });
  const elements = (xml) => [...new DOMParser().parseFromString(xml, "text/xml").querySelectorAll("*")].map(describe);
  return documents.map(([name, xml]) => [name, elements(xml)]);
}

test("the page on a disk saves a well-formed PPTX without a network", async () => {
  const context = await synod.browser.newContext({ offline: true });
  const page = await context.newPage();
  await paintOnDemand(page);
  await page.goto(new URL("../../dist/synod.html", import.meta.url).href);
  await isReady(page);
  await api(page).open(DECK);
  await showButtons(page);
  await page.check("#include-notes");
  const [download] = await Promise.all([page.waitForEvent("download"), page.click("#save-pptx")]);
  assert.equal(download.suggestedFilename(), "a-talk.pptx");
  await eventually.match(() => page.innerText("#slide-files-status"), /Saved 4 slides.*no pictures for slide 3/);

  const files = unzip(await readFile(await download.path()));
  const documents = [...files].filter(([name]) => !name.endsWith(".png")).map(([name, data]) => [name, data.toString()]);
  const parts = new Map(await page.evaluate(parse, documents));
  await context.close();
  const all = (name, tag) => (parts.get(name) ?? []).filter((element) => element.tag === tag);

  const typed = all("[Content_Types].xml", "Override").map((part) => part.PartName.slice(1));
  assert.deepEqual(typed.sort(), [...parts.keys()].filter((name) => /^\w.*\.xml$/.test(name)).sort());
  const targets = new Set();
  for (const name of ["", ...typed]) {
    const { dir, base } = posix.parse(name);
    const related = all(posix.join(dir, "_rels", `${base}.rels`), "Relationship");
    related.forEach(({ Target }) => targets.add(posix.join(dir, Target)));
    for (const element of parts.get(name) ?? []) {
      assert.notEqual(element.tag, "parsererror", name);
      const id = element["r:id"] ?? element["r:embed"];
      assert.ok(id === undefined || related.some(({ Id }) => Id === id), `${name} defines ${id}`);
    }
  }
  const pngs = [...files.keys()].filter((name) => name.endsWith(".png"));
  assert.deepEqual([...targets].sort(), [...typed, ...pngs].sort(), "relationships lead to all parts, and nowhere else");

  assert.deepEqual(TITLES.map((_, index) => all(`ppt/slides/slide${index + 1}.xml`, "a:t")[0].text), TITLES);
  assert.equal(all("ppt/notesSlides/notesSlide1.xml", "a:t")[0].text, `Private: ${MARKUP}`);
  assert.match(all("ppt/slides/slide2.xml", "p:cNvPr").find((shape) => shape.descr).descr, /s1, follower/);
  const { width, data } = PNG.sync.read(files.get(pngs[0]));
  assert.ok(1920 < width && data.some((value) => value < 64), "the picture is sharp, and not blank");
});

test("the PDF has a 16:9 page and a link for each slide, in place of the handout", async () => {
  // Only a public address gets links, so our own server answers for one.
  const page = await synod.browser.newPage();
  await page.route("**", async (route) => {
    const url = route.request().url().replace(PUBLIC_SITE, synod.server.url);
    await route.fulfill({ response: await route.fetch({ url }) });
  });
  await page.addInitScript(saveData);
  await page.addInitScript(() => (window.print = () => (window.printedAs = document.title)));
  await page.goto(PUBLIC_SITE);
  await isReady(page);
  await api(page).open(DECK);
  await showButtons(page);
  await page.click("#print-slides");
  await eventually.equal(() => page.evaluate(() => window.printedAs), "A <talk>");
  await page.evaluate(() => dispatchEvent(new Event("beforeprint")));
  await page.emulateMedia({ media: "print" });
  assert.deepEqual(await page.locator("#printed-slides [data-role=Title]").allTextContents(), TITLES);
  assert.doesNotMatch(await page.textContent("#printed-slides"), /Private/);
  const overflowing = (boxes) => boxes.filter((box) => box.clientHeight < box.scrollHeight).map((box) => box.textContent);
  assert.deepEqual(await page.locator("#printed-slides [data-role]").evaluateAll(overflowing), []);
  assert.equal(await page.locator(".handout").count(), 0);

  const pdf = (await page.pdf({ preferCSSPageSize: true })).toString("latin1");
  assert.deepEqual(pdf.match(/MediaBox \[.*\]/g), TITLES.map(() => "MediaBox [0 0 960 540]"));
  assert.match(pdf, /URI \(http:\/\/synod\.test\/\?#d=.*&stop=2\)/);
  await page.waitForSelector("#printed-slides", { state: "detached" });
  assert.notEqual(await page.title(), "A <talk>");
  await page.close();
});

test("Cancel ends the work, and returns the focus", async () => {
  // No picture ever loads, so the work cannot end by itself.
  const prepare = (page) => page.addInitScript(() => Object.defineProperty(HTMLImageElement.prototype, "src", { set() {} }));
  const page = await synod.openPage({ prepare });
  await api(page).open(DECK);
  await showButtons(page);
  await page.click("#save-pptx");
  await eventually.ok(() => page.locator(".slide-files progress").evaluate((bar) => 0 < bar.value && bar.value < 1));
  await page.press("#cancel-slides", "Enter");
  await page.waitForSelector(".slide-files progress", { state: "detached" });
  assert.equal(await page.innerText("#slide-files-status"), "Cancelled.");
  assert.equal(await page.evaluate(() => document.activeElement.id), "save-pptx");
  await page.done();
});
