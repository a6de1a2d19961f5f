// The content policy, probed from inside the page: what it must block is blocked, in the built site itself.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { serve } from "../lib/server.mjs";
import { api, start } from "../lib/synod.mjs";

let synod;
/** A second origin, which would answer if the policy let a request through. */
let other;
before(async () => {
  synod = await start();
  other = await serve();
});
after(() => Promise.all([synod.stop(), other.close()]));

// Each probe tries something from a task of the page's own, since the driver's calls stand outside the policy.
// It returns "nothing", or what it got.
const PROBES = {
  "eval": () => eval("1 + 1"),
  "new Function": () => new Function("return 2")(),
  "an inline script": () => {
    const script = document.createElement("script");
    script.textContent = "window.probe = 'ran'";
    document.body.append(script);
    return window.probe;
  },
  "an inline handler": () => {
    const image = document.createElement("img");
    image.setAttribute("onclick", "window.probe = 'ran'");
    document.body.append(image);
    image.click();
    return window.probe;
  },
  "a javascript: address": async () => {
    const link = document.createElement("a");
    link.href = "javascript:window.probe = 'ran'";
    document.body.append(link);
    link.click();
    await new Promise((resolve) => setTimeout(resolve, 200));
    return window.probe;
  },
  "a style attribute": () => {
    const box = document.createElement("div");
    box.setAttribute("style", "position: fixed");
    document.body.append(box);
    return getComputedStyle(box).position === "fixed" ? "styled" : undefined;
  },
  "a request to another origin": (url) => fetch(url, { mode: "no-cors" }).then(() => "answered"),
  "a socket": (url) =>
    new Promise((resolve) => {
      const socket = new WebSocket(url.replace("http", "ws"));
      socket.onopen = () => resolve("open");
      socket.onerror = () => resolve(undefined);
    }),
  "a beacon": async (url) => {
    navigator.sendBeacon(url, "x");
    await new Promise((resolve) => setTimeout(resolve, 200));
  },
  "an image from another origin": (url) =>
    new Promise((resolve) => {
      const image = new Image();
      image.onload = () => resolve("loaded");
      image.onerror = () => resolve(undefined);
      image.src = `${url}x.png`;
    }),
  "a frame": async (url) => {
    const frame = document.createElement("iframe");
    frame.src = url;
    document.body.append(frame);
    await new Promise((resolve) => setTimeout(resolve, 200));
  },
  "a base address": (url) => {
    const base = document.createElement("base");
    base.href = url;
    document.head.prepend(base);
    return document.baseURI.startsWith(location.origin) ? undefined : document.baseURI;
  },
};

test("the policy blocks each probe", async (t) => {
  // An inline script with a probe would itself be blocked, so the probes are added before the policy applies.
  const prepare = async (page) => {
    for (const [name, probe] of Object.entries(PROBES)) {
      await page.addInitScript(`window["probe ${name}"] = () => new Promise((resolve) => setTimeout(async () => {
        try { resolve((await (${probe})("${other.url}")) ?? "nothing"); } catch { resolve("nothing"); }
      }));`);
    }
  };
  const page = await synod.openPage({ prepare });
  t.after(page.abandon);
  await api(page).pause();
  for (const name of Object.keys(PROBES)) {
    await t.test(name, async () => {
      await page.evaluate(() => (window.blockedByPolicy = []));
      assert.equal(await page.evaluate((name) => window[`probe ${name}`](), name), "nothing");
      await page.waitForFunction(() => 0 < window.blockedByPolicy.length, null, { polling: 50 });
      assert.deepEqual(other.requests, []);
    });
  }
});
