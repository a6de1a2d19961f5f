//! Runs a user's JavaScript in a sandbox, natively and in WebAssembly.
