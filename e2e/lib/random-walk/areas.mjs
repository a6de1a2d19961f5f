// The areas of the page that the random walk must cover, and the ways into them.

import { follow, press } from "./actions.mjs";
import { EXERCISES, PLAYGROUNDS, SCRIPTS, SLIDES, TREES } from "./links.mjs";

const DIALOG_KEYS = [..."aeloqruvw?", "Shift+E", "Shift+P", "Shift+X"];

/**
 * For each area, the selector that shows it on screen, and the actions that usually lead there from anywhere.
 * @type {Record<string, { selector: string, entrance: import("./actions.mjs").Action[] }>}
 */
export const AREAS = {
  decks: { selector: "#do-overview", entrance: [follow(SLIDES)] },
  dialogs: { selector: "dialog[open]", entrance: [press(DIALOG_KEYS)] },
  "what-if": { selector: ".bar :is(#do-back-to-plan, #do-repair)", entrance: [follow(SCRIPTS), press(["PageDown"]), press(["PageDown"]), press(["F8", "Shift+F8", "Shift+F7"])] },
  tree: { selector: ".stage-room .tree", entrance: [follow(TREES), press(["PageDown"]), press(["PageDown"])] },
  playground: { selector: ".is-playground", entrance: [follow(PLAYGROUNDS)] },
  workbench: { selector: ".workbench-editor", entrance: [follow(EXERCISES)] },
};
