//! The worker's side of a job: the functions that `web/shell/search.js` calls.

#![expect(unreachable_pub, reason = "the caller is JavaScript")]

use std::cell::RefCell;

use catalog::job::Job;
use js_sys::Date;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

use crate::base::round_to_u64;

thread_local! {
    /// The job of this worker, and when it started.
    static JOB: RefCell<Option<(Job, f64)>> = const { RefCell::new(None) };
}

/// Starts the job of a [`catalog::job::Request`]. The error is a message for the user.
#[wasm_bindgen]
pub fn begin(request: JsValue) -> Result<(), JsValue> {
    let job = Job::new(&serde_wasm_bindgen::from_value(request)?)?;
    JOB.set(Some((job, Date::now())));
    Ok(())
}

/// Runs the next slice of the job. Returns a [`catalog::job::JobProgress`], or `undefined` once the
/// job has finished.
#[wasm_bindgen]
pub fn advance(budget: u32) -> Result<JsValue, JsValue> {
    let progress = JOB.with_borrow_mut(|job| {
        let (job, started_ms) = job.as_mut()?;
        job.advance(budget, || round_to_u64(Date::now() - *started_ms))
    });
    Ok(serde_wasm_bindgen::to_value(&progress)?)
}

/// See [`Job::play`].
#[wasm_bindgen(js_name = playRun)]
pub fn play_run(run: usize) -> Option<String> {
    JOB.with_borrow_mut(|job| job.as_mut()?.0.play(run))
}

/// See [`Job::receive`].
#[wasm_bindgen(js_name = receiveRun)]
pub fn receive_run(played: &str) {
    JOB.with_borrow_mut(|job| {
        if let Some((job, _)) = job {
            job.receive(played);
        }
    });
}

/// See [`Job::is_waiting`].
#[wasm_bindgen(js_name = isWaitingForRun)]
pub fn is_waiting_for_run() -> bool {
    JOB.with_borrow(|job| job.as_ref().is_some_and(|(job, _)| job.is_waiting()))
}
