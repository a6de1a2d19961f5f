// Measures the text of the picture as it appears on screen: in the DOM, and on the canvases.

import { whilePainted } from "./paint.mjs";

/** Runs in the page before it loads, and keeps the texts of each canvas's last painting in `canvas.texts`. */
export function recordCanvasText() {
  const prototype = CanvasRenderingContext2D.prototype;
  const { fillText, clearRect } = prototype;
  prototype.clearRect = function (...area) {
    this.canvas.texts = [];
    clearRect.apply(this, area);
  };
  prototype.fillText = function (text, x, y, ...rest) {
    const { canvas } = this;
    if (!canvas.isPainting) {
      Object.assign(canvas, { texts: [], isPainting: true });
      queueMicrotask(() => (canvas.isPainting = false));
    }
    const [ink, matrix] = [this.measureText(text), this.getTransform()];
    const from = matrix.transformPoint({ x: x - ink.actualBoundingBoxLeft, y: y - ink.actualBoundingBoxAscent });
    const to = matrix.transformPoint({ x: x + ink.actualBoundingBoxRight, y: y + ink.actualBoundingBoxDescent });
    canvas.texts.push({ text, from, to, size: Number(/([\d.]+)px/.exec(this.font)[1]) * Math.hypot(matrix.a, matrix.b) });
    fillText.call(this, text, x, y, ...rest);
  };
}

/** Runs in the page. Every visible text of the picture, the strip and the caption, with its box and size in screen pixels. */
function visibleTexts() {
  const isShown = (element) =>
    element.checkVisibility({ opacityProperty: true, visibilityProperty: true }) && !element.closest(".unseen, title, option");
  const isClipped = (box, element) => {
    const clips = [{ left: 0, top: 0, right: innerWidth, bottom: innerHeight }];
    for (let parent = element; parent !== document.body; parent = parent.parentElement) {
      const { overflowX, overflowY } = getComputedStyle(parent);
      if (parent instanceof SVGElement && !(parent instanceof SVGSVGElement)) {
        continue;
      }
      const { left, top, right, bottom } = parent.getBoundingClientRect();
      clips.push({ ...(overflowX !== "visible" && { left, right }), ...(overflowY !== "visible" && { top, bottom }) });
    }
    return clips.some((it) => box.left < it.left - 1.5 || it.right + 1.5 < box.right || box.top < it.top - 1.5 || it.bottom + 1.5 < box.bottom);
  };
  const scaleOf = (element) => {
    if (!(element instanceof SVGElement)) {
      return element.currentCSSZoom;
    }
    const [onScreen, own] = [element.getBoundingClientRect(), element.getBBox()];
    return Math.max(onScreen.width, onScreen.height) / Math.max(own.width, own.height);
  };
  const texts = [];
  const add = (element, text, box, size) =>
    texts.push({ text, box, size, inPicture: element.closest("#stage, #strip") !== null, isClipped: isClipped(box, element) });
  for (const root of document.querySelectorAll("#stage, #strip, .caption-row")) {
    const walker = document.createTreeWalker(root, NodeFilter.SHOW_TEXT);
    while (walker.nextNode()) {
      const { parentElement: element, data } = walker.currentNode;
      if (data.trim() === "" || !isShown(element)) {
        continue;
      }
      const range = document.createRange();
      range.selectNodeContents(walker.currentNode);
      const size = Number.parseFloat(getComputedStyle(element).fontSize) * scaleOf(element);
      for (const { left, top, right, bottom } of range.getClientRects()) {
        // A line's box includes space above and below the glyphs.
        const leading = size * 0.22;
        add(element, data.trim(), { left, right, top: top + leading, bottom: bottom - leading }, size);
      }
    }
  }
  for (const canvas of [...document.querySelectorAll("#stage canvas")].filter(isShown)) {
    const { left, top, width } = canvas.getBoundingClientRect();
    const scale = width / canvas.width;
    for (const { text, from, to, size } of canvas.texts ?? []) {
      const [xs, ys] = [[from.x, to.x].map((x) => left + x * scale), [from.y, to.y].map((y) => top + y * scale)];
      add(canvas, text, { left: Math.min(...xs), right: Math.max(...xs), top: Math.min(...ys), bottom: Math.max(...ys) }, size * scale);
    }
  }
  return texts;
}

const overlap = (a, b) =>
  1.5 < Math.min(a.right, b.right) - Math.max(a.left, b.left) && 1.5 < Math.min(a.bottom, b.bottom) - Math.max(a.top, b.top);

/** One line for each text that is clipped, overlaps another, or is in the picture and smaller than `sizeMin` pixels. */
export async function illegibleTexts(page, sizeMin) {
  const texts = await whilePainted(page, () => page.evaluate(visibleTexts));
  const problems = texts.flatMap(({ text, box, size, inPicture, isClipped }, index) => [
    ...(inPicture && size < sizeMin - 0.1 ? [`“${text}” has ${size.toFixed(1)} px`] : []),
    ...(isClipped ? [`“${text}” is clipped`] : []),
    ...texts.slice(0, index).filter((other) => overlap(box, other.box)).map((other) => `“${text}” overlaps “${other.text}”`),
  ]);
  return [...new Set(problems)];
}

/** Runs in the page. One line for each subject of the spotlight that is not drawn, off screen or covered. */
export function unseenSubjects() {
  const isSeen = (element) => {
    const { left, top, width, height } = element.getBoundingClientRect();
    const [x, y] = [left + width / 2, top + height / 2];
    // Whatever is on top must belong to the same stage, table or diagram.
    const part = element.closest(".pane > *, .picture > *");
    return 0 < width + height && element.checkVisibility() && part.contains(document.elementFromPoint(x, y));
  };
  return window.synod.state().spotlight.flatMap((subject) => {
    const elements = [...document.querySelectorAll(`#stage [data-subject="${CSS.escape(subject)}"]`)];
    return elements.some(isSeen) ? [] : [`${subject} is ${elements.length === 0 ? "not drawn" : "hidden"}`];
  });
}
