// Defines <synod-run src="…">, which shows a picture until it is used, and then the live page in a frame.
// `docs/guide/publishing.md` describes it. This is a classic script, so that any origin can load it.

{
  const KEY_CODES = { PageUp: 33, PageDown: 34 };
  /** What a link with `&arrows=stops` makes of the other keys that turn slides. @type {Record<string, string>} */
  const ARROWS = { ArrowRight: "PageDown", ArrowDown: "PageDown", ArrowLeft: "PageUp", ArrowUp: "PageUp" };
  /** For this long, PageDown waits for the page. */
  const LOADING_MS_MAX = 15_000;
  // The empty block gives the element the height that the player needs at its width. A height from the host overrides it.
  const STYLE = `
    :host { position: relative; display: block; max-width: 100%; max-height: 100vh; overflow: hidden; }
    :host([hidden]) { display: none; }
    div { container-type: inline-size; }
    div::before { content: ""; display: block; height: max(520px, 62.5cqw); }
    @container (max-width: 559px) { div::before { height: 600px; } }
    button, iframe { position: absolute; inset: 0; box-sizing: border-box; width: 100%; height: 100%; padding: 0;
      overflow: hidden; border: 1px solid #85898f; border-radius: 12px; background: #f8f8f5; }
    button { color: #1b1f27; font: 600 24px system-ui, sans-serif; cursor: pointer; }
    @media (prefers-color-scheme: dark) { button, iframe { background: #101319; color: #e9ecf2; } }
    button:focus-visible { outline-offset: -3px; }
    img, ::slotted(img) { width: 100% !important; max-width: none !important; height: 100% !important;
      max-height: none !important; margin: 0 !important; }
    /* An SVG poster fits itself. WebKit would take one without a size for 300 by 150. */
    ::slotted(img:not([src^="data:image/svg"])) { object-fit: contain; }
    span { position: absolute; right: 16px; bottom: 16px; padding: 10px 18px; border-radius: 10px; background: #0b5cad;
      color: #fff; font: 600 16px system-ui, sans-serif; }`;

  const isSlideShow = () => document.documentElement.scrollHeight <= innerHeight + 1;

  /**
   * PageDown or PageUp, if a press in the host means one of them.
   * @param {KeyboardEvent} event
   * @returns {string | undefined}
   */
  const pagingKey = (event) => {
    const { key, shiftKey, target } = event;
    if (event.ctrlKey || event.metaKey || event.altKey || (shiftKey && key !== " ")) {
      return undefined;
    }
    if (key in KEY_CODES) {
      return key;
    }
    // A page that scrolls needs the arrows and Space for that, and a field needs them for typing.
    const [focused] = event.composedPath();
    const isTyping = focused instanceof HTMLElement && (focused.isContentEditable || focused.matches("input, textarea, select, [role=textbox]"));
    if (isTyping || !isSlideShow()) {
      return undefined;
    }
    const isOnButton = target instanceof Element && target.matches("button, summary");
    if (key === " " && !isOnButton) {
      return shiftKey ? "PageUp" : "PageDown";
    }
    return ARROWS[key];
  };

  /**
   * The address of the site's poster for a built-in link. No file is there if the link names its slide by number.
   * @param {URL} url
   */
  const posterUrl = (url) => {
    const [, kind, name] = /[#&](deck|scenario)=([\w-]+)/.exec(url.hash) ?? [];
    const [, slide] = /&slide=([\w-]+)/.exec(url.hash) ?? [];
    const [, counter = "stop", number = 0] = /&(stop|pause)=(\d+)/.exec(url.hash) ?? [];
    if (!name) {
      return undefined;
    }
    const ending = slide ? `${slide}.svg#${counter}-${number}` : "svg";
    return new URL(`embed-posters/${kind}.${name}.${ending}`, url).href;
  };

  class SynodRun extends HTMLElement {
    /** @type {Set<SynodRun>} */
    static #connected = new Set();
    /** The element that is giving a key back, which only those beyond it may take. @type {SynodRun | undefined} */
    static #passing;

    #root = this.attachShadow({ mode: "open" });
    /** @type {HTMLIFrameElement | undefined} */
    #frame;
    #startedMs = Infinity;
    #isReady = false;
    #listeners = new AbortController();

    connectedCallback() {
      // A style sheet that is made here needs no exception in the host's security policy.
      const sheet = new CSSStyleSheet();
      sheet.replaceSync(STYLE);
      this.#root.adoptedStyleSheets = [sheet];
      [this.#frame, this.#startedMs, this.#isReady] = [undefined, Infinity, false];
      this.#listeners = new AbortController();
      this.#root.replaceChildren(document.createElement("div"), this.#poster());
      SynodRun.#connected.add(this);
      const { signal } = this.#listeners;
      addEventListener("keydown", (event) => this.#onKey(event), { capture: true, signal });
      addEventListener("message", (event) => this.#onMessage(event), { signal });
    }

    disconnectedCallback() {
      this.#listeners.abort();
      SynodRun.#connected.delete(this);
    }

    /** The address of the run, unless it is no web page. */
    get #url() {
      const text = this.getAttribute("src")?.trim() ?? "";
      // `URL.canParse` needs Chrome 120.
      try {
        const url = new URL(text, document.baseURI);
        return text !== "" && ["https:", "http:", "file:"].includes(url.protocol) ? url : undefined;
      } catch {
        return undefined;
      }
    }

    /** A button with the element's own picture, or else with the site's poster for a built-in link. */
    #poster() {
      const url = this.#url;
      if (!url) {
        return "This synod-run needs the link of a run as its src.";
      }
      const slot = document.createElement("slot");
      const src = posterUrl(url);
      if (src) {
        const image = Object.assign(document.createElement("img"), { alt: "", loading: "lazy", src });
        image.addEventListener("error", () => image.remove());
        slot.append(image);
      }
      const button = Object.assign(document.createElement("button"), { type: "button" });
      button.append(slot, Object.assign(document.createElement("span"), { textContent: "Run it here" }));
      button.addEventListener("click", () => this.#start().focus());
      return button;
    }

    #start() {
      if (!this.#frame) {
        this.#frame = Object.assign(document.createElement("iframe"), { src: String(this.#url), title: this.title || "Synod" });
        // By this name, the page knows which keys its host takes back.
        this.#frame.name = isSlideShow() ? "synod-slide" : "synod-run";
        this.#frame.allow = "fullscreen; clipboard-write";
        this.#root.lastChild?.replaceWith(this.#frame);
        this.#startedMs = performance.now();
      }
      return this.#frame;
    }

    /** In a page that scrolls, the keys are the element's only while it has the focus. In slides, while it is shown. */
    #hasKeys() {
      if (!isSlideShow()) {
        return document.activeElement === this;
      }
      // A fragment of reveal.js that fades in is invisible until the next frame.
      const isFading = (this.closest(".fragment.visible")?.getAnimations().length ?? 0) > 0;
      const isVisible = isFading || getComputedStyle(this).visibility === "visible";
      const isHidden = !isVisible || this.closest('[aria-hidden="true"], [hidden]') !== null;
      // reveal.js says which slide is shown, even while they move, and when it shows none.
      if (this.closest(".reveal")) {
        return !isHidden && this.closest(".reveal:not(.overview, .paused) .slides section.present") !== null;
      }
      const { x, y, width, height } = this.getBoundingClientRect();
      return !isHidden && document.elementFromPoint(x + width / 2, y + height / 2) === this;
    }

    /**
     * @param {string} key PageDown or PageUp
     * @param {string} pressed the key that stands for it
     */
    #wants(key, pressed) {
      if (pressed !== key && !this.#url?.hash.split("&").includes("arrows=stops")) {
        return false;
      }
      // The fragments of a slide of reveal.js come before its run.
      const hasFragmentLeft = this.closest("section.present")?.querySelector(".fragment:not(.visible)");
      const isOwn = key === "PageDown" ? !hasFragmentLeft : key === "PageUp" && this.#isReady;
      return isOwn && this.#url !== undefined && this.#hasKeys();
    }

    /**
     * Whether a key that goes in this direction reaches this element before the other one.
     * @param {SynodRun} other
     * @param {string} key
     */
    #comesBefore(other, key) {
      const side = key === "PageDown" ? Node.DOCUMENT_POSITION_FOLLOWING : Node.DOCUMENT_POSITION_PRECEDING;
      return (this.compareDocumentPosition(other) & side) !== 0;
    }

    /**
     * A key goes through the elements of a slide in order, and then to the host.
     * @param {string} key
     * @param {string} pressed
     */
    #isNextFor(key, pressed) {
      const passing = SynodRun.#passing;
      const waiting = [...SynodRun.#connected].filter((run) => run.#wants(key, pressed) && (!passing || passing.#comesBefore(run, key)));
      return waiting.includes(this) && !waiting.some((run) => run.#comesBefore(this, key));
    }

    /** @param {KeyboardEvent} event */
    #onKey(event) {
      const key = pagingKey(event);
      if (!key || !this.#isNextFor(key, event.key)) {
        return;
      }
      event.preventDefault();
      event.stopImmediatePropagation();
      if (this.#isReady) {
        this.#send(key);
      } else if (this.#startedMs + LOADING_MS_MAX < performance.now()) {
        // A page that does not load must not hold up the talk.
        this.#passKey({ key });
      } else {
        // This press only shows the first stop, and more presses are impatience.
        this.#start();
      }
    }

    /** @param {string} key */
    #send(key) {
      // The name of a key is no secret, and a page from a disk has no origin to name.
      this.#frame?.contentWindow?.postMessage({ synod: "key", key }, "*");
    }

    /** @param {MessageEvent} event */
    #onMessage({ source, data }) {
      if (!this.#frame || source !== this.#frame.contentWindow) {
        return;
      }
      if (data?.synod === "ready") {
        this.#isReady = true;
        // The focus that a frame gets before its page has loaded does not reach that page.
        if (this.#root.activeElement === this.#frame) {
          this.#frame.contentWindow?.focus();
        }
      } else if (data?.synod === "key" && typeof data.key === "string") {
        this.#passKey(data);
      }
    }

    /**
     * Gives the focus and a key back to the host.
     * @param {{ key: string, code?: string, keyCode?: number, shiftKey?: boolean }} press
     */
    #passKey({ key, code = key, keyCode, shiftKey }) {
      const isPaging = key === "PageDown" || key === "PageUp";
      if (!isPaging && !isSlideShow()) {
        return;
      }
      this.#frame?.blur();
      window.focus();
      const press = { key, code, keyCode: isPaging ? KEY_CODES[key] : keyCode, shiftKey, bubbles: true, cancelable: true };
      SynodRun.#passing = this;
      const isUnhandled = document.body.dispatchEvent(new KeyboardEvent("keydown", press));
      SynodRun.#passing = undefined;
      // Slidev repeats a key until it is released, and the real release may be over, or go to the frame.
      document.body.dispatchEvent(new KeyboardEvent("keyup", press));
      if (isUnhandled && isPaging) {
        scrollBy(0, (key === "PageDown" ? 0.9 : -0.9) * innerHeight);
      }
    }
  }

  // Every snippet brings this script.
  if (!customElements.get("synod-run")) {
    customElements.define("synod-run", SynodRun);
  }
}
