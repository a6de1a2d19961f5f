//! The JavaScript engine as a Wasm module of its own, for the page.
//!
//! `synod-confine` processes the module, and `web/shell/engine.js` calls it. Only numbers cross the
//! boundary, so there are no generated bindings. The caller writes a request to the address that
//! [`reserve`] returns, calls [`execute`], and reads the response at [`address`].

use std::cell::RefCell;

use wasm_bindgen::prelude::wasm_bindgen;

thread_local! {
    /// The request or the response, in UTF-8.
    static BUFFER: RefCell<Vec<u8>> = const { RefCell::new(Vec::new()) };
}

/// Makes room for a request of this many bytes, and returns its address.
#[wasm_bindgen]
pub fn reserve(bytes: usize) -> *mut u8 {
    BUFFER.set(vec![0; bytes]);
    address()
}

/// Replaces the request by its response, and returns the length of that.
#[wasm_bindgen]
pub fn execute() -> usize {
    let response = javascript_engine::execute(&String::from_utf8_lossy(&BUFFER.take()));
    let bytes = response.len();
    BUFFER.set(response.into_bytes());
    bytes
}

/// The address of the request or the response.
#[wasm_bindgen]
pub fn address() -> *mut u8 {
    BUFFER.with_borrow_mut(Vec::as_mut_ptr)
}
