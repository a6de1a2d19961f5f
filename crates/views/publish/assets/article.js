// Brings the figures of an article to life. Without this script they only step, and their link opens the page.
//
// The first use of a figure loads the player in an unseen frame. Once that shows the same stop, it covers the figure.

/** The only figure that is live, or about to be. @type {{ figure: HTMLElement, frame: HTMLIFrameElement, isReady: boolean } | undefined} */
let live;

/**
 * The number of the stop that a figure shows by itself.
 * @param {HTMLElement} figure
 */
function stopOf(figure) {
  const step = figure.querySelector(":scope > input:checked");
  const number = step instanceof HTMLInputElement ? step.value : /\d+$/.exec(linkOf(figure)?.href ?? "")?.[0];
  return Number(number);
}

/** @param {HTMLElement} figure */
function linkOf(figure) {
  const link = figure.querySelector("a.run");
  return link instanceof HTMLAnchorElement ? link : undefined;
}

/**
 * Whether the reader is looking at the verdict on their choice, which the player would ask for again.
 * @param {HTMLElement} figure
 */
function showsVerdict(figure) {
  const picked = [...figure.querySelectorAll(".choices :checked")];
  return picked.some((choice) => getComputedStyle(choice).visibility === "visible") && !linkOf(figure)?.hasAttribute("aria-busy");
}

/** @param {HTMLElement} figure */
function load(figure) {
  const link = linkOf(figure);
  if (!link) {
    return;
  }
  if (live) {
    live.frame.remove();
    live.figure.classList.remove("is-live");
    linkOf(live.figure)?.removeAttribute("aria-busy");
  }
  // From a disk, only the page in a single file works.
  const page = link.dataset.player && location.protocol !== "file:" ? link.dataset.player : link.href;
  const frame = document.createElement("iframe");
  frame.src = new URL(link.hash, new URL(page, location.href)).href;
  frame.title = `Live figure: ${figure.closest("section")?.querySelector("h2")?.textContent}`;
  // By this name, the page knows that it shows one slide.
  frame.name = "synod-figure";
  frame.allow = "fullscreen; clipboard-write";
  frame.inert = true;
  figure.append(frame);
  live = { figure, frame, isReady: false };
}

/** Asks the player for the stop of its figure. */
function follow() {
  if (live?.isReady && live.frame.inert) {
    // A page from a disk has no origin to name, and the number is no secret.
    live.frame.contentWindow?.postMessage({ synod: "stop", stop: stopOf(live.figure) }, "*");
  }
}

/** @param {NonNullable<typeof live>} player */
function reveal({ figure, frame }) {
  const hasFocus = figure.contains(document.activeElement);
  frame.inert = false;
  figure.classList.add("is-live");
  if (hasFocus) {
    frame.contentWindow?.focus();
  }
}

// The arrow keys click a radio button too.
document.addEventListener("click", (event) => {
  const target = event.target instanceof Element ? event.target : undefined;
  const figure = target?.closest("figure.stops");
  const isRequest = Boolean(target?.closest("a.run"));
  const isOtherLink = !isRequest && Boolean(target?.closest("a"));
  if (!(figure instanceof HTMLElement) || isOtherLink || event.ctrlKey || event.metaKey || event.shiftKey) {
    return;
  }
  if (isRequest) {
    event.preventDefault();
    linkOf(figure)?.setAttribute("aria-busy", "true");
  }
  const savesData = Reflect.get(navigator, "connection")?.saveData;
  if (live?.figure === figure) {
    follow();
  } else if (isRequest || !savesData) {
    load(figure);
  }
});

addEventListener("message", ({ source, data }) => {
  if (!live || source !== live.frame.contentWindow) {
    return;
  }
  if (data?.synod === "ready") {
    live.isReady = true;
    follow();
  } else if (data?.synod === "shown" && data.stop === stopOf(live.figure) && !showsVerdict(live.figure)) {
    reveal(live);
  }
});

// Before iOS 18.3, a tap outside a definition closes it only if the page listens for pointers (WebKit bug 267688).
document.body.addEventListener("pointerdown", () => {});

// Older browsers cannot open the answers by a print style.
addEventListener("beforeprint", () => {
  const closed = [...document.querySelectorAll(".answer details:not([open])")];
  closed.forEach((answer) => answer.setAttribute("open", ""));
  addEventListener("afterprint", () => closed.forEach((answer) => answer.removeAttribute("open")), { once: true });
});

/** Adds this article to the newest cache of the site's worker, if the page has installed that. See `web/shell/offline.js`. */
async function keepForOfflineUse() {
  const registration = navigator.serviceWorker?.controller ? await navigator.serviceWorker.ready : undefined;
  const names = registration ? await caches.keys() : [];
  const name = names.findLast((name) => name.startsWith(`synod ${registration?.scope} `));
  if (!name) {
    return;
  }
  const cache = await caches.open(name);
  const files = [...document.querySelectorAll("link[rel=stylesheet], script")].map((tag) => tag.getAttribute("href") ?? tag.getAttribute("src"));
  await cache.addAll(files.filter((file) => file !== null));
  const page = await fetch("index.html");
  if (page.ok) {
    // A browser opens no stored response that was redirected.
    await cache.put(new URL("./", location.href), new Response(await page.text(), { headers: page.headers }));
  }
}

// Without a network or without storage, the article is simply not kept.
keepForOfflineUse().catch(() => {});
