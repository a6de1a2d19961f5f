// Lays out a built-in slide, scenario or playground before the program has arrived, and steps through the lesson.
//
// `publish::first_picture` has written what each press shows, so this file has no rule about stops. It keeps the address
// at the stop on screen, which the program then opens. `first-picture.js` loads it, and has the types of the files.

const FORWARD_KEYS = ["PageDown", "ArrowRight", " "];
const BACK_KEYS = ["PageUp", "ArrowLeft"];
/** More stops than this are counted, as in `publish::article`. */
const DOTS_MAX = 8;
/** The attributes from which the program learns what the address does not say: see `App::take_over_question`. */
const QUESTION_STATE = ["question", "choice", "answer"];

const root = document.documentElement;

/**
 * Shows the place that an address names.
 * @param {FirstKit} kit
 * @param {FirstFile} file
 * @param {URLSearchParams} parameters
 */
export function open(kit, file, parameters) {
  if (file.playground) {
    kit.mount(playgroundPage(kit, file, file.playground));
    return;
  }
  const counter = parameters.has("stop") ? "stop" : "pause";
  const wanted = Number(parameters.get(counter));
  const index = file.steps.findLastIndex((step) => (step[counter] ?? Infinity) <= wanted);
  new Reader(kit, file, Math.max(index, 0), parameters).start();
}

/** A reader's way through a lesson or a scenario. */
class Reader {
  #kit;
  #file;
  #index;
  #parameters;
  #announcer;
  /** @type {{ question: number, choice: number } | undefined} */
  #pick;

  /**
   * @param {FirstKit} kit
   * @param {FirstFile} file
   * @param {number} index of the step on screen
   * @param {URLSearchParams} parameters those of the link with which the reader came
   */
  constructor(kit, file, index, parameters) {
    this.#kit = kit;
    this.#file = file;
    this.#index = index;
    this.#parameters = parameters;
    this.#announcer = kit.create("p.unseen");
    this.#announcer.setAttribute("role", "status");
  }

  get #step() {
    return this.#file.steps[this.#index];
  }

  start() {
    const { signal, isEmbedded } = this.#kit;
    document.body.append(this.#announcer);
    signal.addEventListener("abort", () => {
      this.#announcer.remove();
      QUESTION_STATE.forEach((name) => delete root.dataset[name]);
    });
    // The keys of an embed are its host's until it is ready: see `embed.js`.
    if (!isEmbedded) {
      document.addEventListener("keydown", (event) => this.#onKey(event), { signal });
    }
    this.#draw();
    this.#fetchNeighbours();
  }

  /** Two slides ahead, because a reader may pass a card at once. */
  async #fetchNeighbours() {
    const { load } = this.#kit;
    load(this.#file.previous);
    const next = await load(this.#file.next);
    load(next?.next);
  }

  /** @param {KeyboardEvent} event */
  #onKey(event) {
    const hasModifier = event.ctrlKey || event.metaKey || event.altKey || event.shiftKey;
    const pressesButton = event.key === " " && event.target instanceof HTMLButtonElement;
    if (hasModifier || pressesButton || event.repeat || !this.#kit.isWaiting()) {
      return;
    }
    const choice = Number(event.key) - 1;
    const isChoice = this.#step.kind === "question" && this.#step.question?.choices[choice] !== undefined;
    if (FORWARD_KEYS.includes(event.key)) {
      this.#forward();
    } else if (BACK_KEYS.includes(event.key)) {
      this.#back();
    } else if (isChoice && this.#kit.stored("synod.keys") !== "off") {
      this.#choose(choice);
    } else {
      return;
    }
    event.preventDefault();
  }

  #forward() {
    if (this.#index + 1 < this.#file.steps.length) {
      this.#go(this.#index + 1);
    } else if (this.#file.next) {
      this.#turn(this.#file.next, this.#step.needsProgram ? "do-next-slide" : "do-continue", (file) => file.entry);
    }
  }

  #back() {
    if (this.#file.entry < this.#index) {
      this.#go(this.#index - 1);
    } else if (this.#file.previous) {
      this.#turn(this.#file.previous, "do-previous-pause-point", (file) => file.steps.length - 1);
    }
  }

  /** @param {number} choice */
  #choose(choice) {
    const question = this.#step.question?.action;
    this.#pick = question === undefined ? undefined : { question, choice };
    this.#forward();
  }

  /**
   * Goes to another slide. If the program is there before its file, the live button does that instead.
   * @param {string} name
   * @param {string} twin the id of that button
   * @param {(file: FirstFile) => number} indexIn
   */
  async #turn(name, twin, indexIn) {
    const [kit, from] = [this.#kit, this.#step];
    kit.waitFor(twin);
    const file = await kit.load(name);
    if (!file) {
      kit.showProgress();
    } else if (kit.isWaiting() && this.#step === from) {
      this.#file = file;
      this.#pick = undefined;
      this.#go(indexIn(file));
      this.#fetchNeighbours();
    }
  }

  /** @param {number} index */
  #go(index) {
    this.#index = index;
    // A question that is asked again has no pick.
    if (this.#step.kind === "question") {
      this.#pick = undefined;
    }
    this.#leaveForProgram();
    this.#draw();
    const texts = document.querySelectorAll(".first-page :is(.narration, .slide-text, .choice)");
    this.#announcer.textContent = [...texts].map((text) => /** @type {HTMLElement} */ (text).innerText).join("\n");
  }

  /** Writes the stop into the address, and the pick and the answer into the document. */
  #leaveForProgram() {
    QUESTION_STATE.forEach((name) => delete root.dataset[name]);
    Object.assign(root.dataset, this.#pick, this.#step.kind === "answer" ? { answer: 1 } : {});
    const arrows = this.#parameters.get("arrows");
    const fragment = `#${this.#step.link}${arrows ? `&arrows=${encodeURIComponent(arrows)}` : ""}`;
    try {
      // After a reload, the program would prefer the run that it has stored for this entry of the history.
      history.replaceState(null, "", fragment);
      if (!this.#kit.isEmbedded) {
        sessionStorage.removeItem("synod.entry");
      }
    } catch {
      // Safari limits how often the address is written, and the next press writes it again. Storage may be blocked.
    }
  }

  #draw() {
    const [kit, file, step] = [this.#kit, this.#file, this.#step];
    const { create } = kit;
    const moment = file.moments[step.moment];
    const picked = this.#pick?.question === step.question?.action ? this.#pick?.choice : undefined;
    const content = file.card ? cardContent(kit, file, file.card) : runContent(kit, file, step, picked);
    const buttons = [kit.link("a.button.quiet.to-playground", file.playgroundLink ?? "", "Playground"), ...headerButtons(kit)];
    const header = kit.header(file.title ?? "", buttons);
    header.querySelector(".crumb")?.after(viewButtons(kit, file));
    if (file.number) {
      header.querySelector(".crumb")?.append(kit.button("do-overview", "small.slide-counter", file.number));
    }
    if (typeof moment?.bug === "string") {
      const label = moment.bug ? [create("span.bug-label", `: ${moment.bug}`)] : [];
      header.querySelector(".crumb")?.append(create("p.bug-badge", create("b", "Injected bug"), ...label));
    }
    const main = create("div.main", ...content);
    main.classList.toggle("has-listing", Boolean(moment?.code));
    const bar = this.#bar(picked);
    const page = create("div.page.first-page.is-player.is-lesson", ...(kit.isEmbedded ? [] : [header]), main, bar);
    page.classList.toggle("has-card", file.card !== undefined);
    // An embed leaves the focus to its host, until the reader has used it.
    const takesFocus = !kit.isEmbedded || document.hasFocus();
    const focused = document.activeElement?.matches(".bar-back") ? ".bar-back" : ".bar-main";
    kit.mount(page);
    if (takesFocus) {
      /** @type {HTMLElement} */ (bar.querySelector(focused)).focus({ preventScroll: true });
    }
  }

  /** @param {number | undefined} picked */
  #bar(picked) {
    const [{ create, button }, step] = [this.#kit, this.#step];
    const offers = create("div.bar-offers");
    const hasChoices = Boolean(step.question?.choices.length);
    if (step.question && hasChoices) {
      offers.append(this.#choices(step.question, picked));
    } else if (step.needsProgram && this.#file.next) {
      offers.append(button("do-next-slide", "", "Next slide", () => this.#forward()));
    }
    const back = button("do-previous-pause-point", "quiet.bar-back", "", () => this.#back());
    back.append(create("i.icon.icon-chevron-left"), create("span.bar-label", "Back"));
    back.setAttribute("aria-label", "Back");
    const onward = step.needsProgram ? undefined : () => this.#forward();
    const main = button("do-continue", "large.primary.bar-main", step.button, onward);
    const bar = create("div.bar", offers, back, create("div.bar-place", ...progress(this.#kit, step)), main);
    bar.classList.toggle("has-choice", hasChoices);
    return bar;
  }

  /**
   * @param {FirstQuestion} question
   * @param {number | undefined} picked
   */
  #choices({ choices, correct }, picked) {
    const { create, button } = this.#kit;
    /** @type {(sign: string) => HTMLElement} */
    const key = (sign) => {
      const element = create("span.choice-key", sign);
      element.setAttribute("aria-hidden", "true");
      return element;
    };
    /** @type {(text: string, index: number) => HTMLElement} */
    const open = (text, index) => {
      const choice = button(`choice-${index + 1}`, "", "", () => this.#choose(index));
      choice.className = "choice";
      choice.append(key(String(index + 1)), create("span", text));
      return choice;
    };
    /** @type {(text: string, index: number) => HTMLElement} */
    const marked = (text, index) => {
      if (index === correct) {
        return create("p.choice.is-good", key("✓"), create("span", create("span.unseen", "Correct: "), text));
      } else if (index === picked) {
        return create("p.choice.is-bad", key("✕"), create("span", create("span.unseen", "Your choice: "), text));
      }
      return create("p.choice.is-other", key(String(index + 1)), create("span", text));
    };
    return create("div.choices", ...choices.map(this.#step.kind === "answer" ? marked : open));
  }
}

/** @type {(kit: FirstKit) => HTMLElement[]} */
function headerButtons({ iconButton }) {
  return [
    iconButton("do-lessons", "quiet", "graduation-cap", "Learn"),
    iconButton("do-present", "quiet.wide-only", "presentation", "Present"),
    iconButton("do-share", "", "share-2", "Share"),
    iconButton("tools-button", "quiet.is-bare", "ellipsis", "Tools"),
  ];
}

/** @type {(kit: FirstKit, file: FirstFile) => HTMLElement} */
function viewButtons({ create, iconButton }, file) {
  const views = file.card ? [] : [iconButton("do-sequence", "quiet", "columns-3", "Sequence")];
  // A user's own code has no rules to show.
  if (!file.card && !file.parts?.includes("engine")) {
    views.push(iconButton("do-algorithm", "quiet", "scroll-text", "Rules"));
  }
  return create("div.view-buttons", ...views, iconButton("do-details", "quiet", "panel-right", "Details"));
}

/** @type {(kit: FirstKit, step: FirstStep) => HTMLElement[]} */
function progress({ create }, step) {
  if (!step.progress) {
    return [];
  }
  const [reached, count] = step.progress;
  const dots = Array.from({ length: count }, (_, index) => create(index < reached ? "i.is-reached" : "i"));
  const element = create("span.bar-progress", ...(count <= DOTS_MAX ? dots : [`${reached} of ${count}`]));
  element.setAttribute("role", "img");
  element.setAttribute("aria-label", `Stop ${reached} of ${count}`);
  return [element];
}

/** @type {(kit: FirstKit, file: FirstFile, step: FirstStep, picked: number | undefined) => HTMLElement[]} */
function runContent(kit, file, step, picked) {
  const { create } = kit;
  const moment = file.moments[step.moment];
  const row = captionRow(kit, file, step, picked);
  // A report could give the answer away, and an answer needs the whole row.
  if (moment.violation && step.kind === "caption") {
    row.append(create("div.violation", create("p", create("b", moment.violation))));
  }
  const content = [row, kit.picture(file, moment)];
  if (moment.code) {
    content.push(listing(kit, moment.code));
  }
  if (moment.hasSlider) {
    content.push(create("div.slider-row", create("p.slider-outcome", "A slider appears here once the simulator has loaded.")));
  }
  if (moment.pictures.strip) {
    content.push(create("div.strip", kit.drawing(file, moment.pictures.strip)));
  }
  return content;
}

/** @type {(kit: FirstKit, file: FirstFile, step: FirstStep, picked: number | undefined) => HTMLElement} */
function captionRow(kit, file, step, picked) {
  const { create } = kit;
  const phrases = step.text.map(([text, colour]) => {
    if (!colour) {
      return text;
    }
    const mention = create("span.mention.unbroken", text);
    mention.style.setProperty("--tint", kit.themed(file, colour));
    return mention;
  });
  if (step.heading) {
    return create("div.caption-row", create("div.narration", create("div.slide-intro", create("h2", step.heading), create("p", ...phrases))));
  }
  const headline = create("p.headline", ...phrases);
  if (step.kind === "answer" && step.question) {
    const [tone, label] = verdict(picked, step.question.correct);
    const text = create("div.verdict", create("p.verdict-question", step.question.text), create("b.verdict-label", label), headline);
    return create(`div.caption-row.${tone}`, create("div.narration", text));
  }
  const premise = step.premise === null ? [] : [create("p.premise", create("b", file.title ?? ""), " ", step.premise)];
  const row = create("div.caption-row.is-scripted", create("div.narration", ...premise, headline));
  row.classList.toggle("question", step.kind === "question");
  return row;
}

/**
 * The class and the label of an answer.
 * @type {(picked: number | undefined, correct: number | null) => string[]}
 */
function verdict(picked, correct) {
  if (picked === undefined) {
    return ["is-neutral", "Answer: "];
  }
  return picked === correct ? ["is-good", "✓ Correct. "] : ["is-bad", "✕ Not quite. "];
}

/** @type {(kit: FirstKit, code: FirstCode) => HTMLElement} */
function listing({ create, button }, { name, lines, marked, isRunning }) {
  const items = lines.map(([number, text]) => {
    const item = create(number === marked?.[0] ? "li.is-marked" : "li", text);
    item.dataset.line = String(number);
    return item;
  });
  const title = create("h2", marked ? `${marked[1]} ran the marked line` : "The code of every server");
  const head = create("div.listing-head", create("code", name ?? ""), title, button("edit-protocol", "small", "Edit this protocol"));
  const element = create("div.listing", create("section.code-editor", create("ol.source-lines", ...items)), head);
  element.classList.toggle("is-running", isRunning);
  return element;
}

/** @type {(kit: FirstKit, file: FirstFile, card: FirstCard) => HTMLElement[]} */
function cardContent(kit, file, { title, subtitle, points, rows, classes }) {
  const { create } = kit;
  const [moment] = file.moments;
  const text = create("div.slide-text", create("h2.slide-title", title));
  const slide = create(["section.slide", ...classes].join("."), text);
  const list = points.length > 0 ? [create("ul.slide-points", ...points.map((point) => create("li", point)))] : [];
  const hasCover = classes.includes("has-cover");
  if (subtitle) {
    text.append(create("p.slide-subtitle", subtitle));
  }
  if (hasCover || !moment) {
    text.append(...list);
  } else {
    text.append(create("div.slide-columns", ...list, create("div.slide-picture", kit.drawing(file, moment.pictures.runs[0].images[0]))));
  }
  if (rows.length > 0) {
    const tagOf = (/** @type {string} */ cell, /** @type {number} */ row) => (row === 0 && cell !== "" ? "th" : "td");
    const [head, ...body] = rows.map((cells, row) => create("tr", ...cells.map((cell) => create(tagOf(cell, row), cell))));
    text.append(create("table.slide-table", create("thead", head), create("tbody", ...body)));
  }
  return hasCover ? [slide, kit.picture(file, moment)] : [slide];
}

/** @type {(kit: FirstKit, file: FirstFile, playground: NonNullable<FirstFile["playground"]>) => HTMLElement} */
function playgroundPage(kit, file, { system, tabs, about, status }) {
  const { create } = kit;
  const header = kit.header(file.title ?? "", headerButtons(kit));
  const links = tabs.map(([href, title]) => (title === system ? create("b", title) : kit.link("a", href, title)));
  const menu = kit.button("playgrounds-button", "", system);
  menu.append(create("i.icon.icon-chevron-down"));
  header.querySelector(".crumb")?.after(menu, Object.assign(create("nav.playgrounds", ...links), { popover: "auto" }));
  const narration = create("div.narration", create("p.headline", status), create("p.small-line", about));
  const caption = create("div.caption-row", narration, viewButtons(kit, file));
  const main = create("div.main", caption, kit.picture(file, file.moments[0]));
  const bar = create("div.playground-bar", create("div.experiment", create("p.bar-hint", "The cluster starts in a moment.")));
  return create("div.page.first-page.is-player.is-playground", ...(kit.isEmbedded ? [] : [header]), main, bar);
}
