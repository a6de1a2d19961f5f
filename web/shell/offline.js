// Keeps the files of the published site in a cache, from which `service-worker.js` answers without a network.
//
// Each deployment has a cache of its own. It gets the files that the page has used anyway, and all others if the user
// asks for them. A page enters it only after its files, and only if it belongs to the same deployment.
// The start page comes last, when the cache has all that the offline copy had. Until then, that copy answers.

const SCOPE = new URL("./", location.href).href;
/** The list of all files. Its name holds a hash, so it is also the name of the deployment. */
const LIST = document.querySelector("script[data-files]")?.getAttribute("data-files") ?? "";
/** `service-worker.js` knows its caches by this prefix too. */
const PREFIX = `synod ${SCOPE} `;
/** An entry that says that a cache has all files. */
const COMPLETE = `${SCOPE}complete`;
const WORKER = "service-worker.js";

/** The host has answered, but not with the file of this deployment. */
class SiteError extends Error {}

// On these hosts the page is being developed, and another program may have the port tomorrow.
const isPublished = !["localhost", "127.0.0.1", "[::1]"].includes(location.hostname);

if (isPublished && isSecureContext && "serviceWorker" in navigator && window.parent === window) {
  Object.assign(Reflect.get(window, "synodShell"), { keepOffline });
  // A browser may refuse workers or storage. The page then works online only.
  addEventListener("synod-moving", () => keepUsedFiles().catch(() => {}), { once: true });
}

async function keepUsedFiles() {
  await registerWorker();
  const cache = await caches.open(PREFIX + LIST);
  const names = (await caches.keys()).filter((name) => name.startsWith(PREFIX));
  await deleteStale(names.slice(0, names.indexOf(PREFIX + LIST)));
  const files = new Set(await allFiles());
  /** @param {PerformanceEntryList} entries */
  const keepAll = (entries) => Promise.all(entries.filter((it) => files.has(it.name)).map((it) => keep(cache, it.name)));
  new PerformanceObserver((list) => keepAll(list.getEntries()).catch(() => {})).observe({ type: "resource" });
  await keepAll(performance.getEntriesByType("resource"));
  if (await newestWith(COMPLETE, names)) {
    await keepEverything(() => {});
  } else {
    for (const url of await successors(await newestWith(SCOPE, names), [...files])) {
      await keep(cache, url);
    }
    await keepStartPage(cache);
  }
  await navigator.serviceWorker.ready;
  document.documentElement.dataset.offline = "ready";
}

/**
 * The name of the newest of these caches that has an entry.
 * @param {string} url
 * @param {string[]} names oldest first
 */
async function newestWith(url, names) {
  for (const cacheName of [...names].reverse()) {
    if (await caches.match(url, { cacheName, ignoreVary: true })) {
      return cacheName;
    }
  }
  return undefined;
}

/**
 * Deletes earlier deployments. That comes before the download, so that interrupted updates cannot fill the storage.
 * @param {string[]} older the names of their caches, oldest first
 */
async function deleteStale(older) {
  const offlineCopy = (await newestWith(COMPLETE, older)) ?? (await newestWith(SCOPE, older));
  // A tab that is still open may need the files of the previous deployment.
  const previous = older.at(-1);
  const stale = older.filter((name) => name !== offlineCopy && name !== previous);
  await Promise.all(stale.map((name) => caches.delete(name)));
}

/**
 * The files of this deployment that take the place of those in a cache.
 * @param {string | undefined} cacheName
 * @param {string[]} files
 */
async function successors(cacheName, files) {
  if (!cacheName) {
    return [];
  }
  /** @param {string} url */
  const withoutHash = (url) => url.slice(SCOPE.length).replace(/-[0-9a-f]+(?=\.\w+$)/, "");
  const requests = await (await caches.open(cacheName)).keys();
  const kept = new Set(requests.map((request) => withoutHash(request.url)));
  // Only a complete copy promises the articles.
  const withoutPages = files.filter((url) => !url.endsWith("/"));
  return withoutPages.filter((url) => {
    const name = withoutHash(url);
    // Each build decides anew which parts share a file, such as `part.etcd.redis.wasm`.
    const parts = name.startsWith("part.") ? name.split(".").slice(1, -1) : [];
    // No link opens without the player, which has no file of its own.
    return kept.has(name) || parts.includes("player") || parts.some((part) => kept.has(`part.${part}.wasm`));
  });
}

/** @returns {Promise<string[]>} */
async function allFiles() {
  /** @type {string[]} */
  const paths = await (await download(new URL(LIST, SCOPE).href)).json();
  return [LIST, ...paths].map((path) => new URL(path, SCOPE).href);
}

/** @param {string} url */
async function download(url) {
  const isPage = url.endsWith(".html");
  // Only a page has no hash in its name, so the browser may have an older one.
  const response = await fetch(url, { cache: isPage ? "no-cache" : "default" });
  // Some hosts answer with their start page in place of a missing file.
  const isSubstitute = !isPage && response.headers.get("Content-Type")?.startsWith("text/html");
  if (!response.ok || isSubstitute) {
    const answer = response.ok ? "a web page" : `HTTP ${response.status}`;
    throw new SiteError(`The site answers ${url} with ${answer}.`);
  }
  return response;
}

/**
 * Stores a file that has a hash in its name.
 * @param {Cache} cache
 * @param {string} url
 */
async function keep(cache, url) {
  if (!(await cache.match(url))) {
    await cache.put(url, await download(url));
  }
}

/**
 * Stores the page of a folder, unless it is of another deployment.
 * @param {Cache} cache
 * @param {string} folder
 * @param {string} ownFile the name of a file that the page uses, with this deployment's hash
 */
async function keepPage(cache, folder, ownFile) {
  // Some hosts answer a folder's own address with an error or a list of files.
  const url = `${folder}index.html`;
  const response = await download(url);
  const text = await response.text();
  if (!text.includes(ownFile)) {
    throw new SiteError(`The site has another version of ${url}.`);
  }
  // Other hosts redirect to the folder, and a browser opens no stored response that was redirected.
  await cache.put(folder, new Response(text, { headers: response.headers }));
}

/**
 * Stores or renews the start page, which can change while its files stay the same.
 * @param {Cache} cache
 */
async function keepStartPage(cache) {
  try {
    await keepPage(cache, SCOPE, LIST);
  } catch (error) {
    if (!(await cache.match(SCOPE))) {
      throw error;
    }
  }
}

/** @param {(fraction: number) => void} onProgress */
async function keepEverything(onProgress) {
  const [cache, files] = await Promise.all([caches.open(PREFIX + LIST), allFiles()]);
  const articleStyle = /article-\w+\.css/.exec(files.join())?.[0] ?? "";
  for (const [index, url] of files.entries()) {
    if (!url.endsWith("/")) {
      await keep(cache, url);
    } else if (!(await cache.match(url))) {
      await keepPage(cache, url, articleStyle);
    }
    onProgress((index + 1) / files.length);
  }
  await keepStartPage(cache);
  await cache.put(COMPLETE, new Response());
}

async function registerWorker() {
  try {
    await navigator.serviceWorker.register(WORKER);
  } catch (error) {
    // The browser's error does not tell a missing file from a missing network.
    await download(SCOPE + WORKER);
    throw error;
  }
}

/**
 * Why the files could not be kept, and what to do.
 * @param {unknown} error
 */
function explain(error) {
  if (error instanceof SiteError) {
    return `${error.message} Reload the page, in case the site has been updated. If that does not help, tell its owner.`;
  } else if (error instanceof DOMException && error.name === "QuotaExceededError") {
    return "The browser has no room for it. Free some disk space, and try again.";
  } else if (error instanceof DOMException && error.name !== "NetworkError" && error.name !== "AbortError") {
    return `The browser refuses to store it: ${error.message}`;
  }
  return "Check your connection, and try again.";
}

/** Fetches all files, and says how that goes. Closing the dialog does not stop it. */
async function keepOffline() {
  const template = /** @type {HTMLTemplateElement} */ (document.getElementById("shell-download"));
  const dialog = /** @type {HTMLDialogElement} */ (document.importNode(template.content, true).firstElementChild);
  const [status, bar, close] = ["p", "progress", "button"].map((tag) => /** @type {HTMLElement} */ (dialog.querySelector(tag)));
  [status.textContent, close.textContent] = ["Downloading the rest of Synod…", "Close"];
  close.addEventListener("click", () => dialog.close());
  dialog.addEventListener("close", () => dialog.remove());
  // The page's shortcuts must not act behind the dialog.
  dialog.addEventListener("keydown", (event) => event.stopPropagation());
  document.getElementById("shell")?.append(dialog);
  dialog.showModal();
  try {
    await registerWorker();
    await keepEverything((fraction) => bar.setAttribute("value", String(fraction)));
    await navigator.serviceWorker.ready;
    status.textContent = "Synod is ready for offline use in this browser, with all lessons and articles.";
  } catch (error) {
    status.textContent = `Could not keep Synod for offline use. ${explain(error)}`;
  }
  bar.hidden = true;
}
