// Lets the tests of a process use one loaded page after another, because a load costs as much as the rest of a short test.
//
// The program drops all of its state and starts again, with empty storage and a new address, as for a new visitor.
// Only its downloads stay. A page in which a test has changed anything else is closed instead.

/** After one of these calls, a page differs from a new one in a way that a restart does not undo. */
const LASTING_CALLS = ["addInitScript", "addScriptTag", "addStyleTag", "context", "route"];

/** The pages that wait for their next test. */
export class IdlePages {
  /** @type {Map<string, import("playwright-core").Page[]>} */
  #byKind = new Map();
  /** @type {WeakSet<import("playwright-core").Page>} */
  #unchanged = new WeakSet();

  /**
   * Watches a page that is ready for its test, so that `release` knows whether the test has changed it.
   * @param {import("playwright-core").Page} page
   */
  async watch(page) {
    await page.evaluate(rememberBuiltIns);
    this.#unchanged.add(page);
    for (const name of LASTING_CALLS) {
      page[name] = (...args) => {
        this.#unchanged.delete(page);
        return Object.getPrototypeOf(page)[name].apply(page, args);
      };
    }
  }

  /**
   * Keeps a page whose test has ended, and returns whether it did.
   * @param {string} kind the options of its browser context that cannot be changed
   * @param {import("playwright-core").Page} page
   */
  async release(kind, page) {
    const canBeKept = this.#unchanged.has(page) && (await page.evaluate(pauseIfAsNew));
    if (canBeKept) {
      this.#byKind.set(kind, [...(this.#byKind.get(kind) ?? []), page]);
    }
    return canBeKept;
  }

  /** @param {string} kind */
  take(kind) {
    return this.#byKind.get(kind)?.pop();
  }
}

/**
 * Starts the program of a kept page again, at this address.
 * @param {import("playwright-core").Page} page
 * @param {string} url
 * @param {Record<string, string>} stored the content of `localStorage`
 */
export function restart(page, url, stored) {
  const startAgain = ({ url, stored }) => {
    sessionStorage.clear();
    localStorage.clear();
    Object.assign(localStorage, stored);
    history.replaceState(null, "", url);
    scrollTo(0, 0);
    // Tab would otherwise go on from where the last test had the focus.
    document.body.tabIndex = -1;
    document.body.focus();
    document.body.removeAttribute("tabindex");
    delete window.synod;
    window.synodShell.restart();
  };
  return page.evaluate(startAgain, { url, stored });
}

/** Runs in the page, and defines `window.isAsNew()`. A reload or another address leaves it undefined. */
function rememberBuiltIns() {
  const owners = [window, document, navigator, history, Storage.prototype, History.prototype];
  const functionsOf = (owner) => {
    const members = Object.values(Object.getOwnPropertyDescriptors(owner)).map(({ get, value }) => get ?? value);
    return members.filter((member) => owner !== window || typeof member === "function");
  };
  const snapshot = () => [...owners.flatMap(functionsOf), ...document.body.children];
  window.isAsNew = () => {
    const now = snapshot();
    return now.length === before.length && now.every((member, index) => member === before[index]);
  };
  const before = snapshot();
}

/** Runs in the page, and returns whether it can be used again. */
async function pauseIfAsNew() {
  // The user's consent to code lasts until a reload.
  const hasEngine = performance.getEntriesByType("resource").some((entry) => entry.name.includes("/engine-"));
  const hasShellDialog = document.getElementById("shell")?.firstChild;
  if (!window.isAsNew?.() || hasEngine || hasShellDialog || document.fullscreenElement) {
    return false;
  }
  await window.synod.pause();
  return true;
}
