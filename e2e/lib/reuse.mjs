// Lets the tests of a process use one loaded page after another, because a load costs as much as the rest of a short test.
//
// The program drops all of its state and starts again, with empty storage and a new address, as for a new visitor.
// Only its downloads stay. A page in which a test has changed anything else is closed instead.

/** After one of these calls, a page differs from a new one in a way that a restart does not undo. */
const LASTING_CALLS = ["addInitScript", "addScriptTag", "addStyleTag", "route"];
/** The same for its browser context. `page.context()` itself says nothing, because the driver calls it too. */
const LASTING_CONTEXT_CALLS = ["addInitScript", "grantPermissions", "newCDPSession", "newPage", "route", "setOffline"];

/** The pages that wait for their next test. */
export class IdlePages {
  /** @type {{ page: import("playwright-core").Page, touch: boolean, hasRunCode: boolean }[]} */
  #idle = [];
  /** @type {WeakSet<import("playwright-core").Page>} */
  #unchanged = new WeakSet();

  /**
   * Watches a page that is ready for its test, so that `release` knows whether the test has changed it.
   * @param {import("playwright-core").Page} page
   */
  watch(page) {
    this.#unchanged.add(page);
    for (const [owner, names] of [[page, LASTING_CALLS], [page.context(), LASTING_CONTEXT_CALLS]]) {
      for (const name of names) {
        owner[name] = (...args) => {
          this.#unchanged.delete(page);
          return Object.getPrototypeOf(owner)[name].apply(owner, args);
        };
      }
    }
  }

  /**
   * Keeps a page whose test has ended, and returns whether it did.
   * @param {import("playwright-core").Page} page
   * @param {boolean} touch whether it has a touch screen, which cannot be changed
   */
  async release(page, touch) {
    const kept = this.#unchanged.has(page) ? await page.evaluate(pauseIfAsNew) : null;
    if (kept !== null) {
      this.#idle.push({ page, touch, hasRunCode: kept.hasRunCode });
    }
    return kept !== null;
  }

  /**
   * The user's consent to code lasts until a reload, so a page that has run code goes only to a test that accepts one.
   * @param {{ touch: boolean, mayHaveRunCode: boolean }} wanted
   */
  take({ touch, mayHaveRunCode }) {
    const find = (hasRunCode) => this.#idle.findLastIndex((idle) => idle.touch === touch && idle.hasRunCode === hasRunCode);
    const index = [find(mayHaveRunCode), find(false)].find((found) => found !== -1);
    return index === undefined ? undefined : this.#idle.splice(index, 1)[0].page;
  }
}

/**
 * Starts the program of a kept page again, at this address.
 * @param {import("playwright-core").Page} page
 * @param {string} url
 * @param {Record<string, string>} stored the content of `localStorage`
 * @param {boolean} skipsHome whether the home page gives way to the player before it is laid out
 */
export function restart(page, url, stored, skipsHome) {
  const startAgain = ({ url, stored, skipsHome }) => {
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
    return skipsHome ? window.synod?.settled() : undefined;
  };
  return page.evaluate(startAgain, { url, stored, skipsHome });
}

/** An init script that defines `window.rememberBuiltIns()`, whose first call in a document defines `window.isAsNew()`. */
export function trackBuiltIns() {
  // `pauseIfAsNew` looks for the engine among all downloads.
  performance.setResourceTimingBufferSize(1e6);
  const owners = [window, document, navigator, history, Storage.prototype, History.prototype];
  const functionsOf = (owner) => {
    const members = Object.values(Object.getOwnPropertyDescriptors(owner)).map(({ get, value }) => get ?? value);
    return members.filter((member) => owner !== window || typeof member === "function");
  };
  const snapshot = () => [...owners.flatMap(functionsOf), ...document.body.children];
  window.rememberBuiltIns = () => {
    if (window.isAsNew !== undefined) {
      return;
    }
    window.isAsNew = () => {
      const now = snapshot();
      return now.length === before.length && now.every((member, index) => member === before[index]);
    };
    const before = snapshot();
  };
}

/** Runs in the page, and returns null unless it can be used again. */
async function pauseIfAsNew() {
  const hasShellDialog = document.getElementById("shell")?.firstChild;
  if (!window.isAsNew?.() || hasShellDialog || document.fullscreenElement) {
    return null;
  }
  await window.synod.pause();
  return { hasRunCode: performance.getEntriesByType("resource").some((entry) => entry.name.includes("/engine-")) };
}
