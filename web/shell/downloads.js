// Downloads the parts of the release page: at once when the program needs one, and the others when the page is idle.
// The JavaScript engine counts as a part, in every kind of page.

/** The longest that a busy page delays the download of the other parts. */
const IDLE_MS_MAX = 300;
/** A download that takes less than this shows no dialog. */
const DIALOG_AFTER_MS = 200;
/** A list of more systems than this is not spelled out. */
const TITLES_MAX = 3;
/** The time between two requests for a file that `cargo xtask serve` is still building. */
const BUILD_POLL_MS = 2000;
const STILL_BUILDING = "The JavaScript engine is still being built. The page continues by itself when it is ready.";

/**
 * @typedef {object} PartFile
 * @property {string} url
 * @property {number} bytes its size without the host's compression, or 0 if it was still being built
 * @property {boolean} [isDeflated] whether it is a module in the zlib format
 * @property {string[]} parts the parts that need it
 * @property {number} [received] how many bytes have arrived
 * @property {Promise<WebAssembly.Module>} [module] set unless the last attempt failed
 */

/**
 * @typedef {Pick<PartFile, "url" | "bytes" | "isDeflated"> & { request?: Promise<Response> }} ModuleFile
 * @typedef {(file: ModuleFile, onProgress: (received: number) => void) => Promise<WebAssembly.Module>} Compile
 * @typedef {(name: string, modules: WebAssembly.Module[]) => Promise<void>} AddPart
 * @typedef {Error & { isMissing?: boolean }} DownloadError `isMissing` means that the site no longer has the file
 */

export class Downloads {
  /**
   * The modules of each part that is ready, for the worker.
   * @type {Map<string, WebAssembly.Module[]>}
   */
  ready = new Map();
  #files;
  #compile;
  #addPart;
  #onProgress = () => {};

  /**
   * @param {PartFile[]} files only the engine if the page is not split
   * @param {Compile} compile
   * @param {AddPart} addPart
   */
  constructor(files, compile, addPart) {
    this.#files = files;
    this.#compile = compile;
    this.#addPart = addPart;
  }

  /**
   * Fetches the player and the controls at once, because nearly any input needs them. The other parts follow when the
   * page is idle, so that it works offline, unless the user has asked to save data. The engine and the code of the
   * lessons wait until they are needed.
   */
  async prefetch() {
    // A failure is reported at the first input.
    await Promise.allSettled([this.#loadPart("player"), this.#loadPart("controls")]);
    const parts = new Set(this.#files.flatMap((file) => file.parts).filter((part) => part !== "engine" && part !== "lessons"));
    const hasAll = () => [...parts].every((part) => this.ready.has(part));
    const loadAll = async () => {
      // One at a time, which leaves bandwidth for a part that the user waits for.
      for (const part of parts) {
        // A failure is reported if the part is ever needed.
        await this.#loadPart(part).catch(() => {});
      }
      document.documentElement.dataset.parts = hasAll() ? "all" : "some";
    };
    if (navigator.connection?.saveData && !hasAll()) {
      document.documentElement.dataset.parts = "some";
      return;
    }
    addEventListener("online", loadAll);
    // Safari has no idle callbacks.
    const whenIdle = window.requestIdleCallback ?? ((callback) => setTimeout(callback, IDLE_MS_MAX));
    whenIdle(loadAll, { timeout: IDLE_MS_MAX });
  }

  /**
   * Starts to download parts that the program is going to ask for.
   * @param {string[]} parts
   */
  request(parts) {
    for (const file of this.#filesOf(parts)) {
      // The program's own attempt reports a failure.
      this.#fetch(file).catch(() => {});
    }
  }

  /**
   * Loads parts for the program. Rejects if the user cancels, or for a script if the download fails.
   * @param {string[]} parts
   * @param {string[]} titles the systems that are needed
   * @param {"launch" | "user" | "script"} requester see `web/src/ports/parts.rs`
   * @returns {Promise<void>}
   */
  async load(parts, titles, requester) {
    const loadAll = () => allFinished(parts.map((part) => this.#loadPart(part)));
    if (requester === "script") {
      await loadAll();
      return;
    }
    const view = requester === "launch" ? launchView() : dialogView();
    const files = this.#filesOf(parts);
    /** @param {"received" | "bytes"} size */
    const total = (size) => files.reduce((sum, file) => sum + (file[size] ?? 0), 0);
    this.#onProgress = () => view.showProgress(total("received") / total("bytes"));
    let isBuilding = false;
    try {
      for (;;) {
        view.showLoading(isBuilding ? STILL_BUILDING : `Loading ${describe(titles)}…`);
        this.#onProgress();
        const error = await Promise.race([loadAll().then(() => null, (error) => error), view.cancelled]);
        if (!error) {
          return;
        }
        isBuilding = error.isMissing && files.some((file) => file.bytes === 0 && !file.module);
        if (isBuilding) {
          view.showLoading(STILL_BUILDING);
        }
        const nextAttempt = isBuilding
          ? new Promise((resolve) => setTimeout(resolve, BUILD_POLL_MS))
          : view.showFailure(`Could not load ${describe(titles)}.`, error);
        await Promise.race([nextAttempt, view.cancelled]);
      }
    } finally {
      this.#onProgress = () => {};
      view.close();
    }
  }

  /** @param {string[]} parts */
  #filesOf(parts) {
    return this.#files.filter((file) => file.parts.some((part) => parts.includes(part)));
  }

  /** @param {string} part */
  async #loadPart(part) {
    const modules = await allFinished(this.#filesOf([part]).map((file) => this.#fetch(file)));
    await this.#addPart(part, modules);
    this.ready.set(part, modules);
  }

  /** @param {PartFile} file */
  #fetch(file) {
    /** @param {number} received */
    const onProgress = (received) => {
      file.received = received;
      this.#onProgress();
    };
    file.module ??= this.#compile(file, onProgress).catch((error) => {
      [file.module, file.received] = [undefined, 0];
      throw error;
    });
    return file.module;
  }
}

/**
 * Like `Promise.all`, but fails only when all have ended. Otherwise the next attempt would share the downloads that
 * are about to fail.
 * @template T
 * @param {Promise<T>[]} promises
 */
async function allFinished(promises) {
  await Promise.allSettled(promises);
  return Promise.all(promises);
}

/** @param {string[]} titles */
function describe(titles) {
  const unique = [...new Set(titles)];
  return unique.length <= TITLES_MAX ? new Intl.ListFormat("en-GB").format(unique) : "the rest of the page";
}

/**
 * An element that `index.html` is known to have.
 * @template {Element} T
 * @param {ParentNode} parent
 * @param {string} selector
 * @param {new () => T} type
 */
function find(parent, selector, type) {
  const element = parent.querySelector(selector);
  if (!(element instanceof type)) {
    throw new Error(`The page has no ${selector}`);
  }
  return element;
}

/** The loading screen, before the page has started. There is nothing to return to, so it cannot be cancelled. */
function launchView() {
  const view = downloadView({
    status: find(document, "#shell-progress", HTMLElement),
    bar: find(document, "#shell-bar", HTMLProgressElement),
    buttons: find(document, "#shell-buttons", HTMLElement),
  });
  const { classList } = document.documentElement;
  return {
    ...view,
    cancelled: new Promise(() => {}),
    /** @type {typeof view.showFailure} */
    showFailure(text, error) {
      // Above a first picture, the loading screen is otherwise only a small line.
      classList.add("has-load-failure");
      return view.showFailure(text, error).then(() => classList.remove("has-load-failure"));
    },
    close() {},
  };
}

/** A modal dialog above the page and its own dialogs. */
function dialogView() {
  const template = find(document, "#shell-download", HTMLTemplateElement);
  const dialog = find(document.importNode(template.content, true), "dialog", HTMLDialogElement);
  const cancel = find(dialog, "button", HTMLElement);
  const view = downloadView({
    status: find(dialog, "p", HTMLElement),
    bar: find(dialog, "progress", HTMLProgressElement),
    buttons: find(dialog, "span", HTMLElement),
  });
  const cancelled = new Promise((_, reject) => dialog.addEventListener("close", () => reject(new Error("cancelled"))));
  cancelled.catch(() => {});
  cancel.addEventListener("click", () => dialog.close());
  // The page's shortcuts must not act behind the dialog.
  dialog.addEventListener("keydown", (event) => event.stopPropagation());
  const open = () => {
    if (!dialog.isConnected) {
      // A menu gives the focus back to its button, but not if a modal dialog closes it.
      /** @type {HTMLElement | null} */ (document.querySelector(":popover-open"))?.hidePopover();
      find(document, "#shell", HTMLElement).append(dialog);
      dialog.showModal();
    }
  };
  const timer = setTimeout(open, DIALOG_AFTER_MS);
  return {
    ...view,
    cancelled,
    /** @type {typeof view.showFailure} */
    showFailure(text, error) {
      open();
      return view.showFailure(text, error).then(() => cancel.focus());
    },
    close() {
      clearTimeout(timer);
      dialog.close();
      dialog.remove();
    },
  };
}

/**
 * Shows a download in these elements.
 * @param {{ status: HTMLElement, bar: HTMLProgressElement, buttons: HTMLElement }} elements
 */
function downloadView({ status, bar, buttons }) {
  /** @type {(label: string, onClick: () => void) => HTMLButtonElement} */
  const addButton = (label, onClick) => {
    const button = Object.assign(document.createElement("button"), { type: "button", className: "button" });
    button.append(label);
    button.addEventListener("click", onClick);
    return buttons.appendChild(button);
  };
  return {
    /** @param {string} text */
    showLoading(text) {
      [status.textContent, bar.hidden] = [text, false];
      buttons.replaceChildren();
    },
    /** @param {number} fraction not finite if the size is unknown */
    showProgress(fraction) {
      if (Number.isFinite(fraction)) {
        bar.value = fraction;
      }
    },
    /**
     * Resolves when the user asks for another attempt.
     * @type {(text: string, error: DownloadError) => Promise<void>}
     */
    showFailure(text, error) {
      // A reload without a connection would lose the page, so it is offered only if the site has answered.
      const advice = error.isMissing
        ? "The site has probably been updated. Reload the page; your work is kept."
        : "Check your connection and try again.";
      [status.textContent, bar.hidden] = [`${text} ${advice}`, true];
      return new Promise((retry) => {
        if (error.isMissing) {
          addButton("Reload", () => location.reload());
        }
        addButton("Try again", retry);
        find(buttons, "button", HTMLElement).focus();
      });
    },
  };
}
