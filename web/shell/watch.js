// Keeps the workbench up to date with the files of `synod serve --node`, which adds this script to the page. No other
// page has it. It hands the code to `synod.load`, so the workbench decides when that code may run.

const POLL_MS = 250;

/** @typedef {{ run: string | null, error: string | null }} Reading The run as a file, or why its code cannot be read. */
/** @typedef {{ load(text: string): Promise<{ ok: boolean, error?: string | null }> }} Page */

const message = Object.assign(document.createElement("p"), { role: "alert" });
const dismiss = Object.assign(document.createElement("button"), { type: "button", className: "button", textContent: "Dismiss" });
const notice = Object.assign(document.createElement("div"), { className: "watch-notice", hidden: true });
dismiss.addEventListener("click", () => (notice.hidden = true));
notice.append(message, dismiss);
document.body.append(notice);

/** @returns {Promise<Reading>} */
async function read() {
  try {
    const response = await fetch("/feed.json", { cache: "no-store" });
    return await response.json();
  } catch {
    return { run: null, error: "“synod serve --node” is no longer running" };
  }
}

/** @param {string | null | undefined} error */
function showError(error) {
  const text = error ? `Changes on disk are not loaded. ${error}.` : "";
  if (message.textContent !== text) {
    notice.hidden = !error;
    message.textContent = text;
  }
}

async function watch() {
  /** @type {Reading | undefined} */
  let previous;
  /** @type {{ run: string, error?: string | null } | undefined} */
  let loaded;
  for (;;) {
    const page = /** @type {{ synod?: Page }} */ (/** @type {unknown} */ (window)).synod;
    const reading = await read();
    // An editor may empty or remove a file while it saves, so a reading counts only if the next one agrees.
    if (page?.load && reading.run === previous?.run && reading.error === previous.error) {
      if (reading.run !== null && reading.run !== loaded?.run) {
        loaded = { run: reading.run, error: (await page.load(reading.run)).error };
      }
      showError(reading.error ?? loaded?.error);
    }
    previous = reading;
    await new Promise((resolve) => setTimeout(resolve, POLL_MS));
  }
}

watch();

export {};
