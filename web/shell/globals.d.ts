/** The exports of the main module, which the glue defines before `parts.js`. */
declare const wasm: WebAssembly.Exports & { __indirect_function_table: WebAssembly.Table };

/** Defined by `engine.js`, which also precedes `parts.js`. */
declare const codeEngine: { module?: WebAssembly.Module };

interface Window {
  /** The request for the main module, which `request.js` or `boot.js` makes. */
  synodProgram?: Promise<Response>;
}

interface Navigator {
  /** Only Chromium has it. */
  readonly connection?: { readonly saveData: boolean };
}
