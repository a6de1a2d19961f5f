// Adds parts to the running program. `cargo xtask` appends this file to the glue, so `wasm`,
// the exports of the main module, is there. It runs in the page and in the worker, and fetches nothing.
/* global wasm, codeEngine */

const LOADER_PREFIX = "__wasm_split_load_";
/** @type {Set<string>} */
const readyParts = new Set();
/** @type {Map<WebAssembly.Module, Promise<WebAssembly.Instance>>} */
const partInstances = new Map();

/**
 * Makes a part or the engine ready. A module that several parts share is instantiated once, because that initialises its data.
 * @param {string} name
 * @param {WebAssembly.Module[]} modules all files of the part
 * @returns {Promise<void>}
 */
export async function addPart(name, modules) {
  if (name === "engine") {
    [codeEngine.module] = modules;
    return;
  }
  for (const module of modules) {
    if (!partInstances.has(module)) {
      partInstances.set(module, WebAssembly.instantiate(module, { __wasm_split: wasm }));
    }
    await partInstances.get(module);
  }
  readyParts.add(name);
}

/**
 * The function that `wasm_split_helpers` imports for each part. It calls back at once with whether the part is ready.
 * @returns {Record<string, (callback: number, data: number) => void>}
 */
export function partLoaders() {
  /** @type {(part: string) => (callback: number, data: number) => void} */
  const loader = (part) => (callback, data) => wasm.__indirect_function_table.get(callback)(data, readyParts.has(part));
  return new Proxy({}, { get: (_, name) => loader(String(name).replace(LOADER_PREFIX, "")) });
}
