// No sequence of clicks and keys crashes the page.

import assert from "node:assert/strict";
import { after, before, test } from "node:test";
import { randomVisit } from "../lib/random-walk.mjs";
import { start } from "../lib/synod.mjs";
import { pick } from "../lib/tier.mjs";

function setting(name, fallback) {
  const text = process.env[name] || `${fallback}`;
  assert.match(text, /^\d+$/, `${name} must be a whole number`);
  return Number(text);
}

const SEED = setting("SYNOD_WALK_SEED", 1);
const ACTIONS = setting("SYNOD_WALK_ACTIONS", pick(200, 4000));
/** Each visit is a test, with its own seed. */
const VISIT_ACTIONS = 400;

let synod;
before(async () => {
  synod = await start();
});
after(() => synod.stop());

const coverages = [];
for (let index = 0; index * VISIT_ACTIONS < ACTIONS; index += 1) {
  const visit = { seed: SEED + index, actions: Math.min(VISIT_ACTIONS, ACTIONS - index * VISIT_ACTIONS) };
  test(`${visit.actions} random actions from seed ${visit.seed} cause no crash`, async (t) => {
    coverages.push(await randomVisit(synod, visit));
    t.diagnostic(`actions in each area: ${JSON.stringify(coverages.at(-1))}`);
  });
}

test("the random actions cover every area", () => {
  for (const area of ["decks", "dialogs", "what-if", "tree", "workbench"]) {
    const actions = coverages.reduce((sum, coverage) => sum + coverage[area], 0);
    assert.ok(ACTIONS / 50 <= actions, `only ${actions} actions in ${area}`);
  }
});
