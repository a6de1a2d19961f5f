// Measures the Wasm memory of a page.

/** An init script that lists the memories of the main module and of the engine in `window.memories`. */
export function trackMemories() {
  window.memories = [];
  const track = (instance) => {
    const { memory } = (instance.instance ?? instance).exports;
    window.memories = [...new Set(window.memories.concat(memory ?? []))];
    return instance;
  };
  const { instantiate, Instance } = WebAssembly;
  WebAssembly.instantiate = (...words) => instantiate(...words).then(track);
  WebAssembly.Instance = new Proxy(Instance, { construct: (_, words) => track(new Instance(...words)) });
}

/**
 * The megabytes of those memories.
 * @param {import("playwright-core").Page} page
 * @returns {Promise<number>}
 */
export function memoryMb(page) {
  return page.evaluate(() => window.memories.reduce((sum, memory) => sum + memory.buffer.byteLength, 0) / 1e6);
}
