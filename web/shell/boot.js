// Loads the Wasm module, and shows loading progress and failures while the module cannot.
//
// A file of its own, because the content policy allows no inline script. The addresses of what it loads stand as
// data attributes on its own script element. Everything works with `data:` addresses too: `synod.html` has only these.

const own = document.querySelector("script[data-wasm]").dataset;
const progress = document.getElementById("shell-progress");
const bar = document.getElementById("shell-bar");
const SLOW_AFTER_MS = 8000;
/** The frames after which a stop of a figure is on screen. */
const STOP_FRAMES = 3;
/** How long a hidden tab or frame, which gets no animation frames, waits for them. */
const FRAMES_MS_MAX = 1000;
/** How long a first picture waits for the page. */
const COVERED_MS_MAX = 8000;
const PAGING_KEYS = ["PageDown", "PageUp"];
/** The keys besides characters that a slide show may want. */
const HOST_KEYS = [...PAGING_KEYS, "Escape", "ArrowLeft", "ArrowRight", "ArrowUp", "ArrowDown"];
/** The link with which an article has started its figure. */
const FIGURE_LINK = window.name === "synod-figure" ? location.hash : "";
/** The memory that the engine of each worker may take: see `engine.js`. */
const ENGINE_MB_MAX = 256;
/** The least time between two reports of the checks. The page renders each, which must leave time for typing. */
const REPORT_MS = 200;
const REOPEN_AT = "synod.reopen_at_us";
const CURRENT_ENTRY = "synod.entry";
const WASM_TYPE = "application/wasm";
const NO_WEBASSEMBLY = "The simulator needs WebAssembly, which this browser blocks or lacks.";

// The last run that the page handed over, encoded, and the instant of the slice it was about to compute.
// After a failure neither changes: a page that is half dead may still be calling.
let fragment = location.hash.slice(1);
let atUs = null;
let failed = false;
let onLaidOut = () => {};

/** What the page calls; see `web/src/ports`. */
window.synodShell = {
  /** The whole run as a link's fragment, after each intervention. */
  run(encoded) {
    fragment = failed ? fragment : String(encoded).replace(/^#/, "");
  },
  /** The simulated instant before each slice of work. */
  position(us) {
    atUs = failed ? atUs : Number(us);
  },
  /** The page is dead: called by the panic hook, and by every uncaught error. */
  fail(message) {
    showFailure({
      title: "Synod crashed",
      text: fragment
        ? "An internal error stopped the page. Your run is saved in the link below."
        : "An internal error stopped the page before a run started.",
      message: String(message),
      button: fragment ? "Reopen the run" : "Try again",
    });
  },
  /** Downloads the code of more systems: see `Downloads.load`. */
  loadParts: (parts, titles, requester) => downloads.load(parts, titles, requester),
  /**
   * The page has all that it needs for its first run.
   * @param {() => void} restart see `e2e/lib/reuse.mjs`
   */
  started(restart) {
    window.synodShell.restart = restart;
    document.documentElement.dataset.synod = "running";
    const isMoving = firstMovement();
    workerScript = isMoving.then(() => Promise.all([own.glue, own.search].map(text)));
    workerScript.catch(() => {});
    isMoving.then(() => {
      // A figure has no way to the other systems and the tools.
      if (!FIGURE_LINK) {
        downloads.prefetch();
      }
      dispatchEvent(new Event("synod-moving"));
      tellHost({ synod: "ready" });
    });
  },
  /** The page has been rendered for the sizes that its elements have. */
  laidOut: () => onLaidOut(),
  /**
   * Gives a key to the page that embeds this one: see `embed.js`.
   * @param {string} key
   */
  passKey: (key) => tellHost({ synod: "key", key }),
  /** Runs a job of `catalog::job` in workers, and reports to `onProgress`. Returns a function that stops it. */
  startJob,
  /** Where a reopened run should pause, once, or null. */
  reopenAtUs: takeReopenAt(),
};

// Extensions, and some browsers, run scripts of their own in every page. Their failures leave ours working.
addEventListener("error", (event) => {
  if (isOurs(`${event.filename} ${event.error?.stack}`) && !/^ResizeObserver loop/.test(event.message)) {
    window.synodShell.fail(event.message);
  }
});
addEventListener("unhandledrejection", ({ reason }) => {
  // So does a browser API that refuses.
  if (isOurs(String(reason?.stack)) && !(reason instanceof DOMException)) {
    window.synodShell.fail(reason.message);
  }
});

/**
 * Whether the file name and the stack of an error name one of our scripts, or a Wasm module.
 * @param {string} origin
 * @returns {boolean}
 */
function isOurs(origin) {
  const scripts = [import.meta.url, address(own.glue), address(own.downloads)];
  // Browsers shorten the `data:` addresses of `synod.html`, whose policy allows no other scripts.
  const names = scripts.map((url) => (url.startsWith("data:") ? "data:text/javascript" : url));
  return [...names, "wasm://", "wasm-function["].some((name) => origin.includes(name));
}

// A sandboxed frame without `allow-forms` fires no submit event, although no form here sends anything.
if (window.parent !== window) {
  addEventListener("click", (event) => submit(event, event.target.closest?.("button[type=submit], button:not([type])")));
  addEventListener("keydown", (event) => {
    // Safari marks the Enter that confirms a word of an input method only by this code.
    const isForInputMethod = event.isComposing || event.keyCode === 229;
    if (event.key === "Enter" && !isForInputMethod && event.target instanceof HTMLInputElement) {
      submit(event, event.target);
    }
  });
  // The embedding page may turn the slides, and nothing else.
  addEventListener("message", ({ source, data }) => {
    if (source !== window.parent) {
      return;
    }
    if (data?.synod === "key" && PAGING_KEYS.includes(data.key)) {
      document.dispatchEvent(new KeyboardEvent("keydown", { key: data.key, code: data.key, bubbles: true, cancelable: true }));
    } else if (data?.synod === "stop" && FIGURE_LINK && Number.isInteger(data.stop)) {
      showStop(data.stop);
    }
  });
  addEventListener("keydown", (event) => {
    if (isForHost(event)) {
      event.preventDefault();
      tellHost({ synod: "key", key: event.key, code: event.code, keyCode: event.keyCode, shiftKey: event.shiftKey });
    }
  });
  // The reader has stepped the figure by keyboard, and goes on in the same way.
  addEventListener("focus", () => {
    if (FIGURE_LINK && document.activeElement === document.body) {
      document.getElementById("do-continue")?.focus({ preventScroll: true });
    }
  });
}

/**
 * Whether the page has no use for a key that the host of `embed.js` may have. A plain frame leaves it to the browser.
 * @param {KeyboardEvent} event
 * @returns {boolean}
 */
function isForHost(event) {
  const isUsed = event.defaultPrevented || event.ctrlKey || event.metaKey || event.altKey;
  if (isUsed || event.target.closest?.("dialog, textarea")) {
    return false;
  }
  if (window.name === "synod-slide" && !event.target.closest?.("input, select")) {
    return HOST_KEYS.includes(event.key) || /^\S$/.test(event.key);
  }
  return ["synod-run", "synod-slide"].includes(window.name) && PAGING_KEYS.includes(event.key);
}

/**
 * Goes to a stop of a figure, and tells the article once that is on screen.
 * @param {number} stop
 * @returns {Promise<void>}
 */
async function showStop(stop) {
  await window.synod.open(FIGURE_LINK.replace(/\d+$/, String(stop)));
  const frames = async () => {
    for (let frame = 0; frame < STOP_FRAMES; frame += 1) {
      await new Promise(requestAnimationFrame);
    }
  };
  await Promise.race([frames(), new Promise((resolve) => setTimeout(resolve, FRAMES_MS_MAX))]);
  tellHost({ synod: "shown", stop });
}

/**
 * These messages hold nothing of the run, so any origin may read them.
 * @param {{ synod: string } & Record<string, unknown>} message
 */
function tellHost(message) {
  if (window.parent !== window) {
    window.parent.postMessage(message, "*");
  }
}

// The compiled program, and the script of the worker that runs it too. Both are kept, so that a model check needs
// no network.
let [program, workerScript, allowedPrograms] = [];
/** @type {import("./downloads.js").Downloads} */
let downloads;
/** The addresses whose download has failed. A cache may have kept the failure. */
const failedUrls = new Set();

addEventListener("synod-first-picture", () => {
  requestNeededParts();
  keepLessonReadable();
});
addEventListener("load", requireStyle);
start();

/** Shows a failure in place of the page if its style sheet has not arrived. */
function requireStyle() {
  // An earlier failure has its own message, which a lesson shows inside the page.
  if (failed) {
    return;
  }
  const style = getComputedStyle(document.documentElement);
  // In a hidden frame, Firefox computes no style at all.
  if (style.display === "" || style.getPropertyValue("--ink") !== "") {
    return;
  }
  showFailure({
    title: "Synod did not load",
    text: "The page's style sheet failed to download. Check your connection and reload.",
    button: "Try again",
  });
  // The panel has no style either, so it cannot cover the page.
  document.getElementById("app").hidden = true;
}

async function start() {
  document.getElementById("shell-no-script").remove();
  // Where no script runs, nothing is loading.
  progress.hidden = bar.hidden = false;
  if (typeof WebAssembly !== "object") {
    showFailure({
      title: "This browser cannot run Synod",
      text: "Synod needs WebAssembly, which is unavailable or disabled. Update your browser, or exempt this page from its strict security mode.",
      missing: NO_WEBASSEMBLY,
      button: "Try again",
    });
    return;
  }
  const slow = setTimeout(() => say("Still loading. Once loaded, the page works offline."), SLOW_AFTER_MS);
  try {
    showLinkTitle();
    // Usually `request.js` has made this request already.
    window.synodProgram ??= fetch(address(own.wasm));
    const main = { url: own.wasm, bytes: Number(own.wasmBytes), request: window.synodProgram };
    const [glue, compiled] = await Promise.all([
      import(address(own.glue)),
      compile(main, (received) => (bar.value = received / main.bytes)),
      import(address(own.downloads)).then(({ Downloads }) => {
        // No part is added before the program asks for it, and by then the glue is there.
        downloads = new Downloads(JSON.parse(own.parts), compile, (name, modules) => glue.addPart(name, modules));
        requestNeededParts();
      }),
      loadFont(),
    ]);
    [program, allowedPrograms] = [compiled, glue.allowedPrograms];
    say("Starting the cluster…");
    await glue.default({ module_or_path: program });
  } catch (error) {
    showLoadFailure(error);
  } finally {
    clearTimeout(slow);
  }
}

/** Requests the parts that the first picture of a built-in link has named, while the main module is still on its way. */
function requestNeededParts() {
  if (!failed) {
    downloads?.request(document.documentElement.dataset.needs?.split(" ") ?? []);
  }
}

/** If the program is missing but `first-steps.js` shows a lesson, a line above that takes the place of the failure's panel. */
function keepLessonReadable() {
  const { missing } = document.documentElement.dataset;
  if (!missing || !document.querySelector(".first-page.is-lesson")) {
    return;
  }
  document.getElementById("shell").replaceChildren();
  document.getElementById("app").inert = false;
  document.documentElement.classList.add("has-load-failure");
  say(missing);
  bar.hidden = true;
  const again = element("button", "button", "Try again");
  again.addEventListener("click", () => location.reload());
  document.getElementById("shell-buttons").replaceChildren(again);
}

/**
 * Resolves in the first frame of the page that is laid out. Work in the background no longer delays that.
 * @returns {Promise<void>}
 */
function firstMovement() {
  // A first picture has to cover the page until then, however slow the device is.
  const isCovered = !document.hidden && window.parent === window && document.querySelector(".first-page") !== null;
  return new Promise((resolve) => {
    onLaidOut = () => requestAnimationFrame(() => resolve());
    setTimeout(resolve, isCovered ? COVERED_MS_MAX : FRAMES_MS_MAX);
  });
}

/**
 * Shows the title of the built-in scenario or deck that the address seems to name. This is only a guess for the loading
 * screen: `catalog::links::Link` decides what a link opens and downloads.
 * @returns {Promise<void>}
 */
async function showLinkTitle() {
  const parameter = /[#?&]((?:scenario|deck)=[\w-]+)/.exec(location.hash + location.search)?.[1].toLowerCase();
  // The link opens without its title, too.
  const title = parameter && (await text(own.titles).then(JSON.parse).catch(() => ({})))[parameter];
  const line = document.getElementById("shell-link-title");
  if (title && line) {
    [line.textContent, line.hidden, document.title] = [title, false, `${title} · Synod`];
  }
}

/**
 * Compiles a module while it arrives, and reports how much of it is there.
 * @type {import("./downloads.js").Compile}
 */
async function compile({ url: relative, bytes, isDeflated, request }, onProgress) {
  const response = await arrive(address(relative), request);
  let received = 0;
  const counter = new WritableStream({
    write(part) {
      received += part.length;
      onProgress(received);
    },
  });
  const counting = response.clone().body.pipeTo(counter);
  const [compiled] = await Promise.allSettled([WebAssembly.compileStreaming(asWasm(response, isDeflated)), counting]);
  const isComplete = received === bytes || bytes === 0;
  if (isComplete && compiled.status === "fulfilled") {
    return compiled.value;
  }
  failedUrls.add(address(relative));
  throw isComplete ? compiled.reason : new TypeError(`${response.url}: received ${received} of ${bytes} bytes`);
}

/**
 * A response that the browser compiles while it arrives.
 * @param {Response} response
 * @param {boolean | undefined} isDeflated
 * @returns {Response}
 */
function asWasm(response, isDeflated) {
  // Chromium keeps the compiled code for the next visit only if it gets the response of `fetch` itself.
  if (!isDeflated && response.headers.get("Content-Type") === WASM_TYPE) {
    return response;
  }
  // Some hosts send another type, which a browser refuses.
  const body = isDeflated ? response.body.pipeThrough(new DecompressionStream("deflate")) : response.body;
  return new Response(body, { headers: { "Content-Type": WASM_TYPE } });
}

/**
 * Adds the page's font. The page starts only afterwards, so no text is ever laid out or painted in another one.
 * @returns {Promise<void>}
 */
async function loadFont() {
  try {
    const bytes = await (await arrive(address(own.font))).arrayBuffer();
    document.fonts.add(await new FontFace("Inter", bytes, { weight: "100 900" }).load());
  } catch {
    // Some browsers block downloaded fonts. The page then uses one of the system.
  }
}

function startJob(request, onProgress) {
  const workers = [];
  let [source, stopped] = [];
  // The page no longer listens once it has stopped the job.
  const report = (progress) => stopped || onProgress(progress);
  workerScript
    .then((scripts) => {
      if (stopped) {
        return;
      }
      // From a blob, because only there the content policy of the page holds in the worker.
      source = URL.createObjectURL(new Blob([classic(scripts.join("\n"))], { type: "text/javascript" }));
      // WebKit copies a module for each mention in a message, and the worker would instantiate each copy.
      const modules = [...new Set([...downloads.ready.values()].flat())];
      const parts = [...downloads.ready].map(([name, files]) => [name, files.map((file) => modules.indexOf(file))]);
      const count = request.Checks ? checkWorkerCount() : 1;
      for (let index = 0; index < count; index += 1) {
        const worker = new Worker(source);
        workers.push(worker);
        worker.onmessage = ({ data }) => report(data);
        worker.onerror = (event) => report({ Failed: event.message ?? "The background worker failed" });
        worker.postMessage({ program, modules, parts, allowed: allowedPrograms(), request, index });
      }
      if (request.Checks) {
        shareRuns(workers, report);
      }
    })
    .catch((error) => report({ Failed: error.message }));
  return () => {
    stopped = true;
    workers.forEach((worker) => worker.terminate());
    URL.revokeObjectURL(source);
  };
}

/**
 * One for each core, as far as their engines fit into a quarter of the device's memory, and into 2 GB.
 * @returns {number}
 */
function checkWorkerCount() {
  // Only Chromium tells the memory.
  const deviceGb = Math.min(navigator.deviceMemory ?? 4, 8);
  const fitting = Math.floor((deviceGb * 1024) / 4 / ENGINE_MB_MAX);
  return Math.max(1, Math.min(navigator.hardwareConcurrency ?? 1, fitting));
}

/**
 * Gives each run of the checks to the next worker that is free, and its result to the first worker, which reports.
 * See `exercises::CheckJob`.
 * @param {Worker[]} workers
 * @param {(progress: object) => void} report
 */
function shareRuns(workers, report) {
  const [lead] = workers;
  let next = 0;
  const assign = (worker) => worker.postMessage({ run: next++ });
  const reportLatest = throttled(report, REPORT_MS);
  for (const worker of workers) {
    worker.onmessage = ({ data }) => {
      if (data.Failed !== undefined) {
        report(data);
      } else if (data.Checks) {
        reportLatest(data);
      } else if (data.played) {
        next = Math.max(next, JSON.parse(data.played).next);
        if (worker !== lead) {
          lead.postMessage(data);
        }
        assign(worker);
      }
    };
  }
  // Each has a second run waiting, so that it is not idle while this thread is busy.
  [...workers, ...workers].forEach(assign);
}

/**
 * A function that calls `receive` at most once in each interval, with the latest value.
 * @template T
 * @param {(value: T) => void} receive
 * @param {number} intervalMs
 * @returns {(value: T) => void}
 */
function throttled(receive, intervalMs) {
  let [latest, timer] = [];
  let dueMs = 0;
  const flush = () => {
    timer = undefined;
    dueMs = performance.now() + intervalMs;
    receive(latest);
  };
  return (value) => {
    latest = value;
    timer ??= setTimeout(flush, dueMs - performance.now());
  };
}

/** Turns a module without imports into a classic script: Chromium starts no module worker in a page from a disk. */
function classic(module) {
  const body = module.replace(/^export (\{.*|default .*)?/gm, "").replaceAll("import.meta.url", "location.href");
  return `"use strict"; {\n${body}\n}`;
}

function submit(event, control) {
  const form = control?.form;
  if (!form || event.defaultPrevented) {
    return;
  }
  event.preventDefault();
  if (form.reportValidity()) {
    form.dispatchEvent(new SubmitEvent("submit", { bubbles: true, cancelable: true }));
  }
}

async function text(relative) {
  return (await arrive(address(relative))).text();
}

/**
 * Fetches a file. The error has `isMissing` set if the site no longer has the file, as after a new deployment.
 * @param {string} url
 * @param {Promise<Response>} [request] one that has been made already
 * @returns {Promise<Response>}
 */
async function arrive(url, request = fetch(url, failedUrls.has(url) ? { cache: "reload" } : {})) {
  const response = await request;
  // Some hosts answer with their start page in place of a missing file.
  const isPage = response.ok && response.headers.get("Content-Type")?.startsWith("text/html");
  if (!response.ok || isPage) {
    failedUrls.add(url);
    const error = new TypeError(`${url} returned ${isPage ? "a web page" : `HTTP ${response.status}`}`);
    throw Object.assign(error, { isMissing: isPage || [403, 404, 410].includes(response.status) });
  }
  return response;
}

function address(relative) {
  return new URL(relative, document.baseURI).href;
}

function say(text) {
  if (progress?.isConnected) {
    progress.textContent = text;
  }
}

function showLoadFailure(error) {
  const blocked = typeof WebAssembly.CompileError === "function" && error instanceof WebAssembly.CompileError;
  if (blocked) {
    showFailure({
      title: "This browser cannot run Synod",
      text: "The WebAssembly module did not compile. WebAssembly is blocked, or the browser is too old.",
      missing: NO_WEBASSEMBLY,
      message: String(error.message),
      button: "Try again",
    });
  } else if (error instanceof TypeError) {
    showFailure({
      title: "Synod did not load",
      text: "A file failed to download. Check your connection and try again.",
      missing: "The simulator did not load. Check your connection.",
      message: String(error.message),
      button: "Try again",
    });
  } else {
    window.synodShell.fail(error?.message ?? error);
  }
}

function runLink() {
  return location.href.split("#")[0] + (fragment ? `#${fragment}` : "");
}

/** The first failure is the cause; what follows it is noise. If the program never ran, `missing` says why in one line. */
function showFailure({ title, text, missing, message, button }) {
  if (failed) {
    return;
  }
  failed = true;
  document.documentElement.dataset.synod = "failed";
  if (missing) {
    document.documentElement.dataset.missing = missing;
    if (document.querySelector(".first-page.is-lesson")) {
      keepLessonReadable();
      return;
    }
  }
  const body = element("div", "shell-panel-body");
  const heading = body.appendChild(element("h2", "", title));
  heading.id = "shell-title";
  heading.tabIndex = -1;
  body.append(element("p", "", text));
  if (atUs !== null) {
    body.append(element("p", "", `It stopped after ${(atUs / 1e6).toFixed(6)} s of simulated time.`));
  }
  if (message) {
    body.append(element("pre", "shell-panel-message", message));
  }
  if (fragment) {
    body.append(linkField());
  }
  body.append(buttons(button));
  const panel = element("div", "shell-panel");
  panel.setAttribute("role", "alertdialog");
  panel.setAttribute("aria-modal", "true");
  panel.setAttribute("aria-labelledby", heading.id);
  panel.append(body);
  document.getElementById("shell").replaceChildren(panel);
  document.getElementById("app").inert = true;
  document.querySelector(".first-page")?.remove();
  heading.focus();
}

function linkField() {
  const label = element("label", "", "Link to the run");
  const link = element("input", "shell-panel-link");
  link.id = "shell-link";
  link.readOnly = true;
  link.value = runLink();
  link.addEventListener("focus", () => link.select());
  label.append(link);
  return label;
}

function buttons(name) {
  const row = element("div", "shell-panel-buttons");
  const again = row.appendChild(element("button", "", name));
  again.type = "button";
  again.id = "shell-reopen";
  again.addEventListener("click", () => {
    keepReopenAt();
    reloadWith(runLink());
  });
  if (fragment) {
    const fresh = row.appendChild(element("button", "", "Start a new run"));
    fresh.type = "button";
    fresh.addEventListener("click", () => {
      reloadWith(location.href.split("#")[0] + "#");
    });
  }
  return row;
}

/**
 * Loads the page again with this address, in place of the run that the tab has saved.
 * @param {string} link
 */
function reloadWith(link) {
  try {
    sessionStorage.removeItem(CURRENT_ENTRY);
  } catch {
    // Without storage, no run is saved.
  }
  location.replace(link);
  location.reload();
}

function element(name, classes, text) {
  const made = document.createElement(name);
  if (classes) {
    made.className = classes;
  }
  if (text) {
    made.textContent = text;
  }
  return made;
}

// Storage throws in a sandboxed frame; a run then reopens from its beginning.
function keepReopenAt() {
  try {
    if (atUs !== null) {
      sessionStorage.setItem(REOPEN_AT, String(atUs));
    }
  } catch {
    atUs = null;
  }
}

function takeReopenAt() {
  try {
    const kept = sessionStorage.getItem(REOPEN_AT);
    sessionStorage.removeItem(REOPEN_AT);
    return kept === null ? null : Number(kept);
  } catch {
    return null;
  }
}
