// The test tier. `cargo xtask test --long` sets SYNOD_TIER=long; `crates/tools/test-tier` reads the same variable.

const TIER = process.env.SYNOD_TIER || "default";
if (TIER !== "default" && TIER !== "long") {
  throw new Error(`unknown SYNOD_TIER "${TIER}" (choose from default, long)`);
}

/** The value for the current tier. */
export function pick(inDefault, inLong) {
  return TIER === "long" ? inLong : inDefault;
}

/**
 * Divides a sample among several tests, so that none of the long tier takes many minutes.
 * @template T
 * @param {T[]} items
 * @param {number} size the most items for one test
 * @returns {T[][]}
 */
export function inGroups(items, size) {
  return Array.from({ length: Math.ceil(items.length / size) }, (_, group) => items.slice(group * size, (group + 1) * size));
}
