// Seeded random choices.

import { createHash } from "node:crypto";

/** Each number is a hash of the seed and a counter, so neighbouring seeds have nothing in common. */
export class Random {
  #seed;
  #count = 0;

  /** @param {number} seed */
  constructor(seed) {
    this.#seed = seed;
  }

  /** @returns {number} At least 0, and less than 1. */
  chance() {
    this.#count += 1;
    return createHash("sha256").update(`${this.#seed} ${this.#count}`).digest().readUInt32BE() / 2 ** 32;
  }

  /**
   * @param {number} count
   * @returns {number[]}
   */
  chances(count) {
    return Array.from({ length: count }, () => this.chance());
  }

  /**
   * @template T
   * @param {T[]} items
   * @returns {T}
   */
  choose(items) {
    return items[Math.floor(this.chance() * items.length)];
  }

  /**
   * @template T
   * @param {[T, number][]} items Each with its weight.
   * @returns {T}
   */
  chooseWeighted(items) {
    let left = this.chance() * items.reduce((sum, [, weight]) => sum + weight, 0);
    const [item] = items.find(([, weight]) => (left -= weight) < 0) ?? items.at(-1);
    return item;
  }
}
