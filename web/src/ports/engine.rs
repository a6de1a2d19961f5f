//! The JavaScript engine that runs a user's code, and the user's consent to that.
//!
//! A run whose program was not passed to [`allow`] is [held](playback::Simulation::is_held),
//! however it is opened. Should anything call the engine regardless, `web/shell/engine.js` refuses.

use std::cell::RefCell;
use std::collections::VecDeque;

use js_sys::Array;
use run_format::{Program, SourceFile};
use wasm_bindgen::prelude::wasm_bindgen;

use crate::base::round_to_u64;

/// The name under which the shell downloads the engine, as it does a part.
pub(super) const PART: &str = "engine";
/// Only unit tests are built natively. They have no shell, and no download to wait for.
const HAS_SHELL: bool = cfg!(target_arch = "wasm32");
/// Each edit allows another program. Beyond this much code, the oldest needs consent again.
const ALLOWED_BYTES_MAX: usize = 32 * Program::BYTES_MAX;

thread_local! {
    static ALLOWED: RefCell<VecDeque<Program>> = const { RefCell::new(VecDeque::new()) };
}

#[wasm_bindgen(js_namespace = codeEngine)]
extern "C" {
    #[wasm_bindgen(js_name = execute)]
    fn shell_execute(request: &[u8]) -> Vec<u8>;
    #[wasm_bindgen(js_name = allow)]
    fn shell_allow(files: &Array);
    #[wasm_bindgen(js_name = revoke)]
    fn shell_revoke(files: &Array);
    #[wasm_bindgen(js_name = isReady)]
    fn shell_is_ready() -> bool;
    #[wasm_bindgen(js_name = totalMs)]
    fn shell_total_ms() -> f64;
}

/// Connects the system of a user's node to the engine, in the page or in a worker.
pub(crate) fn install() {
    catalog::user_node::install_engine(execute);
}

/// Both modules keep their text in UTF-8, so it crosses as bytes. Converting it to a
/// string of JavaScript and back would be a large part of a short step.
fn execute(request: &str) -> String {
    String::from_utf8(shell_execute(request.as_bytes())).expect("a response is JSON")
}

/// From now on, runs are held until their program is allowed and the engine has loaded.
pub(crate) fn require_consent() {
    let allows = |program: &Program| is_allowed(program) && is_ready();
    let program_time_us = || if HAS_SHELL { round_to_u64(shell_total_ms() * 1000.0) } else { 0 };
    playback::Host { allows, program_time_us }.install();
}

/// Whether the engine has been downloaded.
pub(crate) fn is_ready() -> bool {
    !HAS_SHELL || shell_is_ready()
}

/// Lets these files run until the page is reloaded. Only an act of the user may lead here.
pub(crate) fn allow(program: &Program) {
    if is_allowed(program) {
        return;
    }
    ALLOWED.with_borrow_mut(|allowed| {
        while ALLOWED_BYTES_MAX < allowed.iter().map(Program::bytes).sum()
            && let Some(oldest) = allowed.pop_front()
        {
            tell_shell(shell_revoke, &oldest);
            // It may share its files or its problem with another program.
            allowed
                .iter()
                .filter(|it| it.files == oldest.files || it.problem.is_some())
                .for_each(|it| tell_shell(shell_allow, it));
        }
        allowed.push_back(program.clone());
    });
    tell_shell(shell_allow, program);
}

fn tell_shell(call: fn(&Array), program: &Program) {
    if HAS_SHELL {
        let pair = |file: &SourceFile| Array::of2(&(&file.name).into(), &(&file.text).into());
        call(&program.files.iter().map(pair).collect());
        if let Some((problem, files_of)) = program.problem.as_ref().zip(problem_files()) {
            let file = |(name, text)| pair(&SourceFile { name, text });
            call(&files_of(problem).into_iter().map(file).collect());
        }
    }
}

type FilesFn = fn(&str) -> Vec<(String, String)>;

/// The files that run a problem. Any run with code has loaded their part.
fn problem_files() -> Option<FilesFn> {
    system_api::in_part!(
        javascript,
        fn files_of_problem() -> FilesFn {
            catalog::user_node::problem_files
        }
    )
}

fn is_allowed(program: &Program) -> bool {
    ALLOWED.with_borrow(|allowed| {
        allowed.iter().any(|it| (&it.files, &it.problem) == (&program.files, &program.problem))
    })
}
