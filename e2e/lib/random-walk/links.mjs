// The fragments that the random walk opens.

import { readFileSync } from "node:fs";
import { FILES } from "../decks.mjs";

/** The slides of every built-in deck, at their start and at some pause points. */
export const SLIDES = [...FILES].flatMap(([deck, file]) => {
  const ids = [...readFileSync(file, "utf8").matchAll(/^id = "(.*)"/gm)].map(([, id]) => id);
  return ids.flatMap((id) => [0, 1, 3].map((pause) => `deck=${deck}&slide=${id}&pause=${pause}`));
});

const scenarios = (names) => names.map((name) => `scenario=${name}`);
/** Scenarios whose main picture is the tree. */
export const TREES = scenarios(["election", "herd", "lock", "session-expiry", "two-leaders", "election-queue", "leased-keys", "prefix-watch"]);
/** A scenario of each system, and a comparison. */
export const SCRIPTS = scenarios(["log-repair", "election", "first-put", "duel", "one-phase", "normal-case", "first-lock", "stale-cache", "leader-failover"]);
/** Steps in the workbench. */
export const EXERCISES = ["free", "broadcast", "paxos", "raft/heartbeats", "raft/election", "bug-two-leaders"].map((step) => `exercise=${step}`);

/** Scenarios that hide most of the picture at their start. */
export const INTRODUCTIONS = scenarios(["introduction", "first-write", "first-put", "two-phases", "one-phase"]);

const VIEWS = ["&view=servers", "&view=servers&lecture=on", "&show=sequence", "&show=both"];
/** Scenarios in another view than their own. */
export const OTHER_VIEWS = [...TREES, ...SCRIPTS].flatMap((link) => VIEWS.map((view) => link + view));
/** The playground of each system. */
export const PLAYGROUNDS = ["raft", "zookeeper", "etcd", "paxos", "multipaxos", "pbft", "redis", "registry"].map((name) => `play=${name}`);
