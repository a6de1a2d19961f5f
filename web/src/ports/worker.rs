//! A model check or a batch of runs in a worker: the functions that `web/shell/search.js` calls there.

#![expect(unreachable_pub, reason = "whoever calls is JavaScript")]

use std::cell::RefCell;

use catalog::ModelCheck;
use catalog::slices::Slices;
use wasm_bindgen::prelude::wasm_bindgen;

thread_local! {
    static WORK: RefCell<Option<Work>> = const { RefCell::new(None) };
}

enum Work {
    Check(ModelCheck),
    Batch(Slices),
}

/// Begins a batch if the first word is `experiment` or `seeds`, see [`Slices`], or else a model check,
/// see [`ModelCheck::new`]. The error is a message for the user.
#[wasm_bindgen]
pub fn begin(request: &str) -> Result<(), String> {
    WORK.set(Some(match request.split_once('\t') {
        Some(("experiment", request)) => Work::Batch(Slices::experiment(request)?),
        Some(("seeds", request)) => Work::Batch(Slices::seeds(request)?),
        Some(_) | None => Work::Check(ModelCheck::new(request)?),
    }));
    Ok(())
}

/// Goes on with it; see [`ModelCheck::advance`] and [`Slices::advance`].
#[wasm_bindgen]
pub fn advance(states: u32) -> String {
    WORK.with_borrow_mut(|work| match work {
        Some(Work::Check(check)) => check.advance(states),
        Some(Work::Batch(batch)) => batch.advance(states),
        None => String::new(),
    })
}
