// The same runs have the same digests in every host: the benchmark's named runs, and 200 random runs of each system.
// The module takes minutes to build. The default tier compares digests in `page-digests` and `firefox`, with the page.

import assert from "node:assert/strict";
import { test } from "node:test";
import { withoutFirefox } from "../lib/firefox.mjs";
import { differences, inChromium, inFirefox, inNode, native } from "../lib/hosts.mjs";
import { pick } from "../lib/tier.mjs";

const SWARM = 200;
const skip = pick("long tier only", false);

test("there are 200 random runs of each system, and at least 20 named ones", { skip }, () => {
  const names = [...native().keys()];
  for (const system of ["raft", "zookeeper"]) {
    assert.equal(names.filter((name) => name.startsWith(`swarm-${system}-`)).length, SWARM);
    assert.ok(20 <= names.filter((name) => name.startsWith(`${system}-`)).length, system);
  }
  assert.ok(2 * SWARM <= new Set(native().values()).size, "runs differ from each other");
});

test("every run has the digest in Node that it has without WebAssembly", { skip }, async () => {
  assert.deepEqual(differences(await inNode()), []);
});

test("every run has the digest in Chromium that it has without WebAssembly", { skip }, async () => {
  assert.deepEqual(differences(await inChromium()), []);
});

test("every run has the digest in Firefox that it has without WebAssembly", { skip: skip || withoutFirefox() }, async () => {
  assert.deepEqual(differences(await inFirefox()), []);
});
