// WebKitGTK, driven over WebDriver on a virtual display: Playwright starts only its own build of WebKit.

import { spawn, spawnSync } from "node:child_process";
import { createServer } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";
import { TIMEOUT_MS } from "./wait.mjs";

const POLL_MS = 100;

/** The reason to skip the tests in WebKit, or false. */
export function withoutWebKit() {
  const missing = ["WebKitWebDriver", "xvfb-run"].some((name) => spawnSync("which", [name]).status !== 0);
  return missing && "WebKit is not installed; on Debian: apt-get install webkit2gtk-driver xvfb";
}

/** A WebKit window of 1500x900 with one page. */
export async function launchWebKit() {
  const port = await freePort();
  const display = ["--auto-servernum", "--server-args=-screen 0 1600x1000x24"];
  // On x86-64 Linux, the signal that ends a compilation in the background can overwrite the locals of Wasm code from
  // WebKit's baseline compiler. With this option the page waits for each compilation.
  const env = { ...process.env, JSC_useConcurrentJIT: "false" };
  const driver = spawn("xvfb-run", [...display, "WebKitWebDriver", `--port=${port}`], { stdio: "ignore", detached: true, env });
  const send = async (method, path, body) => {
    const response = await fetch(`http://127.0.0.1:${port}${path}`, { method, body: body && JSON.stringify(body) });
    const { value } = await response.json();
    if (!response.ok) {
      throw new Error(`WebKit: ${value.error}: ${value.message}`);
    }
    return value;
  };
  try {
    await poll(() => send("GET", "/status").catch(() => false), "WebKit's driver");
    const { sessionId } = await send("POST", "/session", { capabilities: {} });
    const session = (method, path, body) => send(method, `/session/${sessionId}${path}`, body);
    await session("POST", "/timeouts", { script: TIMEOUT_MS });
    await session("POST", "/window/rect", { x: 0, y: 0, width: 1500, height: 900 });
    return { ...page(session), close: () => session("DELETE", "").finally(() => process.kill(-driver.pid)) };
  } catch (error) {
    process.kill(-driver.pid);
    throw error;
  }
}

/** What the tests use of a page in Chromium, and real input. */
function page(session) {
  // WebDriver would turn `undefined` into null.
  const evaluate = async (work, given = null) => {
    const script = `return JSON.stringify({ answer: await (${work})(arguments[0]) })`;
    return JSON.parse(await session("POST", "/execute/sync", { script, args: [given] })).answer;
  };
  const act = (type, actions) => session("POST", "/actions", { actions: [{ type, id: type, actions }] });
  return {
    complaints: [],
    evaluate,
    waitForFunction: (work, given) => poll(() => evaluate(work, given), work),
    goto: async (url) => {
      await session("POST", "/url", { url: "about:blank" });
      await session("POST", "/url", { url });
    },
    reload: () => session("POST", "/refresh", {}),
    press: (value) => act("key", [{ type: "keyDown", value }, { type: "keyUp", value }]),
    clickAt: ({ x, y }, button = 0) =>
      act("pointer", [
        { type: "pointerMove", x: Math.round(x), y: Math.round(y) },
        { type: "pointerDown", button },
        { type: "pointerMove", x: Math.round(x), y: Math.round(y) + 3 },
        { type: "pointerUp", button },
      ]),
  };
}

async function poll(check, what) {
  const deadline = Date.now() + TIMEOUT_MS;
  while (!(await check())) {
    if (deadline < Date.now()) {
      throw new Error(`timed out waiting for: ${what}`);
    }
    await sleep(POLL_MS);
  }
}

function freePort() {
  return new Promise((resolve) => {
    const server = createServer().listen(0, "127.0.0.1", () => {
      const { port } = server.address();
      server.close(() => resolve(port));
    });
  });
}
