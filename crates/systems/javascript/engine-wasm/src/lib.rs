//! The JavaScript engine as a Wasm module of its own, for the page.
