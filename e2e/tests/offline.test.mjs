// The offline copy on hosts that change or fail. The site here has the built `offline.js` and worker, but placeholders
// for all other files, so that a test can afford several deployments. `site.test.mjs` keeps the real page.

import assert from "node:assert/strict";
import { createHash } from "node:crypto";
import { readFileSync, readdirSync } from "node:fs";
import { createServer } from "node:http";
import { after, before, test } from "node:test";
import { DIST } from "../lib/server.mjs";
import { start } from "../lib/synod.mjs";
import { TIMEOUT_MS, eventually } from "../lib/wait.mjs";

/** @param {string} start */
const built = (start) => readFileSync(DIST + readdirSync(DIST).find((name) => name.startsWith(start)), "utf8");
const DIALOG = /<template id="shell-download">.*?<\/template>/s.exec(built("index.html"))[0];
const TYPES = { html: "text/html", js: "text/javascript" };

let synod;
before(async () => {
  synod = await start();
});
after(() => synod.stop());

/**
 * The name of a file in a version of the site.
 * @param {string} name
 * @param {string} version
 */
function hashed(name, version) {
  const hash = createHash("sha256").update(version).digest("hex").slice(0, 16);
  return name.replace(/\.\w+$/, `-${hash}$&`);
}

/**
 * The files of a version of the site, by path. Each page has the version as its title.
 * @param {string} version
 * @returns {Record<string, string>}
 */
function deployment(version) {
  const names = ["files.json", "offline.js", "boot.js", "learn/article.css"];
  const [list, offline, boot, style] = names.map((name) => hashed(name, version));
  // The parts share another file in each version.
  const shared = [`part.etcd.${version}.wasm`, `part.player.${version}.wasm`];
  const unused = ["part.etcd.wasm", ...shared, "engine.bin"].map((name) => hashed(name, version));
  return {
    ...Object.fromEntries([style, ...unused].map((path) => [path, version])),
    [list]: JSON.stringify([offline, boot, style, "learn/raft/", ...unused]),
    [offline]: built("offline-"),
    [boot]: `window.synodShell = {}; addEventListener("load", () => dispatchEvent(new Event("synod-moving")));`,
    "service-worker.js": built("service-worker.js"),
    "index.html": `<!DOCTYPE html><title>${version}</title><div id="shell"></div>${DIALOG}
      <script src="./${boot}"></script><script type="module" src="./${offline}" data-files="./${list}"></script>`,
    "learn/raft/index.html": `<!DOCTYPE html><title>${version}</title><link rel="stylesheet" href="../../${style}">`,
  };
}

/**
 * A host with the version `one`, and a new profile that has visited it. A test changes the fields of the result.
 * @param {import("node:test").TestContext} t
 * @param {"index" | "error" | "listing" | "redirect"} folders how the host answers a folder. With `redirect`, it also
 *   sends the address of an `index.html` there.
 */
async function visitedSite(t, folders = "index") {
  const site = { files: deployment("one"), isOnline: true, stalledPath: "", stalledResponse: undefined };
  const server = createServer((request, response) => {
    const path = request.url.slice(1).replace(/(^|\/)$/, "$1index.html");
    if (!site.isOnline) {
      response.destroy();
    } else if (path === site.stalledPath) {
      site.stalledResponse = response;
    } else if (folders === "error" && request.url.endsWith("/")) {
      response.writeHead(403).end();
    } else if (folders === "listing" && request.url.endsWith("/")) {
      response.writeHead(200, { "Content-Type": TYPES.html }).end(`<title>Files</title>${Object.keys(site.files)}`);
    } else if (folders === "redirect" && request.url.endsWith("/index.html")) {
      response.writeHead(308, { Location: "./" }).end();
    } else {
      const headers = { "Content-Type": TYPES[path.split(".").at(-1)] ?? "text/plain", "Cache-Control": "no-store" };
      response.writeHead(path in site.files ? 200 : 404, headers).end(site.files[path]);
    }
  });
  await new Promise((resolve) => server.listen(0, "127.0.0.1", resolve));
  t.after(() => server.close().closeAllConnections());
  // Browsers resolve this name to the loopback address, and the page takes it for a published site.
  const url = `http://site.localhost:${server.address().port}/`;
  const context = await synod.browser.newContext();
  t.after(() => context.close());
  context.setDefaultTimeout(TIMEOUT_MS);
  const page = await context.newPage();
  Object.assign(site, { url, page });
  await visit(site);
  return site;
}

/** Opens the start page, and waits until it has stored its files. */
async function visit({ page, url }) {
  await page.goto(`${url}index.html`);
  await page.waitForSelector("html[data-offline=ready]", { state: "attached" });
}

/** Chooses "Keep for offline use", and returns the dialog's last message. */
async function keepOffline({ page }) {
  await page.evaluate(() => window.synodShell.keepOffline());
  return page.locator("dialog p").last().textContent();
}

/** Deploys a version, opens it, and leaves it while its engine is on the way. */
async function interruptUpdate(site, version) {
  Object.assign(site, { files: deployment(version), stalledPath: hashed("engine.bin", version), stalledResponse: undefined });
  await site.page.goto(site.url);
  await eventually.ok(() => site.stalledResponse);
  await site.page.goto("about:blank");
  // The worker's request outlives the page, and the browser would make the next one wait for it.
  site.stalledResponse.writeHead(503).end();
  site.stalledPath = "";
}

/** The version of the page at this path, without a network. */
async function offlineVersion(site, path = "") {
  site.isOnline = false;
  await site.page.goto(site.url + path);
  site.isOnline = true;
  return site.page.title();
}

/**
 * The content of a file, as a tab gets it.
 * @param {import("playwright-core").Page} page
 * @param {string} path
 */
function download(page, path) {
  return page.evaluate(async (path) => (await fetch(path)).text(), path);
}

test("the complete version answers through interrupted updates, until one is complete", async (t) => {
  const site = await visitedSite(t);
  await keepOffline(site);
  const oldTab = await site.page.context().newPage();
  await oldTab.goto(site.url);
  for (const version of ["two", "three", "four"]) {
    await interruptUpdate(site, version);
  }
  assert.equal(await offlineVersion(site, "learn/raft/"), "one");
  assert.equal(await offlineVersion(site), "one");
  assert.equal(await site.page.evaluate(async () => (await caches.keys()).length), 3, "the version two is deleted");

  await visit(site);
  assert.equal(await offlineVersion(site, "learn/raft/"), "four");
  assert.equal(await offlineVersion(site), "four");
  assert.equal(await download(oldTab, hashed("engine.bin", "one")), "one");
});

test("a copy of the used files is replaced only by one that can do as much", async (t) => {
  const site = await visitedSite(t);
  for (const path of ["part.etcd.wasm", "engine.bin"].map((name) => hashed(name, "one"))) {
    await download(site.page, path);
    await eventually.ok(() => site.page.evaluate(async (path) => (await caches.match(path)) !== undefined, path));
  }
  await interruptUpdate(site, "two");
  assert.equal(await offlineVersion(site), "one");

  await visit(site);
  assert.equal(await offlineVersion(site), "two");
  site.isOnline = false;
  for (const name of ["part.etcd.wasm", "part.etcd.two.wasm", "part.player.two.wasm", "engine.bin"]) {
    assert.equal(await download(site.page, hashed(name, "two")), "two");
  }
  await assert.rejects(download(site.page, hashed("learn/article.css", "two")), /Failed to fetch/);
});

test("a page that c3476a0c has stored before its files does not hide the complete version", async (t) => {
  const site = await visitedSite(t);
  await keepOffline(site);
  const storePage = async (list) => {
    const cache = await caches.open(`synod ${location.origin}/ ./${list}`);
    await cache.put("/", new Response("<title>two</title>", { headers: { "Content-Type": "text/html" } }));
  };
  await site.page.evaluate(storePage, hashed("files.json", "two"));
  assert.equal(await offlineVersion(site), "one");
});

test("an update that finds the storage full leaves the complete version", async (t) => {
  const site = await visitedSite(t);
  await keepOffline(site);
  const session = await site.page.context().newCDPSession(site.page);
  await session.send("Storage.overrideQuotaForOrigin", { origin: new URL(site.url).origin, quotaSize: 500_000 });
  site.files = { ...deployment("two"), [hashed("engine.bin", "two")]: "x".repeat(1_000_000) };
  await site.page.goto(site.url);
  assert.match(await keepOffline(site), /The browser has no room/);
  assert.equal(await offlineVersion(site), "one");
});

test("the network answers if the storage fails", async (t) => {
  const site = await visitedSite(t);
  const [worker] = site.page.context().serviceWorkers();
  await worker.evaluate(() => {
    caches.keys = () => Promise.reject(new DOMException("Broken", "UnknownError"));
  });
  site.files = deployment("two");
  await site.page.goto(site.url);
  assert.equal(await site.page.title(), "two");
});

for (const folders of ["error", "listing", "redirect"]) {
  test(`the site is kept whole from a host whose folders have the answer "${folders}"`, async (t) => {
    const site = await visitedSite(t, folders);
    assert.match(await keepOffline(site), /ready for offline use/);
    for (const path of ["learn/raft/", "index.html"]) {
      assert.equal(await offlineVersion(site, path), "one", path);
    }
  });
}

test("a failure to keep the site names its cause", async (t) => {
  const site = await visitedSite(t);
  site.isOnline = false;
  assert.match(await keepOffline(site), /Check your connection/);
  site.isOnline = true;
  delete site.files["learn/raft/index.html"];
  assert.match(await keepOffline(site), /learn\/raft\/index\.html with HTTP 404/);
  site.files = { ...site.files, ...deployment("two") };
  assert.match(await keepOffline(site), /another version of .*learn\/raft\/index\.html/);
});
