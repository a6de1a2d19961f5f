// Shows the real first picture and text of the home page or of a built-in link, while the program downloads.
//
// `crates/views/publish` has written them at build time. They are laid out with the page's own classes, so that the
// live page takes their place without a jump. A button that is pressed meanwhile is pressed again in the live page.
// This is a classic script, which runs as soon as it has arrived. What only a link needs is in `first-steps.js`.

/**
 * @typedef {object} FirstMoment
 * @property {{ runs: { label?: string, images: string[] }[], strip?: string | null, reserved?: number[] }} pictures
 * @property {FirstCode | null} code
 * @property {boolean} hasSlider
 * @property {string | null} bug
 * @property {string | null} violation
 *
 * @typedef {object} FirstStep see `publish::first_picture::Step`
 * @property {string} link
 * @property {number | null} stop
 * @property {number | null} pause
 * @property {[number, number] | null} progress
 * @property {number} moment
 * @property {string | null} heading
 * @property {string | null} premise
 * @property {[string, string | null][]} text
 * @property {"caption" | "question" | "answer"} kind
 * @property {FirstQuestion | null} question
 * @property {string} button
 * @property {boolean} needsProgram
 *
 * @typedef {{ action: number, text: string, choices: string[], correct: number | null }} FirstQuestion
 * @typedef {{ name: string | null, lines: [number, string][], marked: [number, string] | null, isRunning: boolean }} FirstCode
 * @typedef {{ title: string, subtitle: string, points: string[], rows: string[][], classes: string[] }} FirstCard
 *
 * @typedef {object} FirstFile
 * @property {string} [title]
 * @property {{ heading: string[], summary: string, lesson: string, cards: string[][] }} [home]
 * @property {{ system: string, tabs: string[][], about: string, status: string }} [playground]
 * @property {FirstCard} [card]
 * @property {FirstMoment[]} moments
 * @property {FirstStep[]} steps only for a slide or a scenario, like the next four
 * @property {number} entry
 * @property {string | null} [previous] the name of the file of the previous slide
 * @property {string | null} [next]
 * @property {string} [number] that of a slide: `3 of 7`
 * @property {string} [playgroundLink]
 * @property {string[]} [parts] those that the program will need
 * @property {Record<string, string>} darkColours
 *
 * @typedef {object} FirstKit what `first-steps.js` gets from this file
 * @property {(name: string, ...children: (Node | string)[]) => HTMLElement} create
 * @property {(name: string, href: string, ...children: (Node | string)[]) => HTMLElement} link
 * @property {(twin: string, classes: string, label: string, onPress?: () => void) => HTMLElement} button
 * @property {(twin: string, classes: string, icon: string, label: string) => HTMLElement} iconButton
 * @property {(title: string, buttons: HTMLElement[]) => HTMLElement} header
 * @property {(file: FirstFile, colour: string) => string} themed
 * @property {(file: FirstFile, svg: string) => Element} drawing
 * @property {(file: FirstFile, moment: FirstMoment) => HTMLElement} picture
 * @property {(page: HTMLElement) => void} mount
 * @property {(name?: string | null) => Promise<FirstFile | undefined>} load
 * @property {(twin: string) => void} waitFor
 * @property {() => void} showProgress
 * @property {() => boolean} isWaiting
 * @property {(key: string) => string | null} stored
 * @property {boolean} isEmbedded
 * @property {AbortSignal} signal aborted when the page gives way to another
 */

{
  /** How long a pressed button waits for its twin in the live page. */
  const TWIN_MS_MAX = 2000;
  const { folder, names = "", steps = "" } = document.currentScript?.dataset ?? {};
  /** How long the live page does not animate what it creates. No animation is longer. */
  const TAKEOVER_MS = 500;
  /**
   * The parameter that names each kind of built-in link, and those that name a place in it.
   * @type {Record<string, string[]>}
   */
  const PLACES = { deck: ["slide", "stop", "pause"], scenario: ["stop"], play: [] };
  const KINDS = Object.keys(PLACES);
  /** The width of the picture in the window for which it is drawn. */
  const WIDE_ROOM = 1280;
  const root = document.documentElement;
  const isEmbedded = window.parent !== window;
  /** The id of the live button that the user has asked for. */
  let pressed = "";
  /** Ends what belongs to the page on screen. */
  let shown = new AbortController();
  /** @type {Map<string, Promise<FirstFile | undefined>>} */
  const files = new Map();

  /** Whether the program has yet to read the address, and no failure covers the page. */
  const isWaiting = () => root.dataset.synod !== "running" && document.querySelector(".shell-panel") === null;

  /**
   * @param {string} name a tag with classes: `p.headline`
   * @param {(Node | string)[]} children
   */
  const create = (name, ...children) => {
    const [tag, ...classes] = name.split(".");
    const element = document.createElement(tag);
    element.classList.add(...classes);
    element.append(...children);
    return element;
  };

  /** @type {FirstKit["waitFor"]} */
  const waitFor = (twin) => {
    pressed = twin;
    for (const element of document.querySelectorAll(".first-page [aria-busy]")) {
      element.removeAttribute("aria-busy");
    }
    document.querySelector(`[data-twin="${twin}"]`)?.setAttribute("aria-busy", "true");
  };

  const showProgress = () => root.classList.add("shows-progress");

  /**
   * Without `onPress`, and once the program has read the address, the button waits for the live one with the id `twin`.
   * @type {FirstKit["button"]}
   */
  const button = (twin, classes, label, onPress) => {
    const element = create(["button.button", classes].filter(Boolean).join("."), label);
    element.dataset.twin = twin;
    element.addEventListener("click", () => (onPress && isWaiting() ? onPress() : waitFor(twin)));
    return element;
  };

  /** @type {FirstKit["iconButton"]} */
  const iconButton = (twin, classes, icon, label) => {
    const element = button(twin, classes, "");
    element.append(create(`i.icon.icon-${icon}`), create("span.label", label));
    return element;
  };

  /** @type {(name: string, href: string, ...children: (Node | string)[]) => HTMLElement} */
  const link = (name, href, ...children) => Object.assign(create(name, ...children), { href });

  /** The name of the file for what the address names. */
  const fileName = (/** @type {URLSearchParams} */ parameters) => {
    // A reload of the home page's address may restore a run, and a frame has no home page.
    if (location.hash.length <= 1 && location.search === "" && history.state === null && !isEmbedded) {
      return "home";
    }
    const kind = KINDS.find((key) => parameters.has(key)) ?? "";
    return [kind, parameters.get(kind), kind === "deck" && parameters.get("slide")].filter(Boolean).join(".");
  };

  /** Whether the program will show what the file of a link has. With any other parameter, it shows another picture. */
  const isAsDrawn = (/** @type {URLSearchParams} */ parameters) => {
    const kind = KINDS.find((key) => parameters.has(key)) ?? "";
    const allowed = [kind, "arrows", ...(PLACES[kind] ?? [])];
    const isPlain = location.search === "" && [...parameters.keys()].every((key) => allowed.includes(key));
    // An article has its own pictures.
    return isPlain && window.name !== "synod-figure";
  };

  /**
   * Resolves to nothing if there is no such file, or if its download fails. The next call then tries again.
   * @type {FirstKit["load"]}
   */
  const load = async (name) => {
    if (!name || !names.split(" ").includes(name)) {
      return undefined;
    }
    const url = `${folder}${matchMedia("(max-width: 760px)").matches ? "narrow" : "wide"}/${name}.json`;
    if (!files.has(url) && root.dataset.synod !== "running") {
      const request = fetch(url, { priority: "high" }).then((response) => response.json());
      files.set(url, request.catch(() => void files.delete(url)));
    }
    return files.get(url);
  };

  const parse = (/** @type {string} */ svg) => new DOMParser().parseFromString(svg, "image/svg+xml").documentElement;

  /** @type {FirstKit["themed"]} */
  const themed = (file, colour) => (root.dataset.theme === "dark" && file.darkColours[colour]) || colour;

  /**
   * An element, and not an image: that has the page's font, and appears without a blank frame.
   * @type {FirstKit["drawing"]}
   */
  const drawing = (file, svg) => {
    return parse(svg.replace(/(?<==")#[0-9a-f]{6}(?=")/g, (colour) => themed(file, colour)));
  };

  /** @type {FirstKit["picture"]} */
  const picture = (file, { pictures: { runs, reserved = [0, 0] } }) => {
    const panes = runs.map(({ label, images }) => {
      const title = label ? [create("div.pane-title", create("h2", create("span.pane-name", label)))] : [];
      return create("div", ...title, ...images.map((svg) => drawing(file, svg)));
    });
    const element = create("div.picture.first-picture", ...panes);
    element.classList.toggle("is-pair", runs.length > 1);
    // The width is a share, so that it scales with a window that is not the one of the drawing.
    element.style.padding = `0 ${(100 * reserved[0]) / WIDE_ROOM}% ${reserved[1]}px 0`;
    element.addEventListener("click", () => root.classList.toggle("shows-progress"));
    return element;
  };

  /** The picture of a card: see `catalog::home`. */
  const emblem = (/** @type {string} */ paths) => {
    const body = paths.replace(/^(.*): (.*)$/gm, '<path class="$1" d="$2"/>');
    return create("div.emblem", parse(`<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 220 120" aria-hidden="true">${body}</svg>`));
  };

  /** @type {(file: FirstFile, home: NonNullable<FirstFile["home"]>) => Node[]} */
  const homeContent = (file, { heading, summary, lesson, cards }) => [
    create("div.home-text", create("h1", ...heading.map((line) => create("span", line))), create("p", summary)),
    create(
      "div.home-actions",
      iconButton("home-crash", "large.primary", "zap", "Crash the leader"),
      stored("synod.latest") ? button("home-lesson", "large", "Continue learning") : link("a.button.large", lesson, "Start the first lesson"),
    ),
    create("p.home-hint", "The cluster starts in a moment."),
    picture(file, file.moments[0]),
    create(
      "ul.home-cards",
      ...cards.map(([href, question, subject, paths]) =>
        create("li", link("a.home-card", href, emblem(paths), create("b", question), create("span", subject))),
      ),
    ),
    /** @type {HTMLTemplateElement} */ (document.getElementById("home-footer")).content.cloneNode(true),
  ];

  /** @type {(title: string, buttons: HTMLElement[]) => HTMLElement} */
  const header = (title, buttons) => {
    const mark = link("a.mark", "#", create("i.icon.logo"), create("span.mark-name", "Synod"));
    mark.setAttribute("aria-label", "Synod: home page");
    return create("header.header", mark, create("div.crumb", create("span.crumb-title", title)), create("nav.header-buttons", ...buttons));
  };

  /** @type {(file: FirstFile, home: NonNullable<FirstFile["home"]>) => HTMLElement} */
  const homePage = (file, home) => {
    const buttons = [
      link("a.button.quiet.to-playground", "#play=raft", "Playground"),
      iconButton("do-lessons", "quiet", "graduation-cap", "Learn"),
      iconButton("tools-button", "quiet.is-bare", "ellipsis", "Tools"),
    ];
    return create("div.page.first-page.is-home", header("", buttons), create("div.main", ...homeContent(file, home)));
  };

  /** @param {string} key */
  const stored = (key) => {
    try {
      return localStorage.getItem(key);
    } catch {
      return null;
    }
  };

  const parsed = new Promise((resolve) => {
    // The loading screen is the last thing in the document that matters here.
    const check = () => (document.getElementById("shell") ? resolve(undefined) : setTimeout(check, 10));
    check();
  });

  const clear = () => {
    document.querySelector(".first-page")?.remove();
    root.classList.remove("shows-progress");
  };

  /** @type {FirstKit["mount"]} */
  const mount = (page) => {
    clear();
    pressed = "";
    document.body.append(page);
  };

  const show = async () => {
    shown.abort();
    shown = new AbortController();
    const { signal } = shown;
    const parameters = new URLSearchParams(location.hash.slice(1));
    const name = fileName(parameters);
    const isDrawn = name === "home" || isAsDrawn(parameters);
    // A file that is not drawn still names the parts to download. Behind a service worker, those are stored already.
    const request = isDrawn || !navigator.serviceWorker?.controller ? load(name) : undefined;
    const needsSteps = isDrawn && name !== "home" && names.split(" ").includes(name);
    /** @type {Promise<typeof import("./first-steps.js") | undefined> | undefined} */
    const module = needsSteps ? import(new URL(steps, document.baseURI).href).catch(() => {}) : undefined;
    const [file, stepper] = await Promise.all([request, module, parsed]);
    // Without the loading screen, the program has started.
    if (signal.aborted || !document.querySelector(".first-frame")) {
      return;
    }
    clear();
    pressed = "";
    // A lesson can be read even if the program has failed to load.
    const hasFailed = root.dataset.missing !== undefined || root.classList.contains("has-load-failure");
    const isOfUse = hasFailed ? file?.steps : isWaiting();
    if (file && isDrawn && isOfUse) {
      root.dataset.theme = stored("synod.theme") ?? (matchMedia("(prefers-color-scheme: dark)").matches ? "dark" : "light");
      root.classList.add("is-taking-over");
      if (file.home) {
        mount(homePage(file, file.home));
      } else {
        const kit = { create, link, button, iconButton, header, themed, drawing, picture, mount, load, waitFor, showProgress, isWaiting, stored };
        stepper?.open({ ...kit, isEmbedded, signal }, file, parameters);
      }
    }
    // This comes last, so that the pictures of the next slides are requested before the parts.
    root.dataset.needs = name === "home" ? "" : ["player", ...(file?.parts ?? [])].join(" ");
    dispatchEvent(new Event("synod-first-picture"));
  };

  const pressTwin = (deadline = performance.now() + TWIN_MS_MAX) => {
    const twin = document.getElementById(pressed);
    if (twin) {
      twin.click();
    } else if (pressed !== "" && performance.now() < deadline) {
      requestAnimationFrame(() => pressTwin(deadline));
    }
  };

  const handOver = () => {
    removeEventListener("hashchange", show);
    shown.abort();
    clear();
    setTimeout(() => root.classList.remove("is-taking-over"), TAKEOVER_MS);
    pressTwin();
  };

  show();
  addEventListener("hashchange", show);
  addEventListener("synod-moving", handOver, { once: true });
  addEventListener("load", () => {
    // By now `boot.js` has removed this message, unless its download has failed.
    if (document.getElementById("shell-no-script")) {
      root.classList.add("has-load-failure");
      show();
    }
  });
}
